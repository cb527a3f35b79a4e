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

enum { OF_WHICH = UINT16_MAX };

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
    uint32_t size;    /* of the object; 0: the engine itself */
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

/* Working storage, not state. */
struct sw_keeping {
    struct sw_arena arena;      /* what was */
    SW_ROWS(struct sw_was) was; /* of the subjects that were touched */
    struct sw_heap touched;     /* everything else that was: its table and which */
    uint64_t county;            /* print of the county's members as last kept */
    uint32_t n_events;          /* of the input */
};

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
