/* retraction.c - the property that a wrong file, once retracted, has cost no family its case or
 * its level.
 *
 * The first line `wrongly LINE` copies the county. Such lines go only to the original, and all
 * others to both. `undone FILE` compares the two, and discards the copy. */
#include "core/engine/evaluate/edits.h"
#include "simulation.h"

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

/* Checks whether a cause is pinned although a retraction, move or merge has taken its facts away.
 */
static bool has_cause_without_facts(const struct sw_engine *e, uint32_t subject)
{
    size_t n;
    const struct sw_hit *hits = sw_hits(e, subject, &n);

    for (size_t i = 0; i < n; i++) {
        const struct sw_edit *edit = sw_edit_of_pin(e, subject, hits[i].pin);

        if (edit != NULL && edit->kind == EDIT_OTHER)
            return true;
    }
    return false;
}

/* Checks that a case of the twin is open in the county too, at no lower level. */
static void compare_case(struct checker *c, const struct sw_engine *e, uint32_t twin_index)
{
    const struct sw_engine *twin = sw_service_engine(c->mistake->twin.service);
    const struct sw_case *wanted = sw_case_at(twin, twin_index);
    const uint32_t index = sw_open_case(e, wanted->subject);
    const struct sw_case *is = index == SW_NONE ? NULL : sw_case_at(e, index);

    c->applied[INV_RETRACTED_CASES]++;
    if (is != NULL &&
        (is->level >= wanted->level ||
         exempt(c, EX_LEVEL_OF_CLOSING, is->level >= sw_subject_of(twin, wanted->subject)->level)))
        return;
    if (exempt(c, EX_YELLOW_WITHOUT_CAUSE,
               sw_subject_of(twin, wanted->subject)->level == 0 &&
                   !sw_case_is_serious(twin, wanted)))
        return;
    if (!exempt(c, EX_LOWERING_APPROVED, has_cause_without_facts(twin, wanted->subject)))
        violated(c, INV_RETRACTED_CASES, "%.*s has %s", SW_STR_ARG(subject_id(e, wanted->subject)),
                 is == NULL ? "no case" : "a lower level");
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

static void mistake_begin(struct checker *c, struct play *p)
{
    c->mistake = sw_calloc(1, sizeof(*c->mistake));
    open_copy(p, "right", &c->mistake->twin);
}

void mistake_end(struct checker *c)
{
    if (c->mistake == NULL)
        return;
    play_end(&c->mistake->twin);
    free(c->mistake);
    c->mistake = NULL;
}

static void check_undone(struct checker *c, struct play *p)
{
    const struct sw_engine *twin = sw_service_engine(c->mistake->twin.service);

    approve(c->mistake, p);
    check_alerts(c, p, "undone");
    for (uint32_t s = sw_subject_next(twin, SW_NONE); s != SW_NONE; s = sw_subject_next(twin, s)) {
        if (sw_open_case(twin, s) != SW_NONE)
            compare_case(c, sw_service_engine(p->service), sw_open_case(twin, s));
    }
    mistake_end(c);
}

char *mistake_follow(struct checker *c, struct play *p, char *line)
{
    /* The checks that follow must know that this line has approved a retraction. */
    static char nothing[] = "pass 0s # the retraction is approved";
    struct sw_str rest = sw_str(line);

    if (sw_str_drop_front(&rest, "undone ")) {
        if (c->mistake != NULL)
            check_undone(c, p);
        return nothing;
    }
    if (!sw_str_drop_front(&rest, "wrongly ")) {
        if (c->mistake != NULL)
            run_line(&c->mistake->twin, line);
        return line;
    }
    if (c->mistake == NULL)
        mistake_begin(c, p);
    c->mistake->last_review = sw_service_engine(p->service)->reviews->last_number;
    return line + strlen("wrongly ");
}
