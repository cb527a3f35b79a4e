/* consequence.c - compares the families before and after an import, and lists the result. An entry
 * is one line: the bits of its kinds as a number, a space, and its JSON. */
#include "office/feeds/uploads/preview/consequence.h"
#include "core/engine/review/review.h"
#include "core/engine/state/accounts.h"
#include "core/model/register/register_rows.h"
#include "office/register/register.h"
#include <shouwang/model/replace.h>
#include <stdlib.h>

#define KIND(name) (1U << SW_CONSEQUENCE_##name)

const struct sw_result_type sw_consequence_kind_type = {
    "ConsequenceKind",
    SW_CHOICES(SW_CHOICE("rises", "预警升级"), SW_CHOICE("falls", "预警降级"),
               SW_CHOICE("ended", "销户"), SW_CHOICE("removed", "撤销记录"),
               SW_CHOICE("unlisted", "移出部门名单"), SW_CHOICE("moved", "迁移"),
               SW_CHOICE("members", "成员增减"), SW_CHOICE("cadre", "帮扶责任人变动"),
               SW_CHOICE("corrected", "更正记录"), SW_CHOICE("added", "新增"),
               SW_CHOICE("listed", "列入部门名单"), SW_CHOICE("changed", "其他变化"),
               SW_CHOICE("refused", "有问题的行"), SW_CHOICE("reported", "只新增记录"))};

/* ---- one moment --------------------------------------------------------------------------- */

/* A family's entry in a department's list: a statement that is in effect (model/replace.h). */
struct statement {
    const struct statement *next;
    const struct sw_stream *stream;
    sw_day period;
    uint32_t person;          /* or SW_NONE */
    struct sw_str key, value; /* the other key fields and the remaining fields, as text */
};

struct family {
    struct sw_value *facts;
    struct sw_str place, causes;
    struct sw_str cadres;      /* their names and phones, each after a space */
    struct sw_history history; /* owned only by the earlier of two moments */
    uint32_t *members;         /* indexes of persons, ending with SW_NONE */
    uint32_t area, parent_area;
    uint8_t level;
    bool is_current;
};

struct sw_family_states {
    struct sw_arena arena;
    SW_ROWS(struct family) all; /* indexed like the households */
    SW_ROWS(uint32_t) names;    /* each person's `shown` */
};

/* The county at one moment, with the texts that many families share. */
struct moment {
    struct sw_engine *e;
    struct sw_str *place, *cadre; /* indexed like the registry's areas and cadres */
};

static struct moment moment_of(const struct sw_engine *e, struct sw_arena *arena)
{
    const struct sw_registry *r = &e->registry;
    const struct moment m = {sw_view_open(e, e->rules, e->today),
                             SW_ARENA_ARRAY(arena, struct sw_str, r->area_code.count + 1),
                             SW_ARENA_ARRAY(arena, struct sw_str, r->cadre_id.count + 1)};

    for (uint32_t a = 0; a < r->area_code.count; a++)
        m.place[a] = sw_arena_str(arena, sw_place_name(m.e, AREA_BIT | a, true));
    for (uint32_t c = 0; c < r->cadre_id.count; c++)
        m.cadre[c] = sw_cadre_with_phone(r, &r->cadre[c], arena);
    return m;
}

static struct sw_value *facts_of(struct sw_engine *e, uint32_t household, struct sw_arena *arena)
{
    struct sw_value *copy;
    struct sw_facts facts;

    sw_facts_of_household(e, household, &facts);
    copy = SW_ARENA_ARRAY(arena, struct sw_value, facts.stream->n_fields);
    for (uint32_t i = 0; i < facts.stream->n_fields; i++) {
        const struct sw_value v = facts.value[i];

        copy[i] = v.kind == SW_KSTRING ? sw_value_str(sw_arena_str(arena, sw_value_text(v))) : v;
    }
    return copy;
}

static struct sw_str causes_of(struct sw_engine *e, uint32_t household, struct sw_arena *arena)
{
    const struct sw_subject *st = sw_subject_of(e, household);
    struct sw_buf text = {0};

    for (size_t i = 0; i < st->n_hits; i++) {
        if (sw_is_cause(e, &st->hits[i]))
            sw_buf_printf(&text, "“%.*s”", SW_STR_ARG(e->rules->rule[st->hits[i].rule].label));
    }
    return text.n == 0 ? SW_STR("无") : sw_buf_move(&text, arena);
}

static uint32_t *members_of(const struct sw_registry *r, uint32_t household, struct sw_arena *arena)
{
    const uint32_t first = r->household[household].first_person;
    uint32_t *members;
    size_t n = 0;

    for (uint32_t p = first; p != SW_NONE; p = r->person[p].next_in_household)
        n++;
    members = SW_ARENA_ARRAY(arena, uint32_t, n + 1);
    n = 0;
    for (uint32_t p = first; p != SW_NONE; p = r->person[p].next_in_household) {
        if (sw_person_is_member(&r->person[p]))
            members[n++] = p;
    }
    members[n] = SW_NONE;
    return members;
}

static struct sw_str cadres_of(const struct moment *m, uint32_t household, struct sw_arena *arena)
{
    uint32_t at = m->e->registry.household[household].assignment;
    struct sw_buf text = {0};

    for (uint32_t c; (c = sw_assigned_next(&m->e->registry, m->e->today, &at)) != SW_NONE;) {
        sw_buf_char(&text, ' ');
        sw_buf_str(&text, m->cadre[c]);
    }
    return sw_buf_move(&text, arena);
}

/* Returns the person whom the cursor's record is about, or SW_NONE. */
static uint32_t person_in(const struct sw_stream *st, const struct sw_cursor *c)
{
    for (uint32_t i = 0; i < st->n_fields; i++) {
        if (st->fields[i].type == SW_FPERSON && c->buffer[i].kind != SW_KUNKNOWN)
            return (uint32_t)c->buffer[i].i;
    }
    return SW_NONE;
}

/* Returns the known values of the `fields` as text, apart from persons. */
static struct sw_str values_text(struct sw_engine *e, const struct sw_cursor *c, uint64_t fields,
                                 struct sw_arena *arena)
{
    const struct sw_stream *st = &e->rules->schema->streams[c->stream];
    struct sw_buf text = {0};

    for (uint32_t i = 0; i < st->n_fields; i++) {
        if ((fields >> i & 1) == 0 || st->fields[i].type == SW_FPERSON ||
            c->buffer[i].kind == SW_KUNKNOWN)
            continue;
        sw_buf_char(&text, ' ');
        sw_buf_str(&text, st->fields[i].type == SW_FENUM ? SW_STR("") : st->fields[i].label);
        sw_buf_str(&text, sw_fact_text(e, &st->fields[i], c->buffer[i]));
    }
    return sw_buf_move(&text, arena);
}

static const struct statement *statements_of(struct sw_engine *e, const struct sw_history *h,
                                             struct sw_arena *arena)
{
    const struct sw_schema *s = e->rules->schema;
    const struct statement *first = NULL;
    struct sw_value value[SW_FIELDS_MAX];

    for (const struct sw_stream *st = s->streams; st < s->streams + s->n_streams; st++) {
        struct sw_cursor c = {.stream = st->id, .buffer = value, .need = UINT64_MAX};

        if (st->replaces == SW_REPLACES_NONE)
            continue;
        sw_history_open(h, &c);
        while (sw_history_next(st, &c)) {
            struct statement *x = SW_ARENA_ARRAY(arena, struct statement, 1);

            *x = (struct statement){first, st, sw_period_start(st, c.day),
                                    .person = person_in(st, &c)};
            x->key = values_text(e, &c, st->key, arena);
            x->value = values_text(e, &c, ~st->key, arena);
            first = x;
        }
    }
    return first;
}

static struct family family_of(const struct moment *m, uint32_t household, struct sw_arena *arena)
{
    struct sw_engine *e = m->e;
    const struct sw_household *h = &e->registry.household[household];
    const struct sw_subject *st = sw_subject_of(e, household);
    const uint32_t place = sw_place_of(e, household);

    return (struct family){
        .facts = facts_of(e, household, arena),
        .place = place == SW_NONE ? SW_STR("") : m->place[place],
        .causes = causes_of(e, household, arena),
        .cadres = cadres_of(m, household, arena),
        .history = h->history,
        .members = members_of(&e->registry, household, arena),
        .area = h->area,
        .parent_area = h->area == SW_NONE ? SW_NONE : e->registry.area[h->area].parent,
        .level = st->level,
        .is_current = sw_household_is_current(h),
    };
}

struct sw_family_states *sw_families_record(const struct sw_engine *e)
{
    struct sw_family_states *f = sw_calloc(1, sizeof(*f));
    const struct moment now = moment_of(e, &f->arena);
    struct sw_engine *view = now.e;

    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        struct family family = family_of(&now, h, &f->arena);

        family.history = sw_history_copy(&family.history);
        *SW_ADD(f->all) = family;
        sw_arena_reset(&view->arena);
    }
    for (uint32_t p = 0; p < e->registry.person_id.count; p++)
        *SW_ADD(f->names) = e->registry.person[p].shown;
    sw_view_close(view);
    return f;
}

/* ---- comparing ---------------------------------------------------------------------------- */

/* The comparison of one family. `before` is all zero for a new one. */
struct change {
    struct sw_engine *e;
    uint32_t household;
    const struct sw_family_states *earlier;
    struct family before, after;
    unsigned int kinds;
    struct sw_buf detail;
};

/* Appends one clause to the description of a change. */
#define DESCRIBE(c, ...)                                                                           \
    (sw_buf_cstr(&(c)->detail, (c)->detail.n > 0 ? "；" : ""),                                     \
     sw_buf_printf(&(c)->detail, __VA_ARGS__))

static void compare_text(struct change *c, struct sw_str label, struct sw_str was, struct sw_str is)
{
    if (sw_str_eq(was, is))
        return;
    was = was.n > 0 ? was : SW_STR("不详");
    is = is.n > 0 ? is : SW_STR("不详");
    DESCRIBE(c, "%.*s：%.*s → %.*s", SW_STR_ARG(label), SW_STR_ARG(was), SW_STR_ARG(is));
}

static struct sw_str text_of(struct sw_engine *e, const struct sw_field *f, struct sw_value v)
{
    return v.kind == SW_KSTRING ? sw_value_text(v) : sw_fact_text(e, f, v);
}

static void compare_facts(struct change *c)
{
    const struct sw_stream *facts = &c->e->rules->schema->streams[SW_FACTS];

    for (uint32_t i = 0; i < facts->n_fields; i++) {
        const struct sw_field *f = &facts->fields[i];
        const struct sw_value was = c->before.facts[i], is = c->after.facts[i];

        if (i == SW_FACT_AREA && !sw_str_eq(c->before.place, c->after.place))
            compare_text(c, sw_field_label(f), c->before.place, c->after.place);
        else if (i != SW_FACT_AREA && !sw_is_same_fact(was, is))
            compare_text(c, sw_field_label(f), text_of(c->e, f, was), text_of(c->e, f, is));
    }
    compare_text(c, SW_STR("预警原因"), c->before.causes, c->after.causes);
}

static struct sw_str bytes_of(const struct sw_history *h)
{
    return (struct sw_str){(const char *)sw_history_records(h), sw_history_length(h)};
}

static bool has_same_history(const struct change *c)
{
    return sw_str_eq(bytes_of(&c->before.history), bytes_of(&c->after.history));
}

/* A retraction takes a person's name away, so the earlier name may be needed. */
static struct sw_str name_of(const struct change *c, uint32_t person)
{
    const struct sw_registry *r = &c->e->registry;
    const uint32_t now = r->person[person].shown;
    const struct sw_str name = sw_registry_text(
        r, now == SW_NONE && person < c->earlier->names.n ? c->earlier->names.at[person] : now);

    return name.n > 0 ? name : sw_intern_text(&r->person_id, person);
}

/* Returns the statement among `all` that is about the same entry as `x`, or NULL. */
static const struct statement *find_statement(const struct statement *all,
                                              const struct statement *x)
{
    while (all != NULL && (all->stream != x->stream || all->period != x->period ||
                           all->person != x->person || !sw_str_eq(all->key, x->key)))
        all = all->next;
    return all;
}

static void describe_statement(struct change *c, const struct statement *x, const char *verb)
{
    const struct sw_str who = x->person == SW_NONE ? SW_STR("") : name_of(c, x->person);

    DESCRIBE(c, "%.*s%s“%.*s”%.*s%.*s", SW_STR_ARG(who), verb, SW_STR_ARG(x->stream->label),
             SW_STR_ARG(x->key), SW_STR_ARG(x->value));
}

/* Checks whether a record about this person is still the family's. A member who moves to another
 * family takes records and entries along. */
static bool stays_here(const struct change *c, uint32_t person)
{
    return person == SW_NONE || c->e->registry.person[person].household == c->household;
}

static void compare_lists(struct change *c)
{
    const struct statement *before, *after;

    if (has_same_history(c))
        return;
    before = statements_of(c->e, &c->before.history, &c->e->arena);
    after = statements_of(c->e, &c->after.history, &c->e->arena);
    for (const struct statement *x = before; x != NULL; x = x->next) {
        const struct statement *now = find_statement(after, x);

        if (now == NULL && stays_here(c, x->person)) {
            describe_statement(c, x, "移出");
            c->kinds |= KIND(UNLISTED);
        } else if (now != NULL && !sw_str_eq(now->value, x->value)) {
            describe_statement(c, x, "");
            sw_buf_printf(&c->detail, " →%s", now->value.n > 0 ? now->value.p : " 不详");
        }
    }
    for (const struct statement *x = after; x != NULL; x = x->next) {
        if (find_statement(before, x) == NULL) {
            describe_statement(c, x, "列入");
            c->kinds |= KIND(LISTED);
        }
    }
}

/* A record that counts at only one of the two moments. */
struct record {
    struct record *next;
    uint32_t person;
    struct sw_str text; /* its day and values */
};

/* Lists the records of a stream that count in `h`, but not in `other`. */
static struct record *records_only_in(struct sw_engine *e, const struct sw_stream *st,
                                      const struct sw_history *h, const struct sw_history *other)
{
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {.stream = st->id, .buffer = value, .need = UINT64_MAX};
    struct sw_intern keys = {.key = e->registry.key};
    struct sw_record_marks marks;
    const struct sw_str key = {(const char *)&marks.key, sizeof(marks.key)};
    struct record *first = NULL, **end = &first;
    char date[SW_DATE_SIZE];

    for (sw_history_open(other, &c); sw_history_next_marked(st, &c, &marks);)
        sw_intern_add(&keys, key);
    for (sw_history_open(h, &c); sw_history_next_marked(st, &c, &marks);) {
        if (sw_intern_find(&keys, key) != SW_NONE)
            continue;
        *end = SW_ARENA_NEW(&e->arena, struct record);
        (*end)->person = person_in(st, &c);
        (*end)->text = sw_arena_printf(&e->arena, "%s%.*s", sw_date_format(c.day, date),
                                       SW_STR_ARG(values_text(e, &c, UINT64_MAX, &e->arena)));
        end = &(*end)->next;
    }
    sw_intern_free(&keys);
    return first;
}

/* Unlinks and returns the record that most likely stands in for `lost`, or returns NULL. */
static const struct record *take_successor(struct record **gained, const struct record *lost)
{
    struct record **best = NULL;
    struct record *taken;

    for (struct record **link = gained; *link != NULL; link = &(*link)->next) {
        if ((*link)->person == lost->person &&
            (best == NULL || memcmp((*link)->text.p, lost->text.p, SW_DATE_SIZE - 1) == 0))
            best = link;
    }
    if (best == NULL)
        return NULL;
    taken = *best;
    *best = taken->next;
    return taken;
}

static void compare_records(struct change *c, const struct sw_stream *st)
{
    const struct record *lost = records_only_in(c->e, st, &c->before.history, &c->after.history);
    struct record *gained =
        lost == NULL ? NULL : records_only_in(c->e, st, &c->after.history, &c->before.history);

    for (; lost != NULL; lost = lost->next) {
        const struct record *next = take_successor(&gained, lost);
        const struct sw_str who = lost->person == SW_NONE ? SW_STR("") : name_of(c, lost->person);

        if (!stays_here(c, lost->person) || (next != NULL && sw_str_eq(next->text, lost->text)))
            continue;
        DESCRIBE(c, "%s%.*s%s“%.*s”%s", next == NULL ? "撤销" : "更正", SW_STR_ARG(who),
                 who.n > 0 ? "的" : "", SW_STR_ARG(st->label), lost->text.p);
        if (next != NULL)
            sw_buf_printf(&c->detail, " → %s", next->text.p);
        c->kinds |= next == NULL ? KIND(REMOVED) : KIND(CORRECTED);
    }
}

static void compare_histories(struct change *c)
{
    const struct sw_schema *s = c->e->rules->schema;

    if (has_same_history(c))
        return;
    for (const struct sw_stream *st = s->streams; st < s->streams + s->n_streams; st++) {
        if (!st->facts && !st->of_engine && st->replaces == SW_REPLACES_NONE)
            compare_records(c, st);
    }
}

static bool was_member(const struct change *c, uint32_t person)
{
    const uint32_t *p = c->before.members;

    while (*p != SW_NONE && *p != person)
        p++;
    return *p == person;
}

/* Names the first few new records of a stream. Corrections are left to compare_records(), and the
 * records that a new member brings along are not new. */
static void describe_gains_of(struct change *c, const struct sw_stream *st)
{
    enum { NAMED = 3 };
    struct record *gained = records_only_in(c->e, st, &c->after.history, &c->before.history);
    const struct record *lost =
        gained == NULL ? NULL : records_only_in(c->e, st, &c->before.history, &c->after.history);
    unsigned int n = 0;

    for (; lost != NULL; lost = lost->next)
        take_successor(&gained, lost);
    for (; gained != NULL; gained = gained->next) {
        const struct sw_str who =
            gained->person == SW_NONE ? SW_STR("") : name_of(c, gained->person);

        if (was_member(c, gained->person) && ++n <= NAMED)
            DESCRIBE(c, "新增%.*s%s“%.*s”%s", SW_STR_ARG(who), who.n > 0 ? "的" : "",
                     SW_STR_ARG(st->label), gained->text.p);
    }
    if (n > NAMED)
        sw_buf_printf(&c->detail, " 等%u条", n);
}

/* Names the family's new records of trouble, because a rule may alert on them only days later. */
static void describe_gains(struct change *c)
{
    const struct sw_schema *s = c->e->rules->schema;

    if (c->before.members == NULL || has_same_history(c))
        return;
    for (const struct sw_stream *st = s->streams; st < s->streams + s->n_streams; st++) {
        if (st->is_bad_news && st->replaces == SW_REPLACES_NONE)
            describe_gains_of(c, st);
    }
    if (c->kinds == 0 && c->detail.n > 0)
        c->kinds = KIND(REPORTED);
}

static void compare_cadres(struct change *c)
{
    const struct sw_str before = c->before.cadres, after = c->after.cadres;

    if (sw_str_eq(before, after))
        return;
    DESCRIBE(c, "帮扶责任人：%s → %s", before.n > 0 ? before.p + 1 : "无",
             after.n > 0 ? after.p + 1 : "无");
    if (before.n > 0 && !sw_str_has(after, before.p))
        c->kinds |= KIND(CADRE);
}

/* Names the `members` who are not among the `others`. */
static void compare_members(struct change *c, const uint32_t *members, const uint32_t *others,
                            const char *verb)
{
    for (const uint32_t *p = members; *p != SW_NONE; p++) {
        const struct sw_str name = name_of(c, *p);
        const uint32_t *other = others;

        while (other != NULL && *other != SW_NONE && *other != *p)
            other++;
        if (other != NULL && *other == *p)
            continue;
        DESCRIBE(c, "%s%.*s", verb, SW_STR_ARG(name));
        c->kinds |= others == NULL ? 0 : KIND(MEMBERS);
    }
}

static void compare_register(struct change *c)
{
    const uint32_t into = c->e->registry.household[c->household].merged_into;

    if (c->before.is_current != c->after.is_current)
        c->kinds |= c->after.is_current ? KIND(ADDED) : KIND(ENDED);
    if (c->before.is_current && into != SW_NONE) {
        const struct sw_str name = sw_family_name(c->e, into);

        DESCRIBE(c, "并入%.*s", SW_STR_ARG(name));
        return;
    }
    compare_members(c, c->after.members, c->before.members, "增加成员");
    compare_lists(c);
    if (c->before.members == NULL)
        return;
    compare_members(c, c->before.members, c->after.members, "减少成员");
    compare_histories(c);
    compare_cadres(c);
    compare_facts(c);
    if (c->before.area != c->after.area || c->before.parent_area != c->after.parent_area)
        c->kinds |= KIND(MOVED);
    if ((c->kinds & KIND(ENDED)) != 0 && sw_open_case(c->e, c->household) != SW_NONE)
        DESCRIBE(c, "个案还要办结");
}

static void compare_levels(struct change *c)
{
    if (c->after.level != c->before.level)
        c->kinds |= c->after.level > c->before.level ? KIND(RISES) : KIND(FALLS);
}

/* ---- entries ------------------------------------------------------------------------------ */

static void put_kinds(const struct sw_result *out, unsigned int kinds)
{
    for (size_t k = 0; k < SW_CONSEQUENCE_KINDS; k++) {
        if ((kinds >> k & 1) != 0)
            SW_PUT(out, CHOICE(sw_consequence_kind_type), k);
    }
}

/* Every field is optional, because a refused row has none of them. */
#define FAMILY(FIELD, FIELD_IF)                                                                    \
    FIELD_IF(true, "household", HOUSEHOLD, c->household, "户编号", "HOUSEHOLD", .is_rare = true)   \
    FIELD_IF(area != SW_NONE, "area", AREA, area, "地点", "PLACE", .is_rare = true)                \
    FIELD_IF(true, "consequences", LIST(CHOICE(sw_consequence_kind_type)),                         \
             put_kinds(out, c->kinds), "变化", "CONSEQUENCES", .is_rare = true)                    \
    FIELD_IF(has_level, "level_before", LEVEL, out->rules->level[c->before.level].name, "原来",    \
             "BEFORE", .is_rare = true)                                                            \
    FIELD_IF(has_level, "level", LEVEL, out->rules->level[c->after.level].name, "以后", "AFTER",   \
             .is_rare = true)                                                                      \
    FIELD_IF(c->detail.n > 0, "detail", TEXT, sw_buf_view(&c->detail), "详情", "DETAIL",           \
             .is_rare = true)

static const struct sw_result_type family_type = {SW_FIELDS(FAMILY)};
const struct sw_result_type sw_consequence_type = {
    "Consequence", .base = &family_type,
    SW_MEMBERS(SW_MEMBER_IF_ANY("sheet", TEXT, "工作表", "SHEET", .is_rare = true),
               SW_MEMBER_IF_ANY("line", INTEGER, "行", "LINE", .is_rare = true),
               SW_MEMBER_IF_ANY("reason", TEXT, "原因", "REASON", .is_rare = true))};

struct ranked {
    struct sw_sort_key key;
    struct sw_str entry;
};

/* Returns a change as an entry in `arena`. Changes of levels, ends and removals rank first, by the
 * highest level concerned; the others follow by kind. */
static struct ranked entry_of(const struct change *c, struct sw_arena *arena)
{
    const int kind = __builtin_ctz(c->kinds);
    const int level = c->before.level > c->after.level ? c->before.level : c->after.level;
    const uint32_t area =
        c->after.area == SW_NONE && c->before.is_current ? c->before.area : c->after.area;
    const bool has_level = level > 0;
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    const struct sw_result *out = &(struct sw_result){&w, c->e->rules, c->e, NULL};

    sw_buf_printf(&text, "%u ", c->kinds);
    SW_PUT_OBJECT(out, FAMILY);
    sw_buf_char(&text, '\n');
    return (struct ranked){{kind <= SW_CONSEQUENCE_REMOVED ? 0 : kind,
                            kind - level * SW_CONSEQUENCE_KINDS,
                            sw_household_id(c->e, c->household)},
                           sw_buf_move(&text, arena)};
}

static int by_rank(const void *a, const void *b)
{
    return sw_sort_key_compare(((const struct ranked *)a)->key, ((const struct ranked *)b)->key);
}

static void count(struct sw_consequences *all, const struct change *c)
{
    const unsigned int losses = c->kinds & (KIND(FALLS) | KIND(ENDED) | KIND(REMOVED) |
                                            KIND(UNLISTED) | KIND(MOVED) | KIND(CADRE));
    const struct sw_str id = sw_household_id(c->e, c->household);

    for (size_t k = 0; k < SW_CONSEQUENCE_KINDS; k++)
        all->count[k] += c->kinds >> k & 1;
    if (losses != 0)
        all->losses += sw_siphash((struct sw_hash_key){losses, c->before.level}, id.p, id.n);
}

struct sw_consequences sw_families_compare(struct sw_family_states *before,
                                           const struct sw_engine *e)
{
    const struct moment now = moment_of(e, &before->arena);
    struct sw_engine *view = now.e;
    struct sw_consequences all = {0};
    SW_ROWS(struct ranked) found = {0};

    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        struct change c = {view, h, before, .after = family_of(&now, h, &view->arena)};

        if (h < before->all.n)
            c.before = before->all.at[h];
        compare_register(&c);
        compare_levels(&c);
        if (c.kinds == 0 && c.detail.n > 0)
            c.kinds = KIND(CHANGED);
        describe_gains(&c);
        if (c.kinds != 0)
            *SW_ADD(found) = entry_of(&c, &before->arena);
        count(&all, &c);
        sw_buf_free(&c.detail);
        sw_arena_reset(&view->arena);
    }
    if (found.n > 0)
        qsort(found.at, found.n, sizeof(*found.at), by_rank);
    for (uint32_t i = 0; i < found.n; i++)
        sw_buf_str(&all.entries, found.at[i].entry);
    free(found.at);
    sw_view_close(view);
    sw_arena_free(&before->arena);
    for (uint32_t h = 0; h < before->all.n; h++)
        sw_history_free(&before->all.at[h].history);
    free(before->all.at);
    free(before->names.at);
    free(before);
    return all;
}

void sw_consequences_add_refusal(struct sw_consequences *all, struct sw_str row)
{
    sw_buf_printf(&all->entries, "%u %.*s\n", KIND(REFUSED), SW_STR_ARG(row));
    all->count[SW_CONSEQUENCE_REFUSED]++;
}

/* ---- the list ----------------------------------------------------------------------------- */

struct item {
    uint32_t index; /* comes first, for sw_lowest_index_first() */
    struct sw_str json;
};

static void put_entry(struct sw_listing *l, const void *item)
{
    struct sw_json *entry;

    if (sw_json_parse(&l->out.engine->arena, ((const struct item *)item)->json, &entry, NULL) ==
        SW_OK)
        sw_jw_members(l->out.w, entry);
}

static void each_entry(struct sw_listing *l)
{
    const struct sw_filter_value kind = sw_listing_filter(l, "kind");
    const unsigned int wanted = kind.text.n > 0 ? 1U << kind.number : ~KIND(REFUSED);
    struct sw_str rest = sw_buf_view(l->context);

    for (struct item t = {0}; rest.n > 0 && sw_str_split(&rest, '\n', &t.json); t.index++) {
        struct sw_str number;
        int64_t kinds;

        if (sw_str_split(&t.json, ' ', &number) && sw_str_int(number, &kinds) &&
            (kinds & wanted) != 0)
            sw_listing_offer(l, &t);
    }
}

const struct sw_resource sw_consequence_resource = {
    .type = &sw_consequence_type,
    .put = put_entry,
    .each = each_entry,
    SW_FILTERS({{"kind", "KIND",
                 .help = N_("only families with this consequence; `refused` lists rows instead")},
                .values = &sw_consequence_kind_type}),
    SW_ORDERS({"worst", .key = sw_lowest_index_first, .is_natural = true}),
};
