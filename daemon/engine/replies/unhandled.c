/* unhandled.c - the list of replies that a person has to read: those that were not understood or
 * not accepted, reports about other families, and texts from unknown numbers.
 *
 * The county sees the list (view/reply.c) and closes each entry. A cadre's unclear or refused
 * reply is also closed by a later answer that is understood.
 *
 * Anyone can write to a gateway, so each kind of reply has its own quota and cannot push out
 * another kind. Reports and calls for help do not expire. */
#include "engine/replies/replies_internal.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/utf8.h>

enum { UNHANDLED_DAYS = 30 };

const char *const sw_unhandled_reason_names[] = {
    "unclear", "refused", "other_family", "lead", "stranger", "help", NULL};

/* The limits on how many replies of one kind may wait for a person to read them, in total and per
 * phone. At a limit the oldest reply is dropped if the matching `replaces` flag is set; otherwise
 * the new one is refused. */
static const struct quota {
    uint32_t most, most_of_phone;
    bool replaces, replaces_of_phone;
    bool expires; /* replies of this kind are deleted after UNHANDLED_DAYS */
} answers = {1000, 5, true, true, true}, reports = {2000, 50, false, false, false},
  strangers = {500, 5, true, false, true}, calls = {1000, 5, true, false, false};

static const struct quota *const quota_of[] = {
    [UNHANDLED_UNCLEAR] = &answers, [UNHANDLED_REFUSED] = &answers,    [UNHANDLED_OTHER] = &reports,
    [UNHANDLED_LEAD] = &reports,    [UNHANDLED_STRANGER] = &strangers, [UNHANDLED_HELP] = &calls};

void sw_unhandled_remove(struct sw_engine *e, uint32_t position)
{
    struct sw_unhandled_reply *u = &e->replies->unhandled.at[position];

    sw_put_row(e, &sw_unhandled_reply_table, u, 0, true);
    memmove(u, u + 1, (--e->replies->unhandled.n - position) * sizeof(*u));
}

enum sw_unhandled_reason sw_classify_stranger(const struct sw_engine *e, struct sw_arena *arena,
                                              struct sw_str phone, struct sw_str text)
{
    struct sw_reply_answer *answer = SW_ARENA_ARRAY(arena, struct sw_reply_answer, ANSWERS_MAX);

    /* The poster asks for the word "求助" (help). */
    if (sw_has_word(text, "求助 申报 救助") || sw_has_objection_word(text))
        return UNHANDLED_HELP;
    sw_reply_parse(arena, e->rules, text, sw_no_own_cases, NULL, answer);
    /* After a result, anything but thanks may be an objection. */
    if (answer[0].means != ON_ACKNOWLEDGED && sw_phone_got_result(e, phone, SW_NONE))
        return UNHANDLED_HELP;
    return answer[0].digit == NO_DIGIT && answer[0].means == ON_NEEDS_HELP ? UNHANDLED_HELP
                                                                           : UNHANDLED_STRANGER;
}

/* Checks whether another reply from `phone` may be added to the unhandled replies under the limits
 * `q`. If a limit has been reached, sets *replaced to the position of the oldest reply that counts
 * towards it, and otherwise to SW_NONE. */
static bool fits_quota(const struct sw_engine *e, struct sw_str phone, const struct quota *q,
                       uint32_t *replaced)
{
    uint32_t all = 0, oldest = SW_NONE;
    uint32_t theirs = 0, their_oldest = SW_NONE;

    for (uint32_t i = e->replies->unhandled.n; i-- > 0;) {
        if (quota_of[e->replies->unhandled.at[i].why] != q)
            continue;
        all++;
        oldest = i;
        if (sw_str_is(phone, e->replies->unhandled.at[i].phone)) {
            theirs++;
            their_oldest = i;
        }
    }
    *replaced = theirs >= q->most_of_phone ? their_oldest : all >= q->most ? oldest : SW_NONE;
    return theirs >= q->most_of_phone ? q->replaces_of_phone : all < q->most || q->replaces;
}

bool sw_unhandled_has_capacity(const struct sw_engine *e, struct sw_str phone,
                               enum sw_unhandled_reason why)
{
    uint32_t replaced;

    return fits_quota(e, phone, quota_of[why], &replaced);
}

bool sw_unhandled_add(struct sw_engine *e, struct sw_str phone, struct sw_str text,
                      enum sw_unhandled_reason why)
{
    struct sw_unhandled_reply u = {.at = e->now, .why = (uint8_t)why};
    struct sw_str begin = sw_utf8_prefix(text, UNHANDLED_CHARACTERS);
    uint32_t replaced;
    bool fits = fits_quota(e, phone, quota_of[why], &replaced);

    e->replies->dropped += replaced != SW_NONE;
    if (!fits)
        return false;
    if (replaced != SW_NONE)
        sw_unhandled_remove(e, replaced);
    u.number = ++e->replies->last_number;
    sw_utf8_copy(u.phone, sizeof(u.phone), phone);
    snprintf(u.text, sizeof(u.text), "%.*s", SW_STR_ARG(begin));
    *SW_ADD(e->replies->unhandled) = u;
    sw_mark_dirty(e, TABLE_UNHANDLED_REPLY, u.number);
    return true;
}

bool sw_unhandled_is_listed(const struct sw_engine *e, struct sw_str phone, struct sw_str text)
{
    for (uint32_t i = 0; i < e->replies->unhandled.n; i++) {
        if (sw_str_is(phone, e->replies->unhandled.at[i].phone) &&
            sw_str_is(sw_utf8_prefix(text, UNHANDLED_CHARACTERS), e->replies->unhandled.at[i].text))
            return true;
    }
    return false;
}

void sw_unhandled_resolve(struct sw_engine *e, struct sw_str phone)
{
    for (uint32_t i = e->replies->unhandled.n; i-- > 0;) {
        if (quota_of[e->replies->unhandled.at[i].why] == &answers &&
            sw_str_is(phone, e->replies->unhandled.at[i].phone))
            sw_unhandled_remove(e, i);
    }
}

void sw_unhandled_pass_day(struct sw_engine *e)
{
    for (uint32_t i = e->replies->unhandled.n; i-- > 0;) {
        if (quota_of[e->replies->unhandled.at[i].why]->expires &&
            sw_zone_day(e->rules->schema->zone, e->replies->unhandled.at[i].at) <
                e->today - UNHANDLED_DAYS)
            sw_unhandled_remove(e, i);
    }
}

uint32_t sw_unhandled_of_command(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_str by;
    struct sw_str reason;
    uint32_t number;

    e->ctx.why =
        sw_command_read_numbered(env, "reply", UINT32_MAX, &number, &by, &reason, e->ctx.err);
    if (e->ctx.why != SW_ACCEPTED)
        return SW_NONE;
    for (uint32_t i = 0; i < e->replies->unhandled.n; i++) {
        if (e->replies->unhandled.at[i].number == number + 1)
            return i;
    }
    (void)sw_refuse(e, SW_REFUSED_CONFLICT,
                    _("this reply is not on the list of unhandled replies"));
    return SW_NONE;
}

enum sw_verdict sw_reply_done(struct sw_engine *e, const struct sw_envelope *env)
{
    uint32_t i = sw_unhandled_of_command(e, env);

    if (i == SW_NONE)
        return SW_VERDICT_REJECTED;
    sw_unhandled_remove(e, i);
    return SW_VERDICT_ACCEPTED;
}

struct sw_reply_counts sw_engine_replies(const struct sw_engine *e)
{
    return (struct sw_reply_counts){e->replies->unhandled.n, e->replies->dropped};
}

/* ---- persisted rows ----------------------------------------------------------------------- */

#define REPLY(name, m, is_) COLUMN(name, struct sw_unhandled_reply, m, is_)
static const struct sw_member columns[] = {
    REPLY("number", number, IS_INT),
    REPLY("at", at, IS_TIME),
    REPLY("phone", phone, IS_CHARS),
    REPLY("text", text, IS_CHARS | SEALED),
    WORDS("why", struct sw_unhandled_reply, why, sw_unhandled_reason_names),
};

static void persist_row(struct sw_engine *e, uint64_t number)
{
    for (uint32_t i = 0; i < e->replies->unhandled.n; i++) {
        if (e->replies->unhandled.at[i].number == number)
            sw_put_row(e, &sw_unhandled_reply_table, &e->replies->unhandled.at[i], 0, false);
    }
}

static bool load_row(struct sw_engine *e, void *object, uint64_t which)
{
    (void)which;
    *SW_ADD(e->replies->unhandled) = *(const struct sw_unhandled_reply *)object;
    return true;
}

const struct sw_persisted_table sw_unhandled_reply_table = {
    TABLE("unhandled_reply", TABLE_UNHANDLED_REPLY, columns, 1, sizeof(struct sw_unhandled_reply)),
    persist_row, load_row};
