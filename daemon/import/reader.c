/* reader.c - reads one file from start to end: recognises its table, and emits the events of its
 * rows and a summary. Every import goes through here, in the parser process. */
#include <shouwang/base/hash.h>
#include <shouwang/base/i18n.h>
#include <shouwang/base/mem.h>
#include <shouwang/import/parser.h>
#include <shouwang/import/register_table.h>
#include <shouwang/model/cloudevent.h>
#include <shouwang/model/event.h>
#include <shouwang/model/registry.h>
#include <stdlib.h>

struct reader {
    const struct sw_reading *in;
    struct sw_arena arena;
    /* the open table: either one with a layout, or one that is recognised by its file name */
    struct sw_table *table;
    struct sw_register_table *register_table;
    bool is_register;
    /* the id that marks the file's events, so that they can be retracted; may be empty */
    char import[SW_MATCH_SIZE];
    struct sw_buf remarks; /* lines for the report */
};

static void emit(const struct reader *r, enum sw_packet_kind kind, uint32_t line,
                 struct sw_str text)
{
    r->in->emit(r->in->ctx, (struct sw_packet){kind, line, text});
}

static bool is_backfill(const struct reader *r)
{
    return sw_json_int(r->in->request, "backfill") != 0;
}

/* ---- opening ------------------------------------------------------------------------------ */

static void describe_layout(struct reader *r)
{
    const struct sw_table_facts *facts = sw_table_facts(r->table);
    const char *separator = facts->separator == '\t'  ? _("tabs")
                            : facts->separator == ';' ? _("semicolons")
                                                      : _("commas");

    if (facts->sheet.n > 0)
        sw_buf_printf(&r->remarks, _("%.*s (%.*s), sheet %.*s, titles in line %u\n"),
                      SW_STR_ARG(facts->layout->name), SW_STR_ARG(facts->layout->stream->name),
                      SW_STR_ARG(facts->sheet), facts->header_line);
    else
        sw_buf_printf(&r->remarks, _("%.*s (%.*s), %s, %s, titles in line %u\n"),
                      SW_STR_ARG(facts->layout->name), SW_STR_ARG(facts->layout->stream->name),
                      facts->encoding, separator, facts->header_line);
    if (facts->is_other_unit)
        sw_buf_printf(&r->remarks,
                      _("amounts are read in the unit that the table names, not in that of %.*s\n"),
                      SW_STR_ARG(facts->layout->path));
    if (facts->unused.n > 0)
        sw_buf_printf(&r->remarks, _("columns not read: %.*s\n"), SW_STR_ARG(facts->unused));
}

/* Opens a table that is recognised by its file name, such as households.csv. Of these, only
 * events.csv can be retracted; the others are corrected by importing the right table. */
static bool open_register_table(struct reader *r, int kind, struct sw_err *err)
{
    sw_time as_of = sw_json_int(r->in->request, "as_of");
    sw_time received = sw_json_int(r->in->request, "received") / SW_SECOND * SW_SECOND;

    r->is_register = kind != SW_REGISTER_EVENTS;
    if (r->is_register)
        r->import[0] = '\0';
    r->register_table = sw_register_table_open(kind, r->in->schema, r->in->bytes,
                                               as_of != 0 ? as_of : received, is_backfill(r), err);
    if (r->register_table == NULL)
        return false;
    sw_register_table_describe(r->register_table, &r->remarks);
    sw_buf_char(&r->remarks, '\n');
    return true;
}

/* Opens the file as a table. Returns false after emitting the failure. */
static bool open_table(struct reader *r)
{
    const struct sw_reading *in = r->in;
    const char *name = sw_arena_str(&r->arena, sw_json_text(in->request, "name")).p;
    struct sw_str feed = sw_arena_str(&r->arena, sw_json_text(in->request, "feed"));
    int kind = feed.n > 0 ? SW_REGISTER_KINDS : sw_register_kind(name);
    struct sw_err err;

    sw_import_id(in->bytes, r->import);
    if (kind != SW_REGISTER_KINDS) {
        if (open_register_table(r, kind, &err))
            return true;
    } else if (in->layouts == NULL) {
        emit(r, SW_PACKET_FAILURE, 0, in->layout_errors);
        return false;
    } else if (sw_table_choose(&r->table, in->layouts, name, feed.n > 0 ? feed.p : NULL, in->bytes,
                               &err) == SW_OK) {
        if (sw_json_int(in->request, "as_of") != 0)
            sw_table_set_as_of(r->table, sw_json_int(in->request, "as_of"));
        describe_layout(r);
        return true;
    }
    emit(r, SW_PACKET_FAILURE, 0, sw_str(err.text));
    return false;
}

/* ---- rows --------------------------------------------------------------------------------- */

static struct sw_str with_import_id(const struct reader *r, struct sw_str event, struct sw_buf *out)
{
    return r->import[0] == '\0' ? event : sw_import_mark(event, r->import, out);
}

static enum sw_row next_row(struct reader *r, uint32_t *line, struct sw_buf *text)
{
    return r->table != NULL ? sw_table_next(r->table, line, text)
                            : sw_register_table_next(r->register_table, line, text);
}

static void emit_rows(struct reader *r)
{
    struct sw_buf text = {0};
    struct sw_buf marked = {0};
    enum sw_row row;
    uint32_t line;

    while ((row = next_row(r, &line, &text)) != SW_ROW_END) {
        if (text.n > SW_PACKET_MAX / 2)
            emit(r, SW_PACKET_REFUSED, line, sw_str(_("this row is too long")));
        else if (row == SW_ROW_EVENT)
            emit(r, SW_PACKET_EVENT, line, with_import_id(r, sw_buf_view(&text), &marked));
        else
            emit(r, SW_PACKET_REFUSED, line, sw_buf_view(&text));
    }
    sw_buf_free(&text);
    sw_buf_free(&marked);
}

/* Emits the rows that the request lists as refused, as a table for a clerk to correct. */
static void emit_refused_table(struct reader *r)
{
    SW_ROWS(struct sw_refused_row) rows = {0};
    struct sw_str rest = r->in->refused;
    struct sw_buf text = {0};
    struct sw_packet packet;

    while (sw_packet_take(&rest, &packet) == SW_OK)
        *SW_ADD(rows) = (struct sw_refused_row){packet.line, packet.text};
    if (r->table != NULL)
        sw_table_rejected(r->table, rows.at, rows.n, &text);
    else
        sw_register_table_rejected(r->register_table, rows.at, rows.n, &text);
    for (size_t at = 0; at < text.n; at += SW_PACKET_MAX)
        emit(r, SW_PACKET_BYTES, 0, sw_str_sub(sw_buf_view(&text), at, SW_PACKET_MAX));
    sw_buf_free(&text);
    free(rows.at);
}

/* ---- the summary -------------------------------------------------------------------------- */

/* Returns the event that marks the end of a department's delivery, or an empty text if the table is
 * not a whole delivery. The event's id is a hash of the file, so importing the same file again does
 * not count as another delivery. */
static struct sw_str closing_event(struct reader *r)
{
    const struct sw_table_facts *facts = sw_table_facts(r->table);
    const struct sw_stream *stream = facts->layout->stream;
    const struct sw_zone *zone = facts->layout->schema->zone;
    bool is_list = stream->replaces != SW_REPLACES_NONE;
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    if (!facts->layout->batch || facts->is_rest || is_backfill(r) || facts->rows == 0)
        return SW_STR("");
    if (is_list && !facts->one_list) {
        sw_buf_cstr(&r->remarks,
                    _("rows were stated at different times or are about different periods: they "
                      "are no whole list, and nobody is taken away by it\n"));
        return SW_STR("");
    }
    sw_buf_printf(
        &text, "batch-%016llx",
        (unsigned long long)sw_siphash((struct sw_hash_key){1, 2}, r->in->bytes.p, r->in->bytes.n));
    if (is_list)
        sw_buf_printf(&text, "-%lld", (long long)(facts->stated / SW_SECOND));
    sw_cloudevent_begin(
        &w, sw_buf_move(&text, &r->arena),
        sw_arena_printf(&r->arena, SW_TABLE_SOURCE "%.*s", SW_STR_ARG(stream->feed)),
        SW_STR(SW_BATCH_CLOSED), sw_arena_printf(&r->arena, "feed/%.*s", SW_STR_ARG(stream->feed)));
    /* The end of a full list has two dates: "time" is a day in the period that the list covers, and
     * "recordedtime" is when the list was drawn up. */
    if (is_list) {
        sw_cloudevent_time(&w, "time", facts->time, sw_zone_offset(zone, facts->time));
        sw_cloudevent_time(&w, "recordedtime", facts->stated, sw_zone_offset(zone, facts->stated));
    }
    sw_cloudevent_data(&w);
    sw_jw_member_int(&w, "rows", (int64_t)(facts->rows - facts->repeats));
    if (is_list)
        sw_jw_member(&w, "list", stream->name);
    sw_cloudevent_end(&w);
    return sw_buf_move(&text, &r->arena);
}

static void summarise_layout(struct reader *r, struct sw_jw *w)
{
    const struct sw_table_facts *facts = sw_table_facts(r->table);
    const struct sw_layout *l = facts->layout;
    struct sw_str closing = closing_event(r);
    struct sw_buf text = {0};

    sw_jw_member(w, "layout", l->name);
    sw_jw_member(w, "feed", l->stream->feed);
    sw_jw_member_int(w, "skipped", (int64_t)facts->skipped);
    for (size_t i = 0; i < l->n_keys; i++)
        sw_buf_printf(&text, "%s%.*s", i == 0 ? "" : "、",
                      SW_STR_ARG(l->column[l->key_column[i]].label));
    sw_jw_member(w, "key", sw_buf_view(&text));
    if (closing.n > 0) {
        sw_jw_key(w, "closing");
        sw_jw_raw(w, with_import_id(r, closing, &text));
    }
    sw_buf_free(&text);
}

static void emit_summary(struct reader *r)
{
    struct sw_buf text = {0};
    struct sw_jw w = {.out = &text};

    sw_jw_object(&w);
    sw_jw_member(&w, "import", sw_str(r->import));
    sw_jw_flag(&w, "is_register", r->is_register);
    if (r->table != NULL)
        summarise_layout(r, &w);
    sw_jw_member(&w, "remarks", sw_buf_view(&r->remarks));
    sw_jw_end(&w);
    emit(r, SW_PACKET_SUMMARY, 0, sw_buf_view(&text));
    sw_buf_free(&text);
}

void sw_read_table(const struct sw_reading *reading)
{
    struct reader r = {.in = reading};

    if (open_table(&r)) {
        if (reading->refused.n > 0)
            emit_refused_table(&r);
        else
            emit_rows(&r);
        emit_summary(&r);
    }
    sw_table_close(r.table);
    sw_register_table_close(r.register_table);
    sw_buf_free(&r.remarks);
    sw_arena_free(&r.arena);
}
