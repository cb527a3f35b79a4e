/* sizes.c - keeps a household's size right when a file has only some of its members.
 *
 * If a table has no column for the size, the parser counts the household's rows, and multiplies
 * amounts per head by that number. The model never lowers a size for that
 * (model/register/derived.c). Here the members whom other files have brought are added in a closing
 * event. The size falls only in a whole list, or by the members who move to another household. */
#include "base/text/number.h"
#include "base/text/scan.h"
#include "core/engine/state/facts.h"
#include "core/model/events/cloudevent.h"
#include "core/model/events/details.h"
#include "core/model/events/imported.h"
#include "plan_internal.h"

#include <stdckdint.h>

enum { MEMBERS_MAX = 1000 };

/* Checks whether a member of the event's data is the counted size, or was multiplied by it. */
static bool is_counted(const struct sw_json *event, const struct sw_json *m)
{
    return m != NULL && m->kind == SW_JNUMBER &&
           sw_str_lists(sw_json_text(event, SW_INFERRED), ' ', m->key);
}

/* Changes the counted members of the event's data to fit a household of `size` persons. */
static void resize(struct sw_arena *arena, const struct sw_json *event, uint32_t size)
{
    const struct sw_json *data = sw_json_get(event, "data");
    const int64_t counted = sw_json_int(data, "members_n");
    char text[SW_FEN_SIZE];
    int64_t fen;

    for (struct sw_json *m = counted > 0 ? data->first : NULL; m != NULL; m = m->next) {
        if (sw_str_is(m->key, "members_n"))
            m->text = sw_arena_printf(arena, "%u", size);
        else if (is_counted(event, m) && sw_fen_parse(m->text, &fen) &&
                 !ckd_mul(&fen, fen / counted, (int64_t)size))
            m->text = sw_arena_str(arena, sw_str(sw_fen_format(fen, text)));
    }
}

/* Counts the members whom imports have put into a household, and who stay without a row. */
static uint32_t count_others(struct sw_table_plan *plan, const struct sw_registry *r,
                             uint32_t household)
{
    uint32_t n = 0;

    for (uint32_t p = r->household[household].first_person; p != SW_NONE;
         p = r->person[p].next_in_household)
        n += sw_person_is_member(&r->person[p]) && r->person[p].standing.listed == SW_LISTED &&
             r->person[p].listed_in == household &&
             (*SW_ELEMENT(plan->person_mark, p) & (MARK_SEEN | MARK_GONE)) == 0;
    return n;
}

/* Keeps what a closing event needs of a household's row. A row without amounts, as a part without
 * the head may have, does not replace one that has them. */
static void keep_row(struct sw_table_plan *plan, struct sw_plan_size *size,
                     const struct sw_envelope *env)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    uint32_t n = 0;

    sw_jw_object(&w);
    sw_jw_member(&w, SW_INFERRED, sw_json_text(env->whole, SW_INFERRED));
    sw_jw_flag(&w, SW_EDITED, sw_json_is_true(env->whole, SW_EDITED));
    if (sw_json_get(env->whole, SW_NOT_BEFORE) != NULL)
        sw_jw_member(&w, SW_NOT_BEFORE, sw_json_text(env->whole, SW_NOT_BEFORE));
    sw_jw_map(&w, "data");
    for (const struct sw_json *m = env->data->first; m != NULL; m = m->next) {
        if (is_counted(env->whole, m)) {
            sw_jw_key_str(&w, m->key);
            sw_jw_value(&w, m);
            n++;
        }
    }
    sw_jw_end(&w);
    sw_jw_end(&w);
    if (n > size->fields || (n == size->fields && env->time >= size->time)) {
        size->row = sw_arena_str(&plan->arena, sw_buf_view(&text));
        size->fields = n;
    }
    size->time = env->time > size->time ? env->time : size->time;
    sw_buf_free(&text);
}

void sw_plan_note_size(struct sw_table_plan *plan, struct sw_engine *view,
                       const struct sw_envelope *env)
{
    const struct sw_registry *r = &view->registry;
    const int64_t counted = sw_json_int(env->data, "members_n");
    struct sw_str id = env->subject;
    struct sw_plan_size *size;
    uint32_t household;

    if (counted < 1 || counted > MEMBERS_MAX || !sw_str_drop_front(&id, "household/"))
        return;
    household = sw_registry_household(r, id);
    if (household == SW_NONE ||
        (plan->is_other_part && !sw_household_is_current(&r->household[household])))
        return;
    size = SW_ELEMENT(plan->size, household);
    if (!is_counted(env->whole, sw_json_get(env->data, "members_n"))) {
        size->is_stated = true;
        return;
    }
    size->counted = counted > size->counted ? (uint32_t)counted : size->counted;
    keep_row(plan, size, env);
}

void sw_plan_note_move(struct sw_table_plan *plan, struct sw_engine *view,
                       const struct sw_envelope *env, struct sw_str id)
{
    const struct sw_registry *r = &view->registry;
    const struct sw_str to = sw_json_text(env->data, "household");
    const uint32_t person = sw_registry_person(r, id);
    const struct sw_person *p = person == SW_NONE ? NULL : &r->person[person];
    struct sw_plan_size *size;

    if (plan->is_other_part) {
        if (p != NULL && p->joined == sw_local_day(view, env->time) && env->time > plan->moved_at)
            plan->moved_at = env->time;
        return;
    }
    /* The form that moves a person by hand corrects both sizes itself. */
    if (p == NULL || to.n == 0 || !sw_person_is_member(p) || p->listed_in != p->household ||
        sw_registry_household(r, to) == p->household || sw_local_day(view, env->time) < p->since)
        return;
    size = SW_ELEMENT(plan->size, p->household);
    size->leavers++;
    size->time = env->time > size->time ? env->time : size->time;
}

/* Returns the known size of a household that members leave. Returns 0 if the files state the new
 * size, or if no member would remain. */
static uint32_t size_before_moves(const struct sw_plan_size *size, const struct sw_facts *all)
{
    const struct sw_value known = sw_fact_named(all, "members_n").value;

    return !size->is_stated && known.kind == SW_KINT && known.i > size->leavers ? (uint32_t)known.i
                                                                                : 0;
}

/* Builds the row that resize() scales for a household whose size the files do not count. It has the
 * size 1 and, if the files omit the household, its income per head. It marks a dropped household as
 * ended, because importing the row would otherwise bring it back. */
static struct sw_str bare_row(struct sw_table_plan *plan, struct sw_engine *view,
                              uint32_t household, const struct sw_facts *all)
{
    const struct sw_value income = sw_fact_named(all, "income_12m").value;
    const uint8_t mark = *SW_ELEMENT(plan->household_mark, household);
    const uint32_t n_gone = plan->gone_households.n;
    const bool is_dropped = (n_gone > 0 && plan->gone_households.at[n_gone - 1] == household) ||
                            ((mark & MARK_SEEN) == 0 &&
                             view->registry.household[household].standing.listed == SW_UNLISTED);
    char yuan[SW_FEN_SIZE];
    struct sw_str per_head = SW_STR("");

    if (income.kind == SW_KMONEY && (mark & MARK_SEEN) == 0)
        per_head =
            sw_arena_printf(&view->arena, ",\"income_12m\":%s",
                            sw_fen_format(income.i / sw_income_heads(view, household, all), yuan));
    return sw_arena_printf(&view->arena,
                           "{\"" SW_INFERRED "\":\"income_12m\",\"data\":{\"members_n\":1%.*s%s}}",
                           SW_STR_ARG(per_head), is_dropped ? ",\"ended\":true" : "");
}

/* Returns the row for a household's closing event, or NULL if it needs none. Sets *is_exact if the
 * size in it may be lower than the known one. */
static struct sw_json *closing_row(struct sw_table_plan *plan, struct sw_engine *view,
                                   uint32_t household, bool *is_exact)
{
    const struct sw_plan_size *size = &plan->size.at[household];
    const bool has_row = size->row.n > 0;
    uint32_t n = size->persons + count_others(plan, &view->registry, household);
    uint32_t before = 0;
    struct sw_facts all;
    struct sw_json *row;
    bool is_lone;

    if (size->leavers > 0) {
        sw_facts_of_household(view, household, &all);
        before = size_before_moves(size, &all);
    }
    *is_exact = plan->is_whole || before > 0;
    n = n > size->counted ? n : size->counted; /* the parser has counted refused rows too */
    if (has_row ? n == size->counted && !*is_exact : n >= before)
        return NULL;
    if (sw_json_parse(&view->arena, has_row ? size->row : bare_row(plan, view, household, &all),
                      &row, NULL) != SW_OK)
        return NULL;
    /* Even in a whole list, one row with a blank size may stand for a family of any size. */
    is_lone = n == 1 && sw_str_lists(sw_json_text(row, SW_INFERRED), ' ', SW_STR(SW_LONE_ROW));
    if (is_lone && before == 0)
        return NULL;
    /* Unless a whole list has counted the family, it keeps the members who were never listed. */
    if ((is_lone || !plan->is_whole || !has_row) && n + size->leavers < before)
        n = before - size->leavers;
    resize(&view->arena, row, n);
    return row;
}

void sw_plan_correct_size(struct sw_table_plan *plan, struct sw_engine *view, uint32_t household)
{
    const struct sw_plan_size *size = &plan->size.at[household];
    const struct sw_str id = sw_household_id(view, household);
    /* The event must be no older than the size corrections of the list's earlier parts. */
    const sw_time time = size->time > plan->moved_at ? size->time : plan->moved_at;
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    bool is_exact;
    const struct sw_json *row = closing_row(plan, view, household, &is_exact);

    if (row == NULL)
        return;
    sw_cloudevent_begin(&w, SW_STR(SW_SIZE_EVENT), SW_STR(SW_REGISTER_SOURCE),
                        SW_STR("registry.household"),
                        sw_arena_printf(&view->arena, "household/%.*s", SW_STR_ARG(id)));
    sw_cloudevent_time(&w, "time", time, 0);
    sw_cloudevent_time(&w, "recordedtime", time, 0);
    for (const struct sw_json *m = row->first; m != NULL; m = m->next) {
        if (is_exact && sw_str_is(m->key, SW_INFERRED))
            continue;
        sw_jw_key_str(&w, m->key);
        sw_jw_value(&w, m);
    }
    sw_jw_end(&w);
    *SW_ADD(plan->closings) = sw_buf_move(&text, &plan->arena);
}
