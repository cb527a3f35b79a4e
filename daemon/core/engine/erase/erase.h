/* erase.h - erases a household, one of its members, or an applicant, on request.
 *
 * The engine's memory is not edited. Instead, the store rewrites every row that contains the
 * personal data, in the transaction of the request, and the county is then loaded again from the
 * rewritten log. A struct sw_erasure computes the remainder of each text.
 *
 * The subject's own texts are deleted. Every other text loses only the subject's names, ids and
 * phones. An applicant's name is not searched for, because anybody can apply under any word.
 *
 * An erased household is renamed after the number of the erasure, such as "~412". That is the next
 * position of the log when the work began. Two things remain of the household, without any facts:
 * that a department reported an event, because batches are counted; and the area, level, rules and
 * outcome of its cases, for the statistics. */
#ifndef ENGINE_ERASE_ERASE_H
#define ENGINE_ERASE_ERASE_H

#include <shouwang/base/intern.h>
#include <shouwang/engine/engine.h>

/* The event type of an erasure request. Its subject is household/ID, person/ID or
 * application/NUMBER, and its data has `by` and `reason`. The last form also erases the
 * applications that repeat its village, name and phone, but none that belongs to a case. A person's
 * ID may also be the key that pages show, or the identity number. That number may be given as
 * person-idno/NUMBER too, and may be one that only departments' events have. */
#define SW_PERSON_ERASE "person.erase"

struct sw_erasure;

/* Checks whether the erasure request `body` has been carried out already. */
bool sw_erasure_is_done(const struct sw_engine *e, struct sw_str body);
/* Prepares erasure number in->seq, which the request `in` asks for. Returns NULL, with *why and
 * *err, if the subject is unknown, if it has an open case or a waiting application, or if the
 * request's reason contains a name or id that is to be erased. The result is valid until the engine
 * changes, and must be freed with sw_erasure_free(). */
struct sw_erasure *sw_erasure_new(const struct sw_engine *e, const struct sw_input *in,
                                  enum sw_refusal *why, struct sw_err *err);
/* Prepares to repeat an earlier erasure as input `seq`, in a restored database that predates it.
 * `key` and `at` come from sw_engine_erased(). This succeeds even if the subject is not registered,
 * so that its data cannot come back later. */
struct sw_erasure *sw_erasure_again(const struct sw_engine *e, int64_t seq, uint64_t key,
                                    sw_time at);
/* Frees an erasure. `x` may be NULL. */
void sw_erasure_free(struct sw_erasure *x);

/* How much an erasure covers. */
struct sw_erasure_extent {
    uint32_t household; /* the index in the register, or SW_NONE for somebody outside it */
    struct sw_str name; /* the pseudonym of the member or applicant; empty for a whole household */
    uint32_t members, events, cases, applications;
    /* The number of a waiting application that has a name of the family but is not erased, or 0. */
    uint32_t similar_application;
};
/* Counts what would be erased. The events are those that the household's history still holds. */
struct sw_erasure_extent sw_erasure_extent(const struct sw_erasure *x);

/* Searches the register for namesakes, and then for the applications and reports that give only a
 * name. This takes too long for the event loop. Call it once, before the functions below. */
void sw_erasure_find_names(struct sw_erasure *x);

/* Returns the erasure request as it is to be logged, with hashes in place of the erased ids. The
 * string is valid until the erasure is freed. */
struct sw_str sw_erasure_body(const struct sw_erasure *x);
/* Returns a JSON array with the ids of the household and of all households that were merged into
 * it. The texts of their cases are to be erased. Returns an empty string if the erased id is not
 * registered. */
struct sw_str sw_erasure_households(const struct sw_erasure *x);
/* Returns a JSON array with the numbers, as strings, of the applications to delete. */
struct sw_str sw_erasure_applications(const struct sw_erasure *x);
/* Returns the same for the review items whose text is by or about the erased subject. */
struct sw_str sw_erasure_reports(const struct sw_erasure *x);
/* Returns the placeholder id that the erased household gets, such as "~412", or an empty string if
 * only one person is erased. */
struct sw_str sw_erasure_renamed(const struct sw_erasure *x);
/* Returns the placeholder for an erased text, such as "~412". */
struct sw_str sw_erasure_mark(const struct sw_erasure *x);

/* Notes the other names and numbers under which one input of the log reports the erased persons.
 * Pass the log to it before sw_erasure_input(), which then edits every input that has added any. */
void sw_erasure_learn(struct sw_erasure *x, const struct sw_input *in);
/* Removes the erased data from one input of the log. Returns false if the input stays as it is.
 * Otherwise appends what is left of it, which may be nothing, to `out`. `in_case` means that the
 * input caused a step in a case of the erased household. */
bool sw_erasure_input(struct sw_erasure *x, const struct sw_input *in, bool in_case,
                      struct sw_buf *out);
/* Checks whether a text contains an id of the erased subject, or the words by which a message
 * names the erased family or person. */
bool sw_erasure_names(const struct sw_erasure *x, struct sw_str text);
/* Checks whether a rejected input, which may be malformed, is about the erased subject. */
bool sw_erasure_owns(struct sw_erasure *x, struct sw_str body);
/* Returns a text or JSON document without the erased names, ids and phones, which is `text` itself
 * if it has none. `household` is the id of the household that it is about, or empty. */
struct sw_str sw_erasure_scrub(const struct sw_erasure *x, struct sw_str household,
                               struct sw_str text, struct sw_arena *arena);
/* Appends to `out` a copy of `json` with only the members that the statistics need. `json` is the
 * data of a step, or a case's list of reasons. `number` is the erasure's, or 0 if
 * the data is purged because its retention period has ended. */
void sw_erased_remainder(int64_t number, struct sw_str json, struct sw_buf *out);
/* Returns the number of the erasure. */
int64_t sw_erasure_number(const struct sw_erasure *x);
/* Returns a checksum of everything that the functions above search for. Two erasures with the same
 * checksum find the same old texts, even if they were prepared at different times. */
uint64_t sw_erasure_reach(const struct sw_erasure *x);

/* Iterates over the hashes of erased ids and the instants of their erasure, so that the list can be
 * stored outside the database. *at must start at 0. Returns false at the end. */
bool sw_engine_erased(const struct sw_engine *e, uint32_t *at, uint64_t *key, sw_time *when);
/* Checks whether an event must be refused because it names an erased household or person: it dates
 * from before the erasure, or the id has not been registered again. */
bool sw_is_about_erased(const struct sw_engine *e, const struct sw_envelope *env);

/* Creates an engine with the rules, time and modes of `e`, and nothing about any
 * person. It answers queries about those while `e` is being replaced, and must get no input. */
struct sw_engine *sw_engine_new_stand_in(struct sw_engine *e);

#endif
