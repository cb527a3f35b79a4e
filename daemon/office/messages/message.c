/* message.c - the stored messages with their delivery status. An item is a struct sw_queue_row. */
#include "office/messages/message.h"
#include "core/engine/notify/tracking/delivery_status.h"

static bool kind_at(const struct sw_ruleset *rules, size_t i, struct sw_str *name,
                    struct sw_str *label)
{
    static const char *const kinds[][2] = {
        {"alert", "预警"},
        {"rise", "升级"},
        {"cause", "新情况"},
        {"withdrawn", "已撤销"},
        {"ended", "已结束"},
        {"remind", "催办"},
        {"escalate", "督办"},
        {"overdue", "督办汇总"},
        {"clarify", "追问"},
        {"corrected", "更正"},
        {"copy", "抄送"},
        {"handover", "换人负责"},
        {"confirmation", "确认短信"},
        /* The next three kinds are no longer sent, but upgraded databases still hold them. */
        {"drill", "演练"},
        {"backlog", "启用前的预警"},
        {"long_wait", "排队过久"},
        {"owners", "责任人缺位"},
        {"feed", "异常提醒"},
        {"warning", "预警信号待核对"},
        {"emergency", "紧急情况未发预警"},
        {"question", "询问"},
        {"advisory", "黄色预警"},
        {"ask", "轮到办理"},
        {"many", "多户合一"},
        {"weekly", "每周待办"},
        {"storm", "预警排队待发"},
        {"fault", "系统异常"},
        {"alive", "每周报平安"},
        {"witness", "告知本人"},
        {"phone_replaced", "换号通知"},
        {"applicant", "给申报人"},
        {"reviews", "待办提醒"},
        {"review_ended", "未获批准"},
        {"restored", "恢复备份"},
        {"applications", "申报已办结"},
        {"introduction", "首次说明"},
        {"event", "推给别的系统"},
    };

    (void)rules;
    if (i >= SW_COUNTOF(kinds))
        return false;
    *name = sw_str(kinds[i][0]);
    *label = sw_str(kinds[i][1]);
    return true;
}

const struct sw_result_type sw_message_kind_type = {
    .name = "MessageKind",
    .kind = SW_RESULT_ENUM,
    .description = "The purpose of a message, such as \"alert\" or \"remind\".",
    .choice_at = kind_at,
};

static bool status_at(const struct sw_ruleset *rules, size_t i, struct sw_str *name,
                      struct sw_str *label)
{
    (void)rules;
    if (i >= SW_DELIVERY_OTHER)
        return false;
    *name = sw_str(sw_delivery_status_names[i]);
    *label = sw_str(sw_delivery_statuses[i].chinese);
    return true;
}

const struct sw_result_type sw_delivery_status_type = {
    .name = "DeliveryStatus",
    .kind = SW_RESULT_ENUM,
    .description = "A status such as \"delivered\" or \"failed\", or a gateway's own word.",
    .choice_at = status_at,
};

/* The choices are in the order of sw_outbox_row.state. */
static const struct sw_result_type outbox_state = {
    "OutboxState", SW_CHOICES(SW_CHOICE("pending", "待发送", "waiting"),
                              SW_CHOICE("sending", "发送中"), SW_CHOICE("final", "已处理"))};

#define MESSAGE(FIELD, FIELD_IF)                                                                   \
    FIELD("id", TEXT, m->id, "消息", "MESSAGE")                                                    \
    FIELD_IF(m->number > 0, "case", INTEGER, m->number, "个案", "CASE")                            \
    FIELD("kind", ENUM(sw_message_kind_type), m->kind, "类型", "KIND")                             \
    FIELD("gateway", TEXT, m->gateway, "网关", "GATEWAY")                                          \
    FIELD_IF(m->to.n > 0, "phone", PHONE, m->to, "收件人", "TO")                                   \
    FIELD("text", TEXT, m->body, NULL)                                                             \
    FIELD("state", CHOICE(outbox_state), row->out.state, "状态", "STATE")                          \
    FIELD_IF(row->status.n > 0, "status", ENUM(sw_delivery_status_type), row->status, "结果",      \
             "STATUS")                                                                             \
    FIELD_IF(row->status_at != 0, "status_at", INSTANT, row->status_at, NULL)                      \
    FIELD("attempt_count", INTEGER, row->out.attempts, "次数", "TRIES")                            \
    FIELD("at", INSTANT, m->created, "生成时间", "MADE")                                           \
    FIELD_IF(m->expires > 0 && m->expires != SW_TIME_NEVER, "expires_at", INSTANT, m->expires,     \
             NULL)                                                                                 \
    FIELD_IF(row->detail.n > 0, "detail", TEXT, row->detail, "说明", "DETAIL")

const struct sw_result_type sw_message_type = {"Message", SW_FIELDS(MESSAGE)};

void sw_message_put(const struct sw_result *out, const struct sw_queue_row *row)
{
    const struct sw_message_row *m = &row->out.message;

    SW_PUT_FIELDS(out, MESSAGE);
}

static void put_message(struct sw_listing *l, const void *item)
{
    sw_message_put(&l->out, item);
}

/* Returns the two numbers of a message's id, negated. */
static struct sw_sort_key newest_first(const struct sw_listing *l, const void *item)
{
    struct sw_str rest = ((const struct sw_queue_row *)item)->out.message.id;
    struct sw_str first;
    int64_t input = 0, number = 0;

    (void)l;
    if (sw_str_split(&rest, '-', &first) && sw_str_int(first, &input))
        sw_str_int(rest, &number);
    return SW_SORT_KEY(-input, -number);
}

static void offer(void *listing, const struct sw_queue_row *row)
{
    sw_listing_offer(listing, row);
}

static void each_message(struct sw_listing *l)
{
    struct sw_filter_value number = sw_listing_filter(l, "case");
    char cursor[48] = "";
    struct sw_queue_filter filter = {
        .gateway = sw_listing_filter(l, "gateway").text,
        .status = sw_listing_filter(l, "status").text,
        .number = number.number,
        .waiting_only = sw_listing_filter(l, "waiting").text.n > 0,
        .to = *(const struct sw_str *)l->context,
        .limit = l->paging->limit + 1,
    };

    if (l->paging->has_cursor)
        snprintf(cursor, sizeof(cursor), "%lld-%lld", -(long long)l->paging->after.first,
                 -(long long)l->paging->after.second);
    filter.before = sw_str(cursor);
    /* There is no case 0, which the query would read as "every case". */
    if (number.text.n == 0 || number.number > 0)
        sw_query_queue(l->query, &filter, offer, l, &l->err);
}

const struct sw_resource sw_message_resource = {
    .type = &sw_message_type,
    .put = put_message,
    .each = each_message,
    SW_FILTERS(
        {.arg = {"to", "CADRE",
                 .help = N_("only to this phone number, or this cadre's id or name")}},
        {.arg = {"gateway", "GATEWAY", N_("only through this gateway"), .kind = "gateway"}},
        {.arg = {"case", "CASE", N_("only about this case"), SW_ARG_NUMBER, .kind = "case"}},
        {{"status", "STATUS",
          .help = N_("only with this delivery status, such as delivered or failed")},
         .values = &sw_delivery_status_type},
        {.arg = {"waiting", NULL, N_("only messages that are not sent yet"), .type = SW_ARG_FLAG}}),
    SW_ORDERS({"new", newest_first, .is_natural = true}),
    .is_uncounted = true,
};
