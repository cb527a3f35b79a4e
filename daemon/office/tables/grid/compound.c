/* compound.c - extracts a stream from a compound file ([MS-CFB]), the container of .xls and .doc
 * files and of every workbook with a password.
 *
 * The file consists of sectors, and a table of 32-bit links chains them into streams. Short streams
 * are chained in the same way from 64-byte sectors inside the stream of the root entry. */
#include "grid_internal.h"

enum {
    HEADER_SECTOR_SHIFT = 30,
    HEADER_DIRECTORY = 48,
    HEADER_SHORT_LINKS = 60,
    HEADER_MORE_LINKS = 68,
    HEADER_LINKS = 76,
    HEADER_SIZE = 512,
    ENTRY_LEFT = 68,
    ENTRY_RIGHT = 72,
    ENTRY_CHILD = 76,
    ENTRY_START = 116,
    ENTRY_LENGTH = 120,
    ENTRY_SIZE = 128,
    SHORT_SECTOR = 64,
    SHORT_STREAM = 4096
};

#define LAST_SECTOR UINT32_C(0xfffffffa) /* Higher numbers mark the end of a chain. */

/* Sectors, and the table that gives the successor of each. */
struct sectors {
    struct sw_str bytes;
    size_t size;
    struct sw_buf links;
};

uint32_t grid_little_endian(struct sw_str bytes, size_t at, size_t size)
{
    uint32_t value = 0;

    for (size_t i = 0; i < size && at + i < bytes.n; i++)
        value |= (uint32_t)(unsigned char)bytes.p[at + i] << 8 * i;
    return value;
}

static uint32_t word_at(struct sw_str bytes, size_t at)
{
    return grid_little_endian(bytes, at, 4);
}

/* Returns a sector, or an empty text if it lies beyond the end. */
static struct sw_str sector_at(const struct sectors *s, uint32_t number)
{
    return number > s->bytes.n / s->size ? SW_STR("")
                                         : sw_str_sub(s->bytes, number * s->size, s->size);
}

/* Appends the chain that starts at sector `number`. Returns false if it is broken or circular. */
static bool read_chain(const struct sectors *s, uint32_t number, struct sw_buf *out)
{
    while (number <= LAST_SECTOR) {
        struct sw_str sector = sector_at(s, number);

        if (sector.n == 0 || number >= s->links.n / 4 || out->n > s->bytes.n)
            return false;
        sw_buf_str(out, sector);
        number = word_at(sw_buf_view(&s->links), (size_t)number * 4);
    }
    return true;
}

/* Reads the table of links. Its sectors are listed in the header, and then in a chain of sectors
 * that each end with the number of the next. */
static void read_links(struct sectors *s, struct sw_str file)
{
    struct sw_str list = sw_str_sub(file, HEADER_LINKS, HEADER_SIZE - HEADER_LINKS);
    uint32_t next = word_at(file, HEADER_MORE_LINKS);

    for (size_t left = file.n / s->size; list.n > 0 && left > 0; left--) {
        for (size_t at = 0; at < list.n && s->links.n < file.n; at += 4)
            sw_buf_str(&s->links, sector_at(s, word_at(list, at)));
        list = sector_at(s, next);
        next = word_at(list, s->size - 4);
        list = sw_str_sub(list, 0, s->size - 4);
    }
}

static bool has_name(struct sw_str entry, const char *name)
{
    size_t n = strlen(name);

    for (size_t i = 0; i < n; i++) {
        if ((grid_little_endian(entry, 2 * i, 2) | 0x20) != (uint32_t)(name[i] | 0x20))
            return false;
    }
    return grid_little_endian(entry, 2 * n, 2) == 0;
}

/* Searches the tree of the root's children for a name. Returns the entry, or an empty text. */
static struct sw_str find_entry(struct sw_str directory, const char *name)
{
    SW_ROWS(uint32_t) queue = {0};
    size_t entries = directory.n / ENTRY_SIZE;
    struct sw_str found = SW_STR("");

    *SW_ADD(queue) = word_at(directory, ENTRY_CHILD);
    for (size_t i = 0; i < queue.n && i <= 2 * entries && found.n == 0; i++) {
        struct sw_str entry;

        if (queue.at[i] >= entries)
            continue;
        entry = sw_str_sub(directory, (size_t)queue.at[i] * ENTRY_SIZE, ENTRY_SIZE);
        if (has_name(entry, name))
            found = entry;
        *SW_ADD(queue) = word_at(entry, ENTRY_LEFT);
        *SW_ADD(queue) = word_at(entry, ENTRY_RIGHT);
    }
    free(queue.at);
    return found;
}

static bool read_stream(const struct sectors *s, struct sw_str file, struct sw_str root,
                        struct sw_str entry, struct sw_buf *out)
{
    uint32_t length = word_at(entry, ENTRY_LENGTH);
    struct sectors small = {.size = SHORT_SECTOR};
    struct sw_buf container = {0};
    bool is_whole = true;

    if (length < SHORT_STREAM) {
        is_whole = read_chain(s, word_at(root, ENTRY_START), &container) &&
                   read_chain(s, word_at(file, HEADER_SHORT_LINKS), &small.links);
        small.bytes = sw_buf_view(&container);
        s = &small;
    }
    is_whole = is_whole && read_chain(s, word_at(entry, ENTRY_START), out) && out->n >= length;
    if (is_whole)
        out->n = length;
    sw_buf_free(&small.links);
    sw_buf_free(&container);
    return is_whole;
}

bool grid_compound_stream(struct sw_grid *g, const char *name, struct sw_buf *out)
{
    uint32_t shift = grid_little_endian(g->bytes, HEADER_SECTOR_SHIFT, 2);
    struct sectors s = {.size = shift == 12 ? 4096 : 512};
    struct sw_buf directory = {0};
    struct sw_str entry = SW_STR("");

    s.bytes = sw_str_sub(g->bytes, s.size, g->bytes.n);
    read_links(&s, g->bytes);
    if ((shift == 9 || shift == 12) &&
        read_chain(&s, word_at(g->bytes, HEADER_DIRECTORY), &directory))
        entry = find_entry(sw_buf_view(&directory), name);
    else
        grid_damaged(g);
    if (entry.n > 0 && out != NULL &&
        !read_stream(&s, g->bytes, sw_buf_view(&directory), entry, out))
        grid_damaged(g);
    sw_buf_free(&directory);
    sw_buf_free(&s.links);
    return entry.n > 0 && g->err.code == SW_OK;
}
