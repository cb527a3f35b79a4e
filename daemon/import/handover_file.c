/* handover_file.c - converts a hand-over file into events. Its rows are the household, the members
 * and the events, in that order.
 *
 * The file is untrusted. It can only state facts and reports about one family, which the daemon
 * then finds in its register (../model/arrivals.c). */
#include "handover_file.h"
#include <shouwang/base/i18n.h>
#include <shouwang/base/pseudonym.h>
#include <shouwang/base/utf8.h>
#include <shouwang/model/cloudevent.h>
#include <shouwang/model/handover.h>
#include <shouwang/model/imported.h>

/* The pseudonyms of NUMBERS_MAX identity numbers fit into one attribute. */
enum { MEMBERS_MAX = 100, EVENTS_MAX = 20000, NUMBERS_MAX = 20, QUOTED_BYTES = 60 };

struct reader {
    const struct sw_reading *in;
    struct sw_arena arena;
    struct sw_json *file;
    sw_time exported;
    char import[SW_MATCH_SIZE];
    struct sw_buf family; /* the value of SW_FAMILY_KEY */
    struct sw_buf text, remarks;
    struct sw_jw w;
    uint32_t row;
};

static void emit(const struct reader *r, enum sw_packet_kind kind, uint32_t row, struct sw_str text)
{
    r->in->emit(r->in->ctx, (struct sw_packet){kind, row, text});
}

static struct sw_str detail(const struct sw_json *member, const char *key)
{
    return sw_json_text(sw_json_get(member, "data"), key);
}

/* ---- the whole file ----------------------------------------------------------------------- */

static bool is_row(const struct sw_json *row)
{
    const struct sw_json *data = sw_json_get(row, "data");

    return sw_match_id_parse(sw_json_text(row, "id"), &(uint64_t){0}) &&
           (data == NULL || (data->kind == SW_JOBJECT && data->count <= 2 * SW_FIELDS_MAX));
}

static bool has_rows(const struct sw_json *list, uint32_t most)
{
    if (list == NULL || list->kind != SW_JARRAY || list->count > most)
        return false;
    for (const struct sw_json *row = list->first; row != NULL; row = row->next) {
        if (!is_row(row))
            return false;
    }
    return true;
}

static bool open_file(struct reader *r, struct sw_str bytes)
{
    const sw_time received = sw_json_int(r->in->request, "received");
    char number[SW_IDNO_SIZE];
    uint32_t n = 0;

    if (sw_json_parse(&r->arena, bytes, &r->file, NULL) != SW_OK ||
        sw_json_int(r->file, SW_HANDOVER_FILE) != 1 || !is_row(r->file) ||
        !sw_rfc3339_parse(sw_json_text(r->file, "time"), &r->exported) || r->exported < 0 ||
        !has_rows(sw_json_get(r->file, "members"), MEMBERS_MAX) ||
        !has_rows(sw_json_get(r->file, "events"), EVENTS_MAX))
        return false;
    r->exported = r->exported < received ? r->exported : received;
    sw_import_id(r->in->bytes, r->import);
    sw_buf_str(&r->family, sw_json_text(r->file, "id"));
    for (const struct sw_json *m = sw_json_first(r->file, "members"); m != NULL; m = m->next) {
        if (!sw_json_is_true(m, "former") &&
            sw_idno_read(detail(m, "idno"), SW_DAY_NEVER, number) == SW_IDNO_GOOD &&
            n++ < NUMBERS_MAX)
            sw_buf_printf(&r->family, ",%s", number);
    }
    return true;
}

/* ---- events ------------------------------------------------------------------------------- */

/* Starts an event about a member or, if that is NULL, about the household. */
static void begin(struct reader *r, struct sw_str id, const char *source, struct sw_str type,
                  const struct sw_json *member)
{
    sw_buf_clear(&r->text);
    r->w = (struct sw_jw){.out = &r->text};
    sw_cloudevent_begin(&r->w, id, sw_str(source), type,
                        member == NULL ? SW_STR("household/arriving")
                                       : sw_arena_printf(&r->arena, "person/%.*s",
                                                         SW_STR_ARG(sw_json_text(member, "id"))));
    sw_jw_member(&r->w, SW_IMPORT_ID, sw_str(r->import));
    sw_jw_member_bool(&r->w, SW_BY_NAMES, true);
    sw_jw_member(&r->w, SW_FAMILY_KEY, sw_buf_view(&r->family));
    if (detail(member, "idno").n > 0)
        sw_jw_member(&r->w, SW_MEMBER_KEY, detail(member, "idno"));
    if (detail(member, "name").n > 0)
        sw_jw_member(&r->w, SW_NAME_KEY, detail(member, "name"));
}

static void end(struct reader *r)
{
    sw_cloudevent_end(&r->w);
    if (r->text.n > SW_EVENT_BYTES_MAX)
        emit(r, SW_PACKET_REFUSED, r->row, sw_str(_("this row is too long")));
    else
        emit(r, SW_PACKET_EVENT, r->row, sw_buf_view(&r->text));
}

/* Copies the values of a row that are valid for one of `n` fields, and remarks on the others,
 * because the two counties' schemas may differ. */
static void put_data(struct reader *r, const struct sw_json *row, const struct sw_field *fields,
                     uint32_t n)
{
    struct sw_value value;
    struct sw_err err;

    for (const struct sw_json *m = sw_json_first(row, "data"); m != NULL; m = m->next) {
        uint32_t i = 0;

        while (i < n && !sw_str_eq(fields[i].name, m->key))
            i++;
        if (i < n && fields[i].type != SW_FPERSON && fields[i].type != SW_FAREA &&
            sw_field_read(&r->arena, &fields[i], NULL, m, &value, &err) == SW_ACCEPTED) {
            sw_jw_key_str(&r->w, m->key);
            sw_jw_value(&r->w, m);
        } else if (r->remarks.n < SW_ATTRIBUTE_BYTES_MAX) {
            sw_buf_printf(&r->remarks, _("row %u: %.*s is not valid here, and is left out\n"),
                          r->row, SW_STR_ARG(sw_utf8_cut(m->key, QUOTED_BYTES)));
        }
    }
}

static void emit_household(struct reader *r)
{
    const struct sw_stream *facts = &r->in->schema->streams[SW_FACTS];
    const struct sw_str id =
        sw_arena_printf(&r->arena, "arrived %.*s", SW_STR_ARG(sw_json_text(r->file, "time")));

    r->row++;
    begin(r, id, SW_REGISTER_SOURCE, SW_STR("registry.household"), NULL);
    sw_cloudevent_time(&r->w, "time", r->exported, 0);
    sw_cloudevent_time(&r->w, SW_ARRIVED, r->exported, 0);
    sw_cloudevent_data(&r->w);
    sw_jw_member(&r->w, "area", sw_json_text(r->in->request, "village"));
    put_data(r, r->file, facts->fields, facts->n_fields);
    end(r);
}

static void emit_member(struct reader *r, const struct sw_json *member)
{
    const struct sw_schema *schema = r->in->schema;
    /* The household's size leaves out a former member only if it is the newer statement. */
    const sw_time earlier = sw_json_is_true(member, "former") ? 2 * SW_SECOND : 0;

    r->row++;
    begin(r, sw_json_text(member, "id"), SW_REGISTER_SOURCE, SW_STR("registry.person"), member);
    sw_cloudevent_time(&r->w, "time", r->exported - earlier, 0);
    sw_cloudevent_data(&r->w);
    sw_jw_member(&r->w, "household", SW_STR("arriving"));
    put_data(r, member, schema->person_fields + 1, schema->n_person_fields - 1);
    end(r);
}

static void emit_report(struct reader *r, const struct sw_json *row)
{
    const struct sw_str id = sw_json_text(row, "id"), type = sw_json_text(row, "type");
    const struct sw_stream *st = sw_schema_stream(r->in->schema, type);
    const bool is_reversed = sw_json_is_true(row, "reversed");

    r->row++;
    if (st == NULL || st->facts || st->of_engine || st->scope == SW_AREA) {
        emit(r, SW_PACKET_REFUSED, r->row,
             sw_arena_printf(&r->arena, _("%.*s is no report about a family in this county"),
                             SW_STR_ARG(sw_utf8_cut(type, QUOTED_BYTES))));
        return;
    }
    begin(r, is_reversed ? sw_arena_printf(&r->arena, "reversed %.*s", SW_STR_ARG(id)) : id,
          SW_HANDOVER_SOURCE, type,
          sw_json_find(sw_json_first(r->file, "members"), "id", sw_json_text(row, "member")));
    sw_jw_member(&r->w, "time", sw_json_text(row, "time"));
    if (sw_json_text(row, "recordedtime").n > 0)
        sw_jw_member(&r->w, "recordedtime", sw_json_text(row, "recordedtime"));
    if (is_reversed) {
        sw_jw_member(&r->w, "reverses", id);
    } else {
        sw_cloudevent_data(&r->w);
        put_data(r, row, st->fields, st->n_fields);
    }
    end(r);
}

static void emit_rows(struct reader *r)
{
    sw_buf_printf(&r->remarks, _("a family from %.*s; persons: %u, events and measures: %u\n"),
                  SW_STR_ARG(sw_utf8_cut(sw_json_text(r->file, "from"), QUOTED_BYTES)),
                  sw_json_get(r->file, "members")->count, sw_json_get(r->file, "events")->count);
    emit_household(r);
    for (const struct sw_json *m = sw_json_first(r->file, "members"); m != NULL; m = m->next)
        emit_member(r, m);
    for (const struct sw_json *m = sw_json_first(r->file, "events"); m != NULL; m = m->next)
        emit_report(r, m);
}

/* Lists the refused rows with their reasons. Only the other county can correct them. */
static void emit_refused(struct reader *r)
{
    struct sw_packet packet;

    for (struct sw_str rest = r->in->refused; sw_packet_take(&rest, &packet) == SW_OK;) {
        sw_packet_take_code(&packet);
        emit(r, SW_PACKET_REFUSED, packet.line, packet.text);
        emit(r, SW_PACKET_BYTES, 0,
             sw_arena_printf(&r->arena, "%u: %.*s\n", packet.line, SW_STR_ARG(packet.text)));
    }
}

static void emit_summary(struct reader *r)
{
    struct sw_jw w = {.out = &r->text};

    sw_buf_clear(&r->text);
    sw_jw_object(&w);
    sw_jw_member(&w, "import", sw_str(r->import));
    sw_jw_member(&w, "layout", SW_STR("外县移交"));
    sw_jw_flag(&w, "is_register", true);
    sw_jw_flag(&w, "is_handover", true);
    sw_jw_member(&w, "remarks", sw_buf_view(&r->remarks));
    sw_jw_end(&w);
    emit(r, SW_PACKET_SUMMARY, 0, sw_buf_view(&r->text));
}

bool sw_read_handover(const struct sw_reading *reading)
{
    struct reader r = {.in = reading};
    struct sw_str bytes = reading->bytes;

    sw_str_drop_front(&bytes, "\xef\xbb\xbf");
    if (!sw_str_has(sw_str_sub(bytes, 0, QUOTED_BYTES), "\"" SW_HANDOVER_FILE "\"") ||
        reading->schema == NULL || sw_json_text(reading->request, "feed").n > 0)
        return false;
    if (!open_file(&r, bytes)) {
        emit(&r, SW_PACKET_FAILURE, 0,
             sw_str(_("this hand-over file is damaged; ask the other county to export it again")));
    } else if (sw_json_text(reading->request, "village").n == 0) {
        emit(&r, SW_PACKET_FAILURE, SW_LACKS_VILLAGE,
             sw_str(_("this file hands over a family; name its new village with --village")));
    } else {
        (reading->refused.n > 0 ? emit_refused : emit_rows)(&r);
        emit_summary(&r);
    }
    sw_buf_free(&r.family);
    sw_buf_free(&r.text);
    sw_buf_free(&r.remarks);
    sw_arena_free(&r.arena);
    return true;
}
