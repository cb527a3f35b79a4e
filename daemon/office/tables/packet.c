/* packet.c - the packets between the daemon and the parser process: a header, then the text and the
 * memo. Both ends are the same program, so the header is in the machine's byte order. */
#include "office/tables/parser.h"

struct header {
    uint32_t kind, line, size, memo_size;
};

void sw_packet_put(struct sw_buf *out, struct sw_packet packet)
{
    const struct header h = {packet.kind, packet.line, (uint32_t)packet.text.n,
                             (uint32_t)packet.memo.n};

    sw_buf_put(out, &h, sizeof(h));
    sw_buf_str(out, packet.text);
    sw_buf_str(out, packet.memo);
}

enum sw_code sw_packet_take(struct sw_str *rest, struct sw_packet *out)
{
    struct header h;

    if (rest->n < sizeof(h))
        return SW_ENOTFOUND;
    memcpy(&h, rest->p, sizeof(h));
    if (h.kind > SW_PACKET_DOUBT || h.size > SW_PACKET_MAX || h.memo_size > SW_PACKET_MAX)
        return SW_EINVALID;
    if (rest->n - sizeof(h) < h.size + h.memo_size)
        return SW_ENOTFOUND;
    *out = (struct sw_packet){(enum sw_packet_kind)h.kind,
                              h.line,
                              {rest->p + sizeof(h), h.size},
                              {rest->p + sizeof(h) + h.size, h.memo_size}};
    *rest = sw_str_sub(*rest, sizeof(h) + h.size + h.memo_size, rest->n);
    return SW_OK;
}
