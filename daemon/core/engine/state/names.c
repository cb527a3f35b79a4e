/* names.c - the names of places, households and causes as they appear in texts, and the lookup of
 * ids by name. */
#include "base/text/utf8.h"
#include "core/engine/state/state.h"

struct sw_str sw_place_name(struct sw_engine *e, uint32_t subject, bool with_town)
{
    const struct sw_registry *r = &e->registry;
    uint32_t area = sw_place_of(e, subject);
    uint32_t town = area == SW_NONE ? SW_NONE : r->area[area].parent;
    const struct sw_str village = sw_area_name(r, area);

    if (town == SW_NONE || r->area[town].parent == SW_NONE)
        /* Do not put the parent area's name before this area's name if there is no parent, or if
         * the parent is the county rather than a township. */
        with_town = false;
    if (!with_town)
        return sw_arena_str(&e->arena, village);
    /* Names in Latin letters need a space between them. */
    return sw_arena_printf(&e->arena, "%.*s%s%.*s", SW_STR_ARG(sw_area_name(r, town)),
                           village.n > 0 && village.p[0] >= 'A' && village.p[0] <= 'z' ? " " : "",
                           SW_STR_ARG(village));
}

static struct sw_str string_fact(const struct sw_engine *e, uint32_t subject, uint32_t field)
{
    struct sw_value value[SW_FIELDS_MAX];
    sw_day until[SW_FIELDS_MAX];

    if (field == SW_NONE || sw_is_area(subject))
        return SW_STR("");
    sw_history_facts(&e->registry.household[subject].history, &e->rules->schema->streams[SW_FACTS],
                     e->today, value, until);
    return value[field].kind == SW_KSTRING ? sw_value_text(value[field]) : SW_STR("");
}

struct sw_str sw_household_text(const struct sw_engine *e, uint32_t subject, const char *field)
{
    uint32_t index;

    return sw_stream_field(&e->rules->schema->streams[SW_FACTS], sw_str(field), &index) == NULL
               ? SW_STR("")
               : string_fact(e, subject, index);
}

struct sw_str sw_head_pseudonym(const struct sw_engine *e, uint32_t subject)
{
    const struct sw_registry *r = &e->registry;

    if (!sw_is_area(subject) && r->household[subject].successor != SW_NONE)
        return sw_registry_text(r, r->person[r->household[subject].successor].shown);
    return string_fact(e, subject, e->rules->fact[FACT_NAME]);
}

bool sw_is_headed_by(const struct sw_engine *e, uint32_t household, struct sw_str name)
{
    const struct sw_household *h = &e->registry.household[household];

    /* Searching the history's bytes is much quicker than reading its facts, and rules out nearly
     * every household of a village. */
    return (h->successor != SW_NONE || sw_history_may_state(&h->history, name)) &&
           sw_str_eq(sw_head_pseudonym(e, household), name);
}

struct sw_str sw_group_pseudonym(const struct sw_engine *e, uint32_t subject)
{
    return sw_household_text(e, subject, "group");
}

struct sw_str sw_revealed(const struct sw_engine *e, struct sw_str token)
{
    return sw_directory_value(e->directory, token);
}

struct sw_str sw_head_name(const struct sw_engine *e, uint32_t subject)
{
    return sw_revealed(e, sw_head_pseudonym(e, subject));
}

/* ---- texts as a phone gets them ----------------------------------------------------------- */

#define SHOWN_IN_SMS SW_SHOWN_CONTACT

struct sw_message_row sw_message_reveal(const struct sw_directory *d,
                                        const struct sw_message_row *m, struct sw_arena *arena)
{
    struct sw_message_row revealed = *m;

    revealed.to = sw_directory_reveal(d, SHOWN_IN_SMS, m->to, arena);
    revealed.body =
        sw_directory_reveal(d, m->to.n > 0 ? SHOWN_IN_SMS : SW_SHOWN_NOTHING, m->body, arena);
    revealed.form = sw_directory_reveal(d, SHOWN_IN_SMS, m->form, arena);
    return revealed;
}

static size_t length_in_sms(const struct sw_engine *e, const struct sw_pseudonym *p)
{
    struct sw_buf text = {0};
    size_t n;

    sw_directory_put(e->directory, p, sw_is_shown(SHOWN_IN_SMS, p->kind), &text);
    n = sw_utf8_length(sw_buf_view(&text));
    sw_buf_free(&text);
    return n;
}

size_t sw_sms_length(const struct sw_engine *e, struct sw_str text)
{
    struct sw_pseudonym p;
    size_t n = 0;

    while (sw_pseudonym_next(&text, &p))
        n += sw_utf8_length(p.before) + length_in_sms(e, &p);
    return n + sw_utf8_length(text);
}

struct sw_str sw_sms_prefix(const struct sw_engine *e, struct sw_str text, size_t most)
{
    struct sw_str rest = text;
    struct sw_pseudonym p;
    size_t whole = 0; /* bytes up to the end of the last pseudonym that fits */

    while (sw_pseudonym_next(&rest, &p)) {
        size_t n = sw_utf8_length(p.before) + length_in_sms(e, &p);

        if (n > most)
            return sw_str_sub(text, 0, whole + sw_utf8_prefix(p.before, most).n);
        most -= n;
        whole = text.n - rest.n;
    }
    return sw_str_sub(text, 0, whole + sw_utf8_prefix(rest, most).n);
}

/* ---- from names to ids -------------------------------------------------------------------- */

static bool drop_end(struct sw_str *s, struct sw_str end)
{
    bool there = end.n > 0 && s->n >= end.n && memcmp(s->p + s->n - end.n, end.p, end.n) == 0;

    if (there)
        s->n -= end.n;
    return there;
}

bool sw_area_has_name(const struct sw_registry *r, uint32_t area, struct sw_str name)
{
    for (; area != SW_NONE && drop_end(&name, sw_area_name(r, area)); area = r->area[area].parent) {
        name = sw_str_trim(name);
        if (name.n == 0)
            return true;
    }
    return false;
}

struct sw_str sw_rule_cause(struct sw_engine *e, uint32_t rule)
{
    const struct sw_rule *r = &e->rules->rule[rule];
    const struct sw_category *category = &e->rules->category[r->category];

    if (r->sms.n > 0)
        return r->sms;
    return sw_str_is(category->name, "other")
               ? r->label
               : sw_arena_printf(&e->arena, "%.*s风险", SW_STR_ARG(category->label));
}
