/* report_messages.c - handles `report messages`: groups the billed texts and calls of a month, and
 * prices them. */
#include "core/engine/state/state.h"
#include "office/messages/messages.h"
#include "office/reports/progress_internal.h"
#include "office/reports/reports_internal.h"
#include "service/config/config.h"
#include <math.h>
#include <stdlib.h>

enum grouping { BY_KIND, BY_TOWN, BY_RULE, BY_GATEWAY };

struct group {
    struct sw_str key; /* a kind, a township's code, a rule or a gateway; may be empty */
    struct sw_billed n;
    double yuan; /* of the gateways that have a price */
};

struct report {
    struct sw_call *call;
    uint32_t area; /* SW_NONE for all messages */
    enum grouping by;
    SW_ROWS(struct group) groups;
    struct group total;
    bool has_price;            /* a gateway that was used has one */
    struct sw_intern unpriced; /* the names of the used gateways that have none */
};

/* ---- counting ----------------------------------------------------------------------------- */

static struct sw_str key_of(const struct report *r, const struct sw_billed_row *row, uint32_t area)
{
    const struct sw_engine *e = sw_call_engine(r->call);

    if (r->by != BY_TOWN)
        return r->by == BY_KIND ? row->kind : r->by == BY_RULE ? row->rule : row->gateway;
    return area == SW_NONE ? SW_STR("")
                           : sw_area_code(&e->registry, sw_township_of(e, AREA_BIT | area));
}

static struct group *group_of(struct report *r, struct sw_str key)
{
    for (size_t i = 0; i < r->groups.n; i++) {
        if (sw_str_eq(r->groups.at[i].key, key))
            return &r->groups.at[i];
    }
    *SW_ADD(r->groups) = (struct group){.key = sw_arena_str(&r->call->arena, key)};
    return &r->groups.at[r->groups.n - 1];
}

static void add_row(void *report, const struct sw_billed_row *row)
{
    struct report *r = report;
    const struct sw_registry *registry = sw_call_registry(r->call);
    const struct sw_yaml *gateway = sw_yaml_get(sw_call_config(r->call)->gateways,
                                                sw_arena_str(&r->call->arena, row->gateway).p);
    const struct sw_yaml *price = sw_yaml_get(gateway, "price");
    const uint32_t area = sw_registry_area(registry, row->area);
    struct group *sums[] = {&r->total, NULL};

    /* A gateway that addresses people by user id sends no SMS. Older messages do not say so. */
    if ((row->n.estimated > 0 && sw_yaml_get(gateway, "users_file") != NULL) ||
        (r->area != SW_NONE && (area == SW_NONE || !sw_area_within(registry, area, r->area))))
        return;
    sums[1] = group_of(r, key_of(r, row, area));
    for (size_t i = 0; i < SW_COUNTOF(sums); i++) {
        sw_billed_add(&sums[i]->n, &row->n);
        if (price != NULL)
            sums[i]->yuan += strtod(price->text.p, NULL) * (double)(row->n.segments + row->n.calls);
    }
    r->has_price |= price != NULL;
    if (price == NULL && row->n.segments + row->n.calls > 0)
        sw_intern_add(&r->unpriced, row->gateway);
}

/* Counts the months from `first` to `last`. Free the report with free_report(). */
static void count(struct report *r, const struct sw_outlines *all, int32_t first, int32_t last)
{
    if (r->area != SW_NONE && sw_call_registry(r->call)->area[r->area].parent == SW_NONE)
        r->area = SW_NONE; /* the county also pays for the messages that belong to no area */
    sw_billed_each(all, first, last, add_row, r);
}

static void free_report(struct report *r)
{
    free(r->groups.at);
    sw_intern_free(&r->unpriced);
}

/* ---- the result --------------------------------------------------------------------------- */

#define COSTS(FIELD, FIELD_IF)                                                                     \
    FIELD("text_count", INTEGER, g->n.texts, "短信", "TEXTS")                                      \
    FIELD("segment_count", INTEGER, g->n.segments, "计费条数", "PARTS")                            \
    FIELD("call_count", INTEGER, g->n.calls, "电话", "CALLS")                                      \
    FIELD_IF(r->has_price, "cost", AMOUNT, llround(g->yuan * 100), "费用(元)", "YUAN",             \
             "At today's prices, of the gateways that have one.", .is_rare = true)                 \
    FIELD("undelivered_count", INTEGER, g->n.undelivered, "其中未送达", "UNDELIVERED")             \
    FIELD_IF(g->n.uncertain > 0, "uncertain_count", INTEGER, g->n.uncertain, "可能另收",           \
             "UNCERTAIN", "Not counted, but maybe billed: a request got no response.",             \
             .is_rare = true)                                                                      \
    FIELD_IF(g->n.estimated > 0, "estimated_count", INTEGER, g->n.estimated, "其中估算",           \
             "ESTIMATED", "Texts whose parts were not recorded, as before release 4.1.",           \
             .is_rare = true)

#define GROUP(FIELD, FIELD_IF)                                                                     \
    FIELD("key", TEXT, g->key, "分组", "OF")                                                       \
    FIELD("label", TEXT, label_of(r, g->key), "名称", "LABEL", .is_rare = true)                    \
    COSTS(FIELD, FIELD_IF)
const struct sw_result_type sw_message_costs_type = {"MessageCosts", SW_FIELDS(GROUP)};

#define TOTAL(FIELD, FIELD_IF)                                                                     \
    FIELD("month", TEXT, sw_month_text(month, &r->call->arena), "月份", "MONTH")                   \
    COSTS(FIELD, FIELD_IF)
const struct sw_result_type sw_message_total_type = {SW_FIELDS(TOTAL)};

static struct sw_str label_of(const struct report *r, struct sw_str key)
{
    const struct sw_registry *registry = sw_call_registry(r->call);

    if (key.n == 0)
        return sw_str(r->by == BY_RULE ? _("about no case") : _("of no area"));
    if (r->by == BY_TOWN)
        return sw_area_name(registry, sw_registry_area(registry, key));
    if (r->by == BY_GATEWAY)
        return SW_STR("");
    return sw_call_label(r->call, r->by == BY_KIND ? &sw_message_kind_type : SW_TYPE_RULE, key);
}

static struct sw_sort_key largest_first(const struct group *g)
{
    return SW_SORT_KEY(-g->n.segments, -g->n.calls, g->key);
}

static int compare_groups(const void *a, const void *b)
{
    return sw_sort_key_compare(largest_first(a), largest_first(b));
}

static void put_report(struct report *r, int32_t month)
{
    const struct group *g;

    if (r->groups.n > 0)
        qsort(r->groups.at, r->groups.n, sizeof(*g), compare_groups);
    for (size_t i = 0; i < r->groups.n; i++) {
        g = &r->groups.at[i];
        SW_CALL_ITEM(r->call, largest_first(g), GROUP);
    }
    g = &r->total;
    SW_PUT_FIELDS(sw_call_result(r->call), TOTAL);
    for (uint32_t i = 0; i < r->unpriced.count; i++)
        sw_call_note(r->call, _("the gateway %.*s has no `price`, so its cost is not counted"),
                     SW_STR_ARG(sw_intern_text(&r->unpriced, i)));
}

enum sw_status sw_report_messages(struct sw_call *call)
{
    static const char *const names[] = {"kind", "town", "rule", "gateway"};
    int32_t month;
    struct report r = {.call = call};
    struct sw_outlines *outlines;

    for (enum grouping by = BY_KIND; by <= BY_GATEWAY; by++) {
        if (sw_str_is(sw_arg(call, "group_by"), names[by]))
            r.by = by;
    }
    if (sw_call_month(call, &month) != SW_STATUS_OK || sw_call_area(call, &r.area) != SW_STATUS_OK)
        return SW_STATUS_INVALID;
    outlines = sw_call_outlines(call, SW_BILL_OUTLINES);
    if (outlines == NULL)
        return SW_STATUS_FAILED;
    count(&r, outlines, month, month);
    sw_call_release_outlines(call, outlines);
    put_report(&r, month);
    free_report(&r);
    return SW_STATUS_OK;
}

struct sw_str sw_describe_message_costs(struct sw_call *call, const struct sw_outlines *all,
                                        uint32_t area, struct sw_report_span span)
{
    struct report r = {.call = call, .area = area, .by = BY_GATEWAY};
    struct sw_buf out = {0};

    count(&r, all, span.last - SW_THIS_MONTH + sw_span_first(span), span.last);
    sw_buf_printf(&out, "发出短信%lld条，按长度计费%s%lld条，打电话%lld次",
                  (long long)r.total.n.texts, r.total.n.estimated > 0 ? "约" : "",
                  (long long)r.total.n.segments, (long long)r.total.n.calls);
    if (r.has_price)
        sw_buf_printf(&out, "，按现在的单价合%.2f元%s", round(r.total.yuan * 100) / 100,
                      r.unpriced.count > 0 ? "（不含没填单价的通道）" : "");
    sw_buf_cstr(&out, "。");
    free_report(&r);
    return sw_buf_move(&out, &call->arena);
}
