/* overdue.c - the daily digest of overdue cases for township and county supervisors.
 *
 * A supervisor looks after thousands of households, so reminders and escalations of overdue cases
 * wait for the digest hour, red ones too. A digest is sent on each day on which at least one of
 * them waits. It counts every case that was reported to this supervisor and is still overdue, and
 * names the most urgent ones. Of a case that the supervisor handles, he or she is reminded by name,
 * like any other owner. */
#include "core/engine/cases/monitoring/routine.h"
#include "core/engine/notify/notify_internal.h"

bool sw_is_for_overdue_digest(const struct sw_engine *e, const struct sw_notice *n)
{
    return sw_is_prompt(n->kind) && (n->to & TEAM_BIT) == 0 && sw_notice_is_overdue(e, n) &&
           n->to != sw_case_at(e, n->index)->acting &&
           (sw_case_roles(e, n->index, n->to) & (SW_IS(ROLE_TOWNSHIP) | SW_IS(ROLE_COUNTY))) != 0;
}

/* Checks whether a notice belongs in a supervisor's daily digest of overdue cases. If so, sets *key
 * so that the notices sort by highest level first, and then by earliest deadline. */
static bool select_overdue(struct sw_engine *e, struct sw_notice *n, const void *ctx, int64_t *key)
{
    (void)ctx;
    if (n->waits != WAIT_OVERDUE && !sw_is_for_overdue_digest(e, n))
        return false;
    *key = (int64_t)(LEVELS_MAX - sw_case_level(sw_case_at(e, n->index))) << 56 |
           sw_case_at(e, n->index)->due;
    return true;
}

/* Drops the obsolete notices from `d`, a supervisor's daily summary of overdue cases, and returns
 * how many of the rest have not been sent yet. They are dropped in sorted order, so that the result
 * is the same after a restart. */
static size_t drop_obsolete(struct sw_engine *e, struct sw_notice_bundle *d)
{
    size_t waiting = 0;
    size_t n_left = 0;

    for (size_t i = 0; i < d->n; i++) {
        struct sw_notice *n = sw_bundled_notice(e, d, i);

        if (n->waits == WAIT_OVERDUE && sw_notice_drop_if_obsolete(e, n))
            continue;
        waiting += n->waits == WAIT_OVERDUE;
        d->at[n_left++] = d->at[i];
    }
    d->n = n_left;
    return waiting;
}

/* Returns the number of overdue cases on each level as text, such as "红色5件、橙色1件" (5 red, 1
 * orange). */
static struct sw_str levels_text(struct sw_engine *e, const struct sw_notice_bundle *d)
{
    size_t count[LEVELS_MAX + 1] = {0};
    struct sw_buf out = {0};

    for (size_t i = 0; i < d->n; i++)
        count[sw_case_shown_level(sw_case_at(e, sw_bundled_notice(e, d, i)->index))]++;
    for (size_t level = e->rules->n_levels + 1; level-- > 0;) {
        if (count[level] > 0)
            sw_buf_printf(&out, "%s%.*s%zu件", out.n > 0 ? "、" : "",
                          SW_STR_ARG(sw_shown_level_label(e, (uint8_t)level)), count[level]);
    }
    return sw_buf_move(&out, &e->arena);
}

/* Appends one case to the Chinese text of a digest of overdue cases: its level, its short
 * description, and in brackets the cadre in charge and how long it is overdue. */
static void put_case(struct sw_engine *e, struct sw_buf *out, uint32_t index)
{
    const struct sw_case *c = sw_case_at(e, index);
    size_t one = 1;

    sw_buf_str(out, sw_shown_level_label(e, sw_case_shown_level(c)));
    sw_buf_str(out, sw_list_cases(e, &index, &one, SMS_TWO, true));
    sw_buf_char(out, '(');
    sw_buf_str(out, c->acting == SW_NONE ? SW_STR("无人负责") : sw_receiver_name(e, c->acting));
    sw_buf_char(out, ',');
    sw_buf_str(out, sw_clock_left(e, index));
    sw_buf_char(out, ')');
}

/* Returns the text of a supervisor's daily digest of the overdue cases in `d`. It names as many
 * cases as two SMS segments hold, but at least one, and stores that number in *named. */
static struct sw_str digest_text(struct sw_engine *e, const struct sw_notice_bundle *d,
                                 size_t *named)
{
    struct sw_pair pairs[] = {{"count", sw_arena_printf(&e->arena, "%zu", d->n)},
                              {"levels", levels_text(e, d)},
                              {"cases", SW_STR("")}};
    struct sw_buf cases = {0};
    struct sw_str text = SW_STR("");

    for (*named = 0; *named < d->n; ++*named) {
        struct sw_str longer;

        sw_buf_cstr(&cases, *named > 0 ? "、" : "");
        put_case(e, &cases, sw_bundled_notice(e, d, *named)->index);
        pairs[2].value = sw_arena_printf(&e->arena, "%.*s%s", SW_STR_ARG(sw_buf_view(&cases)),
                                         *named + 1 < d->n ? "等" : "");
        longer = sw_fill(e, e->rules->wording.text[TEXT_OVERDUE], pairs, SW_COUNTOF(pairs));
        if (*named > 0 && sw_sms_length(e, longer) > SMS_TWO)
            break;
        text = longer;
    }
    sw_buf_free(&cases);
    return text;
}

static void send_digest(struct sw_engine *e, uint32_t cadre, const struct sw_notice_bundle *d)
{
    size_t named = 1;

    sw_send_text(e, cadre, sw_bundled_notice(e, d, 0)->index, "overdue",
                 d->n == 1 ? sw_notice_sms(e, sw_bundled_notice(e, d, 0))
                           : digest_text(e, d, &named));
    for (size_t i = 0; i < d->n; i++) {
        struct sw_notice *n = sw_bundled_notice(e, d, i);
        const uint8_t knew = n->sent.knows;

        /* Only the cases that the digest names are linked to the message, so that a reply without a
         * number cannot apply to a case that is only part of the digest's total. */
        if (i > 0 && i < named)
            sw_message_add_case(e, n->index);
        if (n->waits == WAIT_OVERDUE)
            sw_notice_finish(e, n, STEP_SENT, SW_STR(""));
        /* The supervisor counts as informed only of the cases that the digest names. The others
         * will need no correction or withdrawal. */
        sw_notice_mark_dirty(e, n);
        n->sent.knows = i < named ? KNOWS_ALERT : knew;
    }
}

void sw_overdue_send(struct sw_engine *e, uint32_t cadre)
{
    struct sw_notice_bundle d = sw_notices_collect(e, cadre, select_overdue, NULL);

    if (drop_obsolete(e, &d) == 0)
        return;
    if (!sw_receiver_today(e, cadre)->had_overdue) {
        sw_budget_spend(e, cadre);
        sw_receiver_today(e, cadre)->had_overdue = true;
        send_digest(e, cadre, &d);
        return;
    }
    for (size_t i = 0; i < d.n; i++) {
        if (sw_bundled_notice(e, &d, i)->waits == WAIT_OVERDUE)
            sw_notice_wait(e, sw_bundled_notice(e, &d, i), WAIT_OVERDUE, sw_digest_at(e),
                           SW_STR(""));
    }
}
