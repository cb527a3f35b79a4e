/* import_subjects.h - the households and areas that an imported file is about. */
#ifndef ENGINE_FEEDS_IMPORT_SUBJECTS_H
#define ENGINE_FEEDS_IMPORT_SUBJECTS_H

#include <shouwang/base/date.h>

struct sw_engine;

/* When the first of some files that has such a row was imported, or 0 if none has. The arrays are
 * indexed like the register, and are in the engine's arena. */
struct sw_import_times {
    sw_time *household;    /* a row is about the household or one of its members */
    sw_time *whole_area;   /* a row is about the area */
    sw_time *part_of_area; /* a row is about something inside the area */
};

struct sw_import_subjects {
    sw_time at;                   /* when the file was imported */
    sw_time until;                /* by when it has been evaluated */
    struct sw_import_times own;   /* of the file itself */
    struct sw_import_times later; /* of the files after it */
};

/* Finds the subjects of the new rows of the file with this keyed import id. A file that is unknown
 * or retracted has none. Scans the rows of all recent imports. The upload took from `began` to
 * `ended`; if it has added to an earlier import of its file, its own time counts. */
struct sw_import_subjects sw_import_subjects_of(struct sw_engine *e, uint64_t id, sw_time began,
                                                sw_time ended);
/* Finds the subjects that the retraction of this file has changed. The file must be retracted. */
struct sw_import_times sw_retracted_subjects_of(struct sw_engine *e, uint64_t id);

/* A record that a retraction has left, because another file holds it. */
struct sw_kept_record {
    uint64_t holder;    /* the import id of that file */
    uint32_t household; /* or SW_NONE */
};

/* Returns the records that the retraction of this file has left, in the engine's arena. */
const struct sw_kept_record *sw_kept_records_of(struct sw_engine *e, uint64_t id, uint32_t *n);
/* Returns when the first of the files reached the subject, or 0 if none did. */
sw_time sw_import_reached_at(const struct sw_engine *e, const struct sw_import_times *times,
                             uint32_t subject);
/* Checks whether an alert at the time `at` is put down to the file: the file had just been
 * imported, and was the newest with a row about the subject, an area around it, or something inside
 * it. */
bool sw_import_raised(const struct sw_engine *e, const struct sw_import_subjects *file,
                      uint32_t subject, sw_time at);

#endif
