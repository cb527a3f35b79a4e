/* row_change.c - writes, reads and compares the positions of changes. Their text has the letters a
 * to p as hexadecimal digits. That form is in the log, and must not change. */
#include "core/model/events/row_change.h"

#define COMPARE(a, b) (((a) > (b)) - ((a) < (b)))

/* How long a transaction may have been open when a snapshot passed over its row. */
constexpr sw_time OPEN_TRANSACTION = 3600 * SW_SECOND;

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

/* ---- comparing ---------------------------------------------------------------------------- */

/* Returns a negative number if `a` precedes `b` in the log, and 0 if that is not known. */
static int compare_places(const struct sw_position *a, const struct sw_position *b)
{
    if (a->log == 0 || b->log == 0)
        return 0;
    return a->log != b->log ? COMPARE(a->log, b->log) : COMPARE(a->step, b->step);
}

static int compare_times(const struct sw_position *a, const struct sw_position *b)
{
    return a->time == 0 || b->time == 0 ? 0 : COMPARE(a->time, b->time);
}

bool sw_position_repeats(const struct sw_position *a, const struct sw_position *b)
{
    return a->time == b->time && a->log == b->log && a->step == b->step && a->before == b->before &&
           a->after == b->after;
}

bool sw_position_may_recur(const struct sw_position *next, const struct sw_position *last)
{
    if (next->log != 0 || compare_times(next, last) != 0 || next->after == last->after)
        return false;
    return next->before == last->after ||
           (next->before == SW_IMAGE_UNKNOWN && last->after != SW_IMAGE_ABSENT);
}

/* Neither measure of order is enough alone: a database's log begins again after a fail-over, and
 * MySQL dates a change by the start of its statement. So a change counts unless one measure calls
 * it older and none calls it newer. */
bool sw_position_follows(const struct sw_position *next, const struct sw_position *last,
                         bool has_existed)
{
    const int by_place = compare_places(next, last);
    const int by_time = compare_times(next, last);
    const bool continues = next->before == last->after && next->before != SW_IMAGE_UNKNOWN &&
                           (next->before != SW_IMAGE_ABSENT || has_existed);

    /* A snapshot is dated by the start of its scan, and does not see what is not yet committed. */
    if (last->label == SW_LABEL_SNAPSHOT && next->label != SW_LABEL_SNAPSHOT &&
        next->before != SW_IMAGE_ABSENT && last->time - next->time < OPEN_TRANSACTION)
        return true;
    return by_place != 0 ? by_place > 0 || by_time > 0 : by_time >= 0 || continues;
}
