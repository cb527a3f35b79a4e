/* i18n.c - looks messages up in the Chinese catalogue, which is compiled into the program.
 *
 * The C library's gettext() is not used. It translates only under a locale that is installed, and
 * in newer versions not under C.UTF-8, which is all that a small server has. */
#include "base/text/i18n.h"
#include <locale.h>
#include <shouwang/base/str.h>
#include <stdlib.h>
#include <string.h>

/* The output of msgfmt, in little-endian order ("The Format of GNU MO Files" in gettext's manual).
 * It has a table of sorted English texts, and one of their translations in the same order. */
static const unsigned char catalogue[] = {
#embed "zh_CN.mo"
};

/* Byte offsets of three 32-bit fields in the MO header: the number of messages, and the offsets at
 * which the two tables begin. */
enum header_field { TEXT_COUNT = 8, ENGLISH_TABLE = 12, CHINESE_TABLE = 16 };
/* Each table entry is two 32-bit numbers: a string's length, and its offset in `catalogue`. */
enum { ENTRY_SIZE = 8, ENTRY_POSITION = 4 };

/* Puts the C library's commonest errors into the catalogue, for _(strerror(errno)). */
__attribute__((unused)) static const char *const system_errors[] = {
    N_("No such file or directory"), N_("Permission denied"),
    N_("Operation not permitted"),   N_("Is a directory"),
    N_("Not a directory"),           N_("File exists"),
    N_("No space left on device"),   N_("Read-only file system"),
    N_("Input/output error"),        N_("Connection refused"),
    N_("Address already in use"),    N_("Cannot assign requested address")};

static bool is_chinese_by_default;
static thread_local enum sw_language current;

static size_t number_at(size_t position)
{
    /* cppcheck-suppress pointerOutOfBounds ; cppcheck skips zh_CN.inc and sees an empty array */
    const unsigned char *byte = catalogue + position;

    return byte[0] | (size_t)byte[1] << 8 | (size_t)byte[2] << 16 | (size_t)byte[3] << 24;
}

static const char *text_at(enum header_field table, size_t index)
{
    const size_t entry = number_at(table) + index * ENTRY_SIZE;

    return (const char *)catalogue + number_at(entry + ENTRY_POSITION);
}

const char *sw_translate(const char *english)
{
    size_t low = 1; /* skip entry 0, which maps "" to the catalogue's metadata */
    size_t high = number_at(TEXT_COUNT);

    if (english == NULL || !sw_speaks_chinese())
        return english;
    while (low < high) {
        const size_t middle = low + (high - low) / 2;
        const int order = strcmp(english, text_at(ENGLISH_TABLE, middle));

        if (order == 0)
            return text_at(CHINESE_TABLE, middle);
        if (order < 0)
            high = middle;
        else
            low = middle + 1;
    }
    return english;
}

/* Returns the name of the language that the environment asks for, such as "zh_CN.UTF-8", or an
 * empty string. As in gettext, the list in LANGUAGE overrides every locale except "C". */
static struct sw_str language_asked_for(void)
{
    static const char *const names[] = {"LC_ALL", "LC_MESSAGES", "LANG"};
    struct sw_str list = sw_str(getenv("LANGUAGE"));
    struct sw_str language = {0};
    struct sw_str locale = {0};

    for (size_t i = 0; i < SW_COUNTOF(names) && locale.n == 0; i++)
        locale = sw_str(getenv(names[i]));
    if (list.n == 0 || sw_str_is(locale, "C") || sw_str_is(locale, "POSIX"))
        return locale;
    while (sw_str_split(&list, ':', &language)) {
        if (sw_str_starts(language, SW_STR("zh")) || sw_str_starts(language, SW_STR("en")))
            break;
    }
    return language;
}

void sw_i18n_init(void)
{
    static const char *const utf8_locales[] = {"C.UTF-8", "en_US.UTF-8", "zh_CN.UTF-8"};

    is_chinese_by_default = sw_str_starts(language_asked_for(), SW_STR("zh"));
    for (size_t i = 0; i < SW_COUNTOF(utf8_locales); i++) {
        if (setlocale(LC_CTYPE, utf8_locales[i]) != NULL)
            break;
    }
}

bool sw_speaks_chinese(void)
{
    return current == SW_LANGUAGE_DEFAULT ? is_chinese_by_default : current == SW_LANGUAGE_CHINESE;
}

enum sw_language sw_language_use(enum sw_language language)
{
    const enum sw_language previous = current;

    current = language;
    return previous;
}
