/* review.c - review items, and the rows of one item. An item is a struct sw_review_item. */
#include "core/engine/review/review.h"
#include "core/engine/cases/monitoring/objections.h"
#include "core/engine/replies/replies.h"
#include "core/engine/review/tuning.h"
#include "core/engine/viewer/viewer_cases.h"
#include "office/admin/admin_internal.h"
#include "office/register/register.h"

static bool kind_at(const struct sw_ruleset *rules, size_t i, struct sw_str *name,
                    struct sw_str *label)
{
    const struct sw_review_kind *kind = sw_review_kind_at(i);

    (void)rules;
    if (kind == NULL)
        return false;
    *name = sw_str(kind->name);
    *label = sw_str(kind->label);
    return true;
}

static const struct sw_result_type kind_type = {"ReviewKind", SW_RESULT_ENUM, .choice_at = kind_at};
static const struct sw_result_type state_type = {
    "ReviewState", SW_CHOICES(SW_CHOICE("waiting", "待办"), SW_CHOICE("approved", "已批准"),
                              SW_CHOICE("declined", "已退回"), SW_CHOICE("closed", "已办结"),
                              SW_CHOICE("expired", "已过期"), SW_CHOICE("obsolete", "不用再办"))};

/* ---- the viewer's part -------------------------------------------------------------------- */

/* Returns a cadre with the viewer's phone, or SW_NONE if the viewer is not a person. */
static uint32_t cadre_of(const struct sw_engine *e, const struct sw_viewer *v)
{
    const uint32_t cadre = sw_intern_find(&e->registry.cadre_id, v->id);

    return sw_viewer_is(e, v, cadre) ? cadre : SW_NONE;
}

static bool has_permission(const struct sw_engine *e, const struct sw_viewer *v,
                           const struct sw_review_item *item)
{
    return (sw_viewer_permissions_in(e, v, sw_review_nearest_area(e, item)) &
            sw_review_kind_of(item)->permission) != 0;
}

bool sw_review_is_visible(const struct sw_engine *e, const struct sw_viewer *v,
                          const struct sw_review_item *item)
{
    return v == NULL || has_permission(e, v, item) ||
           (sw_account_is(e, item->author, cadre_of(e, v)) &&
            sw_viewer_permissions_in(e, v, sw_review_nearest_area(e, item)) != 0);
}

static bool can_decide(const struct sw_result *out, const struct sw_review_item *item)
{
    return item->state == SW_REVIEW_WAITING && out->viewer != NULL &&
           has_permission(out->engine, out->viewer, item) &&
           !sw_review_excludes(out->engine, item, cadre_of(out->engine, out->viewer));
}

/* Checks whether the viewer is one of those who have to call an objector back. They are the nearest
 * people who can decide the item and have no part in the case. Like the reminders, the item reaches
 * one more level each time that it is left waiting. */
static bool handles_objection(const struct sw_result *out, const struct sw_review_item *item)
{
    const struct sw_engine *e = out->engine;
    const struct sw_registry *r = &e->registry;
    sw_day since = sw_local_day(e, item->at);

    for (uint32_t area = sw_review_nearest_area(e, item); area != SW_NONE && since <= e->today;
         area = r->area[area].parent) {
        uint32_t at = r->area[area].assignment;
        bool has_any = false;

        for (uint32_t team; (team = sw_assigned_next(r, e->today, &at)) != SW_NONE;) {
            const uint32_t cadre = sw_stands_in(e, r->team[team].leader);

            if (cadre == SW_NONE || !sw_review_waits_for(e, item, cadre) ||
                sw_objector_is_hidden(e, item, cadre))
                continue;
            if (sw_viewer_is(e, out->viewer, cadre))
                return true;
            has_any = true;
        }
        if (has_any)
            since = sw_calendar_add(e->rules->calendar, since,
                                    e->rules->sending.review_escalation_days);
    }
    return false;
}

/* Checks whether the item's sender is an objector who must stay unknown to the viewer. The operator
 * sees every sender, and a token none. */
static bool hides_objector(const struct sw_result *out, const struct sw_review_item *item)
{
    return !sw_viewer_is_operator(out->viewer) && sw_is_objector(out->engine, item) &&
           !handles_objection(out, item);
}

/* ---- items -------------------------------------------------------------------------------- */

static struct sw_str id_of(struct sw_engine *e, struct sw_account account)
{
    return account.cadre != SW_NONE ? sw_cadre_reference(e, account.cadre).id
                                    : sw_registry_text(&e->registry, account.name);
}

#define TUNING(FIELD, FIELD_IF)                                                                    \
    FIELD_IF(p.rollback == 0, "draft", TEXT, p.changes,                                            \
             .description = "The changes, as `rules preview` takes them.")                         \
    FIELD_IF(p.rollback != 0, "rollback_activation", INTEGER, p.rollback, NULL)                    \
    FIELD("household_count", INTEGER, p.concerned, NULL)                                           \
    FIELD("fact_changes", LIST(OBJECT(sw_fact_change_type)),                                       \
          sw_stored_changes_put(out, values->first, true), NULL)

static const struct sw_result_type tuning_type = {"TuningProposal", SW_FIELDS(TUNING)};

static void put_tuning(const struct sw_result *out, const struct sw_review_item *item)
{
    const struct sw_tuning_proposal p = sw_tuning_proposal_of(item, &out->engine->arena);
    const struct sw_json *values =
        sw_review_details(out->engine, sw_arena_str(&out->engine->arena, p.values).p);

    SW_PUT_FIELDS(out, TUNING);
}

#define REVIEW(FIELD, FIELD_IF)                                                                    \
    FIELD_IF(item->number != 0, "review", INTEGER, item->number, "序号", "REVIEW",                 \
             "Absent for an entry of a queue that has its own operations.")                        \
    FIELD("kind", ENUM(kind_type), sw_str(item->kind), "类别", "KIND")                             \
    FIELD("state", CHOICE(state_type), item->state, "状态", "STATE")                               \
    FIELD("at", INSTANT, item->at, "时间", "SINCE")                                                \
    FIELD_IF(area != SW_NONE, "area", AREA, area, "地点", "PLACE", .is_wide = true)                \
    FIELD_IF(item->household != SW_NONE, "household", HOUSEHOLD, item->household, "户",            \
             "HOUSEHOLD", .is_rare = true)                                                         \
    FIELD_IF(!is_anonymous && item->author.name != SW_NONE, "by", ACCOUNT, id_of(e, item->author), \
             "提出人", "BY", .is_rare = true)                                                      \
    FIELD_IF(!is_anonymous && phone.n > 0, "phone", PHONE, phone, "手机号", "PHONE",               \
             "The sender of a text message.", .is_rare = true)                                     \
    FIELD_IF(feed.n > 0, "feed", TEXT, feed, NULL)                                                 \
    FIELD("count", INTEGER, item->count, "数量", "COUNT", .is_wide = true)                         \
    FIELD("summary", TEXT, kind->describe(e, item), "内容", "SUMMARY")                             \
    FIELD_IF(item->text != NULL, "text", TEXT, sw_str(item->text), "说明", "TEXT",                 \
             .is_rare = true)                                                                      \
    FIELD_IF(strcmp(item->kind, SW_TUNING_REVIEW) == 0, "tuning", OBJECT(tuning_type),             \
             put_tuning(out, item), NULL)                                                          \
    FIELD("is_proposal", BOOLEAN, kind->approve != NULL, NULL)                                     \
    FIELD("can_decide", BOOLEAN, can_decide(out, item), NULL)                                      \
    FIELD_IF(sw_unhandled_can_move(item), "can_move", BOOLEAN,                                     \
             out->viewer != NULL && has_permission(e, out->viewer, item),                          \
             .description = "`reply assign` can record the reply for another household.")          \
    FIELD("revision", INTEGER, item->revision, "版本", "REVISION", .is_wide = true)                \
    FIELD_IF(awaits_approval, "lacking_count", INTEGER, sw_review_lacks(e, item), "还差几人",      \
             "APPROVALS NEEDED", .is_wide = true)                                                  \
    FIELD_IF(awaits_approval, "expires_on", DATE, sw_review_last_day(e, item), "有效期至",         \
             "LAST DAY", .is_wide = true)                                                          \
    FIELD_IF(item->approver.name != SW_NONE, "approved_by", ACCOUNT, id_of(e, item->approver),     \
             "已同意", "FIRST APPROVER", .is_wide = true)                                          \
    FIELD_IF(!awaits_approval && item->decider.name != SW_NONE, "decided_by", ACCOUNT,             \
             id_of(e, item->decider), "办理人", "DECIDED BY", .is_rare = true)                     \
    FIELD_IF(item->state != SW_REVIEW_WAITING, "ended_at", INSTANT, item->decided, "办理时间",     \
             "ENDED", .is_wide = true)                                                             \
    FIELD_IF(item->answer != NULL, "reason", TEXT, sw_str(item->answer), "办理意见", "REASON",     \
             .is_wide = true)

const struct sw_result_type sw_review_type = {"ReviewItem", SW_FIELDS(REVIEW)};

void sw_review_put(const struct sw_result *out, const struct sw_review_item *item)
{
    struct sw_engine *e = out->engine;
    const struct sw_review_kind *kind = sw_review_kind_of(item);
    const uint32_t area = sw_review_area(e, item);
    const struct sw_json *details = sw_review_details(e, item->details);
    const struct sw_str phone = sw_json_text(details, "phone");
    const struct sw_str feed = sw_json_text(details, "feed");
    const bool is_anonymous = phone.n > 0 && hides_objector(out, item);
    const bool awaits_approval = kind->approve != NULL && item->state == SW_REVIEW_WAITING;

    SW_PUT_FIELDS(out, REVIEW);
}

struct sw_str sw_review_state_of(struct sw_call *call)
{
    const struct sw_review_item *item =
        sw_review_find(sw_call_engine(call), sw_arg_number(call, "review", 0));

    return sw_str(item == NULL ? "" : state_type.choices[item->state].chinese);
}

static void put_item(struct sw_listing *l, const void *item)
{
    sw_review_put(&l->out, item);
}

static void offer(void *listing, const struct sw_review_item *item)
{
    struct sw_listing *l = listing;

    if (sw_review_is_visible(l->out.engine, l->out.viewer, item))
        sw_listing_offer(l, item);
}

static void each_item(struct sw_listing *l)
{
    const struct sw_review_item *item;

    sw_review_each(l->out.engine, offer, l);
    for (uint32_t i = 0; (item = sw_review_at(l->out.engine, i)) != NULL; i++) {
        if (item->state != SW_REVIEW_WAITING)
            offer(l, item);
    }
}

static uint32_t area_of(const struct sw_listing *l, const void *item)
{
    return sw_review_area(l->out.engine, item);
}

/* Hides the ended items, unless a filter asks for some of them. */
static bool is_finished(const struct sw_listing *l, const void *item)
{
    return ((const struct sw_review_item *)item)->state != SW_REVIEW_WAITING &&
           sw_listing_filter(l, "returned").text.n == 0;
}

static bool is_of_kind(const struct sw_listing *l, const void *item, struct sw_filter_value kind)
{
    (void)l;
    return sw_str_is(kind.text, ((const struct sw_review_item *)item)->kind);
}

static bool is_mine(const struct sw_listing *l, const void *item, struct sw_filter_value unused)
{
    (void)unused;
    return can_decide(&l->out, item);
}

#define RETURNED_FOR (7 * 86400 * SW_SECOND)

/* Checks whether the item is a proposal of the viewer that has lately ended without effect, and
 * that the viewer has neither withdrawn nor followed by another of its kind. */
static bool is_returned(const struct sw_listing *l, const void *listed,
                        struct sw_filter_value unused)
{
    const struct sw_engine *e = l->out.engine;
    const struct sw_review_item *item = listed, *other;
    const uint32_t me = l->out.viewer == NULL ? SW_NONE : cadre_of(e, l->out.viewer);

    (void)unused;
    if ((item->state != SW_REVIEW_DECLINED && item->state != SW_REVIEW_EXPIRED &&
         !sw_tuning_is_void(item)) ||
        sw_review_kind_of(item)->approve == NULL || e->now - item->decided > RETURNED_FOR ||
        me == SW_NONE || !sw_account_is(e, item->author, me) || sw_account_is(e, item->decider, me))
        return false;
    for (uint32_t i = 0; (other = sw_review_at(e, i)) != NULL; i++) {
        if (other->at > item->decided && other->household == item->household &&
            strcmp(other->kind, item->kind) == 0 && sw_account_is(e, other->author, me))
            return false;
    }
    return true;
}

static int64_t identity_of(const struct sw_review_item *item)
{
    return item->number != 0 ? item->number : (int64_t)(item->key & INT64_MAX);
}

static struct sw_sort_key most_pressing_first(const struct sw_listing *l, const void *item)
{
    (void)l;
    return SW_SORT_KEY((int64_t)sw_review_kind_index(item), identity_of(item));
}

static struct sw_sort_key newest_first(const struct sw_listing *l, const void *item)
{
    (void)l;
    return SW_SORT_KEY(-((const struct sw_review_item *)item)->at, -identity_of(item),
                       sw_str(sw_review_kind_of(item)->name));
}

const struct sw_resource sw_review_resource = {
    .type = &sw_review_type,
    .put = put_item,
    .each = each_item,
    .item_size = sizeof(struct sw_review_item),
    .area_of = area_of,
    .is_finished = is_finished,
    SW_FILTERS({{"kind", "KIND", .help = N_("only items of this kind")}, is_of_kind, &kind_type},
               {{"mine", NULL, N_("only items that the caller can decide"), .type = SW_ARG_FLAG},
                .matches = is_mine},
               {{"returned", NULL,
                 N_("only the caller's proposals that were declined or expired this week"),
                 .type = SW_ARG_FLAG},
                .matches = is_returned}),
    SW_ORDERS({"kind", .key = most_pressing_first}, {"new", .key = newest_first}),
};

/* ---- totals ------------------------------------------------------------------------------- */

struct totals {
    const struct sw_result *out;
    uint32_t *of_kind, *entries;
};

static void count_item(void *ctx, const struct sw_review_item *item)
{
    const struct totals *t = ctx;

    if (!can_decide(t->out, item))
        return;
    t->of_kind[sw_review_kind_index(item)] += item->number == 0 ? item->count : 1;
    t->entries[sw_review_kind_index(item)]++;
}

#define TOTAL(FIELD, FIELD_IF)                                                                     \
    FIELD("kind", ENUM(kind_type), sw_str(kind->name), "类别", "KIND")                             \
    FIELD("count", INTEGER, t.of_kind[i], "件数", "COUNT")                                         \
    FIELD("entry_count", INTEGER, t.entries[i],                                                    \
          .description = "The rows of `review list --mine`, one of which may stand for a queue.")  \
    FIELD("is_proposal", BOOLEAN, kind->approve != NULL, NULL)                                     \
    FIELD("is_urgent", BOOLEAN, kind->is_urgent, NULL)

const struct sw_result_type sw_review_total_type = {"ReviewTotal", SW_FIELDS(TOTAL)};

void sw_review_totals_put(const struct sw_result *out)
{
    const struct sw_review_kind *kind;
    struct totals t = {.out = out};
    size_t kinds = 0;

    while (sw_review_kind_at(kinds) != NULL)
        kinds++;
    t.of_kind = SW_ARENA_ARRAY(&out->engine->arena, uint32_t, kinds + 1);
    t.entries = SW_ARENA_ARRAY(&out->engine->arena, uint32_t, kinds + 1);
    sw_review_each(out->engine, count_item, &t);
    for (size_t i = 0; (kind = sw_review_kind_at(i)) != NULL; i++) {
        if (t.of_kind[i] > 0)
            SW_PUT_OBJECT(out, TOTAL);
    }
}

/* ---- the rows of one item ----------------------------------------------------------------- */

struct numbered_row {
    uint32_t position;
    struct sw_review_row row;
};

#define ROW(FIELD, FIELD_IF)                                                                       \
    FIELD_IF(row->area != SW_NONE, "area", AREA, row->area, "地点", "PLACE", .is_rare = true)      \
    FIELD_IF(row->household != SW_NONE, "household", HOUSEHOLD, row->household, "户", "HOUSEHOLD", \
             .is_rare = true)                                                                      \
    FIELD("text", TEXT, row->text, "内容", "CHANGE")                                               \
    FIELD("fact_changes", LIST(OBJECT(sw_fact_change_type)),                                       \
          sw_stored_changes_put(&l->out, changes, true), "改动", "VALUES", .is_rare = true)

static void put_row(struct sw_listing *l, const void *item)
{
    const struct sw_review_row *row = &((const struct numbered_row *)item)->row;
    const struct sw_json *changes =
        sw_json_first(sw_review_details(l->out.engine, row->values), "changes");

    SW_PUT_FIELDS(&l->out, ROW);
}

static void each_row(struct sw_listing *l)
{
    const struct sw_review_item *item = *(const struct sw_review_item **)l->context;
    const struct sw_review_kind *kind = sw_review_kind_of(item);
    size_t n = 0;
    const struct sw_review_row *rows =
        kind->rows == NULL ? NULL : kind->rows(l->out.engine, item, &n);

    for (uint32_t i = 0; i < n; i++)
        sw_listing_offer(l, &(struct numbered_row){.row = rows[i], .position = i});
}

const struct sw_resource sw_review_row_resource = {
    .type = &(const struct sw_result_type){"ReviewRow", SW_FIELDS(ROW)},
    .put = put_row,
    .each = each_row,
    SW_ORDERS({"position", sw_lowest_index_first, .is_natural = true}),
};
