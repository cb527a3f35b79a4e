/* roll.c - decides which part of an event needs a second person. See roll.h.
 *
 * A death or departure is bad news, and takes effect at once while the household has other members.
 */
#include "core/engine/feeds/import_subjects.h"
#include "core/engine/feeds/retraction.h"
#include "core/engine/review/review_internal.h"
#include "core/engine/state/held_events.h"
#include "core/engine/viewer/viewer.h"
#include "core/model/members.h"

/* A retraction lists this many families, and beyond that only the monitored and serious ones. */
enum { LISTED_MAX = 500 };

static const uint32_t roll_facts[] = {FACT_MONITORED, FACT_SINCE, FACT_KIND};

static struct sw_str whole_if(bool waits)
{
    return sw_str(waits ? HELD_WHOLE : "");
}

/* ---- the roll ----------------------------------------------------------------------------- */

bool sw_is_on_roll(const struct sw_engine *e, uint32_t household)
{
    const uint32_t monitored = e->rules->fact[FACT_MONITORED];
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {.stream = SW_FACTS, .buffer = value};
    bool is_current = false;
    uint64_t stated;

    if (household == SW_NONE || monitored == SW_NONE)
        return false;
    value[monitored] = sw_value_unknown(0);
    sw_history_open(&e->registry.household[household].history, &c);
    while (sw_history_next_facts(&e->rules->schema->streams[SW_FACTS], &c, &stated))
        is_current = sw_value_is_true(value[monitored]) || (is_current && c.day > e->today);
    return is_current;
}

/* Checks whether ending a household needs a second person. */
static bool end_needs_review(const struct sw_engine *e, uint32_t household)
{
    return sw_has_serious_case(e, household) || sw_is_on_roll(e, household);
}

/* Checks whether a household has a case that only a person may close. */
static bool has_lasting_case(const struct sw_engine *e, uint32_t household)
{
    const uint32_t index = sw_open_case(e, household);

    return index != SW_NONE && sw_case_outlasts_household(e, index);
}

/* Checks whether nobody is left without this person. That needs a second person in any household,
 * because an empty one gets no more cases. */
static bool is_last_member(const struct sw_engine *e, uint32_t person)
{
    const struct sw_person *p = &e->registry.person[person];

    /* A household whose members were all removed from the register is not yet marked empty. A
     * reported death or departure of one of them can mark it so, and therefore counts too. */
    if (!sw_person_is_member(p))
        return p->household != SW_NONE && !e->registry.household[p->household].is_empty &&
               sw_members_count(&e->registry, p->household) == 0;
    return sw_members_count(&e->registry, p->household) == 1;
}

/* ---- changes of the register -------------------------------------------------------------- */

/* Checks whether an event records field `i`. An imported row skips what was imported before. */
static bool records(const struct sw_envelope *env, const struct sw_row_change *d, uint32_t i)
{
    if (d->entry == SW_NONE || !sw_is_register_row(env))
        return d->after[i].kind != SW_KUNKNOWN;
    return sw_field_is_recorded(d->field[i]);
}

/* Checks whether a flag, number, date or choice changes. An unknown flag counts as false. */
static bool differs(const struct sw_row_change *d, uint32_t i)
{
    const struct sw_value a = d->before[i], b = d->after[i];

    if (d->fields->fields[i].type == SW_FBOOL)
        return sw_value_is_true(a) != sw_value_is_true(b);
    return a.kind != b.kind || (a.kind != SW_KUNKNOWN && a.i != b.i);
}

/* Checks whether an event is dated so late that it would override an entry or exit under way. */
static bool overrides_procedure(const struct sw_engine *e, const struct sw_envelope *env,
                                uint32_t household)
{
    const uint32_t index = household == SW_NONE ? SW_NONE : sw_open_case(e, household);

    return index != SW_NONE && env->time > e->now &&
           e->rules->workflow->state[sw_case_at(e, index)->state].procedure != PROCEDURE_NONE;
}

static void add_roll_facts(const struct sw_engine *e, const struct sw_envelope *env,
                           const struct sw_row_change *d, struct sw_buf *part)
{
    const uint32_t monitored = e->rules->fact[FACT_MONITORED];
    const bool overrides = overrides_procedure(e, env, d->entry);

    for (size_t k = 0; k < SW_COUNTOF(roll_facts) && monitored != SW_NONE; k++) {
        const uint32_t i = e->rules->fact[roll_facts[k]];

        /* A new household gets its kind at once, because the rules need it to raise alerts. */
        if (i == SW_NONE || !records(env, d, i) ||
            (roll_facts[k] == FACT_KIND && d->effect == SW_ROW_ADDS))
            continue;
        if (overrides || (differs(d, i) &&
                          (sw_value_is_true(d->before[monitored]) ||
                           sw_value_is_true(d->after[monitored]) || sw_is_on_roll(e, d->entry))))
            sw_buf_printf(part, "%.*s ", SW_STR_ARG(d->fields->fields[i].name));
    }
}

/* Checks whether an event restates the size of a household whose registered members have all gone,
 * which can end it or bring it back. */
static bool resizes_deserted(const struct sw_engine *e, const struct sw_envelope *env,
                             const struct sw_row_change *d)
{
    uint32_t i;

    return d->entry != SW_NONE && e->registry.household[d->entry].has_former_members &&
           sw_members_count(&e->registry, d->entry) == 0 &&
           sw_stream_field(d->fields, SW_STR("members_n"), &i) != NULL && records(env, d, i) &&
           (!e->registry.household[d->entry].is_empty || end_needs_review(e, d->entry));
}

/* Checks whether an event moves a household away from the people who follow its serious case, or
 * out of the county, whose officers would not hear of a later one. */
static bool moves_out_of_sight(const struct sw_engine *e, const struct sw_envelope *env,
                               const struct sw_row_change *d)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_value from = d->before[SW_FACT_AREA], to = d->after[SW_FACT_AREA];

    if (d->entry == SW_NONE || from.kind == SW_KUNKNOWN || to.kind == SW_KUNKNOWN ||
        !records(env, d, SW_FACT_AREA) || from.i == to.i)
        return false;
    return sw_has_serious_case(e, d->entry) ||
           sw_area_county(r, (uint32_t)to.i) != sw_area_county(r, (uint32_t)from.i);
}

/* Checks whether an event ends or restores a household in a way that needs a second person. */
static bool changes_standing(const struct sw_engine *e, const struct sw_envelope *env,
                             const struct sw_row_change *d)
{
    /* A destination also closes the case, even if the household had ended before. */
    if (sw_event_destination(env).n > 0)
        return end_needs_review(e, d->entry) || has_lasting_case(e, d->entry);
    if (d->effect == SW_ROW_ENDS)
        return end_needs_review(e, d->entry);
    return (d->effect == SW_ROW_RETURNS || d->effect == SW_ROW_ADDS) && sw_is_on_roll(e, d->entry);
}

/* Checks whether an event gives the field `name`, and comes from a form whose change of members has
 * been held. The new sizes and the new head depend on that change. */
static bool follows_held_member(struct sw_engine *e, const struct sw_envelope *env,
                                uint32_t household, const char *name)
{
    const struct sw_held_batch *batch = sw_held_find(e, EFFECT_REVIEW, e->ctx.author.act);
    struct sw_envelope first;
    struct sw_err err;

    if (batch == NULL || household == SW_NONE || sw_json_get(env->whole, SW_PROPOSAL_KEY) == NULL ||
        sw_json_get(env->data, name) == NULL)
        return false;
    return sw_envelope_read(&e->arena, sw_intern_text(&batch->bodies, 0), &first, &err) ==
               SW_ACCEPTED &&
           sw_str_is(first.type, "registry.person") &&
           !sw_str_is(sw_json_text(first.whole, HELD_PART), HELD_CLAIM " ");
}

static struct sw_str part_of_household(struct sw_engine *e, const struct sw_envelope *env,
                                       const struct sw_row_change *d)
{
    struct sw_buf part = {0};
    uint32_t i;

    if (sw_stream_field(d->fields, SW_STR("into"), &i) != NULL && d->after[i].kind == SW_KSTRING) {
        const uint32_t into = sw_registry_household(&e->registry, sw_value_text(d->after[i]));

        return whole_if(d->entry != SW_NONE && into != SW_NONE && into != d->entry);
    }
    if (d->entry != SW_NONE && changes_standing(e, env, d))
        return SW_STR(HELD_WHOLE);
    add_roll_facts(e, env, d, &part);
    if (follows_held_member(e, env, d->entry, "name"))
        sw_buf_cstr(&part, "name ");
    if (resizes_deserted(e, env, d) || follows_held_member(e, env, d->entry, "members_n"))
        sw_buf_cstr(&part, "members_n ");
    if (moves_out_of_sight(e, env, d))
        sw_buf_cstr(&part, "area ");
    return sw_buf_move(&part, &e->arena);
}

/* Checks whether an event replaces a person's identity number, or gives a person the number of
 * another. Either changes whose the departments' next records are. */
static bool reassigns_number(const struct sw_engine *e, const struct sw_envelope *env,
                             const struct sw_row_change *d)
{
    const struct sw_registry *r = &e->registry;
    const uint32_t number = sw_intern_find(&r->idno, sw_json_text(env->data, "idno"));
    uint32_t i;

    if (sw_stream_field(d->fields, SW_STR("idno"), &i) == NULL ||
        (d->entry != SW_NONE && d->field[i] != SW_FIELD_CHANGED))
        return false;
    if (d->entry != SW_NONE && d->before[i].kind != SW_KUNKNOWN)
        return true;
    for (uint32_t p = number == SW_NONE ? SW_NONE : r->person_of_idno[number]; p != SW_NONE;
         p = r->person[p].next_same_idno) {
        if (r->person[p].standing.ended != SW_END_RETRACTED)
            return true;
    }
    return sw_idno_alias_of(r, sw_json_text(env->data, "idno")) != SW_NONE;
}

static struct sw_str part_of_person(struct sw_engine *e, const struct sw_envelope *env,
                                    const struct sw_row_change *d)
{
    const struct sw_person *p = &e->registry.person[d->entry];
    const bool moves = records(env, d, 0) && d->household != p->household;
    const bool is_renumbered = reassigns_number(e, env, d);
    const bool joins_or_leaves = d->effect != SW_ROW_SAME && d->effect != SW_ROW_CHANGES;

    if (follows_held_member(e, env, p->household, "relation"))
        return SW_STR(HELD_WHOLE);
    if (moves && d->household == SW_NONE)
        return SW_STR("");
    if (!moves && !is_renumbered)
        return whole_if(joins_or_leaves && p->left_at == 0 &&
                        (sw_is_on_roll(e, p->household) ||
                         (d->effect == SW_ROW_ENDS && is_last_member(e, d->entry))));
    if (joins_or_leaves || !sw_is_register_row(env))
        return SW_STR(HELD_WHOLE);
    return sw_arena_printf(&e->arena, "%s%s", moves ? "household " : "",
                           is_renumbered ? "idno was_mistaken name birth " : "");
}

/* Returns the part of a register event that needs a second person, given its comparison with the
 * register. */
static struct sw_str part_of_change(struct sw_engine *e, const struct sw_envelope *env,
                                    const struct sw_row_change *change)
{
    if (env->reverses.n > 0)
        return SW_STR(HELD_WHOLE);
    if (change->entity == SW_EHOUSEHOLD)
        return part_of_household(e, env, change);
    if (change->entity == SW_EPERSON && change->entry != SW_NONE)
        return part_of_person(e, env, change);
    return whole_if(change->entity == SW_EPERSON && change->household != SW_NONE &&
                    (sw_is_on_roll(e, change->household) || reassigns_number(e, env, change)));
}

static struct sw_str part_of_entry(struct sw_engine *e, struct sw_envelope env)
{
    const struct sw_registry *r = &e->registry;
    const uint32_t household = sw_is_register_row(&env) ? SW_NONE : sw_roll_household(e, &env);
    struct sw_row_change change;
    struct sw_str part;
    struct sw_err err;

    /* Unlike a row, such an event follows a merged household's id to the remaining household. */
    if (household != SW_NONE && sw_str_starts(env.subject, SW_STR("household/")))
        env.subject = sw_arena_printf(&e->arena, "household/%.*s",
                                      SW_STR_ARG(sw_intern_text(&r->household_id, household)));
    if (sw_row_compare(r, &e->arena, e->rules->schema, &env, e->now, &change, &err) !=
            SW_ACCEPTED ||
        (!change.is_news && sw_is_register_row(&env)))
        return SW_STR("");
    part = part_of_change(e, &env, &change);
    if (sw_str_is(part, HELD_WHOLE) || sw_pending_claimed(e, &env).large_since == 0)
        return part;
    return sw_arena_printf(&e->arena, "%.*s" HELD_CLAIM " ", SW_STR_ARG(part));
}

/* ---- reports ------------------------------------------------------------------------------ */

static bool read_report(struct sw_engine *e, const struct sw_envelope *env, struct sw_event *ev)
{
    struct sw_err err;

    return sw_event_read(&e->arena, e->rules->schema, &e->registry, env, e->now, ev, &err) ==
               SW_ACCEPTED &&
           !ev->is_area;
}

static bool is_departure(const struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_stream *st = sw_schema_stream(e->rules->schema, env->type);

    return st != NULL && st->leaves;
}

/* Checks whether a new report is the death or departure of a household's last member. */
static bool empties_household(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_event ev;
    struct sw_value person;

    if (!is_departure(e, env) || !read_report(e, env, &ev) || !ev.has_data ||
        sw_history_stream_of(&e->registry.household[ev.subject].history, ev.key) != SW_NONE)
        return false;
    person = ev.value[sw_stream_person(ev.stream)];
    return person.kind == SW_KPERSON && is_last_member(e, (uint32_t)person.i);
}

/* ---- pending events ----------------------------------------------------------------------- */

bool sw_decision_names(struct sw_engine *e, const struct sw_envelope *env,
                       const struct sw_pending_event *p)
{
    struct sw_str letters = env->subject;
    struct sw_str kind;
    uint64_t which;

    /* A match that links an identity number also settles the other events with that number. */
    if (sw_pending_awaits_idno(e, p, sw_json_text(env->data, "idno")))
        return true;
    return sw_str_split(&letters, '/', &kind) && sw_match_id_parse(letters, &which) &&
           sw_pending_has_number(e, p, which);
}

/* Checks whether a match decision gives an event to somebody with neither its name nor number. */
static bool matches_stranger(struct sw_engine *e, const struct sw_envelope *env,
                             const struct sw_pending_event *p)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_str id = sw_json_word(env->data, "person");
    const uint32_t person = sw_registry_person(r, id);
    struct sw_envelope report;
    struct sw_str kind;

    if (person == SW_NONE || !sw_pending_read(e, p, &report))
        return false;
    report.who.name = sw_reported_name(&report);
    sw_str_split(&report.subject, '/', &kind);
    return sw_name_fits(r, person, &report.who) != SW_FITS && !sw_str_eq(report.subject, id) &&
           (r->person[person].idno == SW_NONE ||
            r->person[person].idno != sw_intern_find(&r->idno, report.subject));
}

struct sw_pending_person sw_dismissed_payer(struct sw_engine *e, const struct sw_envelope *env)
{
    const bool is_match = sw_str_is(env->type, "registry.match");
    const bool is_decision = is_match || sw_str_is(env->type, SW_PENDING_DROP);
    const uint64_t reverses =
        env->reverses.n == 0 ? 0 : sw_event_key(&e->registry, env->source, env->reverses);
    struct sw_pending_person payer = {0};

    if (!is_decision && reverses == 0)
        return payer;
    for (uint32_t i = 0; i < sw_n_pending(e) && payer.large_since == 0; i++) {
        const struct sw_pending_event *p = sw_pending_get(e, i);

        if ((is_decision ? sw_decision_names(e, env, p) : p->key == reverses && !p->withdrawn) &&
            payer.number != sw_pending_person_number(p) &&
            (!is_match || matches_stranger(e, env, p)))
            payer = sw_pending_person(e, sw_pending_person_number(p));
    }
    return payer;
}

/* Checks whether a drop or a match decision would dismiss a pending event that may be an
 * emergency or a large bill, or would apply a pending departure to a last member. */
static bool decision_waits(struct sw_engine *e, const struct sw_envelope *env)
{
    const uint32_t person = sw_registry_person(&e->registry, sw_json_word(env->data, "person"));
    struct sw_envelope report;

    if (sw_dismissed_payer(e, env).large_since != 0)
        return true;
    if (person != SW_NONE && !is_last_member(e, person))
        return false;
    for (uint32_t i = 0; i < sw_n_pending(e); i++) {
        const struct sw_pending_event *p = sw_pending_get(e, i);

        if (person == SW_NONE ? sw_decision_names(e, env, p) && sw_pending_is_emergency(e, p)
                              : sw_decision_names(e, env, p) && sw_pending_read(e, p, &report) &&
                                    is_departure(e, &report))
            return true;
    }
    return false;
}

/* ---- retractions -------------------------------------------------------------------------- */

/* Checks whether a retraction waits for a second person. Every valid one does, except that of the
 * operator, whose imports need no approval either. */
static bool retraction_waits(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_str by, reason;
    struct sw_err err;

    return !sw_str_is(sw_registry_text(&e->registry, e->ctx.author.account), SW_OPERATOR) &&
           sw_command_read_author(env, &by, &reason, &err) == SW_ACCEPTED &&
           sw_retraction_is_possible(e, env);
}

/* Adds the households and areas that a file is about to its retraction's review item. One row for
 * the county stands for those beyond LISTED_MAX, and for pending events. */
static void hold_retraction(struct sw_engine *e, const struct sw_envelope *env,
                            struct sw_str details)
{
    const uint64_t file = sw_retraction_file(env);
    const struct sw_import_times times = sw_import_subjects_of(e, file).own;
    uint32_t n = 0;

    for (uint32_t s = sw_subject_next(e, SW_NONE); s != SW_NONE; s = sw_subject_next(e, s)) {
        if ((sw_is_area(s) ? times.whole_area[sw_area_of(s)] : times.household[s]) != 0 &&
            (n++ < LISTED_MAX || sw_has_serious_case(e, s) || sw_subject_of(e, s)->monitored))
            sw_effect_hold(e, s, "roll", details);
    }
    if (n == 0 || n > LISTED_MAX || sw_import_has_pending(e, file))
        sw_effect_hold(e, sw_county_subject(e), "roll", details);
}

/* ---- any event ---------------------------------------------------------------------------- */

struct sw_str sw_roll_part(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_err err;

    if (sw_area_count(e) == 0)
        return SW_STR("");
    if (sw_str_is(env->type, "registry.household") || sw_str_is(env->type, "registry.person"))
        return part_of_entry(e, *env);
    if (sw_str_is(env->type, SW_IMPORT_RETRACT))
        return whole_if(retraction_waits(e, env));
    if (sw_str_is(env->type, SW_PENDING_DROP))
        return whole_if(sw_drop_read(&e->arena, &e->registry, env, &(uint64_t){0}, &err) ==
                            SW_ACCEPTED &&
                        decision_waits(e, env));
    if (sw_str_is(env->type, "registry.match"))
        return whole_if(decision_waits(e, env));
    return sw_str(empties_household(e, env) ? HELD_WHOLE : sw_take_back_part(e, env));
}

uint32_t sw_roll_household(struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_registry *r = &e->registry;
    struct sw_str id = env->subject;
    struct sw_event ev;
    uint32_t person;

    if (!sw_str_starts(env->type, SW_STR("registry.")))
        return read_report(e, env, &ev) ? ev.subject : SW_NONE;
    if (sw_str_drop_front(&id, "household/"))
        return sw_registry_household(r, id);
    person = sw_registry_person(
        r, sw_str_drop_front(&id, "person/") ? id : sw_json_word(env->data, "person"));
    return person != SW_NONE ? r->person[person].household
                             : sw_registry_household(r, sw_json_word(env->data, "household"));
}

void sw_roll_hold(struct sw_engine *e, const struct sw_envelope *env)
{
    const struct sw_str details =
        sw_arena_printf(&e->arena, "{\"type\":\"%.*s\"}", SW_STR_ARG(env->type));

    if (sw_str_is(env->type, SW_IMPORT_RETRACT)) {
        hold_retraction(e, env, details);
    } else {
        const uint32_t household = sw_roll_household(e, env);

        sw_effect_hold(e, household == SW_NONE ? sw_county_subject(e) : household, "roll", details);
    }
}
