/* order.c - chooses the statement that decides a row. Start at sw_derive_choose(). */
#include "core/engine/feeds/derive/derive_internal.h"

/* ---- the sender's evidence ---------------------------------------------------------------- */

static int64_t latest_time(statement s)
{
    return s->by.is_whole_day ? s->at + SW_DAY_MS - 1 : s->at;
}

/* A number that may be from before the last restart is compared with another only where both
 * readings give the same order. */
static bool are_numbers_comparable(statement a, statement b)
{
    const statement doubtful = a->by.may_be_late ? a : b, other = doubtful == a ? b : a;

    if (a->by.route != SW_BY_MESSAGE || b->by.route != SW_BY_MESSAGE || a->number == 0 ||
        b->number == 0 || a->by.source != b->by.source || a->by.part != b->by.part)
        return false;
    if (a->by.may_be_late == b->by.may_be_late)
        return true;
    if (other->by.run == doubtful->by.run)
        return doubtful->number < other->number;
    return other->by.run + 1 != doubtful->by.run || other->number < doubtful->number;
}

bool sw_derive_precedes(statement a, statement b)
{
    if (a->by.is_adopted && b->by.is_adopted)
        return a < b;
    /* Whatever had arrived before the sender's time was stated before it too. */
    if (b->by.is_dated && latest_time(a) < b->at)
        return true;
    if (a->by.is_dated && latest_time(b) < a->at)
        return false;
    if (are_numbers_comparable(a, b))
        return a->by.run != b->by.run ? a->by.run < b->by.run : a->number < b->number;
    return a->by.is_retry && !b->by.is_dated && a->at < b->at;
}

bool sw_have_same_table(const struct sw_row_sender *a, const struct sw_row_sender *b)
{
    return sw_is_of_database(a) && a->route == b->route && a->source == b->source &&
           (a->part == b->part || a->part == 0 || b->part == 0);
}

/* ---- a database's table ------------------------------------------------------------------- */

/* Returns the newest statement from the table of `one`. */
static statement newest_in_table(struct statements said, statement one)
{
    statement newest = nullptr;
    bool has_existed = false;

    EACH_IN(s, said) {
        if (!sw_have_same_table(&s->by, &one->by))
            continue;
        if (newest == nullptr || s->position == nullptr || s->by.is_adopted ||
            sw_position_follows(s->position, newest->position, has_existed))
            newest = s;
        has_existed |= !s->is_void;
    }
    return newest;
}

/* Checks whether a row has come to stand in another table since the table of `end` last had it. */
static bool has_moved_on(struct statements said, statement end)
{
    statement last = nullptr;

    EACH_IN(s, said) {
        if (!s->is_void && sw_is_of_database(&s->by))
            last = s;
    }
    return last != nullptr && !sw_have_same_table(&last->by, &end->by);
}

/* Returns the statement of a database that decides, or NULL if no database has stated the row. */
static statement choose_in_databases(struct statements said)
{
    statement chosen = nullptr, newest = nullptr;

    EACH_IN(s, said) {
        if (!sw_is_of_database(&s->by))
            continue;
        if (newest == nullptr || !sw_have_same_table(&s->by, &newest->by))
            newest = newest_in_table(said, s);
        if (s == newest && (chosen == nullptr || !s->is_void || !has_moved_on(said, s)))
            chosen = s;
    }
    return chosen;
}

/* ---- files and messages ------------------------------------------------------------------- */

static bool say_same(statement a, statement b)
{
    return a->contents == b->contents || (a->is_void && b->is_void);
}

/* Returns a positive number if `a` gives the family more of the record than `b` does. */
static int compare_weights(statement a, statement b)
{
    const int more = a->is_void || b->is_void ? COMPARE(b->is_void, a->is_void)
                                              : COMPARE((uint64_t)a->fen, (uint64_t)b->fen);

    return a->is_refund || b->is_refund ? -more : more;
}

/* Returns where the contents of `one` first appeared. An answer makes them new again. */
static statement first_appearance(struct statements said, statement one)
{
    statement first = nullptr;

    EACH_IN(s, said) {
        if (say_same(s, one) && (first == nullptr || s->answer == SW_ANSWER_COUNTS))
            first = s;
    }
    return first;
}

static bool is_superseded(struct statements said, statement one)
{
    for (uint32_t i = said.n; i-- > 0;) {
        if (said.at[i]->answer == SW_NO_ANSWER &&
            (one->answer == SW_NO_ANSWER || said.at[i] > one) &&
            sw_derive_precedes(one, said.at[i]))
            return true;
    }
    return false;
}

/* Returns the statements that neither evidence nor an answer puts before another. Sets *again to
 * contents that the last answer has called a resend, if they have come once more. */
static struct statements unsuperseded(const struct derivation *d, struct statements said,
                                      statement *again)
{
    struct statements left = statements_new(d, said.n);
    statement answer = nullptr;

    EACH_IN(s, said) {
        if (s->answer == SW_ANSWER_COUNTS) {
            answer = s;
            left.n = 0;
            *again = nullptr;
        } else if (answer != nullptr && s->contents == answer->other &&
                   !sw_derive_precedes(answer, s) && left.n == 1 && left.at[0] == answer) {
            *again = is_superseded(said, s) ? *again : s;
            continue;
        }
        if (!is_superseded(said, s))
            left.at[left.n++] = s;
    }
    if (left.n == 0) /* the dates of several senders may contradict their numbers */
        left.at[left.n++] = said.at[said.n - 1];
    return left;
}

/* Returns a void that has arrived before anything that it could cancel, and is still in the race.
 */
static statement early_void(struct statements said, struct statements left)
{
    return said.at[0]->is_void && left.at[0] == said.at[0] && left.at[0]->answer == SW_NO_ANSWER &&
                   !left.at[left.n - 1]->is_void
               ? said.at[0]
               : nullptr;
}

/* Chooses among the statements of files and messages, and notes any doubt in `r`. */
static statement choose_by_evidence(const struct derivation *d, struct statements said,
                                    struct row *r)
{
    statement newest = nullptr, appeared = nullptr, again = nullptr;
    const struct statements left = unsuperseded(d, said, &again);
    const statement last = left.at[left.n - 1];

    if (again != nullptr && left.n == 1) { /* the answer stands, but the person is asked again */
        r->doubt = again;
        return r->rival = last;
    }
    EACH_IN(s, left) {
        const statement first = first_appearance(said, s);

        if (newest == nullptr || first >= appeared) {
            newest = s;
            appeared = first;
        }
    }
    EACH_IN(s, left) {
        if ((s->by.may_be_late || last->by.may_be_late) && !say_same(s, last) &&
            s->answer == SW_NO_ANSWER)
            newest = s;
    }
    r->rival = !say_same(last, newest) ? newest : early_void(said, left);
    r->doubt = r->rival == nullptr ? nullptr : last;
    return r->rival == nullptr || compare_weights(last, r->rival) * d->policy > 0 ? last : r->rival;
}

/* Lets a department's record stand against a county's file that would lower it. The file may do so
 * only to contents that the county had then, and must be reviewed if the department had sent them.
 */
static void protect_department(const struct derivation *d, struct statements said, struct row *r)
{
    struct statements own = statements_new(d, said.n);
    struct row alone = {};
    statement theirs;

    EACH_IN(s, said) {
        if (s->by.is_of_department)
            own.at[own.n++] = s;
    }
    if (own.n == 0 || r->chosen->by.is_of_department || r->chosen->by.is_adopted ||
        r->chosen->answer != SW_NO_ANSWER || r->chosen->is_refund)
        return;
    theirs = choose_by_evidence(d, own, &alone);
    if (theirs->is_void || compare_weights(theirs, r->chosen) <= 0 ||
        (first_appearance(said, theirs) < r->chosen &&
         (r->chosen->by.is_reviewed || first_appearance(own, theirs) > r->chosen)))
        return;
    r->overruled = r->rival = r->chosen;
    r->doubt = r->chosen = theirs;
}

void sw_derive_choose(const struct derivation *d, struct row *r)
{
    struct statements competing = statements_new(d, r->said.n);

    *r = (struct row){.said = r->said};
    EACH_IN(s, r->said) {
        if (s->answer == SW_NO_ANSWER || s->answer == SW_ANSWER_COUNTS)
            competing.at[competing.n++] = s;
    }
    if (competing.n <= 1)
        r->chosen = competing.n == 1 ? competing.at[0] : r->said.at[0];
    else
        r->chosen = choose_in_databases(competing);
    if (r->chosen == nullptr) {
        r->chosen = choose_by_evidence(d, competing, r);
        protect_department(d, competing, r);
    }
    r->last = r->chosen;
    EACH_IN(s, competing) {
        if (r->chosen->is_void && (!s->is_void || r->last->owner == SW_NONE))
            r->last = s;
    }
    r->left = r->last->fen;
}
