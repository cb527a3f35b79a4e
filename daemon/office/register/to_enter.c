/* to_enter.c - lists what still has to be typed into the national system.
 *
 * Nothing is stored for this list. A household or person is written twice in that system's columns,
 * as last imported and as known today, and the cells that differ are the work. So the next import
 * ticks an item off, and retracting that import brings it back. */
#include "core/engine/evaluate/evaluate.h"
#include "core/engine/state/frame/memo.h"
#include "core/engine/state/records.h"
#include "core/model/register/members.h"
#include "office/register/register_internal.h"

enum kind {
    ENTRY,
    EXIT,
    ADDED,
    ENDED,
    MOVED,
    JOINED,
    DIED,
    LEFT,
    REGROUPED,
    CORRECTED,
    TWICE,
    NOTHING
};

static const struct sw_result_type kind_type = {
    "ToEnterKind",
    SW_CHOICES(SW_CHOICE("entry", "新识别监测对象"), SW_CHOICE("exit", "风险消除"),
               SW_CHOICE("added", "新增农户"), SW_CHOICE("ended", "整户减少"),
               SW_CHOICE("moved", "整户迁移"), SW_CHOICE("joined", "人员自然增加"),
               SW_CHOICE("died", "人员自然减少(死亡)"), SW_CHOICE("left", "人员自然减少(迁出等)"),
               SW_CHOICE("regrouped", "分户并户"), SW_CHOICE("corrected", "信息变更"),
               SW_CHOICE("twice", "可能重复，先核对合并"))};

/* One household, or one person. A person's rows have none of the household's facts. */
struct item {
    enum kind kind;
    uint32_t position; /* within the household, which itself has 0 */
    struct sw_national_row imported, today;
};

/* ---- the cells that differ ------------------------------------------------------------------ */

#define CELL(FIELD, FIELD_IF)                                                                      \
    FIELD("label", TEXT, title, "栏目", "COLUMN")                                                  \
    FIELD_IF(imported.n > 0, "imported_value", TEXT, imported, NULL)                               \
    FIELD("registered_value", TEXT, today.n > 0 ? today : SW_STR("(清空)"), "内容", "VALUE")

static const struct sw_result_type cell_type = {"CellToEnter", SW_FIELDS(CELL)};

/* Returns a row as a JSON object in the engine's arena. */
static const struct sw_json *cells_of(struct sw_result out, const struct sw_national_row *row)
{
    struct sw_arena *arena = &out.engine->arena;
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    struct sw_json *cells;

    out.w = &w;
    sw_jw_object(&w);
    sw_national_row_put(&out, row);
    sw_jw_end(&w);
    return sw_json_parse(arena, sw_buf_move(&text, arena), &cells, NULL) == SW_OK ? cells : NULL;
}

static struct sw_str cell_text(const struct sw_json *cells, const char *title)
{
    const struct sw_json *cell = sw_json_get(cells, title);

    if (cell == NULL)
        return SW_STR("");
    return cell->kind == SW_JOBJECT ? sw_json_text(cell, "id") : cell->text;
}

/* Counts the cells to type and, if `writes`, writes them in the order of their columns. */
static uint32_t compare_cells(const struct sw_result *out, const struct item *it, bool writes)
{
    const struct sw_json *before = cells_of(*out, &it->imported);
    const struct sw_json *after = cells_of(*out, &it->today);
    uint32_t n = 0;

    for (const struct sw_result_field *f = sw_resident_resource.type->fields; f->key != NULL; f++) {
        const bool is_head = it->today.person == SW_NONE && strcmp(f->key, "姓名") == 0;
        struct sw_str title = sw_str(is_head ? "户主姓名" : f->key);
        struct sw_str imported = cell_text(before, f->key);
        struct sw_str today = cell_text(after, f->key);

        /* The national system has no column for the total income. */
        if (sw_str_eq(imported, today) || sw_str_is(title, "近12个月家庭总收入"))
            continue;
        n++;
        if (writes)
            SW_PUT_OBJECT(out, CELL);
    }
    return n;
}

/* ---- facts ---------------------------------------------------------------------------------- */

/* Reads the last imported facts of a household or, unless it is SW_NONE, of one of its persons. */
static void read_imported(const struct sw_engine *e, uint32_t household, uint32_t person,
                          struct sw_facts *out)
{
    const struct sw_fact_filter filter = {
        .person = person, .last = UINT32_MAX, .only_imported = true};

    if (out->stream != NULL)
        sw_history_stated(sw_history_of(e, household), out->stream, filter, out->value);
}

static bool is_same(struct sw_value a, struct sw_value b)
{
    return a.kind == b.kind && (a.kind == SW_KUNKNOWN || sw_value_equal(a, b));
}

/* Checks whether any fact differs, which is much quicker than comparing cells. */
static bool facts_differ(const struct sw_facts *a, const struct sw_facts *b)
{
    for (uint32_t i = 0; a->stream != NULL && i < a->stream->n_fields; i++) {
        if (!is_same(a->value[i], b->value[i]))
            return true;
    }
    return false;
}

/* Leaves a fact of the household out of the comparison. */
static void ignore(struct item *it, const char *name)
{
    uint32_t i;

    if (sw_stream_field(it->today.family.stream, sw_str(name), &i) != NULL)
        it->imported.family.value[i] = it->today.family.value[i];
}

/* Ignores the details of an entry or exit that has been typed in, unless the import gave another
 * value. Not every export has their columns, and its dates may be only months. */
static void ignore_details(struct sw_engine *e, struct item *it)
{
    static const char *const details[] = {"monitored_since", "risk_cleared", "risk"};
    const size_t month = strlen("2026-03");

    for (size_t i = 0; i < SW_COUNTOF(details); i++) {
        struct sw_named_fact was = sw_fact_named(&it->imported.family, details[i]);
        struct sw_value now = sw_fact_named(&it->today.family, details[i]).value;

        if (was.value.kind == SW_KUNKNOWN ||
            (now.kind == SW_KDATE &&
             sw_str_starts(sw_fact_text(e, was.field, now),
                           sw_str_sub(sw_fact_text(e, was.field, was.value), 0, month))))
            ignore(it, details[i]);
    }
}

/* Checks whether the national system has a household. An imported table may also list one that has
 * only a local number. */
static bool is_national(const struct sw_registry *r, uint32_t household)
{
    return r->household[household].standing.listed == SW_LISTED &&
           !sw_household_is_local(r, household);
}

/* ---- persons -------------------------------------------------------------------------------- */

static bool has_died(const struct sw_engine *e, uint32_t person)
{
    const struct sw_stream *st = sw_schema_stream(e->rules->schema, SW_STR("person.death"));
    const uint32_t field = st == NULL ? SW_NONE : sw_stream_person(st);
    struct sw_records r =
        sw_records_of(e, e->registry.person[person].household, field == SW_NONE ? 0 : st->id, 0);

    while (sw_records_next(&r)) {
        if (r.value[field].kind == SW_KPERSON && r.value[field].i == person)
            return true;
    }
    return false;
}

/* Checks whether a household's imported size may include a former member. If not, the national
 * system has dropped that member, although no whole list has said so. */
static bool counts_former_members(const struct sw_engine *e, uint32_t household)
{
    const struct sw_registry *r = &e->registry;
    struct sw_facts imported = {.stream = &e->rules->schema->streams[SW_FACTS]};
    struct sw_value size;
    int64_t listed = 0;

    read_imported(e, household, SW_NONE, &imported);
    size = sw_fact_named(&imported, "members_n").value;
    for (uint32_t p = r->household[household].first_person; p != SW_NONE;
         p = r->person[p].next_in_household)
        listed += sw_person_is_member(&r->person[p]) && r->person[p].listed_in == household;
    return size.kind != SW_KINT || size.i > listed;
}

/* Returns how a person's membership differs from the imported one. */
static enum kind membership_change(const struct sw_engine *e, uint32_t person)
{
    const struct sw_person *p = &e->registry.person[person];

    if (p->standing.listed != SW_LISTED || p->listed_in == SW_NONE ||
        sw_household_is_local(&e->registry, p->listed_in))
        return sw_person_is_member(p) ? JOINED : NOTHING;
    if (sw_person_is_member(p))
        return p->listed_in == p->household ? NOTHING : REGROUPED;
    if (!counts_former_members(e, p->listed_in))
        return NOTHING;
    return has_died(e, person) ? DIED : LEFT;
}

static struct item person_item(const struct sw_result *out, uint32_t person, uint32_t position)
{
    const struct sw_engine *e = out->engine;
    const struct sw_person *p = &e->registry.person[person];
    struct item it = {membership_change(e, person), position,
                      .today = {p->household, SW_NONE, person, .name = SW_STR("")}};
    const bool is_listed = it.kind != JOINED && sw_person_is_member(p);
    const bool is_renamed = is_listed && p->listed_name != SW_NONE && p->listed_name != p->shown;

    sw_facts_of_person(e, person, &it.today.own);
    it.imported = it.today;
    if (it.kind == JOINED)
        it.imported.own.stream = NULL;
    if (it.kind == REGROUPED)
        it.imported.household = p->listed_in;
    if (sw_person_is_member(p))
        read_imported(e, p->household, person, &it.imported.own);
    it.imported.has_listed_idno = is_listed && p->listed_idno != p->idno;
    if (is_renamed) {
        it.imported.name = sw_registry_text(&e->registry, p->listed_name);
        it.today.name = sw_registry_text(&e->registry, p->shown);
    }
    if (it.kind == NOTHING &&
        (is_renamed || it.imported.has_listed_idno ||
         facts_differ(&it.imported.own, &it.today.own)) &&
        compare_cells(out, &it, false) > 0)
        it.kind = CORRECTED;
    return it;
}

/* ---- households ----------------------------------------------------------------------------- */

static bool members_differ(const struct sw_engine *e, uint32_t household)
{
    const struct sw_registry *r = &e->registry;

    for (uint32_t p = r->household[household].first_person; p != SW_NONE;
         p = r->person[p].next_in_household) {
        if (membership_change(e, p) != NOTHING)
            return true;
    }
    return false;
}

/* Reads the imported row of a household that the national system has, and returns what changed. */
static enum kind household_change(const struct sw_result *out, struct item *it)
{
    struct sw_engine *e = out->engine;
    struct sw_national_row *was = &it->imported;
    struct sw_named_fact head;
    struct sw_value monitored, size;

    read_imported(e, was->household, SW_NONE, &was->family);
    size = sw_fact_named(&was->family, "members_n").value;
    was->heads = size.kind == SW_KINT ? size.i : 0;
    head = sw_fact_named(&was->family, "name");
    was->name = head.value.kind == SW_KSTRING ? sw_value_text(head.value) : SW_STR("");
    if (was->family.value[SW_FACT_AREA].kind != SW_KUNKNOWN)
        was->area = (uint32_t)was->family.value[SW_FACT_AREA].i;
    if (!facts_differ(&was->family, &it->today.family) && sw_str_eq(was->name, it->today.name))
        return NOTHING;
    /* The national system counts the members itself, once they are typed in. */
    if (members_differ(e, was->household) &&
        is_same(sw_fact_named(&was->family, "income_12m").value,
                sw_fact_named(&it->today.family, "income_12m").value))
        ignore(it, "members_n");
    monitored = sw_fact_named(&was->family, "monitored").value;
    if (sw_is_monitored(e, was->household) != sw_value_is_true(monitored))
        return sw_is_monitored(e, was->household) ? ENTRY : EXIT;
    ignore_details(e, it);
    if (compare_cells(out, it, false) == 0)
        return NOTHING;
    return was->area == it->today.area ? CORRECTED : MOVED;
}

static struct item household_item(const struct sw_result *out, uint32_t household)
{
    const struct sw_engine *e = out->engine;
    const struct sw_household *h = &e->registry.household[household];
    struct item it = {
        .today = {household, h->area, SW_NONE, .name = sw_head_pseudonym(e, household)}};

    sw_facts_of_household(e, household, &it.today.family);
    it.imported = it.today;
    if (sw_household_has_ended(h)) {
        it.kind = is_national(&e->registry, household) ? ENDED : NOTHING;
    } else if (is_national(&e->registry, household)) {
        it.kind = household_change(out, &it);
    } else {
        it.kind = sw_is_monitored(e, household) ? ENTRY : ADDED;
        it.imported = (struct sw_national_row){household, SW_NONE, SW_NONE, .name = SW_STR("")};
    }
    it.today.has_measures = it.kind == ENTRY || it.kind == EXIT;
    return it;
}

/* ---- the differences of one family ---------------------------------------------------------- */

/* An item without its rows, which only the items on the page need. The memo holds it as bytes. */
struct difference {
    uint32_t kind, position;
    uint32_t household;
    uint32_t
        other; /* the person, SW_NONE for the household itself, or the household that is TWICE */
};

static void add_difference(struct sw_buf *all, struct item it)
{
    const struct difference d = {it.kind, it.position, it.today.household, it.today.person};

    if (it.kind != NOTHING)
        sw_buf_put(all, &d, sizeof(d));
}

static struct sw_str compute_differences(struct sw_engine *e, uint32_t household)
{
    const struct sw_household *h = &e->registry.household[household];
    const struct sw_result out = {.rules = e->rules, .engine = e};
    struct sw_buf all = {0};

    add_difference(&all, household_item(&out, household));
    for (uint32_t p = h->first_person, n = 1; p != SW_NONE && !sw_household_has_ended(h);
         p = e->registry.person[p].next_in_household)
        add_difference(&all, person_item(&out, p, n++));
    return sw_buf_move(&all, &e->arena);
}

struct sw_str sw_family_differences(struct sw_engine *e, uint32_t household)
{
    const struct sw_registry *r = &e->registry;

    if (r->household[household].merged_into != SW_NONE)
        return SW_STR("");
    /* What a person who is listed elsewhere needs depends on that other household too. */
    for (uint32_t p = r->household[household].first_person; p != SW_NONE;
         p = r->person[p].next_in_household) {
        if (r->person[p].listed_in != household && r->person[p].listed_in != SW_NONE)
            return compute_differences(e, household);
    }
    return sw_memo_get(e, household, MEMO_TO_ENTER, compute_differences);
}

static struct item item_of(const struct sw_result *out, const struct difference *d)
{
    if (d->kind == TWICE)
        return (struct item){TWICE,
                             d->position,
                             {d->household, SW_NONE, SW_NONE, .name = SW_STR("")},
                             {d->other, SW_NONE, SW_NONE, .name = SW_STR("")}};
    return d->other == SW_NONE ? household_item(out, d->household)
                               : person_item(out, d->other, d->position);
}

/* ---- the list ------------------------------------------------------------------------------- */

/* Returns a national household that has somebody with this person's identity number, or SW_NONE. */
static uint32_t national_home(const struct sw_registry *r, uint32_t person)
{
    if (person == SW_NONE || r->person[person].idno == SW_NONE)
        return SW_NONE;
    for (uint32_t p = r->person_of_idno[r->person[person].idno]; p != SW_NONE;
         p = r->person[p].next_same_idno) {
        if (!r->person[p].standing.is_left_out && r->person[p].standing.listed == SW_LISTED &&
            is_national(r, r->person[p].household))
            return r->person[p].household;
    }
    return SW_NONE;
}

/* Offers a local household that the national system seems to have under another number. Its first
 * head has the household's id, and an import may have moved that person there. */
static void offer_duplicate(struct sw_listing *l, uint32_t household)
{
    const struct sw_registry *r = &l->out.engine->registry;
    uint32_t other =
        national_home(r, sw_registry_person(r, sw_intern_text(&r->household_id, household)));

    for (uint32_t p = r->household[household].first_person; p != SW_NONE && other == SW_NONE;
         p = r->person[p].next_in_household)
        other = sw_person_is_member(&r->person[p]) ? national_home(r, p) : SW_NONE;
    if (other != SW_NONE)
        sw_listing_offer(l, &(struct difference){TWICE, UINT16_MAX, household, other});
}

static void offer_family(struct sw_listing *l, uint32_t household)
{
    const struct sw_registry *r = &l->out.engine->registry;
    const struct sw_str all = sw_family_differences(l->out.engine, household);
    struct difference d;

    for (size_t at = 0; at < all.n; at += sizeof(d))
        sw_listing_offer(l, memcpy(&d, all.p + at, sizeof(d)));
    if (sw_household_is_current(&r->household[household]) && sw_household_is_local(r, household))
        offer_duplicate(l, household);
}

static void each_item(struct sw_listing *l)
{
    struct sw_engine *e = l->out.engine;

    if (l->paging != NULL && l->paging->has_cursor)
        sw_household_cursor_update(l, &l->paging->after.first);
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        const struct sw_arena checkpoint = e->arena;

        if (sw_listing_covers(l, sw_place_of(e, h)))
            offer_family(l, h);
        sw_arena_rewind(&e->arena, &checkpoint);
    }
}

static const struct difference *difference_of(const void *item)
{
    return item;
}

#define ITEM(FIELD, FIELD_IF)                                                                      \
    FIELD_IF(area != SW_NONE, "area", AREA, area, "地点", "PLACE")                                 \
    FIELD("household", HOUSEHOLD, h, "户编号", "HOUSEHOLD")                                        \
    FIELD_IF(!sw_household_is_local(r, h), "national_id", TEXT, sw_household_number(r, h),         \
             "国家系统户编号", "NUMBER", .is_wide = true)                                          \
    FIELD("kind", CHOICE(kind_type), it->kind, "事项", "KIND")                                     \
    FIELD_IF(p != NULL, "name", TEXT, sw_registry_text(r, p->shown), "姓名", "MEMBER")             \
    FIELD_IF(p != NULL && p->idno != SW_NONE, "idno", IDNO, sw_intern_text(&r->idno, p->idno),     \
             "证件号码", "ID NUMBER", .is_wide = true)                                             \
    FIELD_IF(gone != 0, "ended_on", DATE, sw_stamp_day(gone), "减少时间", "ENDED",                 \
             .is_wide = true)                                                                      \
    FIELD("cells_to_enter", LIST(OBJECT(cell_type)), compare_cells(&l->out, it, true),             \
          "要录入的内容", "TO ENTER")

static void put_item(struct sw_listing *l, const void *item)
{
    const struct sw_registry *r = &l->out.engine->registry;
    const struct item whole = item_of(&l->out, item), *it = &whole;
    const struct sw_person *p = it->today.person == SW_NONE ? NULL : &r->person[it->today.person];
    const uint32_t h = difference_of(item)->household;
    const uint32_t area = r->household[h].area;
    const uint32_t gone = p == NULL         ? r->household[h].standing.ended_at
                          : p->left_at != 0 ? p->left_at
                                            : p->standing.ended_at;

    SW_PUT_FIELDS(&l->out, ITEM);
}

static uint32_t area_of(const struct sw_listing *l, const void *item)
{
    return sw_place_of(l->out.engine, difference_of(item)->household);
}

static bool is_of_kind(const struct sw_listing *l, const void *item, struct sw_filter_value wanted)
{
    (void)l;
    return difference_of(item)->kind == wanted.number;
}

static struct sw_sort_key by_household(const struct sw_listing *l, const void *item)
{
    const struct difference *d = item;

    return SW_SORT_KEY(d->household, d->position, sw_household_id(l->out.engine, d->household));
}

const struct sw_resource sw_to_enter_resource = {
    .type = &(const struct sw_result_type){"ToEnter", SW_FIELDS(ITEM)},
    .put = put_item,
    .each = each_item,
    .area_of = area_of,
    SW_FILTERS({{"kind", "KIND", .help = N_("only changes of this kind")},
                .matches = is_of_kind,
                .values = &kind_type}),
    SW_ORDERS({"registered", by_household, .is_natural = true}),
};
