/* zip_fixture.h - builds uncompressed ZIP archives, and a workbook around given rows. */
#ifndef TESTS_UNIT_ZIP_FIXTURE_H
#define TESTS_UNIT_ZIP_FIXTURE_H

#include <shouwang/base/buf.h>

/* A zeroed struct is an empty archive. After end_archive(), `files` is the whole archive. */
struct archive {
    struct sw_buf files, list;
    unsigned int n;
};

static inline void put_number(struct sw_buf *out, size_t v, size_t bytes)
{
    for (size_t i = 0; i < bytes; i++, v >>= 8)
        sw_buf_char(out, (char)(v & 0xff));
}

/* Returns the CRC-32 that ZIP stores for each file. */
static inline uint32_t crc_of(struct sw_str text)
{
    uint32_t crc = UINT32_MAX;

    for (size_t i = 0; i < text.n; i++) {
        crc ^= (unsigned char)text.p[i];
        for (int bit = 0; bit < 8; bit++)
            crc = crc >> 1 ^ ((crc & 1) != 0 ? 0xedb88320U : 0);
    }
    return ~crc;
}

static inline void put_file(struct archive *a, const char *name, struct sw_str text)
{
    size_t at = a->files.n;
    uint32_t crc = crc_of(text);

    sw_buf_put(&a->files, "PK\3\4\24\0\0\0\0\0\0\0\0\0", 14);
    put_number(&a->files, crc, 4);
    put_number(&a->files, text.n, 4);
    put_number(&a->files, text.n, 4);
    put_number(&a->files, strlen(name), 4);
    sw_buf_cstr(&a->files, name);
    sw_buf_str(&a->files, text);
    sw_buf_put(&a->list, "PK\1\2\24\0\24\0\0\0\0\0\0\0\0\0", 16);
    put_number(&a->list, crc, 4);
    put_number(&a->list, text.n, 4);
    put_number(&a->list, text.n, 4);
    put_number(&a->list, strlen(name), 14);
    put_number(&a->list, at, 4);
    sw_buf_cstr(&a->list, name);
    a->n++;
}

static inline void end_archive(struct archive *a)
{
    size_t at = a->files.n;

    sw_buf_str(&a->files, sw_buf_view(&a->list));
    sw_buf_put(&a->files, "PK\5\6\0\0\0\0", 8);
    put_number(&a->files, a->n, 2);
    put_number(&a->files, a->n, 2);
    put_number(&a->files, a->list.n, 4);
    put_number(&a->files, at, 4);
    put_number(&a->files, 0, 2);
    sw_buf_free(&a->list);
}

/* Builds a workbook with one sheet from the XML of its parts. The caller frees a->files. */
static inline void make_workbook(struct archive *a, struct sw_str sheet, struct sw_str texts,
                                 struct sw_str styles)
{
    *a = (struct archive){.n = 0};
    put_file(a, "xl/workbook.xml", SW_STR("<workbook><sheet name='s' r:id='r1'/></workbook>"));
    put_file(a, "xl/_rels/workbook.xml.rels",
             SW_STR("<Relationships><Relationship Id='r1' Target='s.xml'/></Relationships>"));
    put_file(a, "xl/s.xml", sheet);
    if (texts.n > 0)
        put_file(a, "xl/sharedStrings.xml", texts);
    if (styles.n > 0)
        put_file(a, "xl/styles.xml", styles);
    end_archive(a);
}

#endif
