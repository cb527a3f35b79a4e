/* Tests the choice of an encoding and the conversion to UTF-8. The C library's iconv makes the
 * texts in GBK. */
#include "base/text/charset.h"
#include "../lib/tap.h"
#include "base/text/utf8.h"
#include <iconv.h>
#include <shouwang/base/arena.h>
#include <shouwang/base/mem.h>

#define EVENT "{\"id\":\"1\",\"personname\":\"%s\",\"data\":{}}"

static struct sw_arena arena;
static struct tap_random dice;

static struct sw_str in_gbk(struct sw_str text)
{
    iconv_t cd = iconv_open("GBK", "UTF-8");
    char *from = sw_arena_alloc(&arena, text.n);
    char *start = sw_arena_alloc(&arena, text.n);
    char *to = start;
    size_t capacity = text.n;

    memcpy(from, text.p, text.n);
    iconv(cd, &from, &text.n, &to, &capacity);
    iconv_close(cd);
    SW_ASSERT(text.n == 0);
    return (struct sw_str){start, (size_t)(to - start)};
}

static bool is_utf8(struct sw_str text)
{
    return sw_utf8_check(text) == text.n;
}

static void test_decode(void)
{
    static const struct {
        const char *in;
        enum sw_charset declared;
        const char *out; /* ? marks a bad byte */
    } cases[] = {
        {"", SW_CHARSET_NONE, ""},
        {"", SW_CHARSET_GB18030, ""},
        {"守望", SW_CHARSET_NONE, "守望"},
        {"José 5² Иван مۇھەممەت", SW_CHARSET_NONE, "José 5² Иван مۇھەممەت"},
        {"\xca\xd8\xcd\xfb", SW_CHARSET_NONE, "守望"},
        {"\xc0\xee\xb7\xbc", SW_CHARSET_NONE, "李芳"},
        {"\xc0\xb4", SW_CHARSET_NONE, "来"}, /* an overlong form in UTF-8 */
        {"\x81\x30\x81\x30 \x82\x32\x8d\x31", SW_CHARSET_NONE, "\xc2\x80 㼀"},
        {"\xd0\xbb\xce\xb0", SW_CHARSET_NONE, "лΰ"},
        {"\xd0\xbb\xce\xb0", SW_CHARSET_GB18030, "谢伟"},
        {"\xca\xd8", SW_CHARSET_UTF8, "??"},
        {"\xef\xbb\xbf守", SW_CHARSET_GB18030, "守"},
        {"\x84\x31\x95\x33\xd0\xbb", SW_CHARSET_UTF8, "谢"},
        {"\xff\xfe\x88\x5b", SW_CHARSET_GB18030, "守"},
        {"\xfe\xff\x5b\x88", SW_CHARSET_NONE, "守"},
        {"\xff\xfe\x88", SW_CHARSET_NONE, "?"},
        {"\xff\xfe\x01\xd8\x88\x5b", SW_CHARSET_NONE, "?守"},
        {"\xef\xbb\xbf\xca\xd8", SW_CHARSET_NONE, "??"},
        {"ok\n\xca\xd8\n\xff", SW_CHARSET_NONE, "ok\n守\n?"},
        {"\xca\xd8\xb0\x35,\xb0\"", SW_CHARSET_NONE, "守?5,?\""},
        {"\xff赵一", SW_CHARSET_UTF8, "?赵一"},
        {"Иван Петрович\xd0 ", SW_CHARSET_NONE, "Иван Петрович? "},
    };

    for (size_t i = 0; i < SW_COUNTOF(cases); i++) {
        const struct sw_str in = sw_str(cases[i].in);
        const bool is_bad = strchr(cases[i].out, '?') != NULL;
        struct sw_buf out = {0};

        is_str(sw_charset_decode(in, cases[i].declared, "?", &out).text, cases[i].out);
        is_int(is_utf8(sw_charset_text(in, cases[i].declared, &arena)), !is_bad);
        sw_buf_clear(&out);
        is_int(sw_charset_utf8(in, cases[i].declared, &out, NULL), is_bad ? SW_EINVALID : SW_OK);
        is_str(sw_buf_view(&out), is_bad ? "" : cases[i].out);
        sw_buf_free(&out);
    }
}

static void test_line_of_bad_byte(void)
{
    struct sw_buf out = {0};
    struct sw_err err;

    is_int(sw_charset_utf8(SW_STR("ok\n\xca\xd8\n\xff\nok\n"), SW_CHARSET_NONE, &out, &err),
           SW_EINVALID);
    ok(strstr(err.text, "line 3 ") != NULL);
}

static void test_declarations(void)
{
    static const struct {
        const char *header;
        enum sw_charset want;
    } cases[] = {
        {"application/json; charset=utf-8", SW_CHARSET_UTF8},
        {"application/json;Charset=UTF8", SW_CHARSET_UTF8},
        {"text/csv; charset=\"GBK\"; header=present", SW_CHARSET_GB18030},
        {"<html><meta content='text/html; charset=gb2312'>", SW_CHARSET_GB18030},
        {"<?xml version='1.0' encoding='GB18030'?>", SW_CHARSET_GB18030},
        {"application/json; charset=cp936", SW_CHARSET_GB18030},
        {"application/json; charset=MS936", SW_CHARSET_GB18030},
        {"application/json; charset=ISO-8859-1", SW_CHARSET_NONE},
        {"application/json; charset=", SW_CHARSET_NONE},
        {"", SW_CHARSET_NONE},
    };

    for (size_t i = 0; i < SW_COUNTOF(cases); i++)
        is_int(sw_charset_declared(sw_str(cases[i].header), SW_CHARSET_NONE), cases[i].want);
    is_int(sw_charset_declared(SW_STR("text/csv"), SW_CHARSET_GB18030), SW_CHARSET_GB18030);
    is_str(sw_charset_file_name("/in/\xd2\xbd\xb1\xa3.csv", &arena), "医保.csv");
}

/* Returns a name of `n` characters, drawn from the 3755 common ones of GB 2312. */
static struct sw_str random_name(size_t n)
{
    struct sw_buf bytes = {0};

    for (size_t i = 0; i < n; i++) {
        const size_t k = tap_below(&dice, 3755);

        sw_buf_char(&bytes, (char)(0xb0 + k / 94));
        sw_buf_char(&bytes, (char)(0xa1 + k % 94));
    }
    return sw_charset_text(sw_buf_move(&bytes, &arena), SW_CHARSET_GB18030, &arena);
}

static void test_short_names(void)
{
    unsigned int wrong = 0;

    for (size_t i = 0; i < 2000; i++) {
        const struct sw_str event = sw_arena_printf(&arena, EVENT, random_name(1 + i % 3).p);
        const struct sw_str bytes = in_gbk(event);
        const enum sw_charset needed = is_utf8(bytes) ? SW_CHARSET_GB18030 : SW_CHARSET_NONE;

        wrong += !sw_str_eq(sw_charset_text(bytes, needed, &arena), event);
    }
    is_int_named(wrong, 0, "a name in GBK needs a declaration only if it is valid UTF-8");
}

/* In GBK, 住院 and 谢伟 are valid UTF-8, but 门诊 and 李芳 are not. */
static void test_repeated_word(const char *usual, const char *other)
{
    unsigned int wrong = 0;

    for (size_t rows = 1; rows < 10000; rows *= 3) {
        for (size_t place = 0; place <= 2; place++) {
            struct sw_buf table = {0};

            for (size_t i = 0; i <= rows; i++)
                sw_buf_printf(&table, "%zu,%s\n", i, i == rows * place / 2 ? other : usual);
            wrong +=
                !sw_str_eq(sw_charset_text(in_gbk(sw_buf_view(&table)), SW_CHARSET_NONE, &arena),
                           sw_buf_view(&table));
            sw_buf_free(&table);
        }
    }
    is_int_named(wrong, 0, "one word that is not UTF-8 shows that a whole table is in GBK");
}

/* With one name of three characters, or with 500 of two, what is left is mostly valid GB18030. Only
 * a declaration can then say that it is UTF-8. */
static void test_lost_byte(uint32_t names, uint32_t characters, enum sw_charset declared,
                           size_t rounds)
{
    unsigned int accepted = 0;

    for (size_t i = 0; i < rounds; i++) {
        struct sw_buf text = {0};
        struct sw_decoded d;
        size_t at;

        for (size_t k = 0; k < names; k++)
            sw_buf_printf(&text, "%s,\n", random_name(characters).p);
        SW_ASSERT(text.p != NULL);
        at = tap_below(&dice, names) * (3 * characters + 2) + tap_below(&dice, 3 * characters);
        memmove(text.p + at, text.p + at + 1, text.n - at);
        text.n--;
        d = sw_charset_decode(sw_buf_move(&text, &arena), declared, "?", &text);
        accepted += d.charset != SW_CHARSET_UTF8 || d.first_bad == d.text.n;
        sw_buf_free(&text);
    }
    is_int_named(accepted, 0, "UTF-8 that has lost a byte is not taken for GB18030");
}

int main(void)
{
    dice = tap_seed();
    test_decode();
    test_line_of_bad_byte();
    test_declarations();
    test_short_names();
    test_repeated_word("住院", "门诊");
    test_repeated_word("谢伟", "李芳");
    test_lost_byte(1, 3, SW_CHARSET_UTF8, 1000);
    test_lost_byte(500, 2, SW_CHARSET_UTF8, 50);
    test_lost_byte(20, 3, SW_CHARSET_NONE, 50);
    sw_arena_free(&arena);
    return done_testing();
}
