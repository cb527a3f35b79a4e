/* staff_text.c - says in Chinese what a change of staff has done. Another officer checks the change
 * by these words, so places and roles come from the register and never from a team's name. */
#include "core/engine/pipeline_internal.h"
#include "core/engine/state/accounts.h"
#include "core/engine/viewer/viewer.h"
#include "core/model/register/roster.h"

static const char *person(struct sw_engine *e, uint32_t cadre)
{
    return cadre == SW_NONE
               ? "空缺"
               : sw_cadre_with_phone(&e->registry, &e->registry.cadre[cadre], &e->arena).p;
}

/* Returns the post of an assignment, such as "大溪镇石桥村的驻村工作队". */
static const char *post_of(struct sw_engine *e, const struct sw_assignment *a)
{
    const struct sw_str role = sw_registry_text(&e->registry, e->registry.team[a->who].role);

    return sw_arena_printf(&e->arena, "%.*s的%.*s",
                           SW_STR_ARG(sw_place_name(e, AREA_BIT | a->subject, true)),
                           SW_STR_ARG(sw_post_label(e, a->subject, role)))
        .p;
}

/* Appends the posts that a team holds, or else those that a cadre leads. Returns their number. */
static uint32_t put_posts(struct sw_engine *e, uint32_t team, uint32_t cadre, struct sw_buf *out)
{
    const struct sw_registry *r = &e->registry;
    uint32_t n = 0;

    for (uint32_t area = 0; area < sw_area_count(e); area++) {
        for (uint32_t i = r->area[area].assignment; i != SW_NONE; i = r->assignment[i].older) {
            const struct sw_assignment *a = &r->assignment[i];

            if (!a->ended && a->until >= e->today &&
                (team != SW_NONE ? a->who == team : r->team[a->who].leader == cadre))
                sw_buf_printf(out, "%s%s", n++ == 0 ? "" : "、", post_of(e, a));
        }
    }
    return n;
}

static void put_period(const struct sw_engine *e, sw_day from, sw_day until, struct sw_buf *out)
{
    char date[SW_DATE_SIZE];

    if (from > e->today)
        sw_buf_printf(out, "，%s起", sw_date_format(from, date));
    if (until != SW_DAY_NEVER)
        sw_buf_printf(out, "，到%s止", sw_date_format(until, date));
}

static void put_cadre(struct sw_engine *e, const struct sw_staff_entry *was, struct sw_buf *out)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_cadre *old = &was->cadre, *now;
    struct sw_buf posts = {0};

    if (was->index == SW_NONE) {
        sw_buf_printf(out, "新增%s", person(e, sw_intern_find(&r->cadre_id, was->id)));
        return;
    }
    now = &r->cadre[was->index];
    if (now->is_removed || old->is_removed) {
        sw_buf_printf(out, "%s%s", now->is_removed ? "删除" : "重新加入",
                      sw_cadre_with_phone(&e->registry, now, &e->arena).p);
        return;
    }
    if (old->name == now->name && old->phone != now->phone)
        sw_buf_printf(out, "把%.*s的手机号从“%.*s”改为“%.*s”",
                      SW_STR_ARG(sw_registry_text(r, now->name)),
                      SW_STR_ARG(sw_registry_text(r, old->phone)),
                      SW_STR_ARG(sw_registry_text(r, now->phone)));
    else
        sw_buf_printf(out, "把%s改为%s", sw_cadre_with_phone(&e->registry, old, &e->arena).p,
                      sw_cadre_with_phone(&e->registry, now, &e->arena).p);
    if (put_posts(e, SW_NONE, was->index, &posts) > 0) {
        const struct sw_str text = sw_buf_move(&posts, &e->arena);

        sw_buf_printf(out, "；岗位是%.*s", SW_STR_ARG(text));
    }
}

static void put_team(struct sw_engine *e, const struct sw_staff_entry *was, struct sw_buf *out)
{
    const struct sw_registry *r = &e->registry;
    const bool is_new = was->index == SW_NONE;
    const struct sw_team *team = &r->team[sw_intern_find(&r->team_id, was->id)];
    const struct sw_str gateway = sw_registry_text(r, team->gateway);

    if (is_new || put_posts(e, was->index, SW_NONE, out) == 0)
        sw_buf_printf(out, "%s“%.*s”", is_new ? "新设" : "",
                      SW_STR_ARG(sw_registry_text(r, team->name)));
    sw_buf_printf(out, "由%s担任", person(e, team->leader));
    if (!is_new && was->team.leader != team->leader)
        sw_buf_printf(out, "，原来是%s", person(e, was->team.leader));
    if (!is_new && was->team.role != team->role)
        sw_buf_cstr(out, "；角色有改动");
    if (gateway.n > 0 && (is_new || was->team.gateway != team->gateway))
        sw_buf_printf(out, "；工作群改为“%.*s”", SW_STR_ARG(gateway));
    else if (!is_new && was->team.gateway != team->gateway)
        sw_buf_cstr(out, "；不再发到工作群");
}

static void put_assignment(struct sw_engine *e, const struct sw_staff_entry *was,
                           struct sw_buf *out)
{
    const struct sw_registry *r = &e->registry;
    const struct sw_assignment *a = &r->assignment[r->assignments - 1], *old = &was->assignment;
    const uint32_t holder = sw_assignment_holder(r, a);
    const bool has_ended = a->until < e->today;

    sw_buf_printf(out, "%s%s由%s%s", a->of_area ? post_of(e, a) : "这户", has_ended ? "不再" : "",
                  person(e, holder), a->of_area ? "担任" : "帮扶");
    if (!has_ended)
        put_period(e, a->from, a->until, out);
    if (was->index == SW_NONE || old->ended || old->until < e->today)
        return;
    if (old->of_area != a->of_area || old->subject != a->subject)
        sw_buf_printf(out, "；%s不再负责%s", person(e, sw_assignment_holder(r, old)),
                      old->of_area ? post_of(e, old) : "原来的一户");
    else if (sw_assignment_holder(r, old) != holder)
        sw_buf_printf(out, "，原来是%s", person(e, sw_assignment_holder(r, old)));
}

static void put_absence(struct sw_engine *e, struct sw_buf *out)
{
    const struct sw_absence *a = &e->registry.absence[e->registry.absences - 1];

    sw_buf_cstr(out, "给");
    put_posts(e, SW_NONE, a->cadre, out);
    sw_buf_printf(out, "%s%s", person(e, a->cadre), a->ended != 0 ? "销假" : "请假");
    if (a->ended != 0)
        return;
    put_period(e, a->from, a->until, out);
    if (a->stand_in != SW_NONE)
        sw_buf_printf(out, "，由%s代办", person(e, a->stand_in));
}

struct sw_str sw_staff_change_text(struct sw_engine *e, const struct sw_staff_entry *was)
{
    struct sw_buf text = {0};

    if (was->entity == SW_ECADRE)
        put_cadre(e, was, &text);
    else if (was->entity == SW_ETEAM)
        put_team(e, was, &text);
    else if (was->entity == SW_EASSIGNMENT)
        put_assignment(e, was, &text);
    else
        put_absence(e, &text);
    return sw_buf_move(&text, &e->arena);
}

struct sw_str sw_shift_text(struct sw_engine *e, const struct sw_shift *s, uint32_t position)
{
    const struct sw_str when = sw_arena_printf(
        &e->arena, "%.*s%s", SW_STR_ARG(sw_area_name(&e->registry, s->area)),
        sw_shift_period_text(e->rules->schema->zone, s->from, s->until, &e->arena).p);

    if (position == SW_NONE)
        return sw_arena_printf(&e->arena, "%s不再有人值班", when.p);
    return sw_arena_printf(&e->arena, "%s由%s%s", when.p, person(e, s->crew.cadre[position]),
                           sw_crew_is_leader(&s->crew, position) ? "带班" : "值班");
}

struct sw_str sw_area_move_text(struct sw_engine *e, const struct sw_row_change *row)
{
    uint32_t parent;
    const uint32_t area = sw_area_moved(&e->registry, row, &parent);

    if (area == SW_NONE)
        return SW_STR(""); /* the move will be refused */
    return sw_arena_printf(
        &e->arena, "%.*s%s%.*s，那里的干部从此能看、能办它的各户",
        SW_STR_ARG(sw_place_name(e, AREA_BIT | area, true)),
        row->entry == SW_NONE ? "划归" : "并入",
        SW_STR_ARG(parent == SW_NONE ? SW_STR("别处") : sw_place_name(e, AREA_BIT | parent, true)));
}
