/* dead_letter.c - messages that no channel delivered and that still matter. Their owner is the head
 * of the county's team. An item is the index of an unconfirmed message. */
#include "core/engine/notify/notify.h"
#include "core/engine/notify/tracking/tracking.h"
#include "office/messages/messages_internal.h"

static void put_cases(const struct sw_result *out, int64_t id)
{
    const struct sw_sent *s;

    for (uint32_t i = 0; (s = sw_sent_at(out->engine, id, i)) != NULL && s->index != SW_NONE; i++)
        SW_PUT(out, INTEGER, sw_case_number(out->engine, s->index));
}

#define DEAD_LETTER(FIELD, FIELD_IF)                                                               \
    FIELD("id", TEXT, sw_sent_name(&e->arena, u->id), "消息", "MESSAGE")                           \
    FIELD("at", INSTANT, u->made, "生成时间", "MADE")                                              \
    FIELD("kind", ENUM(sw_message_kind_type), sw_intern_text(names, u->kind), "类型", "KIND")      \
    FIELD("gateway", TEXT, sw_intern_text(names, u->gateway), "网关", "GATEWAY")                   \
    FIELD_IF(u->status < SW_DELIVERY_OTHER, "status", ENUM(sw_delivery_status_type),               \
             sw_str(sw_delivery_status_names[u->status]), "结果", "STATUS")                        \
    FIELD_IF(cadre != SW_NONE, "cadre", CADRE, cadre, "收件人", "TO")                              \
    FIELD_IF(phone.n > 0, "phone", PHONE, phone, "手机号", "PHONE")                                \
    FIELD_IF(owner != SW_NONE, "owner", CADRE, owner, "由谁处理", "OWNER")                         \
    FIELD("case_numbers", LIST(INTEGER), put_cases(&l->out, u->id), "个案", "CASES")

static void put_dead_letter(struct sw_listing *l, const void *item)
{
    struct sw_engine *e = l->out.engine;
    const struct sw_intern *names = sw_message_names(e);
    const struct sw_unconfirmed *u = sw_unconfirmed_get(e, sw_item_index(item));
    const struct sw_sent *s = sw_sent_at(e, u->id, 0);
    struct sw_str phone = sw_registry_text(&e->registry, s->phone);
    uint32_t cadre = sw_number_cadre(e, s->phone);
    uint32_t owner = sw_county_cadre(e, s->index);

    SW_PUT_FIELDS(&l->out, DEAD_LETTER);
}

static void each_dead_letter(struct sw_listing *l)
{
    const struct sw_engine *e = l->out.engine;

    for (uint32_t i = 0; i < sw_n_unconfirmed(e); i++) {
        const struct sw_unconfirmed *u = sw_unconfirmed_get(e, i);

        if (sw_is_dead_letter(e, u) && sw_sent_at(e, u->id, 0) != NULL)
            sw_listing_offer(l, &i);
    }
}

static struct sw_sort_key newest_first(const struct sw_listing *l, const void *item)
{
    return SW_SORT_KEY(-sw_unconfirmed_get(l->out.engine, sw_item_index(item))->id);
}

const struct sw_resource sw_dead_letter_resource = {
    .type = &(const struct sw_result_type){"DeadLetter", SW_FIELDS(DEAD_LETTER)},
    .put = put_dead_letter,
    .each = each_dead_letter,
    .item_size = sizeof(uint32_t),
    SW_ORDERS({"new", .key = newest_first}),
};
