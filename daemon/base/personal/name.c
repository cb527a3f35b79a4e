/* name.c - normalises the names of persons and places for comparison. */
#include "base/personal/name.h"
#include "base/text/utf8.h"

enum { FULL_WIDTH = 0xff01 - '!' };

/* Ranges of code points that are removed from names: spaces, joiners, and every form of the
 * separator dot in 阿卜杜拉·买买提 that keyboards and code pages produce. */
static const struct {
    int32_t first, last;
} ignored[] = {
    {0x0000, 0x0020},   {'.', '.'},       {'\'', '\''},     {'`', '`'},       {'-', '-'},
    {0x007f, 0x00a0},   {0x00ad, 0x00ad}, {0x00b7, 0x00b7}, {0x02d9, 0x02d9}, {0x0387, 0x0387},
    {0x05bc, 0x05bc},   {0x16eb, 0x16eb}, {0x2000, 0x200f}, {0x2018, 0x2019}, {0x2022, 0x2022},
    {0x2024, 0x2024},   {0x2026, 0x202f}, {0x205f, 0x2060}, {0x2218, 0x2219}, {0x22c5, 0x22c6},
    {0x25aa, 0x25ab},   {0x25cf, 0x25cf}, {0x25e6, 0x25e6}, {0x26ab, 0x26ab}, {0x2981, 0x2981},
    {0x2e30, 0x2e31},   {0x2e33, 0x2e33}, {0x3000, 0x3002}, {0x30fb, 0x30fb}, {0xa78f, 0xa78f},
    {0xfe00, 0xfe0f},   {0xfe52, 0xfe52}, {0xfeff, 0xfeff}, {0xff61, 0xff61}, {0xff65, 0xff65},
    {0xe0100, 0xe01ef}, {0x061c, 0x061c}, {0x2066, 0x206f},
};

/* Characters that GB18030-2000 mapped to the Private Use Area, with their standard code points.
 * Departments still send both forms. */
static const struct {
    int32_t once, now;
} moved[] = {
    {0xe816, 0x20087}, {0xe817, 0x20089}, {0xe818, 0x200cc}, {0xe81e, 0x9fb4}, {0xe826, 0x9fb5},
    {0xe82b, 0x9fb6},  {0xe82c, 0x9fb7},  {0xe831, 0x215d7}, {0xe832, 0x9fb8}, {0xe83b, 0x2298f},
    {0xe843, 0x9fb9},  {0xe854, 0x9fba},  {0xe855, 0x241fe}, {0xe864, 0x9fbb},
};

static bool is_ignored(int32_t c)
{
    for (size_t i = 0; i < SW_COUNTOF(ignored); i++) {
        if (c >= ignored[i].first && c <= ignored[i].last)
            return true;
    }
    return false;
}

static int32_t normalise(int32_t c)
{
    if (c >= FULL_WIDTH + '!' && c <= FULL_WIDTH + '~')
        c -= FULL_WIDTH;
    for (size_t i = 0; i < SW_COUNTOF(moved); i++) {
        if (c == moved[i].once)
            return moved[i].now;
    }
    return c >= 'a' && c <= 'z' ? c - 'a' + 'A' : c;
}

void sw_name_normalise(struct sw_str name, struct sw_buf *out)
{
    char bytes[4];

    for (size_t at = 0; at < name.n;) {
        int32_t c = normalise(sw_utf8_next(name, &at));

        if (c >= 0 && !is_ignored(c))
            sw_buf_put(out, bytes, sw_utf8_put(bytes, (uint32_t)c));
    }
}

/* ---- places ------------------------------------------------------------------------------- */

enum { RURAL = 1, URBAN = 2 };

/* An ending comes before any shorter one that it ends with. */
static const struct {
    const char *word;
    unsigned int kind;
} endings[] = {
    {"村民委员会", RURAL}, {"牧民委员会", RURAL}, {"居民委员会", URBAN}, {"委员会", 0},
    {"村委会", RURAL},     {"牧委会", RURAL},     {"居委会", URBAN},     {"村委", RURAL},
    {"居委", URBAN},       {"行政村", RURAL},     {"村", RURAL},         {"嘎查", RURAL},
    {"社区", URBAN},
};

/* Removes all endings from a name, and returns the kinds of place that they stand for. */
static unsigned int drop_endings(struct sw_str *name)
{
    unsigned int kinds = 0;

    for (size_t i = 0; i < SW_COUNTOF(endings);) {
        if (name->n > strlen(endings[i].word) && sw_str_drop_end(name, endings[i].word)) {
            kinds |= endings[i].kind;
            i = 0;
        } else {
            i++;
        }
    }
    return kinds;
}

struct sw_str sw_place_stem(struct sw_str name)
{
    drop_endings(&name);
    return name;
}

bool sw_place_is_same(struct sw_str a, struct sw_str b)
{
    const unsigned int x = drop_endings(&a);
    const unsigned int y = drop_endings(&b);

    return sw_str_eq(a, b) && (x == 0 || y == 0 || (x & y) != 0);
}
