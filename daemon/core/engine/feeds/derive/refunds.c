/* refunds.c - gives each valid refund to a bill, and deducts it. Start at sw_derive_refunds().
 *
 * Voided bills take part, or their refunds would fall on other bills. A refund without a bill
 * waits.
 */
#include "core/engine/feeds/derive/derive_internal.h"

/* A valid refund, and the row that it belongs to. */
struct refund {
    const struct row *row;
    statement said;
    struct row *bill; /* or NULL */
};

struct refunds {
    struct refund *at;
    uint32_t n;
};

static int64_t paid_back(statement refund, int64_t whole)
{
    return refund->fen == SW_NO_AMOUNT ? whole : refund->fen;
}

static bool is_ordered(statement a, statement b)
{
    return sw_derive_precedes(a, b) || sw_derive_precedes(b, a);
}

/* Checks whether `a` is older than `b`: by evidence if there is any, and otherwise by arrival. */
static bool is_older(statement a, statement b)
{
    return is_ordered(a, b) ? sw_derive_precedes(a, b) : a < b;
}

/* Returns the last contents that a bill had before a statement, or NULL. */
static statement contents_before(const struct row *bill, statement later)
{
    statement last = nullptr;

    EACH_IN(s, bill->said) {
        if (!s->is_void && is_older(s, later) && (last == nullptr || is_older(last, s)))
            last = s;
    }
    return last;
}

/* ---- finding the bill --------------------------------------------------------------------- */

/* The ways in which a refund finds its bill, in their order. */
enum way { BY_KEY, BY_AMOUNT, BY_SIZE, WAYS };

static bool has_key(const struct row *r, uint32_t key)
{
    EACH_IN(s, r->said) {
        if (s->key == key)
            return true;
    }
    return false;
}

static bool is_paid_by(const struct row *bill, statement refund)
{
    return refund->fen == SW_NO_AMOUNT || refund->fen == bill->last->fen;
}

/* Checks whether a refund pays back the rest of the amount that its bill had at that time. */
static bool is_rest_of_former(const struct row *bill, statement refund)
{
    const statement before = contents_before(bill, refund);

    return before != nullptr && before->fen - (bill->last->fen - bill->left) == refund->fen;
}

static bool fits(const struct row *bill, statement refund, enum way way)
{
    const statement b = bill->last;

    if (bill->said.n == 0 || b->is_refund)
        return false;
    if (way == BY_KEY && refund->names != SW_NONE)
        return has_key(bill, refund->names) &&
               (have_same_owner(b, refund) || b->owner == SW_NONE || is_paid_by(bill, refund) ||
                sw_have_same_table(&b->by, &refund->by));
    if (refund->names != SW_NONE || !have_same_owner(b, refund))
        return false;
    if (way == BY_KEY)
        return has_key(bill, refund->key);
    return b->day <= refund->day && refund->day - b->day <= SW_REFUND_DAYS &&
           (way == BY_AMOUNT ? bill->left == refund->fen
                             : bill->left >= refund->fen || is_rest_of_former(bill, refund));
}

static int compare_times(statement a, statement b)
{
    return a->day != b->day ? COMPARE(a->day, b->day) : COMPARE(a->moment, b->moment);
}

/* Checks whether a refund is more likely that of the bill `a` than of `b`. */
static bool is_likelier(const struct row *a, const struct row *b, statement refund)
{
    const bool for_a[] = {have_same_owner(a->last, refund), !a->is_duplicate,
                          a->last->day <= refund->day, is_paid_by(a, refund),
                          compare_times(a->last, refund) < 0};
    const bool for_b[] = {have_same_owner(b->last, refund), !b->is_duplicate,
                          b->last->day <= refund->day, is_paid_by(b, refund),
                          compare_times(b->last, refund) < 0};
    const int order = memcmp(for_a, for_b, sizeof(for_a));

    if (order != 0)
        return order > 0;
    if (compare_times(a->last, b->last) != 0)
        return compare_times(a->last, b->last) > 0;
    return is_valid(a) != is_valid(b) ? is_valid(b) : a->last->fen > b->last->fen;
}

static void find_bill(const struct derivation *d, struct refund *f, enum way way)
{
    for (struct row *bill = d->row; bill < d->row + d->n_rows; bill++) {
        if (fits(bill, f->said, way) && (f->bill == nullptr || is_likelier(bill, f->bill, f->said)))
            f->bill = bill;
    }
    if (f->bill != nullptr)
        f->bill->left -= paid_back(f->said, f->bill->left);
}

/* ---- refunds that are left out ------------------------------------------------------------ */

/* Returns how often a person has said this of a refund. An answer lapses when the sender states the
 * refund again. */
static uint32_t count_answers(const struct refund *f, enum sw_row_answer answer)
{
    uint32_t n = 0;

    EACH_IN(s, f->row->said)
        n += s->answer == answer &&
             (answer == SW_ANSWER_TWICE || f->said < s ||
              (f->said->by.route == SW_BY_MESSAGE ? !sw_derive_precedes(s, f->said)
                                                  : f->said->contents == s->contents));
    return n;
}

/* Returns the sender's last statement of a row's chosen contents. In 4.1, a person's answer that a
 * bill counts meant that it had been charged again. */
static statement last_sent(const struct row *r)
{
    statement last = r->chosen;

    EACH_IN(s, r->said) {
        if (r->chosen->answer != SW_NO_ANSWER && !r->chosen->by.is_adopted &&
            s->answer == SW_NO_ANSWER && s->contents == r->chosen->contents)
            last = s;
    }
    return last;
}

/* Returns how many of a bill's refunds, from the first on, had paid it back in full before a
 * message stated it again. */
static uint32_t count_before_recharge(const struct derivation *d, const struct row *bill,
                                      struct refunds own)
{
    const statement first = bill->said.at[0], charge = last_sent(bill);
    int64_t sum = 0;
    uint32_t n = 0;

    for (uint32_t i = 0; charge->by.route == SW_BY_MESSAGE && i < own.n; i++) {
        const struct refund *f = &own.at[i];
        const statement sent = last_sent(f->row);
        statement before = contents_before(bill, sent);

        /* The refund may have overtaken the bill's first message. */
        if (before == nullptr && first != charge && !first->is_void && !is_ordered(first, sent))
            before = first;
        if (!is_older(sent, charge) ||
            (!is_ordered(sent, charge) && count_answers(f, SW_ANSWER_STANDS) > 0))
            break;
        sum += paid_back(sent, before == nullptr ? 0 : before->fen);
        if (before != nullptr && sum == before->fen) {
            n = i + 1;
            sum = 0;
        }
    }
    if (n > 0 && !is_ordered(own.at[n - 1].said, charge))
        ask(d, own.at[n - 1].said, SW_ASK_RECHARGED, bill->chosen);
    return n;
}

/* A read shows its table as it is at that moment. */
static bool has_own_time(statement s)
{
    return s->by.is_dated || s->by.route == SW_BY_READ;
}

/* Checks whether a bill has fallen by these fen, though not clearly before the refund's day. */
static bool has_fallen_by(const struct row *bill, int64_t fen, statement refund)
{
    EACH_IN(net, bill->said) {
        EACH_IN(gross, bill->said) {
            if (!net->is_void && !gross->is_void && gross->fen - net->fen == fen &&
                gross->fen != bill->chosen->fen &&
                (net->contents == bill->chosen->contents ||
                 (fen != bill->chosen->fen && is_older(gross, net) &&
                  is_older(net, bill->chosen))) &&
                !(has_own_time(net) && has_own_time(refund) && refund->at - net->at > SW_DAY_MS))
                return true;
        }
    }
    return false;
}

/* Returns how many of a bill's refunds, from the first on, its amount may already allow for. */
static uint32_t count_included(const struct derivation *d, const struct row *bill,
                               struct refunds own)
{
    int64_t sum = 0;
    uint32_t n = 0;

    for (uint32_t i = 0;
         i < own.n && own.at[i].said->fen > 0 && count_answers(&own.at[i], SW_ANSWER_STANDS) == 0;
         i++) {
        sum += own.at[i].said->fen;
        if (has_fallen_by(bill, sum, own.at[i].said) &&
            !(own.at[i].said->by.is_adopted && bill->chosen->by.is_adopted))
            n = i + 1;
    }
    if (n > 0)
        ask(d, own.at[n - 1].said, SW_ASK_INCLUDED, bill->chosen);
    return n;
}

/* Checks whether a refund under its bill's key has come in more messages than are accounted for. */
static bool has_come_again(const struct refund *f, const struct row *bill, uint32_t times)
{
    uint32_t messages = 0;

    EACH_IN(s, f->row->said)
        messages += s->answer == SW_NO_ANSWER && s->contents == f->said->contents &&
                    s->by.route == SW_BY_MESSAGE &&
                    (s == f->said || (sw_derive_precedes(s, f->said) && !f->said->by.is_adopted));
    return messages > times && has_key(bill, f->said->key);
}

/* ---- deducting ---------------------------------------------------------------------------- */

static struct refunds without_first(struct refunds all, uint32_t n)
{
    return (struct refunds){all.at + n, all.n - n};
}

/* Checks whether a subscription has the bill but not the refund, which so is none of the table's.
 */
static bool is_disowned(const struct refund *f)
{
    return f->bill->chosen->by.route == SW_BY_READ && !sw_is_of_database(&f->said->by) &&
           !(f->said->by.is_adopted && f->bill->chosen->by.is_adopted);
}

static void deduct(const struct derivation *d, struct row *bill, struct refunds own)
{
    uint32_t spent = 0;

    for (uint32_t i = 0; i < own.n; i++)
        spent = count_answers(&own.at[i], SW_ANSWER_SPENT) > 0 ? i + 1 : spent;
    own = without_first(own, spent);
    own = without_first(own, count_before_recharge(d, bill, own));
    own = without_first(own, count_included(d, bill, own));
    bill->left = bill->chosen->fen;
    for (const struct refund *f = own.at; f < own.at + own.n; f++) {
        struct sw_row_outcome *out = outcome_of(d, f->said);

        if (is_disowned(f))
            continue;
        out->bill = (uint32_t)(bill->chosen - d->all);
        out->times = 1 + count_answers(f, SW_ANSWER_TWICE);
        bill->left -= paid_back(f->said, bill->left) * out->times;
        if (bill->left <= 0)
            outcome_of(d, bill->chosen)->counts = false;
        else if (bill->left >= f->said->fen && has_come_again(f, bill, out->times))
            ask(d, f->said, SW_ASK_TWICE, bill->chosen);
    }
}

static int by_bill_and_time(const void *left, const void *right)
{
    const struct refund *a = left, *b = right;

    if (a->bill != b->bill)
        return COMPARE((uintptr_t)a->bill, (uintptr_t)b->bill);
    if (compare_times(a->said, b->said) != 0)
        return compare_times(a->said, b->said);
    return a->said->fen != b->said->fen ? COMPARE(b->said->fen, a->said->fen)
                                        : COMPARE(a->said, b->said);
}

void sw_derive_refunds(const struct derivation *d)
{
    struct refunds all = {SW_ARENA_ARRAY(d->arena, struct refund, d->n_rows + 1), 0};

    for (const struct row *r = d->row; r < d->row + d->n_rows; r++) {
        if (is_valid(r) && r->chosen->is_refund)
            all.at[all.n++] = (struct refund){.row = r, .said = r->chosen};
    }
    qsort(all.at, all.n, sizeof(*all.at), by_bill_and_time);
    for (enum way way = BY_KEY; way < WAYS; way++) {
        for (struct refund *f = all.at; f < all.at + all.n; f++) {
            if (f->bill == nullptr)
                find_bill(d, f, way);
        }
    }
    qsort(all.at, all.n, sizeof(*all.at), by_bill_and_time);
    for (uint32_t from = 0, to = 0; from < all.n; from = to) {
        struct row *bill = all.at[from].bill;

        while (to < all.n && all.at[to].bill == bill)
            to++;
        if (bill != nullptr && is_valid(bill))
            deduct(d, bill, (struct refunds){all.at + from, to - from});
    }
}
