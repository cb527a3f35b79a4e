/* viewer.c - identifies a user from today's register, and finds that user's permissions. */
#include "core/engine/cases/asking.h"
#include "core/engine/notify/tracking/tracking.h"
#include "core/engine/review.h"
#include "core/engine/state/signature.h"
#include "core/engine/submissions/applications.h"
#include "core/engine/viewer/viewer_cases.h"

/* Returns whether the web user `v` is this cadre or stands in for that cadre today. The first such
 * match sets v->id. This matters for a shared office phone, which stays registered to cadres who
 * have left. */
static bool works_for(const struct sw_engine *e, struct sw_viewer *v, uint32_t cadre)
{
    uint32_t who = sw_viewer_is(e, v, cadre) ? cadre : sw_stands_in(e, cadre);

    if (sw_viewer_is(e, v, who) && v->id.n == 0)
        v->id = sw_cadre_id(e, who);
    return sw_viewer_is(e, v, who);
}

static bool has_role(const struct sw_engine *e, struct sw_viewer *v, uint32_t area, uint8_t role)
{
    struct sw_search s = sw_search_for(e, AREA_BIT | area, role);

    while (sw_search_next(e, &s) && s.area == area) {
        if (works_for(e, v, s.cadre))
            return true;
    }
    return false;
}

/* Collects the areas in which the web user `v` has a role, with the permissions in each. Returns
 * the user's highest role, or NULL if there is none. */
static const struct sw_role *find_places(const struct sw_engine *e, struct sw_viewer *v)
{
    const struct sw_role *highest = NULL;

    for (uint32_t a = 0; a < sw_area_count(e) && v->n_places < SW_VIEWER_PLACES; a++) {
        unsigned int can = 0;

        if (e->registry.area[a].assignment == SW_NONE)
            continue;
        for (size_t i = 0; i < e->rules->routing.n_roles; i++) {
            const struct sw_role *role = &e->rules->routing.role[i];

            if (!has_role(e, v, a, (uint8_t)i))
                continue;
            can |= role->permissions;
            if (highest == NULL || role->of > highest->of)
                highest = role;
        }
        v->permissions |= can;
        v->place[v->n_places].area = a;
        v->place[v->n_places].permissions = can;
        v->n_places += can != 0;
    }
    return highest;
}

static bool has_households(const struct sw_engine *e, struct sw_viewer *v)
{
    for (uint32_t i = 0; i < e->registry.assignments; i++) {
        const struct sw_assignment *a = &e->registry.assignment[i];

        if (!a->of_area && sw_assignment_in_force(a, e->today) && works_for(e, v, a->who))
            return true;
    }
    return false;
}

/* Checks whether the web user `v` has lately been on duty anywhere. If so, sets v->id. */
static bool has_duty(const struct sw_engine *e, struct sw_viewer *v)
{
    for (uint32_t i = sw_number_cadre(e, v->number); i != SW_NONE;
         i = e->registry.cadre[i].next_same_phone) {
        for (uint32_t a = 0; a < sw_area_count(e); a++) {
            if (sw_is_lately_on_duty(e, a, i))
                return works_for(e, v, i);
        }
    }
    return false;
}

/* Returns the pseudonym of a typed mobile number, or `typed` itself if it is not a mobile
 * number. */
static struct sw_str phone_pseudonym(const struct sw_registry *r, struct sw_str typed,
                                     struct sw_arena *arena)
{
    char digits[SW_PHONE_SIZE];
    struct sw_buf token = {0};

    if (!sw_phone_read(typed, digits))
        return typed;
    sw_pseudonym_of(r->key, SW_PERSONAL_PHONE, sw_str(digits), &token);
    return sw_buf_move(&token, arena);
}

bool sw_viewer_find(const struct sw_engine *e, struct sw_str who, sw_time now,
                    struct sw_arena *arena, struct sw_viewer *out)
{
    const struct sw_registry *r = &e->registry;
    uint32_t first = sw_intern_find(&r->cadre_id, who);
    struct sw_str phone = first == SW_NONE ? phone_pseudonym(r, who, arena)
                                           : sw_registry_text(r, r->cadre[first].phone);
    const struct sw_role *role;
    bool has_work;

    *out = (struct sw_viewer){.now = now};
    first = sw_registry_phone(r, phone);
    if (first == SW_NONE)
        return false;
    out->number = r->cadre[first].phone;
    role = find_places(e, out);
    has_work = role != NULL || has_households(e, out) || has_duty(e, out);
    out->id = sw_arena_str(arena, has_work ? out->id : sw_intern_text(&r->cadre_id, first));
    out->name = sw_arena_str(arena, sw_cadre_name(e, out->id));
    out->phone = sw_arena_str(arena, sw_revealed(e, sw_registry_text(r, out->number)));
    out->role = role == NULL ? SW_STR("") : sw_arena_str(arena, role->label);
    return has_work;
}

bool sw_viewer_screen(const struct sw_engine *e, struct sw_str area, sw_time now,
                      struct sw_viewer *out)
{
    *out = (struct sw_viewer){
        .place = {{sw_registry_area(&e->registry, area), SW_PERMISSION_WORKBENCH}},
        .n_places = 1,
        .now = now};
    return out->place[0].area != SW_NONE;
}

void sw_viewer_administrator(const struct sw_engine *e, sw_time now, struct sw_viewer *out)
{
    *out = (struct sw_viewer){.id = SW_STR("shouwang"),
                              .name = SW_STR("shouwang"),
                              .phone = SW_STR(""),
                              .role = SW_STR(""),
                              .number = SW_NONE,
                              .permissions = SW_PERMISSION_ALL,
                              .now = now};
    for (uint32_t a = 0; a < sw_area_count(e) && out->n_places < SW_VIEWER_PLACES; a++) {
        out->place[out->n_places].area = a;
        out->place[out->n_places].permissions = SW_PERMISSION_ALL;
        out->n_places += e->registry.area[a].parent == SW_NONE && e->registry.area[a].is == a;
    }
}

/* ---- permissions -------------------------------------------------------------------------- */

unsigned int sw_viewer_permissions_in(const struct sw_engine *e, const struct sw_viewer *v,
                                      uint32_t area)
{
    /* Only an administrator has permissions before the first area is registered. */
    unsigned int can = sw_area_count(e) == 0 ? v->permissions : 0;

    for (size_t i = 0; i < v->n_places; i++) {
        if (area == SW_NONE ? e->registry.area[v->place[i].area].parent == SW_NONE
                            : sw_area_within(&e->registry, area, v->place[i].area))
            can |= v->place[i].permissions;
    }
    return can;
}

static uint32_t area_of_subject(const struct sw_engine *e, struct sw_str id)
{
    uint32_t subject = SW_NONE;
    struct sw_str kind;
    int64_t n = 0;

    sw_str_split(&id, '/', &kind);
    sw_str_int(id, &n);
    if (sw_str_is(kind, "area"))
        return sw_registry_area(&e->registry, id);
    if (sw_str_is(kind, "household"))
        subject = sw_registry_household(&e->registry, id);
    if (sw_str_is(kind, "case") && sw_case_find(e, n) != SW_NONE)
        subject = sw_case_at(e, sw_case_find(e, n))->subject;
    if (sw_str_is(kind, "application") && sw_application_find(e, n) != NULL)
        return sw_application_area(e, sw_application_find(e, n));
    return subject == SW_NONE ? SW_NONE : sw_place_of(e, subject);
}

unsigned int sw_viewer_permissions(const struct sw_engine *e, const struct sw_viewer *v,
                                   struct sw_str subject)
{
    return sw_viewer_permissions_in(e, v, area_of_subject(e, subject));
}

uint32_t sw_viewer_asked(const struct sw_engine *e, const struct sw_viewer *v,
                         const struct sw_case *c)
{
    for (size_t i = 0; i < ASKED_MAX; i++) {
        if (sw_viewer_is(e, v, c->vote[i].cadre))
            return c->vote[i].cadre;
    }
    return SW_NONE;
}

const struct sw_notice *sw_viewer_notice(const struct sw_engine *e, const struct sw_viewer *v,
                                         const struct sw_case *c)
{
    for (uint32_t i = c->notices; i != SW_NONE; i = sw_notice_get(e, i)->next) {
        if (sw_viewer_is(e, v, sw_notice_get(e, i)->to))
            return sw_notice_get(e, i);
    }
    return NULL;
}

enum sw_visibility sw_viewer_visibility(const struct sw_engine *e, const struct sw_viewer *v,
                                        int64_t number, struct sw_str *as)
{
    const struct sw_registry *r = &e->registry;
    uint32_t index = sw_case_find(e, number);
    uint32_t cadre = SW_NONE;
    const struct sw_case *c;
    uint8_t roles = 0;
    bool knows;

    if (index == SW_NONE)
        return SW_SEES_NOTHING;
    c = sw_case_at(e, index);
    for (uint32_t i = sw_number_cadre(e, v->number); i != SW_NONE;
         i = r->cadre[i].next_same_phone) {
        uint8_t theirs = sw_case_roles(e, index, i);

        cadre = theirs > roles ? i : cadre;
        roles |= theirs;
    }
    knows = sw_viewer_asked(e, v, c) != SW_NONE;
    if (knows && sw_case_is_asking(e, c))
        cadre = sw_viewer_asked(e, v, c);
    *as = cadre == SW_NONE ? v->id : sw_intern_text(&r->cadre_id, cadre);
    if ((sw_viewer_permissions_in(e, v, sw_place_of(e, c->subject)) & SW_PERMISSION_WORKBENCH) !=
            0 ||
        (roles & SW_IS(ROLE_CADRE)) != 0 || (roles != 0 && sw_viewer_is(e, v, c->acting)))
        return SW_SEES_ALL;
    if (!knows && sw_viewer_notice(e, v, c) == NULL)
        return SW_SEES_NOTHING;
    if (roles != 0)
        return SW_SEES_BRIEF;
    *as = c->acting == SW_NONE ? SW_STR("别人") : sw_registry_text(r, r->cadre[c->acting].name);
    return SW_SEES_OWNER;
}

/* ---- names and labels --------------------------------------------------------------------- */

static const struct sw_role *role_at(const struct sw_engine *e, uint32_t area, size_t i)
{
    enum sw_subject_kind level = sw_subject_kind(e, AREA_BIT | area);

    for (size_t k = 0; k < e->rules->routing.n_roles; k++) {
        const struct sw_role *role = &e->rules->routing.role[k];

        if (role->of == (level == SUBJECT_KINDS ? OF_VILLAGE : level) && i-- == 0)
            return role;
    }
    return NULL;
}

struct sw_str sw_area_role(const struct sw_engine *e, uint32_t area, size_t i)
{
    const struct sw_role *role = role_at(e, area, i);

    return role == NULL ? SW_STR("") : role->label;
}

struct sw_str sw_post_label(const struct sw_engine *e, uint32_t area, struct sw_str named)
{
    const struct sw_role *role;

    for (size_t i = 0; (role = role_at(e, area, i)) != NULL; i++) {
        if (named.n == 0 || sw_str_eq(named, role->name))
            return role->label;
    }
    return named;
}

struct sw_str sw_cadre_name(const struct sw_engine *e, struct sw_str id)
{
    const struct sw_registry *r = &e->registry;
    uint32_t cadre = sw_intern_find(&r->cadre_id, id);

    return cadre == SW_NONE ? SW_STR("") : sw_registry_text(r, r->cadre[cadre].name);
}

void sw_login_text(const struct sw_engine *e, struct sw_str code, struct sw_buf *out)
{
    struct sw_arena arena = {0};

    sw_text_put(e->rules, sw_sms_signature(e, &arena), TEXT_LOGIN, &(struct sw_pair){"code", code},
                1, out);
    sw_arena_free(&arena);
}
