/* change_reports.c - the rows of the reports about one account's changes. */
#include "core/engine/state/change_reports.h"
#include "core/engine/state/audit_trail.h"
#include <stdlib.h>

static size_t first_row_of(const struct sw_reviews *all, uint32_t item)
{
    return SW_FIRST(struct sw_reported_change, item, all->changes.at, all->changes.n, item);
}

const struct sw_reported_change *sw_changes_of(const struct sw_engine *e,
                                               const struct sw_review_item *item, size_t *n)
{
    const size_t first = first_row_of(e->reviews, item->number);

    *n = first_row_of(e->reviews, item->number + 1) - first;
    return *n == 0 ? NULL : &e->reviews->changes.at[first];
}

/* Puts a row after the others of its report. */
static void insert(struct sw_reviews *all, const struct sw_reported_change *row)
{
    const size_t i = first_row_of(all, row->item + 1);

    SW_ADD(all->changes);
    memmove(&all->changes.at[i + 1], &all->changes.at[i], (all->changes.n - 1 - i) * sizeof(*row));
    all->changes.at[i] = *row;
}

void sw_changes_remove(struct sw_engine *e, const struct sw_review_item *item)
{
    struct sw_reviews *all = e->reviews;
    const size_t first = first_row_of(all, item->number);
    const size_t end = first_row_of(all, item->number + 1);

    if (first == end)
        return;
    for (size_t i = first; i < end; i++) {
        sw_put_row(e, &sw_reported_change_table, &all->changes.at[i], 0, true);
        free(all->changes.at[i].what);
    }
    memmove(&all->changes.at[first], &all->changes.at[end],
            (all->changes.n - end) * sizeof(*all->changes.at));
    all->changes.n -= (uint32_t)(end - first);
}

/* ---- reporting ---------------------------------------------------------------------------- */

/* Returns the waiting report of the current act, and adds an empty one if there is none. */
static struct sw_review_item *report_of_act(struct sw_engine *e)
{
    const struct sw_review_item *item = sw_review_find_key(e, CHANGE_REVIEW, e->ctx.author.act);
    const uint32_t awaited = e->ctx.review;
    struct sw_review_item draft = sw_review_draft(e, CHANGE_REVIEW);

    if (item == NULL || item->state != SW_REVIEW_WAITING) {
        draft.key = e->ctx.author.act;
        draft.author = sw_author_account(e);
        draft.count = 0;
        item = sw_review_add(e, draft, SW_STR(""), e->ctx.author.reason);
        e->ctx.review = awaited; /* the input does not wait for this item */
    }
    return sw_review_edit(e, item);
}

/* Checks whether the report has just said the same about this subject. */
static bool is_repeat(const struct sw_engine *e, const struct sw_review_item *item,
                      uint32_t subject, struct sw_str what)
{
    size_t n;
    const struct sw_reported_change *rows = sw_changes_of(e, item, &n);

    while (n-- > 0 && subject != SW_NONE && rows[n].subject == subject) {
        if (sw_str_is(what, rows[n].what))
            return true;
    }
    return false;
}

/* Makes the report's household and area cover one more subject. */
static void widen(const struct sw_engine *e, struct sw_review_item *item, uint32_t subject)
{
    const uint32_t place = subject == SW_NONE ? SW_NONE : sw_place_of(e, subject);
    const uint32_t household = subject == SW_NONE || sw_is_area(subject) ? SW_NONE : subject;
    uint32_t area = item->count == 0 ? place : sw_review_area(e, item);

    while (area != SW_NONE && (place == SW_NONE || !sw_area_within(&e->registry, place, area)))
        area = e->registry.area[area].parent;
    item->area = area;
    item->household = item->count == 0 || item->household == household ? household : SW_NONE;
}

void sw_change_report(struct sw_engine *e, uint32_t subject, struct sw_str what)
{
    struct sw_reported_change row = {.subject = subject};
    struct sw_review_item *item;

    if (e->ctx.replaying || !sw_needs_second_person(e))
        return;
    item = report_of_act(e);
    if (is_repeat(e, item, subject, what))
        return;
    widen(e, item, subject);
    item->count++;
    row.item = item->number;
    row.position = item->revision++;
    row.what = sw_str_dup(what);
    insert(e->reviews, &row);
    sw_put_row(e, &sw_reported_change_table, &row, 0, false);
    sw_audit_reported(e, &row);
}

/* ---- persisted rows ----------------------------------------------------------------------- */

static const struct sw_member columns[] = {
    COLUMN("item", struct sw_reported_change, item, IS_INT),
    COLUMN("position", struct sw_reported_change, position, IS_INT),
    COLUMN("subject", struct sw_reported_change, subject, IS_SUBJECT),
    COLUMN("what", struct sw_reported_change, what, IS_TEXT_OF),
};

static bool load_row(struct sw_engine *e, void *object, uint64_t which)
{
    const struct sw_reported_change *row = object;

    (void)which;
    if (sw_review_find(e, row->item) == NULL) {
        free(row->what);
        return false;
    }
    insert(e->reviews, row);
    return true;
}

const struct sw_persisted_table sw_reported_change_table = {
    TABLE("reported_change", TABLE_REPORTED_CHANGE, columns, 2, sizeof(struct sw_reported_change)),
    NULL, load_row};
