/* pending_event.c - lists the pending events in order of arrival. An event is pending while its
 * household or person is not registered, or while the county has not decided which person it is
 * about. */
#include "view/cells.h"
#include <shouwang/base/i18n.h>

#define ROW(COLUMN)                                                                                \
    COLUMN("handle", sw_cell_text(sw_str(handle)), "编号", "ID")                                   \
    COLUMN("arrived", sw_cell_utc(e, p->arrived), NULL)                                            \
    COLUMN("days", sw_cell_int(e->today - sw_zone_day(s->zone, p->arrived)), "天数", "DAYS",       \
           SW_FORMAT_NUMBER)                                                                       \
    COLUMN("subject", sw_cell_text(env.subject), "对象", "SUBJECT", .order = 1)                    \
    COLUMN("waits_for", sw_cell_text(missing), "等待", "WAITS FOR", .order = 1)                    \
    COLUMN("type", sw_cell_text(env.type), NULL)                                                   \
    COLUMN("label", sw_cell_text(st == NULL ? SW_STR("") : st->label), "事件", "EVENT",            \
           .formatter = format_event)                                                              \
    COLUMN("source", sw_cell_text(env.source), "来源", "FROM")                                     \
    COLUMN("id", sw_cell_text(env.id), NULL)                                                       \
    COLUMN("red", sw_cell_bool(p->task != 0), NULL)                                                \
    COLUMN("withdrawn", sw_cell_bool(p->withdrawn), NULL)                                          \
    COLUMN("refused", sw_cell_text(sw_str(p->refused == 0 ? "" : err.text)), NULL)                 \
    COLUMN("doubt", sw_cell_text(sw_str(doubt_of(e, p))), "状态", "STATE", .order = 1,             \
           .formatter = format_state)

static void format_event(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str label = sw_json_text(row, "label");

    sw_buf_str(out, label.n > 0 ? label : sw_json_text(row, "type"));
}

static void format_state(const struct sw_json *row, struct sw_buf *out)
{
    struct sw_str refused = sw_json_text(row, "refused");
    struct sw_str doubt = sw_json_text(row, "doubt");

    if (refused.n > 0)
        sw_buf_str(out, refused);
    else if (sw_json_is_true(row, "withdrawn"))
        sw_buf_cstr(out, _("withdrawn"));
    else if (sw_str_is(doubt, "declined"))
        sw_buf_cstr(out, _("declined"));
    else if (sw_json_is_true(row, "red"))
        sw_buf_cstr(out, _("serious"));
    else if (doubt.n > 0)
        sw_buf_cstr(out, _("see match list"));
}

static const struct sw_column columns[] = {ROW(SW_COLUMN)};

/* Returns a keyword, such as "differs", for why the person in a pending event could not be matched
 * with the register, or "declined" if the county has rejected the match. Returns an empty string if
 * the person is certain or simply not registered. */
static const char *doubt_of(const struct sw_engine *e, const struct sw_pending_event *p)
{
    static const char *const names[SW_DOUBTS] = {
        [SW_DOUBT_NONE] = "",         [SW_DOUBT_UNKNOWN] = "",    [SW_DOUBT_DIFFERS] = "differs",
        [SW_DOUBT_SHARED] = "shared", [SW_DOUBT_WRONG] = "wrong", [SW_DOUBT_UNNUMBERED] = "none",
    };
    const struct sw_match *m = p->identity == 0 ? NULL : sw_match_find(&e->registry, p->identity);

    return m != NULL && m->person == SW_NONE ? "declined" : names[p->doubt];
}

static void put_event(struct sw_engine *e, struct sw_jw *w, const struct sw_pending_event *p)
{
    const struct sw_schema *s = e->rules->schema;
    struct sw_str missing = {NULL, 0};
    char handle[SW_MATCH_SIZE];
    const struct sw_stream *st;
    struct sw_envelope env;
    struct sw_event ev;
    struct sw_err err;

    if (!sw_pending_read(e, p, &env))
        return;
    st = sw_schema_stream(s, env.type);
    if (sw_event_read(&e->arena, s, &e->registry, &env, p->arrived, &ev, &err) ==
            SW_REFUSED_UNKNOWN_SUBJECT &&
        ev.missing.n > 0)
        missing = sw_arena_printf(&e->arena, "%s/%.*s", ev.missing_kind, SW_STR_ARG(ev.missing));
    sw_match_id_format(sw_pending_number(e, p), handle);
    SW_PUT_ROW(w, columns, ROW);
}

static void put(struct sw_engine *e, struct sw_jw *w)
{
    for (uint32_t i = 0; i < sw_n_pending(e); i++) {
        put_event(e, w, sw_pending_get(e, i));
        sw_arena_reset(&e->arena);
    }
}

const struct sw_county_list sw_list_pending = {columns, SW_COUNTOF(columns), .put = put};

bool sw_engine_has_pending(const struct sw_engine *e, struct sw_str id)
{
    uint64_t number;

    if (!sw_match_id_parse(id, &number))
        return false;
    for (uint32_t i = 0; i < sw_n_pending(e); i++) {
        const struct sw_pending_event *p = sw_pending_get(e, i);

        if (sw_pending_number(e, p) == number || (number != 0 && p->identity == number))
            return true;
    }
    return false;
}
