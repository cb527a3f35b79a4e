/* registry.c - creation of the registry, event keys and lookups. Changes are applied in
 * registry_apply.c. */
#include "base/text/i18n.h"
#include "base/text/utf8.h"
#include "core/model/register/members.h"
#include <shouwang/base/mem.h>
#include <shouwang/model/registry.h>
#include <stdlib.h>

#define KEYED_ID "row~" /* the beginning of an id from sw_event_keyed_id() */

void sw_registry_init(struct sw_registry *r, struct sw_hash_key key)
{
    struct sw_intern *tables[] = {
        &r->household_id, &r->person_id,     &r->area_code,  &r->cadre_id, &r->team_id,
        &r->texts,        &r->assignment_id, &r->absence_id, &r->shift_id, &r->idno};

    *r = (struct sw_registry){.key = key, .keys = SW_HISTORY_NONE};
    for (size_t i = 0; i < SW_COUNTOF(tables); i++)
        sw_intern_init(tables[i], key);
}

void sw_registry_free(struct sw_registry *r)
{
    for (uint32_t h = 0; h < r->household_id.count && r->household != NULL; h++)
        sw_history_free(&r->household[h].history);
    for (uint32_t a = 0; a < r->area_code.count && r->area != NULL; a++)
        sw_history_free(&r->area[a].history);
    sw_history_free(&r->keys);
    sw_history_free(&r->erased);
    sw_intern_free(&r->household_id);
    sw_intern_free(&r->person_id);
    sw_intern_free(&r->area_code);
    sw_intern_free(&r->cadre_id);
    sw_intern_free(&r->team_id);
    sw_intern_free(&r->assignment_id);
    sw_intern_free(&r->absence_id);
    sw_intern_free(&r->shift_id);
    sw_intern_free(&r->texts);
    sw_intern_free(&r->idno);
    free(r->household);
    free(r->person);
    free(r->area);
    free(r->cadre);
    free(r->team);
    free(r->assignment);
    free(r->current_assignment);
    free(r->absence);
    free(r->current_absence);
    free(r->shift);
    free(r->current_shift);
    free(r->former);
    free(r->cadre_of_phone);
    free(r->person_of_idno);
    free(r->former_holder);
    free(r->full_list);
    free(r->followed.at);
    free(r->match);
    *r = (struct sw_registry){0};
}

/* Returns the number with which an event's key is hidden in a keyed id. It differs from source to
 * source, so that no feed can write the id of another feed's event. */
static uint64_t mask_of(const struct sw_registry *r, struct sw_str source)
{
    return sw_siphash(r->key, source.p, source.n) & SW_KEY_MASK;
}

void sw_event_keyed_id(const struct sw_registry *r, struct sw_str source, uint64_t key,
                       struct sw_buf *out)
{
    char letters[SW_MATCH_SIZE];

    sw_match_id_format(key ^ mask_of(r, source), letters);
    sw_buf_cstr(out, KEYED_ID);
    sw_buf_cstr(out, letters);
}

uint64_t sw_event_key(const struct sw_registry *r, struct sw_str source, struct sw_str id)
{
    struct sw_str letters = id;
    const size_t n = source.n + 1 + id.n;
    unsigned char small[1024];
    unsigned char *text;
    uint64_t key;

    if (sw_str_drop_front(&letters, KEYED_ID) && sw_match_id_parse(letters, &key))
        return key == mask_of(r, source) ? 1 : key ^ mask_of(r, source);
    text = n <= sizeof(small) ? small : sw_malloc(n);
    memcpy(text, source.p, source.n);
    text[source.n] = '\0'; /* a separator, so that ("a", "bc") and ("ab", "c") differ */
    if (id.n > 0)          /* id.p may be NULL if the id is empty */
        memcpy(text + source.n + 1, id.p, id.n);
    key = sw_siphash(r->key, text, n) & SW_KEY_MASK;
    if (text != small)
        free(text);
    return key == 0 ? 1 : key;
}

uint32_t sw_event_content(const struct sw_registry *r, const struct sw_envelope *in)
{
    const uint64_t all[] = {
        sw_siphash(r->key, in->type.p, in->type.n),
        sw_siphash(r->key, in->subject.p, in->subject.n),
        sw_siphash(r->key, in->reverses.p, in->reverses.n),
        sw_json_digest(r->key, in->data),
    };

    return (uint32_t)sw_siphash(r->key, all, sizeof(all)) | 1;
}

enum sw_refusal sw_event_reused(const struct sw_envelope *in, struct sw_err *err)
{
    struct sw_str id = sw_utf8_cut(in->id, 64);

    sw_fail(err, SW_EINVALID,
            _("id %.*s came before and said something else: a correction has an id of its own and "
              "names this one in reverses"),
            SW_STR_ARG(id));
    return SW_REFUSED_REUSED_ID;
}

uint32_t sw_registry_household(const struct sw_registry *r, struct sw_str id)
{
    uint32_t h = sw_intern_find(&r->household_id, id);

    while (h != SW_NONE && r->household[h].merged_into != SW_NONE) {
        if (r->household[h].merged_into == h) /* a released alias (local.c), or a placeholder */
            return r->household[h].alias == h ? SW_NONE : h;
        h = r->household[h].merged_into;
    }
    return h;
}

uint32_t sw_registry_person(const struct sw_registry *r, struct sw_str id)
{
    const uint32_t person = sw_intern_find(&r->person_id, id);

    return person != SW_NONE && r->unregistered > 0 && r->person[person].is_unregistered ? SW_NONE
                                                                                         : person;
}

uint32_t sw_registry_area(const struct sw_registry *r, struct sw_str code)
{
    uint32_t n = sw_intern_find(&r->area_code, code);

    return n == SW_NONE ? SW_NONE : r->area[n].is;
}

uint32_t sw_registry_idno(const struct sw_registry *r, struct sw_str token, uint32_t *n)
{
    uint32_t idno = sw_intern_find(&r->idno, token);
    uint32_t first = idno == SW_NONE ? SW_NONE : r->person_of_idno[idno];
    uint32_t current = 0;
    uint32_t found = first;

    *n = 0;
    for (uint32_t p = first; p != SW_NONE; p = r->person[p].next_same_idno) {
        ++*n;
        if (r->person[p].standing.ended == SW_END_NONE &&
            r->household[r->person[p].household].standing.ended == SW_END_NONE) {
            current++;
            found = p;
        }
    }
    *n = current > 0 ? current : *n;
    return *n == 1 ? found : SW_NONE;
}

struct sw_str sw_registry_text(const struct sw_registry *r, uint32_t text)
{
    return text == SW_NONE ? (struct sw_str){NULL, 0} : sw_intern_text(&r->texts, text);
}

struct sw_str sw_area_name(const struct sw_registry *r, uint32_t area)
{
    if (area == SW_NONE)
        return (struct sw_str){NULL, 0};
    if (r->area[r->area[area].shown].name == SW_NONE)
        return sw_area_code(r, area);
    return sw_registry_text(r, r->area[r->area[area].shown].name);
}

struct sw_str sw_area_code(const struct sw_registry *r, uint32_t area)
{
    return area == SW_NONE ? (struct sw_str){NULL, 0}
                           : sw_intern_text(&r->area_code, r->area[area].shown);
}

static bool is_code(const struct sw_registry *r, uint32_t entry, struct sw_str text)
{
    return sw_str_eq(text, sw_intern_text(&r->area_code, entry)) ||
           (r->area[entry].name != SW_NONE &&
            sw_str_eq(text, sw_registry_text(r, r->area[entry].name)));
}

bool sw_area_is_called(const struct sw_registry *r, uint32_t area, struct sw_str code_or_name)
{
    for (uint32_t a = area; a != SW_NONE; a = r->area[a].next_code) {
        if (is_code(r, a, code_or_name))
            return true;
    }
    return false;
}

bool sw_area_within(const struct sw_registry *r, uint32_t area, uint32_t of)
{
    while (area != SW_NONE && area != of)
        area = r->area[area].parent;
    return area == of;
}

uint32_t sw_area_county(const struct sw_registry *r, uint32_t area)
{
    while (area != SW_NONE && r->area[area].parent != SW_NONE)
        area = r->area[area].parent;
    return area;
}

uint32_t sw_area_next_any(const struct sw_registry *r, uint32_t area, uint32_t household)
{
    uint32_t a = household == SW_NONE ? area : r->household[household].area;
    uint32_t next =
        household == SW_NONE ? r->area[a].first_household : r->household[household].next_in_area;

    while (next == SW_NONE) {
        if (r->area[a].first_child != SW_NONE) {
            a = r->area[a].first_child;
        } else {
            while (a != area && r->area[a].next_sibling == SW_NONE)
                a = r->area[a].parent;
            if (a == area)
                return SW_NONE;
            a = r->area[a].next_sibling;
        }
        next = r->area[a].first_household;
    }
    return next;
}

uint32_t sw_area_next(const struct sw_registry *r, uint32_t area, uint32_t household)
{
    do
        household = sw_area_next_any(r, area, household);
    while (household != SW_NONE && sw_household_has_ended(&r->household[household]));
    return household;
}

uint32_t sw_assigned_next(const struct sw_registry *r, sw_day day, uint32_t *from)
{
    while (*from != SW_NONE) {
        const struct sw_assignment *a = &r->assignment[*from];

        *from = a->older;
        if (sw_assignment_in_force(a, day))
            return a->who;
    }
    return SW_NONE;
}

const struct sw_absence *sw_cadre_absence(const struct sw_registry *r, uint32_t cadre, sw_day day)
{
    for (uint32_t n = r->cadre[cadre].absence; n != SW_NONE; n = r->absence[n].older) {
        const struct sw_absence *a = &r->absence[n];

        if (a->ended == 0 && a->from <= day && day <= a->until)
            return a;
    }
    return NULL;
}

bool sw_phone_read(struct sw_str s, char out[SW_PHONE_SIZE])
{
    char digits[16];
    size_t n = 0;
    size_t skip;

    for (size_t i = 0; i < s.n; i++) {
        char c = s.p[i];

        if (c == ' ' || c == '-' || (c == '+' && i == 0))
            continue;
        if (c < '0' || c > '9' || n == sizeof(digits))
            return false;
        digits[n++] = c;
    }
    skip = n == 15 && memcmp(digits, "0086", 4) == 0 ? 4
           : n == 13 && memcmp(digits, "86", 2) == 0 ? 2
                                                     : 0;
    if (n - skip != 11 || digits[skip] != '1')
        return false;
    memcpy(out, digits + skip, 11);
    out[11] = '\0';
    return true;
}

uint32_t sw_registry_phone(const struct sw_registry *r, struct sw_str phone)
{
    uint32_t text = sw_intern_find(&r->texts, phone);

    return text == SW_NONE || text >= r->phones ? SW_NONE : r->cadre_of_phone[text];
}
