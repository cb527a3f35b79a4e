/* row_refunds.c - deducts partial refunds from their bills.
 *
 * What counts of a bill is its amounts less its refunds. Each refund is logged once, and is indexed
 * under its subject. Whichever of the two arrives second logs the bill's reduced version, and a
 * bill that comes again is reduced before it is compared with that version.
 *
 * A refund that names no bill belongs to its person's bill of the same amount, or else to the
 * latest larger one of the months before. If there is none yet, the first to arrive takes it.
 *
 * A table that voids a partial refund logs a note of that, and gives the amounts back to the bill.
 * The refund then stays void until that table's file is retracted.
 *
 * A stored refund never changes. One with a number of its own is the same refund on any date, and
 * another amount is refused.
 *
 * Known limits: a partial refund stays deducted when a later table only lacks it. When its file is
 * retracted after the bill has come in a later one, it stays until that bill comes again. A bill
 * that another file has repeated keeps its whole amount when the void is retracted. */
#include "base/text/i18n.h"
#include "base/text/number.h"
#include "core/engine/feeds/row_plan_internal.h"
#include "core/model/events/cloudevent.h"

enum { REFUND_DAYS = 183 }; /* how long before an unnamed refund its bill may lie */

enum direction { DEDUCT = 1, GIVE_BACK = -1 };

/* ---- amounts ------------------------------------------------------------------------------ */

/* Returns the fen that the text of SW_ROW_AMOUNTS gives for a field, or 0. */
static int64_t amount_in(struct sw_str amounts, struct sw_str field)
{
    for (struct sw_str pair, name; amounts.n > 0 && sw_str_split(&amounts, ' ', &pair);) {
        int64_t fen;

        if (sw_str_split(&pair, '=', &name) && sw_str_eq(name, field) && sw_str_int(pair, &fen))
            return fen > 0 ? fen : 0;
    }
    return 0;
}

/* Returns the one of these amounts that sw_event_amount() would return. */
static int64_t main_amount(const struct sw_stream *st, struct sw_str amounts)
{
    struct sw_value value[SW_FIELDS_MAX];
    const struct sw_event ev = {.stream = st, .value = value, .has_data = true};
    int64_t fen = 0;

    for (uint32_t i = 0; i < st->n_fields; i++)
        value[i] = sw_value_money(amount_in(amounts, st->fields[i].name));
    (void)sw_event_amount(&ev, &fen);
    return fen;
}

bool sw_row_stated_amount(const struct row *r, int64_t *fen)
{
    const struct sw_str amounts = sw_json_text(r->env.whole, SW_ROW_AMOUNTS);

    *fen = main_amount(r->ev.stream, amounts);
    return amounts.n > 0;
}

/* Returns an event's data with the amounts of a refund deducted or given back. No amount falls
 * below 0. */
static struct sw_str adjusted(const struct row *r, const struct sw_json *data,
                              struct sw_str amounts, enum direction direction)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    sw_jw_object(&w);
    for (const struct sw_json *m = data->first; m != NULL; m = m->next) {
        const int64_t less = direction * amount_in(amounts, m->key);
        char yuan[SW_FEN_SIZE];
        int64_t fen;

        sw_jw_key_str(&w, m->key);
        if (less != 0 && sw_fen_parse(m->text, &fen))
            sw_jw_raw(&w, sw_str(sw_fen_format(fen > less ? fen - less : 0, yuan)));
        else
            sw_jw_value(&w, m);
    }
    sw_jw_end(&w);
    return sw_buf_move(&text, r->arena);
}

/* ---- the index ---------------------------------------------------------------------------- */

enum sw_refund_kind sw_refund_kind_of(const struct sw_envelope *env)
{
    static const char *const names[] = SW_REFUND_KIND_NAMES;
    const struct sw_str name = sw_json_text(env->whole, SW_ROW_REFUND);

    for (size_t kind = SW_REFUND_NAMED; kind < SW_COUNTOF(names); kind++) {
        if (sw_str_is(name, names[kind]))
            return (enum sw_refund_kind)kind;
    }
    return SW_REFUND_NONE;
}

/* Returns the n-th refund of the subject with this hash, or NULL. */
static struct sw_row_refund *refund_at(const struct sw_engine *e, uint32_t subject, uint32_t n)
{
    const uint32_t position[] = {subject, n};
    const uint32_t i = sw_intern_find(&e->feeds->rows.refunded, BYTES_OF(position));

    return i == SW_NONE ? NULL : &e->feeds->rows.refunds.at[i];
}

static struct sw_str amounts_of(const struct sw_engine *e, const struct sw_row_refund *f)
{
    return sw_intern_text(&e->feeds->rows.amounts, f->amounts);
}

/* Checks whether a refund is still stored; the retraction of its file removes it. */
static bool is_stored(const struct sw_engine *e, const struct sw_row_refund *f)
{
    const uint32_t holder = sw_present_holder(e, f->holder, f->event);

    return holder == SW_NONE ? sw_pending_row(e, f->event) != NULL
                             : sw_history_has(sw_history_of(e, holder), f->event);
}

/* Returns the key of the note that a refund is void. */
static uint64_t void_key(const struct row *r, const struct sw_row_refund *f)
{
    return sw_row_series_key(r, "void", f->id, 0);
}

static bool is_void(const struct row *r, const struct sw_row_refund *f)
{
    const uint64_t key = void_key(r, f);
    const uint32_t holder = sw_present_holder(r->e, f->holder, key);

    return sw_pending_row(r->e, key) != NULL ||
           (holder != SW_NONE && sw_history_has(sw_history_of(r->e, holder), key));
}

static void note_refund(struct sw_engine *e, const struct sw_envelope *env,
                        const struct sw_event *ev, const struct sw_row_version *place)
{
    struct sw_row_index *rows = &e->feeds->rows;
    const uint64_t bill = sw_row_key_in(e, env, SW_ROW_REFUND_OF);
    const enum sw_refund_kind kind = sw_refund_kind_of(env);
    const enum sw_record_state target =
        sw_version_find(e, sw_version_index(e, ev->reverses), place->holder).state;
    const struct sw_str own = sw_json_text(env->whole, SW_ROW_REFUND_SUBJECT);
    uint32_t position[] = {
        own.n > 0 ? (uint32_t)sw_siphash(e->registry.key, own.p, own.n) : place->subject, 0};
    struct sw_row_refund *f;

    while ((f = refund_at(e, position[0], position[1])) != NULL && f->event != ev->key)
        position[1]++;
    if (f == NULL) {
        sw_intern_add(&rows->refunded, BYTES_OF(position));
        f = SW_ADD(rows->refunds);
    } else if (f->holder == SW_NONE && sw_pending_row(e, f->event) != NULL &&
               place->holder != SW_NONE) {
        f->holder = place->holder; /* it was pending */
        return;
    }
    *f = (struct sw_row_refund){
        .event = ev->key,
        .id = sw_row_key_in(e, env, SW_ROW_REFUND_ID),
        .number = sw_row_key_in(e, env, SW_ROW_REFUND_NUMBER),
        .bill = bill != 0 ? bill : ev->reverses,
        .holder = place->holder,
        .table = place->table,
        .amounts = sw_intern_add(&rows->amounts, sw_json_text(env->whole, SW_ROW_AMOUNTS)),
        .day = ev->day,
        .kind = target >= SW_RECORD_REVERSED ? SW_REFUND_PAIRED : kind};
}

void sw_refund_note(struct sw_engine *e, const struct sw_envelope *env, const struct sw_event *ev,
                    const struct sw_row_version *place)
{
    const struct sw_str taken = sw_json_text(env->whole, SW_ROW_TAKES);
    struct sw_row_refund *f;

    if (!ev->has_data && sw_refund_kind_of(env) != SW_REFUND_NONE)
        note_refund(e, env, ev, place);
    for (uint32_t n = 0; taken.n > 0 && (f = refund_at(e, place->subject, n)) != NULL; n++) {
        char id[SW_MATCH_SIZE];

        sw_match_id_format(f->event, id);
        if (sw_str_has(taken, id))
            f->taken_by =
                sw_row_key_in(e, env, SW_ROW_ID) != 0 ? sw_row_key_in(e, env, SW_ROW_ID) : ev->key;
    }
}

bool sw_row_is_awaited(const struct row *r, int64_t fen)
{
    const uint32_t subject = sw_version_at(r->e, r->current.index)->subject;
    const struct sw_row_refund *f;

    for (uint32_t n = 0; (f = refund_at(r->e, subject, n)) != NULL; n++) {
        if (f->bill == r->key && f->kind == SW_REFUND_NAMED &&
            main_amount(r->ev.stream, amounts_of(r->e, f)) == fen)
            return true;
    }
    return false;
}

bool sw_row_has_refund(const struct row *r, int64_t yuan)
{
    const struct sw_row_refund *f;

    for (uint32_t n = 0; (f = refund_at(r->e, r->place.subject, n)) != NULL; n++) {
        if (f->kind != SW_REFUND_PAIRED && (f->bill == r->key || f->bill == r->number) &&
            main_amount(r->ev.stream, amounts_of(r->e, f)) / 100 == yuan && is_stored(r->e, f))
            return true;
    }
    return false;
}

/* ---- a bill meets its refunds ------------------------------------------------------------- */

static bool may_precede(sw_day bill, sw_day refund)
{
    return bill <= refund && refund - bill <= REFUND_DAYS;
}

/* Checks whether a refund that names no bill has not found one. */
static bool is_free(const struct row *r, const struct sw_row_refund *f)
{
    return f->kind >= SW_REFUND_UNNAMED &&
           sw_row_against(r, f->bill).current.state < SW_RECORD_REVERSED &&
           (f->taken_by == 0 || sw_row_against(r, f->taken_by).current.state == SW_RECORD_ABSENT);
}

/* Checks whether a refund is a part of this bill of `fen`. One that is not less reverses it. */
static bool is_part_of(const struct row *r, const struct sw_row_refund *f, int64_t fen)
{
    if (f->kind == SW_REFUND_PAIRED || (f->bill != r->key && f->bill != r->number))
        return false;
    return f->kind == SW_REFUND_PART || main_amount(r->ev.stream, amounts_of(r->e, f)) < fen;
}

void sw_row_deduct_refunds(struct row *r)
{
    const struct sw_row_refund *f;
    struct sw_buf taken = {0};
    int64_t whole, left;
    bool is_net;

    if (refund_at(r->e, r->place.subject, 0) == NULL || !sw_event_amount(&r->ev, &whole))
        return;
    /* A table may state the bill as it is after its refunds. */
    is_net = r->current.state == SW_RECORD_LIVE && sw_row_is_unchanged(r);
    left = whole;
    for (uint32_t n = 0; (f = refund_at(r->e, r->place.subject, n)) != NULL; n++) {
        const int64_t fen = main_amount(r->ev.stream, amounts_of(r->e, f));
        const bool is_own = f->bill == r->key || f->bill == r->number;
        char id[SW_MATCH_SIZE];

        if (!is_stored(r->e, f) || is_void(r, f) || (is_net && (is_own || f->taken_by == r->key)))
            continue;
        if (f->taken_by == r->key ||
            (!is_own && r->current.state != SW_RECORD_REVERSED && fen <= left &&
             may_precede(r->ev.day, f->day) && is_free(r, f))) {
            sw_match_id_format(f->event, id);
            sw_buf_printf(&taken, "%s ", id);
        } else if (!is_part_of(r, f, whole)) {
            continue;
        }
        sw_row_set(r, "data", adjusted(r, r->env.data, amounts_of(r->e, f), DEDUCT));
        r->is_reduced = true;
        left -= fen;
    }
    if (taken.n > 0)
        sw_row_set(r, SW_ROW_TAKES, sw_arena_printf(r->arena, "\"%s\"", taken.p));
    sw_buf_free(&taken);
}

/* ---- a refund meets its bill -------------------------------------------------------------- */

/* The search for the stored bill of a refund that names none. */
struct search {
    const struct row *refund;
    int64_t fen;
    uint64_t best; /* the key of a row's first version, or 0 */
    sw_day day;
    bool is_equal;
};

static void consider(void *ctx, const struct sw_event *bill)
{
    struct search *s = ctx;
    const struct row *r = s->refund;
    const uint32_t i = sw_version_index(r->e, bill->key);
    int64_t fen;

    if (i == SW_NONE || sw_version_at(r->e, i)->subject != r->place.subject ||
        !may_precede(bill->day, r->ev.day) || !sw_event_amount(bill, &fen) || fen < s->fen ||
        (r->origin == ROW_OF_FILE && sw_version_at(r->e, i)->is_subscribed))
        return;
    if (fen > s->fen && (s->is_equal || sw_refund_kind_of(&r->env) == SW_REFUND_UNNAMED_PART))
        return;
    if (s->best == 0 || bill->day >= s->day || (fen == s->fen && !s->is_equal)) {
        s->best = sw_version_key(r->e, sw_version_at(r->e, i)->first);
        s->day = bill->day;
        s->is_equal = fen == s->fen;
    }
}

static uint64_t likeliest_bill(const struct row *r, int64_t fen)
{
    struct search s = {.refund = r, .fen = fen};
    const struct sw_record_search range = {r->ev.day - REFUND_DAYS, r->ev.day, consider, &s, NULL};

    sw_records_visit(r->e, &r->env, &r->ev, &range, r->arena);
    return s.best;
}

/* Adds the refund as an event that reverses nothing, and that names its bill for the index. */
static void add_note(struct row *r, uint64_t bill, enum sw_refund_kind kind)
{
    static const char *const names[] = SW_REFUND_KIND_NAMES;
    const uint64_t id = sw_row_key_in(r->e, &r->env, SW_ROW_REFUND_ID);
    struct row note = *r;

    sw_row_set_id(&note, "id", id);
    sw_row_set_id(&note, "reverses", sw_row_series_key(r, "refund", id, 0));
    sw_row_set_id(&note, SW_ROW_REFUND_OF, bill);
    sw_row_set(&note, SW_ROW_REFUND, sw_arena_printf(r->arena, "\"%s\"", names[kind]));
    sw_row_set(&note, SW_NEEDS_ORIGINAL, SW_STR(""));
    sw_row_set(&note, SW_ROW_NUMBER, SW_STR(""));
    r->plan.event[r->plan.n++] = note.text;
}

const struct sw_json *sw_row_data_of(const struct row *r, const struct sw_event *bill)
{
    const bool names_person = !sw_str_starts(r->env.subject, SW_STR("household/"));
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    struct sw_json *data = NULL;

    sw_jw_object(&w);
    for (uint32_t i = 0; i < bill->stream->n_fields; i++) {
        if (bill->value[i].kind != SW_KUNKNOWN &&
            !(names_person && i == sw_stream_person(bill->stream)))
            sw_cloudevent_field(&w, &r->e->registry, &bill->stream->fields[i], &bill->value[i]);
    }
    sw_jw_end(&w);
    SW_ASSERT(sw_json_parse(r->arena, sw_buf_move(&text, r->arena), &data, NULL) == SW_OK);
    return data;
}

/* Adds the version `key` of a stored bill, which differs from its current one by `amounts`. */
static void add_bill(struct row *r, const struct row *of, const struct sw_event *bill, uint64_t key,
                     struct sw_str amounts, enum direction direction)
{
    static const char *const of_refund[] = {SW_ROW_REFUND,       SW_ROW_REFUND_ID, SW_ROW_AMOUNTS,
                                            SW_NEEDS_ORIGINAL,   SW_ROW_NUMBER,    SW_ROW_VOID,
                                            SW_ROW_REFUND_NUMBER};
    const sw_time at = sw_local_midnight(r->e, bill->day) + 2 * SW_SECOND * bill->moment;
    char time[SW_RFC3339_SIZE];
    struct row version = *of;

    sw_rfc3339_format(at, sw_zone_offset(r->e->rules->schema->zone, at), time);
    sw_row_set_id(&version, "id", key);
    sw_row_set_id(&version, "reverses", of->current.key);
    sw_row_set_id(&version, SW_ROW_ID, of->key);
    sw_row_set_id(&version, SW_ROW_REFUND_OF, of->key);
    sw_row_set(&version, "time", sw_arena_printf(r->arena, "\"%s\"", time));
    sw_row_set(&version, "data", adjusted(r, sw_row_data_of(r, bill), amounts, direction));
    for (size_t i = 0; i < SW_COUNTOF(of_refund); i++)
        sw_row_set(&version, of_refund[i], SW_STR(""));
    if (sw_version_at(r->e, of->current.index)->is_keyless)
        sw_row_set(&version, SW_ROW_KEYLESS, SW_STR("true"));
    r->plan.event[r->plan.n++] = version.text;
}

/* Returns the stored refund that has the row's identity, or NULL. Sets *is_id_taken if another has
 * the id of its event, as when several refunds have the number of their bill. */
static const struct sw_row_refund *find_stored(const struct row *r, bool *is_id_taken)
{
    const uint64_t id = sw_row_key_in(r->e, &r->env, SW_ROW_REFUND_ID);
    const struct sw_row_refund *f;

    *is_id_taken = false;
    for (uint32_t n = 0; (f = refund_at(r->e, r->place.subject, n)) != NULL; n++) {
        if (f->id == id && is_stored(r->e, f))
            return f;
        *is_id_taken |= f->event == r->ev.key && is_stored(r->e, f);
    }
    return NULL;
}

bool sw_row_is_new_refund(const struct row *r)
{
    bool is_id_taken;

    return sw_refund_kind_of(&r->env) != SW_REFUND_NONE && find_stored(r, &is_id_taken) == NULL;
}

/* Gives the row the id of a stored refund that has its number and another date, unless one has its
 * own id. */
static void adopt_stored_id(struct row *r)
{
    const uint64_t number = sw_row_key_in(r->e, &r->env, SW_ROW_REFUND_NUMBER);
    const struct sw_row_refund *f;
    bool is_id_taken;

    if (number == 0 || find_stored(r, &is_id_taken) != NULL)
        return;
    for (uint32_t n = 0; (f = refund_at(r->e, r->place.subject, n)) != NULL; n++) {
        if (f->number == number && is_stored(r->e, f)) {
            sw_row_set_id(r, SW_ROW_REFUND_ID, f->id);
            return;
        }
    }
}

/* Plans a refund whose bill does not count, or returns false. One that a subscription has paired by
 * its amount is logged too, so that it takes no other bill once its own has left the window. */
static bool plan_without_bill(struct row *r, enum sw_refund_kind kind, bool is_id_taken)
{
    const bool is_of_read = r->origin != ROW_OF_FILE;
    const bool is_part = kind == SW_REFUND_PART || kind == SW_REFUND_UNNAMED_PART;

    if (is_of_read && r->is_erased(r->e, &r->env))
        return false;
    if (!is_id_taken && !is_part &&
        !(is_of_read && kind == SW_REFUND_PAIRED && r->place.holder != SW_NONE))
        return false;
    add_note(r, r->key, kind);
    return true;
}

/* Repeats the events of a stored refund, so that they belong to the row's file too. */
static void repeat(struct row *r, const struct sw_row_refund *stored)
{
    struct row of = sw_row_against(r, stored->bill);
    struct sw_event bill;

    if (of.current.state == SW_RECORD_REVERSED && stored->kind == SW_REFUND_PAIRED) {
        sw_message_plan_repeat(&of);
        r->plan.note = of.plan.note;
    }
    if (stored->event == r->ev.key)
        r->plan.event[r->plan.n++] = r->text;
    if (stored->event != stored->id || stored->kind == SW_REFUND_PAIRED)
        return;
    add_note(r, stored->bill, (enum sw_refund_kind)stored->kind);
    if (sw_version_read(r->e, &of.current, r->ev.stream, r->arena, &bill) &&
        of.current.key != of.key && of.current.holder == r->place.holder &&
        of.current.pending == NULL && sw_version_at(r->e, of.current.index)->table == stored->table)
        add_bill(r, &of, &bill, of.current.key, SW_STR(""), DEDUCT);
}

/* Checks whether the row has other amounts than a stored refund. If that has reversed a whole bill,
 * this matters only if the row may leave a part of the bill. */
static bool contradicts(const struct row *r, const struct sw_row_refund *stored)
{
    const struct sw_str amounts = sw_json_text(r->env.whole, SW_ROW_AMOUNTS);

    if (stored->kind != SW_REFUND_PAIRED)
        return !sw_str_eq(amounts_of(r->e, stored), amounts);
    return r->current.state != SW_RECORD_LIVE &&
           (sw_refund_kind_of(&r->env) == SW_REFUND_PART ||
            sw_json_is_true(r->env.whole, SW_NEEDS_ORIGINAL)) &&
           main_amount(r->ev.stream, amounts) < main_amount(r->ev.stream, amounts_of(r->e, stored));
}

/* Plans a refund that is stored already. Returns false if it reverses a whole row. */
static bool plan_stored(struct row *r, const struct sw_row_refund *stored)
{
    if (contradicts(r, stored)) {
        r->plan.conflict = stored->kind == SW_REFUND_PAIRED
                               ? _("this refund has already retracted its whole bill; send what is "
                                   "left as a bill with a new number")
                               : _("this refund is stored with another amount; void it, and send "
                                   "the new amount under a new number");
        return true;
    }
    if (is_void(r, stored))
        return true;
    if (stored->kind == SW_REFUND_PAIRED && r->current.state == SW_RECORD_LIVE)
        return false;
    if (r->origin == ROW_OF_FILE)
        repeat(r, stored);
    return true;
}

/* Plans a row that marks a refund as void. A subscription's bill overrules a whole refund itself.
 */
static void plan_void(struct row *r)
{
    bool is_id_taken;
    const struct sw_row_refund *f = find_stored(r, &is_id_taken);
    struct row note = *r, of;
    struct sw_event bill;

    if (f == NULL || is_void(r, f))
        return;
    of = sw_row_against(r, f->taken_by != 0 ? f->taken_by : sw_row_own_key(r, f->bill));
    if (f->kind == SW_REFUND_PAIRED) {
        if (r->is_change && of.current.state != SW_RECORD_LIVE)
            sw_capture_refuse_undone_refund(r);
        else if (r->origin == ROW_OF_FILE && of.current.state != SW_RECORD_LIVE)
            r->plan.conflict = _("a refund is marked as void, but has retracted its whole bill; "
                                 "retract the file that brought the refund");
        return;
    }
    if ((r->origin == ROW_OF_FILE && of.is_subscribed) || sw_return_holds_refund(r, &of))
        return;
    sw_row_set_id(&note, "id", void_key(r, f));
    sw_row_set(&note, SW_NEEDS_ORIGINAL, SW_STR(""));
    r->plan.event[r->plan.n++] = note.text;
    if (of.current.state == SW_RECORD_LIVE && sw_row_has_same_person(&of) &&
        sw_version_read(r->e, &of.current, r->ev.stream, r->arena, &bill))
        add_bill(r, &of, &bill, sw_row_next_key(&of), amounts_of(r->e, f), GIVE_BACK);
}

bool sw_row_plan_refund(struct row *r)
{
    const enum sw_refund_kind kind = sw_refund_kind_of(&r->env);
    const struct sw_row_refund *stored;
    struct sw_event bill;
    struct row of;
    int64_t fen, whole = 0;
    bool is_id_taken;

    adopt_stored_id(r);
    of = *r;
    if (kind == SW_REFUND_NONE && sw_row_key_in(r->e, &r->env, SW_ROW_REFUND_ID) != 0) {
        plan_void(r);
        return true;
    }
    if (kind == SW_REFUND_NONE || !sw_row_stated_amount(r, &fen))
        return false;
    stored = find_stored(r, &is_id_taken);
    if (stored != NULL)
        return plan_stored(r, stored);
    if (kind >= SW_REFUND_UNNAMED && r->current.state < SW_RECORD_REVERSED &&
        (r->origin == ROW_OF_FILE || r->is_change || kind == SW_REFUND_UNNAMED_PART))
        of = sw_row_against(r, likeliest_bill(r, fen));
    if (sw_return_holds_refund(r, &of))
        return true;
    if (of.current.state != SW_RECORD_LIVE)
        return plan_without_bill(r, kind, is_id_taken);
    if (!sw_row_has_same_person(&of) || (r->origin == ROW_OF_FILE && of.is_subscribed) ||
        !sw_version_read(r->e, &of.current, r->ev.stream, r->arena, &bill))
        return false;
    (void)sw_event_amount(&bill, &whole);
    /* A table that has the bill knows better than the stored amount whether it is refunded in full.
     */
    if (kind == SW_REFUND_PART ||
        (fen < whole && sw_json_is_true(r->env.whole, SW_NEEDS_ORIGINAL))) {
        add_note(r, of.key, SW_REFUND_PART);
        add_bill(r, &of, &bill, sw_row_next_key(&of), sw_json_text(r->env.whole, SW_ROW_AMOUNTS),
                 DEDUCT);
        return true;
    }
    /* The table's larger bill may be this one's new settlement, which has to come first. */
    if (kind == SW_REFUND_UNNAMED_PART && r->table != NULL && r->table->round == 0) {
        r->table->remark = SW_REMARK_POSTPONED;
        return true;
    }
    if (of.key != r->key) {
        *r = of;
        sw_row_set_id(r, "id", sw_row_key_in(r->e, &r->env, SW_ROW_REFUND_ID));
        sw_row_set_id(r, "reverses", r->key);
    }
    return false;
}
