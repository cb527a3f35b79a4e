/* work.c - GET /my, a cadre's one list of work. It joins lists of office/, and shows a household
 * only in the most urgent list that has it. */
#include "office/cases/cases.h"
#include "office/register/register.h"
#include "request_internal.h"
#include <shouwang/model/registry.h>

enum { PER_PAGE = 30, UNFOLDED_TASKS = 3 };

struct work {
    struct sw_call *call;
    struct sw_intern shown; /* the ids of the households that have a card */
    /* A list is first written to `draft`, which fills `text`. */
    struct sw_result draft;
    struct sw_buf text;
};

/* Closes the draft's array or object and returns it. The draft is then empty. */
static const struct sw_json *take_draft(struct work *work)
{
    sw_jw_end(work->draft.w);
    *work->draft.w = (struct sw_jw){.out = &work->text};
    return sw_call_parse(work->call, sw_buf_move(&work->text, &work->call->arena));
}

struct counts {
    uint32_t written, left_out;
    const struct sw_json *rest; /* the first item beyond the limit, or NULL */
};

/* Writes the list `key`, with up to `limit` cards for the items whose household has none yet. */
static struct counts put_first_cards(struct work *work, const char *key,
                                     const struct sw_json *first, uint32_t limit)
{
    const struct sw_result *out = sw_call_result(work->call);
    struct counts counts = {0};

    sw_jw_list(out->w, key);
    for (const struct sw_json *item = first; item != NULL; item = item->next) {
        const struct sw_str id = sw_json_text(sw_json_get(item, "household"), "id");
        const uint32_t n_shown = work->shown.count;

        if (counts.written == limit) {
            counts.rest = item;
            break;
        }
        if (id.n > 0 && sw_intern_add(&work->shown, id) < n_shown) {
            counts.left_out++;
            continue;
        }
        counts.written++;
        sw_jw_object(out->w);
        for (const struct sw_json *member = item->first; member != NULL; member = member->next) {
            sw_jw_key_str(out->w, member->key);
            sw_jw_value(out->w, member);
        }
        sw_visit_card_put(out, sw_registry_household(sw_engine_registry(out->engine), id),
                          sw_json_int(item, "case"));
        sw_jw_end(out->w);
    }
    sw_jw_end(out->w);
    return counts;
}

static struct counts put_cards(struct work *work, const char *key, const struct sw_json *first)
{
    return put_first_cards(work, key, first, UINT32_MAX);
}

/* Writes one page of the user's own cases as the object `key`. */
static void put_cases(struct work *work, const char *key, enum sw_own_cases which,
                      struct sw_str cursor)
{
    struct sw_paging paging = {.limit = PER_PAGE};
    struct sw_jw *w = &work->call->w;
    struct counts counts;
    uint32_t total;

    sw_paging_resume(&paging, cursor, &work->call->arena); /* a bad cursor gives the first page */
    sw_jw_array(work->draft.w);
    total = sw_own_cases_put(&work->draft, which, &paging);
    sw_jw_map(w, key);
    counts = put_cards(work, "items", take_draft(work)->first);
    sw_jw_member_int(w, "total", total - counts.left_out);
    if (paging.has_more)
        sw_jw_member(w, "next_cursor", sw_buf_view(&paging.cursor));
    sw_jw_end(w);
    sw_buf_free(&paging.cursor);
}

/* Writes the visits that the income list suggests. */
static void put_visits(struct work *work)
{
    struct sw_jw *w = &work->call->w;
    const struct sw_json *lists;

    sw_jw_object(work->draft.w);
    sw_income_week_put(&work->draft);
    lists = take_draft(work);
    put_cards(work, "low_incomes", sw_json_first(lists, "low_incomes"));
    sw_jw_flag(w, "more_villages", sw_json_is_true(lists, "more_villages"));
}

static void put_tasks(struct work *work)
{
    struct counts unfolded;

    sw_jw_array(work->draft.w);
    sw_jw_flag(&work->call->w, "more_tasks", sw_own_tasks_put(&work->draft, PER_PAGE));
    unfolded = put_first_cards(work, "tasks", take_draft(work)->first, UNFOLDED_TASKS);
    put_cards(work, "folded_tasks", unfolded.rest);
}

enum sw_status sw_get_my(struct sw_request *r)
{
    struct work work = {.call = r->call, .draft = *sw_call_result(r->call)};

    work.draft.w = &(struct sw_jw){.out = &work.text};
    put_cases(&work, "cases", SW_CASES_TO_ANSWER, sw_field(r, "cursor"));
    put_visits(&work);
    put_cases(&work, "advised", SW_CASES_ADVISED, SW_STR(""));
    put_cases(&work, "held", SW_CASES_HELD, SW_STR(""));
    put_tasks(&work);
    put_cases(&work, "later", SW_CASES_RUNNING_ON, SW_STR(""));
    if (sw_visit_sheet_put(r->call) || work.shown.count > 0)
        sw_audit_view(r->call, SW_STR("list/households"));
    sw_intern_free(&work.shown);
    r->call->is_responsible = true;
    r->is_cacheable = true;
    return sw_show_tab(r, "my");
}
