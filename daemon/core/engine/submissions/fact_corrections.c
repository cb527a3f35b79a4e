/* fact_corrections.c - applies the facts that a visitor found, such as income and savings.
 *
 * Whether a correction takes effect depends on the rules, so it is a decision. It is stored as one
 * of the engine's own events, and the command itself is not replayed. */
#include "base/i18n.h"
#include "base/number.h"
#include "core/engine/evaluate/edits.h"
#include "core/engine/submissions/submissions_internal.h"
#include "core/model/cloudevent.h"
#include "core/model/facts.h"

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

/* ---- waiting corrections ------------------------------------------------------------------ */

void sw_corrections_drop(struct sw_engine *e, uint32_t household)
{
    const struct sw_review_item *item;

    for (uint32_t at = 0; (item = sw_correction_next(e, household, &at)) != NULL;)
        sw_review_end(e, item, SW_REVIEW_OBSOLETE, SW_STR(""));
}

static void put_value(struct sw_buf *out, const struct sw_field *f, struct sw_value v)
{
    char yuan[SW_FEN_SIZE];

    if (v.kind == SW_KUNKNOWN)
        sw_buf_cstr(out, "不详");
    else if (f->type == SW_FMONEY)
        sw_buf_printf(out, "%s元", sw_fen_format(v.i, yuan));
    else if (f->type == SW_FBOOL)
        sw_buf_cstr(out, v.b ? "是" : "否");
    else if (f->type == SW_FENUM)
        sw_buf_str(out, f->of->items[v.i].label.n > 0 ? f->of->items[v.i].label
                                                      : f->of->items[v.i].name);
    else
        sw_buf_printf(out, "%lld", (long long)v.i);
}

struct sw_str sw_fact_changes_text(struct sw_engine *e, const struct sw_value *before,
                                   const struct sw_value *after)
{
    const struct sw_stream *facts = &e->rules->schema->streams[SW_FACTS];
    struct sw_buf out = {0};

    for (uint32_t i = SW_FACT_AREA + 1; i < facts->n_fields; i++) {
        const struct sw_field *f = &facts->fields[i];

        if (before[i].kind == after[i].kind &&
            (after[i].kind == SW_KUNKNOWN || sw_value_equal(before[i], after[i])))
            continue;
        sw_buf_printf(&out, "%s%.*s", out.n > 0 ? "、" : "", SW_STR_ARG(f->label));
        if (f->type != SW_FMONEY && f->type != SW_FINT && f->type != SW_FBOOL &&
            (f->type != SW_FENUM || !sw_fact_is_correctable(f))) {
            sw_buf_cstr(&out, "有改动");
            continue;
        }
        sw_buf_cstr(&out, "由");
        put_value(&out, f, before[i]);
        sw_buf_cstr(&out, "改为");
        put_value(&out, f, after[i]);
    }
    return out.n > 0 ? sw_buf_move(&out, &e->arena) : SW_STR("更正了户的资料");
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

/* Evaluates the household in a dry run, and returns the level that its hits then reach. Hits end as
 * by a retraction, at once instead of staying in effect for a few more days. */
static uint8_t level_reached(struct sw_engine *copy, uint32_t household)
{
    struct sw_evaluation found;

    sw_evaluate_subject(copy, household, &(struct sw_occasion){.removal = REMOVAL_RETRACTED},
                        &found);
    return sw_level_since(copy, household, SW_DAY_NEVER);
}

/* Checks whether the facts would lower an orange or red level. A level stays in force for a while
 * after the score has dropped below it, and while it is pinned. Any further fall of the score then
 * counts as lowering the level. */
static bool lowers_serious_level(const struct sw_engine *e, uint32_t household, struct sw_str facts)
{
    const uint8_t level = sw_subject_of(e, household)->level;
    struct sw_engine *copy;
    uint8_t reached, reached_before;
    double score_before;
    bool lowers;

    if (!sw_level_is_serious(e, level))
        return false;
    copy = sw_dry_run_open(e, household);
    reached_before = level_reached(copy, household);
    score_before = sw_score(copy, household);
    sw_record_facts(copy, household, facts);
    reached = level_reached(copy, household);
    lowers =
        reached < level && (sw_score(copy, household) < score_before || reached < reached_before);
    sw_dry_run_close(copy, household);
    return lowers;
}

/* Checks whether `facts` gives a new value for every fact of an earlier correction. */
static bool replaces(struct sw_engine *e, struct sw_str facts, const struct sw_review_item *old)
{
    const struct sw_stream *st = &e->rules->schema->streams[SW_FACTS];

    for (uint32_t i = 0; i < st->n_fields; i++) {
        const char *key = sw_arena_printf(&e->arena, "\"%.*s\":", SW_STR_ARG(st->fields[i].name)).p;

        if (strstr(old->details, key) != NULL && !sw_str_has(facts, key))
            return false;
    }
    return true;
}

enum sw_verdict sw_correction_add(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_review_item draft = sw_review_draft(e, CORRECTION_REVIEW);
    enum sw_household_access access = SW_ACCESS_NONE;
    const struct sw_review_item *old;
    const sw_time made_at = e->ctx.author.made_at;
    struct sw_str facts;

    draft.author = sw_author_account(e);
    draft.household = sw_named_household(e, env->subject);
    if (draft.household != SW_NONE &&
        sw_household_is_current(&e->registry.household[draft.household]))
        access = sw_access_by_roles(e, draft.household, draft.author.phone);
    if (access == SW_ACCESS_NONE)
        return sw_refuse(e, SW_REFUSED_UNKNOWN_SUBJECT,
                         _("this household does not exist or is not yours"));
    if (!read_facts(e, env->data, access == SW_ACCESS_INFORMANT,
                    sw_facts_stated_since(e, draft.household, SW_NONE, made_at), &facts) ||
        sw_edits_refuse_more(e, draft.household))
        return SW_VERDICT_REJECTED;
    if (sw_str_is(facts, "{}"))
        return SW_VERDICT_ACCEPTED;
    for (uint32_t at = 0; (old = sw_correction_next(e, draft.household, &at)) != NULL;) {
        if (old->author.cadre == draft.author.cadre && (made_at == 0 || old->at <= made_at) &&
            replaces(e, facts, old))
            sw_review_end(e, old, SW_REVIEW_OBSOLETE, SW_STR(""));
    }
    if (lowers_serious_level(e, draft.household, facts))
        sw_review_add(e, draft, facts, e->ctx.author.reason);
    else
        sw_correction_apply(e, draft.household, facts);
    if (access == SW_ACCESS_INFORMANT)
        e->ctx.review = 0; /* an informant must not learn that the household has a level */
    return SW_VERDICT_ACCEPTED;
}
