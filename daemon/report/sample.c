/* sample.c - a fold over the record up to the end of a month, and a lot for each case. */
#include <math.h>
#include <shouwang/base/crypt.h>
#include <shouwang/base/json.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/number.h>
#include <shouwang/model/registry.h>
#include <shouwang/report/sample.h>
#include <shouwang/rules/steps.h>
#include <shouwang/store/cursor.h>
#include <shouwang/store/record.h>
#include <stdlib.h>

/* What costs nothing, as a household's own report, is drawn as if it took so much of its means. */
#define LIGHTEST 10.0

struct life {
    int64_t area;  /* its code; 0: of a place, or somebody who was erased */
    sw_time ended; /* 0: it goes on */
    double burden;
    bool visited, copes;
};

struct drawn {
    double lot;
    int64_t area, number;
};

struct drawing {
    sw_time from, until;
    struct sw_hash_key key;
    struct life *life; /* by number of the case */
    size_t cases, cap;
    struct drawn drawn[SW_SAMPLES][SW_SAMPLE_SIZE]; /* the lowest lots, in order */
    size_t n[SW_SAMPLES];
    struct sw_arena arena; /* of one step */
    void (*row)(void *ctx, enum sw_sample what, const struct sw_case_row *c);
    void *ctx;
    enum sw_sample telling;
};

/* ---- how cases ended ----------------------------------------------------------------------- */

static void take_case(void *ctx, const struct sw_case_row *c)
{
    struct drawing *d = ctx;
    size_t before = d->cases;
    int64_t area;

    d->life = sw_grow(d->life, &d->cap, (size_t)c->number + 1, sizeof(*d->life));
    d->cases = (size_t)c->number + 1;
    memset(d->life + before, 0, (d->cases - before) * sizeof(*d->life));
    if (c->household.n > 0 && !sw_is_erased_name(c->household) && sw_str_int(c->area, &area))
        d->life[c->number].area = area;
}

static void take_state(struct life *l, const struct sw_json *data, sw_time at)
{
    if (!sw_str_is(sw_json_text(data, "state"), "closed"))
        l->ended = 0;
    else if (l->ended == 0)
        l->ended = at;
    l->copes = sw_str_is(sw_json_text(data, "outcome"), "copes");
    if (!sw_double_parse(sw_json_word(data, "score"), &l->burden))
        l->burden = 0; /* its words were erased */
}

static void take_step(void *ctx, const struct sw_sealed_step *sealed)
{
    struct drawing *d = ctx;
    const struct sw_step_row *s = &sealed->step;
    struct life *l = s->number >= 0 && (size_t)s->number < d->cases ? &d->life[s->number] : NULL;
    enum sw_step step = sw_step_called(s->kind);
    struct sw_json *data;

    if (l == NULL || l->area == 0 || s->at >= d->until)
        return;
    l->visited |= step < SW_STEP_KINDS && sw_step_kinds[step].says >= SAYS_TRUE;
    sw_arena_reset(&d->arena);
    if (s->data.n > 0 && step != STEP_MESSAGE && step != STEP_RECEIPT &&
        sw_json_parse(&d->arena, s->data, &data, NULL) == SW_OK &&
        sw_json_get(data, "state") != NULL)
        take_state(l, data, s->at);
}

/* ---- lots ---------------------------------------------------------------------------------- */

/* The lowest of such lots are a sample in which each weighs what it should: Efraimidis, Spirakis,
 * "Weighted random sampling with a reservoir", 2006. */
static double lot_of(const struct drawing *d, int64_t number, double weight)
{
    uint64_t hash = sw_siphash(d->key, &number, sizeof(number));

    return -log(((double)(hash >> 11) + 0.5) * 0x1p-53) / weight;
}

static void draw(struct drawing *d, enum sw_sample what, struct drawn one)
{
    struct drawn *at = d->drawn[what];
    size_t i = d->n[what];

    if (i == SW_SAMPLE_SIZE && one.lot >= at[i - 1].lot)
        return;
    if (i == SW_SAMPLE_SIZE)
        i--;
    else
        d->n[what]++;
    for (; i > 0 && at[i - 1].lot > one.lot; i--)
        at[i] = at[i - 1];
    at[i] = one;
}

static void draw_all(struct drawing *d)
{
    for (size_t i = 0; i < d->cases; i++) {
        const struct life *l = &d->life[i];
        struct drawn one = {.area = l->area, .number = (int64_t)i};

        if (l->ended < d->from || l->ended == 0 || (!l->visited && !l->copes))
            continue;
        one.lot = lot_of(d, one.number, l->visited ? 1 : fmax(l->burden, LIGHTEST));
        draw(d, l->visited ? SW_SAMPLE_CALL : SW_SAMPLE_VISIT, one);
    }
}

/* ---- the whole ----------------------------------------------------------------------------- */

static int by_place(const void *a, const void *b)
{
    const struct drawn *x = a;
    const struct drawn *y = b;

    return x->area != y->area ? (x->area > y->area) - (x->area < y->area)
                              : (x->number > y->number) - (x->number < y->number);
}

static void tell(void *ctx, const struct sw_case_row *c)
{
    const struct drawing *d = ctx;

    d->row(d->ctx, d->telling, c);
}

static enum sw_code tell_all(struct sw_query *q, struct drawing *d, struct sw_err *err)
{
    enum sw_code rc = SW_OK;

    for (int what = 0; what < SW_SAMPLES; what++) {
        d->telling = (enum sw_sample)what;
        qsort(d->drawn[what], d->n[what], sizeof(d->drawn[what][0]), by_place);
        for (size_t i = 0; rc == SW_OK && i < d->n[what]; i++)
            rc = sw_query_case(q, d->drawn[what][i].number, tell, d, err);
    }
    return rc;
}

/* Every database has an id of its own, which is random and stays with its copies. */
static enum sw_code read_key(struct sw_query *q, struct sw_hash_key *key, struct sw_err *err)
{
    struct sw_use u = sw_query_use(q, QUERY_META);
    unsigned char bytes[sizeof(*key)] = {0};
    char id[2 * sizeof(bytes)];
    bool found;
    enum sw_code rc = sw_use_meta(&u, "id", id, sizeof(id), &found, err);

    if (rc == SW_OK && found && sw_hex_read((struct sw_str){id, sizeof(id)}, bytes, sizeof(bytes)))
        memcpy(key, bytes, sizeof(*key));
    return rc;
}

enum sw_code sw_query_sample(struct sw_query *q, sw_time from, sw_time until,
                             void (*row)(void *ctx, enum sw_sample what,
                                         const struct sw_case_row *c),
                             void *ctx, struct sw_err *err)
{
    struct drawing d = {.from = from, .until = until, .row = row, .ctx = ctx};
    enum sw_code rc = sw_query_begin(q, err); /* cases and steps of one moment */

    if (rc == SW_OK)
        rc = read_key(q, &d.key, err);
    if (rc == SW_OK)
        rc = sw_query_all_cases(q, take_case, &d, err);
    if (rc == SW_OK)
        rc = sw_query_record(q, 0, take_step, &d, err);
    if (rc == SW_OK) {
        draw_all(&d);
        rc = tell_all(q, &d, err);
    }
    sw_query_end(q);
    sw_arena_free(&d.arena);
    free(d.life);
    return rc;
}
