/* change_reports.c - the rows of the reports about one account's changes. */
#include "core/engine/state/change_reports.h"
#include "core/engine/state/saving/audit_trail.h"
#include <stdlib.h>

/* The longest time that the events of one form or list are taken to need. */
#define ONE_ACT (600 * SW_SECOND)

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
        free(all->changes.at[i].values);
    }
    memmove(&all->changes.at[first], &all->changes.at[end],
            (all->changes.n - end) * sizeof(*all->changes.at));
    all->changes.n -= (uint32_t)(end - first);
}

/* ---- reporting ---------------------------------------------------------------------------- */

/* Returns the details of a new report. They name the operator's Unix account. */
static struct sw_str details_of_act(struct sw_engine *e)
{
    struct sw_buf details = {0};
    struct sw_jw w = {.out = &details};

    if (e->ctx.author.unix_account.n == 0)
        return SW_STR("");
    sw_jw_object(&w);
    sw_jw_member(&w, "account", e->ctx.author.unix_account);
    sw_jw_end(&w);
    return sw_buf_move(&details, &e->arena);
}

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
        item = sw_review_add(e, draft, details_of_act(e), e->ctx.author.reason);
        e->ctx.review = awaited; /* the input does not wait for this item */
    }
    return sw_review_edit(e, item);
}

/* Checks whether the report has just said the same about this subject. */
static bool is_repeat(const struct sw_engine *e, const struct sw_review_item *item,
                      uint32_t subject, struct sw_str what, struct sw_str values)
{
    size_t n;
    const struct sw_reported_change *rows = sw_changes_of(e, item, &n);

    while (n-- > 0 && subject != SW_NONE && rows[n].subject == subject) {
        if (sw_str_is(what, rows[n].what) &&
            (values.n == 0 || sw_str_eq(values, sw_str(rows[n].values))))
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

static void add_row(struct sw_engine *e, struct sw_reported_change row, struct sw_str what)
{
    const struct sw_str values =
        row.subject == e->ctx.author.changed ? e->ctx.author.values : SW_STR("");
    struct sw_review_item *item;

    if (e->ctx.replaying || !sw_is_act_of_account(e))
        return;
    item = report_of_act(e);
    if (row.cadre == SW_NONE && is_repeat(e, item, row.subject, what, values))
        return;
    widen(e, item, row.subject);
    item->count++;
    row.item = item->number;
    row.position = item->revision++;
    row.what = sw_str_dup(what);
    row.values = values.n == 0 ? NULL : sw_str_dup(values);
    insert(e->reviews, &row);
    sw_put_row(e, &sw_reported_change_table, &row, 0, false);
    sw_audit_reported(e, &row);
}

void sw_change_report(struct sw_engine *e, uint32_t subject, struct sw_str what)
{
    add_row(e, (struct sw_reported_change){.subject = subject, .cadre = SW_NONE, .phone = SW_NONE},
            what);
}

void sw_setting_report(struct sw_engine *e, struct sw_str what, const struct sw_json *values)
{
    struct sw_buf json = {0};

    if (values != NULL)
        sw_jw_value(&(struct sw_jw){.out = &json}, values);
    e->ctx.author.values = sw_buf_move(&json, &e->ctx.fx->arena);
    sw_change_report(e, SW_NONE, what);
}

void sw_reversal_report(struct sw_engine *e, uint32_t subject, const struct sw_event *ev)
{
    if (ev->reverses != 0)
        sw_change_report(e, subject,
                         sw_arena_printf(&e->arena, "%s了%s“%.*s”", ev->has_data ? "更正" : "冲销",
                                         subject == SW_NONE ? "等候登记的" : "",
                                         SW_STR_ARG(SW_LABEL_OR_NAME(ev->stream))));
}

void sw_staff_change_report(struct sw_engine *e, uint32_t subject, struct sw_str what,
                            uint32_t cadre, bool covers_phone)
{
    const uint32_t phone = covers_phone ? e->registry.cadre[cadre].phone : SW_NONE;

    add_row(e, (struct sw_reported_change){.subject = subject, .cadre = cadre, .phone = phone},
            what);
}

bool sw_act_has_changed_staff(const struct sw_engine *e)
{
    const struct sw_review_item *item = sw_review_find_key(e, CHANGE_REVIEW, e->ctx.author.act);
    size_t n = 0;
    const struct sw_reported_change *rows =
        item == NULL || item->at < e->now - ONE_ACT ? NULL : sw_changes_of(e, item, &n);

    while (n > 0 && rows[n - 1].cadre == SW_NONE)
        n--;
    return n > 0;
}

/* ---- who counts as a second person -------------------------------------------------------- */

struct accounts {
    SW_ROWS(struct sw_account) rows;
};

static struct sw_account account_of(const struct sw_engine *e, uint32_t cadre)
{
    return (struct sw_account){SW_NONE, cadre, e->registry.cadre[cadre].phone};
}

/* Checks whether an item is the waiting report of a change by which this person has gained. */
static bool has_given_to(const struct sw_engine *e, const struct sw_review_item *item,
                         struct sw_account person)
{
    size_t n = 0;
    const struct sw_reported_change *rows =
        item->state == SW_REVIEW_WAITING ? sw_changes_of(e, item, &n) : NULL;

    for (size_t i = 0; i < n; i++) {
        if (rows[i].cadre == person.cadre || rows[i].phone == person.phone ||
            rows[i].phone == e->registry.cadre[person.cadre].phone)
            return true;
    }
    return false;
}

bool sw_has_unchecked_post(const struct sw_engine *e, uint32_t cadre)
{
    const struct sw_review_item *item;

    for (uint32_t i = 0; cadre != SW_NONE && (item = sw_review_at(e, i)) != NULL; i++) {
        if (has_given_to(e, item, account_of(e, cadre)))
            return true;
    }
    return false;
}

static bool is_listed(const struct accounts *all, struct sw_account person)
{
    for (uint32_t i = 0; i < all->rows.n; i++) {
        if (all->rows.at[i].cadre == person.cadre && all->rows.at[i].phone == person.phone)
            return true;
    }
    return false;
}

/* Returns everybody who may be behind an account: its own person, anybody who has given that person
 * an unchecked phone or post, and so on. The caller frees the rows. */
static struct accounts people_behind(const struct sw_engine *e, struct sw_account account)
{
    struct accounts all = {{0}};
    const struct sw_review_item *item;

    *SW_ADD(all.rows) = account;
    for (uint32_t next = 0; next < all.rows.n; next++) {
        for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++) {
            if (item->author.cadre != SW_NONE && !is_listed(&all, item->author) &&
                has_given_to(e, item, all.rows.at[next]))
                *SW_ADD(all.rows) = item->author;
        }
    }
    return all;
}

static bool are_one(const struct sw_engine *e, struct sw_account a, struct sw_account b)
{
    return a.phone == b.phone || sw_account_is(e, a, b.cadre) || sw_account_is(e, b, a.cadre);
}

bool sw_account_counts_as(const struct sw_engine *e, struct sw_account account, uint32_t cadre)
{
    struct accounts first, second;
    bool is_one = false;

    if (account.cadre == SW_NONE || cadre == SW_NONE)
        return false;
    first = people_behind(e, account);
    second = people_behind(e, account_of(e, cadre));
    for (uint32_t i = 0; i < first.rows.n; i++) {
        for (uint32_t k = 0; k < second.rows.n; k++)
            is_one |= are_one(e, first.rows.at[i], second.rows.at[k]);
    }
    free(first.rows.at);
    free(second.rows.at);
    return is_one;
}

bool sw_counts_as_one(const struct sw_engine *e, uint32_t a, uint32_t b)
{
    return a != SW_NONE && sw_account_counts_as(e, account_of(e, a), b);
}

const struct sw_review_item *sw_report_joining(const struct sw_engine *e, uint32_t a, uint32_t b)
{
    const struct sw_review_item *item;

    if (!sw_counts_as_one(e, a, b) || are_one(e, account_of(e, a), account_of(e, b)))
        return NULL;
    for (uint32_t i = 0; (item = sw_review_at(e, i)) != NULL; i++) {
        if ((has_given_to(e, item, account_of(e, a)) && sw_account_counts_as(e, item->author, b)) ||
            (has_given_to(e, item, account_of(e, b)) && sw_account_counts_as(e, item->author, a)))
            return item;
    }
    return NULL;
}

/* ---- persisted rows ----------------------------------------------------------------------- */

static const struct sw_member columns[] = {
    COLUMN("item", struct sw_reported_change, item, IS_INT),
    COLUMN("position", struct sw_reported_change, position, IS_INT),
    COLUMN("subject", struct sw_reported_change, subject, IS_SUBJECT),
    COLUMN("cadre", struct sw_reported_change, cadre, IS_CADRE),
    COLUMN("phone", struct sw_reported_change, phone, IS_TEXT | IN_CLEAR),
    COLUMN("what", struct sw_reported_change, what, IS_TEXT_OF),
    COLUMN("changed_values", struct sw_reported_change, values, IS_TEXT_OF),
};

static bool load_row(struct sw_engine *e, void *object, uint64_t which)
{
    const struct sw_reported_change *row = object;

    (void)which;
    if (sw_review_find(e, row->item) == NULL) {
        free(row->what);
        free(row->values);
        return false;
    }
    insert(e->reviews, row);
    return true;
}

const struct sw_persisted_table sw_reported_change_table = {
    TABLE("reported_change", TABLE_REPORTED_CHANGE, columns, 2, sizeof(struct sw_reported_change)),
    NULL, load_row};
