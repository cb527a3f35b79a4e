/* delivery_status.c - applies the delivery reports that gateways send. It finds the message, checks
 * whether the report is new, and updates the message, the phone's record and the cases. The format
 * of a report is described in <shouwang/engine/delivery_status.h>. */
#include "engine/notify/notify_internal.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/pseudonym.h>
#include <shouwang/base/utf8.h>

/* The most reports to keep about gateway ids that match no message yet. A gateway account that is
 * shared with other senders produces such reports without end. */
enum { EARLY_MAX = 10000 };

#define FATE(name, word, ...) word,
const char *const sw_fate_words[] = {SW_FATES(FATE) NULL};
#undef FATE
#define FATE(name, word, ...) {__VA_ARGS__},
const struct sw_fate_kind sw_fate_kinds[] = {SW_FATES(FATE){NULL, 3, false}};
#undef FATE

enum sw_fate sw_fate_called(struct sw_str word)
{
    enum sw_fate fate = 0;

    while (fate < SW_FATE_OTHER && !sw_str_is(word, sw_fate_words[fate]))
        fate++;
    return fate;
}

/* ---- parsing a report ------------------------------------------------------------------------ */

struct word {
    struct sw_str message, ref, state, detail;
    int64_t id;       /* the message, or 0 if the report matches none */
    uint16_t arrived; /* the bit of the segment that is reported as delivered, or 0 */
    uint16_t all;     /* the bits of all segments of the message */
    enum sw_fate fate;
};

static bool read_word(const struct sw_engine *e, const struct sw_json *body, struct word *w)
{
    const struct sw_ref *ref;
    int64_t part;
    int64_t parts;

    *w = (struct word){sw_json_text(body, "message"), sw_json_word(body, "ref"),
                       sw_json_text(body, "state"), sw_json_text(body, "detail"), .id = 0};
    if (w->message.n + w->ref.n == 0 || w->message.n > 64 || w->ref.n >= REF_SIZE ||
        (w->ref.n > 0 && memchr(w->ref.p, 0, w->ref.n) != NULL) || w->state.n == 0 ||
        w->state.n > 32)
        return false;
    ref = w->message.n > 0 ? NULL : sw_ref_find(e, w->ref);
    w->id = ref == NULL ? sw_sent_id(w->message) : ref->message;
    w->fate = sw_fate_called(w->state);
    if (w->fate == SW_FATE_DELIVERED && sw_str_int(sw_json_word(body, "part"), &part) &&
        sw_str_int(sw_json_word(body, "parts"), &parts) && parts > 1) {
        if (part < 1 || part > parts || parts > SEGMENTS_MAX)
            return false;
        w->arrived = (uint16_t)(1U << (part - 1));
        w->all = (uint16_t)((1U << parts) - 1);
    }
    return true;
}

/* Returns the status of the whole message, given this report and the `segments` that were delivered
 * before. A partly delivered message counts as accepted. */
static enum sw_fate of_whole(const struct word *w, uint16_t segments)
{
    return ((segments | w->arrived) & w->all) == w->all ? w->fate : SW_FATE_ACCEPTED;
}

static bool adds_to(const struct word *w, uint8_t rank, uint16_t segments)
{
    return sw_fate_kinds[w->fate].rank > rank && (w->arrived & segments) == 0;
}

static bool is_early(const struct word *w)
{
    return w->message.n == 0 && w->id == 0;
}

static bool is_news(const struct sw_engine *e, const struct word *w)
{
    const struct sw_sent *s = sw_sent_at(e, w->id, 0);
    const struct sw_ref *ref;

    if (!is_early(w))
        return s != NULL && adds_to(w, s->rank, s->segments);
    ref = sw_ref_find(e, w->ref);
    return w->fate != SW_FATE_OTHER &&
           (ref == NULL ? e->notify->early_refs < EARLY_MAX
                        : adds_to(w, sw_fate_kinds[ref->fate].rank, ref->segments));
}

/* ---- applying a report ----------------------------------------------------------------------- */

/* Reacts to a lost message about one case. If the fault lies with the gateway, an unanswered alert
 * to the acting cadre is passed to the next person, since the gateway may keep failing. A single
 * message that the phone did not get is left to the case's reminders. If the cadre was asked a
 * question, another informant is asked. */
static void reach_others(struct sw_engine *e, struct sw_sent s, enum sw_fate fate)
{
    const struct sw_case *c = sw_case_at(e, s.index);
    uint32_t cadre = sw_told_by_phone(e, c, s.phone);
    const struct sw_phone *p = sw_phone_find(e, s.phone);

    if (fate != SW_FATE_FAILED && fate != SW_FATE_REJECTED && cadre != SW_NONE &&
        cadre == c->acting && c->closed == SW_DAY_NEVER && sw_case_waits(e, c) &&
        !sw_case_is_asking(e, c) && !sw_number_is_bad(e, p))
        sw_pass_alert_on(e, s.index, cadre);
    sw_case_pass_over(e, s.index, cadre);
}

static void move_on(struct sw_engine *e, int64_t id, struct sw_str state, struct sw_str detail)
{
    enum sw_fate fate = sw_fate_called(state);
    const struct sw_sent *s = sw_sent_at(e, id, 0);
    uint32_t phone = s->phone;
    bool is_last;

    if (sw_fate_kinds[fate].rank <= s->rank)
        return;
    sw_record_fate(e, id, state, detail, SW_STR("gateway"));
    is_last = sw_channel_heard(e, id, fate);
    /* A carrier's failure report counts against the phone even if another channel is tried, because
     * that channel may never report a result. */
    if (phone == SW_NONE || (!is_last && fate != SW_FATE_FAILED))
        return;
    sw_phone_heard(e, phone, fate, detail.n > 0 ? detail : state);
    for (uint32_t i = 0;
         is_last && sw_fate_kinds[fate].is_lost && (s = sw_sent_at(e, id, i)) != NULL; i++) {
        if (s->index != SW_NONE)
            reach_others(e, *s, fate);
    }
}

static void keep_early(struct sw_engine *e, const struct word *w)
{
    struct sw_ref *ref = sw_ref_of(e, w->ref);
    enum sw_fate fate = of_whole(w, ref->segments);

    ref->segments |= w->arrived;
    if (sw_fate_kinds[fate].rank <= sw_fate_kinds[ref->fate].rank)
        return;
    ref->fate = (uint8_t)fate;
    snprintf(ref->detail, sizeof(ref->detail), "%.*s",
             SW_STR_ARG(sw_utf8_prefix(w->detail, sizeof(ref->detail) / 4)));
}

/* Links a gateway's id to our message, and applies the reports that arrived under that id
 * earlier. */
static void learn_ref(struct sw_engine *e, const struct word *w)
{
    struct sw_ref *ref = sw_ref_of(e, w->ref);
    bool was_early = ref->message == 0;

    ref->message = w->id;
    ref->day = e->today;
    if (!was_early)
        return;
    e->notify->early_refs--;
    sw_sent_of(e, w->id, 0)->segments |= ref->segments;
    move_on(e, w->id, sw_str(sw_fate_words[ref->fate]), sw_str(ref->detail));
}

static void take_word(struct sw_engine *e, const struct word *w)
{
    struct sw_sent *s = sw_sent_of(e, w->id, 0);

    sw_touch(e, KEPT_SENT, (uint64_t)w->id);
    s->segments |= w->arrived;
    move_on(e, w->id, of_whole(w, s->segments) == w->fate ? w->state : SW_STR("accepted"),
            w->detail);
    if (w->message.n > 0 && w->ref.n > 0)
        learn_ref(e, w);
}

enum sw_verdict sw_fate_apply(struct sw_engine *e, const struct sw_input *in)
{
    struct sw_json *body;
    struct word w;

    if (e->ctx.replaying)
        /* A replay loads the report's results from the persisted rows. */
        return SW_VERDICT_ACCEPTED;
    if (sw_json_parse(&e->arena, in->body, &body, e->ctx.err) != SW_OK) {
        e->ctx.why = SW_REFUSED_NOT_JSON;
        return SW_VERDICT_REJECTED;
    }
    if (!read_word(e, body, &w))
        return sw_refuse(e, SW_REFUSED_ENVELOPE,
                         _("a word on a message names the message and its state"));
    if (sw_sent_at(e, w.id, 0) != NULL)
        take_word(e, &w);
    /* The message is too old to be in memory, so only its stored row is updated. */
    else if (w.id != 0)
        sw_record_fate(e, w.id, w.state, w.detail, SW_STR("gateway"));
    else if (is_news(e, &w))
        keep_early(e, &w);
    return SW_VERDICT_ACCEPTED;
}

bool sw_delivery_report_is_repeat(const struct sw_engine *e, const struct sw_json *report)
{
    struct word w;

    return read_word(e, report, &w) && !is_news(e, &w);
}
