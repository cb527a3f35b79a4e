/* erased.c - keeps erased households and persons erased. New events that name them are refused, and
 * the placeholders that replace them in the log are registered during replay.
 *
 * A subject that is registered again later counts as a new one. Events dated before the erasure are
 * still refused, so that none of the erased data comes back. */
#include "core/engine/erase/erase.h"
#include "core/engine/pipeline_internal.h"
#include <shouwang/base/pseudonym.h>

/* Checks whether an event must be refused because it names an erased id. That is so if the event
 * dates from before the erasure, or if the id has not been registered again. `registers` means that
 * this very event registers the id. */
static bool is_of_erased(const struct sw_engine *e, const struct sw_envelope *env,
                         struct sw_str kind, struct sw_str id, bool registers)
{
    const struct sw_registry *r = &e->registry;
    sw_time stated = env->has_known ? env->known : env->has_time ? env->time : e->now;
    sw_time at = sw_registry_erased(r, sw_event_key(r, kind, id));
    uint32_t n;

    if (at == 0 || registers)
        return at != 0 && stated < at + SW_SECOND;
    return stated < at + SW_SECOND ||
           (sw_str_is(kind, "household") ? sw_registry_household(r, id) == SW_NONE
            : sw_str_is(kind, "person")  ? sw_registry_person(r, id) == SW_NONE
                                         : sw_registry_idno(r, id, &n) == SW_NONE && n == 0);
}

bool sw_is_about_erased(const struct sw_engine *e, const struct sw_envelope *env)
{
    static const struct {
        const char *key, *kind;
    } named[] = {{"household", "household"},  {"from", "household"},
                 {"into", "household"},       {"person", "person"},
                 {"person", SW_IDNO_SUBJECT}, {"idno", SW_IDNO_SUBJECT}};
    struct sw_str id = env->subject;
    struct sw_str kind;
    bool registers =
        sw_str_is(env->type, "registry.household") || sw_str_is(env->type, "registry.person");

    if (sw_history_length(&e->registry.erased) == 0)
        return false;
    if (sw_str_split(&id, '/', &kind) &&
        (is_of_erased(e, env, kind, id, registers) ||
         (sw_str_is(kind, "person") &&
          is_of_erased(e, env, SW_STR(SW_IDNO_SUBJECT), id, registers)) ||
         (sw_str_is(kind, "household") && sw_is_erased_name(id))))
        return true;
    for (size_t i = 0; i < SW_COUNTOF(named); i++) {
        id = sw_json_text(env->data, named[i].key);
        if (id.n > 0 && is_of_erased(e, env, sw_str(named[i].kind), id,
                                     registers && sw_str_is(sw_str(named[i].key), "idno")))
            return true;
    }
    return false;
}

static void record_erased_ids(struct sw_engine *e, const struct sw_envelope *env)
{
    uint64_t key;

    (void)sw_history_note(&e->registry.keys, sw_event_key(&e->registry, env->source, env->id), 0);
    for (const struct sw_json *m = sw_json_first(env->data, "who"); m != NULL; m = m->next) {
        if (sw_match_id_parse(m->text, &key))
            sw_registry_erase(&e->registry, key, env->time);
    }
}

void sw_erased_replay(struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_str named[] = {env->subject, sw_json_text(env->data, "household"),
                                   sw_json_text(env->data, "from"),
                                   sw_json_text(env->data, "into")};

    for (size_t i = 0; i < SW_COUNTOF(named); i++) {
        struct sw_str id = i == 0 && sw_str_starts(named[i], SW_STR("household/"))
                               ? sw_str_sub(named[i], strlen("household/"), SIZE_MAX)
                               : named[i];

        if (sw_is_erased_name(id))
            sw_registry_placeholder(&e->registry, id);
    }
    if (sw_str_is(env->type, SW_PERSON_ERASE))
        record_erased_ids(e, env);
}

bool sw_engine_erased(const struct sw_engine *e, uint32_t *at, uint64_t *key, sw_time *when)
{
    return sw_registry_erased_next(&e->registry, at, key, when);
}
