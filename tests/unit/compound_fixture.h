/* compound_fixture.h - builds a compound file ([MS-CFB]) with one stream, as an .xls workbook is.
 */
#ifndef TESTS_COMPOUND_FIXTURE_H
#define TESTS_COMPOUND_FIXTURE_H

#include <shouwang/base/buf.h>

static inline void put_little_endian(struct sw_buf *to, uint32_t word)
{
    for (int i = 0; i < 4; i++)
        sw_buf_char(to, (char)(word >> 8 * i & 0xff));
}

static inline void fill_up_to(struct sw_buf *to, size_t size, char byte)
{
    while (to->n < size)
        sw_buf_char(to, byte);
}

/* Writes a file with the stream "Workbook" to the empty buffer `file`. The stream is cut off after
 * 60 000 bytes, and padded so that it is no short one. Sector 0 holds the links, and sector 1 the
 * directory. */
static inline void make_compound_file(struct sw_buf *file, struct sw_str stream)
{
    const uint32_t end = 0xfffffffe;
    uint32_t sectors;

    stream = sw_str_sub(stream, 0, 60000);
    sectors = (uint32_t)stream.n / 512 + 8;
    sw_buf_cstr(file, "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1");
    fill_up_to(file, 30, 0);
    put_little_endian(file, 9); /* a sector has 2^9 bytes */
    fill_up_to(file, 48, 0);
    put_little_endian(file, 1);
    fill_up_to(file, 76, '\xff');
    put_little_endian(file, 0);
    fill_up_to(file, 512, '\xff');
    for (uint32_t i = 0; i < 128; i++)
        put_little_endian(file, i >= 2 && i <= sectors ? i + 1 : end);
    fill_up_to(file, 1024 + 76, 0);
    put_little_endian(file, 1); /* the root's child */
    fill_up_to(file, 1024 + 128, 0);
    sw_buf_put(file, "W\0o\0r\0k\0b\0o\0o\0k\0\0", 18);
    fill_up_to(file, 1024 + 128 + 116, '\xff');
    put_little_endian(file, 2);
    put_little_endian(file, sectors * 512);
    fill_up_to(file, 1536, 0);
    sw_buf_str(file, stream);
    fill_up_to(file, 1536 + sectors * 512, 0);
}

#endif
