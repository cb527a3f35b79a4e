/* whole_rows.c - lets all events of a register or staff row through, or none. */
#include "office/feeds/whole_rows.h"
#include "core/model/events/imported.h"
#include "office/tables/tables.h"
#include <stdlib.h>

struct sw_str sw_first_row(struct sw_str packets, bool are_last)
{
    struct sw_str rest = packets;
    struct sw_packet first, next;
    size_t length;

    if (sw_packet_take(&rest, &first) != SW_OK)
        return SW_STR("");
    do {
        length = packets.n - rest.n;
        if (first.line != 0 && sw_packet_take(&rest, &next) != SW_OK)
            return sw_str_sub(packets, 0, are_last ? length : 0);
    } while (first.line != 0 && next.line == first.line);
    return sw_str_sub(packets, 0, length);
}

/* Checks whether a text is an entry that a layout has made of a register or staff row. */
static bool is_entry_text(struct sw_str event)
{
    return sw_str_has(event, "\"type\":\"registry.") &&
           sw_str_has(event, "\"" SW_BY_NAMES "\":true");
}

static bool is_entry(struct sw_packet packet)
{
    return packet.kind == SW_PACKET_EVENT && packet.line != 0 && is_entry_text(packet.text);
}

enum sw_refusal sw_try_entry(struct sw_service *service, struct sw_row_trial *trial,
                             struct sw_packet event, struct sw_str author, struct sw_arena *arena,
                             struct sw_err *err)
{
    const struct sw_offer row = {.kind = SW_IN_EVENT,
                                 .body = event.text,
                                 .is_row = true,
                                 .memo = event.memo,
                                 .author = author};
    struct sw_envelope env;
    enum sw_refusal why;

    if (!is_entry_text(event.text))
        return SW_ACCEPTED;
    why = sw_service_event_of(service, &row, arena, &env, err);
    return why == SW_ACCEPTED ? sw_register_try(sw_service_engine(service), trial, env, arena, err)
                              : why;
}

static const struct sw_json *tree_of(struct sw_str event, struct sw_arena *arena)
{
    struct sw_json *tree;

    return sw_json_parse(arena, event, &tree, NULL) == SW_OK ? tree : NULL;
}

/* ---- the events of refused rows ----------------------------------------------------------- */

/* Stores or, if `keeps` is false, forgets the entries among `packets` under their subjects. */
static void set_withheld(struct sw_whole_rows *w, struct sw_str packets, bool keeps,
                         struct sw_arena *scratch)
{
    struct sw_packet packet;

    while (sw_packet_take(&packets, &packet) == SW_OK) {
        const struct sw_str subject = sw_json_text(tree_of(packet.text, scratch), "subject");
        uint32_t i;

        if (!is_entry(packet))
            continue;
        i = keeps ? sw_intern_add(&w->subjects, subject) : sw_intern_find(&w->subjects, subject);
        if (i == w->withheld.n)
            (void)SW_ADD(w->withheld);
        if (i != SW_NONE)
            w->withheld.at[i] = keeps ? sw_arena_str(&w->arena, packet.text) : SW_STR("");
    }
}

/* Returns the withheld event about an entry, or an empty text. */
static struct sw_str withheld(const struct sw_whole_rows *w, const char *kind, struct sw_str id,
                              struct sw_arena *scratch)
{
    const uint32_t i =
        sw_intern_find(&w->subjects, sw_arena_printf(scratch, "%s/%.*s", kind, SW_STR_ARG(id)));

    return i == SW_NONE ? SW_STR("") : w->withheld.at[i];
}

/* Appends an event to the row, unless it is empty or the row has it already. */
static void put_once(struct sw_whole_rows *w, struct sw_packet event)
{
    if (event.text.n > 0 && !sw_text_has(sw_buf_view(&w->buffer), event.text))
        sw_packet_put(&w->buffer, event);
}

/* Appends a withheld event likewise. */
static void put_withheld(struct sw_whole_rows *w, uint32_t line, struct sw_str event)
{
    put_once(w, (struct sw_packet){.kind = SW_PACKET_EVENT, .line = line, .text = event});
}

/* Appends the withheld places along a path of names, from the county down. */
static void put_places(struct sw_whole_rows *w, uint32_t line, struct sw_str path,
                       struct sw_arena *scratch)
{
    for (size_t n = 1; n <= path.n; n++) {
        if (n == path.n || path.p[n] == '/')
            put_withheld(w, line, withheld(w, "area", sw_str_sub(path, 0, n), scratch));
    }
}

/* Appends an entry to the row, after the withheld ones that it names. */
static void put_entry(struct sw_whole_rows *w, struct sw_packet entry, struct sw_arena *scratch)
{
    const struct sw_json *event = tree_of(entry.text, scratch);
    const struct sw_json *data = sw_json_get(event, "data");
    const struct sw_str household =
        withheld(w, "household", sw_json_text(data, "household"), scratch);
    struct sw_str place = sw_json_text(event, "subject");

    if (!sw_str_drop_front(&place, "area/"))
        place = sw_json_text(
            household.n > 0 ? sw_json_get(tree_of(household, scratch), "data") : data, "area");
    put_places(w, entry.line, place, scratch);
    put_withheld(w, entry.line, household);
    put_withheld(w, entry.line, withheld(w, "cadre", sw_json_text(data, "cadre"), scratch));
    put_withheld(w, entry.line, withheld(w, "cadre", sw_json_text(data, "leader"), scratch));
    put_once(w, entry);
}

/* Completes the row with the withheld events that it needs. Its own events replace them. */
static void complete(struct sw_whole_rows *w, struct sw_arena *scratch)
{
    struct sw_str rest = w->packets;
    struct sw_packet packet;

    set_withheld(w, rest, false, scratch);
    sw_buf_clear(&w->buffer);
    while (sw_packet_take(&rest, &packet) == SW_OK) {
        if (is_entry(packet))
            put_entry(w, packet, scratch);
        else
            sw_packet_put(&w->buffer, packet);
    }
    w->packets = sw_buf_view(&w->buffer);
    set_withheld(w, w->packets, false, scratch);
}

/* ---- a row -------------------------------------------------------------------------------- */

/* Returns the bytes of the packet for which the row is refused, or an empty text. The parser's own
 * refusal comes first, because it names the column. */
static struct sw_str find_refused(struct sw_whole_rows *w, struct sw_service *service,
                                  struct sw_str author, struct sw_arena *scratch)
{
    struct sw_row_trial trial = {0};
    struct sw_str rest, from = w->packets;
    struct sw_packet packet;
    size_t n = 0;

    for (rest = from; sw_packet_take(&rest, &packet) == SW_OK; from = rest, n++) {
        if (packet.kind == SW_PACKET_REFUSED)
            return sw_str_sub(from, 0, from.n - rest.n);
    }
    for (rest = w->packets; n > 1 && rest.n > 0 && w->why == SW_ACCEPTED;) {
        from = rest;
        sw_packet_take(&rest, &packet);
        w->why = sw_try_entry(service, &trial, packet, author, scratch, &w->err);
    }
    sw_intern_free(&trial.added);
    return w->why == SW_ACCEPTED ? SW_STR("") : sw_str_sub(from, 0, from.n - rest.n);
}

static bool has_entry(struct sw_str packets)
{
    struct sw_packet packet;

    while (sw_packet_take(&packets, &packet) == SW_OK) {
        if (is_entry(packet))
            return true;
    }
    return false;
}

void sw_whole_rows_take(struct sw_whole_rows *w, struct sw_service *service, struct sw_str row,
                        struct sw_str author, struct sw_arena *scratch)
{
    struct sw_str refused;

    w->packets = row;
    w->why = SW_ACCEPTED;
    if (!has_entry(row))
        return;
    if (w->withheld.n > 0)
        complete(w, scratch);
    refused = find_refused(w, service, author, scratch);
    if (refused.n == 0)
        return;
    set_withheld(w, w->packets, true, scratch);
    w->packets = refused;
}

void sw_whole_rows_free(struct sw_whole_rows *w)
{
    sw_buf_free(&w->buffer);
    sw_arena_free(&w->arena);
    sw_intern_free(&w->subjects);
    free(w->withheld.at);
}
