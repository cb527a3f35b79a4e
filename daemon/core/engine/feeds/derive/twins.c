/* twins.c - joins rows that are one record although their keys differ.
 *
 * Twins have the same person and day, and no file or table has both. Two numbers are two bills,
 * unless a whole table of a database lacks the one, or a person says that a table corrects. */
#include "core/engine/feeds/derive/derive_internal.h"

constexpr int MOMENTS_PER_MINUTE = 30;
/* The most contents of one person and day among which twins are sought. */
constexpr uint32_t COMPARED_MAX = 200;

/* Two statements that resemble each other. The row of `later` has appeared after the other. */
struct pair {
    statement earlier, later;
    enum sw_likeness likeness;
    bool is_certain;
    int n_chosen; /* how many of the two decide a valid row */
};

static bool differ_in_kind(statement a, statement b)
{
    for (int shift = 0; shift < 8; shift += 4) {
        const int x = a->kinds >> shift & 15, y = b->kinds >> shift & 15;

        if (x != 0 && y != 0 && x != y)
            return true;
    }
    return false;
}

enum sw_likeness sw_likeness_of(statement a, statement b)
{
    if (a->is_refund != b->is_refund || a->fen == SW_NO_AMOUNT || b->fen == SW_NO_AMOUNT ||
        (a->moment != 0 && b->moment != 0 && abs(a->moment - b->moment) >= MOMENTS_PER_MINUTE))
        return SW_UNLIKE;
    /* Two layouts may classify one bill differently, so bills differ by kind only with the amount.
     */
    if (a->fen == b->fen)
        return differ_in_kind(a, b) && !a->is_bill ? SW_UNLIKE : SW_SAME_AMOUNT;
    if (differ_in_kind(a, b) || a->is_refund || a->is_void || b->is_void)
        return SW_UNLIKE;
    return a->total != 0 && a->total == b->total ? SW_SAME_TOTAL : SW_SAME_DAY;
}

bool sw_derive_share_source(const struct row *a, const struct row *b)
{
    EACH_IN(x, a->said) {
        EACH_IN(y, b->said) {
            if (x->by.source == y->by.source || (x->by.is_adopted && y->by.is_adopted))
                return true;
        }
    }
    return false;
}

/* Checks whether a row is stated by a whole table of a database, which so lacks any other key. */
static bool is_in_whole_table(const struct row *r)
{
    EACH_IN(s, r->said) {
        if (s->by.route == SW_BY_READ ||
            (s->position != nullptr && s->position->label == SW_LABEL_SNAPSHOT))
            return true;
    }
    return false;
}

static bool corrects(const struct row *r)
{
    EACH_IN(s, r->said) {
        if (s->by.corrects)
            return true;
    }
    return false;
}

/* Fills in a pair. Returns false if its rows are two records. */
static bool assess(const struct derivation *d, struct pair *p)
{
    const struct row *earlier = row_of(d, p->earlier), *later = row_of(d, p->later);
    const bool is_keyless = p->earlier->is_keyless || p->later->is_keyless;
    const bool is_whole = is_in_whole_table(earlier) || is_in_whole_table(later);
    const bool takes_over = is_whole && !(sw_is_of_database(&earlier->chosen->by) &&
                                          sw_is_of_database(&later->chosen->by));

    p->likeness = sw_likeness_of(p->earlier, p->later);
    if (p->earlier->key == p->later->key || p->likeness == SW_UNLIKE ||
        (p->likeness != SW_SAME_AMOUNT && !is_keyless && !takes_over) ||
        sw_derive_share_source(earlier, later))
        return false;
    p->is_certain = corrects(later) || (p->likeness != SW_SAME_DAY && (is_keyless || is_whole));
    p->n_chosen = (is_valid(earlier) && earlier->chosen->contents == p->earlier->contents) +
                  (is_valid(later) && later->chosen->contents == p->later->contents);
    return true;
}

static int by_closeness(const void *left, const void *right)
{
    const struct pair *a = left, *b = right;
    const int64_t x = llabs(a->earlier->fen - a->later->fen);
    const int64_t y = llabs(b->earlier->fen - b->later->fen);

    if (a->likeness != b->likeness)
        return COMPARE(a->likeness, b->likeness);
    if (a->n_chosen != b->n_chosen)
        return COMPARE(b->n_chosen, a->n_chosen);
    if (x != y)
        return COMPARE(x, y);
    return a->later != b->later ? COMPARE(a->later, b->later) : COMPARE(a->earlier, b->earlier);
}

static int by_arrival(const void *left, const void *right)
{
    return COMPARE(*(const statement *)left, *(const statement *)right);
}

static void join(const struct derivation *d, struct row *into, struct row *from)
{
    struct statements both = statements_new(d, into->said.n + from->said.n);

    EACH_IN(s, into->said)
        both.at[both.n++] = s;
    EACH_IN(s, from->said) {
        both.at[both.n++] = s;
        outcome_of(d, s)->row = (uint32_t)(into - d->row);
    }
    qsort(both.at, both.n, sizeof(*both.at), by_arrival);
    into->said = both;
    from->said.n = 0;
    sw_derive_choose(d, into);
}

static bool has_number_outside_databases(const struct row *r)
{
    EACH_IN(s, r->said) {
        if (!s->is_keyless && !s->is_void && !sw_is_of_database(&s->by))
            return true;
    }
    return false;
}

/* A row that has taken over one numbered bill of the files takes no second. */
static void follow(const struct derivation *d, const struct pair *p)
{
    struct row *earlier = row_of(d, p->earlier), *later = row_of(d, p->later);
    struct sw_row_outcome *out = outcome_of(d, p->later);

    if (earlier == later || sw_derive_share_source(earlier, later) ||
        (p->is_certain && !corrects(later) && has_number_outside_databases(earlier) &&
         has_number_outside_databases(later)) ||
        (!p->is_certain && (p->n_chosen < 2 || out->similar != SW_NONE)))
        return;
    out->similar = (uint32_t)(p->earlier - d->all);
    out->likeness = p->likeness;
    out->is_joined = p->is_certain;
    if (p->is_certain)
        join(d, earlier, later);
}

/* Joins the twins among one person's different contents of one day. */
static void pair_up(const struct derivation *d, struct statements day)
{
    struct pair *pairs = nullptr;
    size_t n = 0, cap = 0;

    EACH_IN(a, day) {
        EACH_IN(b, day) {
            struct pair p = {.earlier = a, .later = b};

            if (row_of(d, a)->said.at[0] >= row_of(d, b)->said.at[0] || !assess(d, &p))
                continue;
            pairs = sw_arena_extend(d->arena, pairs, n, &cap, sizeof(*pairs));
            pairs[n++] = p;
        }
    }
    if (n > 1)
        qsort(pairs, n, sizeof(*pairs), by_closeness);
    for (size_t i = 0; i < n; i++)
        follow(d, &pairs[i]);
}

static int by_owner_and_day(const void *left, const void *right)
{
    const statement a = *(const statement *)left, b = *(const statement *)right;

    if (a->owner != b->owner)
        return COMPARE(a->owner, b->owner);
    if (a->day != b->day)
        return COMPARE(a->day, b->day);
    return a->contents != b->contents ? COMPARE(a->contents, b->contents) : COMPARE(b, a);
}

void sw_derive_twins(const struct derivation *d)
{
    struct statements all = statements_new(d, d->n);

    for (statement s = d->all; d->n_rows > 1 && s < d->all + d->n; s++) {
        if (s->owner != SW_NONE && s->answer == SW_NO_ANSWER &&
            (!s->is_void || row_of(d, s)->last->is_void))
            all.at[all.n++] = s;
    }
    qsort(all.at, all.n, sizeof(*all.at), by_owner_and_day);
    for (uint32_t from = 0, to = 0; from < all.n; from = to) {
        struct statements day = {all.at + from, 1};

        for (to++; to < all.n && all.at[to]->owner == day.at[0]->owner &&
                   all.at[to]->day == day.at[0]->day;
             to++) {
            if (all.at[to]->contents != day.at[day.n - 1]->contents)
                day.at[day.n++] = all.at[to];
        }
        if (day.n <= COMPARED_MAX)
            pair_up(d, day);
    }
}
