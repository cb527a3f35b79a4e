/* arrival.h - the steps of apply.c that a statement shares with any other event. */
#ifndef ENGINE_APPLY_ARRIVAL_H
#define ENGINE_APPLY_ARRIVAL_H

#include "core/engine/feeds/help.h"
#include "core/engine/pipeline_internal.h"

/* One event on its way into a history, or one change that statements have brought about. */
struct arrival {
    const struct sw_envelope *env;
    struct sw_event event;
    enum sw_verdict verdict;
    bool is_new;             /* false if later statements leave this one nothing to say */
    bool has_returned;       /* a database has stated these contents before */
    enum sw_removal removal; /* how the event takes earlier data away, if it does */
    /* The type of the event that it retracts, if that is another type; otherwise NULL. */
    const struct sw_stream *retracted;
    struct sw_help_before help;
};

/* Reads a->env. Returns false, with a verdict, unless it is valid or may wait for a registration.
 */
bool sw_arrival_read(struct sw_engine *e, struct arrival *a);
/* Adds the event to its subject's history. Returns false, with a verdict, if it is a repeat or is
 * refused. */
bool sw_arrival_store(struct sw_engine *e, struct arrival *a);
/* Updates the earlier data that a recorded event retracts or replaces, and what follows from it. */
void sw_arrival_follow(struct sw_engine *e, struct arrival *a);
/* Evaluates what some arrivals have changed for one subject, and enters their visits and help. */
void sw_arrivals_evaluate(struct sw_engine *e, const struct arrival *all, size_t n);

/* Applies an event that has SW_ROW_STATES and is about a subject. */
enum sw_verdict sw_statement_apply(struct sw_engine *e, struct sw_str body,
                                   const struct sw_envelope *env);

#endif
