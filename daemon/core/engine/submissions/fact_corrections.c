/* fact_corrections.c - applies the facts that a visitor found, such as income and savings.
 *
 * Who may correct a household depends on the rules, so a correction is a decision. It is stored as
 * one of the engine's own events, and the command itself is not replayed. */
#include "base/text/i18n.h"
#include "core/engine/notify/tracking/tracking.h"
#include "core/engine/submissions/submissions_internal.h"
#include "core/model/events/cloudevent.h"
#include "core/model/register/facts.h"

/* ---- what may be corrected ---------------------------------------------------------------- */

enum sw_refusal sw_typed_fact_put(struct sw_jw *w, const struct sw_field *f, struct sw_str text,
                                  struct sw_err *err)
{
    const bool is_counted = f->type == SW_FMONEY || f->type == SW_FINT;
    struct sw_json given = {.kind = SW_JSTRING, .text = text};
    struct sw_field shown = *f; /* a refusal names the field as the form does */
    struct sw_arena arena = {0};
    enum sw_refusal why;
    struct sw_value v;

    shown.name = SW_LABEL_OR_NAME(f);
    if (is_counted || f->type == SW_FNUMBER)
        given.kind = SW_JNUMBER;
    else if (f->type == SW_FBOOL && (sw_str_is(text, "true") || sw_str_is(text, "false")))
        given.kind = sw_str_is(text, "true") ? SW_JTRUE : SW_JFALSE;
    why = sw_field_read(&arena, &shown, NULL, &given, &v, err);
    sw_arena_free(&arena);
    if (why != SW_ACCEPTED)
        return why;
    if (is_counted && v.i < (sw_str_is(f->name, "members_n") ? 1 : 0) &&
        !sw_str_is(f->name, "business_12m")) {
        sw_fail(err, SW_EINVALID, _("%.*s is too small"), SW_STR_ARG(f->label));
        return SW_REFUSED_BAD_FIELD;
    }
    sw_cloudevent_field(w, NULL, f, &v);
    return SW_ACCEPTED;
}

uint64_t sw_facts_stated_since(const struct sw_engine *e, uint32_t household, uint32_t person,
                               sw_time since)
{
    const struct sw_schema *schema = e->rules->schema;
    const struct sw_stream *facts =
        person == SW_NONE ? &schema->streams[SW_FACTS] : schema->persons;
    const struct sw_fact_filter filter = {.person = person, .last = sw_stamp(e->today, UINT16_MAX)};
    const sw_day day = sw_local_day(e, since);
    const uint32_t stamp =
        sw_stamp(day, (uint16_t)((since - sw_local_midnight(e, day)) / (2 * SW_SECOND)));
    struct sw_fact_source source[SW_FIELDS_MAX];
    struct sw_value value[SW_FIELDS_MAX];
    uint64_t newer = 0;

    if (since == 0 || facts == NULL)
        return 0;
    sw_facts_trace(&e->registry.household[household].history, facts, filter, value, source);
    for (uint32_t i = 0; i < facts->n_fields; i++) {
        if (source[i].stream != NULL && source[i].at > stamp)
            newer |= UINT64_C(1) << i;
    }
    return newer;
}

/* ---- who may correct ---------------------------------------------------------------------- */

enum sw_household_access sw_access_of_role(const struct sw_engine *e, uint8_t role)
{
    const struct sw_routing *routing = &e->rules->routing;
    const struct sw_role *r = sw_role_at(e, role);

    if (r->of == OF_HOUSEHOLD || (r->permissions & SW_PERMISSION_WORKBENCH) != 0)
        return SW_ACCESS_STAFF;
    for (size_t i = 0; i < routing->n_routes; i++) {
        if (memchr(routing->route[i].ask.role, role, routing->route[i].ask.n) != NULL)
            return SW_ACCESS_INFORMANT;
    }
    return SW_ACCESS_NONE;
}

enum sw_household_access sw_access_by_roles(const struct sw_engine *e, uint32_t household,
                                            uint32_t number)
{
    enum sw_household_access best = SW_ACCESS_NONE;

    for (uint32_t c = number == SW_NONE ? SW_NONE : sw_number_cadre(e, number); c != SW_NONE;
         c = e->registry.cadre[c].next_same_phone) {
        for (uint8_t role = 0; role < (uint8_t)e->rules->routing.n_roles; role++) {
            if (!sw_works_as(e, household, role, c))
                continue;
            best = sw_access_of_role(e, role) > best ? sw_access_of_role(e, role) : best;
        }
    }
    return best;
}

/* ---- commands ----------------------------------------------------------------------------- */

static struct sw_str text_of(const struct sw_json *v)
{
    if (v->kind == SW_JTRUE || v->kind == SW_JFALSE)
        return sw_str(v->kind == SW_JTRUE ? "true" : "false");
    return v->text.n > 0 ? v->text : SW_STR("");
}

/* Checks the values in a command's data, and stores them in *out as a JSON object, except those
 * whose bits are set in `newer`. Returns false after refusing the input. */
static bool read_facts(struct sw_engine *e, const struct sw_json *data, bool only_savings,
                       uint64_t newer, struct sw_str *out)
{
    const struct sw_stream *facts = &e->rules->schema->streams[SW_FACTS];
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    e->ctx.why = SW_ACCEPTED;
    sw_jw_object(&w);
    for (uint32_t i = 0; i < facts->n_fields && e->ctx.why == SW_ACCEPTED; i++) {
        const struct sw_field *f = &facts->fields[i];
        const struct sw_json *given = sw_json_get_str(data, f->name);

        if (given == NULL)
            continue;
        if (!sw_fact_is_correctable(f) || (only_savings && !sw_str_is(f->name, "cushion")))
            (void)sw_refuse(e, SW_REFUSED_CONFLICT, _("you may not correct %s"), f->name.p);
        else if ((newer >> i & 1) == 0)
            e->ctx.why = sw_typed_fact_put(&w, f, text_of(given), e->ctx.err);
    }
    sw_jw_end(&w);
    *out = sw_buf_move(&text, &e->arena);
    if (e->ctx.why == SW_ACCEPTED && newer == 0 && sw_str_is(*out, "{}"))
        (void)sw_refuse(e, SW_REFUSED_MISSING_FIELD, _("the correction has no value"));
    return e->ctx.why == SW_ACCEPTED;
}

enum sw_verdict sw_correction_add(struct sw_engine *e, const struct sw_envelope *env)
{
    const uint32_t household = sw_named_household(e, env->subject);
    enum sw_household_access access = SW_ACCESS_NONE;
    struct sw_str facts;

    if (household != SW_NONE && sw_household_is_current(&e->registry.household[household]))
        access = sw_access_by_roles(e, household, sw_author_account(e).phone);
    if (access == SW_ACCESS_NONE)
        return sw_refuse(e, SW_REFUSED_UNKNOWN_SUBJECT,
                         _("this household does not exist or is not yours"));
    if (!read_facts(e, env->data, access == SW_ACCESS_INFORMANT,
                    sw_facts_stated_since(e, household, SW_NONE, e->ctx.author.made_at), &facts))
        return SW_VERDICT_REJECTED;
    if (sw_str_is(facts, "{}"))
        return SW_VERDICT_ACCEPTED;
    sw_record_facts(e, household, facts);
    sw_assess(e, household, &(struct sw_occasion){.removal = REMOVAL_NONE});
    return SW_VERDICT_ACCEPTED;
}
