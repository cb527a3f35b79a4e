/* fact_corrections.c - applies the facts that a visitor found: income, size and savings.
 *
 * Whether a correction takes effect depends on the rules, so it is a decision. It is stored as one
 * of the engine's own events, and the command itself is not replayed. */
#include "engine/submissions/submissions_internal.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/number.h>

const char *const sw_correctable_facts[CORRECTABLE_FACTS] = {"income_12m", "members_n", "cushion"};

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
                                            uint32_t number, bool *may_approve)
{
    enum sw_household_access best = SW_ACCESS_NONE;

    *may_approve = false;
    for (uint32_t c = number == SW_NONE ? SW_NONE : sw_number_cadre(e, number); c != SW_NONE;
         c = e->registry.cadre[c].next_same_phone) {
        for (uint8_t role = 0; role < (uint8_t)e->rules->routing.n_roles; role++) {
            if (!sw_works_as(e, household, role, c))
                continue;
            best = sw_access_of_role(e, role) > best ? sw_access_of_role(e, role) : best;
            *may_approve |= (sw_role_at(e, role)->permissions & SW_PERMISSION_WORKBENCH) != 0;
        }
    }
    return best;
}

/* ---- waiting corrections ------------------------------------------------------------------ */

const struct sw_correction *sw_correction_at(const struct sw_engine *e, uint32_t i)
{
    return i < e->submissions->corrections.n ? &e->submissions->corrections.at[i] : NULL;
}

static void remove_waiting(struct sw_engine *e, uint32_t i)
{
    struct sw_correction *c = &e->submissions->corrections.at[i];

    sw_put_row(e, &sw_correction_table, c, 0, true);
    memmove(c, c + 1, (--e->submissions->corrections.n - i) * sizeof(*c));
}

static bool load_row(struct sw_engine *e, void *object, uint64_t which)
{
    const struct sw_correction *c = object;
    uint32_t i = e->submissions->corrections.n;

    (void)which;
    if (c->household == SW_NONE || c->by == SW_NONE)
        return false;
    *SW_ADD(e->submissions->corrections) = *c;
    for (; i > 0 && e->submissions->corrections.at[i - 1].number > c->number; i--)
        e->submissions->corrections.at[i] = e->submissions->corrections.at[i - 1];
    e->submissions->corrections.at[i] = *c;
    return true;
}

/* The household is part of the key, so that its erasure deletes the row. */
static const struct sw_member columns[] = {
    COLUMN("household", struct sw_correction, household, IS_HOUSEHOLD),
    COLUMN("number", struct sw_correction, number, IS_INT),
    COLUMN("at", struct sw_correction, at, IS_TIME),
    COLUMN("cadre", struct sw_correction, by, IS_CADRE),
    COLUMN("facts", struct sw_correction, facts, IS_CHARS | SEALED),
};

const struct sw_persisted_table sw_correction_table = {
    TABLE("correction", TABLE_CORRECTION, columns, 2, sizeof(struct sw_correction)), NULL,
    load_row};

/* ---- commands ----------------------------------------------------------------------------- */

/* Checks the values in a command's data, and writes them to c->facts. Returns false after refusing
 * the input. */
static bool read_facts(struct sw_engine *e, const struct sw_json *data, bool only_savings,
                       struct sw_correction *c)
{
    struct sw_str facts = SW_STR("");

    for (size_t i = 0; i < CORRECTABLE_FACTS; i++) {
        const struct sw_field *f = sw_stream_field(&e->rules->schema->streams[SW_FACTS],
                                                   sw_str(sw_correctable_facts[i]), NULL);
        struct sw_json given = {.kind = SW_JNUMBER,
                                .text = sw_json_word(data, sw_correctable_facts[i])};
        char text[SW_FEN_SIZE];
        struct sw_value v;

        if (given.text.n == 0)
            continue;
        if (f == NULL || (f->type != SW_FMONEY && f->type != SW_FINT) ||
            (only_savings && !sw_str_is(f->name, "cushion"))) {
            (void)sw_refuse(e, SW_REFUSED_CONFLICT, _("you may not correct %s"),
                            sw_correctable_facts[i]);
            return false;
        }
        e->ctx.why = sw_field_read(&e->arena, f, &e->registry, &given, &v, e->ctx.err);
        if (e->ctx.why != SW_ACCEPTED)
            return false;
        if (v.i < (sw_str_is(f->name, "members_n") ? 1 : 0)) {
            (void)sw_refuse(e, SW_REFUSED_BAD_FIELD, _("%.*s is too small"), SW_STR_ARG(f->label));
            return false;
        }
        sw_fen_format(f->type == SW_FMONEY ? v.i : v.i * 100, text);
        facts = sw_arena_printf(&e->arena, "%s%s\"%s\":%s", facts.p, facts.n > 0 ? "," : "",
                                sw_correctable_facts[i], text);
    }
    if (facts.n == 0)
        (void)sw_refuse(e, SW_REFUSED_MISSING_FIELD, _("the correction has no value"));
    snprintf(c->facts, sizeof(c->facts), "{%s}", facts.p);
    return facts.n > 0;
}

/* Checks whether the correction would lower an orange or red level. A level stays in force for a
 * while after the score has dropped below it. If the score is below the level's threshold, any
 * further fall therefore counts as lowering the level. */
static bool lowers_serious_level(const struct sw_engine *e, const struct sw_correction *c)
{
    const uint8_t level = sw_subject_of(e, c->household)->level;
    struct sw_evaluation found;
    struct sw_engine *copy;
    uint8_t reached, reached_before;
    double score_before;
    bool lowers;

    if (!sw_level_is_serious(e, level))
        return false;
    reached_before = sw_level_since(e, c->household, SW_DAY_NEVER);
    score_before = sw_score(e, c->household);
    copy = sw_dry_run_open(e, c->household);
    sw_record_facts(copy, c->household, sw_str(c->facts));
    /* Evaluate the correction as a retraction, so that hits end at once instead of staying in
     * effect for a few more days. */
    sw_evaluate_subject(copy, c->household, &(struct sw_occasion){.removal = REMOVAL_RETRACTED},
                        &found);
    reached = sw_level_since(copy, c->household, SW_DAY_NEVER);
    lowers = reached < level &&
             (sw_score(copy, c->household) < score_before || reached < reached_before);
    sw_dry_run_close(copy, c->household);
    return lowers;
}

/* Checks whether the correction `c` gives a new value for every fact of the same person's earlier
 * correction `old`. */
static bool replaces(const struct sw_correction *c, const struct sw_correction *old)
{
    for (size_t i = 0; i < CORRECTABLE_FACTS; i++) {
        if (strstr(old->facts, sw_correctable_facts[i]) != NULL &&
            strstr(c->facts, sw_correctable_facts[i]) == NULL)
            return false;
    }
    return old->household == c->household && old->by == c->by;
}

static void take_effect(struct sw_engine *e, const struct sw_correction *c)
{
    sw_record_facts(e, c->household, sw_str(c->facts));
    sw_assess(e, c->household, &(struct sw_occasion){.removal = REMOVAL_NONE});
    sw_evaluate_lists(e, c->household);
}

/* Returns the cadre whom a command names as its author, or SW_NONE. */
static uint32_t author_of(const struct sw_engine *e, const struct sw_envelope *env)
{
    return sw_intern_find(&e->registry.cadre_id, sw_json_text(env->data, "by"));
}

enum sw_verdict sw_correction_add(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_correction c = {.number = e->ctx.seq, .at = e->now, .by = author_of(e, env)};
    enum sw_household_access access = SW_ACCESS_NONE;
    struct sw_str id = env->subject;
    bool may_approve;

    c.household =
        sw_str_drop_front(&id, "household/") ? sw_registry_household(&e->registry, id) : SW_NONE;
    if (c.household != SW_NONE && c.by != SW_NONE &&
        sw_household_is_current(&e->registry.household[c.household]))
        access = sw_access_by_roles(e, c.household, e->registry.cadre[c.by].phone, &may_approve);
    if (access == SW_ACCESS_NONE)
        return sw_refuse(e, SW_REFUSED_UNKNOWN_SUBJECT,
                         _("this household does not exist or is not yours"));
    if (!read_facts(e, env->data, access == SW_ACCESS_INFORMANT, &c))
        return SW_VERDICT_REJECTED;
    for (uint32_t i = e->submissions->corrections.n; i-- > 0;) {
        if (replaces(&c, &e->submissions->corrections.at[i]))
            remove_waiting(e, i);
    }
    if (lowers_serious_level(e, &c)) {
        *SW_ADD(e->submissions->corrections) = c;
        sw_put_row(e, &sw_correction_table, &c, 0, false);
    } else {
        take_effect(e, &c);
    }
    return SW_VERDICT_ACCEPTED;
}

enum sw_verdict sw_correction_decide(struct sw_engine *e, const struct sw_envelope *env)
{
    bool approves = sw_str_is(env->type, SW_CORRECTION_APPROVE);
    uint32_t by = author_of(e, env);
    struct sw_str id = env->subject;
    bool may_approve = false;
    struct sw_correction c;
    int64_t number = 0;
    uint32_t i = 0;

    if (sw_str_drop_front(&id, "correction/"))
        sw_str_int(id, &number);
    while (sw_correction_at(e, i) != NULL && sw_correction_at(e, i)->number != number)
        i++;
    if (sw_correction_at(e, i) != NULL && by != SW_NONE) {
        c = *sw_correction_at(e, i);
        sw_access_by_roles(e, c.household, e->registry.cadre[by].phone, &may_approve);
    }
    if (!may_approve)
        return sw_refuse(e, SW_REFUSED_CONFLICT,
                         _("this correction has been decided or replaced, or is not in your area"));
    if (approves && sw_is_same_person(e, by, c.by))
        return sw_refuse(e, SW_REFUSED_CONFLICT,
                         _("another person has to approve your own correction"));
    remove_waiting(e, i);
    if (approves)
        take_effect(e, &c);
    return SW_VERDICT_ACCEPTED;
}

void sw_corrections_drop_merged(struct sw_engine *e)
{
    for (uint32_t i = e->submissions->corrections.n; i-- > 0;) {
        if (e->registry.household[sw_correction_at(e, i)->household].merged_into != SW_NONE)
            remove_waiting(e, i);
    }
}
