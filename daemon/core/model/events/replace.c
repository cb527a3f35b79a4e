/* replace.c - implements event types in which a newer row replaces an older one (`replaces:` in
 * schema.yaml). Such a row is called a statement. This file decides which statement is in effect,
 * and tracks full lists: batches that supersede all older rows. replace.h explains the rules.
 *
 * Each new statement causes a linear scan of its subject's history. That is tens of records, and it
 * happens only for streams with `replaces:`. */
#include "core/model/events/list_shelf.h"
#include "core/model/events/omissions.h"
#include "core/model/history_internal.h"
#include "replace_internal.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>

/* ---- periods ------------------------------------------------------------------------------ */

sw_day sw_period_start(const struct sw_stream *st, sw_day day)
{
    struct sw_civil c = sw_civil_of(day);

    switch ((enum sw_replaces)st->replaces) {
    case SW_REPLACES_NONE:
    case SW_REPLACES_ALL: break;
    case SW_REPLACES_YEAR: return sw_day_of(c.year, 1, 1);
    case SW_REPLACES_MONTH: return sw_day_of(c.year, c.month, 1);
    case SW_REPLACES_DAY: return day;
    }
    return 0;
}

/* ---- statements --------------------------------------------------------------------------- */

/* One stored row of an event type in which newer rows replace older ones. It is decoded
 * to find its rivals: the rows with the same period and the same values in the identifying fields
 * (`key:`). String values in `value` point into `live`, a copy of the stored record. */
struct statement {
    unsigned char *record;
    sw_day period;
    uint32_t stated;
    struct sw_value value[SW_FIELDS_MAX];
    unsigned char live[RECORD_MAX];
};

static void read_statement(const struct sw_stream *st, unsigned char *record, struct statement *out)
{
    uint32_t length = sw_length_of(record);
    struct sw_cursor c = {.stream = st->id,
                          .need = UINT64_MAX,
                          .buffer = out->value,
                          .at = out->live,
                          .to = out->live + length};

    memcpy(out->live, record, length);
    /* Clear the flags "reversed" and "replaced" in this copy of the record, because the decoder
     * sw_history_next() skips records that have them. */
    out->live[AT_LENGTH] &= (unsigned char)~FLAGS;
    SW_ASSERT(sw_history_next(st, &c));
    out->record = record;
    out->period = sw_period_start(st, c.day);
    out->stated = sw_stated_of(record);
}

uint32_t sw_statement_time(const struct sw_history *h, uint64_t key)
{
    return sw_stated_of(sw_history_find(h, key));
}

static bool is_ending(const unsigned char *record)
{
    return sw_get16(record + AT_MOMENT) == SW_UNLISTED_MOMENT;
}

static bool same_value(struct sw_value a, struct sw_value b)
{
    if (a.kind != b.kind)
        return false;
    switch (a.kind) {
    case SW_KUNKNOWN: return true;
    case SW_KBOOL: return a.b == b.b;
    case SW_KSTRING: return a.n == b.n && memcmp(a.s, b.s, a.n) == 0;
    default: return a.i == b.i;
    }
}

static bool have_same_key(const struct sw_stream *st, const struct sw_value *a,
                          const struct sw_value *b)
{
    for (uint32_t i = 0; i < st->n_fields; i++) {
        if ((st->key >> i & 1) != 0 && !same_value(a[i], b[i]))
            return false;
    }
    return true;
}

/* Checks whether the newer of two rows replaces the older one. It does if they are about the same
 * period and agree in the fields that schema.yaml lists under the stream's `key:`. */
static bool compete(const struct sw_stream *st, const struct statement *a,
                    const struct statement *b)
{
    return a->period == b->period && have_same_key(st, a->value, b->value);
}

bool sw_statements_compete(const struct sw_event *a, const struct sw_event *b)
{
    const struct sw_stream *st = a->stream;

    return st == b->stream && sw_period_start(st, a->day) == sw_period_start(st, b->day) &&
           have_same_key(st, a->value, b->value);
}

/* Returns the day and time of day of a stored event's record, combined into one sort key. */
static uint32_t when_of(const unsigned char *record)
{
    return (uint32_t)sw_get16(record + AT_DAY) << 16 | sw_get16(record + AT_MOMENT);
}

/* Returns the latest second at which a record can have been stated; see event_order.h. */
static uint32_t latest_stated(const unsigned char *record)
{
    const uint32_t moment = sw_get16(record + AT_MOMENT);

    if (moment < SW_DAY_MOMENTS || is_ending(record))
        return sw_stated_of(record);
    return sw_stated_of(record) + (moment - SW_DAY_MOMENTS + 1) * 86400 - 1;
}

static bool is_newer(const unsigned char *a, const unsigned char *b)
{
    uint32_t x = latest_stated(a);
    uint32_t y = latest_stated(b);

    if (x != y)
        return x > y;
    return when_of(a) != when_of(b) ? when_of(a) > when_of(b) : sw_key_of(a) > sw_key_of(b);
}

/* Returns the stream's next record after `at`, or its first if `at` is NULL. Includes reversed and
 * replaced records. Returns NULL at the end. */
static unsigned char *next_record(const struct sw_history *h, const struct sw_stream *st,
                                  unsigned char *at)
{
    unsigned char *begin = sw_records_of(h);
    const unsigned char *end = begin == NULL ? NULL : begin + sw_history_length(h);

    for (at = at == NULL ? begin : at + sw_length_of(at); at != end; at += sw_length_of(at)) {
        if (at[AT_STREAM] >= st->id)
            return at[AT_STREAM] == st->id ? at : NULL;
    }
    return NULL;
}

/* What a new statement does to one with the same dates, from the least to the most. */
enum bearing { LEAVES, REPEATS, CORRECTS };

static enum bearing bearing_of(const struct sw_stream *st, const struct statement *now,
                               const struct statement *old)
{
    bool differs = false;
    bool lacks = false;

    for (uint32_t i = 0; i < st->n_fields; i++) {
        if (old->value[i].kind == SW_KUNKNOWN)
            continue;
        if (now->value[i].kind == SW_KUNKNOWN && st->fields[i].is_strict && st->sets == NULL)
            return LEAVES;
        lacks |= now->value[i].kind == SW_KUNKNOWN;
        differs |= now->value[i].kind != SW_KUNKNOWN && !same_value(now->value[i], old->value[i]);
    }
    return differs ? CORRECTS : lacks ? LEAVES : REPEATS;
}

uint32_t sw_latest_statement_time(const struct sw_history *h, const struct sw_stream *st)
{
    uint32_t latest = 0;

    for (unsigned char *p = next_record(h, st, NULL); p != NULL; p = next_record(h, st, p))
        latest = sw_stated_of(p) > latest ? sw_stated_of(p) : latest;
    return latest;
}

uint64_t sw_tied_statement(const struct sw_history *h, const struct sw_event *e)
{
    const struct sw_stream *st = e->stream;
    struct statement one = {.period = sw_period_start(st, e->day)};
    struct statement other;
    enum bearing most = LEAVES;
    uint64_t key = 0;

    memcpy(one.value, e->value, st->n_fields * sizeof(*e->value));
    for (unsigned char *p = next_record(h, st, NULL); p != NULL; p = next_record(h, st, p)) {
        if (sw_has_flag(p, DEAD) || is_ending(p) || e->moment == SW_UNLISTED_MOMENT ||
            sw_stated_of(p) != e->stated || sw_get16(p + AT_DAY) != e->day)
            continue;
        read_statement(st, p, &other);
        if (compete(st, &one, &other) && bearing_of(st, &one, &other) > most) {
            most = bearing_of(st, &one, &other);
            key = sw_key_of(p);
        }
    }
    return key;
}

/* Checks whether an older statement may supply a field. An amount that sets a fact is part of one
 * account, such as a year's income, and does not fit into the next. */
static bool may_be_gap(const struct sw_stream *st, uint32_t i)
{
    const struct sw_field *f = &st->fields[i];

    return f->optional && (st->key >> i & 1) == 0 && f->type != SW_FSTRING &&
           (f->type != SW_FMONEY || st->sets == NULL);
}

bool sw_statements_have_gaps(const struct sw_stream *st)
{
    for (uint32_t i = 0; st->replaces != SW_REPLACES_NONE && i < st->n_fields; i++) {
        if (may_be_gap(st, i))
            return true;
    }
    return false;
}

/* Returns the newest replaced statement of an entry that has field `i` or is an ending, or NULL. */
static unsigned char *find_last_word(const struct sw_stream *st, const struct sw_history *h,
                                     const struct statement *one, uint32_t i)
{
    unsigned char *best = NULL;
    struct statement other;

    for (unsigned char *p = next_record(h, st, NULL); p != NULL; p = next_record(h, st, p)) {
        if (sw_has_flag(p, DEAD) ||
            (!is_ending(p) && (sw_content_of(p)[i / 8] >> i % 8 & 1) == 0) ||
            (best != NULL && is_newer(best, p)))
            continue;
        read_statement(st, p, &other);
        best = compete(st, one, &other) ? p : best;
    }
    return best;
}

uint32_t sw_statement_complete(const struct sw_stream *st, const struct sw_history *h,
                               const struct sw_record_marks *marks, struct sw_value *value)
{
    uint32_t at = marks->at;
    struct statement one, other;

    if (!sw_statements_have_gaps(st))
        return at;
    one.period = sw_period_start(st, sw_stamp_day(at));
    memcpy(one.value, value, st->n_fields * sizeof(*value));
    for (uint32_t i = 0; i < st->n_fields; i++) {
        unsigned char *last = value[i].kind == SW_KUNKNOWN && may_be_gap(st, i)
                                  ? find_last_word(st, h, &one, i)
                                  : NULL;

        if (last == NULL || is_ending(last))
            continue;
        read_statement(st, last, &other);
        value[i] = other.value[i];
        if (st->fields[i].is_strict && value[i].kind == SW_KBOOL && value[i].b)
            at = when_of(last);
    }
    return at;
}

bool sw_has_statements(const struct sw_history *h, const struct sw_stream *st)
{
    return next_record(h, st, NULL) != NULL;
}

sw_day sw_first_statement(const struct sw_stream *st, const struct sw_history *h, uint32_t person,
                          sw_day since)
{
    const uint32_t who = person == SW_NONE ? SW_NONE : sw_stream_person(st);
    struct statement one;

    for (unsigned char *p = next_record(h, st, NULL); p != NULL; p = next_record(h, st, p)) {
        if (sw_get16(p + AT_DAY) < since || sw_has_flag(p, DEAD) || is_ending(p))
            continue;
        read_statement(st, p, &one);
        if (who == SW_NONE || one.value[who].kind == SW_KUNKNOWN || one.value[who].i == person)
            return sw_get16(p + AT_DAY);
    }
    return SW_DAY_NEVER;
}

/* Checks whether `one` is the first ending after the last row of its entry. Sets *last to that row,
 * or to NULL if there is none. */
static bool is_first_ending(const struct sw_stream *st, const struct sw_history *h,
                            const struct statement *one, const unsigned char **last)
{
    const unsigned char *previous = NULL;
    struct statement other;

    for (unsigned char *p = next_record(h, st, NULL); p != NULL; p = next_record(h, st, p)) {
        if (p == one->record || sw_has_flag(p, DEAD))
            continue;
        read_statement(st, p, &other);
        if (!compete(st, one, &other))
            continue;
        if (is_newer(p, one->record) && !is_ending(p))
            return false;
        if (is_newer(one->record, p) && (previous == NULL || is_newer(p, previous)))
            previous = p;
    }
    *last = previous;
    return previous == NULL || !is_ending(previous);
}

static void copy_key(const struct sw_stream *st, const struct statement *one, struct sw_ending *out)
{
    for (uint32_t i = 0; i < st->n_fields; i++)
        out->key[i] = (st->key >> i & 1) != 0 && st->fields[i].type != SW_FSTRING
                          ? one->value[i]
                          : sw_value_unknown(i);
}

bool sw_next_ending(const struct sw_schema *s, const struct sw_stream *st,
                    const struct sw_history *h, struct sw_ending *out)
{
    const unsigned char *last;
    struct statement one;

    while ((out->record = next_record(h, st, out->record)) != NULL) {
        if (!is_ending(out->record) || sw_has_flag(out->record, DEAD))
            continue;
        read_statement(st, out->record, &one);
        if (!is_first_ending(st, h, &one, &last))
            continue;
        /* An entry that a whole list omits is ended one second before that list. */
        out->day = sw_zone_day(s->zone, ((sw_time)one.stated + 1) * SW_SECOND);
        out->last_listed = last == NULL ? 0 : sw_get16(last + AT_DAY);
        copy_key(st, &one, out);
        return true;
    }
    return false;
}

/* Sets or clears the flag REPLACED, which says that a newer row supersedes this record. A reversed
 * record never gets the flag. Returns true if the flag changed. */
static bool mark(unsigned char *record, bool replaced)
{
    uint8_t before = record[AT_LENGTH];

    if (replaced && !sw_has_flag(record, DEAD))
        record[AT_LENGTH] |= REPLACED;
    else
        record[AT_LENGTH] &= (unsigned char)~REPLACED;
    return record[AT_LENGTH] != before;
}

/* Returns the row that rules should see out of `one` and the rows that can replace it or be
 * replaced by it: the newest that is not reversed. Returns NULL if there is none, or if it is
 * SW_ENDS_ENTRY. Also returns NULL if all of these rows were recorded before `since`, the time of
 * the latest complete full list, because that list then omits them. */
static unsigned char *find_effective(const struct sw_stream *st, const struct sw_history *h,
                                     const struct statement *one, uint32_t since)
{
    struct statement other;
    unsigned char *best = NULL;
    bool listed = false;

    for (unsigned char *p = next_record(h, st, NULL); p != NULL; p = next_record(h, st, p)) {
        read_statement(st, p, &other);
        if (!compete(st, one, &other))
            continue;
        listed |= other.stated >= since;
        if (!sw_has_flag(p, DEAD) && (best == NULL || is_newer(p, best)))
            best = p;
    }
    return listed && best != NULL && !is_ending(best) ? best : NULL;
}

/* Marks as replaced all but the row in effect, out of `one` and the rows that can replace it or be
 * replaced by it. Rows recorded before `since` are treated as in find_effective(). Returns true if
 * any mark changed, and sets *others if that of a row other than `one` changed. */
static bool resolve(const struct sw_stream *st, const struct sw_history *h,
                    const struct statement *one, uint32_t since, bool *others)
{
    unsigned char *best = find_effective(st, h, one, since);
    struct statement other;
    bool changed = false;

    for (unsigned char *p = next_record(h, st, NULL); p != NULL; p = next_record(h, st, p)) {
        read_statement(st, p, &other);
        if (!compete(st, one, &other) || !mark(p, p != best))
            continue;
        changed = true;
        *others |= p != one->record;
    }
    return changed;
}

/* ---- full lists --------------------------------------------------------------------------- */

/* Returns the first key by which r->full_list is sorted. Parts have their own series, so that they
 * never take the place of a full list. */
static uint32_t series_of(uint32_t stream, bool is_part)
{
    return 2 * stream + is_part;
}

/* Returns the index in the sorted array r->full_list at which the full list for this series and
 * period, drawn up at the time `stated`, is stored or would be inserted. */
static uint32_t place_of(const struct sw_registry *r, uint32_t series, sw_day period,
                         uint32_t stated)
{
    uint32_t low = 0, high = r->full_lists;

    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        const struct sw_full_list *l = &r->full_list[middle];
        const uint32_t its = series_of(l->stream, l->is_part);

        if (its != series         ? its > series
            : l->period != period ? l->period > period
                                  : l->stated >= stated)
            high = middle;
        else
            low = middle + 1;
    }
    return low;
}

static bool is_of(const struct sw_full_list *l, uint32_t series, sw_day period)
{
    return series_of(l->stream, l->is_part) == series && l->period == period;
}

/* Returns the index in r->full_list of the full list for this series and period that was drawn up
 * at the time `stated`, or SW_NONE. */
static uint32_t find_list(const struct sw_registry *r, uint32_t series, sw_day period,
                          uint32_t stated)
{
    uint32_t i = place_of(r, series, period, stated);

    return i < r->full_lists && is_of(&r->full_list[i], series, period) &&
                   r->full_list[i].stated == stated
               ? i
               : SW_NONE;
}

/* Returns when the stream's newest complete full list for this period was drawn up, or 0 if there
 * is none. A full list is a batch that supersedes older rows, and is complete once enough of its
 * rows have arrived. */
static uint32_t listed_since(const struct sw_registry *r, uint32_t series, sw_day period)
{
    for (uint32_t i = place_of(r, series, period + 1, 0);
         i-- > 0 && is_of(&r->full_list[i], series, period);) {
        if (r->full_list[i].whole)
            return r->full_list[i].stated;
    }
    return 0;
}

static bool is_superseded(const struct sw_registry *r, const struct sw_full_list *l)
{
    return l->stated < listed_since(r, series_of(l->stream, l->is_part), l->period);
}

static void remove_lists(struct sw_registry *r, uint32_t from, uint32_t n)
{
    memmove(r->full_list + from, r->full_list + from + n,
            (r->full_lists - from - n) * sizeof(*r->full_list));
    r->full_lists -= n;
}

/* Marks r->full_list[i] as complete (enough of its rows have arrived), and returns its new index. A
 * part removes the older ones of its period. Full lists stay, because they date what they omit. */
static uint32_t mark_complete(struct sw_registry *r, uint32_t i)
{
    uint32_t first = place_of(r, series_of(r->full_list[i].stream, r->full_list[i].is_part),
                              r->full_list[i].period, 0);

    r->full_list[i].whole = true;
    if (!r->full_list[i].is_part)
        return i;
    remove_lists(r, first, i - first);
    return first;
}

static uint32_t count_rows(const struct sw_stream *st, const struct sw_history *h, sw_day period,
                           uint32_t stated)
{
    uint32_t n = 0;

    for (unsigned char *p = next_record(h, st, NULL); p != NULL; p = next_record(h, st, p))
        n += !is_ending(p) && sw_stated_of(p) == stated &&
             sw_period_start(st, sw_get16(p + AT_DAY)) == period;
    return n;
}

static uint32_t count_all(const struct sw_registry *r, const struct sw_stream *st, sw_day period,
                          uint32_t stated)
{
    uint32_t n = 0;

    if (st->scope == SW_AREA) {
        for (uint32_t a = 0; a < r->area_code.count; a++)
            n += count_rows(st, &r->area[a].history, period, stated);
        return n;
    }
    for (uint32_t h = 0; h < r->household_id.count; h++) {
        if (h + 4 < r->household_id.count)
            sw_history_prefetch(&r->household[h + 4].history);
        n += count_rows(st, &r->household[h].history, period, stated);
    }
    return n;
}

/* Inserts a full list at index `i` of r->full_list. */
static void insert_list(struct sw_registry *r, uint32_t i, struct sw_full_list full_list)
{
    r->full_list =
        sw_grow(r->full_list, &r->full_list_cap, r->full_lists + 1, sizeof(*r->full_list));
    memmove(r->full_list + i + 1, r->full_list + i, (r->full_lists - i) * sizeof(*r->full_list));
    r->full_list[i] = full_list;
    r->full_lists++;
}

uint32_t sw_full_list_close(struct sw_registry *r, const struct sw_batch_report *batch,
                            uint32_t needed, uint32_t pending, bool *news)
{
    const struct sw_stream *st = batch->full_list;
    sw_day period = sw_period_start(st, batch->day);
    uint32_t series = series_of(st->id, batch->is_part);
    uint32_t i = find_list(r, series, period, batch->stated);
    struct sw_full_list *l;

    *news = false;
    if (batch->is_part && batch->stated < listed_since(r, series, period))
        /* Ignore this part, because a newer one of the same period is already complete. */
        return SW_NONE;
    if (i == SW_NONE) {
        i = place_of(r, series, period, batch->stated);
        insert_list(
            r, i,
            (struct sw_full_list){.stream = st->id,
                                  .is_part = batch->is_part,
                                  .period = period,
                                  .stated = batch->stated,
                                  .needed = UINT32_MAX,
                                  .arrived = pending + count_all(r, st, period, batch->stated)});
    }
    l = &r->full_list[i];
    if (needed >= l->needed)
        /* The sender has already announced the end of this full list, and the new announcement does
         * not lower the number of rows required to complete it. Nothing changes. */
        return SW_NONE;
    l->needed = needed;
    l->rows = batch->rows > needed ? batch->rows : needed;
    *news = true;
    return !l->whole && l->arrived >= needed ? mark_complete(r, i) : SW_NONE;
}

uint32_t sw_full_list_arrived(struct sw_registry *r, const struct sw_event *e, bool is_part)
{
    uint32_t i = SW_NONE;

    if (r->full_lists > 0 && e->has_data && e->moment != SW_UNLISTED_MOMENT)
        i = find_list(r, series_of(e->stream->id, is_part), sw_period_start(e->stream, e->day),
                      e->stated);
    if (i == SW_NONE)
        return SW_NONE;
    r->full_list[i].arrived++;
    return !r->full_list[i].whole && r->full_list[i].arrived >= r->full_list[i].needed
               ? mark_complete(r, i)
               : SW_NONE;
}

uint32_t sw_full_list_rows(const struct sw_registry *r, const struct sw_batch_report *batch)
{
    uint32_t i = find_list(r, series_of(batch->full_list->id, batch->is_part),
                           sw_period_start(batch->full_list, batch->day), batch->stated);

    return i == SW_NONE || is_superseded(r, &r->full_list[i]) ? SW_NONE : r->full_list[i].arrived;
}

struct sw_full_list sw_full_list_in_force(const struct sw_registry *r,
                                          const struct sw_batch_report *batch)
{
    const struct sw_stream *st = batch->full_list;
    const sw_day period = st == NULL ? 0 : sw_period_start(st, batch->day);
    const uint32_t series = st == NULL ? 0 : series_of(st->id, batch->is_part);
    const uint32_t since = st == NULL ? 0 : listed_since(r, series, period);

    if (since == 0)
        return (struct sw_full_list){.is_part = batch->is_part};
    return r->full_list[place_of(r, series, period, since)];
}

bool sw_full_list_retract(struct sw_registry *r, const struct sw_stream *st, sw_day period,
                          uint32_t stated, const struct sw_full_list *before)
{
    uint32_t i = find_list(r, series_of(st->id, before->is_part), period, stated);

    if (i == SW_NONE)
        return false;
    if (r->full_list[i].whole && before->whole && before->is_part) {
        r->full_list[i] = *before;
        /* `before` is a saved copy of the earlier full list. Give it the stream's current id, since
         * a schema change may have renumbered the streams after the copy was made. */
        r->full_list[i].stream = (uint16_t)st->id;
    } else {
        remove_lists(r, i, 1);
    }
    return true;
}

bool sw_full_list_apply(const struct sw_schema *s, const struct sw_full_list *full_list,
                        struct sw_history *h)
{
    const struct sw_stream *st = &s->streams[full_list->stream];
    struct statement one;
    bool changed = false;

    for (unsigned char *p = next_record(h, st, NULL); p != NULL; p = next_record(h, st, p)) {
        if (sw_has_flag(p, FLAGS) || sw_stated_of(p) >= full_list->stated)
            continue;
        read_statement(st, p, &one);
        if (one.period == full_list->period &&
            find_effective(st, h, &one, full_list->stated) == NULL)
            changed |= mark(p, true);
    }
    return changed;
}

/* Returns when a row's entry was last listed, even by a row that was reversed. Returns 0 if a newer
 * statement about the entry stands. */
static uint32_t last_listed(const struct sw_stream *st, const struct sw_history *h,
                            const struct statement *one)
{
    uint32_t stated = one->stated;
    struct statement other;

    for (unsigned char *p = next_record(h, st, NULL); p != NULL; p = next_record(h, st, p)) {
        if (!is_newer(p, one->record))
            continue;
        read_statement(st, p, &other);
        if (!compete(st, one, &other))
            continue;
        if (!sw_has_flag(p, DEAD))
            return 0;
        stated = other.stated > stated ? other.stated : stated;
    }
    return stated;
}

/* Returns when the first complete full list after `stated` was drawn up, or 0 if there is none. */
static uint32_t next_list(const struct sw_registry *r, const struct sw_stream *st, sw_day period,
                          uint32_t stated)
{
    const uint32_t series = series_of(st->id, false);

    for (uint32_t i = place_of(r, series, period, stated);
         i < r->full_lists && is_of(&r->full_list[i], series, period); i++) {
        if (r->full_list[i].whole && r->full_list[i].stated > stated)
            return r->full_list[i].stated;
    }
    return 0;
}

bool sw_next_omission(const struct sw_registry *r, const struct sw_schema *s,
                      const struct sw_stream *st, const struct sw_history *h, struct sw_ending *out)
{
    struct statement one;

    while ((out->record = next_record(h, st, out->record)) != NULL) {
        const sw_day day = sw_get16(out->record + AT_DAY);
        uint32_t listed, omitted;

        if (!sw_has_flag(out->record, REPLACED) || is_ending(out->record) ||
            next_list(r, st, sw_period_start(st, day), sw_stated_of(out->record)) == 0)
            continue;
        read_statement(st, out->record, &one);
        listed = last_listed(st, h, &one);
        omitted = listed == 0 ? 0 : next_list(r, st, one.period, listed);
        if (omitted == 0)
            continue;
        out->day = sw_zone_day(s->zone, omitted * SW_SECOND);
        out->last_listed = day;
        copy_key(st, &one, out);
        return true;
    }
    return false;
}

const struct sw_full_list *sw_full_list_pending(const struct sw_registry *r,
                                                const struct sw_schema *s, uint32_t feed)
{
    const struct sw_full_list *newest = NULL;

    for (uint32_t i = 0; i < r->full_lists; i++) {
        const struct sw_full_list *l = &r->full_list[i];

        if (!l->whole && s->streams[l->stream].feed_number == feed && !is_superseded(r, l) &&
            (newest == NULL || l->stated > newest->stated))
            newest = l;
    }
    return newest;
}

/* ---- updating a history after a change ---------------------------------------------------- */

/* Checks whether `one` has the last word on a field about which the row in effect is silent. */
static bool fills_gap(const struct sw_stream *st, const struct sw_history *h,
                      const struct statement *one, uint32_t since)
{
    if (!sw_statements_have_gaps(st) || find_effective(st, h, one, since) == NULL)
        return false;
    for (uint32_t i = 0; i < st->n_fields; i++) {
        if (may_be_gap(st, i) && find_last_word(st, h, one, i) == one->record)
            return true;
    }
    return false;
}

struct sw_replace_result sw_replace_resolve(const struct sw_registry *r, const struct sw_schema *s,
                                            struct sw_history *h, const struct sw_event *e)
{
    const uint64_t keys[] = {e->has_data ? e->key : 0, e->reverses};
    struct sw_replace_result out = {.silent = e->reverses == 0};

    for (size_t i = 0; i < SW_COUNTOF(keys); i++) {
        unsigned char *record = keys[i] == 0 ? NULL : sw_history_find(h, keys[i]);
        const struct sw_stream *st = record == NULL || record[AT_STREAM] == NO_STREAM
                                         ? NULL
                                         : &s->streams[record[AT_STREAM]];
        struct statement one;
        bool others = false;
        uint32_t since;

        if (st == NULL || st->replaces == SW_REPLACES_NONE)
            continue;
        read_statement(st, record, &one);
        since = listed_since(r, series_of(st->id, false), one.period);
        resolve(st, h, &one, since, &others);
        out.replaced |= i == 0 && others;
        if (i == 0 && (others || !sw_has_flag(record, FLAGS) || fills_gap(st, h, &one, since)))
            out.silent = false;
    }
    return out;
}

bool sw_replace_resolve_stream(const struct sw_registry *r, const struct sw_stream *st,
                               struct sw_history *h)
{
    struct statement one;
    bool changed = false;
    bool others = false;

    if (st->replaces == SW_REPLACES_NONE)
        return false;
    for (unsigned char *p = next_record(h, st, NULL); p != NULL; p = next_record(h, st, p)) {
        read_statement(st, p, &one);
        changed |=
            resolve(st, h, &one, listed_since(r, series_of(st->id, false), one.period), &others);
    }
    return changed;
}

/* ---- conversion to a new schema ----------------------------------------------------------- */

static const struct sw_stream *stream_in(const struct sw_schema *s, struct sw_str name)
{
    return name.n == 0 ? NULL : sw_schema_stream(s, name);
}

static bool same_keys(const struct sw_stream *a, const struct sw_stream *b)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < a->n_fields; i++) {
        uint32_t there;

        if ((a->key >> i & 1) == 0)
            continue;
        n++;
        if (sw_stream_field(b, a->fields[i].name, &there) == NULL || (b->key >> there & 1) == 0 ||
            a->fields[i].type != b->fields[there].type)
            return false;
    }
    return n == (uint32_t)__builtin_popcountll(b->key);
}

bool sw_replaces_alike(const struct sw_schema *from, const struct sw_schema *to, uint32_t stream)
{
    const struct sw_stream *a = &from->streams[stream];
    const struct sw_stream *b = stream_in(to, a->name);

    if (a->facts || b == NULL || a->replaces != b->replaces || !same_keys(a, b))
        return b != NULL && a->replaces == SW_REPLACES_NONE && b->replaces == SW_REPLACES_NONE;
    return true;
}

uint32_t sw_convert_stated(const struct sw_stream *from, const unsigned char *record,
                           const struct sw_schema *to)
{
    sw_time at;

    if (from->replaces != SW_REPLACES_NONE)
        return sw_stated_of(record);
    at = sw_zone_midnight(to->zone, sw_get16(record + AT_DAY)) +
         sw_get16(record + AT_MOMENT) * 2 * SW_SECOND;
    return (uint32_t)(at / SW_SECOND);
}

void sw_history_resolve_converted(struct sw_history *h, const struct sw_schema *from,
                                  const struct sw_schema *to)
{
    for (size_t i = 1; to->any_replaces && i < to->n_streams; i++) {
        const struct sw_stream *st = &to->streams[i];
        const struct sw_stream *before = stream_in(from, st->name);
        bool others = false;
        struct statement one;

        if (st->replaces == SW_REPLACES_NONE ||
            (before != NULL && sw_replaces_alike(from, to, before->id)))
            continue;
        for (unsigned char *p = next_record(h, st, NULL); p != NULL; p = next_record(h, st, p)) {
            read_statement(st, p, &one);
            resolve(st, h, &one, 0, &others);
        }
    }
}

static void add_list(struct sw_registry *r, struct sw_full_list l)
{
    insert_list(r, place_of(r, series_of(l.stream, l.is_part), l.period, l.stated), l);
}

/* Takes back the shelved lists of streams that have returned, and ends the rows that they omit. */
static void restore_lists(struct sw_registry *r, const struct sw_schema *s)
{
    struct sw_full_list l;

    while (sw_list_unshelve(r, s, &l)) {
        add_list(r, l);
        if (!l.whole || l.is_part)
            continue;
        for (uint32_t h = 0; h < r->household_id.count; h++)
            sw_full_list_apply(s, &l, &r->household[h].history);
        for (uint32_t a = 0; a < r->area_code.count; a++)
            sw_full_list_apply(s, &l, &r->area[a].history);
    }
}

void sw_full_lists_convert(struct sw_registry *r, const struct sw_schema *from,
                           const struct sw_schema *to)
{
    struct sw_full_list *old = r->full_list;
    uint32_t n = r->full_lists;

    r->full_list = NULL;
    r->full_list_cap = 0;
    r->full_lists = 0;
    for (uint32_t i = 0; i < n; i++) {
        const struct sw_stream *st = stream_in(to, from->streams[old[i].stream].name);

        if (st == NULL || !sw_replaces_alike(from, to, old[i].stream)) {
            sw_list_shelve(r, &from->streams[old[i].stream], old[i]);
            continue;
        }
        old[i].stream = st->id;
        add_list(r, old[i]);
    }
    free(old);
    restore_lists(r, to);
}
