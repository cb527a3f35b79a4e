/* staff_text.c - says in Chinese what a proposed change of staff would do. The approver decides on
 * these words, so places and roles come from the register and never from a team's name. */
#include "base/utf8.h"
#include "core/engine/pipeline_internal.h"
#include "core/engine/state/held_events.h"

/* ---- roles -------------------------------------------------------------------------------- */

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

/* ---- people and posts --------------------------------------------------------------------- */

struct wording {
    struct sw_engine *e;
    const struct sw_held_batch *proposal;
    const struct sw_row_change *change;
    struct sw_buf text;
    struct sw_staff_text *out;
};

static struct sw_value value_of(const struct wording *w, const char *field)
{
    uint32_t i = 0;

    sw_stream_field(w->change->fields, sw_str(field), &i);
    return w->change->after[i];
}

/* Returns a string field of the proposed event, or an empty text. */
static struct sw_str text_of(const struct wording *w, const char *field)
{
    struct sw_value v = value_of(w, field);

    return v.kind == SW_KSTRING ? sw_value_text(v) : SW_STR("");
}

/* Returns the proposal's row about this cadre or team, or NULL. */
static const struct sw_held_event *proposed(const struct wording *w, const char *kind,
                                            struct sw_str id)
{
    uint32_t row = sw_intern_find(&w->proposal->subjects,
                                  sw_arena_printf(&w->e->arena, "%s/%.*s", kind, SW_STR_ARG(id)));

    return row == SW_NONE ? NULL : &w->proposal->events.at[row];
}

static struct sw_str with_phone(struct sw_engine *e, struct sw_str name, struct sw_str phone)
{
    return sw_arena_printf(&e->arena, "%.*s（%.*s）", SW_STR_ARG(name), SW_STR_ARG(phone));
}

static struct sw_str registered_person(struct sw_engine *e, uint32_t cadre)
{
    const struct sw_registry *r = &e->registry;

    return cadre == SW_NONE ? SW_STR("空缺")
                            : with_phone(e, sw_registry_text(r, r->cadre[cadre].name),
                                         sw_registry_text(r, r->cadre[cadre].phone));
}

/* Returns the name and phone that the cadre in this field will have after the proposal. */
static struct sw_str person_in(const struct wording *w, const char *field)
{
    const struct sw_held_event *row = proposed(w, "cadre", text_of(w, field));

    return row != NULL ? sw_intern_text(&w->proposal->texts, row->person)
                       : registered_person(
                             w->e, sw_intern_find(&w->e->registry.cadre_id, text_of(w, field)));
}

/* Returns the place and role of a post, such as "大溪镇石桥村的驻村工作队". */
static struct sw_str post_name(struct sw_engine *e, uint32_t area, struct sw_str role)
{
    return sw_arena_printf(&e->arena, "%.*s的%.*s",
                           SW_STR_ARG(sw_place_name(e, AREA_BIT | area, true)),
                           SW_STR_ARG(sw_post_label(e, area, role)));
}

/* Returns a household's village, head and the end of its number. sw_family_name() would search the
 * village for namesakes, which takes too long for a list that assigns a whole county. */
static struct sw_str household_name(struct sw_engine *e, uint32_t household)
{
    struct sw_str id = sw_household_id(e, household);

    return sw_arena_printf(
        &e->arena, "%.*s%.*s%.*s（户尾号%.*s）", SW_STR_ARG(sw_place_name(e, household, false)),
        SW_STR_ARG(sw_group_pseudonym(e, household)), SW_STR_ARG(sw_head_pseudonym(e, household)),
        SW_STR_ARG(sw_utf8_suffix(id, 4)));
}

/* Appends the posts that a team holds, with `role` as its role, or else those that a cadre leads.
 * Returns their number. */
static uint32_t put_posts(struct wording *w, uint32_t team, struct sw_str role, uint32_t cadre)
{
    const struct sw_registry *r = &w->e->registry;
    uint32_t n = 0;

    for (uint32_t area = 0; area < sw_area_count(w->e); area++) {
        for (uint32_t i = r->area[area].assignment; i != SW_NONE; i = r->assignment[i].older) {
            const struct sw_assignment *a = &r->assignment[i];

            if (a->ended || a->until < w->e->today ||
                (team != SW_NONE ? a->who != team : r->team[a->who].leader != cadre))
                continue;
            if (team == SW_NONE)
                role = sw_registry_text(r, r->team[a->who].role);
            sw_buf_printf(&w->text, "%s%s", n++ == 0 ? "" : "、", post_name(w->e, area, role).p);
        }
    }
    return n;
}

static void put_day(struct wording *w, const char *field, const char *before, const char *after)
{
    struct sw_value day = value_of(w, field);
    char date[SW_DATE_SIZE];

    if (day.kind != SW_KUNKNOWN)
        sw_buf_printf(&w->text, "%s%s%s", before, sw_date_format((sw_day)day.i, date), after);
}

static void put_period(struct wording *w)
{
    put_day(w, "from", "，", "起");
    put_day(w, "until", "，到", "止");
}

/* ---- the kinds of entry ------------------------------------------------------------------- */

static enum sw_staff_change put_cadre(struct wording *w)
{
    const struct sw_registry *r = &w->e->registry;
    uint32_t cadre = w->change->entry;
    bool keeps_phone;

    w->out->person = with_phone(w->e, text_of(w, "name"), text_of(w, "phone"));
    if (cadre == SW_NONE) {
        sw_buf_printf(&w->text, "新增%s", w->out->person.p);
        return SW_CHANGE_OTHER;
    }
    keeps_phone = sw_str_eq(text_of(w, "phone"), sw_registry_text(r, r->cadre[cadre].phone));
    if (put_posts(w, SW_NONE, SW_STR(""), cadre) > 0)
        sw_buf_cstr(&w->text, "：");
    sw_buf_printf(&w->text, "%s改为%s", registered_person(w->e, cadre).p, w->out->person.p);
    return keeps_phone ? SW_CHANGE_OTHER : SW_CHANGE_PHONE;
}

static void put_chat_group(struct wording *w, struct sw_str before)
{
    const struct sw_str now = text_of(w, "gateway");

    if (now.n == 0 && before.n > 0)
        sw_buf_cstr(&w->text, "；不再发到工作群");
    else if (!sw_str_eq(now, before))
        sw_buf_printf(&w->text, "；工作群改为“%.*s”", SW_STR_ARG(now));
}

static enum sw_staff_change put_team(struct wording *w)
{
    const struct sw_registry *r = &w->e->registry;
    uint32_t team = w->change->entry;
    struct sw_str name = text_of(w, "name");

    w->out->person = person_in(w, "leader");
    w->out->role = text_of(w, "role");
    if (team == SW_NONE || put_posts(w, team, w->out->role, SW_NONE) == 0)
        sw_buf_printf(&w->text, "%s“%.*s”", team == SW_NONE ? "新设" : "", SW_STR_ARG(name));
    sw_buf_printf(&w->text, "：由%.*s担任", SW_STR_ARG(w->out->person));
    if (team == SW_NONE) {
        put_chat_group(w, SW_STR(""));
        return SW_CHANGE_OTHER;
    }
    sw_buf_printf(&w->text, "，原来是%s", registered_person(w->e, r->team[team].leader).p);
    if (!sw_str_eq(w->out->role, sw_registry_text(r, r->team[team].role)))
        sw_buf_cstr(&w->text, "；角色有改动");
    put_chat_group(w, sw_registry_text(r, r->team[team].gateway));
    return SW_CHANGE_POST;
}

static struct sw_str duty_of(struct sw_engine *e, const struct sw_assignment *a)
{
    const struct sw_registry *r = &e->registry;

    return a->of_area ? post_name(e, a->subject, sw_registry_text(r, r->team[a->who].role))
                      : household_name(e, a->subject);
}

/* Stores the post or household of the proposed assignment in *duty, and its holder in *person. */
static void read_assignment(struct wording *w, struct sw_str *duty, struct sw_str *person)
{
    const struct sw_registry *r = &w->e->registry;
    const struct sw_held_event *row = proposed(w, "team", text_of(w, "team"));
    uint32_t team = sw_intern_find(&r->team_id, text_of(w, "team"));
    struct sw_value area = value_of(w, "area");

    if (area.kind == SW_KUNKNOWN) {
        *duty = household_name(w->e, sw_registry_household(r, text_of(w, "household")));
        *person = person_in(w, "cadre");
    } else if (row != NULL) {
        *duty = post_name(w->e, (uint32_t)area.i, sw_intern_text(&w->proposal->texts, row->role));
        *person = sw_intern_text(&w->proposal->texts, row->person);
    } else {
        *duty = post_name(w->e, (uint32_t)area.i, sw_registry_text(r, r->team[team].role));
        *person = registered_person(w->e, r->team[team].leader);
    }
}

static enum sw_staff_change put_assignment(struct wording *w)
{
    const struct sw_registry *r = &w->e->registry;
    const struct sw_assignment *old = w->change->entry == SW_NONE
                                          ? NULL
                                          : &r->assignment[r->current_assignment[w->change->entry]];
    bool is_post = value_of(w, "area").kind != SW_KUNKNOWN;
    struct sw_value until = value_of(w, "until");
    bool has_ended = until.kind != SW_KUNKNOWN && until.i < w->e->today;
    struct sw_str duty, person, former;

    read_assignment(w, &duty, &person);
    sw_buf_printf(&w->text, "%s：%s%.*s%s%s", duty.p, has_ended ? "" : "由", SW_STR_ARG(person),
                  has_ended ? "不再" : "", is_post ? "担任" : "帮扶");
    if (!has_ended)
        put_period(w);
    if (old == NULL || old->ended || old->until < w->e->today)
        return is_post ? SW_CHANGE_POST : SW_CHANGE_HOUSEHOLD;
    former = registered_person(w->e, sw_assignment_holder(r, old));
    if (!sw_str_eq(duty, duty_of(w->e, old)))
        sw_buf_printf(&w->text, "；%s不再负责%s", former.p, duty_of(w->e, old).p);
    else if (!sw_str_eq(person, former))
        sw_buf_printf(&w->text, "，原来是%s", former.p);
    return is_post || old->of_area ? SW_CHANGE_POST : SW_CHANGE_HOUSEHOLD;
}

/* Checks whether a cadre holds a post of the county, or stands in for somebody who does. */
static bool works_for_county(const struct sw_engine *e, uint32_t cadre)
{
    const struct sw_registry *r = &e->registry;

    for (uint32_t area = 0; area < sw_area_count(e); area++) {
        uint32_t at = r->area[area].parent == SW_NONE ? r->area[area].assignment : SW_NONE;
        uint32_t team;

        while ((team = sw_assigned_next(r, e->today, &at)) != SW_NONE) {
            if (sw_is_same_person(e, cadre, r->team[team].leader) ||
                sw_is_same_person(e, cadre, sw_stands_in(e, r->team[team].leader)))
                return true;
        }
    }
    return false;
}

/* Describes leave. Entering it for a colleague at the county suspends a post, because no higher
 * level would get that colleague's messages. */
static enum sw_staff_change put_absence(struct wording *w)
{
    struct sw_value cancelled = value_of(w, "cancelled");
    bool is_cancelled = cancelled.kind != SW_KUNKNOWN && cancelled.b;
    uint32_t cadre = sw_intern_find(&w->e->registry.cadre_id, text_of(w, "cadre"));

    if (cadre != SW_NONE && put_posts(w, SW_NONE, SW_STR(""), cadre) > 0)
        sw_buf_cstr(&w->text, "：");
    sw_buf_printf(&w->text, "%.*s%s", SW_STR_ARG(person_in(w, "cadre")),
                  is_cancelled ? "销假" : "请假");
    if (is_cancelled)
        return SW_CHANGE_OTHER;
    put_period(w);
    if (value_of(w, "stand_in").kind == SW_KUNKNOWN)
        return works_for_county(w->e, cadre) &&
                       !sw_is_same_person(w->e, cadre, w->e->ctx.author.cadre)
                   ? SW_CHANGE_POST
                   : SW_CHANGE_OTHER;
    sw_buf_printf(&w->text, "，由%.*s代办", SW_STR_ARG(person_in(w, "stand_in")));
    return SW_CHANGE_STAND_IN;
}

static enum sw_staff_change put_area(struct wording *w)
{
    uint32_t parent;
    uint32_t area = sw_area_moved(&w->e->registry, w->change, &parent);

    sw_buf_str(&w->text, sw_place_name(w->e, AREA_BIT | area, true));
    sw_buf_cstr(&w->text, w->change->entry == SW_NONE ? "划归" : "并入");
    if (parent != SW_NONE)
        sw_buf_str(&w->text, sw_place_name(w->e, AREA_BIT | parent, true));
    put_day(w, "from", "，", "起");
    sw_buf_cstr(&w->text, "；那里的干部从此能看、能办它的各户");
    return SW_CHANGE_AREA;
}

struct sw_staff_text sw_staff_describe(struct sw_engine *e, const struct sw_held_batch *batch,
                                       const struct sw_row_change *change)
{
    static enum sw_staff_change (*const put[SW_ENTITIES])(struct wording *) = {
        [SW_EAREA] = put_area,
        [SW_ECADRE] = put_cadre,
        [SW_ETEAM] = put_team,
        [SW_EASSIGNMENT] = put_assignment,
        [SW_EABSENCE] = put_absence};
    struct sw_staff_text out = {.person = SW_STR(""), .role = SW_STR("")};
    struct wording w = {.e = e, .proposal = batch, .change = change, .out = &out};

    out.kind = put[change->entity](&w);
    out.text = sw_buf_move(&w.text, &e->arena);
    out.person = sw_arena_str(&e->arena, out.person);
    return out;
}
