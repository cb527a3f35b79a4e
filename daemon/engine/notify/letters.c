/* letters.c - texts from phones that a person has to read: what was not understood or not accepted,
 * and what people write whom nobody registered. The county sees them as a list (lists/replies.c)
 * and says when one is done; an answer that is understood afterwards does it by itself.
 *
 * Anybody can write to a gateway, so a number has only so many on the list, and the list an end. */
#include "engine/rooms.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/utf8.h>

enum { LETTER_MAX = 2000, OF_STRANGERS_MAX = 500, OF_A_PHONE_MAX = 5, LETTER_DAYS = 30 };

const char *const sw_letter_words[] = {"unclear", "refused", "stranger", "help", NULL};

static void drop(struct sw_engine *e, uint32_t i)
{
    sw_put_row(e, &sw_letter_table, &e->letters.at[i], 0, true);
    memmove(e->letters.at + i, e->letters.at + i + 1,
            (--e->letters.n - i) * sizeof(*e->letters.at));
}

bool sw_letters_have_room(const struct sw_engine *e, struct sw_str phone)
{
    uint32_t strangers = 0;
    uint32_t theirs = 0;

    for (uint32_t i = 0; i < e->letters.n; i++) {
        strangers += e->letters.at[i].why >= LETTER_STRANGER;
        theirs += sw_str_is(phone, e->letters.at[i].phone);
    }
    return theirs < OF_A_PHONE_MAX && strangers < OF_STRANGERS_MAX;
}

bool sw_letter_add(struct sw_engine *e, struct sw_str phone, struct sw_str text,
                   enum sw_letter_why why)
{
    struct sw_letter u = {.at = e->now, .why = (uint8_t)why};
    struct sw_str begin = sw_utf8_prefix(text, LETTER_CHARACTERS);

    if (!sw_letters_have_room(e, phone))
        return false;
    if (e->letters.n == LETTER_MAX)
        drop(e, 0);
    u.number = ++e->last_letter;
    sw_utf8_copy(u.phone, sizeof(u.phone), phone);
    snprintf(u.text, sizeof(u.text), "%.*s", SW_STR_ARG(begin));
    *SW_ADD(e->letters) = u;
    sw_touch(e, KEPT_LETTER, u.number);
    return true;
}

void sw_letters_settle(struct sw_engine *e, struct sw_str phone)
{
    for (uint32_t i = e->letters.n; i-- > 0;) {
        if (sw_str_is(phone, e->letters.at[i].phone))
            drop(e, i);
    }
}

void sw_letters_pass_day(struct sw_engine *e)
{
    while (e->letters.n > 0 &&
           sw_zone_day(e->rules->schema->zone, e->letters.at[0].at) < e->today - LETTER_DAYS)
        drop(e, 0);
}

enum sw_verdict sw_letter_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    struct sw_str by;
    struct sw_str reason;
    uint32_t number;

    e->why = sw_act_read(env, "reply", UINT32_MAX, &number, &by, &reason, e->err);
    if (e->why != SW_ACCEPTED)
        return SW_VERDICT_REJECTED;
    for (uint32_t i = 0; i < e->letters.n; i++) {
        if (e->letters.at[i].number == number + 1) {
            drop(e, i);
            return SW_VERDICT_ACCEPTED;
        }
    }
    return sw_refuse(e, SW_REFUSED_CONFLICT, _("nobody waits for an answer to it any more"));
}

/* ---- rows ---------------------------------------------------------------------------------- */

#define LETTER(name, m, is_) COLUMN(name, struct sw_letter, m, is_)
static const struct sw_member letter_columns[] = {
    LETTER("number", number, IS_INT),
    LETTER("at", at, IS_TIME),
    LETTER("phone", phone, IS_CHARS),
    LETTER("text", text, IS_CHARS),
    WORDS("why", struct sw_letter, why, sw_letter_words),
};

static void keep_letter(struct sw_engine *e, uint64_t number)
{
    for (uint32_t i = 0; i < e->letters.n; i++) {
        if (e->letters.at[i].number == number)
            sw_put_row(e, &sw_letter_table, &e->letters.at[i], 0, false);
    }
}

static bool take_letter(struct sw_engine *e, void *object, uint64_t which)
{
    (void)which;
    *SW_ADD(e->letters) = *(const struct sw_letter *)object;
    return true;
}

const struct sw_table sw_letter_table = {
    TABLE("letter", KEPT_LETTER, letter_columns, 1, sizeof(struct sw_letter)), keep_letter,
    take_letter};
