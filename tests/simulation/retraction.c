/* retraction.c - the property that an import followed by its retraction changes no case.
 *
 * The first line `wrongly LINE` copies the county. Such lines go only to the original, and all
 * others to both. `undone FILE` compares the two, and discards the copy. */
#include "engine/cases/checkpoints.h"
#include "engine/evaluate/edits.h"
#include "engine/feeds/feeds.h"
#include "simulation.h"
#include <shouwang/engine/imports.h>

/* ---- the lines ---------------------------------------------------------------------------- */

static void emit_wrong_events(struct generator *g, const char *file)
{
    static const char *const rows[] = {"medical.bill kind=inpatient self_paid=3000",
                                       "medical.bill kind=inpatient self_paid=16000",
                                       "medical.bill kind=inpatient self_paid=90000",
                                       "medical.refund payer=relief amount=40000",
                                       "house.lost cause=flood damage=collapsed",
                                       "house.repaired",
                                       "insurance.paid amount=50000",
                                       "income.year amount=300000"};

    for (unsigned i = 0; i < 4; i++) {
        const char *row = rows[tap_below(&g->random, SW_COUNTOF(rows))];
        const int type = (int)strcspn(row, " ");
        const unsigned h = household_with_case(g);

        sw_buf_printf(&g->lines, "wrongly event %.*s H%u%s file=%s", type, row, h, row + type,
                      file);
        if (strstr(row, "medical") != NULL)
            sw_buf_printf(&g->lines, " person=P%u", h);
        sw_buf_cstr(&g->lines, "\n");
    }
}

void generate_mistake(struct generator *g)
{
    char file[32];

    snprintf(file, sizeof(file), "名册%u", ++g->lists);
    sw_buf_clear(&g->lines);
    /* A lossy gateway would lose other messages in the twin. */
    sw_buf_printf(&g->lines, "%spass 1m\n",
                  g->play->gateway == GATEWAY_LOSSY ? "gateway delivers\n" : "");
    if (tap_below(&g->random, 3) == 0) {
        sw_buf_cstr(&g->lines, "wrongly ");
        emit_list(g, g->lists);
    } else {
        emit_wrong_events(g, file);
    }
    if (tap_below(&g->random, 2) == 0)
        sw_buf_printf(&g->lines, "pass %ud\n", 1 + tap_below(&g->random, 6));
    sw_buf_printf(&g->lines, "wrongly retract %s by=X1 reason=导错了\nundone %s\n", file, file);
}

/* ---- the comparison ----------------------------------------------------------------------- */

static void describe(const struct sw_engine *e, uint32_t subject, char out[120])
{
    const uint32_t index = sw_open_case(e, subject);
    const struct sw_case *c = index == SW_NONE ? NULL : sw_case_at(e, index);

    snprintf(out, 120, "no case");
    if (c != NULL)
        snprintf(out, 120, "%.*s, level %u, finding %u, owner %d, due %lld%s",
                 SW_STR_ARG(e->rules->workflow->state[c->state].name), c->level, c->verdict,
                 (int)c->owner, (long long)(sw_clock_due(c) / SW_SECOND),
                 sw_clock_is_late(c) ? ", late" : "");
}

/* Checks whether a case waited for its message when the file came, or has come about since. Its
 * deadline then depends on the storms that it shares with the file's alerts. */
static bool shares_budget(const struct mistake *m, uint32_t subject)
{
    const struct sw_engine *twin = sw_service_engine(m->twin.service);
    const uint32_t index = sw_open_case(twin, subject);

    return index != SW_NONE && twin->now > m->at && sw_case_waits(twin, sw_case_at(twin, index)) &&
           (sw_case_at(twin, index)->clock.began > m->at ||
            sw_clock_is_held(sw_case_at(twin, index)));
}

static bool awaits_order(const struct sw_engine *e, uint32_t subject)
{
    const uint32_t index = sw_open_case(e, subject);

    return index != SW_NONE && sw_is_held(e, index);
}

/* Checks whether a hit is pinned by an edit that is forgotten once the hit holds by itself. If the
 * file brings that about, the approver of its retraction decides on the hit. */
static bool has_passing_pin(const struct sw_engine *e, uint32_t subject)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    for (size_t i = 0; i < n; i++) {
        const struct sw_edit *edit = sw_edit_of_pin(e, subject, hits[i].pin);

        if (edit != NULL && (edit->kind == EDIT_OTHER || edit->kind == EDIT_EVENT))
            return true;
    }
    return false;
}

/* Checks whether a cause began and ended today. Hits are dated by day, so the engine cannot know
 * that this was before the file, and leaves the case to a person. */
static bool has_cause_ended_today(const struct sw_engine *e, uint32_t subject)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    while (n > 0 && (hits[n - 1].since != e->today || hits[n - 1].ended != e->today))
        n--;
    return n > 0;
}

/* Checks whether the twin's entry or exit goes on from an earlier step, as it must after the file
 * has moved the family or brought it back. */
static bool repeats_steps(const struct sw_engine *e, const struct sw_engine *twin, uint32_t subject)
{
    const struct sw_workflow_state *states = e->rules->workflow->state;
    const uint32_t index = sw_open_case(e, subject);
    const struct sw_case *is, *wanted;

    if (index == SW_NONE || index != sw_open_case(twin, subject))
        return false;
    is = sw_case_at(e, index);
    wanted = sw_case_at(twin, index);
    return states[is->state].procedure != PROCEDURE_NONE &&
           states[is->state].procedure == states[wanted->state].procedure &&
           is->state <= wanted->state && is->level == wanted->level;
}

/* Checks whether informants are still asked about a case that the twin has too, at the same level.
 * There the questions may have gone out sooner, and their time may be over. */
static bool still_asks(const struct sw_engine *e, const struct sw_engine *twin, uint32_t subject)
{
    const uint32_t index = sw_subject_of(e, subject)->newest_case;
    const struct sw_case *is = index == SW_NONE ? NULL : sw_case_at(e, index);
    const uint32_t same = sw_subject_of(twin, subject)->newest_case;

    return is != NULL && sw_case_is_asking(e, is) && same != SW_NONE &&
           sw_case_at(twin, same)->opened == is->opened &&
           sw_case_at(twin, same)->level == is->level;
}

/* Checks whether retracting the mistaken file has also undone an earlier file. That can happen if
 * the earlier file was retracted on the day when the mistaken one was imported: retractions are
 * dated by day, so the engine tries the earlier retraction again. */
static bool undoes_earlier_file(const struct mistake *m, const struct sw_engine *e,
                                uint32_t subject)
{
    const struct sw_engine *twin = sw_service_engine(m->twin.service);
    const struct sw_checkpoint_list was = sw_checkpoints_of(twin, subject);
    const struct sw_checkpoint_list is = sw_checkpoints_of(e, subject);

    for (uint32_t i = 0; i < was.n && i < is.n; i++) {
        if (was.at[i].import == is.at[i].import && was.at[i].retracted == sw_local_day(e, m->at) &&
            was.at[i].exception == EXCEPTION_OTHER_CAUSE && is.at[i].exception == EXCEPTION_NONE)
            return true;
    }
    return false;
}

/* Checks whether a case was withdrawn because the retraction has ended its household again. The
 * twin can still have such a case if it was serious when the household ended, and was lowered
 * afterwards. */
static bool ends_with_household(const struct sw_engine *e, const struct sw_engine *twin,
                                uint32_t subject)
{
    const uint32_t index = sw_open_case(twin, subject);

    return index != SW_NONE && index == sw_subject_of(e, subject)->newest_case &&
           sw_case_is_withdrawn(sw_case_at(e, index)) && sw_subject_has_ended(e, subject) &&
           sw_subject_has_ended(twin, subject) && !sw_case_outlasts_household(twin, index);
}

/* Checks whether two results of describe() are the same up to their deadlines. */
static bool differs_only_in_deadline(const char *is, const char *wanted)
{
    const char *due = strstr(is, ", due");

    return due != NULL && strncmp(is, wanted, (size_t)(due - is) + strlen(", due")) == 0;
}

/* A subject whose case is not the same as in the twin. */
struct difference {
    const struct sw_engine *engine, *twin;
    uint32_t subject;
    enum sw_exception label; /* the engine's own explanation */
    bool is_only_deadline;
    bool has_time_passed; /* since the wrong file came */
};

static bool is_specified(struct checker *c, const struct difference *d)
{
    const uint32_t s = d->subject;
    const struct sw_household *h = sw_is_area(s) ? NULL : &d->twin->registry.household[s];
    const bool has_gateway_failed = c->mistake->twin.gateway == GATEWAY_FAILS && d->has_time_passed;

    return exempt(c, EX_SHARED_BUDGET, d->is_only_deadline && shares_budget(c->mistake, s)) ||
           exempt(c, EX_FAILING_GATEWAY, has_gateway_failed && still_asks(d->engine, d->twin, s)) ||
           exempt(c, EX_NO_MEMBER_LEFT,
                  h != NULL && h->is_empty && sw_open_case(d->engine, s) == SW_NONE) ||
           exempt(c, EX_NEVER_REGISTERED, h != NULL && h->standing.ended == SW_END_RETRACTED);
}

static bool is_known_fault(struct checker *c, const struct difference *d)
{
    const struct sw_engine *e = d->engine, *twin = d->twin;
    const uint32_t s = d->subject;
    const bool has_other_cause = d->label == EXCEPTION_OTHER_CAUSE;

    return exempt(c, EX_WAIT_RESTARTS, d->label == EXCEPTION_RESTARTED) ||
           exempt(c, EX_PIN_LOST,
                  (has_other_cause || sw_subject_of(e, s)->level == 0) &&
                      has_passing_pin(twin, s)) ||
           exempt(c, EX_APPROVALS_REPEATED,
                  d->label == EXCEPTION_MOVED_ON && repeats_steps(e, twin, s)) ||
           exempt(c, EX_BILL_STAYS_MATCHED,
                  has_other_cause && sw_n_pending(e) < sw_n_pending(twin)) ||
           exempt(c, EX_SAME_DAY_CAUSE,
                  has_other_cause && sw_open_case(e, s) != SW_NONE &&
                      has_cause_ended_today(twin, s)) ||
           exempt(c, EX_EARLIER_CASE_WITHDRAWN,
                  has_other_cause && ends_with_household(e, twin, s)) ||
           exempt(c, EX_EARLIER_FILE_UNDONE, undoes_earlier_file(c->mistake, e, s));
}

/* Checks whether the difference could come from waiting behind the wrong file's messages. */
static bool may_have_queued(const struct difference *d)
{
    if (!d->has_time_passed)
        return d->is_only_deadline && awaits_order(d->twin, d->subject);
    return d->is_only_deadline || still_asks(d->engine, d->twin, d->subject);
}

/* Checks whether the engine's own explanation is accepted, although nothing here verifies it. */
static bool is_taken_on_trust(struct checker *c, const struct difference *d)
{
    return exempt(c, EX_LABEL_QUEUED, d->label == EXCEPTION_QUEUED && may_have_queued(d)) ||
           exempt(c, EX_LABEL_OTHER_CAUSE,
                  d->label == EXCEPTION_OTHER_CAUSE && d->has_time_passed) ||
           exempt(c, EX_LABEL_MOVED_ON, d->label == EXCEPTION_MOVED_ON && d->has_time_passed);
}

static void compare(struct checker *c, const struct sw_engine *e, uint64_t import)
{
    struct sw_arena arena = {0};
    const struct sw_retracted_file file = sw_retracted_file_of(e, import, &arena);
    const struct sw_engine *twin = sw_service_engine(c->mistake->twin.service);

    for (uint32_t s = sw_subject_next(twin, SW_NONE); s != SW_NONE; s = sw_subject_next(twin, s)) {
        const uint32_t index = sw_subject_of(e, s)->newest_case;
        struct difference d = {.engine = e, .twin = twin, .subject = s};
        char is[120], wanted[120];

        describe(e, s, is);
        describe(twin, s, wanted);
        c->applied[INV_RETRACTED_CASES] += index != SW_NONE;
        if (strcmp(is, wanted) == 0)
            continue;
        d.label = index == SW_NONE ? EXCEPTION_NONE : sw_case_exception(e, index, file);
        d.is_only_deadline = differs_only_in_deadline(is, wanted);
        d.has_time_passed = twin->now > c->mistake->at;
        if (!is_specified(c, &d) && !is_known_fault(c, &d) && !is_taken_on_trust(c, &d))
            violated(c, INV_RETRACTED_CASES, "%.*s (exception %d) has %s, instead of %s",
                     SW_STR_ARG(subject_id(e, s)), d.label, is, wanted);
    }
    sw_arena_free(&arena);
}

/* Checks whether an act has left an unconfirmed edit in the county. */
static bool has_edit_of(const struct sw_engine *e, uint64_t act)
{
    for (uint32_t s = sw_subject_next(e, SW_NONE); s != SW_NONE; s = sw_subject_next(e, s)) {
        size_t n;
        const struct sw_edit *edits = sw_edits_of(e, s, &n);

        while (n > 0) {
            if (edits[--n].act == act)
                return true;
        }
    }
    return false;
}

/* Lets a second person approve the retraction as a whole, and then what it does to cases. An
 * earlier edit that is asked about again stays unconfirmed, as in the twin. */
static void approve(const struct mistake *m, struct play *p)
{
    for (uint32_t n = m->last_review + 1; n <= sw_service_engine(p->service)->reviews->last_number;
         n++) {
        const struct sw_review_item *item = sw_review_find(sw_service_engine(p->service), n);
        char line[100];

        snprintf(line, sizeof(line), "event review.approve review/%u by=X2", n);
        if (item != NULL && item->state == SW_REVIEW_WAITING &&
            strcmp(item->kind, EFFECT_REVIEW) == 0 &&
            !has_edit_of(sw_service_engine(m->twin.service), item->key))
            run_line(p, line);
    }
}

void mistake_end(struct checker *c)
{
    if (c->mistake != NULL)
        play_end(&c->mistake->twin);
    free(c->mistake);
    c->mistake = NULL;
}

static void check_undone(struct checker *c, struct play *p, struct sw_str file)
{
    char id[SW_MATCH_SIZE];
    uint64_t import;

    approve(c->mistake, p);
    check_alerts(c, p, "undone");
    sw_import_id(file, id);
    sw_import_id_key(&sw_service_engine(p->service)->registry, id);
    if (sw_match_id_parse(sw_str(id), &import) &&
        sw_import_standing(sw_service_engine(p->service), import) == SW_IMPORT_RETRACTED)
        compare(c, sw_service_engine(p->service), import);
    else
        exempt(c, EX_NOT_RETRACTED, true);
    mistake_end(c);
}

char *mistake_follow(struct checker *c, struct play *p, char *line)
{
    /* The checks that follow must know that this line has approved a retraction. */
    static char nothing[] = "pass 0s # the retraction is approved";
    struct sw_str rest = sw_str(line);

    if (sw_str_drop_front(&rest, "undone ")) {
        if (c->mistake != NULL)
            check_undone(c, p, rest);
        return nothing;
    }
    if (!sw_str_drop_front(&rest, "wrongly ")) {
        if (c->mistake != NULL)
            run_line(&c->mistake->twin, line);
        return line;
    }
    if (c->mistake == NULL &&
        !exempt(c, EX_MISTAKE_BEFORE_GO_LIVE, sw_service_engine(p->service)->ctx.setup)) {
        c->mistake = sw_calloc(1, sizeof(*c->mistake));
        c->mistake->at = p->now;
        open_copy(p, "right", &c->mistake->twin);
    }
    if (c->mistake != NULL)
        c->mistake->last_review = sw_service_engine(p->service)->reviews->last_number;
    return line + strlen("wrongly ");
}
