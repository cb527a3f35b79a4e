/* rows.c - the persisted tables of notices, sent messages, receivers, phones and storms. */
#include "core/engine/notify/notify_internal.h"
#include "core/engine/notify/tracking_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

const char *const sw_notice_kinds[] = {
    "alert",          "rise",         "cause",    "withdrawn", "corrected",    "remind",
    "escalate",       "copy",         "handover", "ask",       "question",     "advisory",
    "ended",          "storm",        "witness",  "owners",    "applications", "feed",
    "reviews",        "review_ended", "restored", "warning",   "emergency",    "confirmation",
    "unacknowledged", "words",        NULL};
static const char *const waits[] = {"nothing", "quiet",    "group", "budget", "morning",  "overdue",
                                    "storm",   "approval", "table", "turn",   "finished", NULL};

#define NOTICE(name, m, is_) COLUMN(name, struct sw_notice, m, is_)
static const struct sw_member notice_columns[] = {
    NOTICE("id", id, IS_ORDER),
    NOTICE("number", index, IS_CASE),
    NOTICE("receiver", to, IS_RECEIVER),
    WORDS("notice", struct sw_notice, kind, sw_notice_kinds),
    WORDS("waits", struct sw_notice, waits, waits),
    NOTICE("since", since, IS_TIME),
    NOTICE("sent", sent.at, IS_TIME),
    NOTICE("level", sent.level, IS_LEVEL),
    NOTICE("answers", answers, IS_INT),
    NOTICE("until", until, IS_TIME),
    NOTICE("holder", holder, IS_INDEX),
    NOTICE("rule", rule, IS_RULE),
    NOTICE("sent_rule", sent.rule, IS_RULE),
    NOTICE("place", place, IS_AREA),
    NOTICE("text", text, IS_TEXT_OF),
    NOTICE("by_time", by_time, IS_INT),
    NOTICE("by_standard", by_standard, IS_INT),
    NOTICE("of_disaster", of_disaster, IS_INT),
    NOTICE("waited", waited, IS_INT),
    NOTICE("missed", missed, IS_INT),
    NOTICE("knows", sent.knows, IS_INT),
    NOTICE("replied", replied, IS_INT),
    NOTICE("passed_guard", passed_guard, IS_INT),
    NOTICE("message", sent.message, IS_ORDER),
    NOTICE("losses", sent.losses, IS_INT),
    NOTICE("news_message", sent.news, IS_ORDER),
    NOTICE("has_request", has_request, IS_INT),
    NOTICE("has_ladder_step", has_ladder_step, IS_INT),
    NOTICE("has_escalation", has_escalation, IS_INT),
    NOTICE("by_hand", by_hand, IS_INT),
    NOTICE("reminded_at", sent.reminded_at, IS_TIME),
    NOTICE("topic", topic, IS_TEXT_OF | IN_CLEAR),
    NOTICE("sender", sender, IS_TEXT | IN_CLEAR),
    NOTICE("about", about, IS_INT),
    NOTICE("alert", alert, IS_INT),
    NOTICE("sent_alert", sent.alert, IS_INT),
    NOTICE("about_item", about_item, IS_INT),
};

static void persist_notice(struct sw_engine *e, uint64_t i)
{
    sw_put_row(e, &sw_notice_table, &e->notify->notices.at[i], 0,
               e->notify->notices.at[i].to == SW_NONE);
}

static bool load_notice(struct sw_engine *e, void *object, uint64_t which)
{
    const struct sw_notice *row = object;
    struct sw_notify *m = e->notify;

    (void)which;
    if (row->to == SW_NONE) {
        free(row->text);
        free(row->topic);
        return false;
    }
    *SW_ADD(m->notices) = *row;
    sw_notice_loaded(e, m->notices.n - 1);
    return true;
}

const struct sw_persisted_table sw_notice_table = {
    TABLE("notice", TABLE_NOTICE, notice_columns, 1, sizeof(struct sw_notice)), persist_notice,
    load_notice};

/* ---- messages ----------------------------------------------------------------------------- */

#define SENT(name, m, is_) COLUMN(name, struct sw_sent, m, is_)
static const struct sw_member sent_columns[] = {
    SENT("message", id, IS_ORDER),
    WHICH("n", IS_INT),
    SENT("number", index, IS_CASE),
    SENT("phone", phone, IS_TEXT | IN_CLEAR),
    SENT("day", day, IS_DAY),
    SENT("rank", rank, IS_INT),
    SENT("segments", segments, IS_INT),
    SENT("needs_number", needs_number, IS_INT),
    SENT("is_answered", is_answered, IS_INT),
    SENT("call_part", call, IS_INT),
    SENT("lost_at", lost_at, IS_TIME),
    SENT("item", item, IS_INT),
    SENT("worded_at", at, IS_TIME),
    SENT("status", status, IS_INT),
    SENT("mention", mention, IS_INT),
};

void sw_persist_sent(struct sw_engine *e, uint32_t i, bool deleted)
{
    sw_put_row(e, &sw_sent_table, &e->notify->sent.at[i],
               i - sw_sent_find(e, e->notify->sent.at[i].id), deleted);
}

static void persist_sent(struct sw_engine *e, uint64_t id)
{
    for (uint32_t i = sw_sent_find(e, (int64_t)id);
         i < e->notify->sent.n && e->notify->sent.at[i].id == (int64_t)id; i++)
        sw_persist_sent(e, i, false);
}

static bool load_sent(struct sw_engine *e, void *object, uint64_t which)
{
    (void)which;
    *SW_ADD(e->notify->sent) = *(const struct sw_sent *)object;
    return true;
}

const struct sw_persisted_table sw_sent_table = {
    TABLE("sent", TABLE_SENT, sent_columns, 2, sizeof(struct sw_sent)), persist_sent, load_sent};

/* ---- receivers and phones ----------------------------------------------------------------- */

#define RECEIVER(name, m, is_) COLUMN(name, struct sw_receiver, m, is_)
static const struct sw_member receiver_columns[] = {
    WHICH("cadre", IS_CADRE),
    RECEIVER("day", day, IS_DAY),
    RECEIVER("in_day", in_day, IS_INT),
    RECEIVER("had_overdue", had_overdue, IS_INT),
    RECEIVER("weekly_on", weekly_on, IS_DAY),
    RECEIVER("replied_at", exchange.replied_at, IS_TIME),
    RECEIVER("last_reply", exchange.last_reply, IS_INT),
    RECEIVER("responses", exchange.responses, IS_HASHES | IN_CLEAR),
    RECEIVER("relayed_at", exchange.relayed_at, IS_TIME),
    RECEIVER("is_redialled", is_redialled, IS_INT),
    RECEIVER("reminded_at", reminded_at, IS_TIME),
    RECEIVER("called_at", called_at, IS_TIME),
    RECEIVER("rationed", rationed, IS_INT),
    RECEIVER("weekly_hash", weekly_hash, IS_INT),
};

static void persist_receiver(struct sw_engine *e, uint64_t cadre)
{
    static const struct sw_receiver blank;
    const struct sw_notify *m = e->notify;

    sw_put_row(e, &sw_receiver_table,
               cadre * 2 < m->receivers.n ? &m->receivers.at[cadre * 2] : &blank, cadre, false);
}

static bool load_receiver(struct sw_engine *e, void *object, uint64_t which)
{
    struct sw_receiver *row = object;

    if ((uint32_t)which == SW_NONE)
        return false;
    row->first = sw_receiver_of(e, (uint32_t)which)->first;
    *sw_receiver_of(e, (uint32_t)which) = *row;
    return true;
}

const struct sw_persisted_table sw_receiver_table = {
    TABLE("receiver", TABLE_RECEIVER, receiver_columns, 1, sizeof(struct sw_receiver)),
    persist_receiver, load_receiver};

#define PHONE(name, m, is_) COLUMN(name, struct sw_phone, m, is_)
static const struct sw_member phone_columns[] = {
    PHONE("phone", phone, IS_TEXT | IN_CLEAR), PHONE("since", since, IS_TIME),
    PHONE("failures", failures, IS_INT),       PHONE("detail", detail, IS_CHARS),
    PHONE("delivered", delivered, IS_INT),     PHONE("answered", answered, IS_INT),
};

static void persist_phone(struct sw_engine *e, uint64_t phone)
{
    const struct sw_phone *p = sw_phone_find(e, (uint32_t)phone);

    sw_put_row(e, &sw_phone_table, p != NULL ? p : &(struct sw_phone){.phone = (uint32_t)phone}, 0,
               p == NULL);
}

static bool load_phone(struct sw_engine *e, void *object, uint64_t which)
{
    const struct sw_phone *row = object;

    (void)which;
    *sw_phone_of(e, row->phone) = *row;
    return true;
}

const struct sw_persisted_table sw_phone_table = {
    TABLE("phone", TABLE_PHONE, phone_columns, 1, sizeof(struct sw_phone)), persist_phone,
    load_phone};

/* ---- storms ------------------------------------------------------------------------------- */

const char *const sw_storm_states[] = {"held", "released", "over", NULL};

#define STORM(name, m, is_) COLUMN(name, struct sw_storm, m, is_)
static const struct sw_member storm_columns[] = {
    WHICH("number", IS_INT),
    STORM("at", at, IS_TIME),
    STORM("ended", ended, IS_TIME),
    STORM("rule", rule, IS_TEXT | IN_CLEAR),
    STORM("by", by, IS_TEXT),
    STORM("reason", reason, IS_TEXT),
    STORM("usual", usual, IS_INT),
    STORM("bound", bound, IS_INT),
    STORM("held", held, IS_INT),
    WORDS("state", struct sw_storm, state, sw_storm_states),
    STORM("drain_at", drain_at, IS_TIME),
};

static void persist_storm(struct sw_engine *e, uint64_t i)
{
    sw_put_row(e, &sw_storm_table, &e->notify->storms.at[i], i + 1, false);
}

static bool load_storm(struct sw_engine *e, void *object, uint64_t which)
{
    struct sw_notify *m = e->notify;

    (void)which;
    *SW_ADD(m->storms) = *(const struct sw_storm *)object;
    return true;
}

const struct sw_persisted_table sw_storm_table = {
    TABLE("storm", TABLE_STORM, storm_columns, 1, sizeof(struct sw_storm)), persist_storm,
    load_storm};
