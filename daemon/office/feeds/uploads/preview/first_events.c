/* first_events.c - shows the first events that a trial's rows have become, each with its family. */
#include "core/engine/state/state.h"
#include "core/model/events/imported.h"
#include "core/model/events/row_change.h"
#include "office/feeds/uploads/uploads_internal.h"
#include <fcntl.h>
#include <shouwang/model/event.h>

enum { EVENTS_SHOWN = 20 };

static void put_values(struct sw_jw *w, const struct sw_json *data)
{
    for (const struct sw_json *m = data == NULL ? NULL : data->first; m != NULL; m = m->next) {
        sw_jw_key_str(w, m->key);
        sw_jw_str(w, m->kind == SW_JTRUE    ? SW_STR("true")
                     : m->kind == SW_JFALSE ? SW_STR("false")
                                            : m->text);
    }
}

#define EVENT(FIELD, FIELD_IF)                                                                     \
    FIELD("line", INTEGER, SW_LINE_ROW(packet.line),                                               \
          .description = "The row's line, or the message's number; 0 for a voided row.")           \
    FIELD("type", TEXT, env.type, NULL)                                                            \
    FIELD("subject", TEXT, env.subject, NULL)                                                      \
    FIELD_IF(has_family, "household", HOUSEHOLD, event.subject, NULL)                              \
    FIELD_IF(env.has_time, "at", INSTANT, env.time, NULL)                                          \
    FIELD("is_retraction", BOOLEAN,                                                                \
          env.reverses.n > 0 || sw_str_is(env.type, SW_ROW_CHANGED) ||                             \
              sw_json_get(env.whole, SW_ROW_VOID) != NULL,                                         \
          NULL)                                                                                    \
    FIELD("values", MAP(TEXT), put_values(out->w, env.data), .description = "Money is in yuan.")

const struct sw_result_type sw_tried_event_type = {"TriedEvent", SW_FIELDS(EVENT)};

/* Writes the event of a packet, with pseudonyms. Returns false if it has no valid one. */
static bool put_event(const struct sw_result *out, struct sw_uploads *all, struct sw_packet packet)
{
    struct sw_arena *arena = &all->current->arena;
    struct sw_envelope env;
    struct sw_event event;
    struct sw_input input;
    struct sw_err err;
    bool has_family;

    if (packet.kind != SW_PACKET_EVENT)
        return false;
    input = sw_service_input_of(all->service, packet.text, all->current->author, arena);
    if (sw_envelope_read(arena, input.body, &env, &err) != SW_ACCEPTED ||
        (packet.line == 0 && sw_json_get(env.whole, SW_ROW_VOID) == NULL))
        return false;
    has_family =
        sw_event_read(arena, sw_ruleset_schema(out->rules), sw_engine_registry(out->engine), &env,
                      sw_service_now(all->service), &event, &err) == SW_ACCEPTED &&
        !event.is_area;
    SW_PUT_OBJECT(out, EVENT);
    return true;
}

void sw_first_events_put(struct sw_uploads *all, struct sw_jw *w)
{
    const struct sw_engine *e = sw_service_engine(all->service);
    struct sw_engine *view = sw_view_open(e, e->rules, e->today);
    const struct sw_result out = {w, e->rules, view, NULL};
    struct sw_sealed_file rows;
    struct sw_buf piece = {0};
    size_t n = 0;

    if (sw_sealed_open(&rows, all, all->current->id, SW_PART_ROWS, O_RDONLY, NULL) == SW_OK) {
        for (; n < EVENTS_SHOWN && sw_sealed_read(&rows, &piece, NULL) == SW_OK; piece.n = 0) {
            struct sw_str rest = sw_buf_view(&piece);
            struct sw_packet packet;

            while (n < EVENTS_SHOWN && sw_packet_take(&rest, &packet) == SW_OK)
                n += put_event(&out, all, packet);
        }
    }
    sw_sealed_close(&rows);
    sw_buf_free(&piece);
    sw_view_close(view);
}
