/* side_effects.c - finds what a table of the register does beside adding and updating its own
 * entries: it may bring another county or a misspelt village, give a number to somebody else, undo
 * a newer change, or register the same people twice. Each may also be right, so a person decides.
 */
#include "base/text/i18n.h"
#include "core/engine/state/accounts.h"
#include "core/model/events/imported.h"
#include "core/model/register/facts.h"
#include "core/model/register/former.h"
#include "core/model/register/references.h"
#include "core/model/register/retraction.h"
#include "findings_internal.h"
#include "office/feeds/uploads/preview/consequence.h"
#include <stdlib.h>

static bool is_in_use(const struct sw_registry *r, uint32_t area)
{
    return r->area[area].is == area && !sw_area_is_removed(r, area);
}

void sw_side_effects_begin(struct sw_findings *f)
{
    const struct sw_registry *r = &f->view.registry;

    for (uint32_t h = 0; h < r->household_id.count; h++)
        *SW_ADD(f->had_household) = sw_household_is_current(&r->household[h]);
    for (uint32_t p = 0; p < r->person_id.count; p++)
        *SW_ADD(f->was_in) = sw_person_is_member(&r->person[p]) ? r->person[p].household : SW_NONE;
    for (uint32_t a = 0; a < r->area_code.count; a++) {
        *SW_ADD(f->had_area) = is_in_use(r, a);
        f->had_places |= is_in_use(r, a) && r->area[a].parent != SW_NONE;
    }
}

/* Returns the bit of the row's field with this name, or 0 if there is no such field. */
static uint64_t bit_of(const struct sw_findings *f, const char *name)
{
    uint32_t i;

    return sw_stream_field(f->change.fields, sw_str(name), &i) == NULL ? 0 : UINT64_C(1) << i;
}

/* ---- places ------------------------------------------------------------------------------- */

static bool had_area(const struct sw_findings *f, uint32_t area)
{
    return area < f->had_area.n && f->had_area.at[area];
}

static uint32_t count_households(const struct sw_registry *r, uint32_t area)
{
    uint32_t n = 0;

    for (uint32_t h = sw_area_next(r, area, SW_NONE); h != SW_NONE; h = sw_area_next(r, area, h))
        n++;
    return n;
}

/* Returns the number of bytes that two names have in common at their starts and ends. */
static size_t likeness(struct sw_str a, struct sw_str b)
{
    const size_t most = a.n < b.n ? a.n : b.n;
    size_t front = 0, back = 0;

    while (front < most && a.p[front] == b.p[front])
        front++;
    while (front + back < most && a.p[a.n - 1 - back] == b.p[b.n - 1 - back])
        back++;
    return front + back;
}

/* Returns the known place whose name is most like that of a new one, preferring a neighbour, or
 * SW_NONE. Two Chinese characters must agree, because nearly all names end in the same one. */
static uint32_t nearest_known(const struct sw_findings *f, uint32_t area)
{
    const struct sw_registry *r = &f->view.registry;
    size_t best = 2 * strlen("石村") - 1;
    uint32_t nearest = SW_NONE;

    for (uint32_t a = 0; a < f->had_area.n; a++) {
        const size_t score = 2 * likeness(sw_area_name(r, a), sw_area_name(r, area)) +
                             (r->area[a].parent == r->area[area].parent);

        if (had_area(f, a) && score > best) {
            best = score;
            nearest = a;
        }
    }
    return nearest;
}

static void add_place(struct sw_findings *f, enum sw_finding finding, uint32_t area,
                      const char *words, uint32_t other)
{
    struct sw_engine *view = &f->view;
    const struct sw_str name =
        other == SW_NONE ? SW_STR("") : sw_place_name(view, AREA_BIT | other, true);

    sw_finding_add(f, (struct sw_example){
                          finding, SW_EAREA, .id = sw_area_code(&view->registry, area),
                          .detail = sw_arena_printf(&view->arena, "%u户%s%.*s",
                                                    count_households(&view->registry, area),
                                                    name.n > 0 ? words : "", SW_STR_ARG(name))});
}

/* A table of areas adds places as its purpose, and so does a county's first register. */
static void find_new_places(struct sw_findings *f)
{
    const struct sw_registry *r = &f->view.registry;
    uint32_t own = SW_NONE;

    for (uint32_t a = 0; a < r->area_code.count; a++) {
        if (is_in_use(r, a) && r->area[a].parent == SW_NONE &&
            (own == SW_NONE || (had_area(f, a) && !had_area(f, own))))
            own = a;
    }
    for (uint32_t a = 0; a < r->area_code.count; a++) {
        const uint32_t county = sw_area_county(r, a);

        if (!is_in_use(r, a) || had_area(f, a))
            continue;
        if (a == county && a != own)
            add_place(f, FINDING_OTHER_COUNTY, a, "；本县是", own);
        else if (had_area(f, county) && f->had_places && f->rows[SW_EHOUSEHOLD] > 0)
            add_place(f, FINDING_NEW_PLACE, a, "；名册里已经有", nearest_known(f, a));
    }
}

/* ---- newer changes ------------------------------------------------------------------------ */

/* Returns the bits of the facts that were stated at or after the stamp `since`. Imported ones count
 * only `with_tables`. */
static uint64_t facts_stated_since(const struct sw_findings *f, uint32_t since, bool with_tables)
{
    const struct sw_registry *r = &f->view.registry;
    const struct sw_schema *s = f->view.rules->schema;
    const uint32_t person = f->change.entity == SW_EPERSON ? f->change.entry : SW_NONE;
    const uint32_t household = person == SW_NONE ? f->change.entry : r->person[person].household;
    const struct sw_stream *facts = person == SW_NONE ? &s->streams[SW_FACTS] : s->persons;
    struct sw_fact_source source[SW_FIELDS_MAX];
    struct sw_value value[SW_FIELDS_MAX];
    uint64_t fields = 0;

    if (facts == NULL)
        return 0;
    sw_facts_trace(&r->household[household].history, facts,
                   (struct sw_fact_filter){person, UINT32_MAX, false}, value, source);
    for (uint32_t i = person == SW_NONE ? 0 : 1; i < facts->n_fields; i++)
        fields |= (uint64_t)(source[i].stream != NULL && (with_tables || !source[i].is_imported) &&
                             source[i].at >= since)
                  << i;
    return fields;
}

/* The register keeps a change that is newer than a table. Without a date it cannot know that, and
 * keeps most changes, but not those of where and who a family is. */
static void check_undone(struct sw_findings *f, const struct sw_envelope *row, uint32_t line,
                         uint64_t overwritten)
{
    uint64_t newer;
    sw_time earliest;
    sw_day day;

    if (!sw_rfc3339_parse(sw_json_text(row->whole, SW_NOT_BEFORE), &earliest))
        return;
    day = sw_zone_day(f->view.rules->schema->zone, earliest);
    newer = facts_stated_since(f, sw_stamp(day, 0), false);
    newer &= ~bit_of(f, "kind"); /* a default, and not a finding */
    if (f->change.entity == SW_EPERSON) {
        const struct sw_person *p = &f->view.registry.person[f->change.entry];

        newer |= p->household != p->listed_in && p->since >= day ? bit_of(f, "household") : 0;
        newer |= p->shown != p->listed_name && p->name_since >= day ? bit_of(f, "name") : 0;
        newer |= p->idno != p->listed_idno && p->idno_since >= day ? bit_of(f, "idno") : 0;
    }
    if ((newer & overwritten) != 0)
        sw_row_finding_add(f, FINDING_UNDONE, line, sw_describe_fields(f, newer & overwritten));
}

/* ---- somebody else, or somebody twice ----------------------------------------------------- */

/* Checks whether a household has a member of this name who was one before the table too. */
static bool had_member_called(const struct sw_findings *f, uint32_t household, struct sw_str name)
{
    const struct sw_registry *r = &f->view.registry;

    for (uint32_t p = r->household[household].first_person; p != SW_NONE;
         p = r->person[p].next_in_household) {
        if (p < f->was_in.n && f->was_in.at[p] == household && sw_person_is_member(&r->person[p]) &&
            sw_person_is_called(r, p, name))
            return true;
    }
    return false;
}

static void check_household(struct sw_findings *f, uint32_t line, uint64_t overwritten)
{
    const uint64_t identity = bit_of(f, "name") | bit_of(f, "area");

    if ((overwritten & bit_of(f, "name")) != 0)
        f->new_head = (struct sw_new_head){
            f->change.entry, line, (overwritten & identity) == identity,
            sw_arena_str(&f->arena, sw_describe_fields(f, overwritten & identity))};
}

/* A head is ordinarily followed by a member, or has a misspelt name corrected. */
static void find_replaced_households(struct sw_findings *f)
{
    for (uint32_t i = 0; i < f->new_heads.n; i++) {
        const struct sw_new_head *x = &f->new_heads.at[i];

        if (x->has_moved ||
            !had_member_called(f, x->household, sw_head_pseudonym(&f->view, x->household)))
            sw_finding_add(f, (struct sw_example){FINDING_REPLACED, SW_EHOUSEHOLD, x->line,
                                                  sw_household_id(&f->view, x->household),
                                                  .detail = x->detail});
    }
}

static void check_person(struct sw_findings *f, struct sw_str name, uint32_t line,
                         uint64_t overwritten)
{
    const struct sw_row_change *c = &f->change;
    const uint64_t identity = bit_of(f, "name") | bit_of(f, "idno");

    if ((overwritten & identity) == identity)
        sw_row_finding_add(f, FINDING_REPLACED, line, sw_describe_fields(f, identity));
    if (c->effect == SW_ROW_ADDS && c->household != SW_NONE &&
        had_member_called(f, c->household, name))
        sw_row_finding_add(f, FINDING_NAMESAKE, line, SW_STR("这户已经有一位同名的成员"));
}

static bool had_phone(const struct sw_findings *f, const struct sw_json *row)
{
    const struct sw_registry *r = &f->view.registry;

    return sw_former_find(r, f->change.entry, SW_FORMER_PHONE,
                          sw_intern_find(&r->texts, sw_json_text(row, "phone"))) != NULL;
}

/* A cadre's posts, families and login go with the entry, even to another name or phone. */
static void check_cadre(struct sw_findings *f, const struct sw_json *row, uint32_t line,
                        uint64_t overwritten)
{
    const struct sw_registry *r = &f->view.registry;
    const uint32_t text = sw_intern_find(&r->texts, sw_json_text(row, "name"));

    if (f->is_by_names && (overwritten & bit_of(f, "phone")) != 0 && had_phone(f, row))
        sw_row_finding_add(f, FINDING_UNDONE, line,
                           sw_arena_printf(&f->view.arena, "%s；这是他以前的号，这张表可能是旧的",
                                           sw_describe_fields(f, overwritten).p));
    else if ((overwritten & bit_of(f, "name")) != 0 || (f->is_by_names && overwritten != 0))
        sw_row_finding_add(f, FINDING_REPLACED, line,
                           sw_arena_printf(&f->view.arena, "%s；岗位、帮扶的户和登录都跟着过去",
                                           sw_describe_fields(f, overwritten).p));
    if (f->change.effect != SW_ROW_ADDS || !f->is_by_names)
        return;
    for (uint32_t c = 0; text != SW_NONE && c < r->cadre_id.count; c++) {
        if (r->cadre[c].name != text || r->cadre[c].is_retracted)
            continue;
        sw_row_finding_add(f, FINDING_NAMESAKE, line,
                           sw_arena_printf(&f->view.arena, "已经有%s",
                                           sw_cadre_with_phone(r, &r->cadre[c], &f->view.arena).p));
        return;
    }
}

static bool head_has_idno(struct sw_engine *view, uint32_t household)
{
    const struct sw_registry *r = &view->registry;
    const struct sw_str head = sw_head_pseudonym(view, household);
    uint32_t p = r->household[household].first_person;

    while (p != SW_NONE && (r->person[p].idno == SW_NONE || !sw_person_is_called(r, p, head)))
        p = r->person[p].next_in_household;
    return p != SW_NONE;
}

static bool has_named_head(struct sw_engine *view, uint32_t household)
{
    return sw_household_is_current(&view->registry.household[household]) &&
           sw_head_pseudonym(view, household).n > 0;
}

static struct sw_str village_and_head(struct sw_engine *view, uint32_t household)
{
    return sw_arena_printf(&view->arena, "%u %.*s", view->registry.household[household].area,
                           SW_STR_ARG(sw_head_pseudonym(view, household)));
}

/* Finds the new households whose head has the name of a known one in the same village, unless their
 * identity numbers tell them apart. */
static void find_second_households(struct sw_findings *f)
{
    struct sw_engine *view = &f->view;
    const struct sw_registry *r = &view->registry;
    struct sw_intern heads = {.key = r->key};
    SW_ROWS(uint32_t) known = {0}; /* indexed like `heads` */

    for (uint32_t h = 0; h < f->had_household.n; h++) {
        if (f->had_household.at[h] && has_named_head(view, h))
            *SW_ELEMENT(known, sw_intern_add(&heads, village_and_head(view, h))) = h;
    }
    for (uint32_t h = 0; known.n > 0 && h < r->household_id.count; h++) {
        const bool is_new =
            (h >= f->had_household.n || !f->had_household.at[h]) && has_named_head(view, h);
        const uint32_t i = is_new ? sw_intern_find(&heads, village_and_head(view, h)) : SW_NONE;

        if (i < known.n && !(head_has_idno(view, h) && head_has_idno(view, known.at[i])))
            sw_finding_add(
                f, (struct sw_example){
                       FINDING_NAMESAKE, SW_EHOUSEHOLD, .id = sw_household_id(view, h),
                       .detail = sw_arena_printf(&view->arena, "本村已经有一户同名的，户编号%.*s",
                                                 SW_STR_ARG(sw_household_id(view, known.at[i])))});
    }
    sw_intern_free(&heads);
    free(known.at);
}

/* ---- all of them -------------------------------------------------------------------------- */

void sw_side_effects_of_row(struct sw_findings *f, const struct sw_envelope *row, uint32_t line)
{
    const enum sw_entity entity = f->change.entity;
    const uint64_t overwritten = sw_overwritten_fields(&f->change);
    const struct sw_str name = sw_json_text(row->data, "name");

    if (overwritten != 0 && (entity == SW_EHOUSEHOLD || entity == SW_EPERSON))
        check_undone(f, row, line, overwritten);
    if (entity == SW_ECADRE)
        check_cadre(f, row->data, line, overwritten);
    else if (entity == SW_EHOUSEHOLD && f->is_by_names)
        check_household(f, line, overwritten);
    else if (entity == SW_EPERSON && f->is_by_names)
        check_person(f, name, line, overwritten);
}

void sw_side_effects_conclude(struct sw_findings *f)
{
    find_new_places(f);
    find_replaced_households(f);
    if (f->is_by_names && f->count[SW_EHOUSEHOLD][FINDING_ADDED] > 0)
        find_second_households(f);
}

/* ---- one corrected row, which has no preview ---------------------------------------------- */

static bool adds_place(const struct sw_findings *f, const struct sw_envelope *row)
{
    if (f->change.entity != SW_EAREA || f->change.effect == SW_ROW_SAME ||
        f->change.effect == SW_ROW_CHANGES || !f->had_places)
        return false;
    return f->is_by_names || sw_json_text(row->data, "parent").n == 0;
}

/* Checks whether the row replaces a value that may be newer than `stated`. Only the facts of
 * households and persons have a time, and only they change in the ordinary course. */
static bool may_replace_newer(const struct sw_findings *f, sw_time stated)
{
    const struct sw_zone *zone = f->view.rules->schema->zone;
    const sw_day day = sw_zone_day(zone, stated);
    const uint16_t moment = (uint16_t)((stated - sw_zone_midnight(zone, day)) / (2 * SW_SECOND));
    const uint64_t overwritten = sw_overwritten_fields(&f->change);

    if (f->change.entity != SW_EHOUSEHOLD && f->change.entity != SW_EPERSON)
        return overwritten != 0 && !f->is_by_names;
    if (f->change.effect == SW_ROW_RETURNS)
        return true;
    return overwritten != 0 &&
           (overwritten &
            (bit_of(f, "name") | bit_of(f, "idno") | bit_of(f, "area") | bit_of(f, "household") |
             facts_stated_since(f, sw_stamp(day, moment) + 1, true))) != 0;
}

/* Works like find_second_households() for a household that is about to be added. */
static bool adds_second_household(struct sw_findings *f, const struct sw_envelope *row,
                                  bool has_idnos)
{
    const struct sw_registry *r = &f->view.registry;
    const struct sw_str head = sw_json_text(row->data, "name");
    const uint32_t area = sw_registry_area(r, sw_json_text(row->data, "area"));

    if (f->change.entity != SW_EHOUSEHOLD || f->change.effect != SW_ROW_ADDS || !f->is_by_names ||
        head.n == 0 || area == SW_NONE)
        return false;
    for (uint32_t h = sw_area_next(r, area, SW_NONE); h != SW_NONE; h = sw_area_next(r, area, h)) {
        if (sw_str_eq(sw_head_pseudonym(&f->view, h), head) &&
            !(has_idnos && head_has_idno(&f->view, h)))
            return true;
    }
    return false;
}

static const char *objection_to(struct sw_findings *f, const struct sw_envelope *row,
                                sw_time stated, bool has_idnos)
{
    if (adds_place(f, row))
        return _("this row would add a place to the register; correct its name or, if the place "
                 "is new, import the row as a table");
    if (may_replace_newer(f, stated))
        return _("this row would replace what is registered, which may be newer; drop it here or "
                 "import it as a table, whose preview shows the change");
    sw_side_effects_of_row(f, row, 0);
    if (f->tentative.n > 0 || adds_second_household(f, row, has_idnos))
        return _("the register has somebody with this name or number already; import the row as a "
                 "table, whose preview shows who that is");
    return NULL;
}

const char *sw_correction_objection(struct sw_service *service, struct sw_str event,
                                    struct sw_str author, sw_time stated, struct sw_arena *arena)
{
    static const struct sw_table_plan_totals no_plan;
    const struct sw_engine *e = sw_service_engine(service);
    const struct sw_str body =
        sw_arena_str(arena, sw_service_input_of(service, event, author, arena).body);
    const char *why = NULL;
    struct sw_envelope written, row;
    struct sw_findings *f;
    struct sw_err err;

    if (sw_envelope_read(arena, body, &written, &err) != SW_ACCEPTED ||
        !sw_is_register_row(&written))
        return NULL;
    row = written;
    if (sw_registry_resolve(&e->registry, arena, e->rules->schema, &row, &err) != SW_ACCEPTED ||
        row.whole == NULL)
        return NULL;
    f = sw_findings_new(service, &no_plan, sw_json_is_true(written.whole, SW_BY_NAMES));
    if (sw_row_compare(&e->registry, arena, e->rules->schema, &row, sw_service_now(service),
                       &f->change, &err) == SW_ACCEPTED)
        why = objection_to(f, &row, stated, sw_json_get(written.whole, SW_MEMBER_IDNOS) != NULL);
    sw_findings_free(f);
    return why;
}
