/* lists.c - the code shared by the engine's lists, such as those of silences and pending events. It
 * formats their cells and writes their rows as JSON. */
#include "view/cells.h"

void sw_members_put(struct sw_jw *w, const struct sw_column *column, const struct sw_cell *cell,
                    size_t n)
{
    for (size_t i = 0; i < n; i++) {
        if (cell[i].kind == SW_CELL_NULL)
            continue;
        sw_jw_key(w, column[i].key);
        if (cell[i].kind == SW_CELL_INT)
            sw_jw_int(w, cell[i].i);
        else if (cell[i].kind == SW_CELL_REAL)
            sw_jw_double(w, cell[i].d);
        else if (cell[i].kind == SW_CELL_TEXT)
            sw_jw_str(w, cell[i].s);
        else
            sw_jw_raw(w, cell[i].s);
    }
}

void sw_row_put(struct sw_jw *w, const struct sw_column *column, const struct sw_cell *cell,
                size_t n)
{
    sw_jw_object(w);
    sw_members_put(w, column, cell, n);
    sw_jw_end(w);
}

/* ---- values ------------------------------------------------------------------------------- */

static struct sw_cell time_cell(struct sw_engine *view, sw_time at, int32_t offset)
{
    char text[SW_RFC3339_SIZE];

    return sw_cell_text(sw_arena_str(&view->arena, sw_str(sw_rfc3339_format(at, offset, text))));
}

struct sw_cell sw_cell_time(struct sw_engine *view, sw_time at)
{
    return time_cell(view, at, sw_zone_offset(view->rules->schema->zone, at));
}

struct sw_cell sw_cell_utc(struct sw_engine *view, sw_time at)
{
    return time_cell(view, at, 0);
}

struct sw_cell sw_cell_day(struct sw_engine *view, sw_day day)
{
    char text[SW_DATE_SIZE];

    return sw_cell_text(sw_arena_str(&view->arena, sw_str(sw_date_format(day, text))));
}

struct sw_cell sw_cell_name(const struct sw_intern *names, uint32_t i)
{
    return sw_cell_text(i == SW_NONE ? SW_STR("") : sw_intern_text(names, i));
}

struct sw_cell sw_cell_made(struct sw_engine *view, struct sw_buf *json)
{
    return sw_cell_json(sw_buf_move(json, &view->arena));
}

/* ---- county lists ------------------------------------------------------------------------- */

void sw_list_put(const struct sw_engine *e, const struct sw_county_list *l, struct sw_jw *w)
{
    struct sw_engine *view = sw_view_open(e, e->rules, e->today);

    sw_jw_array(w);
    l->put(view, w);
    sw_jw_end(w);
    sw_view_close(view);
}

struct sw_json *sw_list_read(const struct sw_engine *e, const struct sw_county_list *l,
                             struct sw_arena *arena)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};
    struct sw_json *list = NULL;
    struct sw_err err;

    sw_list_put(e, l, &w);
    if (sw_json_parse(arena, sw_arena_str(arena, sw_buf_view(&text)), &list, &err) != SW_OK)
        /* Return an empty value if the list's own JSON cannot be parsed. That can happen only if a
         * text in the list is not valid UTF-8. */
        list = SW_ARENA_ARRAY(arena, struct sw_json, 1);
    sw_buf_free(&text);
    return list;
}
