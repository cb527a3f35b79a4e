/* keys.c - decides which statements with one key are about one row.
 *
 * In a database's table, the key is the row. Elsewhere two hospitals may number their bills alike,
 * so the person counts too. A hospital may also give a patient one number for all stays, and a
 * refund the number of its bill. */
#include "core/engine/feeds/derive/derive_internal.h"

/* Why two statements are about one row. The strongest reason comes last. */
enum claim { NO_CLAIM, ONLY_KEY, SAME_PERSON, SAME_AMOUNT, SAME_DAY, SAME_TABLE, SAME_CONTENTS };

/* Orders statements by key, and then as far as possible as their senders made them. A void that has
 * only the key comes last, since it fits any row. */
static int by_key_and_age(const void *left, const void *right)
{
    const statement a = *(const statement *)left, b = *(const statement *)right;

    if (a->key != b->key)
        return COMPARE(a->key, b->key);
    if ((a->owner == SW_NONE) != (b->owner == SW_NONE))
        return a->owner == SW_NONE ? 1 : -1;
    return a->at != b->at ? COMPARE(a->at, b->at) : COMPARE(a, b);
}

static bool has_bill_of(struct statements keyed, statement refund)
{
    EACH_IN(s, keyed) {
        if (!s->is_refund && s->owner != SW_NONE && have_same_owner(s, refund))
            return true;
    }
    return false;
}

/* Refunds under the key of their bill differ by their time. */
static enum claim claim_of_refunds(struct statements keyed, statement a, statement b)
{
    if (!have_same_owner(a, b) && !sw_have_same_table(&a->by, &b->by))
        return NO_CLAIM;
    if (a->day == b->day && a->moment == b->moment)
        return SAME_DAY;
    if (a->names != SW_NONE && a->names != a->key && a->names == b->names)
        return SAME_PERSON;
    return a->names == a->key || b->names == b->key || has_bill_of(keyed, a) ||
                   (a->by.route == SW_BY_FILE && a->by.source == b->by.source &&
                    !a->by.is_adopted && !b->by.is_adopted)
               ? NO_CLAIM
               : SAME_PERSON;
}

static enum claim claim_of_bills(statement a, statement b)
{
    const bool are_of_databases = sw_is_of_database(&a->by) && sw_is_of_database(&b->by);
    const bool are_of_files = a->by.route == SW_BY_FILE && b->by.route == SW_BY_FILE;

    if (sw_have_same_table(&a->by, &b->by))
        return SAME_TABLE;
    if (!have_same_owner(a, b))
        return (sw_is_of_database(&a->by) || sw_is_of_database(&b->by)) && !are_of_databases &&
                       a->day == b->day && a->fen == b->fen
                   ? ONLY_KEY
                   : NO_CLAIM;
    /* Such rows share a key if a spreadsheet has rounded their numbers, or 4.1 has joined them. */
    if ((a->is_keyless || b->is_keyless) && !a->by.is_adopted && !b->by.is_adopted && !a->is_void &&
        !b->is_void && (a->day != b->day || a->fen != b->fen))
        return NO_CLAIM;
    if (a->day == b->day)
        return SAME_DAY;
    if (a->fen == SW_NO_AMOUNT || b->fen == SW_NO_AMOUNT)
        return SAME_PERSON;
    if (a->fen == b->fen)
        return SAME_AMOUNT;
    return are_of_databases || (are_of_files && !a->by.corrects) ? NO_CLAIM : SAME_PERSON;
}

/* `b` is in a row already, and is as a rule the older statement. */
static enum claim claim_of(struct statements keyed, statement a, statement b)
{
    if (a->contents == b->contents && a->owner != SW_NONE)
        return SAME_CONTENTS;
    if (a->owner == SW_NONE || b->owner == SW_NONE) {
        if (sw_have_same_table(&a->by, &b->by))
            return b->is_refund ? SAME_DAY : SAME_TABLE;
        return sw_is_of_database(&b->by) ? NO_CLAIM : b->is_refund ? ONLY_KEY : SAME_PERSON;
    }
    if (a->is_refund != b->is_refund)
        return NO_CLAIM;
    return a->is_refund ? claim_of_refunds(keyed, a, b) : claim_of_bills(a, b);
}

/* Puts each of one key's statements into the row that has the best claim to it, or a new one. */
static void group(struct derivation *d, struct statements keyed)
{
    for (uint32_t i = 0; i < keyed.n; i++) {
        enum claim best = NO_CLAIM;
        uint32_t row = d->n_rows;

        for (uint32_t k = i; k-- > 0 && best != SAME_CONTENTS;) {
            const enum claim claim = claim_of(keyed, keyed.at[i], keyed.at[k]);

            if (claim > best) {
                best = claim;
                row = outcome_of(d, keyed.at[k])->row;
            }
        }
        outcome_of(d, keyed.at[i])->row = row;
        d->row[row].said.n++;
        d->n_rows += best == NO_CLAIM;
    }
}

void sw_derive_rows(struct derivation *d)
{
    struct statements sorted = statements_new(d, d->n);

    for (; sorted.n < d->n; sorted.n++)
        sorted.at[sorted.n] = &d->all[sorted.n];
    qsort(sorted.at, sorted.n, sizeof(*sorted.at), by_key_and_age);
    for (uint32_t from = 0, to = 0; from < sorted.n; from = to) {
        while (to < sorted.n && sorted.at[to]->key == sorted.at[from]->key)
            to++;
        group(d, (struct statements){sorted.at + from, to - from});
    }
    for (uint32_t i = 0, used = 0; i < d->n_rows; i++) {
        const uint32_t n = d->row[i].said.n;

        d->row[i].said = (struct statements){sorted.at + used, 0};
        used += n;
    }
    for (statement s = d->all; s < d->all + d->n; s++) {
        struct statements *said = &row_of(d, s)->said;

        said->at[said->n++] = s;
    }
}

static bool counts(const struct derivation *d, const struct row *r)
{
    return r->said.n > 0 && outcome_of(d, r->chosen)->counts;
}

/* Checks whether a sender has shown that two rows are two. Messages may correct a bill's person. */
static bool are_listed_together(const struct row *a, const struct row *b)
{
    return sw_derive_share_source(a, b) &&
           !(a->chosen->is_bill && a->chosen->fen > 0 && a->chosen->by.route == SW_BY_MESSAGE &&
             b->chosen->by.route == SW_BY_MESSAGE);
}

/* Asks about the later of two counting rows with one key, if they may be one. */
static void compare_namesakes(const struct derivation *d, const struct row *a, const struct row *b)
{
    const bool is_reused = have_same_owner(a->chosen, b->chosen);
    const struct row *later = a->said.at[0] > b->said.at[0] ? a : b;

    if (later->said.at[0]->by.is_adopted ||
        (!is_reused && (a->chosen->day != b->chosen->day || a->chosen->fen != b->chosen->fen ||
                        later->chosen->is_keyless || are_listed_together(a, b))) ||
        outcome_of(d, later->said.at[0])->question == SW_ASK_RETURNED)
        return;
    ask(d, later->said.at[0], is_reused ? SW_ASK_REUSED : SW_ASK_MOVED,
        (later == a ? b : a)->chosen);
}

void sw_derive_namesakes(const struct derivation *d)
{
    for (const struct row *a = d->row; a < d->row + d->n_rows; a++) {
        for (const struct row *b = a + 1; counts(d, a) && b < d->row + d->n_rows; b++) {
            if (b->said.n > 0 && b->chosen->key != a->chosen->key)
                break;
            if (counts(d, b))
                compare_namesakes(d, a, b);
        }
    }
}
