/* adopt.c - understands the rows that 4.0 and 4.1 have logged.
 *
 * Those releases logged what a row did, not what it said. Their events still change the histories
 * as they did then, so an upgrade changes no cost. Beside that, each is noted as the statement that
 * it must have come from. A row is *adopted*, that is, first derived, when something new touches
 * it. If its statements then give less than it has counted with, an answer keeps that record. */
#include "core/engine/feeds/feeds_internal.h"

/* The attributes that only those releases wrote. */
#define OLD_NUMBER        "rownumber" /* the row's key, if another person's row had it too */
#define OLD_RESETTLES     "resettles" /* how the bill in `reverses` ended: "refund" or "void" */
#define OLD_REFUND        "refund"    /* how a refund was matched; "unnamed…" if by its amount */
#define OLD_REFUND_ID     "refundid"  /* a refund's id, which depends on its time */
#define OLD_REFUND_NUMBER "refundnumber" /* its id at any time, if it has a number of its own */
#define OLD_REFUND_OF     "refundof"     /* of a partial refund and its reduced bill: that row */
#define OLD_TAKES         "rowtakes"     /* the unnamed refunds that a bill allows for */
#define OLD_CURRENT       "rowcurrent"   /* the version that a message has repeated */
#define OLD_RETURNS_TO    "rowreturnsto" /* the earlier version about which a person was asked */

static bool has(const struct sw_envelope *env, const char *attribute)
{
    return sw_json_get(env->whole, attribute) != nullptr;
}

static uint64_t first_of(uint64_t key, uint64_t otherwise)
{
    return key != 0 ? key : otherwise;
}

/* Returns the version with this key that has statements, or whose amounts it has reduced. */
static uint32_t stated(const struct sw_engine *e, uint64_t key)
{
    const uint32_t i = key == 0 ? SW_NONE : sw_version_index(e, key);

    if (i == SW_NONE || sw_version_at(e, i)->owner == SW_NONE)
        return SW_NONE;
    return sw_version_at(e, i)->is_link ? sw_version_extra(e, i).other : i;
}

static uint64_t ring_key(const struct sw_engine *e, uint64_t key)
{
    const uint32_t i = sw_version_index(e, key);

    return i == SW_NONE ? key : sw_version_key(e, sw_version_first(e, i));
}

static enum sw_record_state state_of(const struct sw_engine *e, uint32_t version)
{
    const uint32_t holder = sw_version_holder(e, version);
    const uint64_t key = sw_version_key(e, version);
    const struct sw_pending_event *p;

    if (holder != SW_NONE)
        return sw_history_state(sw_history_of(e, holder), key, nullptr);
    p = sw_version_at(e, version)->owner == SW_NONE ? nullptr : sw_pending_with_key(e, key);
    return p == nullptr ? SW_RECORD_ABSENT : p->withdrawn ? SW_RECORD_REVERSED : SW_RECORD_LIVE;
}

static bool is_record(const struct sw_row_version *v)
{
    return !v->is_refund && !v->is_void && v->owner != SW_NONE;
}

/* ---- noting statements -------------------------------------------------------------------- */

static struct sw_row_draft begin(const struct sw_engine *e, const struct sw_envelope *env,
                                 const struct sw_event *ev)
{
    struct sw_row_draft d = sw_draft_begin(e, env, e->now);

    d.batch.by.is_adopted = d.version.is_unadopted = d.version.is_chosen = true;
    d.batch.by.corrects = has(env, SW_ROW_ID) || env->reverses.n > 0;
    d.version.is_keyless = sw_json_is_true(env->whole, SW_ROW_KEYLESS);
    if (ev != nullptr)
        d.key = first_of(sw_row_key_in(e, env, OLD_NUMBER),
                         ring_key(e, first_of(sw_row_key_in(e, env, SW_ROW_ID),
                                              ev->has_data ? ev->key : ev->reverses)));
    return d;
}

/* Stores a draft's statement, under `key` unless a version says the same. Returns the version. */
static uint32_t state(struct sw_engine *e, struct sw_row_draft *d, uint64_t key)
{
    uint32_t i;

    sw_draft_locate(e, d);
    d->equal = SW_NONE;
    i = sw_version_put(e, d, is_record(&d->version) ? key : sw_draft_record(e, d, key));
    sw_statement_add(e, i, d);
    return i;
}

static void state_void_of(struct sw_engine *e, struct sw_row_draft d, uint32_t target, uint64_t key)
{
    d.version = *sw_version_at(e, target);
    d.version.is_void = d.version.is_chosen = d.version.is_unadopted = true;
    d.version.counts = d.version.has_extra = false;
    d.version.question = SW_NO_QUESTION;
    d.version.contents = 0;
    d.key = sw_version_key(e, sw_version_first(e, target));
    d.stranger = 0;
    sw_version_at(e, target)->is_chosen = false;
    (void)state(e, &d, key);
}

/* Checks whether the planner of 4.1 has deducted a refund from the bill that it logged as `env`. */
static bool is_deducted(const struct sw_engine *e, uint32_t refund, const struct sw_envelope *env,
                        uint32_t ring)
{
    const struct sw_version_extra x = sw_version_extra(e, refund);
    char letters[SW_MATCH_SIZE];

    sw_match_id_format(sw_version_key(e, refund), letters);
    return sw_version_at(e, refund)->is_chosen && !sw_version_at(e, refund)->is_void &&
           (sw_str_has(sw_json_text(env->whole, OLD_TAKES), letters) ||
            (!x.is_whole && x.other != SW_NONE && sw_version_first(e, x.other) == ring));
}

/* Gives a bill the amounts that it was sent with, if refunds had come first. */
static void restore_amounts(struct sw_engine *e, uint32_t version, const struct sw_envelope *env,
                            const struct sw_event *ev)
{
    const uint32_t ring = sw_version_first(e, version);
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_event whole = *ev;
    struct sw_row_draft d = {};
    bool is_reduced = false;

    EACH_OF_OWNER(i, e, sw_version_at(e, version)->owner) {
        if (!sw_version_at(e, i)->is_refund || !is_deducted(e, i, env, ring))
            continue;
        if (!is_reduced)
            whole.value = memcpy(value, ev->value, ev->stream->n_fields * sizeof(*value));
        is_reduced = true;
        sw_amounts_add(&whole, sw_amounts_text(e, sw_version_extra(e, i).amounts), 1);
        sw_version_extend(e, i)->other = ring;
        sw_ring_link(e, ring, i);
    }
    if (!is_reduced)
        return;
    sw_draft_describe(e, &d, env, &whole);
    sw_version_at(e, version)->fen = d.version.fen;
    sw_version_at(e, version)->total = d.version.total;
    sw_version_at(e, version)->contents = d.version.contents;
    sw_version_extend(e, version)->net =
        sw_intern_add(&e->feeds->rows.amounts, sw_amounts_of(ev, &e->arena));
    sw_version_extend(e, version)->amounts =
        sw_intern_add(&e->feeds->rows.amounts, sw_amounts_of(&whole, &e->arena));
}

/* Notes that the version `next` has replaced one under another key. Rows without keys of their own
 * become one, so that either contents can come back. */
static void end_former(struct sw_engine *e, struct sw_row_draft d, uint32_t former, uint32_t next)
{
    if (d.version.is_keyless && sw_version_at(e, former)->is_keyless)
        sw_ring_merge(e, former, next);
    else
        state_void_of(e, d, former, 0);
}

/* Notes that a row stands again, so that its next void is no repeat. */
static void outdate_voids(struct sw_engine *e, uint32_t version)
{
    EACH_IN_RING(i, e, version) {
        struct sw_row_version *v = sw_version_at(e, i);

        if (v->is_void && !v->is_refund && sw_versions_share_owner(e, v, sw_version_at(e, version)))
            v->is_chosen = false;
    }
}

static void note_record(struct sw_engine *e, const struct sw_envelope *env,
                        const struct sw_event *ev)
{
    const uint32_t former = stated(e, ev->reverses);
    struct sw_row_draft d = begin(e, env, ev);
    uint32_t i;

    sw_draft_describe(e, &d, env, ev);
    if (has(env, OLD_REFUND_OF) && former != SW_NONE) {
        d.key = sw_version_key(e, sw_version_first(e, former));
        d.version.is_link = true;
        d.version.is_chosen = false;
        i = sw_version_put(e, &d, ev->key);
        sw_version_extend(e, i)->other = former;
    } else {
        i = state(e, &d, ev->key);
        outdate_voids(e, i);
        if (former != SW_NONE && !sw_str_is(sw_json_text(env->whole, OLD_RESETTLES), "refund")) {
            sw_version_at(e, former)->is_chosen = false;
            if (sw_version_first(e, former) != sw_version_first(e, i))
                end_former(e, d, former, i);
        }
    }
    sw_version_at(e, i)->counts = ev->missing.n > 0 || state_of(e, i) == SW_RECORD_LIVE;
    if (sw_version_at(e, i)->counts && !sw_version_at(e, i)->is_link)
        restore_amounts(e, i, env, ev);
    if (has(env, SW_ROW_ID))
        sw_version_extend(e, i)->id = sw_row_key_in(e, env, SW_ROW_ID);
}

/* A refund keeps its id, by which its next statement finds it (sw_draft_read()). */
static void note_refund(struct sw_engine *e, const struct sw_envelope *env,
                        const struct sw_event *ev)
{
    const bool has_reversed = stated(e, ev->reverses) != SW_NONE;
    struct sw_row_draft d = begin(e, env, ev);
    uint32_t i;

    d.version.is_refund = true;
    d.version.is_void = sw_json_is_true(env->whole, SW_ROW_VOID);
    if (!d.version.is_void &&
        (has_reversed || !sw_str_starts(sw_json_text(env->whole, OLD_REFUND), SW_STR("unnamed"))))
        d.names =
            has(env, OLD_REFUND_OF) ? ring_key(e, sw_row_key_in(e, env, OLD_REFUND_OF)) : d.key;
    d.id = first_of(sw_row_key_in(e, env, OLD_REFUND_NUMBER),
                    first_of(sw_row_key_in(e, env, OLD_REFUND_ID), ev->key));
    d.key = first_of(sw_row_key_in(e, env, SW_ROW_KEY), d.id);
    sw_draft_describe(e, &d, env, ev);
    EACH_IN_RING(k, e, sw_version_index(e, d.key)) {
        if (sw_version_at(e, k)->is_refund && sw_version_extra(e, k).id == d.id)
            sw_version_at(e, k)->is_chosen = false;
    }
    i = state(e, &d, ev->key);
    sw_version_extend(e, i)->is_whole = has_reversed;
}

/* Checks whether a reversal only takes away what a later version of the same row has replaced. */
static bool is_replaced(const struct sw_engine *e, uint32_t target)
{
    const struct sw_row_version *old = sw_version_at(e, target);

    EACH_IN_RING(i, e, target) {
        const struct sw_row_version *v = sw_version_at(e, i);

        if (v->counts && !v->is_link && v->newest > old->newest &&
            (v->is_of_database ||
             (sw_versions_share_owner(e, v, old) && sw_version_extra(e, i).id != 0)))
            return true;
    }
    return false;
}

static void note_reversal(struct sw_engine *e, const struct sw_envelope *env,
                          const struct sw_event *ev)
{
    const uint32_t target = stated(e, ev->reverses);
    struct sw_row_draft d = begin(e, env, ev);

    if (has(env, OLD_REFUND_ID)) {
        note_refund(e, env, ev);
    } else if (!sw_json_is_true(env->whole, SW_ROW_VOID)) {
        if (target != SW_NONE && d.batch.by.file == 0 && !d.batch.by.is_of_department)
            sw_answer_add(e, target, SW_ANSWER_DUPLICATE, SW_NONE);
        else
            note_refund(e, env, ev);
    } else if (target == SW_NONE) {
        d.version.is_void = true;
        sw_draft_describe(e, &d, env, ev);
        (void)state(e, &d, ev->key);
    } else if (is_replaced(e, target)) {
        sw_version_at(e, target)->is_chosen = false;
    } else {
        state_void_of(e, d, target, ev->key);
    }
}

static void note_row(struct sw_engine *e, const struct sw_envelope *env, const struct sw_event *ev,
                     bool has_waited)
{
    const uint32_t own = sw_version_index(e, ev->key);
    const uint32_t reversed = ev->reverses == 0 ? SW_NONE : sw_version_index(e, ev->reverses);
    struct sw_row_draft d = {};

    if (has_waited && own != SW_NONE && sw_version_at(e, own)->owner != SW_NONE) {
        sw_draft_describe(e, &d, env, ev);
        sw_version_rehome(e, own, &d);
    }
    /* Rounded keys are the only ones that two families' records could share. */
    if (has_waited || (ev->has_data && stated(e, ev->key) != SW_NONE))
        return;
    if (reversed != SW_NONE)
        sw_version_at(e, reversed)->counts = false;
    (ev->has_data ? note_record : note_reversal)(e, env, ev);
}

void sw_row_note(struct sw_engine *e, const struct sw_envelope *env, const struct sw_event *ev,
                 bool has_waited)
{
    if (sw_is_of_table(env))
        (ev->stream->replaces == SW_REPLACES_NONE ? note_row : sw_list_entry_note)(e, env, ev,
                                                                                   has_waited);
}

bool sw_old_row_note_repeat(struct sw_engine *e, const struct sw_envelope *env,
                            const struct sw_event *ev)
{
    struct sw_row_draft d;
    uint32_t i;

    if (!sw_is_of_table(env) || !ev->has_data || (i = stated(e, ev->key)) == SW_NONE)
        return false;
    d = begin(e, env, ev);
    if (!sw_is_of_database(&d.batch.by) ||
        state_of(e, sw_version_index(e, ev->key)) < SW_RECORD_REVERSED)
        return false;
    d.batch.by.corrects = false;
    sw_statement_add(e, i, &d);
    return true;
}

void sw_old_note_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    const uint32_t current = stated(e, sw_row_key_in(e, env, OLD_CURRENT));
    struct sw_row_draft d = begin(e, env, nullptr);
    const bool is_change = d.batch.by.route == SW_BY_CAPTURE;
    uint32_t last = SW_NONE;

    d.key = sw_row_key_in(e, env, SW_ROW_KEY);
    if (has(env, OLD_CURRENT) && current == SW_NONE)
        return;
    if (current != SW_NONE)
        sw_version_at(e, current)->question =
            has(env, OLD_RETURNS_TO) ? SW_ASK_RETURNED : SW_NO_QUESTION;
    EACH_IN_RING(i, e, current != SW_NONE ? current : sw_version_index(e, d.key)) {
        const struct sw_row_version *v = sw_version_at(e, i);

        if (v->is_chosen && (last == SW_NONE || v->newest > sw_version_at(e, last)->newest) &&
            (current == SW_NONE ||
             (!v->is_refund && v->subject == sw_version_at(e, current)->subject)))
            last = i;
    }
    if (has(env, OLD_RETURNS_TO) || (last != SW_NONE && !sw_version_at(e, last)->is_unadopted))
        return;
    /* A repeat of a refunded bill's refund was noted on the bill, and must not charge it again. */
    if (last != SW_NONE &&
        (is_change || sw_version_at(e, last)->is_void || sw_version_at(e, last)->counts)) {
        sw_statement_add(e, last, &d);
    } else if (last == SW_NONE && d.key != 0) {
        d.version.is_void = true;
        (void)state(e, &d, 0);
    }
}

/* ---- adopting ----------------------------------------------------------------------------- */

static void read_state(struct sw_engine *e, uint32_t version)
{
    struct sw_row_version *v = sw_version_at(e, version);

    if (v->is_unadopted && is_record(v))
        v->counts = state_of(e, version) == SW_RECORD_LIVE;
}

/* Returns the fen that a version's record has now. */
static int64_t counted_amount(const struct sw_engine *e, uint32_t version,
                              const struct sw_stream *st)
{
    const uint32_t net = sw_version_extra(e, version).net;

    return net == SW_NONE ? sw_version_at(e, version)->fen
                          : sw_amounts_main(st, sw_amounts_text(e, net));
}

/* Makes a record that counts the whole truth about the row of the statement `said`. */
static void keep(struct sw_engine *e, const struct sw_row_group *old, uint32_t version,
                 uint32_t said)
{
    struct sw_row_version *v = sw_version_at(e, version);

    for (uint32_t i = 0; i < old->n; i++) {
        if (old->out[i].bill != SW_NONE && old->out[old->out[i].bill].row == old->out[said].row)
            sw_answer_add(e, old->said[i].contents, SW_ANSWER_SPENT, SW_NONE);
    }
    if (v->is_link)
        sw_statement_copy(e, version, old->said[said].arrival);
    sw_version_set_amount(v, counted_amount(e, version, old->stream));
    v->is_link = v->has_extra = false;
    sw_answer_add(e, version, SW_ANSWER_COUNTS, SW_NONE);
}

bool sw_old_rows_adopt(struct sw_engine *e, const struct sw_row_group *g)
{
    struct sw_row_group old = {};
    bool has_kept = false;

    for (const uint32_t *i = g->version; i < g->version + g->n_versions; i++) {
        struct sw_row_version *v = sw_version_at(e, *i);
        const struct sw_row_outcome *out;
        uint32_t said;

        if (!v->is_unadopted)
            continue;
        read_state(e, *i);
        v->is_unadopted = false;
        if (!v->counts || g->stream == nullptr)
            continue;
        if (old.said == nullptr)
            old = sw_group_as_adopted(g, &e->arena);
        said = sw_group_find(&old, v->is_link ? sw_version_extra(e, *i).other : *i);
        out = said == SW_NONE ? nullptr : &old.out[old.out[said].chosen];
        if (out != nullptr && (!out->counts || out->left < counted_amount(e, *i, g->stream))) {
            keep(e, &old, *i, said);
            has_kept = true;
        }
    }
    return has_kept;
}

/* ---- retractions -------------------------------------------------------------------------- */

void sw_old_row_hand_over(struct sw_engine *e, uint64_t key, uint32_t heir)
{
    const uint32_t own = stated(e, key);

    EACH_IN_RING(i, e, sw_version_index(e, key)) {
        if (own != SW_NONE &&
            !sw_versions_share_owner(e, sw_version_at(e, i), sw_version_at(e, own)))
            continue;
        EACH_STATEMENT(s, e, i) {
            struct sw_row_batch b = sw_statement_batch(e, s);

            if (!b.by.is_adopted || !sw_import_is_retracted(e, b.by.file) ||
                (own != SW_NONE && own != i && !sw_version_at(e, i)->is_void) ||
                (own != SW_NONE && sw_version_at(e, sw_version_index(e, key))->is_link))
                continue;
            b.by.source = b.by.route == SW_BY_FILE ? heir : b.by.source;
            b.by.file = heir;
            sw_statement_rebatch(e, s, b);
        }
    }
}

/* Returns the key of a version's row as 4.1 knew it. */
static uint64_t old_row_of(const struct sw_engine *e, uint32_t version)
{
    return first_of(sw_version_extra(e, version).id, sw_version_key(e, version));
}

/* Returns the newest version of such a row that has left any trace, or SW_NONE. */
static uint32_t last_word(const struct sw_engine *e, uint32_t version)
{
    const uint64_t row = old_row_of(e, version);
    uint32_t last = SW_NONE;

    EACH_IN_RING(i, e, version) {
        if (is_record(sw_version_at(e, i)) && old_row_of(e, i) == row &&
            (last == SW_NONE || i > last) && state_of(e, i) != SW_RECORD_ABSENT)
            last = i;
    }
    return last;
}

bool sw_old_row_release(struct sw_engine *e, uint64_t key, bool was_added)
{
    const uint32_t i = sw_version_index(e, key);
    uint32_t last;

    if (i == SW_NONE || !is_record(sw_version_at(e, i)))
        return true;
    sw_version_defer(e, i);
    if (was_added)
        return !sw_version_at(e, i)->is_of_database;
    last = last_word(e, i);
    sw_version_at(e, i)->is_overruled = last != SW_NONE && last > i;
    return !sw_version_at(e, i)->is_overruled;
}

uint32_t sw_old_row_take_overruled(struct sw_engine *e, uint64_t key)
{
    const uint32_t i = sw_version_index(e, key);
    const uint32_t last = i == SW_NONE ? SW_NONE : last_word(e, i);

    if (last == SW_NONE || !sw_version_at(e, last)->is_overruled ||
        sw_version_holder(e, last) == SW_NONE)
        return SW_NONE;
    sw_version_at(e, last)->is_overruled = false;
    return last;
}

void sw_old_rows_retracted(struct sw_engine *e)
{
    for (uint32_t from = 0, i; (i = sw_deferred_next(e, SW_ANY_BATCH, &from)) != SW_NONE;) {
        struct sw_row_version *v = sw_version_at(e, i);

        v->is_deferred = false;
        (void)sw_statements_drop(e, i, sw_statement_is_retracted, nullptr);
        EACH_IN_RING(k, e, i) {
            read_state(e, k);
            if (sw_version_at(e, k)->counts)
                sw_version_at(e, stated(e, sw_version_key(e, k)))->is_chosen = true;
        }
        if (v->newest == SW_NONE && !v->counts &&
            (!v->is_link || state_of(e, i) == SW_RECORD_ABSENT)) {
            v->is_chosen = v->is_unadopted = false;
            sw_version_unlink(e, i);
        }
    }
}
