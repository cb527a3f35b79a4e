/* state.h - the engine's basic state, which all its other folders use. This header includes the
 * modules of state/, and declares helpers for repeated events, names, read-only copies of the
 * engine, the results of an input, and webhook bodies. */
#ifndef ENGINE_STATE_H
#define ENGINE_STATE_H

#include "core/engine/state/frame/frame.h"
#include "core/engine/state/schedule.h"
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>

/* A Standard Webhooks body, {"type","timestamp","data":{…}}, that is being written. */
struct sw_webhook {
    struct sw_buf body;
    struct sw_jw w;
};

/* ---- events.c ----------------------------------------------------------------------------- */

/* Checks whether the event's source and id are already in `keys`. If so, returns true and sets
 * *verdict: SW_VERDICT_DUPLICATE if the content is the same, or SW_VERDICT_REJECTED, with the
 * reason in the context, if the id was reused for other content. */
bool sw_is_repeated_event(struct sw_engine *e, const struct sw_history *keys,
                          const struct sw_envelope *env, enum sw_verdict *verdict);
/* Notes the event in the register's keys, so that sw_is_repeated_event() finds it there. */
enum sw_recorded sw_remember_event(struct sw_engine *e, const struct sw_envelope *env);
/* Returns the type of the event in the history `h` that is being retracted; `reverses` is that
 * event's key. Returns NULL if `reverses` is 0, if there is no such event, or if its type is
 * `own`. */
const struct sw_stream *sw_stream_retracted(const struct sw_engine *e, const struct sw_history *h,
                                            uint64_t reverses, uint32_t own);
/* Returns the type of the event in the history `h` that `ev` retracts, if that differs from the
 * type of `ev`, and else NULL. The rules that read that type have to be evaluated too. */
const struct sw_stream *sw_other_stream_retracted(const struct sw_engine *e,
                                                  const struct sw_event *ev,
                                                  const struct sw_history *h);

/* ---- names.c ------------------------------------------------------------------------------ */

/* Returns the name of the subject's area, in the engine's arena. If `with_town` is set, a village's
 * name is preceded by its township's. */
struct sw_str sw_place_name(struct sw_engine *e, uint32_t subject, bool with_town);
/* Returns the household's string fact `field` as it is stored, which for personal data is a
 * pseudonym. It is borrowed from the history, and empty for an area or an unknown fact. */
struct sw_str sw_household_text(const struct sw_engine *e, uint32_t subject, const char *field);
/* Returns the pseudonym of the name of the household's head, or an empty string. Texts, rows and
 * JSON hold pseudonyms; the service and the API replace them for those who may read the values. */
struct sw_str sw_head_pseudonym(const struct sw_engine *e, uint32_t subject);
/* Returns the short wording of a rule for an SMS: its `sms` key, or else its category. */
struct sw_str sw_rule_cause(struct sw_engine *e, uint32_t rule);
/* Checks whether the head of the household has the name with this pseudonym. */
bool sw_is_headed_by(const struct sw_engine *e, uint32_t household, struct sw_str name);
/* Returns the pseudonym of the household's village group, or an empty string. */
struct sw_str sw_group_pseudonym(const struct sw_engine *e, uint32_t subject);
/* Returns the value that a pseudonym stands for, or any other text unchanged. Use it only for
 * comparing, and never put it into a text or row. */
struct sw_str sw_revealed(const struct sw_engine *e, struct sw_str token);
/* Returns the full name of the household's head, or an empty string. See sw_revealed(). */
struct sw_str sw_head_name(const struct sw_engine *e, uint32_t subject);
/* Returns the number of characters that a text will have on a phone, with values in place of its
 * pseudonyms. */
size_t sw_sms_length(const struct sw_engine *e, struct sw_str text);
/* Returns the longest beginning of a text that has at most `most` characters on a phone. It never
 * ends inside a pseudonym. */
struct sw_str sw_sms_prefix(const struct sw_engine *e, struct sw_str text, size_t most);

/* Checks whether `name` is the area's name, optionally preceded by the names of the areas that
 * contain it: 东沟村, 大溪镇东沟村 or 平川县大溪镇东沟村. */
bool sw_area_has_name(const struct sw_registry *r, uint32_t area, struct sw_str name);

/* Returns the active rule whose name is the register's interned text `text`. Returns SW_NONE if
 * `text` is SW_NONE or no rule has that name. */
static inline uint32_t sw_rule_by_text(const struct sw_engine *e, uint32_t text)
{
    return text == SW_NONE ? SW_NONE : sw_rule_find(e->rules, sw_registry_text(&e->registry, text));
}

/* ---- family.c ----------------------------------------------------------------------------- */

/* Returns the words that identify a household within its village, with pseudonyms, in the engine's
 * arena: "三组张大山" (group 3, Zhang Dashan). If that fits two households, another member's name
 * or the end of the household's number follows in brackets. Returns an empty string for an area
 * or an erased household. */
struct sw_str sw_family_name(struct sw_engine *e, uint32_t subject);
/* Returns the last four characters of the household's id, or as many more as are needed to
 * distinguish it from the others in its village. The string is borrowed from the register. */
struct sw_str sw_household_tail(const struct sw_engine *e, uint32_t household);
/* Checks whether a person of the household has the name with this sw_name_hash(). */
bool sw_has_member_called(const struct sw_registry *r, uint32_t household, uint64_t name);

/* ---- view.c ------------------------------------------------------------------------------- */

/* Returns a shallow, read-only copy of the engine with its own scratch memory, for queries that
 * evaluate rules but change no state. `day` may differ from today. `rules` is borrowed, and must be
 * the active ruleset or one compiled from the same files. The copy is valid until the engine's next
 * input. */
struct sw_engine *sw_view_open(const struct sw_engine *e, struct sw_ruleset *rules, sw_day day);
/* Frees a read-only copy of the engine from sw_view_open(). The state that it shared with the
 * engine is not affected. */
void sw_view_close(struct sw_engine *v);

/* ---- effects.c ---------------------------------------------------------------------------- */

/* Appends a case's step to the results of the current input, which the store commits, and repairs
 * invalid UTF-8 in its actor and text. Like the other sw_fx_*() functions, it does not copy
 * strings, so they must be static or in the arena of those results (struct sw_effects). */
void sw_fx_step(struct sw_engine *e, const struct sw_step_row *row);
/* Appends an outgoing message to the results of the current input, which the store commits, and
 * repairs invalid UTF-8 in its body. */
void sw_fx_message(struct sw_engine *e, const struct sw_message_row *row);
/* Appends a CloudEvent that is to be published to other systems to the results of the current
 * input. */
void sw_fx_published(struct sw_engine *e, const struct sw_published_row *row);
/* Appends a task to the results of the current input, which the store commits, and repairs invalid
 * UTF-8 in its text. */
void sw_fx_task(struct sw_engine *e, const struct sw_task_row *row);
/* Appends a message's new delivery status to the results of the current input, which the store
 * commits. */
void sw_fx_delivery_status(struct sw_engine *e, const struct sw_delivery_status_row *row);
/* Appends a database row to write or delete to the results of the current input. Unlike the
 * functions above, it copies the `n` cells with their strings. */
void sw_fx_persisted(struct sw_engine *e, size_t table, bool deleted, const struct sw_cell *cell,
                     size_t n);

/* ---- webhook.c ---------------------------------------------------------------------------- */

/* Starts a webhook body of this type, with the engine's present time. Returns the writer for the
 * members of `data`. The caller must finish with sw_webhook_end(). */
struct sw_jw *sw_webhook_begin(const struct sw_engine *e, struct sw_webhook *hook,
                               const char *type);
/* Finishes the JSON body that sw_webhook_begin() started, and returns it in the engine's arena. */
struct sw_str sw_webhook_end(struct sw_engine *e, struct sw_webhook *hook);
/* Returns a webhook body with `text` added as data.text, which is the only member that a group chat
 * robot displays. Returns `body` unchanged if it has that member already or is not JSON. */
struct sw_str sw_webhook_add_text(struct sw_engine *e, struct sw_str body, struct sw_str text);
/* Writes a JSON member with the instant in RFC 3339 form, in the county's time zone. */
void sw_put_time(const struct sw_engine *e, struct sw_jw *w, const char *key, sw_time at);

#endif
