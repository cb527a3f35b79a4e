/* kept.h - what was decided, as rows that are read back at a start. Private to engine.
 *
 * Facts are in the log and are folded again. Decisions are never made again: whoever changes one
 * touches it, and when its input ends it goes to the store as a row of its table, by the names of
 * its members. Each room tells the tables of what it owns (rows.c); the columns are told once. */
#ifndef ENGINE_KEPT_H
#define ENGINE_KEPT_H

#include "engine/state/state.h"
#include <shouwang/base/heap.h>

/* In the order in which they are read back: rows name others of the tables before. */
enum sw_kept {
    KEPT_EVENT = SW_KEPT_EVENTS,
    KEPT_COUNTY,
    KEPT_CASE,
    KEPT_PARKED,
    KEPT_SUBJECT,
    KEPT_HIT,
    KEPT_SUBJECT_BEFORE,
    KEPT_HIT_BEFORE,
    KEPT_NOTICE,
    KEPT_SENT,
    KEPT_UNSETTLED,
    KEPT_REF,
    KEPT_PAUSE,
    KEPT_RECEIVER,
    KEPT_ALERTS,
    KEPT_STORM,
    KEPT_SILENCE,
    KEPT_PHONE,
    KEPT_LETTER,
    KEPT_FEED,
    KEPT_VISITS,
    KEPT_TABLES
};

/* What a column is, and so how it is written: numbers in memory depend on the order in which a
 * program took the log, names do not. */
enum sw_member_is {
    IS_INT,   /* of its size; bool, too */
    IS_ORDER, /* the same, but says only what came before what: no part of the digest */
    IS_REAL,
    IS_DAY,     /* SW_DAY_NEVER: NULL */
    IS_TIME,    /* SW_TIME_NEVER: NULL */
    IS_STR,     /* a struct sw_str */
    IS_CHARS,   /* char[] */
    IS_TEXT_OF, /* char *, owned; NULL: empty */
    IS_INDEX,   /* SW_NONE: NULL, like those below */
    IS_CASE,    /* its index as its number */
    IS_NAMED,
    IS_HOUSEHOLD = IS_NAMED, /* the registry's */
    IS_AREA,
    IS_CADRE,
    IS_TEAM,
    IS_TEXT,
    IS_RULED,
    IS_RULE = IS_RULED, /* the ruleset's */
    IS_LEVEL,
    IS_STATE,
    IS_OUTCOME,
    IS_ROUTE,
    IS_ROLE,
    IS_FEED,
    IS_SUBJECT,  /* household/ID, area/CODE */
    IS_RECEIVER, /* cadre/ID, team/ID */
    IS_WORD,     /* of the column's `words` */
    MEMBER_KINDS
};

struct sw_member {
    const char *name;
    const char *const *words;
    uint16_t at, size; /* at: OF_WHICH: it is no member, but what tells the object from others */
    uint8_t is;        /* enum sw_member_is */
    bool is_there;     /* written with the case's own row */
};

enum { OF_WHICH = UINT16_MAX, SW_PROGRAM_MAX = 96 };

#define COLUMN(name, type, m, is)                                                                  \
    {                                                                                              \
        name, NULL, offsetof(type, m), sizeof(((type *)0)->m), is, false                           \
    }
#define THERE(name, type, m, is)                                                                   \
    {                                                                                              \
        name, NULL, offsetof(type, m), sizeof(((type *)0)->m), is, true                            \
    }
#define WORDS(name, type, m, words)                                                                \
    {                                                                                              \
        name, words, offsetof(type, m), sizeof(((type *)0)->m), IS_WORD, false                     \
    }
#define WHICH(name, is)                                                                            \
    {                                                                                              \
        name, NULL, OF_WHICH, sizeof(uint64_t), is, false                                          \
    }

/* A room's objects of a kind. */
struct sw_table {
    const char *name;
    enum sw_kept kept;
    const struct sw_member *column;
    uint16_t n, keys; /* the first `keys` tell a row from the others */
    uint32_t size;    /* of the object */
    /* Writes the rows of what was touched; NULL: they are written at once. */
    void (*keep)(struct sw_engine *e, uint64_t which);
    /* Gives a row back to its room; false: it names who is not registered. */
    bool (*take)(struct sw_engine *e, void *object, uint64_t which);
};
#define TABLE(name, kept, columns, keys, object)                                                   \
    name, kept, columns, SW_COUNTOF(columns), keys, object

/* A subject as it was before the input in hand. */
struct sw_was {
    struct sw_subject is; /* with its hits as they were */
    uint32_t subject;
};

/* Converts between the index of a case in memory and the case number that rows store. Cases are a
 * later stage of the pipeline, so this module cannot call them directly. */
struct sw_case_lookup {
    uint32_t (*number_of)(const struct sw_engine *e, uint32_t index);
    uint32_t (*find)(const struct sw_engine *e, int64_t number);
};

/* The single row of the table `county`, which holds the scalar state of all modules. */
struct sw_county_row {
    char program[SW_PROGRAM_MAX];
    char shadow_digest[65];
    bool backfill, outage, spread_is_statement;
    sw_day today, upgrade_day, rules_since, shadow_since, spread;
    uint32_t next_case;
    struct sw_restored restored;
    sw_time storm_review_at, handover_at, count_at, phones_at, drill_at;
    sw_day alerts_day, storms_reviewed;
    uint32_t ownerless, last_unhandled_reply;
    bool rules_changed, owners_changed;
};

/* Copies a member of the county row into a module's member if `is_load`, and else the other way. */
#define COUNTY_COPY(is_load, in_row, in_module)                                                    \
    ((void)sizeof(char[sizeof(in_row) == sizeof(in_module) ? 1 : -1]),                             \
     (is_load) ? memcpy(&(in_module), &(in_row), sizeof(in_row))                                   \
               : memcpy(&(in_row), &(in_module), sizeof(in_row)))

/* Creates an empty set of dirty marks. `cases` must outlive it. */
struct sw_dirty *sw_dirty_new(const struct sw_case_lookup *cases);
/* Frees the dirty marks without writing any row. */
void sw_dirty_free(struct sw_dirty *d);
/* Writes the rows of everything that is marked dirty and clears the marks. Subjects come first and
 * go to `write_subject`; other rows follow once each, ordered by table and key. */
void sw_dirty_flush(struct sw_engine *e,
                    void (*write_subject)(struct sw_engine *e, const struct sw_was *was),
                    const struct sw_table *const tables[KEPT_TABLES]);
/* Checks whether `row` differs from the row of the previous call, and remembers it. The comparison
 * is by bytes, so the caller must zero the padding. */
bool sw_county_row_changed(struct sw_engine *e, const struct sw_county_row *row);

/* What the input in hand changes goes to the store. */
bool sw_keeps(const struct sw_engine *e);
/* Before level, hits or what was told of a subject change. */
void sw_touch_subject(struct sw_engine *e, uint32_t subject);
/* What its room knows by this number (index, cadre …) changes, or is gone. */
void sw_touch(struct sw_engine *e, enum sw_kept table, uint64_t which);
/* The object's row. `gone`: only its keys count, and the row is deleted. */
void sw_put_row(struct sw_engine *e, const struct sw_table *t, const void *object, uint64_t which,
                bool gone);

/* A member as a cell, and back; texts of cells are in `arena`. */
struct sw_cell sw_cell_of(const struct sw_engine *e, const struct sw_member *c, const void *object,
                          uint64_t which, struct sw_arena *arena);
void sw_cell_take(struct sw_engine *e, const struct sw_member *c, void *object, uint64_t *which,
                  const struct sw_cell *cell);

#endif
