/* retraction.c - the property that a wrong file, once retracted, has cost no family its case or
 * its level.
 *
 * The first line `wrongly LINE` copies the county. Such lines go only to the original, and all
 * others to both. `undone FILE` compares the two, and discards the copy. */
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
    violated(c, INV_RETRACTED_CASES, "%.*s has %s", SW_STR_ARG(subject_id(e, wanted->subject)),
             is == NULL ? "no case" : "a lower level");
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

    check_alerts(c, p, "undone");
    for (uint32_t s = sw_subject_next(twin, SW_NONE); s != SW_NONE; s = sw_subject_next(twin, s)) {
        if (sw_open_case(twin, s) != SW_NONE)
            compare_case(c, sw_service_engine(p->service), sw_open_case(twin, s));
    }
    mistake_end(c);
}

char *mistake_follow(struct checker *c, struct play *p, char *line)
{
    static char nothing[] = "pass 0s";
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
    return line + strlen("wrongly ");
}
