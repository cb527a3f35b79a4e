/* row_numbers.c - decides which record a row's number means, and whom its identity number means.
 *
 * Two hospitals may number their bills alike, and one may begin again each month. So in a file, a
 * known number with another person is the same record only if amount and day are the same too.
 * Otherwise the row is a *namesake*: a row of its own, under a key that derives from its number and
 * its subject. A hospital may also give a patient one number for all stays, so the same person's
 * row with another day and another amount is a namesake too, and a person is asked about it. The
 * keys of a subscribed table are unique, and are taken as they are. So is the key of a feed's own
 * message, as long as its subject is the same. */
#include "core/engine/feeds/row_plan_internal.h"

/* The most namesakes of one number that are compared with a row. A further one is still found under
 * its own person, so the limit only keeps it from moving to another. */
enum { NAMESAKES_MAX = 128 };

/* ---- the index ---------------------------------------------------------------------------- */

/* Returns the index of the first version of a number's n-th namesake, or SW_NONE. */
static uint32_t namesake(const struct sw_engine *e, uint64_t number, uint64_t n)
{
    const uint64_t position[] = {number, n};
    const uint32_t i = sw_intern_find(&e->feeds->rows.numbers, BYTES_OF(position));

    return i == SW_NONE ? SW_NONE : e->feeds->rows.namesakes.at[i];
}

void sw_namesake_note(struct sw_engine *e, const struct sw_envelope *env, uint32_t first)
{
    const struct sw_str id = sw_json_text(env->whole, SW_ROW_NUMBER);
    uint64_t position[] = {0, 0};

    if (id.n == 0)
        return;
    position[0] = sw_event_key(&e->registry, env->source, id);
    for (; position[1] < NAMESAKES_MAX; position[1]++) {
        const uint32_t listed = namesake(e, position[0], position[1]);

        if (listed == SW_NONE) {
            sw_intern_add(&e->feeds->rows.numbers, BYTES_OF(position));
            *SW_ADD(e->feeds->rows.namesakes) = first;
        }
        if (listed == SW_NONE || listed == first)
            return;
    }
}

bool sw_version_has_number(const struct sw_engine *e, uint32_t index, uint64_t number)
{
    const uint32_t first = sw_version_at(e, index)->first;

    for (uint32_t n = 0, i; (i = namesake(e, number, n)) != SW_NONE; n++) {
        if (i == first)
            return true;
    }
    return sw_version_key(e, first) == number;
}

/* ---- which record ------------------------------------------------------------------------- */

/* Why a stored row with the same number is the same record. The strongest reason comes last. */
enum claim {
    NO_CLAIM,
    SAME_AMOUNT_AND_DAY, /* of another person */
    EARLIER_VERSION,
    SAME_PERSON,
    OTHER_BILL, /* the same person's, which counts, with another day and another amount */
    ENDED_BILL, /* the same person's, which this reversal may have ended, or which is awaited */
    SAME_AMOUNT,
    SAME_DAY,
    SAME_CONTENT
};

/* Checks whether a row about another person fits a current version that does not count. */
static bool fits_ended(const struct row *r, int64_t fen)
{
    const uint32_t field = sw_stream_person(r->ev.stream);
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_event ev = r->ev;

    if (r->current.state == SW_RECORD_REVERSED_AHEAD)
        return ev.has_data && sw_row_is_awaited(r, fen);
    if (r->current.history == NULL)
        return false;
    if (!ev.has_data)
        return sw_json_is_true(r->env.whole, SW_ROW_VOID)
                   ? r->current.day == ev.day
                   : sw_refund_kind_of(&r->env) <= SW_REFUND_NAMED;
    if (field != SW_NONE) {
        ev.value = memcpy(value, ev.value, ev.stream->n_fields * sizeof(*value));
        value[field] = (struct sw_value){.kind = SW_KPERSON,
                                         .i = sw_version_at(r->e, r->current.index)->person};
    }
    return sw_history_says(r->current.history, r->current.key, &ev);
}

/* Checks whether a row about another person has the amount and day of its current version. */
static bool has_same_amount_and_day(const struct row *r)
{
    int64_t fen = 0, stored = 0;
    const bool has_amount =
        r->ev.has_data ? sw_event_amount(&r->ev, &fen) : sw_row_stated_amount(r, &fen);
    struct sw_event old;

    if (!sw_version_read(r->e, &r->current, r->ev.stream, r->arena, &old))
        return fits_ended(r, fen);
    (void)sw_event_amount(&old, &stored);
    if (r->ev.has_data)
        return old.day == r->ev.day && fen == stored;
    if (has_amount && fen != stored)
        return false;
    /* A refund has a day of its own, so it has to name its bill. */
    return sw_json_is_true(r->env.whole, SW_ROW_VOID)
               ? old.day == r->ev.day
               : sw_refund_kind_of(&r->env) <= SW_REFUND_NAMED;
}

/* Checks whether the row states the amount of its current version, before or after its refunds. */
static bool states_amount(const struct row *r, int64_t stored)
{
    struct row net = *r;
    int64_t fen;

    if (!r->ev.has_data)
        return sw_row_stated_amount(r, &fen) && fen == stored;
    if (sw_event_amount(&r->ev, &fen) && fen == stored)
        return true;
    sw_row_deduct_refunds(&net);
    return sw_event_amount(&net.ev, &fen) && fen == stored;
}

/* Returns the day of the bill that the row is or reverses, or 0 if its table does not have that. */
static sw_day bill_day_of(const struct row *r)
{
    return r->ev.has_data || sw_json_is_true(r->env.whole, SW_ROW_VOID)
               ? r->ev.day
               : (sw_day)sw_json_int(r->env.whole, SW_ROW_BILL_DAY);
}

/* Returns the claim of a current version that is about the row's own person. */
static enum claim own_claim_of(const struct row *r)
{
    const sw_day day = bill_day_of(r);
    struct sw_event old;
    int64_t fen, stored;

    if (r->ev.has_data && sw_row_was_superseded(r))
        return SAME_DAY;
    if (r->current.state != SW_RECORD_LIVE ||
        !sw_version_read(r->e, &r->current, r->ev.stream, r->arena, &old))
        return r->ev.has_data && r->current.state != SW_RECORD_REVERSED_AHEAD ? SAME_PERSON
                                                                              : ENDED_BILL;
    if (old.day == day)
        return SAME_DAY;
    if (!sw_event_amount(&old, &stored) || r->is_subscribed)
        return SAME_PERSON;
    if (states_amount(r, stored))
        return SAME_AMOUNT;
    if (r->ev.has_data)
        return sw_event_amount(&r->ev, &fen) ? OTHER_BILL : SAME_PERSON;
    return day != 0 && sw_row_stated_amount(r, &fen) ? OTHER_BILL : SAME_PERSON;
}

static enum claim claim_of(const struct row *r)
{
    if (r->current.state == SW_RECORD_ABSENT)
        return NO_CLAIM;
    if (r->ev.has_data && r->current.state == SW_RECORD_LIVE && sw_row_is_unchanged(r))
        return SAME_CONTENT;
    if (sw_row_has_same_person(r))
        return own_claim_of(r);
    if (r->ev.has_data && sw_row_was_superseded(r) && sw_row_is_outdated(r))
        return EARLIER_VERSION;
    return has_same_amount_and_day(r) ? SAME_AMOUNT_AND_DAY : NO_CLAIM;
}

struct choice {
    struct row row;
    enum claim claim;
};

static void consider(struct choice *best, const struct row *r, uint64_t key)
{
    const struct row other = sw_row_against(r, key);
    const enum claim claim = claim_of(&other);

    /* Of a person's bills under one number, a refund means the latest that precedes it. */
    if (claim > best->claim ||
        (claim == best->claim && claim >= SAME_PERSON && other.current.day <= r->ev.day &&
         other.current.day > best->row.current.day))
        *best = (struct choice){other, claim};
}

/* Returns the n-th key that a namesake of the row's subject can have. */
static uint64_t namesake_key(const struct row *r, uint32_t n)
{
    return sw_row_series_key(r, sw_arena_printf(r->arena, "namesake %x", r->place.subject).p,
                             r->number, n);
}

uint64_t sw_row_own_key(const struct row *r, uint64_t number)
{
    for (uint32_t n = 0, i; r->origin == ROW_OF_FILE && (i = namesake(r->e, number, n)) != SW_NONE;
         n++) {
        const struct row other = sw_row_against(r, sw_version_key(r->e, i));

        if (other.current.state != SW_RECORD_ABSENT && sw_row_has_same_person(&other))
            return other.key;
    }
    return number;
}

uint32_t sw_row_find_by_number(struct row *r, uint64_t number)
{
    uint32_t found;

    *r = sw_row_against(r, number);
    found = r->current.state == SW_RECORD_LIVE;
    for (uint32_t n = 0, i; (i = namesake(r->e, number, n)) != SW_NONE; n++) {
        const struct row other = sw_row_against(r, sw_version_key(r->e, i));

        if (other.current.state == SW_RECORD_LIVE && other.key != number && found++ == 0)
            *r = other;
    }
    return found;
}

/* Returns the row as one that has no versions yet. */
static struct row as_new(const struct row *r)
{
    struct row fresh = sw_row_against(r, r->number);

    for (uint32_t n = 0; fresh.current.state != SW_RECORD_ABSENT; n++)
        fresh = sw_row_against(r, namesake_key(r, n));
    return fresh;
}

/* Checks whether a person has to say that the row takes a record from another person's family. If
 * its table has the number for several people, the preview has not settled that either. */
static bool move_needs_answer(const struct row *r)
{
    return r->ev.has_data && r->current.state == SW_RECORD_LIVE && !r->is_subscribed &&
           !sw_row_is_outdated(r) &&
           (sw_json_is_true(r->env.whole, SW_ROW_SHARED) ||
            (r->current.history != NULL && r->current.holder != r->place.holder &&
             (r->table == NULL || !r->table->is_reviewed)));
}

/* Checks whether a person has to say if the row is the record that it has been matched with. */
static bool needs_question(const struct choice *best)
{
    const struct row *r = &best->row;

    if (best->claim == OTHER_BILL)
        return r->table == NULL ? !sw_row_is_message(r) : !r->table->corrects;
    return best->claim == SAME_AMOUNT_AND_DAY && move_needs_answer(r);
}

/* Makes the row's event name r->key in place of its number. */
static void renumber(struct row *r)
{
    if (r->ev.has_data) {
        sw_row_set_id(r, "id", r->key);
    } else {
        sw_row_set_id(r, "id", sw_row_series_key(r, "reversal", r->ev.key, r->place.subject));
        sw_row_set_id(r, "reverses", r->key);
    }
    sw_row_set_id(r, SW_ROW_NUMBER, r->number);
}

struct row sw_row_identify(const struct row *r)
{
    struct choice best = {sw_row_against(r, r->number), NO_CLAIM};
    bool is_own_number;

    if (r->origin != ROW_OF_FILE || r->ev.stream->replaces != SW_REPLACES_NONE ||
        sw_json_is_true(r->env.whole, SW_ROW_ROUNDED))
        return best.row;
    best.claim = claim_of(&best.row);
    is_own_number = best.claim >= SAME_PERSON;
    if (namesake(r->e, r->number, 0) == SW_NONE &&
        (best.row.current.state == SW_RECORD_ABSENT || (is_own_number && best.claim != OTHER_BILL)))
        return best.row;
    consider(&best, r, namesake_key(r, 0));
    for (uint32_t n = 0, i;
         best.claim < SAME_CONTENT && (i = namesake(r->e, r->number, n)) != SW_NONE; n++)
        consider(&best, r, sw_version_key(r->e, i));
    if (best.claim == NO_CLAIM) {
        best.row = as_new(r);
    } else if (needs_question(&best)) {
        const uint64_t other = best.row.current.key;

        best.row = as_new(r);
        sw_row_set_id(&best.row, SW_ROW_MAY_BE, other);
    }
    if (best.row.key != r->number)
        renumber(&best.row);
    /* The refunds that name the number are those of the person's first bill with it. */
    if (is_own_number)
        best.row.number = best.row.key;
    return best.row;
}

/* ---- which person ------------------------------------------------------------------------- */

static bool is_name_in_household(const struct sw_registry *reg, uint32_t household,
                                 struct sw_str name)
{
    for (uint32_t p = reg->household[household].first_person; p != SW_NONE;
         p = reg->person[p].next_in_household) {
        if (sw_person_is_called(reg, p, name))
            return true;
    }
    return false;
}

/* Checks whether any member of any household has the row's name. A table collects the names once.
 */
static bool is_registered_name(const struct row *r)
{
    const struct sw_registry *reg = &r->e->registry;
    const uint32_t name = sw_intern_find(&reg->texts, r->env.who.name);
    struct sw_intern own = {0};
    struct sw_intern *names = r->table != NULL ? &r->table->names : &own;
    const bool collects = name != SW_NONE && names->count == 0;
    bool is_found;

    for (uint32_t p = 0; collects && p < reg->person_id.count; p++) {
        if (sw_person_is_member(&reg->person[p]))
            sw_intern_add(names, BYTES_OF(reg->person[p].shown));
    }
    is_found = name != SW_NONE && sw_intern_find(names, BYTES_OF(name)) != SW_NONE;
    sw_intern_free(&own);
    return is_found;
}

bool sw_row_check_name(struct row *r)
{
    const struct sw_registry *reg = &r->e->registry;
    const uint32_t person = r->ev.doubt == SW_DOUBT_DIFFERS ? r->ev.differs_from : r->place.person;
    const struct sw_history *history;
    bool is_anothers;

    if (r->env.who.name.n == 0 || person == SW_NONE ||
        !sw_str_starts(r->env.subject, SW_STR(SW_IDNO_SUBJECT "/")) ||
        sw_name_fits(reg, person, &r->env.who) != SW_FIT_NOT)
        return false;
    history = sw_history_of(r->e, reg->person[person].household);
    if (sw_history_says(history, r->ev.key, &r->ev)) /* it has been counted already */
        return false;
    /* A list may name the head of the household beside a member's number. */
    is_anothers = !is_name_in_household(reg, reg->person[person].household, r->env.who.name) &&
                  is_registered_name(r);
    sw_row_set(r, SW_BY_NUMBER, is_anothers ? SW_STR("") : SW_STR("true"));
    return is_anothers && r->ev.doubt == SW_DOUBT_DIFFERS;
}
