/* subscription.c - a subscription as the API shows it. */
#include "office/feeds/feeds_internal.h"

#define SUBSCRIPTION(FIELD, FIELD_IF)                                                              \
    FIELD("subscription", TEXT, s->name, "订阅", "SUBSCRIPTION")                                   \
    FIELD("layout", TEXT, s->layout, NULL)                                                         \
    FIELD("is_down", BOOLEAN, s->is_down, "中断", "DOWN",                                          \
          "The last read failed, or there was none for two days.")                                 \
    FIELD("read_at", INSTANT, s->read_at, "最近读取", "READ")                                      \
    FIELD_IF(s->succeeded_at != 0, "succeeded_at", INSTANT, s->succeeded_at, "最近成功",           \
             "LAST SUCCESS")                                                                       \
    FIELD("row_count", INTEGER, s->rows, "行数", "ROWS")                                           \
    FIELD("refused_count", INTEGER, s->refused, "拒收", "REFUSED")                                 \
    FIELD("unregistered_count", INTEGER, s->unregistered, "不在名册", "UNREGISTERED")              \
    FIELD("missing_count", INTEGER, s->missing, "没读到的行", "MISSING")                           \
    FIELD_IF(s->error.n > 0, "error", TEXT, s->error, "原因", "ERROR")

const struct sw_result_type sw_subscription_status_type = {"SubscriptionStatus",
                                                           SW_FIELDS(SUBSCRIPTION)};

void sw_subscriptions_put(const struct sw_result *out, const struct sw_subscription_status *s,
                          struct sw_str feed)
{
    for (; s != NULL; s = s->next) {
        if (sw_str_eq(s->feed, feed))
            SW_PUT_OBJECT(out, SUBSCRIPTION);
    }
}
