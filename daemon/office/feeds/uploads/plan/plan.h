/* plan.h - the events that a table needs beside its rows: those that end what a whole list omits,
 * and those that correct households' sizes. It also finds the numbers that the table has twice.
 * What all these events do is found by rehearsing them (../preview/). The engine is only read. It
 * may apply other inputs between two calls, and no call takes longer than a few milliseconds, so a
 * large table can be planned on the event loop.
 *
 *     call order: new, [cover…], add per row, [other_parts, add per row], finish until false
 *     then submit the opening event, the rows accepted by add, and the closing events */
#ifndef PLAN_PLAN_H
#define PLAN_PLAN_H

#include <shouwang/engine/engine.h>
#include <shouwang/model/registry.h>

/* The ids of the closing events that end a household or person, and that correct a size. */
#define SW_GONE_EVENT "gone"
#define SW_SIZE_EVENT "size"

struct sw_table_plan;

/* What a plan knows about a table that its events do not show. */
struct sw_table_plan_totals {
    bool has_register; /* the files have rows of the register */
    bool is_whole;
    bool has_lists;    /* they are a department's whole list */
    uint32_t *covered; /* the areas for which they were declared whole */
    uint32_t n_covered;
    uint32_t earlier[SW_ENTITIES];    /* entries that only the list's other files have */
    uint32_t duplicates[SW_ENTITIES]; /* rows that the plan has refused */
    uint32_t unread;                  /* rows that gave no event */
    uint32_t outside; /* omitted households or entries that stay, being of another type */
    uint32_t entries, omitted_entries; /* those that a department's whole list has, and ends */
};

/* Creates the plan of one table. Free it with sw_table_plan_free(). */
struct sw_table_plan *sw_table_plan_new(void);
/* Frees a plan. Accepts NULL. */
void sw_table_plan_free(struct sw_table_plan *plan);

/* Declares that the table is the whole list of `area`, given by code or name, so that imported
 * households and persons, or entries of a department's list, of the table's kinds which the table
 * omits are to be ended. May be called for several areas. An empty `area`, or "villages", stands
 * for the villages that occur in the table; it is ignored if an area is named too. Returns false
 * and sets *err if `area` matches no area, or more than one. */
bool sw_table_plan_cover(struct sw_table_plan *plan, const struct sw_engine *e, struct sw_str area,
                         struct sw_err *err);
/* Declares that the following rows are from the list's other files, which were imported before.
 * They only count as listed, and are not to be sent again. */
void sw_table_plan_other_parts(struct sw_table_plan *plan);
/* Notes one pseudonymised event, which may have names for ids and comes from this line of the
 * table. Events that are not such rows are ignored. Returns false and sets *err if the row must not
 * be sent, because an earlier line has different values for the same household or person id. */
bool sw_table_plan_add(struct sw_table_plan *plan, const struct sw_engine *e, struct sw_str event,
                       uint32_t line, struct sw_err *err);
/* Searches a part of the register for entries that the table no longer lists. Call it after the
 * last row, until it returns false. `unread` is the number of rows that gave no event because they
 * were refused. */
bool sw_table_plan_finish(struct sw_table_plan *plan, const struct sw_engine *e, uint32_t unread);

/* Returns the totals of a finished plan. They refer to `arena`, and outlast the plan. */
struct sw_table_plan_totals sw_table_plan_totals(const struct sw_table_plan *plan,
                                                 struct sw_arena *arena);
/* Checks whether a department's whole list that ends so many entries is suspiciously short. */
bool sw_table_plan_omits_many_entries(const struct sw_table_plan_totals *t, uint32_t ended);

/* Replaces the contents of `out` by the event to send before the rows of the table with this import
 * id. With this event, a table that is loaded again after another table counts as a new import and
 * not as a duplicate. */
void sw_register_opening(const char *import, struct sw_buf *out);
/* Replaces the contents of `out` by the i-th event (from 0) that follows the rows. These end what
 * a whole list omits, and correct households' sizes. Returns false if there are no more. `time`
 * dates the end of a household or person, unless it is 0. The event is pseudonymised already. The
 * caller marks the event with the import id, like a row. */
bool sw_table_plan_closing(const struct sw_table_plan *plan, const struct sw_engine *e, uint32_t i,
                           sw_time time, struct sw_buf *out);

#endif
