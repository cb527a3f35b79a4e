/* search.c - finds households by number, name, phone or identity number.
 *
 * The register has only pseudonyms, so a whole value is turned into its pseudonym and compared as
 * such. A part of a name is compared with the directory's values. Only the candidates that the
 * search index gives are examined. A household's index terms are its id, the last four bytes of its
 * id, the pseudonyms of its names and numbers, and each character and pair of characters of its
 * names.
 *
 * A name may be written as our own pages and texts show it: "石桥村二组的王五(家有刘翠花)". If the
 * place or the bracket does not fit, the match is only partial. */
#include "base/text/utf8.h"
#include "core/engine/state/search_index.h"
#include "core/engine/state/state.h"
#include "core/engine/viewer/viewer_cases.h"
#include "core/model/register/members.h"
#include "office/register/register.h"

enum { TAIL_MIN = 4 /* bytes */, FORMS = 2 };

enum match { MATCH_NONE, MATCH_PART, MATCH_WHOLE };
enum access { ACCESS_UNKNOWN, ACCESS_NONE, ACCESS_NAMES, ACCESS_IDS, ACCESS_DETAILS };

/* ---- the values of one fact --------------------------------------------------------------- */

/* Iterates over all values that a string fact of a household, or of its members, has had. */
struct values {
    const struct sw_stream *stream; /* NULL if the fact is not declared */
    uint32_t field;
    struct sw_cursor cursor;
    struct sw_value buffer[SW_FIELDS_MAX];
};

static void open_values(struct values *v, const struct sw_household *h,
                        const struct sw_stream *stream, const char *name)
{
    v->stream = NULL;
    if (stream == NULL || sw_stream_field(stream, sw_str(name), &v->field) == NULL)
        return;
    v->stream = stream;
    v->cursor = (struct sw_cursor){
        .stream = stream->id, .buffer = v->buffer, .need = UINT64_C(1) << v->field};
    sw_history_open(&h->history, &v->cursor);
}

static bool next_value(struct values *v, struct sw_str *out)
{
    while (v->stream != NULL && sw_history_next(v->stream, &v->cursor)) {
        if (v->buffer[v->field].kind == SW_KSTRING) {
            *out = sw_value_text(v->buffer[v->field]);
            return true;
        }
    }
    return false;
}

/* ---- the index ---------------------------------------------------------------------------- */

/* Adds each character of `text`, and each pair of adjacent characters. */
static void add_characters(struct sw_signature *terms, struct sw_str text)
{
    for (size_t previous = 0, start = 0, end = 0; end < text.n; previous = start, start = end) {
        sw_utf8_next(text, &end);
        sw_signature_add(terms, sw_str_sub(text, start, end - start));
        sw_signature_add(terms, sw_str_sub(text, previous, end - previous));
    }
}

static void add_tail(struct sw_signature *terms, struct sw_str id)
{
    sw_signature_add(terms, sw_str_sub(id, id.n > TAIL_MIN ? id.n - TAIL_MIN : 0, TAIL_MIN));
}

static void add_name(const struct sw_engine *e, struct sw_signature *terms, struct sw_str token)
{
    sw_signature_add(terms, token);
    add_characters(terms, sw_revealed(e, token));
}

static void index_household(const struct sw_engine *e, uint32_t household)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_household *h = &r->household[household];
    const struct sw_stream *facts = &e->rules->schema->streams[SW_FACTS];
    struct sw_signature terms = {{0}};
    struct sw_str token;
    struct values v;

    sw_signature_add(&terms, sw_intern_text(&r->household_id, household));
    add_tail(&terms, sw_intern_text(&r->household_id, household));
    for (open_values(&v, h, facts, "name"); next_value(&v, &token);)
        add_name(e, &terms, token);
    for (open_values(&v, h, facts, "phone"); next_value(&v, &token);)
        sw_signature_add(&terms, token);
    for (open_values(&v, h, e->rules->schema->persons, "phone"); next_value(&v, &token);)
        sw_signature_add(&terms, token);
    for (uint32_t p = h->first_person; p != SW_NONE; p = r->person[p].next_in_household) {
        if (r->person[p].shown != SW_NONE)
            add_name(e, &terms, sw_registry_text(r, r->person[p].shown));
        if (r->person[p].idno != SW_NONE)
            sw_signature_add(&terms, sw_intern_text(&r->idno, r->person[p].idno));
    }
    sw_search_index_put(e->search, household, &terms);
}

/* Removes the lowest bit from the set `bits` of a block, and returns its household. Returns SW_NONE
 * if no existing household is left in the set. */
static uint32_t take_household(const struct sw_engine *e, uint32_t block, uint64_t *bits)
{
    uint32_t h = *bits == 0 ? SW_NONE : block * BLOCK_HOUSEHOLDS + (uint32_t)__builtin_ctzll(*bits);

    *bits &= *bits - 1;
    return h < sw_household_count(e) ? h : SW_NONE;
}

uint32_t sw_engine_index_households(const struct sw_engine *e, uint32_t most)
{
    const uint32_t all = sw_household_count(e);

    for (uint32_t block = 0; most > 0 && sw_search_index_count(e->search) < all; block++) {
        uint64_t stale = sw_search_index_stale(e->search, block);

        for (uint32_t h; most > 0 && (h = take_household(e, block, &stale)) != SW_NONE; most--)
            index_household(e, h);
    }
    return all - sw_search_index_count(e->search);
}

/* ---- examining one household -------------------------------------------------------------- */

struct search {
    const struct sw_engine *e;
    const struct sw_viewer *viewer;
    struct sw_str text;
    struct sw_arena arena;
    struct sw_str name, phone, number; /* the pseudonyms that `text` would have as each of these */
    bool has_digits;
    /* `text` as a name, without blanks and the bracket after it; empty if it can only be a number
     */
    struct sw_str words, bracket;
    uint8_t *access; /* an enum access for each area, and last for households without one */
};

static enum access access_to(struct search *s, const struct sw_household *h)
{
    uint8_t *access = &s->access[h->area == SW_NONE ? sw_area_count(s->e) : h->area];

    if (*access == ACCESS_UNKNOWN) {
        unsigned int can = sw_viewer_permissions_in(s->e, s->viewer, h->area);

        *access = (can & SW_PERMISSION_DETAILS) != 0     ? ACCESS_DETAILS
                  : (can & SW_PERMISSION_WORKBENCH) != 0 ? ACCESS_IDS
                                                         : ACCESS_NONE;
    }
    return h->merged_into != SW_NONE ? ACCESS_NONE : (enum access)(*access);
}

/* Checks whether the fact "phone" of the stream has, or once had, the wanted number. */
static bool has_phone(const struct search *s, const struct sw_household *h,
                      const struct sw_stream *stream)
{
    struct sw_str token;
    struct values v;

    for (open_values(&v, h, stream, "phone"); next_value(&v, &token);) {
        if (sw_str_eq(token, s->phone))
            return true;
    }
    return false;
}

/* Removes the end of *words, if it is the name of a place or group, with any "的" after it. */
static bool drop_place(struct sw_str *words, struct sw_str name)
{
    sw_str_drop_end(words, "的");
    if (name.n == 0 || !sw_str_ends(*words, name))
        return false;
    words->n -= name.n;
    return true;
}

/* Checks whether the words before a name are nothing but the household's areas and group. */
static bool fits_place(const struct search *s, uint32_t household, struct sw_str words)
{
    const struct sw_registry *r = &s->e->registry;

    if (words.n > 0)
        drop_place(&words, sw_revealed(s->e, sw_group_pseudonym(s->e, household)));
    for (uint32_t a = r->household[household].area; a != SW_NONE; a = r->area[a].parent)
        drop_place(&words, sw_area_name(r, a));
    return words.n == 0;
}

/* Checks whether the bracket after a name, if any, singles out this household. */
static bool fits_bracket(const struct search *s, uint32_t household)
{
    const struct sw_registry *r = &s->e->registry;
    struct sw_str words = s->bracket;

    if (sw_str_drop_front(&words, "户号"))
        return sw_str_ends(sw_intern_text(&r->household_id, household), words);
    sw_str_drop_front(&words, "家有");
    for (uint32_t p = r->household[household].first_person; p != SW_NONE && words.n > 0;
         p = r->person[p].next_in_household) {
        if (sw_str_eq(sw_revealed(s->e, sw_registry_text(r, r->person[p].shown)), words))
            return true;
    }
    return words.n == 0;
}

static enum match match_name(const struct search *s, uint32_t household, struct sw_str token)
{
    struct sw_str name;

    if (s->words.n == 0 || token.n == 0)
        return MATCH_NONE;
    if (sw_str_eq(token, s->name))
        return MATCH_WHOLE;
    name = sw_revealed(s->e, token);
    if (name.n == 0 || !sw_str_ends(s->words, name))
        return sw_text_has(name, s->words) ? MATCH_PART : MATCH_NONE;
    return fits_place(s, household, sw_str_sub(s->words, 0, s->words.n - name.n)) &&
                   fits_bracket(s, household)
               ? MATCH_WHOLE
               : MATCH_PART;
}

/* Returns the best match in a household. Sets found->person if it is a member's and no other match
 * is as good. */
static enum match examine(struct search *s, struct sw_found *found)
{
    const struct sw_registry *r = &s->e->registry;
    const struct sw_schema *schema = s->e->rules->schema;
    const struct sw_household *h = &r->household[found->household];
    const struct sw_str id = sw_intern_text(&r->household_id, found->household);
    const enum access access = access_to(s, h);
    enum match best = sw_str_eq(id, s->text)                              ? MATCH_WHOLE
                      : s->text.n >= TAIL_MIN && sw_str_ends(id, s->text) ? MATCH_PART
                                                                          : MATCH_NONE;
    enum match match;

    if (sw_str_eq(sw_household_number(r, found->household), s->text))
        best = MATCH_WHOLE;
    if (access == ACCESS_NONE || access == ACCESS_IDS)
        return access == ACCESS_IDS ? best : MATCH_NONE;
    if (access == ACCESS_NAMES)
        best = MATCH_NONE;
    else if (s->has_digits &&
             (sw_str_eq(id, s->number) || sw_str_eq(id, s->phone) ||
              has_phone(s, h, &schema->streams[SW_FACTS]) || has_phone(s, h, schema->persons)))
        return MATCH_WHOLE;
    match = match_name(s, found->household, sw_head_pseudonym(s->e, found->household));
    best = match > best ? match : best;
    for (uint32_t i = h->first_person; i != SW_NONE; i = r->person[i].next_in_household) {
        const struct sw_person *p = &r->person[i];

        match = access == ACCESS_DETAILS && p->idno != SW_NONE &&
                        sw_str_eq(sw_intern_text(&r->idno, p->idno), s->number)
                    ? MATCH_WHOLE
                    : match_name(s, found->household, sw_registry_text(r, p->shown));
        if (match > best) {
            best = match;
            found->person = i;
        }
    }
    return best;
}

/* ---- searching ---------------------------------------------------------------------------- */

static struct sw_str pseudonym_of(struct search *s, enum sw_personal kind, struct sw_str value)
{
    struct sw_buf token = {0};

    sw_pseudonym_of(s->e->registry.key, kind, value, &token);
    return sw_buf_move(&token, &s->arena);
}

/* Sets s->words and s->bracket. A blank stays only between Latin letters. */
static void read_name(struct search *s)
{
    struct sw_buf kept = {0}, bracket = {0};
    struct sw_buf *out = &kept;
    bool is_latin = true;

    for (size_t start = 0, end = 0; end < s->text.n; start = end) {
        const int32_t c = sw_utf8_next(s->text, &end);

        is_latin &= c < 0x80;
        if (c == '(' || c == U'（')
            out = &bracket;
        else if (c != ')' && c != U'）' && c != U'　' && (c != ' ' || is_latin))
            sw_buf_str(out, sw_str_sub(s->text, start, end - start));
    }
    s->words = sw_buf_move(&kept, &s->arena);
    s->bracket = sw_buf_move(&bracket, &s->arena);
    if (is_latin && s->has_digits)
        s->words = SW_STR("");
}

static void prepare(struct search *s)
{
    char digits[SW_PHONE_SIZE];

    for (size_t i = 0; i < s->text.n; i++)
        s->has_digits |= s->text.p[i] >= '0' && s->text.p[i] <= '9';
    read_name(s);
    s->name = pseudonym_of(s, SW_PERSONAL_NAME, s->text);
    s->number = pseudonym_of(s, SW_PERSONAL_NUMBER, s->text);
    s->phone = sw_phone_read(s->text, digits) ? pseudonym_of(s, SW_PERSONAL_PHONE, sw_str(digits))
                                              : pseudonym_of(s, SW_PERSONAL_TEXT, s->text);
    s->access = SW_ARENA_ARRAY(&s->arena, uint8_t, sw_area_count(s->e) + 1);
}

/* Stores alternative sets of search terms in `wanted`, and returns their number. A household is a
 * candidate for this kind of match if it has all terms of any one set. */
static size_t list_terms(const struct search *s, enum match kind, struct sw_signature wanted[FORMS])
{
    size_t n = 0;

    if (kind == MATCH_PART) {
        add_tail(&wanted[n++], s->text);
    } else if (s->words.n > 0) {
        sw_signature_add(&wanted[n++], s->name);
    } else {
        sw_signature_add(&wanted[n++], s->phone);
        sw_signature_add(&wanted[n++], s->number);
    }
    /* Whether the words are a part of a name or end with one, it has their last two characters. */
    if (sw_utf8_length(s->words) >= (kind == MATCH_PART ? 1 : 2))
        add_characters(&wanted[n++], sw_utf8_suffix(s->words, 2));
    return n;
}

/* Runs a prepared search, and frees it. */
static uint32_t run(struct search *s, struct sw_found *found, uint32_t most)
{
    /* A whole id is looked up in the register. As an index term, a text such as 张 would make a
     * candidate of every household with that character in a name. */
    const struct sw_engine *e = s->e;
    const uint32_t by_id = sw_registry_household(&e->registry, s->text);
    uint32_t n = 0;

    for (enum match kind = MATCH_WHOLE; kind > MATCH_NONE && s->text.n > 0; kind--) {
        struct sw_signature wanted[FORMS] = {{{0}}};
        size_t n_wanted = list_terms(s, kind, wanted);

        for (uint32_t block = 0; n < most && block * BLOCK_HOUSEHOLDS < sw_household_count(e);
             block++) {
            uint64_t candidates = (uint64_t)(by_id / BLOCK_HOUSEHOLDS == block)
                                  << by_id % BLOCK_HOUSEHOLDS;

            for (size_t i = 0; i < n_wanted; i++)
                candidates |= sw_search_index_candidates(e->search, block, &wanted[i]);
            for (uint32_t h; n < most && (h = take_household(e, block, &candidates)) != SW_NONE;) {
                found[n] = (struct sw_found){h, SW_NONE, kind == MATCH_PART};
                n += examine(s, &found[n]) == kind;
            }
        }
    }
    sw_arena_free(&s->arena);
    return n;
}

uint32_t sw_search_households(const struct sw_engine *e, const struct sw_viewer *v,
                              struct sw_str text, struct sw_found *found, uint32_t most)
{
    struct search s = {.e = e, .viewer = v, .text = text};

    prepare(&s);
    return run(&s, found, most);
}

uint32_t sw_search_names(const struct sw_engine *e, const bool *areas, struct sw_str text,
                         struct sw_found *found, uint32_t most)
{
    struct search s = {.e = e, .text = text};

    prepare(&s);
    for (uint32_t a = 0; a <= sw_area_count(e); a++)
        s.access[a] = areas[a] ? ACCESS_NAMES : ACCESS_NONE;
    return run(&s, found, most);
}
