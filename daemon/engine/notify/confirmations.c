/* receipts.c - who answered hears that the answer arrived, how the case stands by it, and what
 * comes next until when. One text for all that was answered since the last: at once by day, in the
 * morning for what came at night. It is made when it goes, so it says what is true then. */
#include "engine/notify/notify_internal.h"
#include <shouwang/base/utf8.h>

enum { RECEIPTS_MAX = 64 }; /* the most cases that one confirmation covers */

void sw_receipt_owe(struct sw_engine *e, uint32_t cadre, uint32_t index)
{
    struct sw_notice *n = sw_notice_of(e, cadre, index);

    if (n == NULL || e->rules->sending.receipts == RECEIPTS_NONE)
        return;
    sw_notices_recall(e, index); /* perhaps the answer opened it again */
    if (!n->replied)
        sw_touch_notice(e, n);
    n->replied = true;
}

/* Cases of theirs that a receipt is owed for, in order; how many there are. */
static uint32_t owed(struct sw_engine *e, uint32_t cadre, uint32_t *index, uint32_t max)
{
    struct sw_notice *at = e->notify->notices.at;
    uint32_t n = 0;

    for (uint32_t i = sw_notices_to(e, cadre); i != SW_NONE; i = at[i].next_to) {
        uint32_t k = n < max ? n : max;

        if (at[i].index == SW_NONE || !at[i].replied)
            continue;
        for (; k > 0 && index[k - 1] > at[i].index; k--) {
            if (k < max)
                index[k] = index[k - 1];
        }
        if (k < max)
            index[k] = at[i].index;
        n++;
    }
    return n;
}

static void settle(struct sw_engine *e, uint32_t cadre, uint32_t index)
{
    struct sw_notice *n = sw_notice_of(e, cadre, index);

    sw_touch_notice(e, n);
    n->replied = false;
}

void sw_receipts_ask(struct sw_engine *e, uint32_t cadre)
{
    uint32_t index;

    if (owed(e, cadre, &index, 1) > 0)
        sw_notice_text(e, cadre, NOTICE_RECEIPT, SW_STR("回执"));
}

/* The first measure that is meant for the cause, else the first for any; NULL: none says how. */
static const struct sw_life_measure *advice(const struct sw_engine *e, uint32_t index)
{
    const struct sw_life *l = e->rules->workflow;
    uint32_t rule = sw_leading_cause(e, index);
    const struct sw_life_measure *any = NULL;

    for (size_t i = 0; i < l->n_measures; i++) {
        const struct sw_life_measure *m = &l->measure[i];

        if (m->how.n == 0)
            continue;
        if (any == NULL && m->categories == UINT64_MAX)
            any = m;
        if (rule != SW_NONE && m->categories != UINT64_MAX &&
            (m->categories >> e->rules->rule[rule].category & 1) != 0)
            return m;
    }
    return any;
}

/* What is done for the household takes the case on from here. */
static bool wants_measure(const struct sw_engine *e, const struct sw_case *c)
{
    uint8_t next = e->rules->workflow->move[c->state][ON_MEASURE].next;

    return c->closed == SW_DAY_NEVER && next != LIFE_REFUSED && next != c->state;
}

/* Whose the next step is decides what there is to say. */
static struct sw_str text_of_one(struct sw_engine *e, uint32_t cadre, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_registry *r = &e->registry;
    bool is_theirs = c->acting == SW_NONE || r->cadre[c->acting].phone == r->cadre[cadre].phone;
    enum sw_template text = c->closed != SW_DAY_NEVER
                                ? (sw_case_is_fresh(e, c) ? TEXT_RECEIPT_END : TEXT_RECEIPT_OVER)
                            : is_theirs ? TEXT_RECEIPT
                                        : TEXT_RECEIPT_OTHER;
    const struct sw_pair who = {"who", is_theirs ? SW_STR("")
                                                 : sw_registry_text(r, r->cadre[c->acting].name)};
    const struct sw_life_measure *m =
        text == TEXT_RECEIPT && wants_measure(e, c) ? advice(e, index) : NULL;

    if (m != NULL)
        return sw_case_text(e, index, e->rules->wording.text[TEXT_RECEIPT_HELP],
                            (const struct sw_pair[]){{"measure", m->label}, {"how", m->how}}, 2);
    return sw_case_text(e, index, e->rules->wording.text[text], &who, 1);
}

/* Whoever was only asked hears what they said, and not what became of it. */
static struct sw_str word_for(const struct sw_engine *e, uint32_t phone, uint32_t index)
{
    static const char *const said[][2] = {[VOICE_NEEDY] = {"扛不住", "您说的户会有人去看"},
                                          [VOICE_COPES] = {"扛得住", "没有要帮的户"},
                                          [VOICE_UNSURE] = {"说不准", "说不准"}};
    const struct sw_case *c = sw_case_at(e, index);
    const struct sw_asked *voice = sw_voice_by_phone(e, index, phone);

    return voice == NULL || voice->said <= VOICE_LATE
               ? e->rules->workflow->state[c->state].label
               : sw_str(said[voice->said][sw_is_area(c->subject)]);
}

/* "5155属实待帮扶、5157未遇到人等": as many as have room. */
static struct sw_str text_of_many(struct sw_engine *e, uint32_t phone, const uint32_t *index,
                                  uint32_t n, uint32_t all)
{
    struct sw_str wording =
        e->rules->wording.text[sw_voice_by_phone(e, index[0], phone) != NULL ? TEXT_RECEIPT_ASKED
                                                                             : TEXT_RECEIPT_MANY];
    struct sw_pair pairs[] = {{"count", sw_arena_printf(&e->arena, "%u", all)},
                              {"cases", SW_STR("")}};
    size_t room = SMS_CHARACTERS - sw_utf8_length(sw_fill(e, wording, pairs, 2)) - strlen("等") / 3;
    struct sw_buf cases = {0};
    struct sw_str text;
    uint32_t i = 0;

    for (; i < n; i++) {
        size_t before = cases.n;

        sw_buf_printf(&cases, "%s%.*s%u%.*s", i == 0 ? "" : "、",
                      SW_STR_ARG(sw_masked_name(e, sw_case_at(e, index[i])->subject)),
                      sw_case_number(e, index[i]), SW_STR_ARG(word_for(e, phone, index[i])));
        if (sw_utf8_length(sw_buf_view(&cases)) > room) {
            cases.n = before;
            break;
        }
    }
    if (i < all)
        sw_buf_cstr(&cases, "等");
    pairs[1].value = sw_buf_view(&cases);
    text = sw_fill(e, wording, pairs, 2);
    sw_buf_free(&cases);
    return text;
}

void sw_receipts_send(struct sw_engine *e, uint32_t cadre)
{
    uint32_t phone = e->registry.cadre[cadre].phone;
    uint32_t index[RECEIPTS_MAX];
    uint32_t all = owed(e, cadre, index, RECEIPTS_MAX);
    uint32_t n = all < RECEIPTS_MAX ? all : RECEIPTS_MAX;

    if (n == 0)
        return; /* another told it */
    sw_send_text(e, cadre, index[0], "receipt",
                 n == 1 && sw_voice_by_phone(e, index[0], phone) == NULL
                     ? text_of_one(e, cadre, index[0])
                     : text_of_many(e, phone, index, n, all));
    settle(e, cadre, index[0]);
    for (uint32_t i = 1; i < n; i++) {
        sw_record_also(e, index[i]);
        settle(e, cadre, index[i]);
    }
}
