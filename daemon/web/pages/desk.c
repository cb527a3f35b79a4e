/* desk.c - the workbench's map, and the county's lists (engine/lists.h) as far as they are the
 * viewer's. Both look at every household, so a child makes them. */
#include "request.h"
#include <shouwang/engine/lists.h>

enum { ROWS = 50 };

int sw_get_me(struct sw_request *r)
{
    sw_jw_member(&r->w, "name", r->viewer.name);
    sw_jw_member(&r->w, "role", r->viewer.role);
    sw_jw_member(&r->w, "token", sw_session_token(r));
    sw_jw_member(&r->w, "today", sw_str_sub(sw_when(r, r->now), 0, 10));
    sw_viewer_put(sw_engine_of(r), &r->viewer, &r->w);
    return 200;
}

/* ---- the map, and what needs the county's word ------------------------------------------------
 */

static bool is_settled(const struct sw_county_list *l, const struct sw_json *row)
{
    return l->finished_state != NULL && sw_str_is(sw_json_text(row, "state"), l->finished_state);
}

static void put_waiting(struct sw_request *r)
{
    const struct sw_engine *e = sw_engine_of(r);
    struct sw_engine_counts counts;
    int64_t doubtful = 0;
    int64_t troubled = 0;

    sw_engine_count(e, &counts);
    for (const struct sw_json *m = sw_list_read(e, &sw_list_mismatches, &r->arena)->first;
         m != NULL; m = m->next)
        doubtful += !is_settled(&sw_list_mismatches, m);
    for (const struct sw_json *f = sw_list_read(e, &sw_list_feeds, &r->arena)->first; f != NULL;
         f = f->next)
        troubled += sw_json_is_true(f, "stale") || sw_json_first(f, "troubles") != NULL;
    sw_jw_member_int(&r->w, "storms", (int64_t)counts.storms);
    sw_jw_member_int(&r->w, "parked", (int64_t)counts.pending);
    sw_jw_member_int(&r->w, "mismatches", doubtful);
    sw_jw_member_int(&r->w, "feeds", troubled);
    sw_jw_member_int(&r->w, "warnings", sw_list_read(e, &sw_list_warnings, &r->arena)->count);
    sw_jw_member_int(&r->w, "dead", sw_list_read(e, &sw_list_dead, &r->arena)->count);
    sw_jw_member_int(&r->w, "replies", sw_list_read(e, &sw_list_replies, &r->arena)->count);
}

static int put_map(struct sw_request *r)
{
    sw_jw_member(&r->w, "at", sw_when(r, r->now));
    sw_viewer_map(sw_engine_of(r), &r->viewer, &r->w);
    if ((r->viewer.can & SW_CAN_SETTLE) != 0)
        put_waiting(r);
    return 200;
}

int sw_get_map(struct sw_request *r)
{
    if ((r->viewer.can & SW_CAN_TUNE) != 0) /* of the store, which no child may ask */
        sw_jw_member_int(&r->w, "proposals", sw_proposals_of_others(r));
    return sw_in_child(r, put_map);
}

/* ---- lists ------------------------------------------------------------------------------------
 */

static const struct sw_county_list *list_asked(const struct sw_request *r)
{
    const struct sw_county_list *l;

    for (size_t i = 0;
         (l = sw_list_at(i)) != NULL && !sw_str_is(r->rest, l->path + strlen("/api/v1/")); i++) {}
    return l;
}

/* Whose rows have a place, or cases. Every other, also one that comes later, is the county's. */
static bool is_by_place(const struct sw_county_list *l)
{
    return l == &sw_list_owners || l == &sw_list_silences || l == &sw_list_phones;
}

static bool is_theirs(struct sw_request *r, const struct sw_json *row)
{
    bool is = sw_may(r, SW_CAN_DESK, "area", sw_json_text(row, "area"));

    for (const struct sw_json *c = sw_json_first(row, "cases"); c != NULL && !is; c = c->next)
        is = sw_may(r, SW_CAN_DESK, "case", c->text);
    return is;
}

/* As for programs, and `in_words`: what columns say of it. */
static void put_row(struct sw_request *r, const struct sw_county_list *l, const struct sw_json *row)
{
    sw_jw_object(&r->w);
    for (const struct sw_json *m = row->first; m != NULL; m = m->next) {
        sw_jw_key_str(&r->w, m->key);
        sw_jw_value(&r->w, m);
    }
    sw_jw_key(&r->w, "in_words");
    sw_jw_object(&r->w);
    for (const struct sw_column *c = l->column; c < l->column + l->n; c++) {
        struct sw_buf words = {0};

        if (c->formatter == NULL)
            continue;
        c->formatter(row, &words);
        sw_jw_member(&r->w, c->key, sw_buf_move(&words, &r->arena));
    }
    sw_jw_end(&r->w);
    sw_jw_end(&r->w);
}

static int put_list(struct sw_request *r)
{
    const struct sw_county_list *l = list_asked(r);
    int64_t skip = sw_number(sw_field(r, "skip"));
    int64_t n = 0;

    sw_jw_list(&r->w, "rows");
    for (const struct sw_json *row = sw_list_read(sw_engine_of(r), l, &r->arena)->first;
         row != NULL; row = row->next) {
        if (is_settled(l, row) || (is_by_place(l) && !is_theirs(r, row)))
            continue;
        if (n >= skip && n < skip + ROWS)
            put_row(r, l, row);
        n++;
    }
    sw_jw_end(&r->w);
    sw_jw_member_int(&r->w, "of", n);
    return 200;
}

int sw_get_list(struct sw_request *r)
{
    const struct sw_county_list *l = list_asked(r);

    if (l == NULL)
        return sw_say_nothing_there(r);
    if (!is_by_place(l) && (r->viewer.can & SW_CAN_SETTLE) == 0)
        return sw_say(r, 403, "这一页归县专班看。");
    sw_trace_look(r, sw_arena_printf(&r->arena, "list/%s", r->rest.p));
    return sw_in_child(r, put_list);
}

static int put_households(struct sw_request *r)
{
    sw_engine_find_households(sw_engine_of(r), sw_str_trim(sw_field(r, "search")), &r->w);
    return 200;
}

/* Searches the whole county for the household that a listed reply is about. */
int sw_get_households(struct sw_request *r)
{
    sw_trace_look(r, SW_STR("list/households"));
    return sw_in_child(r, put_households);
}

/* ---- whom a silence would hush ----------------------------------------------------------------
 */

static int put_hushed(struct sw_request *r)
{
    struct sw_buf text = {0};

    sw_engine_silence_preview(
        sw_engine_of(r),
        SW_OBJECT(r, {"rule", sw_field(r, "rule")}, {"area", sw_field(r, "area")},
                  {"level", sw_field(r, "level")}, {"until", sw_field(r, "until")}),
        &text);
    sw_jw_key(&r->w, "hushed");
    sw_jw_raw(&r->w, sw_buf_move(&text, &r->arena));
    return 200;
}

int sw_get_hushed(struct sw_request *r)
{
    if (!sw_may(r, SW_CAN_STEER, "area", sw_field(r, "area")))
        return sw_say_nothing_there(r);
    sw_trace_look(r, SW_STR("list/silences"));
    return sw_in_child(r, put_hushed);
}
