/* row.c - packs the cells of a database row.
 *
 * A cell is one byte with its kind and a width, and then a number of that many bytes, the lowest
 * first. The number is the cell's value, or the length of the string that follows it. */
#include <shouwang/base/row.h>

static bool is_string(enum sw_cell_kind kind)
{
    return kind == SW_CELL_TEXT || kind == SW_CELL_BYTES;
}

static uint64_t number_of(const struct sw_cell *c)
{
    if (c->kind == SW_CELL_NULL)
        return 0;
    return is_string(c->kind) ? c->s.n : (uint64_t)c->i; /* for a real, `i` has its bits */
}

static unsigned int width_of(uint64_t number)
{
    return number == 0 ? 0 : 8 - (unsigned int)__builtin_clzll(number) / 8;
}

const struct sw_packed_row *sw_row_pack(struct sw_arena *arena, const struct sw_cell *cell,
                                        size_t n)
{
    size_t size = 0;
    unsigned char *p;
    void *row;

    for (const struct sw_cell *c = cell; c < cell + n; c++)
        size += 1 + width_of(number_of(c)) + (is_string(c->kind) ? c->s.n + 1 : 0);
    p = row = sw_arena_alloc(arena, size);
    for (const struct sw_cell *c = cell; c < cell + n; c++) {
        uint64_t number = number_of(c);

        *p++ = (unsigned char)(c->kind << 4 | width_of(number));
        for (; number != 0; number >>= 8)
            *p++ = (unsigned char)number;
        if (!is_string(c->kind))
            continue;
        if (c->s.n > 0)
            memcpy(p, c->s.p, c->s.n);
        p += c->s.n;
        *p++ = '\0';
    }
    return row;
}

void sw_row_unpack(const struct sw_packed_row *row, struct sw_cell *cell, size_t n)
{
    const unsigned char *p = (const void *)row;

    for (struct sw_cell *c = cell; c < cell + n; c++) {
        unsigned int width = *p & 15;
        uint64_t number = 0;

        *c = (struct sw_cell){.kind = *p++ >> 4};
        for (unsigned int i = 0; i < width; i++)
            number |= (uint64_t)*p++ << 8 * i;
        if (is_string(c->kind)) {
            c->s = (struct sw_str){(const char *)p, number};
            p += number + 1;
        } else {
            c->i = (int64_t)number;
        }
    }
}
