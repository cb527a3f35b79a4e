/* corrections.c - what made a case true was taken back: a record, a rule, a number.
 *
 * When nothing else was ever behind it and nobody has answered, the case ends as withdrawn; when
 * the same matter comes after all it is open again, under the number people know. When something
 * else carries it, it stays. Whoever was told hears once what holds. */
#include "engine/cases/cases_internal.h"
#include "engine/rooms.h"

enum { BACK_DAYS = 30 };

/* On which level the case would have been without what was taken back; 0: there would be none. A
 * question does not outlast its causes. */
static uint8_t true_level(const struct sw_engine *e, const struct sw_case *c)
{
    uint8_t level = sw_level_since(e, c->subject, sw_zone_day(e->rules->schema->zone, c->opened));

    return level > c->level && !sw_case_is_asking(e, c) ? level : c->level;
}

void sw_case_forget_told(struct sw_engine *e, uint32_t index)
{
    struct sw_case *c = sw_touch_case(e, index);
    size_t n;
    struct sw_hit *hits = sw_hits(e, c->subject, &n);

    sw_touch_subject(e, c->subject);
    for (size_t i = 0; i < n && sw_subject_of(e, c->subject)->newest_case == index; i++)
        hits[i].told = 0; /* of a later case they know */
    c->told_level = 0;
    c->told_at = 0;
}

/* A cause that people were told of never was; from now on they are not told of it. */
static bool was_named(struct sw_engine *e, uint32_t subject)
{
    size_t n;
    struct sw_hit *hits = sw_hits(e, subject, &n);
    bool any = false;

    sw_touch_subject(e, subject);
    for (size_t i = 0; i < n; i++) {
        bool is_wrong = hits[i].is_named && hits[i].state == HIT_OFF && hits[i].gone == 0;

        any |= is_wrong;
        hits[i].is_named = hits[i].is_named && !is_wrong;
    }
    return any;
}

/* Steps that say why the causes are no more. */
static const struct {
    enum sw_step step;
    const char *text;
} steps[] = {
    [GONE_TAKEN_BACK] = {STEP_WITHDRAWN, "触发的记录已被撤销"},
    [GONE_REPLACED] = {STEP_REPLACED, "部门新报的数替换了触发的记录"},
    [GONE_UNLISTED] = {STEP_UNLISTED, "部门新报的名单里已没有触发的记录"},
    [GONE_RULES] = {STEP_WITHDRAWN, "规则或标准改了，按现在的不成立"},
};

/* By mistake they were told of a higher level, whose clock goes: there is as much time again as the
 * true one leaves, or as the answer did that was given before. */
static bool calm(struct sw_engine *e, uint32_t index, uint8_t level)
{
    struct sw_case *c = sw_touch_case(e, index);

    if (c->told_level <= level || level == 0 || c->clock.paused > 0 ||
        e->rules->workflow->state[c->state].cleared)
        return false;
    c->told_level = level;
    if (sw_case_waits(e, c))
        sw_clock_anew(e, index);
    else
        sw_clock_follow(e, index, e->rules->workflow->start);
    return true;
}

void sw_case_correct(struct sw_engine *e, uint32_t index, enum sw_gone gone)
{
    struct sw_case *c = sw_touch_case(e, index);
    uint8_t level = true_level(e, c);
    bool ends = e->rules->workflow->move[c->state][ON_WITHDRAWN].next != LIFE_REFUSED;

    bool was_wrong = was_named(e, c->subject);

    sw_step_by(e, index, steps[gone].step, SW_STR("engine"), sw_str(steps[gone].text));
    if (!ends || level > 0) {
        if (!calm(e, index, level) && !sw_case_waits(e, c))
            return;
        if (c->level == 0) /* that risk is over, and nobody has looked into it */
            c->told_level = level;
        sw_case_tells(e, index, NOTICE_CORRECTED, TELL_TOLD, SW_NONE);
        e->cases->requests.at[e->cases->requests.n - 1].is_wrong = was_wrong;
        return;
    }
    sw_case_tells(e, index, NOTICE_WITHDRAWN, TELL_TOLD, SW_NONE);
    sw_case_by_engine(e, index, ON_WITHDRAWN);
}

/* ---- after all ------------------------------------------------------------------------------- */

bool sw_case_is_withdrawn(const struct sw_case *c)
{
    return c->closed != SW_DAY_NEVER && c->cleared == SW_DAY_NEVER;
}

uint32_t sw_case_withdrawn(const struct sw_engine *e, uint32_t subject)
{
    uint32_t index = sw_subject_of(e, subject)->newest_case;
    const struct sw_case *c = index == SW_NONE ? NULL : &e->cases->at[index];
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    if (c == NULL || !sw_case_is_withdrawn(c))
        return SW_NONE;
    for (size_t i = 0; i < n; i++) { /* rules came back, and have never been without it */
        if (sw_is_cause(e, &hits[i]) && hits[i].since <= c->closed)
            return index;
    }
    return e->today - c->closed <= BACK_DAYS ? index : SW_NONE;
}

void sw_case_revive(struct sw_engine *e, uint32_t index)
{
    struct sw_case *c = sw_touch_case(e, index);

    sw_case_reopen(e, index);
    c->state = e->rules->workflow->start;
    c->outcome = c->reason = 0;
    c->due = 0;
    c->nearest = OF_HOUSEHOLD;
}
