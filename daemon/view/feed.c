/* feed.c - lists the feeds with their latest input, their latest batch and their current
 * problems. */
#include "view/cells.h"
#include <shouwang/base/i18n.h>

/* Counts the subject's hits that are held back because a feed which could disprove them has gone
 * silent. Each is added to `held` at the index of that feed. */
static void count_held(struct sw_engine *e, uint32_t subject, uint64_t *held)
{
    const struct sw_subject *st = sw_subject_of(e, subject);

    for (uint32_t i = 0; i < st->n_hits; i++) {
        const struct sw_hit *h = &st->hits[i];
        uint32_t feed;

        if (h->state != HIT_HELD)
            continue;
        feed = sw_rule_held_by(e, subject, &e->rules->rule[h->rule]);
        if (feed != SW_NONE)
            held[feed]++;
    }
}

#define ROW(COLUMN)                                                                                \
    COLUMN("name", sw_cell_text(f->name), "部门", "FEED")                                          \
    COLUMN("period_days", sw_cell_int(f->period), "周期(天)", "PERIOD", SW_FORMAT_NUMBER)          \
    COLUMN("heard",                                                                                \
           SW_CELL_IF(sw_feed_last_heard(e, i) > 0, sw_cell_day(e, sw_feed_last_heard(e, i))),     \
           "最近消息", "HEARD", .none = "-")                                                       \
    COLUMN("stale", sw_cell_bool(sw_feed_is_stale(e, i)), NULL)                                    \
    COLUMN("held", sw_cell_int((int64_t)held[i]), "扣住", "HELD", SW_FORMAT_NUMBER, .order = 1)    \
    COLUMN("batch", sw_cell_bool(f->batch), NULL)                                                  \
    COLUMN("closed", SW_CELL_IF(b->day > 0, sw_cell_day(e, b->day)), "最近一批", "LAST BATCH",     \
           .none = "-")                                                                            \
    COLUMN("rows_declared", SW_CELL_IF(b->day > 0, sw_cell_int(b->declared)), NULL)                \
    COLUMN("rows_arrived", SW_CELL_IF(b->day > 0, sw_cell_int(b->rows)), "到/应到", "ROWS",        \
           SW_FORMAT_NUMBER, .formatter = format_rows)                                             \
    COLUMN("rows_since", sw_cell_int(watch->rows), "其后", "SINCE", SW_FORMAT_NUMBER)              \
    COLUMN("send_again_from_us", SW_CELL_IF(again != 0, sw_cell_int(again)), "补报起点",           \
           "SEND AGAIN FROM", SW_FORMAT_CLOCK, .order = 2, .is_rare = true, .none = "-")           \
    COLUMN("troubles", troubles(e, i), "状态", "STATE", .order = 1, .formatter = format_state)

/* Formats the latest batch as "990/1000": the rows that arrived and the rows that it declared. */
static void format_rows(const struct sw_json *row, struct sw_buf *out)
{
    if (sw_json_get(row, "rows_declared") != NULL)
        sw_buf_printf(out, "%.*s/%.*s", SW_STR_ARG(sw_json_word(row, "rows_arrived")),
                      SW_STR_ARG(sw_json_word(row, "rows_declared")));
    else
        sw_buf_char(out, '-');
}

static void format_state(const struct sw_json *row, struct sw_buf *out)
{
    const struct sw_json *trouble = sw_json_first(row, "troubles");

    if (trouble == NULL)
        sw_buf_cstr(out, sw_json_is_true(row, "stale") ? _("stale") : _("good"));
    for (; trouble != NULL; trouble = trouble->next)
        sw_buf_printf(out, "%s%.*s", out->n == 0 ? "" : "；",
                      SW_STR_ARG(sw_json_text(trouble, "text")));
}

static const struct sw_column columns[] = {ROW(SW_COLUMN)};

/* Returns a feed's problems as a JSON array of
 * {"trouble":"short","since":"2026-03-05","text":"…"}. */
static struct sw_cell troubles(struct sw_engine *e, uint32_t feed)
{
    const sw_day *since = sw_feed_get(e, feed)->trouble;
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};
    char day[SW_DATE_SIZE];

    sw_jw_array(&w);
    for (enum sw_feed_trouble t = 0; t < SW_FEED_TROUBLES; t++) {
        if (since[t] == 0)
            continue;
        sw_jw_object(&w);
        sw_jw_member(&w, "trouble", sw_str(sw_feed_trouble_name(t)));
        sw_jw_member(&w, "since", sw_str(sw_date_format(since[t], day)));
        sw_jw_member(&w, "text", sw_feed_trouble_text(e, feed, t, &e->arena));
        sw_jw_end(&w);
    }
    sw_jw_end(&w);
    return sw_cell_made(e, &out);
}

/* Writes a row for each feed that declares a reporting period, has closed a batch, must resend
 * events after a restore, or has too many rejected events. */
static void put(struct sw_engine *e, struct sw_jw *w)
{
    const struct sw_schema *s = e->rules->schema;
    uint64_t *held = SW_ARENA_ARRAY(&e->arena, uint64_t, s->n_feeds + 1);

    for (uint32_t h = 0; h < sw_household_count(e); h++)
        count_held(e, h, held);
    for (uint32_t a = 0; a < sw_area_count(e); a++)
        count_held(e, AREA_BIT | a, held);
    for (uint32_t i = 0; i < s->n_feeds; i++) {
        const struct sw_feed *f = &s->feeds[i];
        const struct sw_feed_watch *watch = sw_feed_get(e, i);
        const struct sw_batch *b =
            &watch->batch[(watch->n + BATCH_RING_SIZE - 1) % BATCH_RING_SIZE];
        sw_time again = sw_restore_is_recent(e, e->now) ? watch->again : 0;

        if (f->period > 0 || watch->n > 0 || again != 0 || watch->trouble[SW_FEED_REFUSED] != 0)
            SW_PUT_ROW(w, columns, ROW);
    }
}

const struct sw_county_list sw_list_feeds = {columns, SW_COUNTOF(columns), .put = put};
