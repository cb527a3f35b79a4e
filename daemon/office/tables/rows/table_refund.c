/* table_refund.c - pairs the refunds of a table with its bills.
 *
 * A refund has the subject and the opposite amounts of a bill. It is paired with the bill that has
 * the same key, if there is one. Otherwise it is paired with the nearest unpaired bill above it or,
 * failing that, below it. A subscription's rows are ordered by time, and a later bill is never
 * taken, because the refund's own may lie before the window.
 *
 * A hospital corrects a bill by refunding or voiding it and settling it again. No column links the
 * new bill to the old one, so the likeliest is chosen. A wrong choice changes no final sum.
 *
 * A refund that is less than a bill is put before that bill, and the engine deducts it.
 *
 * Known limits: a family can get an alert too many if a refund and its new settlement come in
 * different tables, if one bill becomes several, or if the wrong bill is chosen. */
#include "office/tables/rows/table_refund.h"
#include <stdckdint.h>
#include <stdlib.h>

/* A noted row. Its id is an index into the part's `names`. */
struct entry {
    uint64_t amounts, person;
    sw_time at;
    int64_t fen;
    sw_day day;
    uint32_t line, id;
    uint32_t bill; /* of a refund: the id of its bill, or SW_NONE */
    bool is_refund, is_taken;
    bool has_larger_bill; /* of an unpaired refund: it may be a part of one of the table's bills */
};

/* A row that refunds or voids a bill. */
struct ending {
    uint64_t person;
    int64_t fen; /* the bill's amount according to this row, or 0 */
    sw_day day;
    uint32_t line, bill;
    bool is_void;
};

/* The element of the part's `groups` for one name of a bill. */
struct key {
    uint64_t person;
    /* These two are about all bills with the id, and are kept under that. */
    uint32_t valid_bills;
    bool comes_last;
    bool has_bill, has_valid_bill;
    int64_t fen, person_total; /* of the valid bill */
    int64_t refunded;          /* the most that a row which names this bill pays back */
    sw_day day;                /* of the bill, or 0 */
    bool is_resettled;
    const struct ending *resettles; /* or NULL */
    double rating;                  /* of that link, from resemblance() */
};

struct table_refunds {
    SW_ROWS(struct entry) rows; /* after pairing, only the refunds, sorted by line */
    SW_ROWS(uint32_t) named;    /* the ids that rows name in order to retract them */
    SW_ROWS(struct ending) endings;
    bool may_resettle;
};

/* Returns the fen that a retracting row pays back. One without amounts pays back everything. */
static int64_t refunded_by(const struct table_bill *b)
{
    return b->is_refund ? -b->fen : INT64_MAX;
}

static struct key key_of(const struct table_sheet *t, const char *name)
{
    uint32_t i = sw_intern_find(&t->part->names, sw_str(name));
    const struct key *keys = t->part->groups;

    return i == SW_NONE ? (struct key){0} : keys[i];
}

const char *table_bill_name(struct table_sheet *t, const char *id, uint64_t person)
{
    const uint64_t first = key_of(t, id).person;

    if (first == 0 || first == person || t->file->request.is_subscribed ||
        t->layout->stream->replaces != SW_REPLACES_NONE)
        return id;
    return sw_arena_printf(&t->row_arena, "%s/%llx", id, (unsigned long long)person).p;
}

sw_day table_bill_day(const struct table_sheet *t, const char *name)
{
    return key_of(t, name).day;
}

struct sw_str table_bill_id(struct sw_str name)
{
    struct sw_str id = name;

    (void)sw_str_split(&name, '/', &id);
    return id;
}

/* Returns what is kept about all bills that have the id of the one with this name. */
static struct key *shared_key(const struct table_part *p, uint32_t name)
{
    return (struct key *)p->groups +
           sw_intern_find(&p->names, table_bill_id(sw_intern_text(&p->names, name)));
}

void table_note_bill(struct table_sheet *t, const struct table_bill *b)
{
    struct table_part *p = t->part;
    const char *name = table_bill_name(t, b->original != NULL ? b->original : b->id, b->person);
    struct key *key = table_group(t, sw_str(name), sizeof(*key));
    const uint32_t id = (uint32_t)(key - (struct key *)p->groups);
    const uint32_t line = t->base + t->row.line;

    key->person = b->person;
    if (p->refunds == NULL)
        p->refunds = sw_calloc(1, sizeof(*p->refunds));
    p->refunds->may_resettle = t->layout->has_refunds && t->file->request.puts_reversed_last &&
                               t->layout->stream->replaces == SW_REPLACES_NONE;
    if (b->original != NULL || b->is_cancelled)
        *SW_ADD(p->refunds->endings) =
            (struct ending){b->person, llabs(b->fen), b->day, line, id, b->original == NULL};
    if (b->original != NULL) {
        *SW_ADD(p->refunds->named) = id;
        if (refunded_by(b) > key->refunded)
            key->refunded = refunded_by(b);
        return;
    }
    if (!b->is_refund && !b->is_cancelled) {
        key->fen = b->fen;
        shared_key(p, id)->valid_bills += !key->has_valid_bill;
    }
    if (!b->is_refund)
        key->day = b->day;
    key->has_bill |= !b->is_refund;
    key->has_valid_bill |= !b->is_refund && !b->is_cancelled;
    *SW_ADD(p->refunds->rows) = (struct entry){.amounts = b->amounts,
                                               .person = b->person,
                                               .at = b->at,
                                               .fen = b->fen,
                                               .day = b->day,
                                               .line = line,
                                               .id = id,
                                               .bill = SW_NONE,
                                               .is_refund = b->is_refund};
}

static int by_line(const void *a, const void *b)
{
    const struct entry *x = a;
    const struct entry *y = b;

    return (x->line > y->line) - (x->line < y->line);
}

static int by_amounts(const void *a, const void *b)
{
    const struct entry *x = a;
    const struct entry *y = b;

    if (x->amounts == y->amounts && x->at != y->at)
        return x->at > y->at ? 1 : -1;
    return x->amounts == y->amounts ? by_line(a, b) : x->amounts > y->amounts ? 1 : -1;
}

static int by_person(const void *a, const void *b)
{
    const struct entry *x = a;
    const struct entry *y = b;

    return x->person == y->person ? by_line(a, b) : x->person > y->person ? 1 : -1;
}

/* Puts each person's newest ending first, because a cumulative table's older ones are done with. */
static int by_person_and_age(const void *a, const void *b)
{
    const struct ending *x = a;
    const struct ending *y = b;

    if (x->person != y->person)
        return x->person > y->person ? 1 : -1;
    if (x->day != y->day)
        return x->day < y->day ? 1 : -1;
    return (x->line < y->line) - (x->line > y->line);
}

/* Pairs the refund e[at] with one of the `n` rows `e`, which all have the same amounts. */
static void pair(struct entry *e, size_t n, size_t at, bool needs_own_key)
{
    for (size_t step = 1; step < n; step++) {
        struct entry *bill = &e[step <= at ? at - step : step];

        if (bill->is_refund ||
            (needs_own_key ? bill->id != e[at].id : bill->is_taken || bill->at > e[at].at))
            continue;
        e[at].bill = bill->id;
        for (size_t i = 0; i < n; i++)
            e[i].is_taken |= e[i].id == bill->id;
        return;
    }
}

/* Pairs the refunds among `n` rows with the same amounts. A refund that is listed twice must not
 * take two bills. */
static void pair_all(struct entry *e, size_t n, const struct key *keys)
{
    for (size_t i = 0; i < n; i++) {
        if (e[i].is_refund && keys[e[i].id].has_bill)
            pair(e, n, i, true);
    }
    for (size_t i = 0; i < n; i++) {
        if (!e[i].is_refund || keys[e[i].id].has_bill)
            continue;
        for (size_t k = 0; k < i; k++)
            e[i].bill = e[k].id == e[i].id ? e[k].bill : e[i].bill;
        if (e[i].bill == SW_NONE)
            pair(e, n, i, false);
    }
}

/* Sets every bill's person_total. Reorders the rows. */
static void add_up_persons(struct table_part *p, const struct sw_intern *reversed)
{
    struct entry *e = p->refunds->rows.at;
    struct key *keys = p->groups;

    qsort(e, p->refunds->rows.n, sizeof(*e), by_person);
    for (size_t from = 0, to = 0; from < p->refunds->rows.n; from = to) {
        int64_t total = 0;

        for (; to < p->refunds->rows.n && e[to].person == e[from].person; to++) {
            if (!e[to].is_taken &&
                sw_intern_find(reversed, sw_intern_text(&p->names, e[to].id)) == SW_NONE &&
                ckd_add(&total, total, keys[e[to].id].fen))
                total = INT64_MAX;
        }
        for (size_t i = from; i < to; i++)
            keys[e[i].id].person_total = total;
    }
}

/* Checks whether the table has a valid bill with this id, and does not refund it. */
static bool stands(const struct table_part *p, const struct sw_intern *reversed, uint32_t id)
{
    return ((const struct key *)p->groups)[id].has_valid_bill &&
           sw_intern_find(reversed, sw_intern_text(&p->names, id)) == SW_NONE;
}

/* Rates a bill as the new settlement of one of `fen`, which is 0 if unknown. It needs an amount
 * within a factor of two, or the day of the ending. Returns 0 if it has neither. */
static double resemblance(const struct entry *bill, const struct ending *end, int64_t fen)
{
    const double less = (double)(fen < bill->fen ? fen : bill->fen);
    const double more = (double)(fen < bill->fen ? bill->fen : fen);
    const double ratio = fen == 0 ? more / (more + 1) : (less + 1) / (more + 1);
    const bool is_near = fen > 0 && ratio >= 0.5;

    if (bill->day != end->day)
        return is_near ? ratio : 0;
    return is_near ? 1 + ratio : ratio;
}

/* Links an ended bill to its likeliest new settlement. The person's rows begin at `first`. Returns
 * the ending of the same day that had a weaker link to that settlement and has now lost it, or
 * NULL. */
static const struct ending *find_settlement(struct table_part *p, const struct sw_intern *reversed,
                                            const struct ending *end, uint32_t first)
{
    const struct table_refunds *r = p->refunds;
    struct key *keys = p->groups;
    struct key *old = &keys[end->bill];
    struct key *best = NULL;
    const struct ending *displaced;
    double highest = 0;

    if (old->is_resettled || stands(p, reversed, end->bill))
        return NULL;
    for (uint32_t i = first; i < r->rows.n && r->rows.at[i].person == end->person; i++) {
        const struct entry *bill = &r->rows.at[i];
        const double rating = resemblance(bill, end, end->fen > 0 ? end->fen : old->fen);
        const struct ending *rival = keys[bill->id].resettles;
        const bool is_free =
            rival == NULL || (rival->day == end->day && rating > keys[bill->id].rating);

        if (rating > highest && !bill->is_refund && bill->day >= old->day && is_free &&
            stands(p, reversed, bill->id)) {
            best = &keys[bill->id];
            highest = rating;
        }
    }
    if (best == NULL)
        return NULL;
    displaced = best->resettles;
    if (displaced != NULL)
        keys[displaced->bill].is_resettled = false;
    old->is_resettled = true;
    best->resettles = end;
    best->rating = highest;
    return displaced;
}

/* Finds the new settlements of all ended bills. The rows are paired, and sorted by person. */
static void find_settlements(struct table_part *p, const struct sw_intern *reversed)
{
    struct table_refunds *r = p->refunds;
    uint32_t first = 0;

    for (const struct entry *e = r->rows.at; e < r->rows.at + r->rows.n; e++) {
        if (e->is_refund)
            *SW_ADD(r->endings) = (struct ending){
                e->person, -e->fen, e->day, e->line, e->bill != SW_NONE ? e->bill : e->id, false};
    }
    if (r->endings.n > 0)
        qsort(r->endings.at, r->endings.n, sizeof(*r->endings.at), by_person_and_age);
    for (uint32_t i = 0; i < r->endings.n; i++) {
        while (first < r->rows.n && r->rows.at[first].person < r->endings.at[i].person)
            first++;
        for (const struct ending *end = &r->endings.at[i]; end != NULL;)
            end = find_settlement(p, reversed, end, first);
    }
}

/* Puts the bills of which an unpaired refund may be a part after it. Its person's rows are the `n`
 * from `e` on. A bill that settles another one again keeps its place before that one's refund. */
static void find_larger_bills(struct table_part *p, const struct sw_intern *reversed,
                              struct entry *refund, const struct entry *e, size_t n)
{
    const struct key *keys = p->groups;

    for (const struct entry *bill = e; bill < e + n; bill++) {
        const struct ending *resettles = keys[bill->id].resettles;

        if (bill->is_refund || bill->fen <= -refund->fen || !stands(p, reversed, bill->id) ||
            (bill->id != refund->id &&
             (bill->day > refund->day || (resettles != NULL && resettles->line != refund->line))))
            continue;
        refund->has_larger_bill = true;
        shared_key(p, bill->id)->comes_last = true;
    }
}

/* Does that for all unpaired refunds. The rows are sorted by person. */
static void order_partial_refunds(struct table_part *p, const struct sw_intern *reversed)
{
    struct entry *e = p->refunds->rows.at;

    for (size_t from = 0, to = 0; from < p->refunds->rows.n; from = to) {
        while (to < p->refunds->rows.n && e[to].person == e[from].person)
            to++;
        for (size_t i = from; i < to; i++) {
            if (e[i].is_refund && e[i].bill == SW_NONE)
                find_larger_bills(p, reversed, &e[i], e + from, to - from);
        }
    }
}

void table_pair_refunds(struct table_part *p, struct sw_intern *reversed)
{
    struct entry *e = p->refunds == NULL ? NULL : p->refunds->rows.at;
    uint32_t n = 0;

    for (size_t i = 0; p->refunds != NULL && i < p->refunds->named.n; i++) {
        const uint32_t id = p->refunds->named.at[i];
        const struct key *key = (struct key *)p->groups + id;

        shared_key(p, id)->comes_last = true;
        if (key->refunded >= key->fen)
            sw_intern_add(reversed, sw_intern_text(&p->names, id));
    }
    if (e == NULL)
        return;
    qsort(e, p->refunds->rows.n, sizeof(*e), by_amounts);
    for (size_t from = 0, to = 0; from < p->refunds->rows.n; from = to) {
        while (to < p->refunds->rows.n && e[to].amounts == e[from].amounts)
            to++;
        pair_all(e + from, to - from, p->groups);
    }
    add_up_persons(p, reversed);
    for (size_t i = 0; i < p->refunds->rows.n; i++) {
        if (e[i].bill != SW_NONE)
            sw_intern_add(reversed, sw_intern_text(&p->names, e[i].bill));
    }
    if (p->refunds->may_resettle)
        find_settlements(p, reversed);
    order_partial_refunds(p, reversed);
    for (size_t i = 0; i < p->refunds->rows.n; i++) {
        if (e[i].is_refund)
            e[n++] = e[i];
    }
    p->refunds->rows.n = n;
    qsort(e, n, sizeof(*e), by_line);
}

void table_refunds_free(struct table_refunds *r)
{
    if (r == NULL)
        return;
    free(r->rows.at);
    free(r->named.at);
    free(r->endings.at);
    free(r);
}

bool table_is_shared_id(const struct table_sheet *t, const char *id)
{
    return key_of(t, id).valid_bills > 1;
}

bool table_bill_comes_last(const struct table_sheet *t, const char *id)
{
    return key_of(t, id).comes_last;
}

bool table_has_bill(const struct table_sheet *t, const char *id, bool *is_valid)
{
    const struct key key = key_of(t, id);

    *is_valid = key.has_valid_bill;
    return key.has_bill;
}

bool table_is_partial_refund(const struct table_sheet *t, const struct table_bill *b)
{
    return refunded_by(b) < key_of(t, b->original).fen;
}

struct table_resettled table_resettled_by(const struct table_sheet *t, const char *id)
{
    const struct ending *end = key_of(t, id).resettles;
    const struct key *keys = t->part->groups;

    if (end == NULL)
        return (struct table_resettled){0};
    return (struct table_resettled){table_bill_id(sw_intern_text(&t->part->names, end->bill)),
                                    keys[end->bill].has_bill ? 0 : end->fen, end->is_void};
}

bool table_is_resettled(const struct table_sheet *t, const char *id)
{
    return key_of(t, id).is_resettled;
}

int64_t table_person_total(const struct table_sheet *t, const char *id)
{
    return key_of(t, id).person_total;
}

/* Returns the current row, if the survey has noted it as a refund that names no bill, or NULL. */
static const struct entry *current_refund(const struct table_sheet *t)
{
    const struct table_refunds *r = t->part->refunds;
    const struct entry wanted = {.line = t->base + t->row.line};

    return r == NULL ? NULL : bsearch(&wanted, r->rows.at, r->rows.n, sizeof(wanted), by_line);
}

enum sw_refund_kind table_unnamed_refund_kind(const struct table_sheet *t)
{
    const struct entry *e = current_refund(t);
    const struct key *keys = t->part->groups;

    if (e != NULL && e->bill != SW_NONE)
        return SW_REFUND_PAIRED;
    if (e == NULL || !e->has_larger_bill)
        return SW_REFUND_UNNAMED;
    return keys[e->id].fen > -e->fen ? SW_REFUND_PART : SW_REFUND_UNNAMED_PART;
}

struct sw_str table_refunded_bill(const struct table_sheet *t)
{
    const struct entry *e = current_refund(t);

    return e == NULL || e->bill == SW_NONE
               ? SW_STR("")
               : table_bill_id(sw_intern_text(&t->part->names, e->bill));
}
