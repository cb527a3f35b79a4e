/* row_change.c - writes and reads a change's position, with the letters a to p as hexadecimal
 * digits. The form is in the log, and must not change. */
#include "core/model/events/row_change.h"

static char *put_letters(char *out, uint64_t value, size_t bytes)
{
    for (size_t i = 2 * bytes; i-- > 0;)
        *out++ = (char)('a' + (value >> 4 * i & 15));
    return out;
}

static uint64_t take_letters(const char **text, size_t bytes)
{
    uint64_t value = 0;

    for (size_t i = 0; i < 2 * bytes; i++)
        value = value << 4 | (uint64_t)(*(*text)++ - 'a');
    return value;
}

void sw_position_format(const struct sw_position *p, char out[SW_POSITION_SIZE])
{
    out = put_letters(out, (uint64_t)p->time, sizeof(p->time));
    out = put_letters(out, p->log, sizeof(p->log));
    out = put_letters(out, p->step, sizeof(p->step));
    out = put_letters(out, p->label, sizeof(p->label));
    out = put_letters(out, p->before, sizeof(p->before));
    out = put_letters(out, p->after, sizeof(p->after));
    *out = '\0';
}

bool sw_position_parse(struct sw_str text, struct sw_position *out)
{
    if (text.n != SW_POSITION_SIZE - 1)
        return false;
    for (size_t i = 0; i < text.n; i++) {
        if (text.p[i] < 'a' || text.p[i] > 'p')
            return false;
    }
    out->time = (sw_time)take_letters(&text.p, sizeof(out->time));
    out->log = take_letters(&text.p, sizeof(out->log));
    out->step = (uint32_t)take_letters(&text.p, sizeof(out->step));
    out->label = (uint32_t)take_letters(&text.p, sizeof(out->label));
    out->before = (uint32_t)take_letters(&text.p, sizeof(out->before));
    out->after = (uint32_t)take_letters(&text.p, sizeof(out->after));
    return true;
}
