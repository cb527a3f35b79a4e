/* questions.c - asks a person what the statements leave open, and logs the answer.
 *
 * Until then the reading with the larger cost counts. A review command is a decision and is not
 * replayed, so the service logs sw_question_outcome() beside it, under the row's person. */
#include "base/text/number.h"
#include "core/engine/feeds/admit/admit.h"
#include "core/engine/state/review_items.h"
#include "core/model/events/cloudevent.h"
#include <stdlib.h>

#define SAME_RECORD  "same_record"
#define CHANGED_BACK "changed_back"
#define INCLUDED     "refund_included"

/* The values of SW_ROW_STATES for each enum sw_row_answer. */
static const char *const answer_names[] = {"", "counts", "duplicate", "spent", "stands", "twice"};

static void put_key(struct sw_jw *w, const char *name, uint64_t key)
{
    char letters[SW_MATCH_SIZE];

    sw_match_id_format(key, letters);
    sw_jw_member(w, name, sw_str(letters));
}

static uint64_t key_in(const struct sw_json *object, const char *name)
{
    uint64_t key = 0;

    (void)sw_match_id_parse(sw_json_text(object, name), &key);
    return key;
}

/* Returns the version with this key if it has statements, or else SW_NONE. For a record that 4.1
 * has reduced by a refund, it returns the bill as that was stated. */
static uint32_t stated_version(const struct sw_engine *e, uint64_t key)
{
    uint32_t i = sw_version_index(e, key);

    if (i != SW_NONE && sw_version_at(e, i)->is_link)
        i = sw_version_extra(e, i).other;
    return i != SW_NONE && sw_version_at(e, i)->newest != SW_NONE ? i : SW_NONE;
}

/* Lists a question, unless it waits already. */
static void add_item(struct sw_engine *e, const char *kind, uint32_t version, uint32_t holder,
                     struct sw_str details)
{
    const struct sw_review_item *open = sw_review_find_key(e, kind, sw_version_key(e, version));
    const uint32_t awaited = e->ctx.review;
    struct sw_review_item item;

    if (open != nullptr && open->state == SW_REVIEW_WAITING) {
        if (open->details != nullptr && sw_str_is(details, open->details))
            return;
        sw_review_end(e, open, SW_REVIEW_OBSOLETE, SW_STR(""));
    }
    item = sw_review_draft(e, kind);
    item.key = sw_version_key(e, version);
    if (holder != SW_NONE && !sw_is_area(holder))
        item.household = holder;
    sw_review_add(e, item, details, SW_STR(""));
    e->ctx.review = awaited; /* the input itself does not wait for this item */
}

/* ---- wording ------------------------------------------------------------------------------ */

static struct sw_str whose(struct sw_engine *e, uint32_t version, uint32_t holder)
{
    const uint32_t owner = version == SW_NONE ? 0 : sw_version_at(e, version)->owner;
    const struct sw_pending_event *p =
        sw_is_stranger(owner) ? sw_pending_with_key(e, sw_version_key(e, version)) : nullptr;
    struct sw_str name = SW_STR("");
    struct sw_envelope env;

    if (p != nullptr && sw_pending_read(e, p, &env))
        name = sw_reported_name(&env);
    else if (owner >> OWNER_SHIFT == OWNER_PERSON)
        name = sw_registry_text(&e->registry, e->registry.person[owner & SW_OWNER_INDEX].shown);
    if (name.n == 0 && holder != SW_NONE)
        name = sw_is_area(holder) ? sw_place_name(e, holder, true) : sw_family_name(e, holder);
    return name.n > 0 ? name : SW_STR("名册里没有的人");
}

/* Returns words such as "张三在2026-05-08的医疗费结算30000元". */
static struct sw_str words(struct sw_engine *e, struct sw_str who, sw_day on, struct sw_str what,
                           int64_t fen)
{
    char day[SW_DATE_SIZE], yuan[SW_FEN_SIZE];

    return sw_arena_printf(&e->arena, "%.*s在%s的%.*s%s%s", SW_STR_ARG(who),
                           sw_date_format(on, day), SW_STR_ARG(what),
                           fen >= 0 ? sw_fen_format(fen, yuan) : "", fen >= 0 ? "元" : "");
}

static struct sw_str name_of(const struct sw_stream *st)
{
    return st == nullptr ? SW_STR("记录") : SW_LABEL_OR_NAME(st);
}

static struct sw_str words_of_version(struct sw_engine *e, uint32_t version)
{
    const struct sw_row_version *v = version == SW_NONE ? nullptr : sw_version_at(e, version);

    if (v == nullptr)
        return SW_STR("一条记录");
    return words(e, whose(e, version, sw_version_holder(e, version)), v->day,
                 v->is_refund ? SW_STR("退费") : name_of(sw_version_stream(e, version)), v->fen);
}

/* ---- are two records one? ----------------------------------------------------------------- */

/* One of an item's two records. The details have them as the objects "removed" and "kept". */
struct side {
    uint64_t key;
    int64_t fen; /* 0 if its type has no amount */
    sw_day day;
};

static struct side side_of(const struct sw_engine *e, uint32_t version)
{
    const struct sw_row_version *v = sw_version_at(e, version);

    return (struct side){sw_version_key(e, version), v->fen < 0 ? 0 : v->fen, v->day};
}

static void put_side(struct sw_jw *w, const char *name, struct side s)
{
    sw_jw_map(w, name);
    put_key(w, "key", s.key);
    sw_jw_member_int(w, "fen", s.fen);
    sw_jw_member_int(w, "day", s.day);
    sw_jw_end(w);
}

static struct side side_in(const struct sw_json *details, const char *name)
{
    const struct sw_json *object = sw_json_get(details, name);

    return (struct side){key_in(object, "key"), sw_json_int(object, "fen"),
                         (sw_day)sw_json_int(object, "day")};
}

static void ask_if_same(struct sw_engine *e, uint32_t version, enum sw_row_question why,
                        struct side removed, struct side kept)
{
    const uint32_t goes = sw_version_index(e, removed.key);
    struct sw_buf text = {};
    struct sw_jw w = {.out = &text};

    sw_jw_object(&w);
    sw_jw_member(&w, "type", sw_version_stream(e, goes)->name);
    sw_jw_flag(&w, "has_moved", why == SW_ASK_MOVED);
    sw_jw_flag(&w, "is_reused", why == SW_ASK_REUSED);
    put_side(&w, "removed", removed);
    put_side(&w, "kept", kept);
    sw_jw_end(&w);
    add_item(e, SAME_RECORD, version, sw_version_holder(e, goes), sw_buf_move(&text, &e->arena));
}

static bool have_common_source(const struct sw_engine *e, uint32_t a, uint32_t b)
{
    EACH_STATEMENT(x, e, a) {
        EACH_STATEMENT(y, e, b) {
            if (sw_statement_batch(e, x).by.source == sw_statement_batch(e, y).by.source)
                return true;
        }
    }
    return false;
}

/* Returns a type's first amount, which for a bill is its total before any reimbursement, or 0. */
static int64_t total_of(const struct sw_event *ev)
{
    uint32_t i = 0;

    while (ev->stream->fields[i].type != SW_FMONEY)
        i++;
    return ev->value[i].kind == SW_KUNKNOWN ? 0 : ev->value[i].i;
}

/* Checks whether a record that counts may be the stay of a new bill, as another sender has it. */
static bool may_be_same_stay(const struct sw_engine *e, uint32_t version, const struct sw_event *ev,
                             const struct sw_event *old)
{
    /* Bills below this fraction of the type's `large:` repeat by themselves, as dialysis does. */
    constexpr int64_t SHARE = 10;
    const uint32_t person = sw_stream_person(ev->stream);
    const bool has_totals = total_of(old) > 0 && total_of(ev) > 0;
    int64_t fen, own;
    uint32_t other;

    if (old->key == ev->key || old->value[person].kind != SW_KPERSON ||
        old->value[person].i != ev->value[person].i || !sw_event_amount(old, &fen) ||
        !sw_event_amount(ev, &own) || (has_totals ? total_of(old) != total_of(ev) : fen != own) ||
        (has_totals ? total_of(old) : fen) / 100 < ev->stream->large / SHARE)
        return false;
    other = stated_version(e, old->key);
    if (other == SW_NONE)
        return sw_version_sender(e, version).route == SW_BY_FILE;
    /* A preview has asked about the rows of the same day. */
    return !have_common_source(e, version, other) &&
           sw_version_first(e, version) != sw_version_first(e, other) &&
           !(sw_version_at(e, version)->is_of_database &&
             sw_version_at(e, other)->is_of_database) &&
           !(old->day == ev->day && sw_version_sender(e, version).is_reviewed);
}

/* Checks whether all of an owner's versions near a day have come from one source. */
static bool has_one_source(const struct sw_engine *e, uint32_t version, sw_day first)
{
    const uint32_t source = sw_version_sender(e, version).source;

    EACH_OF_OWNER(i, e, sw_version_at(e, version)->owner) {
        if (sw_version_at(e, i)->day < first)
            break;
        if (sw_version_sender(e, i).source != source)
            return false;
    }
    return true;
}

void sw_question_ask_if_same_stay(struct sw_engine *e, uint32_t version, const struct sw_event *ev)
{
    constexpr sw_day STAY_DAYS = 15; /* the most between a stay's end and its settlement */
    constexpr int RECORDS_MAX = 500; /* so that a table's time stays linear */
    const struct sw_stream *st = ev->stream;
    struct sw_value value[SW_FIELDS_MAX];
    struct sw_event old = {.stream = st, .value = value, .has_data = true};
    struct sw_cursor c = {
        .buffer = value, .stream = st->id, .need = UINT64_MAX, .since = ev->day - STAY_DAYS};
    struct side own = side_of(e, version), found = {};
    struct sw_record_marks marks;
    uint32_t other;

    if (e->ctx.replaying || ev->is_area || st->large == 0 || sw_stream_person(st) == SW_NONE ||
        (total_of(ev) > own.fen ? total_of(ev) : own.fen) / 10 < st->large ||
        (sw_version_sender(e, version).route != SW_BY_FILE && has_one_source(e, version, c.since)))
        return;
    sw_history_open(sw_history_of(e, ev->subject), &c);
    for (int n = 0;
         n < RECORDS_MAX && sw_history_next_marked(st, &c, &marks) && c.day <= ev->day + STAY_DAYS;
         n++) {
        old.key = marks.key;
        old.day = c.day;
        if ((found.key == 0 || abs(c.day - ev->day) < abs(found.day - ev->day)) &&
            may_be_same_stay(e, version, ev, &old)) {
            found = (struct side){.key = old.key, .day = old.day};
            (void)sw_event_amount(&old, &found.fen);
        }
    }
    if (found.key == 0)
        return;
    /* A database's row stays rather than a file's, and otherwise the higher amount. */
    other = stated_version(e, found.key);
    if (other != SW_NONE && !sw_version_at(e, other)->is_of_database &&
        (sw_version_at(e, version)->is_of_database || found.fen < own.fen))
        ask_if_same(e, version, SW_NO_QUESTION, side_of(e, other), own);
    else
        ask_if_same(e, version, SW_NO_QUESTION, own, found);
}

/* Checks whether the record with this key counts, though its row may have been corrected since. */
static bool still_counts(struct sw_engine *e, const struct sw_review_item *item, uint64_t key)
{
    const uint32_t version = stated_version(e, key);
    const uint32_t holder = sw_present_holder(e, item->household, key);
    struct sw_row_group g;

    if (version == SW_NONE)
        return holder != SW_NONE &&
               sw_history_state(sw_history_of(e, holder), key, nullptr) == SW_RECORD_LIVE;
    if (sw_version_at(e, version)->counts)
        return true;
    g = sw_group_of(e, &version, 1, &e->arena);
    return !sw_version_at(e, version)->is_joined &&
           g.out[g.out[sw_group_find(&g, version)].chosen].counts;
}

static bool is_same_record_obsolete(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_json *details = sw_review_details(e, item->details);
    const uint64_t removed = side_in(details, "removed").key, kept = side_in(details, "kept").key;
    const uint32_t a = stated_version(e, removed), b = stated_version(e, kept);

    return !still_counts(e, item, removed) || !still_counts(e, item, kept) ||
           (a != SW_NONE && b != SW_NONE && !sw_json_is_true(details, "is_reused") &&
            sw_version_sender(e, a).route == SW_BY_FILE && have_common_source(e, a, b));
}

static uint32_t holder_of_side(const struct sw_engine *e, const struct sw_review_item *item,
                               struct side s)
{
    const uint32_t version = stated_version(e, s.key);

    return version != SW_NONE ? sw_version_holder(e, version)
                              : sw_present_holder(e, item->household, s.key);
}

static struct sw_str words_of_side(struct sw_engine *e, const struct sw_review_item *item,
                                   const char *which)
{
    const struct sw_json *details = sw_review_details(e, item->details);
    const struct side s = side_in(details, which);

    return words(e, whose(e, stated_version(e, s.key), holder_of_side(e, item, s)), s.day,
                 name_of(sw_schema_stream(e->rules->schema, sw_json_text(details, "type"))),
                 s.fen > 0 ? s.fen : -1);
}

static struct sw_str describe_same_record(struct sw_engine *e, const struct sw_review_item *item)
{
    const bool has_moved = sw_json_is_true(sw_review_details(e, item->details), "has_moved");
    const bool is_reused = sw_json_is_true(sw_review_details(e, item->details), "is_reused");
    const struct sw_str removed = words_of_side(e, item, "removed");
    const struct sw_str kept = words_of_side(e, item, "kept");

    return sw_arena_printf(&e->arena, "%.*s，和%.*s，%s。是同一笔吗？答复以前两笔都算",
                           SW_STR_ARG(removed), SW_STR_ARG(kept),
                           has_moved   ? "单号相同，人不同"
                           : is_reused ? "单号相同，日期和金额都不同"
                                       : "来自两张表，金额对得上");
}

static const struct sw_review_row *rows_of_same_record(struct sw_engine *e,
                                                       const struct sw_review_item *item, size_t *n)
{
    static const char *const sides[][2] = {{"removed", "不再算"}, {"kept", "照算"}};
    struct sw_review_row *rows = SW_ARENA_ARRAY(&e->arena, struct sw_review_row, SW_COUNTOF(sides));

    *n = SW_COUNTOF(sides);
    for (size_t i = 0; i < *n; i++) {
        const uint32_t holder =
            holder_of_side(e, item, side_in(sw_review_details(e, item->details), sides[i][0]));
        const struct sw_str text = words_of_side(e, item, sides[i][0]);

        rows[i] = (struct sw_review_row){
            .household = holder == SW_NONE || sw_is_area(holder) ? SW_NONE : holder,
            .area = holder == SW_NONE ? SW_NONE : sw_place_of(e, holder),
            .text = sw_arena_printf(&e->arena, "%s：%.*s", sides[i][1], SW_STR_ARG(text))};
    }
    return rows;
}

/* ---- which of two readings? --------------------------------------------------------------- */

/* What an item about one bill asks. */
struct question {
    enum sw_row_question what;
    uint32_t about, other; /* versions, or SW_NONE if they are gone */
    uint32_t marked;       /* the version whose `question` says that it is open */
    bool cancels;          /* 4.1 has asked about a void, for which it stored no version */
};

static struct question question_of(const struct sw_engine *e, const struct sw_review_item *item,
                                   const struct sw_json *details)
{
    const uint32_t keyed = stated_version(e, item->key);

    if (sw_json_get(details, "earlier") != nullptr)
        return (struct question){SW_ASK_RETURNED, stated_version(e, key_in(details, "earlier")),
                                 keyed, keyed, sw_json_is_true(details, "cancels")};
    return (struct question){(enum sw_row_question)sw_json_int(details, "question"), keyed,
                             stated_version(e, key_in(details, "other")), keyed, false};
}

static bool is_question_obsolete(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct question q = question_of(e, item, sw_review_details(e, item->details));

    return q.about == SW_NONE || q.other == SW_NONE ||
           sw_version_at(e, q.marked)->question != q.what;
}

static struct sw_str describe_return(struct sw_engine *e, const struct question *q)
{
    const struct sw_str about = words_of_version(e, q->about),
                        other = words_of_version(e, q->other);
    const bool is_taken = q->about != SW_NONE && q->marked == q->about && q->other != q->about &&
                          sw_version_at(e, q->about)->is_chosen;

    if (q->cancels || (q->about != SW_NONE && sw_version_at(e, q->about)->is_void))
        return sw_arena_printf(
            &e->arena, "%.*s，取消过，后来又报了。现在又来作废，是新的，还是重发的？答复以前%s",
            SW_STR_ARG(other), is_taken ? "不算" : "照算");
    if (q->other == SW_NONE || q->other == q->about || sw_version_at(e, q->other)->is_void)
        return sw_arena_printf(&e->arena,
                               "%.*s，已经作废，现在又报来一次。是恢复了，还是重发的？答复以前%s",
                               SW_STR_ARG(about), is_taken ? "照算" : "不算");
    return sw_arena_printf(
        &e->arena,
        "%.*s，已经更正，现在又报来一次。更正的是：%.*s。是改回去了，还是重发的？答复以前按%s算",
        SW_STR_ARG(about), SW_STR_ARG(other), is_taken ? "这次报的" : "更正的");
}

static struct sw_str describe_question(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct question q = question_of(e, item, sw_review_details(e, item->details));
    const struct sw_str refund = words_of_version(e, q.about), bill = words_of_version(e, q.other);

    switch (q.what) {
    case SW_ASK_RECHARGED:
        return sw_arena_printf(
            &e->arena, "%.*s，已经整笔退费，现在又报来一次。是重新收费了，还是重发的？答复以前照算",
            SW_STR_ARG(bill));
    case SW_ASK_TWICE:
        return sw_arena_printf(
            &e->arena, "%.*s，用原来的单号报了两次。是退了两次，还是重发的？答复以前只扣一次",
            SW_STR_ARG(refund));
    case SW_ASK_INCLUDED:
        return sw_arena_printf(
            &e->arena, "%.*s，是改小以后的数，少的正好是退费：%.*s。是已经扣过了吗？答复以前不再扣",
            SW_STR_ARG(bill), SW_STR_ARG(refund));
    case SW_NO_QUESTION:
    case SW_ASK_RETURNED:
    case SW_ASK_REUSED:
    case SW_ASK_MOVED: break;
    }
    return describe_return(e, &q);
}

void sw_question_ask(struct sw_engine *e, const struct sw_row_group *g, uint32_t i)
{
    const struct sw_row_outcome *out = &g->out[i];
    const struct sw_row_statement *own = &g->said[out->chosen], *other = &g->said[out->other];
    const uint32_t version = g->said[i].contents;
    const char *kind = out->question == SW_ASK_INCLUDED ? INCLUDED : CHANGED_BACK;
    const struct sw_review_item *open = sw_review_find_key(e, kind, sw_version_key(e, version));
    const bool is_new = sw_version_at(e, version)->question != out->question;
    struct sw_buf text = {};
    struct sw_jw w = {.out = &text};

    if (e->ctx.replaying || g->stream == nullptr ||
        (!is_new && (open == nullptr || open->state != SW_REVIEW_WAITING)))
        return;
    if (out->question >= SW_ASK_REUSED) {
        /* Under one number, the later table corrects the earlier. */
        const bool is_late = own->by.is_dated && other->by.is_dated && own->at < other->at;

        ask_if_same(e, version, out->question, side_of(e, (is_late ? own : other)->contents),
                    side_of(e, (is_late ? other : own)->contents));
        return;
    }
    sw_jw_object(&w);
    sw_jw_member_int(&w, "question", out->question);
    put_key(&w, "other", sw_version_key(e, other->contents));
    sw_jw_end(&w);
    add_item(e, kind, version,
             sw_version_holder(e, (other->owner == SW_NONE ? own : other)->contents),
             sw_buf_move(&text, &e->arena));
}

/* ---- answers ------------------------------------------------------------------------------ */

struct answer {
    enum sw_row_answer what;
    uint32_t about, other;
};

static struct answer answer_to(const struct sw_engine *e, const struct sw_review_item *item,
                               const struct sw_json *details)
{
    const bool is_yes = item->state == SW_REVIEW_APPROVED;
    struct question q;

    if (strcmp(item->kind, SAME_RECORD) == 0)
        return (struct answer){is_yes ? SW_ANSWER_DUPLICATE : SW_NO_ANSWER,
                               stated_version(e, side_in(details, "removed").key),
                               stated_version(e, side_in(details, "kept").key)};
    q = question_of(e, item, details);
    switch (q.what) {
    case SW_ASK_RECHARGED:
        return (struct answer){is_yes ? SW_ANSWER_SPENT : SW_ANSWER_STANDS, q.about, SW_NONE};
    case SW_ASK_TWICE:
        return (struct answer){is_yes ? SW_ANSWER_TWICE : SW_NO_ANSWER, q.about, SW_NONE};
    case SW_ASK_INCLUDED:
        return (struct answer){is_yes ? SW_NO_ANSWER : SW_ANSWER_STANDS, q.about, SW_NONE};
    case SW_NO_QUESTION:
    case SW_ASK_RETURNED:
    case SW_ASK_REUSED:
    case SW_ASK_MOVED: break;
    }
    if (is_yes && q.cancels)
        return (struct answer){SW_ANSWER_DUPLICATE, q.other, SW_NONE};
    if (is_yes)
        return (struct answer){SW_ANSWER_COUNTS, q.about, q.about == q.other ? SW_NONE : q.other};
    return (struct answer){q.about == q.other ? SW_NO_ANSWER : SW_ANSWER_COUNTS, q.other, q.about};
}

/* Returns a version that has an owner, from the ring of one that may be a void without. */
static uint32_t with_owner(const struct sw_engine *e, uint32_t version)
{
    EACH_IN_RING(i, e, version) {
        if (sw_version_at(e, i)->owner != SW_NONE)
            return i;
    }
    return version;
}

struct sw_str sw_question_outcome(const struct sw_engine *e, const struct sw_envelope *command,
                                  struct sw_arena *arena)
{
    const struct row r = {.e = e, .arena = arena, .env.source = SW_STR(SW_TABLE_SOURCE "review")};
    const struct sw_review_item *item = nullptr;
    struct sw_str id = command->subject;
    struct sw_buf text = {};
    struct sw_jw w = {.out = &text};
    struct sw_json *details;
    struct answer a;
    int64_t number;

    if ((sw_str_is(command->type, SW_REVIEW_APPROVE) ||
         sw_str_is(command->type, SW_REVIEW_DECLINE)) &&
        sw_str_drop_front(&id, "review/") && sw_str_int(id, &number))
        item = sw_review_find(e, number);
    if (item == nullptr ||
        (item->state != SW_REVIEW_APPROVED && item->state != SW_REVIEW_DECLINED) ||
        (strcmp(item->kind, SAME_RECORD) != 0 && strcmp(item->kind, CHANGED_BACK) != 0 &&
         strcmp(item->kind, INCLUDED) != 0) ||
        item->details == nullptr ||
        sw_json_parse(arena, sw_arena_str(arena, sw_str(item->details)), &details, nullptr) !=
            SW_OK)
        return SW_STR("");
    a = answer_to(e, item, details);
    if (a.what == SW_NO_ANSWER || a.about == SW_NONE ||
        !sw_row_begin_about(&r, item->number, with_owner(e, a.about), &w))
        return SW_STR("");
    sw_jw_member(&w, SW_ROW_STATES, sw_str(answer_names[a.what]));
    sw_jw_member(&w, "reverses", sw_row_id_of(&r, sw_version_key(e, a.about)));
    if (a.other != SW_NONE)
        sw_jw_member(&w, SW_ROW_KEY, sw_row_id_of(&r, sw_version_key(e, a.other)));
    sw_cloudevent_end(&w);
    return sw_buf_move(&text, arena);
}

enum sw_row_answer sw_answer_in(const struct sw_envelope *env)
{
    const struct sw_str name = sw_json_text(env->whole, SW_ROW_STATES);

    for (size_t i = 1; env->data == nullptr && i < SW_COUNTOF(answer_names); i++) {
        if (sw_str_is(name, answer_names[i]))
            return (enum sw_row_answer)i;
    }
    return SW_NO_ANSWER;
}

uint32_t sw_answer_apply(struct sw_engine *e, const struct sw_envelope *env)
{
    const uint32_t about = stated_version(e, sw_row_key_in(e, env, "reverses"));
    const uint64_t key = sw_row_key_in(e, env, SW_ROW_KEY);
    const uint32_t other = key == 0 ? SW_NONE : stated_version(e, key);

    if (about == SW_NONE)
        return SW_NONE;
    sw_answer_add(e, about, sw_answer_in(env), other);
    if (other != SW_NONE && sw_version_first(e, other) != sw_version_first(e, about))
        sw_ring_link(e, other, about);
    return about;
}

/* ---- the kinds ---------------------------------------------------------------------------- */

static void leave_to_service(struct sw_engine *, const struct sw_review_item *)
{
}

#define QUESTION(kind, title)                                                                      \
    .name = (kind), .label = (title), .permission = SW_PERMISSION_RESOLVE,                         \
    .approve = leave_to_service, .is_question = true, .expire_after_days = 365

const struct sw_review_kind sw_same_record_review = {
    QUESTION(SAME_RECORD, "是不是同一笔"), .is_obsolete = is_same_record_obsolete,
    .describe = describe_same_record, .rows = rows_of_same_record};
const struct sw_review_kind sw_changed_back_review = {QUESTION(CHANGED_BACK, "是不是改回去了"),
                                                      .is_obsolete = is_question_obsolete,
                                                      .describe = describe_question};
const struct sw_review_kind sw_refund_included_review = {QUESTION(INCLUDED, "退费扣过没有"),
                                                         .is_obsolete = is_question_obsolete,
                                                         .describe = describe_question};
