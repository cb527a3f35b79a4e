/* Tests the statistics that compare informants' votes with the results of visits, and the random
 * sample of households to visit. */
#include "../lib/stat_names.h"
#include "../lib/tap.h"
#include "arrays.h"
#include "office/report/sample.h"

#define VILLAGE "522635101201"

/* ---- votes -------------------------------------------------------------------------------- */

#define CASE(number)                                                                               \
    {                                                                                              \
        INT(number), TEXT("H1"), TEXT(VILLAGE), TEXT(""), TEXT(""), TEXT("closed"), TEXT(""),      \
            TEXT(""), TEXT(""), TEXT("[]"), TEXT(""), {.kind = SW_CELL_REAL, .d = 0}, INT(10),     \
            INT(10), INT(0)                                                                        \
    }
#define STEP(number, kind, actor, data)                                                            \
    {                                                                                              \
        INT(1), INT(number), INT(10), TEXT(kind), TEXT(actor), TEXT(""), INT(1), TEXT(data)        \
    }
#define RAISED(number)                                                                             \
    STEP(number, "raised", "engine",                                                               \
         "{\"causes\":[{\"rule\":\"a\",\"label\":\"\"},{\"rule\":\"b\",\"label\":\"\"}]}")
#define ASKED(number) STEP(number, "message", "engine", "{\"kind\":\"question\",\"to\":\"138\"}")

static const struct sw_cell cases[][SW_CELLS] = {CASE(1), CASE(2), CASE(3), CASE(4)};
static const struct sw_cell steps[][SW_CELLS] = {
    /* the first of two votes is right, and "unsure" counts as neither */
    RAISED(1), ASKED(1), STEP(1, "voted_needy", "C1", ""), ASKED(1),
    STEP(1, "voted_copes", "C2", ""), ASKED(1), STEP(1, "voted_unsure", "C3", ""),
    STEP(1, "needs_help", "C9", ""),
    /* the household copes, as was said */
    RAISED(2), ASKED(2), STEP(2, "voted_copes", "C1", ""), STEP(2, "not_true", "C9", ""),
    /* visited only because of a "needy" vote; C1 changed the vote before the visit, and the votes
     * of C2 and C1 after it do not count */
    RAISED(3), ASKED(3), STEP(3, "voted_copes", "C1", ""), ASKED(3),
    STEP(3, "voted_needy", "C1", ""), STEP(3, "not_true", "C9", ""),
    STEP(3, "voted_copes", "C2", ""), STEP(3, "voted_copes", "C1", ""),
    /* no visit */
    RAISED(4), ASKED(4), STEP(4, "voted_copes", "C1", "")};
static const struct answer record[] = {
    {QUERY_HOLD, NULL, 0, false},
    {QUERY_RELEASE, NULL, 0, false},
    {QUERY_MISSED, NULL, 0, false},
    {QUERY_ALL_CASES, cases, SW_COUNTOF(cases), false},
    {QUERY_RECORD, steps, SW_COUNTOF(steps), false},
};

static void count_row(void *ctx, const struct sw_stats_row *r)
{
    int *rows = ctx;

    *rows += r->n[SW_STAT_OPENED] == 4;
}

static void test_votes(void)
{
    static const struct {
        enum sw_stat figure;
        uint64_t want;
    } known[] = {
        {SW_STAT_OPENED, 4}, {SW_STAT_VERIFIED, 3}, {SW_STAT_TRUE, 1},   {SW_STAT_ASKED, 7},
        {SW_STAT_VOTES, 7},  {SW_STAT_COMPARED, 4}, {SW_STAT_AGREED, 2},
    };
    struct arrays arrays = {record, SW_COUNTOF(record)};
    struct sw_query q = {.backend = &arrays_backend, .reader = &arrays, .limit = SW_SECOND};
    uint64_t all[SW_STATS];
    struct sw_stats_filter f = {.by = SW_GROUP_BY_RULE, .until = 100, .now = 100, .all = all};
    struct sw_err err;
    int rows = 0;

    is_int(sw_query_stats(&q, &f, count_row, &rows, &err), SW_OK);
    is_int_named(rows, 2, "both rules have all cases");
    for (size_t i = 0; i < SW_COUNTOF(known); i++)
        is_int_named(all[known[i].figure], known[i].want, stat_names[known[i].figure]);
}

/* ---- the random sample -------------------------------------------------------------------- */

enum { ENDED = 400, MONTH = 1000 };

/* Cases that ended in one month. Three in four ended on a "copes" vote, and half of those have ten
 * times the burden. The rest ended after a visit. */
struct month {
    struct sw_cell cases[ENDED][SW_CELLS], steps[2 * ENDED + 1][SW_CELLS];
    int n;
    struct sw_cell id[1][SW_CELLS];
};

static bool is_heavy(int64_t number)
{
    return number % 2 == 0;
}

static bool is_visited(int64_t number)
{
    return number % 4 == 3;
}

static void add_step(struct month *m, int64_t number, int64_t at, const char *kind,
                     const char *data)
{
    const struct sw_cell step[] = {
        INT(1),     INT(number), INT(at), {.kind = SW_CELL_TEXT, .s = sw_str(kind)},
        TEXT("C1"), TEXT(""),    INT(1),  {.kind = SW_CELL_TEXT, .s = sw_str(data)}};

    memcpy(m->steps[m->n++], step, sizeof(step));
}

static void live_month(struct month *m)
{
    static const struct sw_cell one[SW_CELLS] = CASE(0);

    for (int64_t i = 0; i < ENDED; i++) {
        memcpy(m->cases[i], one, sizeof(one));
        m->cases[i][0].i = i;
        if (is_visited(i))
            add_step(m, i, 10, "not_true", "{\"state\":\"closed\",\"outcome\":\"not_true\"}");
        else
            add_step(m, i, 10, "voted_copes",
                     is_heavy(i) ? "{\"state\":\"closed\",\"outcome\":\"copes\",\"score\":300}"
                                 : "{\"state\":\"closed\",\"outcome\":\"copes\",\"score\":30}");
    }
}

struct drawn {
    int64_t number[SW_SAMPLES][SW_SAMPLE_SIZE];
    int n[SW_SAMPLES], heavy, wrong;
};

static void take(void *ctx, enum sw_sample what, const struct sw_case_row *c)
{
    struct drawn *d = ctx;

    d->number[what][d->n[what]++] = c->number;
    d->wrong += is_visited(c->number) != (what == SW_SAMPLE_CALL);
    d->heavy += what == SW_SAMPLE_VISIT && is_heavy(c->number);
}

/* C11 does not implicitly convert a pointer to an array into a pointer to a const array. */
#define ROWS(cells) (const struct sw_cell(*)[SW_CELLS])(cells)

static struct drawn draw(struct month *m, const char *id)
{
    const struct answer answers[] = {
        {QUERY_HOLD, NULL, 0, false},
        {QUERY_RELEASE, NULL, 0, false},
        {QUERY_META, ROWS(m->id), 1, false},
        {QUERY_ALL_CASES, ROWS(m->cases), ENDED, false},
        {QUERY_CASE, ROWS(m->cases), ENDED, true},
        {QUERY_RECORD, ROWS(m->steps), m->n, false},
    };
    struct arrays arrays = {answers, SW_COUNTOF(answers)};
    struct sw_query q = {.backend = &arrays_backend, .reader = &arrays, .limit = SW_SECOND};
    struct drawn d = {.heavy = 0};
    struct sw_err err;

    m->id[0][0] = (struct sw_cell){.kind = SW_CELL_TEXT, .s = sw_str(id)};
    is_int(sw_query_sample(&q, 1, MONTH, take, &d, &err), SW_OK);
    return d;
}

static void test_lots(void)
{
    static const char ours[] = "00112233445566778899aabbccddeeff";
    struct month *m = calloc(1, sizeof(*m));
    struct drawn first, again, others;
    int heavy = 0;

    live_month(m);
    first = draw(m, ours);
    ok_named(first.n[SW_SAMPLE_VISIT] == 10 && first.n[SW_SAMPLE_CALL] == 10, "ten of each");
    is_int_named(first.wrong, 0, "those who were visited are telephoned, the others visited");
    /* the visit's result does not change that month's sample */
    add_step(m, first.number[SW_SAMPLE_VISIT][0], MONTH, "needs_help", "{\"state\":\"visited\"}");
    again = draw(m, ours);
    ok_named(memcmp(&first, &again, sizeof(first)) == 0, "the same as often as it is asked for");
    for (char seed = '0'; seed <= '9'; seed++) {
        char id[sizeof(ours)];

        memcpy(id, ours, sizeof(id));
        id[0] = seed;
        others = draw(m, id);
        heavy += others.heavy;
    }
    ok_named(memcmp(&first, &others, sizeof(first)) != 0, "others in another county");
    /* 200 of 300 cases have ten times the weight, so expect 95 in 100 */
    ok_named(heavy >= 88 && heavy < 100, "who bears more is drawn more often");
    free(m);
}

int main(void)
{
    test_votes();
    test_lots();
    return done_testing();
}
