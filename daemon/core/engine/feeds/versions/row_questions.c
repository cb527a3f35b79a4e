/* row_questions.c - asks a person whether two records are one.
 *
 * A row with SW_ROW_MAY_BE counts at once, beside the stored record that it names. That is the
 * same number, amount and day under another person, the same number and person with another day and
 * amount, or what looks like the same stay in another table. Approving the review item removes one
 * of the two; declining it leaves both. */
#include "base/text/number.h"
#include "core/engine/feeds/row_plan_internal.h"
#include "core/engine/state/review_items.h"
#include "core/model/events/imported.h"

#define KIND "same_record"

/* One of an item's two records. The details have them as the objects "removed" and "kept". */
struct side {
    uint64_t key; /* of its event */
    int64_t fen;  /* 0 if its type has no amount */
    sw_day day;
};

static struct side side_of_event(const struct sw_event *ev)
{
    struct side s = {.key = ev->key, .day = ev->day};

    (void)sw_event_amount(ev, &s.fen);
    return s;
}

static void put_side(struct sw_jw *w, const char *name, struct side s)
{
    char key[SW_MATCH_SIZE];

    sw_match_id_format(s.key, key);
    sw_jw_map(w, name);
    sw_jw_member(w, "key", sw_str(key));
    sw_jw_member_int(w, "fen", s.fen);
    sw_jw_member_int(w, "day", s.day);
    sw_jw_end(w);
}

static struct side side_in(const struct sw_json *details, const char *name)
{
    const struct sw_json *object = sw_json_get(details, name);
    struct side s = {.fen = sw_json_int(object, "fen"), .day = (sw_day)sw_json_int(object, "day")};

    (void)sw_match_id_parse(sw_json_text(object, "key"), &s.key);
    return s;
}

/* Returns a record as it stands now. A row may have been corrected since, and an event that is no
 * row can only be in the history of `household`. */
static struct sw_found_version find(const struct sw_engine *e, uint64_t key, uint32_t household)
{
    const uint32_t i = sw_version_index(e, key);
    struct sw_found_version f = {.index = SW_NONE, .key = key, .holder = household};

    if (i != SW_NONE)
        return sw_version_last_word(e, i);
    if (household != SW_NONE) {
        f.history = sw_history_of(e, household);
        f.state = sw_history_state(f.history, key, &f.day);
    }
    return f;
}

/* ---- asking ------------------------------------------------------------------------------- */

/* Checks whether a new row has the person and the number of the stored version with this index. */
static bool reuses_number(const struct sw_engine *e, const struct sw_envelope *env,
                          const struct sw_row_version *place, uint32_t index)
{
    const struct sw_str number = sw_json_text(env->whole, SW_ROW_NUMBER);
    const struct sw_row_version *v = sw_version_at(e, index);

    return number.n > 0 &&
           (v->subject == place->subject || (v->person != SW_NONE && v->person == place->person)) &&
           sw_version_has_number(e, index, sw_event_key(&e->registry, env->source, number));
}

void sw_question_note(struct sw_engine *e, const struct sw_envelope *env, const struct sw_event *ev,
                      const struct sw_row_version *place)
{
    const struct sw_str id = sw_json_text(env->whole, SW_ROW_MAY_BE);
    const struct sw_review_item *earlier;
    const struct sw_row_version *v;
    struct sw_review_item item;
    struct sw_found_version other;
    struct sw_buf details = {0};
    struct sw_jw w = {.out = &details};
    struct sw_event old;
    bool is_reused, has_moved, removes_old;
    uint32_t holder;

    if (id.n == 0 || !ev->has_data || e->ctx.replaying)
        return;
    earlier = sw_review_find_key(e, KIND, ev->key);
    other = find(e, sw_event_key(&e->registry, env->source, id), place->holder);
    if ((earlier != NULL && earlier->state == SW_REVIEW_WAITING) || other.state != SW_RECORD_LIVE ||
        !sw_version_read(e, &other, ev->stream, &e->arena, &old))
        return;
    v = other.index == SW_NONE ? NULL : sw_version_at(e, other.index);
    is_reused = v != NULL && reuses_number(e, env, place, other.index);
    has_moved =
        v != NULL && !is_reused &&
        (other.holder != place->holder || v->person != place->person || other.holder == SW_NONE);
    /* Only a file's row can go, since a read would bring its own back. The higher amount stays. */
    removes_old = v != NULL && !v->is_subscribed &&
                  (has_moved || sw_row_origin(e, env) != ROW_OF_FILE ||
                   side_of_event(&old).fen < side_of_event(ev).fen);
    /* Under one number, the later table corrects the earlier. */
    if (is_reused)
        removes_old = !(v->is_dated && place->is_dated && place->stated < v->stated);
    holder = removes_old ? other.holder : place->holder;
    item = sw_review_draft(e, KIND);
    item.key = ev->key;
    if (holder != SW_NONE && !sw_is_area(holder))
        item.household = holder;
    sw_jw_object(&w);
    sw_jw_member(&w, "source", env->source);
    sw_jw_member(&w, "type", env->type);
    sw_jw_flag(&w, "has_moved", has_moved);
    sw_jw_flag(&w, "is_reused", is_reused);
    put_side(&w, "removed", side_of_event(removes_old ? &old : ev));
    put_side(&w, "kept", side_of_event(removes_old ? ev : &old));
    sw_jw_end(&w);
    sw_review_add(e, item, sw_buf_view(&details), SW_STR(""));
    sw_buf_free(&details);
}

/* ---- answering ---------------------------------------------------------------------------- */

static struct sw_found_version find_side(const struct sw_engine *e,
                                         const struct sw_review_item *item, struct side s)
{
    return find(e, s.key, sw_present_holder(e, item->household, s.key));
}

static bool is_obsolete(struct sw_engine *e, const struct sw_review_item *item)
{
    const struct sw_json *details = sw_review_details(e, item->details);

    return find_side(e, item, side_in(details, "removed")).state != SW_RECORD_LIVE ||
           find_side(e, item, side_in(details, "kept")).state != SW_RECORD_LIVE;
}

void sw_question_approve(struct sw_engine *e, const struct sw_review_item *item)
{
    (void)e;
    (void)item;
}

struct sw_row_plan sw_question_outcome(const struct sw_engine *e,
                                       const struct sw_envelope *approval, struct sw_arena *arena)
{
    const struct sw_review_item *item = NULL;
    struct sw_str id = approval->subject;
    struct sw_json *details;
    struct sw_str removal;
    int64_t number;

    if (sw_str_drop_front(&id, "review/") && sw_str_int(id, &number))
        item = sw_review_find(e, number);
    if (item == NULL || item->state != SW_REVIEW_APPROVED || item->details == NULL ||
        (strcmp(item->kind, KIND) != 0 && strcmp(item->kind, SW_RETURN_REVIEW) != 0) ||
        sw_json_parse(arena, sw_arena_str(arena, sw_str(item->details)), &details, NULL) != SW_OK)
        return (struct sw_row_plan){};
    if (strcmp(item->kind, SW_RETURN_REVIEW) == 0)
        return sw_return_outcome(e, item, details, arena);
    /* A later table may move a bill back, but must not bring a second copy of a stay back. */
    removal = sw_row_removal(e, sw_json_text(details, "source"),
                             find_side(e, item, side_in(details, "removed")).key,
                             !sw_json_is_true(details, "has_moved"), arena);
    return (struct sw_row_plan){.event = {removal}, .n = removal.n > 0};
}

/* ---- wording ------------------------------------------------------------------------------ */

static struct sw_str whose(struct sw_engine *e, const struct sw_found_version *f)
{
    const uint32_t person = f->index == SW_NONE ? SW_NONE : sw_version_at(e, f->index)->person;
    struct sw_str name = SW_STR("");
    struct sw_envelope env;

    if (f->pending != NULL && sw_pending_read(e, f->pending, &env))
        name = sw_reported_name(&env);
    else if (person != SW_NONE)
        name = sw_registry_text(&e->registry, e->registry.person[person].shown);
    if (name.n == 0 && f->holder != SW_NONE)
        name = sw_is_area(f->holder) ? sw_place_name(e, f->holder, true)
                                     : sw_family_name(e, f->holder);
    return name.n > 0 ? name : SW_STR("名册里没有的人");
}

struct sw_str sw_record_words(struct sw_engine *e, const struct sw_found_version *f,
                              const struct sw_stream *st, sw_day on, int64_t fen)
{
    const struct sw_str who = whose(e, f);
    const struct sw_str what = st == NULL ? SW_STR("记录") : SW_LABEL_OR_NAME(st);
    char day[SW_DATE_SIZE], yuan[SW_FEN_SIZE];

    return sw_arena_printf(&e->arena, "%.*s在%s的%.*s%s%s", SW_STR_ARG(who),
                           sw_date_format(on, day), SW_STR_ARG(what),
                           fen >= 0 ? sw_fen_format(fen, yuan) : "", fen >= 0 ? "元" : "");
}

static struct sw_str words_of(struct sw_engine *e, const struct sw_review_item *item,
                              const char *which)
{
    const struct sw_json *details = sw_review_details(e, item->details);
    const struct sw_stream *st = sw_schema_stream(e->rules->schema, sw_json_text(details, "type"));
    const struct side s = side_in(details, which);
    const struct sw_found_version f = find_side(e, item, s);

    return sw_record_words(e, &f, st, s.day, s.fen > 0 ? s.fen : -1);
}

static struct sw_str describe(struct sw_engine *e, const struct sw_review_item *item)
{
    const bool has_moved = sw_json_is_true(sw_review_details(e, item->details), "has_moved");
    const bool is_reused = sw_json_is_true(sw_review_details(e, item->details), "is_reused");
    const struct sw_str removed = words_of(e, item, "removed");
    const struct sw_str kept = words_of(e, item, "kept");

    return sw_arena_printf(&e->arena, "%.*s，和%.*s，%s。是同一笔吗？答复以前两笔都算",
                           SW_STR_ARG(removed), SW_STR_ARG(kept),
                           has_moved   ? "单号相同，人不同"
                           : is_reused ? "单号相同，日期和金额都不同"
                                       : "来自两张表，金额对得上");
}

static const struct sw_review_row *rows_of(struct sw_engine *e, const struct sw_review_item *item,
                                           size_t *n)
{
    static const char *const sides[][2] = {{"removed", "不再算"}, {"kept", "照算"}};
    struct sw_review_row *rows = SW_ARENA_ARRAY(&e->arena, struct sw_review_row, SW_COUNTOF(sides));

    *n = SW_COUNTOF(sides);
    for (size_t i = 0; i < *n; i++) {
        const struct side s = side_in(sw_review_details(e, item->details), sides[i][0]);
        const uint32_t holder = find_side(e, item, s).holder;
        const struct sw_str words = words_of(e, item, sides[i][0]);

        rows[i] = (struct sw_review_row){
            .household = holder == SW_NONE || sw_is_area(holder) ? SW_NONE : holder,
            .area = holder == SW_NONE ? SW_NONE : sw_place_of(e, holder),
            .text = sw_arena_printf(&e->arena, "%s：%.*s", sides[i][1], SW_STR_ARG(words))};
    }
    return rows;
}

const struct sw_review_kind sw_same_record_review = {
    .name = KIND,
    .label = "是不是同一笔",
    .permission = SW_PERMISSION_RESOLVE,
    .approve = sw_question_approve,
    .is_question = true,
    .expire_after_days = 365,
    .is_obsolete = is_obsolete,
    .describe = describe,
    .rows = rows_of,
};
