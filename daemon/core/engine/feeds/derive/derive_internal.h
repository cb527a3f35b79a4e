/* derive_internal.h - the state of one call of sw_derive(), and its steps. */
#ifndef ENGINE_FEEDS_DERIVE_INTERNAL_H
#define ENGINE_FEEDS_DERIVE_INTERNAL_H

#include "core/engine/feeds/derive/derive.h"
#include <stdlib.h>

#define COMPARE(a, b) (((a) > (b)) - ((a) < (b)))

typedef const struct sw_row_statement *statement;

/* Some statements, in order of arrival unless a function says otherwise. */
struct statements {
    statement *at;
    uint32_t n;
};

#define EACH_IN(s, list)                                                                           \
    for (statement *s##_at = (list).at, s; s##_at < (list).at + (list).n && (s = *s##_at, true);   \
         s##_at++)

/* The statements about one bill or refund. It has none once it is part of another row. */
struct row {
    struct statements said;
    statement chosen;
    statement last;  /* `chosen` if that is no void, or else the last that was none, if any */
    statement doubt; /* contents that may be newer than `rival` or a resend; or NULL */
    statement rival;
    statement overruled;
    bool is_duplicate; /* a person has found it to be another record once more */
    int64_t left;      /* a bill's fen after the refunds that it has so far */
};

struct derivation {
    statement all;
    uint32_t n;
    enum sw_doubt_policy policy;
    struct sw_arena *arena;
    struct sw_row_outcome *out;
    struct row *row; /* ordered by key */
    uint32_t n_rows;
};

static inline struct sw_row_outcome *outcome_of(const struct derivation *d, statement s)
{
    return &d->out[s - d->all];
}

static inline struct row *row_of(const struct derivation *d, statement s)
{
    return &d->row[outcome_of(d, s)->row];
}

static inline struct statements statements_new(const struct derivation *d, uint32_t most)
{
    return (struct statements){SW_ARENA_ARRAY(d->arena, statement, most + 1), 0};
}

static inline void ask(const struct derivation *d, statement about, enum sw_row_question what,
                       statement other)
{
    outcome_of(d, about)->question = what;
    outcome_of(d, about)->other = (uint32_t)(other - d->all);
}

static inline bool have_same_owner(statement a, statement b)
{
    return a->owner == b->owner || a->subject == b->subject;
}

/* Checks whether a row stands: it has statements, and is not void. */
static inline bool is_valid(const struct row *r)
{
    return r->said.n > 0 && !r->chosen->is_void;
}

/* ---- order.c ------------------------------------------------------------------------------ */

/* Checks whether the sender's dates or numbers put `a` before `b`. */
bool sw_derive_precedes(statement a, statement b);
/* Sets the members of a row that follow from `said`. */
void sw_derive_choose(const struct derivation *d, struct row *r);

/* ---- keys.c ------------------------------------------------------------------------------- */

/* Groups the statements of each key into rows. */
void sw_derive_rows(struct derivation *d);
/* Asks about the counting rows that share a key and may be one. */
void sw_derive_namesakes(const struct derivation *d);

/* ---- twins.c ------------------------------------------------------------------------------ */

/* Joins the rows that are one record under several keys. */
void sw_derive_twins(const struct derivation *d);
/* Checks whether one file or table has both rows. */
bool sw_derive_share_source(const struct row *a, const struct row *b);

/* ---- refunds.c ---------------------------------------------------------------------------- */

/* Deducts the valid refunds from their bills. */
void sw_derive_refunds(const struct derivation *d);

#endif
