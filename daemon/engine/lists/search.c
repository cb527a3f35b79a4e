/* search.c - finds households by number, name, phone or identity number.
 *
 * The register has only pseudonyms. A whole value is turned into its pseudonym, and compared as
 * such. For a part of a name, the directory is scanned first for the names that contain it, so that
 * no index has to be kept in memory. */
#include "engine/lists/viewer.h"

enum { TAIL_MIN = 4 };

enum match { MATCH_NONE, MATCH_PART, MATCH_WHOLE };

/* A field of the facts about households or persons; `stream` is NULL if it is not declared. */
struct fact {
    const struct sw_stream *stream;
    uint32_t field;
};

struct search {
    const struct sw_engine *e;
    struct sw_str text;
    struct sw_arena arena;
    struct sw_str name, phone, number; /* the pseudonyms that `text` would have as each of these */
    bool has_digits;                   /* `text` is a number or an id, and so no name */
    struct fact head, own_phone, member_phone;
    struct sw_intern phones; /* `phone`, or nothing if the directory does not know it */
    struct sw_intern names;  /* the pseudonyms of the names that contain `text` */
    uint8_t *can;            /* for each area, whether to search it: an enum access */
    uint8_t *match;          /* for each household, an enum match */
    uint32_t *member;        /* for each household, 1 + the member who matched, or 0 */
};

enum access { ACCESS_NONE, ACCESS_IDS, ACCESS_DETAILS };

static struct sw_str pseudonym_of(struct search *s, enum sw_personal kind, struct sw_str value)
{
    struct sw_buf token = {0};

    sw_pseudonym_of(s->e->registry.key, kind, value, &token);
    return sw_buf_move(&token, &s->arena);
}

static void find_names(struct search *s)
{
    struct sw_buf token = {0};
    struct sw_identity is;

    sw_intern_add(&s->names, s->name);
    for (uint32_t next = 0; sw_directory_next(s->e->directory, &next, &is);) {
        if (is.key.p[0] != SW_PERSONAL_NAME ||
            memchr(is.value.p, s->text.p[s->text.n - 1], is.value.n) == NULL ||
            memmem(is.value.p, is.value.n, s->text.p, s->text.n) == NULL)
            continue;
        sw_buf_clear(&token);
        sw_pseudonym_of_key(is.key.p, is.value, &token);
        sw_intern_add(&s->names, sw_buf_view(&token));
    }
    sw_buf_free(&token);
}

static struct fact fact_named(const struct sw_stream *stream, const char *name)
{
    struct fact fact = {stream, 0};

    if (stream != NULL && sw_stream_field(stream, sw_str(name), &fact.field) == NULL)
        fact.stream = NULL;
    return fact;
}

static void prepare(struct search *s, const struct sw_viewer *v)
{
    const struct sw_schema *schema = s->e->rules->schema;
    uint32_t areas = sw_area_count(s->e);
    char digits[SW_PHONE_SIZE];

    for (size_t i = 0; i < s->text.n; i++)
        s->has_digits |= s->text.p[i] >= '0' && s->text.p[i] <= '9';
    s->name = pseudonym_of(s, SW_PERSONAL_NAME, s->text);
    s->number = pseudonym_of(s, SW_PERSONAL_NUMBER, s->text);
    s->phone = sw_phone_read(s->text, digits) ? pseudonym_of(s, SW_PERSONAL_PHONE, sw_str(digits))
                                              : pseudonym_of(s, SW_PERSONAL_TEXT, s->text);
    if (sw_revealed(s->e, s->phone).n > TAIL_MIN)
        sw_intern_add(&s->phones, s->phone);
    s->head = fact_named(&schema->streams[SW_FACTS], "name");
    s->own_phone = fact_named(&schema->streams[SW_FACTS], "phone");
    s->member_phone = fact_named(schema->persons, "phone");
    if (!s->has_digits)
        find_names(s);
    /* The last element is for households without an area. */
    s->can = SW_ARENA_ARRAY(&s->arena, uint8_t, areas + 1);
    for (uint32_t a = 0; a <= areas; a++) {
        unsigned int can = sw_viewer_permissions_in(s->e, v, a < areas ? a : SW_NONE);

        s->can[a] = (can & SW_PERMISSION_DETAILS) != 0     ? ACCESS_DETAILS
                    : (can & SW_PERMISSION_WORKBENCH) != 0 ? ACCESS_IDS
                                                           : ACCESS_NONE;
    }
    s->match = SW_ARENA_ARRAY(&s->arena, uint8_t, sw_household_count(s->e) + 1);
    s->member = SW_ARENA_ARRAY(&s->arena, uint32_t, sw_household_count(s->e) + 1);
}

static enum access access_to(const struct search *s, uint32_t household)
{
    const struct sw_household *h = &s->e->registry.household[household];

    return h->merged_into != SW_NONE
               ? ACCESS_NONE
               : (enum access)s->can[h->area == SW_NONE ? sw_area_count(s->e) : h->area];
}

static void note(struct search *s, uint32_t household, uint32_t person, enum match match)
{
    if (match <= s->match[household])
        return;
    s->match[household] = (uint8_t)match;
    s->member[household] = person == SW_NONE ? 0 : person + 1;
}

/* Checks whether a string fact of a household or its members has, or once had, a value that
 * `wanted` lists. Only that one field is decoded, because this runs for every household. */
static bool has_fact(const struct search *s, uint32_t household, struct fact fact,
                     const struct sw_intern *wanted)
{
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_cursor c = {.buffer = value};

    if (fact.stream == NULL || wanted->count == 0)
        return false;
    c.stream = fact.stream->id;
    c.need = UINT64_C(1) << fact.field;
    sw_history_open(&s->e->registry.household[household].history, &c);
    while (sw_history_next(fact.stream, &c)) {
        struct sw_str text =
            value[fact.field].kind == SW_KSTRING ? sw_value_text(value[fact.field]) : SW_STR("");

        if (text.n > 0 && sw_intern_find(wanted, text) != SW_NONE)
            return true;
    }
    return false;
}

static enum match match_household(const struct search *s, uint32_t household, enum access access)
{
    struct sw_str id = sw_intern_text(&s->e->registry.household_id, household);
    struct sw_str head;

    if (sw_str_eq(id, s->text))
        return MATCH_WHOLE;
    if (access == ACCESS_DETAILS && s->has_digits &&
        (sw_str_eq(id, s->number) || sw_str_eq(id, s->phone) ||
         has_fact(s, household, s->own_phone, &s->phones) ||
         has_fact(s, household, s->member_phone, &s->phones)))
        return MATCH_WHOLE;
    if (s->text.n >= TAIL_MIN && sw_str_ends(id, s->text))
        return MATCH_PART;
    if (access < ACCESS_DETAILS || !has_fact(s, household, s->head, &s->names))
        return MATCH_NONE;
    head = sw_head_pseudonym(s->e, household);
    if (sw_intern_find(&s->names, head) == SW_NONE)
        return MATCH_NONE; /* a former head has the name */
    return sw_str_eq(head, s->name) ? MATCH_WHOLE : MATCH_PART;
}

static void match_persons(struct search *s)
{
    const struct sw_registry *r = &s->e->registry;
    uint8_t *of_name = SW_ARENA_ARRAY(&s->arena, uint8_t, r->texts.count + 1);
    uint32_t number = sw_intern_find(&r->idno, s->number);

    for (uint32_t i = 0; i < s->names.count; i++) {
        uint32_t text = sw_intern_find(&r->texts, sw_intern_text(&s->names, i));

        /* The first of the names is the whole text. */
        if (text != SW_NONE)
            of_name[text] = i == 0 ? MATCH_WHOLE : MATCH_PART;
    }
    for (uint32_t i = 0; i < r->person_id.count; i++) {
        const struct sw_person *p = &r->person[i];
        enum match match = number != SW_NONE && p->idno == number ? MATCH_WHOLE
                           : p->shown == SW_NONE                  ? MATCH_NONE
                                                                  : (enum match)of_name[p->shown];

        if (match != MATCH_NONE && p->household != SW_NONE &&
            access_to(s, p->household) == ACCESS_DETAILS)
            note(s, p->household, i, match);
    }
}

uint32_t sw_search_households(const struct sw_engine *e, const struct sw_viewer *v,
                              struct sw_str text, struct sw_found *found, uint32_t most)
{
    struct search s = {.e = e, .text = text};
    uint32_t n = 0;

    if (text.n == 0)
        return 0;
    prepare(&s, v);
    for (uint32_t h = 0; h < sw_household_count(e); h++) {
        if (access_to(&s, h) != ACCESS_NONE)
            note(&s, h, SW_NONE, match_household(&s, h, access_to(&s, h)));
    }
    match_persons(&s);
    for (int wanted = MATCH_WHOLE; wanted > MATCH_NONE; wanted--) {
        for (uint32_t h = 0; h < sw_household_count(e); h++) {
            if (s.match[h] == wanted && n++ < most)
                found[n - 1] = (struct sw_found){h, s.member[h] == 0 ? SW_NONE : s.member[h] - 1};
        }
    }
    sw_intern_free(&s.names);
    sw_intern_free(&s.phones);
    sw_arena_free(&s.arena);
    return n;
}
