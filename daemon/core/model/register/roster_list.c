/* roster_list.c - finds the place and the people that a row of a duty roster means.
 *
 * A roster often gives only names, and its phone may be that of the duty room. A name therefore
 * suffices if one member of staff has it, or one in the roster's area. A phone tells namesakes
 * apart, but a roster never changes one. */
#include "base/text/i18n.h"
#include "core/model/register/former.h"
#include "core/model/register/roster.h"
#include "references_internal.h"

/* ---- the place ---------------------------------------------------------------------------- */

/* Returns a copy of a text with blanks in the place of a phrase. */
static struct sw_str without(struct sw_arena *arena, struct sw_str text, struct sw_str phrase)
{
    char *copy = memcpy(sw_arena_alloc(arena, text.n + 1), text.p, text.n), *at;

    while (phrase.n > 0 && (at = memmem(copy, text.n, phrase.p, phrase.n)) != NULL)
        memset(at, '\n', phrase.n);
    return (struct sw_str){copy, text.n};
}

/* Returns a township's name without its ending, unless a single character would remain. */
static struct sw_str bare_name(struct sw_str name)
{
    static const char *const ends[] = {"办事处", "街道", "镇", "乡", "苏木"};
    struct sw_str bare = name;

    for (size_t i = 0; i < SW_COUNTOF(ends); i++)
        sw_str_drop_end(&bare, ends[i]);
    return bare.n >= strlen("大溪") ? bare : name;
}

/* Returns the township of whose name a caption includes most, or SW_NONE. */
static uint32_t township_in(struct rewrite *w, struct sw_str caption)
{
    const struct sw_registry *r = w->r;
    /* A township may be called like its county, or like a part of these words. */
    const struct sw_str rest =
        without(w->arena, without(w->arena, caption, SW_STR("乡村振兴")), SW_STR("新建表格"));
    uint32_t found = SW_NONE;
    size_t longest = 0;

    for (uint32_t a = 0; a < r->area_code.count; a++) {
        struct sw_str name, text;

        if (!sw_area_has_roster(r, a) || r->area[a].parent == SW_NONE)
            continue;
        name = sw_area_name(r, a);
        text = without(w->arena, rest, sw_area_name(r, r->area[a].parent));
        if (!sw_text_has(text, name))
            name = bare_name(name);
        if (name.n > longest && sw_text_has(text, name)) {
            found = a;
            longest = name.n;
        }
    }
    return found;
}

/* Checks whether a caption speaks of the county, and of no township in it. */
static bool names_county(struct rewrite *w, struct sw_str caption, uint32_t county)
{
    const struct sw_str name = sw_area_name(w->r, county);
    const struct sw_str rest = without(w->arena, without(w->arena, caption, name), SW_STR("乡村"));

    return (sw_text_has(caption, name) || sw_str_has(rest, "县") || sw_str_has(rest, "county")) &&
           !sw_str_has(rest, "镇") && !sw_str_has(rest, "乡") && !sw_str_has(rest, "街道");
}

/* Checks whether some of the roster's people hold a post of the county, and none works only
 * elsewhere. Those without any post or household say nothing, since the roster may have added them.
 */
static bool has_county_people(struct rewrite *w, uint32_t county)
{
    enum { IS_LISTED = 1, WORKS = 2, IS_OF_COUNTY = 4 };
    const struct sw_registry *r = w->r;
    uint8_t *mark = SW_ARENA_ARRAY(w->arena, uint8_t, r->cadre_id.count + 1);
    bool has_one = false;

    for (const struct sw_json *p = sw_json_first(w->listed, "everybody"); p != NULL; p = p->next) {
        const uint32_t name = sw_intern_find(&r->texts, sw_json_text(p, SW_STAFF_NAME_KEY));

        for (uint32_t c = 0; name != SW_NONE && c < r->cadre_id.count; c++)
            mark[c] |= r->cadre[c].name == name && !r->cadre[c].is_retracted ? IS_LISTED : 0;
    }
    for (uint32_t i = 0; i < r->assignments; i++) {
        const struct sw_assignment *a = &r->assignment[i];
        const uint32_t holder = a->ended ? SW_NONE : sw_assignment_holder(r, a);

        if (holder != SW_NONE)
            mark[holder] |= WORKS | (a->of_area && a->subject == county ? IS_OF_COUNTY : 0);
    }
    for (uint32_t c = 0; c < r->cadre_id.count; c++) {
        if (mark[c] == (IS_LISTED | WORKS))
            return false;
        has_one |= mark[c] == (IS_LISTED | WORKS | IS_OF_COUNTY);
    }
    return has_one;
}

/* Returns the area of the roster, or SW_NONE with *w->err. A row has a caption only if it names no
 * place itself. */
static uint32_t find_area(struct rewrite *w)
{
    const struct sw_str caption = sw_json_text(w->listed, "caption");
    uint32_t area = caption.n == 0 ? SW_NONE : township_in(w, caption);
    struct sw_str code;

    if (area != SW_NONE)
        return area;
    if (!sw_rewrite_subject(w, SW_STR(""), w->in->whole, &code))
        return SW_NONE;
    area = sw_registry_area(w->r, code);
    if (area == SW_NONE || caption.n == 0 || names_county(w, caption, area) ||
        has_county_people(w, area))
        return area;
    sw_fail(w->err, SW_ENOTFOUND,
            _("the roster does not say whose it is; write the township's name, or 县级, in its "
              "title or in a column 乡镇"));
    return SW_NONE;
}

/* ---- people ------------------------------------------------------------------------------- */

static uint32_t text_of(const struct sw_registry *r, const struct sw_json *person, const char *key)
{
    return sw_intern_find(&r->texts, sw_json_text(person, key));
}

static bool has_free_phone(const struct sw_registry *r, const struct sw_json *person)
{
    const struct sw_str phone = sw_json_text(person, "phone");

    return phone.n > 0 && sw_registry_phone(r, phone) == SW_NONE;
}

bool sw_is_newcomer(const struct sw_registry *r, const struct sw_json *person)
{
    const uint32_t name = text_of(r, person, SW_STAFF_NAME_KEY);

    for (uint32_t c = 0; name != SW_NONE && c < r->cadre_id.count; c++) {
        if (r->cadre[c].name == name && (!r->cadre[c].is_retracted || r->cadre[c].is_removed))
            return false;
    }
    return has_free_phone(r, person);
}

/* Checks whether the cadre has a post of the area, or has been on its roster. */
static bool belongs_to(const struct sw_registry *r, uint32_t cadre, uint32_t area)
{
    for (uint32_t i = r->area[area].assignment; i != SW_NONE; i = r->assignment[i].older) {
        if (!r->assignment[i].ended && sw_assignment_holder(r, &r->assignment[i]) == cadre)
            return true;
    }
    for (uint32_t i = r->area[area].shift; i != SW_NONE; i = r->shift[i].older) {
        if (!r->shift[i].ended && sw_crew_find(&r->shift[i].crew, cadre) != SW_NONE)
            return true;
    }
    return false;
}

/* The members of staff who have a name. */
struct namesakes {
    uint32_t by_phone;       /* the one who has or had the roster's phone, or SW_NONE */
    uint32_t any, n;         /* one of them, and their number */
    uint32_t local, n_local; /* the same for those who belong to the area, if there are several */
};

static struct namesakes find_namesakes(const struct sw_registry *r, const struct sw_json *person,
                                       uint32_t area)
{
    const uint32_t name = text_of(r, person, SW_STAFF_NAME_KEY);
    const uint32_t phone = text_of(r, person, "phone");
    struct namesakes all = {.by_phone = SW_NONE};

    for (uint32_t c = 0; name != SW_NONE && c < r->cadre_id.count; c++) {
        if (r->cadre[c].is_retracted ||
            (r->cadre[c].name != name && sw_former_find(r, c, SW_FORMER_NAME, name) == NULL))
            continue;
        if (r->cadre[c].phone == phone ||
            (all.by_phone == SW_NONE && sw_former_find(r, c, SW_FORMER_PHONE, phone) != NULL))
            all.by_phone = c;
        all.any = c;
        all.n++;
        if (belongs_to(r, c, area)) {
            all.local = c;
            all.n_local++;
        }
    }
    return all;
}

/* Returns the id of a person on the area's roster, or an empty text with *w->err. */
static struct sw_str find_person(struct rewrite *w, const struct sw_json *person, uint32_t area)
{
    const struct sw_registry *r = w->r;
    const struct sw_str name = sw_json_text(person, SW_STAFF_NAME_KEY);
    const struct namesakes all = find_namesakes(r, person, area);

    if (all.by_phone != SW_NONE)
        return sw_intern_text(&r->cadre_id, all.by_phone);
    /* A row is tried before its first events have registered its newcomers. */
    if (sw_is_newcomer(r, person) && !sw_json_is_true(person, "is_of_other_row"))
        return sw_id_of_phone(w, sw_json_text(person, "phone"));
    if (all.n == 0)
        sw_fail(w->err, SW_ENOTFOUND,
                _("%.*s is not on the staff; give this person's own mobile number, or add them on "
                  "the staff page"),
                SW_STR_ARG(name));
    else if (has_free_phone(r, person))
        sw_fail(
            w->err, SW_ENOTFOUND,
            _("%.*s is on the staff with another number; change it, or add the namesake, on the "
              "staff page"),
            SW_STR_ARG(name));
    else if (all.n == 1 || all.n_local == 1)
        return sw_intern_text(&r->cadre_id, all.n == 1 ? all.any : all.local);
    else
        sw_fail(w->err, SW_ENOTFOUND,
                _("several members of staff are called %.*s; give the mobile number"),
                SW_STR_ARG(name));
    return SW_STR("");
}

/* Sets the field with the shift's leaders or its other people. Another row answers for its own. */
static bool fill_people(struct rewrite *w, uint32_t area, bool of_leaders, struct sw_intern *seen)
{
    struct sw_str ids = SW_STR("");

    for (const struct sw_json *p = sw_json_first(w->listed, "crew"); p != NULL; p = p->next) {
        const uint32_t known = seen->count;
        struct sw_str id;

        if (sw_json_is_true(p, "is_leader") != of_leaders)
            continue;
        id = find_person(w, p, area);
        if (id.n == 0 && !sw_json_is_true(p, "is_of_other_row"))
            return false;
        if (id.n > 0 && sw_intern_add(seen, id) >= known)
            ids =
                sw_arena_printf(w->arena, "%s%s%.*s", ids.p, ids.n > 0 ? "," : "", SW_STR_ARG(id));
    }
    if (ids.n > 0)
        sw_rewrite_set(w, of_leaders ? "leaders" : "cadres", ids);
    return true;
}

bool sw_resolve_shift(struct rewrite *w)
{
    const uint32_t area = find_area(w);
    const struct sw_str key =
        sw_arena_printf(w->arena, "%u %.*s %.*s", area, SW_STR_ARG(sw_json_text(w->data, "from")),
                        SW_STR_ARG(sw_json_text(w->data, "until")));
    struct sw_intern seen = {.key = w->r->key};
    char id[SW_MATCH_SIZE];
    bool is_found;

    if (area == SW_NONE)
        return false;
    /* The same period of a later roster has the same id, and so is compared with this one. */
    sw_match_id_format(sw_siphash(w->r->key, key.p, key.n) & SW_KEY_MASK, id);
    w->id = sw_arena_str(w->arena, sw_str(id));
    sw_rewrite_set(w, "area", sw_area_code(w->r, area));
    is_found = fill_people(w, area, false, &seen) && fill_people(w, area, true, &seen);
    sw_intern_free(&seen);
    return is_found;
}
