/* read_table.h - reads a file as the parser process does, and checks what office/tables/parser.h
 * promises.
 */
#ifndef TESTS_FUZZ_READ_TABLE_H
#define TESTS_FUZZ_READ_TABLE_H

#include "base/text/utf8.h"
#include "county.h"
#include "office/tables/parser.h"

/* What one reading has emitted so far. */
struct emitted {
    struct sw_buf refused; /* a packet for each row that the parser or the daemon would refuse */
    struct sw_buf table;   /* the table of refused rows */
    uint32_t refused_line; /* the line of the last of these packets */
    bool has_ended;
};

static void check_json(struct sw_str text)
{
    struct sw_arena arena = {0};
    struct sw_json *value;

    SW_ASSERT(sw_json_parse(&arena, text, &value, NULL) == SW_OK);
    sw_arena_free(&arena);
}

static void check_packet(void *ctx, struct sw_packet packet)
{
    struct emitted *e = ctx;

    SW_ASSERT(!e->has_ended && packet.text.n > 0);
    e->has_ended = packet.kind == SW_PACKET_SUMMARY || packet.kind == SW_PACKET_FAILURE;
    if (packet.kind == SW_PACKET_BYTES)
        sw_buf_str(&e->table, packet.text);
    else if (packet.kind == SW_PACKET_REFUSED || packet.kind == SW_PACKET_DOUBT ||
             packet.kind == SW_PACKET_FAILURE)
        SW_ASSERT(sw_utf8_check(packet.text) == packet.text.n);
    else
        check_json(packet.text);
    if (packet.kind == SW_PACKET_EVENT && packet.line != 0 &&
        read_event(packet.text) != SW_ACCEPTED)
        packet = (struct sw_packet){.kind = SW_PACKET_REFUSED,
                                    .line = packet.line,
                                    .text = SW_STR("\tbad_field\tself_paid: idno is wrong")};
    if (packet.kind == SW_PACKET_DOUBT)
        packet.kind = SW_PACKET_REFUSED; /* the daemon lists both alike */
    if (packet.kind == SW_PACKET_REFUSED && packet.line != e->refused_line) {
        sw_packet_put(&e->refused, packet);
        e->refused_line = packet.line;
    }
}

static void read_once(const struct sw_layouts *layouts, struct sw_str bytes, struct sw_str refused,
                      struct emitted *e)
{
    struct sw_arena arena = {0};
    struct sw_json *request;

    SW_ASSERT(sw_json_parse(&arena, SW_STR("{\"name\":\"a.xlsx\",\"received\":1795233600000000}"),
                            &request, NULL) == SW_OK);
    sw_read_table(&(struct sw_reading){.request = request,
                                       .bytes = bytes,
                                       .refused = refused,
                                       .schema = schema,
                                       .layouts = layouts,
                                       .emit = check_packet,
                                       .ctx = e});
    SW_ASSERT(e->has_ended);
    sw_arena_free(&arena);
}

/* Reads a file, then writes the table of its refused rows, and then reads that table. */
static void read_table(const struct sw_layouts *layouts, struct sw_str bytes)
{
    struct emitted e[3] = {0};

    read_once(layouts, bytes, SW_STR(""), &e[0]);
    if (e[0].refused.n > 0)
        read_once(layouts, bytes, sw_buf_view(&e[0].refused), &e[1]);
    if (e[1].table.n > 0)
        read_once(layouts, sw_buf_view(&e[1].table), SW_STR(""), &e[2]);
    for (size_t i = 0; i < SW_COUNTOF(e); i++) {
        sw_buf_free(&e[i].refused);
        sw_buf_free(&e[i].table);
    }
}

#endif
