/* reply.c - unhandled replies, which a person has to read. An item is the index of one. */
#include "engine/replies/replies.h"
#include <shouwang/view/reply.h>

static const struct sw_result_type reply_kind = {
    "ReplyKind",
    SW_CHOICES(SW_CHOICE("unclear", "无法识别", "not understood"),
               SW_CHOICE("refused", "未受理", "not accepted"),
               SW_CHOICE("other_family", "可能说的是别的户", "may be about another family"),
               SW_CHOICE("lead", "上报别的户，未确认", "lead, not confirmed"),
               SW_CHOICE("stranger", "陌生号码", "unknown number"),
               SW_CHOICE("help", "求助，请回电话", "asks for help"))};

#define REPLY(FIELD, FIELD_IF)                                                                     \
    FIELD("reply", INTEGER, u->number, "短信号", "REPLY")                                          \
    FIELD("at", INSTANT, u->at, "时间", "AT")                                                      \
    FIELD("kind", ENUM(reply_kind), sw_str(sw_unhandled_reason_names[u->why]), "为什么", "WHY")    \
    FIELD_IF(cadre != SW_NONE, "cadre", CADRE, cadre, "姓名", "NAME")                              \
    FIELD("phone", PHONE, sw_str(u->phone), "手机号", "PHONE")                                     \
    FIELD("text", TEXT, sw_str(u->text), "写了什么", "TEXT")

static void put_reply(struct sw_listing *l, const void *item)
{
    const struct sw_unhandled_reply *u = sw_unhandled_get(l->out.engine, sw_item_index(item));
    uint32_t cadre = sw_registry_phone(&l->out.engine->registry, sw_str(u->phone));

    SW_PUT_FIELDS(&l->out, REPLY);
}

static void each_reply(struct sw_listing *l)
{
    sw_listing_offer_indexes(l, sw_n_unhandled(l->out.engine));
}

static struct sw_sort_key newest_first(const struct sw_listing *l, const void *item)
{
    return SW_SORT_KEY(-(int64_t)sw_unhandled_get(l->out.engine, sw_item_index(item))->number);
}

const struct sw_resource sw_reply_resource = {
    .type = &(const struct sw_result_type){"Reply", SW_FIELDS(REPLY)},
    .put = put_reply,
    .each = each_reply,
    .item_size = sizeof(uint32_t),
    SW_ORDERS({"new", .key = newest_first}),
};
