/* erase.h - a household, or one person of it, is forgotten on request.
 * Layer: engine.
 *
 * Nothing is taken out of the engine's memory. The store takes the words out of every row that has
 * them, in the transaction of the order, and the county is read anew: what the log does not say any
 * more, nobody knows. An erasure says of each text what is left of it.
 *
 * Whoever was erased is called after the number of the input that did it: "~412". So much stays of
 * them, without any fact: that a department reported something (its batches are counted), and where
 * and on which level a case was, with which rules and outcome, for the figures. */
#ifndef SHOUWANG_ENGINE_ERASE_H
#define SHOUWANG_ENGINE_ERASE_H

#include <shouwang/base/intern.h>
#include <shouwang/engine/engine.h>

#define SW_PERSON_ERASE "person.erase" /* about household/ID or person/ID, with by and reason */

struct sw_erasure;

/* What the order asks for, as input in->seq; NULL with *why and *err: it is refused. Good as long
 * as the engine does not change. */
struct sw_erasure *sw_erasure_new(const struct sw_engine *e, const struct sw_input *in,
                                  enum sw_refusal *why, struct sw_err *err);
/* The same once more, for an older database that does not know of it: `key` and `at` as
 * sw_engine_erased() gives them. Also of who is not registered, so that they do not come back. */
struct sw_erasure *sw_erasure_again(const struct sw_engine *e, int64_t seq, uint64_t key,
                                    sw_time at);
/* Returns the rest of the erasure that input `seq` ordered, or NULL if nothing is left. It covers
 * those of `ids` that belong to an erased household which is not registered again. */
struct sw_erasure *sw_erasure_of_leftovers(const struct sw_engine *e, int64_t seq,
                                           const struct sw_intern *ids);
void sw_erasure_free(struct sw_erasure *x);

/* Returns the token under which the registry would hold a person's name. */
typedef struct sw_str sw_name_token(void *ctx, struct sw_str name, struct sw_arena *arena);
/* Lets the erasure find the names of persons in replies; the engine has no key to make tokens. */
void sw_erasure_set_tokens(struct sw_erasure *x, sw_name_token *token_of, void *ctx);

/* The order as it goes into the log, without whom it was about. */
struct sw_str sw_erasure_body(const struct sw_erasure *x);
/* Returns a JSON array with the ids of the household and of all households that were merged into
 * it. Their cases lose their words. Empty if nobody is registered under the erased id. */
struct sw_str sw_erasure_households(const struct sw_erasure *x);
/* What it is called from now on, empty: it stays, one person of it goes; and what stands in place
 * of a text that is gone. */
struct sw_str sw_erasure_renamed(const struct sw_erasure *x);
struct sw_str sw_erasure_mark(const struct sw_erasure *x);

/* What is left of an input of the log, appended to `out`, perhaps nothing; false: all of it.
 * `told`: it is among what came of it that a case of theirs has a step. */
bool sw_erasure_input(struct sw_erasure *x, const struct sw_input *in, bool told,
                      struct sw_buf *out);
/* Whether a text names them. */
bool sw_erasure_names(const struct sw_erasure *x, struct sw_str text);
/* What is left of a step's data or a case's causes: what figures are made of. `seq`: of the input
 * that erased it; 0: the time was over for which it is kept. */
void sw_erased_rest(int64_t seq, struct sw_str json, struct sw_buf *out);
int64_t sw_erasure_seq(const struct sw_erasure *x);

/* Who was erased, for whoever keeps it beside the database; *at begins with 0. */
bool sw_engine_erased(const struct sw_engine *e, uint32_t *at, uint64_t *key, sw_time *when);

#endif
