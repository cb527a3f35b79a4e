/* checkpoints.h - the state of a subject and its case before an imported file, and the return to it
 * when the file is retracted. See "Retracting a file" in README.md. */
#ifndef ENGINE_CASES_CHECKPOINTS_H
#define ENGINE_CASES_CHECKPOINTS_H

#include "engine/cases/cases.h"

/* Why a case is not where it would have been without a retracted file. Of the last four, a later
 * one takes the place of an earlier one. */
enum sw_exception {
    EXCEPTION_NONE,
    EXCEPTION_PENDING,     /* the next ticks will decide */
    EXCEPTION_UNCONFIRMED, /* no second person has approved */
    EXCEPTION_QUEUED,      /* its visit may have waited behind the file's alerts */
    EXCEPTION_RESTARTED,   /* the case is back, but a question or wait has begun again */
    EXCEPTION_OTHER_CAUSE, /* the causes have changed, even without the file */
    EXCEPTION_MOVED_ON,    /* a state's time has run out, or the workflow or holidays changed */
    EXCEPTION_ACTED,
    EXCEPTION_MERGED
};
/* Their stored names, terminated by NULL. */
extern const char *const sw_exception_names[];

enum sw_checkpoint_stage {
    CHECKPOINT_STANDS,    /* the file is in effect */
    CHECKPOINT_RETRACTED, /* the subject's next evaluation returns to it */
    CHECKPOINT_WAITS,     /* for a second person */
    CHECKPOINT_APPROVED,
    CHECKPOINT_DONE
};

struct sw_checkpoint {
    uint64_t import;
    uint64_t act; /* the retraction that waits for a second person, as in struct sw_author */
    sw_time at;
    char *causes; /* malloc'ed or NULL; a line "RULE STATE SINCE ENDED NOTED POINTS" for each */
    uint32_t subject;
    uint32_t number; /* counts within the subject, and orders those of one instant */
    uint32_t index;  /* the subject's newest case, or SW_NONE */
    /* Of that case, only the members that have a column are used. `level` is the subject's. */
    struct sw_case was;
    sw_day coping_since;
    int32_t spent;
    sw_day retracted;
    uint8_t stage;     /* an enum sw_checkpoint_stage */
    uint8_t exception; /* an enum sw_exception */
    bool has_changed;  /* an evaluation has changed the case since */
    bool has_repeat;   /* another source has since sent an event for a rule with `each_time` */
};

struct sw_checkpoint_list {
    struct sw_checkpoint *at; /* oldest first */
    uint32_t n;
};

/* An imported file, and when its first row arrived. */
struct sw_checkpoint_file {
    uint64_t import;
    sw_time at;
};

/* A retracted file, for listing its exceptions. */
struct sw_retracted_file {
    uint64_t import;
    /* One entry per township: the checkpoint taken when the file could first have changed the order
     * in which its families are visited or asked about, or NULL if it could not. */
    const struct sw_checkpoint **changed;
};

/* ---- checkpoints.c ------------------------------------------------------------------------ */

/* Returns the subject's checkpoints, which are valid until one is added. */
struct sw_checkpoint_list sw_checkpoints_of(const struct sw_engine *e, uint32_t subject);
/* Remembers the subject, unless the file has reached it before. Call it before the evaluation. */
void sw_checkpoint_take(struct sw_engine *e, uint32_t subject, struct sw_checkpoint_file file);
/* Makes the subject due, to return to its state before a file that is being retracted. */
void sw_checkpoint_retract(struct sw_engine *e, uint32_t subject, struct sw_checkpoint_file file);
/* Notes a new event of the subject. `import` is its file, or 0. */
void sw_checkpoints_note_event(struct sw_engine *e, uint32_t subject, uint32_t stream,
                               uint64_t import);
/* Notes a new step of a case. */
void sw_checkpoints_note_step(struct sw_engine *e, uint32_t index, enum sw_step kind);
/* Notes that one household has been merged into another. */
void sw_checkpoints_note_merge(struct sw_engine *e, uint32_t from, uint32_t into);
/* Records that a second person has approved what the retraction `act` does to the subject. */
void sw_checkpoints_confirm(struct sw_engine *e, uint32_t subject, uint64_t act);
/* Finds where a retracted file has changed cases. The result is valid until the next input. */
struct sw_retracted_file sw_retracted_file_of(const struct sw_engine *e, uint64_t import,
                                              struct sw_arena *arena);
/* Returns why the retraction of a file has not put the case back, if it has not. */
enum sw_exception sw_case_exception(const struct sw_engine *e, uint32_t index,
                                    struct sw_retracted_file file);
/* Gives the hit the state that it had as a cause at the checkpoint. Returns false if it was none.
 */
bool sw_checkpoint_hit(const struct sw_engine *e, const struct sw_checkpoint *p,
                       struct sw_hit *hit);
/* Writes the row of a changed checkpoint. */
void sw_checkpoint_save(struct sw_engine *e, const struct sw_checkpoint *p);
/* Converts all checkpoints from the ruleset `old` to the active one. */
void sw_checkpoints_carry(struct sw_engine *e, const struct sw_ruleset *old);

extern const struct sw_persisted_table sw_checkpoint_table;
/* Adds a row of that table to its subject. Returns false if the row is unusable. */
bool sw_checkpoint_load(struct sw_engine *e, void *object, uint64_t which);
/* Writes the rows of all checkpoints. */
void sw_checkpoints_persist_all(struct sw_engine *e);
/* Frees all checkpoints, without deleting their rows. */
void sw_checkpoints_clear(struct sw_cases *all);
/* Saves the checkpoints to a snapshot, or loads them from one. */
void sw_checkpoints_walk(struct sw_walk *w, struct sw_cases *all);

/* ---- rewind.c ----------------------------------------------------------------------------- */

/* Takes the place of sw_assess() if a retracted file had changed the subject's case. Returns false
 * if the caller still has to assess the subject. */
bool sw_rewind(struct sw_engine *e, uint32_t subject, const struct sw_occasion *why);

#endif
