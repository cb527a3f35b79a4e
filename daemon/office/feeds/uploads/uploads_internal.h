/* uploads_internal.h - the functions that only the files of this folder call. */
#ifndef UPLOADS_UPLOADS_INTERNAL_H
#define UPLOADS_UPLOADS_INTERNAL_H

#include "office/feeds/uploads/uploads.h"

/* ---- plan/plan.c ----------------------------------------------------------------------------- */

/* Checks cheaply whether an event may be a row of the register or of a department's list. */
bool sw_table_plan_wants(struct sw_str event);
/* Returns a number that changes whenever a table of the register is imported or retracted, after
 * which an earlier plan is out of date. */
int64_t sw_register_version(const struct sw_engine *e);

/* ---- queue.c --------------------------------------------------------------------------------- */

/* Called when the current upload's rows have been offered to the service; moves the upload to its
 * next state. A non-empty `later` is the reason why the service could not accept the rows for
 * now. */
void sw_upload_applied(struct sw_uploads *all, struct sw_str later);
/* Returns a number that changes with every erasure. */
int64_t sw_uploads_erasures(const struct sw_uploads *all);
/* Ends the current upload after its refused rows are listed. */
void sw_upload_conclude(struct sw_uploads *all);
/* Answers the calls and starts the work that have waited for records to be saved. */
void sw_uploads_saved(struct sw_uploads *all);

/* ---- reads.c --------------------------------------------------------------------------------- */

/* Continues from the subscription's last success, once a read is parsed. A read that lacks one of
 * its columns has to be confirmed. */
void sw_read_follow_last(struct sw_uploads *all, struct sw_upload_job *job);
/* Returns the `missing_keys` of the subscription's last successful read, or an empty text. */
struct sw_str sw_read_missed(const struct sw_uploads *all, const struct sw_upload_job *job);
/* Removes the rows that were listed before from a read's `records`, and adds notices that close the
 * entries of those that have been corrected or deleted. */
void sw_read_select_records(struct sw_upload_job *job);
/* Ends an unfinished read. The next one makes up for it. */
void sw_read_abandon(struct sw_uploads *all, struct sw_upload_job *job);
/* Checks whether a finished upload is a read that no status depends on any more. */
bool sw_read_is_obsolete(const struct sw_upload_job *job);

/* ---- takeover.c ------------------------------------------------------------------------------ */

/* Reports to the engine which uploads have been opened or closed, and one that is lost. Returns
 * false if the service has no capacity for that now. */
bool sw_uploads_report(struct sw_uploads *all);
/* Continues the county's upload numbers at a start. Fails the unfinished uploads that another
 * machine has reported as lost, because newer files may have been imported since. */
void sw_uploads_take_over(struct sw_uploads *all);

/* ---- record.c -------------------------------------------------------------------------------- */

/* Passes the first `most` rows of job->refused to `take` as JSON objects, ordered by line, for as
 * long as it returns true. */
void sw_upload_each_refusal(const struct sw_upload_job *job, size_t most,
                            bool (*take)(void *ctx, struct sw_str row), void *ctx);
/* Lists the first refused rows of job->refused in job->refusals, by line. */
void sw_upload_list_refusals(struct sw_upload_job *job);
/* Deletes the free text of an upload's record, and the file's name if it may name a person. */
void sw_upload_clear_texts(const struct sw_uploads *all, struct sw_upload_job *job);
/* Appends an upload's record to `out`, as the JSON that is stored. */
void sw_upload_put_record(const struct sw_upload_job *job, struct sw_buf *out);
/* Loads all records into all->first, and deletes the files that belong to none. An upload whose
 * record cannot be read is listed as failed, with `erasures` as its digest of erasures. Its files
 * stay as they are until they expire or are erased, so a later start may still read them. */
void sw_uploads_load(struct sw_uploads *all, int64_t erasures);

/* ---- saving.c -------------------------------------------------------------------------------- */

/* Starts storing an upload's file and record durably, and deleting its rows if it is finished. Then
 * sw_uploads_saved() is called. A failure is logged, and the upload goes on in memory. The job must
 * not be freed meanwhile. */
void sw_upload_save(struct sw_uploads *all, struct sw_upload_job *job);
/* Checks whether all calls of sw_upload_save() for this upload have been carried out. */
bool sw_upload_is_saved(const struct sw_upload_job *job);
/* Blocks until all records are saved, without calling sw_uploads_saved(). */
void sw_saving_finish(struct sw_uploads *all);

/* ---- files.c --------------------------------------------------------------------------------- */

/* Appends the next piece to `out`. Returns SW_ENOTFOUND at the end of the file, and SW_EBAD if the
 * file was changed or belongs to another key. */
enum sw_code sw_sealed_read(struct sw_sealed_file *f, struct sw_buf *out, struct sw_err *err);
/* Appends the path of a file of the upload `id` to `out`, and returns out->p. */
const char *sw_sealed_path(const struct sw_uploads *all, int64_t id, enum sw_upload_part part,
                           struct sw_buf *out);
/* Stores in the empty buffer `out` the contents of a file that holds a single piece. */
enum sw_code sw_sealed_whole(struct sw_uploads *all, int64_t id, enum sw_upload_part part,
                             struct sw_str piece, struct sw_buf *out, struct sw_err *err);
/* Returns when one file of the upload `id` was last written, or 0 if it does not exist. If the file
 * cannot be examined, returns the present time, so that it is not taken for missing. */
sw_time sw_sealed_time(struct sw_uploads *all, int64_t id, enum sw_upload_part part);
/* Deletes a file, if it exists. */
void sw_sealed_delete(struct sw_uploads *all, int64_t id, enum sw_upload_part part);

/* ---- parse.c --------------------------------------------------------------------------------- */

/* Starts the parser process for the dry run of the current upload. It writes the file SW_PART_ROWS,
 * and fills in the upload's summary, rows and refusals. `done` is called later with the reason of a
 * failure, or with an empty text. */
void sw_parsing_start(struct sw_uploads *all,
                      void (*done)(struct sw_uploads *all, struct sw_str error));
/* Starts the parser process to make the records of the current upload's refused rows, and to reword
 * their reasons. Calls `done` like sw_parsing_start(). */
void sw_parsing_start_records(struct sw_uploads *all,
                              void (*done)(struct sw_uploads *all, struct sw_str error));
/* Starts the parser process for a copy of an earlier upload, whose rows only go to
 * sw_planning_add(). Counts them in the copy, and calls `done` like sw_parsing_start(). */
void sw_parsing_start_part(struct sw_uploads *all, struct sw_upload_job *copy,
                           void (*done)(struct sw_uploads *all, struct sw_str error));
/* Kills the parser process, if there is one, without calling `done`. */
void sw_parsing_stop(struct sw_uploads *all);

/* ---- plan/planning.c ------------------------------------------------------------------------- */

/* Starts the plan of the current upload, as part of its dry run. */
void sw_planning_start(struct sw_uploads *all);
/* Adds one packet from the parser to the plan. Returns it with its memo, or a refusal in its place.
 * Either is valid until the next call. */
struct sw_packet sw_planning_add(struct sw_uploads *all, struct sw_packet packet);
/* Reads the list's other parts after the last packet, and completes the plan in short slices
 * of the loop. Then calls `done` with the reason of a failure, or with an empty text. */
void sw_planning_finish(struct sw_uploads *all,
                        void (*done)(struct sw_uploads *all, struct sw_str error));
/* Abandons the plan, if there is one, without calling `done`. */
void sw_planning_stop(struct sw_uploads *all);

/* ---- apply.c --------------------------------------------------------------------------------- */

/* Returns the source through which the service acknowledges the uploads' events. */
struct sw_source sw_apply_source(struct sw_uploads *all);
/* Starts listing the current upload's `records` as rejected inputs. Ends the upload afterwards. */
void sw_apply_records(struct sw_uploads *all);
/* Starts storing the rows of the current upload. sw_upload_applied() is called at the end. */
void sw_apply_start(struct sw_uploads *all);
/* Offers all rows of the current upload to a service that rehearses (service/loop/rehearsal.h).
 * Returns false if it cannot take them now. */
bool sw_apply_at_once(struct sw_uploads *all, struct sw_watcher *watcher);
/* Stops storing rows, if that is in progress. Later acknowledgements are ignored. */
void sw_apply_stop(struct sw_uploads *all);

/* ---- preview/first_events.c ------------------------------------------------------------------ */

extern const struct sw_result_type sw_tried_event_type;

/* Writes the first events of the current upload's rows into the open array, with pseudonyms. */
void sw_first_events_put(struct sw_uploads *all, struct sw_jw *w);

/* ---- preview/preview.c ----------------------------------------------------------------------- */

/* Starts the preview of the current upload, whose rows have been read. It is ready afterwards. */
void sw_previewing_start(struct sw_uploads *all);
/* Kills the process that makes a preview, if there is one. */
void sw_previewing_stop(struct sw_uploads *all);

#endif
