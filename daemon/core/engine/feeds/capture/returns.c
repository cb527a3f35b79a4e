/* returns.c - asks a person whether a record has changed back.
 *
 * A message that says what an earlier version said looks just like one that is sent again, unless
 * its date or number shows otherwise. It changes nothing, and a review item asks about it. Approval
 * copies the earlier version from the history. Any further message about the record ends the
 * question, so a sender that repeats all its messages in order leaves none behind.
 *
 * The item's key is that of the record's current version. A new refund is refused while the item
 * waits, because it could be deducted from the wrong amount. */
#include "base/text/i18n.h"
#include "core/engine/feeds/row_plan_internal.h"
#include "core/engine/state/review_items.h"
#include "core/model/events/cloudevent.h"

/* What an item is about. */
struct question {
    struct sw_found_version current;
    struct sw_found_version earlier; /* not used if `cancels` */
    bool cancels;                    /* the message is a cancellation or refund, not the first */
    bool is_gross;                   /* see SW_ROW_GROSS */
};

static struct sw_found_version find(const struct sw_engine *e, uint64_t key)
{
    const uint32_t i = sw_version_index(e, key);

    return i == SW_NONE ? (struct sw_found_version){} : sw_version_find(e, i, SW_NONE);
}

static struct question question_of(const struct sw_engine *e, const struct sw_review_item *item,
                                   const struct sw_json *details)
{
    uint64_t earlier = 0;

    (void)sw_match_id_parse(sw_json_text(details, "earlier"), &earlier);
    return (struct question){find(e, item->key), find(e, earlier),
                             sw_json_is_true(details, "cancels"),
                             sw_json_is_true(details, "is_gross")};
}

/* Reads a version from its history, whether it counts or not. Returns false if it is not there. */
static bool read_version(const struct sw_engine *e, const struct sw_found_version *f,
                         struct sw_arena *arena, struct sw_event *out)
{
    const uint32_t stream = f->history == NULL ? SW_NONE : sw_history_stream_of(f->history, f->key);

    return stream != SW_NONE &&
           sw_history_read(f->history, f->key, &e->rules->schema->streams[stream], arena, out);
}

/* ---- asking ------------------------------------------------------------------------------- */

bool sw_return_ask(struct sw_engine *e, const struct sw_envelope *env, uint32_t current)
{
    const struct sw_found_version f = sw_version_find(e, current, SW_NONE);
    const struct sw_review_item *open;
    struct sw_review_item item;
    struct sw_buf text = {};
    struct sw_jw w = {.out = &text};
    struct sw_str details;
    char earlier[SW_MATCH_SIZE];

    if (e->ctx.replaying || f.history == NULL)
        return false;
    sw_match_id_format(sw_row_key_in(e, env, SW_ROW_RETURNS_TO), earlier);
    sw_jw_object(&w);
    sw_jw_member(&w, "source", env->source);
    sw_jw_member(&w, "earlier", sw_str(earlier));
    sw_jw_flag(&w, "cancels", sw_json_is_true(env->whole, SW_ROW_VOID));
    sw_jw_flag(&w, "is_gross", sw_json_is_true(env->whole, SW_ROW_GROSS));
    sw_jw_end(&w);
    details = sw_buf_move(&text, &e->arena);
    open = sw_review_find_key(e, SW_RETURN_REVIEW, f.key);
    if (open != NULL && open->state == SW_REVIEW_WAITING) {
        if (open->details != NULL && sw_str_is(details, open->details))
            return false;
        sw_review_end(e, open, SW_REVIEW_OBSOLETE, SW_STR(""));
    }
    item = sw_review_draft(e, SW_RETURN_REVIEW);
    item.key = f.key;
    if (!sw_is_area(f.holder))
        item.household = f.holder;
    sw_review_add(e, item, details, SW_STR(""));
    return true;
}

bool sw_return_holds_refund(struct row *refund, const struct row *bill)
{
    const struct sw_review_item *item;

    if (bill->current.state == SW_RECORD_ABSENT ||
        !sw_version_at(bill->e, bill->current.index)->sent.is_questioned)
        return false;
    item = sw_review_find_key(bill->e, SW_RETURN_REVIEW, bill->current.key);
    if (item == NULL || item->state != SW_REVIEW_WAITING)
        return false;
    refund->plan.conflict =
        _("the bill of this refund has come again with earlier contents, and the county has yet to "
          "say which count; send the refund again after that");
    return true;
}

/* ---- answering ---------------------------------------------------------------------------- */

static bool is_obsolete(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct question q = question_of(e, item, sw_review_details(e, item->details));

    if (q.current.state == SW_RECORD_ABSENT ||
        !sw_version_at(e, q.current.index)->sent.is_questioned ||
        sw_version_last_word(e, q.current.index).key != q.current.key)
        return true;
    return q.cancels ? q.current.state != SW_RECORD_LIVE : q.earlier.state != SW_RECORD_REVERSED;
}

/* Adds a copy of the earlier version as the newest, which corrects the version `corrected` unless
 * that is 0. */
static void add_copy(struct row *r, const struct question *q, const struct sw_event *record,
                     uint64_t corrected)
{
    const sw_time at = sw_local_midnight(r->e, record->day) + 2 * SW_SECOND * record->moment;
    const struct sw_envelope address = sw_row_address(r, &q->earlier);
    struct sw_buf text = {};
    struct sw_jw w = {.out = &text};

    r->env.subject = address.subject;
    sw_cloudevent_begin(&w, sw_row_id_of(r, sw_row_next_key(r)), r->env.source, address.type,
                        address.subject);
    sw_cloudevent_time(&w, "time", at, sw_zone_offset(r->e->rules->schema->zone, at));
    if (corrected != 0)
        sw_jw_member(&w, "reverses", sw_row_id_of(r, corrected));
    sw_jw_member(&w, SW_ROW_ID, sw_row_id_of(r, r->key));
    sw_jw_member(&w, SW_ROW_RETURNS_TO, sw_row_id_of(r, q->earlier.key));
    sw_jw_key(&w, "data");
    sw_jw_value(&w, sw_row_data_of(r, record));
    sw_jw_end(&w);
    r->text = sw_buf_move(&text, r->arena);
    if (q->is_gross && sw_row_read(r))
        sw_row_deduct_refunds(r);
    r->plan.event[r->plan.n++] = r->text;
}

struct sw_row_plan sw_return_outcome(const struct sw_engine *e, const struct sw_review_item *item,
                                     const struct sw_json *details, struct sw_arena *arena)
{
    const struct question q = question_of(e, item, details);
    struct row r = {.e = e,
                    .arena = arena,
                    .now = e->now,
                    .env.source = sw_json_text(details, "source"),
                    .place.holder = q.earlier.history == NULL ? SW_NONE : q.earlier.holder};
    const struct sw_row_version *current = sw_version_at(e, q.current.index);
    struct sw_event record;
    uint64_t corrected = 0;

    r = sw_row_against(&r, sw_version_key(e, current->first));
    r.number = r.key;
    if (!q.cancels) {
        if (!read_version(e, &q.earlier, arena, &record))
            return r.plan;
        if (q.current.state == SW_RECORD_LIVE && q.current.holder == q.earlier.holder &&
            current->person == sw_version_at(e, q.earlier.index)->person)
            corrected = q.current.key;
        add_copy(&r, &q, &record, corrected);
    }
    sw_row_retract_others(&r, corrected, false);
    return r.plan;
}

void sw_return_inherit(const struct sw_engine *e, const struct sw_envelope *env,
                       struct sw_row_version *place)
{
    const uint64_t key = sw_row_key_in(e, env, SW_ROW_RETURNS_TO);
    const uint32_t i = key == 0 ? SW_NONE : sw_version_index(e, key);

    if (i == SW_NONE)
        return;
    place->subject = sw_version_at(e, i)->subject;
    place->is_keyless = sw_version_at(e, i)->is_keyless;
    place->is_of_department = sw_version_at(e, i)->is_of_department;
}

/* ---- wording ------------------------------------------------------------------------------ */

static struct sw_str words_of(struct sw_engine *e, const struct sw_found_version *f)
{
    struct sw_event record;
    int64_t fen;

    if (!read_version(e, f, &e->arena, &record))
        return SW_STR("一条记录");
    return sw_record_words(e, f, record.stream, record.day,
                           sw_event_amount(&record, &fen) ? fen : -1);
}

static struct sw_str describe(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_json *details = sw_review_details(e, item->details);
    const struct question q = question_of(e, item, details);
    const struct sw_str current = words_of(e, &q.current);
    const struct sw_str earlier = words_of(e, &q.earlier);
    struct sw_str feed = sw_json_text(details, "source");

    (void)sw_str_drop_front(&feed, SW_TABLE_SOURCE);
    if (q.cancels)
        return sw_arena_printf(&e->arena,
                               "%.*s，取消过，后来又报了。"
                               "现在%.*s又来作废或退费，是新的，还是重发的？答复以前照算",
                               SW_STR_ARG(current), SW_STR_ARG(feed));
    if (q.current.state != SW_RECORD_LIVE)
        return sw_arena_printf(
            &e->arena,
            "%.*s，已经作废或退费，现在%.*s又报来一次。是恢复了，还是重发的？答复以前不算",
            SW_STR_ARG(earlier), SW_STR_ARG(feed));
    return sw_arena_printf(
        &e->arena,
        "%.*s，已经更正，现在%.*s又报来一次。是改回去了，还是重发的？答复以前按更正的算：%.*s",
        SW_STR_ARG(earlier), SW_STR_ARG(feed), SW_STR_ARG(current));
}

const struct sw_review_kind sw_changed_back_review = {
    .name = SW_RETURN_REVIEW,
    .label = "是不是改回去了",
    .permission = SW_PERMISSION_RESOLVE,
    .approve = sw_question_approve,
    .is_question = true,
    .expire_after_days = 365,
    .is_obsolete = is_obsolete,
    .describe = describe,
};
