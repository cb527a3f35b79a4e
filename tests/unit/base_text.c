/* Tests the parsing and formatting of strings, UTF-8, numbers and dates. */
#include "../lib/tap.h"
#include "base/crypto/crypt.h"
#include "base/share.h"
#include "base/text/number.h"
#include "base/text/scan.h"
#include "base/text/utf8.h"
#include <math.h>
#include <shouwang/base/buf.h>
#include <shouwang/base/date.h>
#include <shouwang/base/hash.h>
#include <shouwang/base/mem.h>
#include <shouwang/base/zone.h>
#include <stdlib.h>

static void test_strings(void)
{
    struct sw_str names[] = {SW_STR("self_paid"), SW_STR("total"), SW_STR("kind")};
    struct sw_str rest = SW_STR("a,,b");
    struct sw_str part;
    int64_t i;
    int parts = 0;

    is_str(sw_str_nearest(SW_STR("self_payed"), names, 3), "self_paid");
    is_str(sw_str_nearest(SW_STR("knid"), names, 3), "kind");
    is_str(sw_str_nearest(SW_STR("village"), names, 3), "");
    while (sw_str_split(&rest, ',', &part))
        parts++;
    is_int(parts, 3);
    ok(part.p == NULL && part.n == 0); /* once exhausted, the output is cleared */
    ok(sw_str_int(SW_STR("-9223372036854775808"), &i) && i == INT64_MIN);
    ok(!sw_str_int(SW_STR("9223372036854775808"), &i));
    ok(!sw_str_int(SW_STR("-"), &i));
    ok(!sw_str_int(SW_STR("1 "), &i));
    is_str(sw_str_trim(SW_STR(" \t a b \r\n")), "a b");
}

/* Puts a word at every offset of texts of every length, whole or cut off, among near misses. */
static void test_search_agrees_with_memmem(void)
{
    static const char *const words[] = {"",
                                        "w",
                                        "word",
                                        "w雨d",
                                        "a word longer than one block",
                                        "a phrase that is longer than two blocks"};
    int wrong = 0;

    for (const char *const *word = words; word < words + SW_COUNTOF(words); word++) {
        for (size_t n = 1; n < 70; n++) {
            for (size_t at = 0; at <= n; at++) {
                char *text = sw_malloc(n);

                for (size_t i = 0; i < n; i++)
                    text[i] = i < n / 2 ? "wxxd"[i % 4] : ' ';
                memcpy(text + at, *word, strlen(*word) < n - at ? strlen(*word) : n - at);
                wrong += **word != '\0' && sw_text_find((struct sw_str){text, n}, sw_str(*word)) !=
                                               memmem(text, n, *word, strlen(*word));
                wrong += sw_str_has((struct sw_str){text, n}, *word) !=
                         (memmem(text, n, *word, strlen(*word)) != NULL);
                free(text);
            }
        }
    }
    is_int(wrong, 0);
}

static void test_cuts_keep_characters_whole(void)
{
    const struct sw_str text = SW_STR("a雨𠮷é村");
    static const size_t kept[] = {0, 1, 1, 1, 4, 4, 4, 4, 8, 8, 10, 10, 10, 13, 13};
    char broken[] = "雨\xe9\x9b,\0\xff村";
    char small[8];
    struct sw_err err;

    for (size_t bytes = 0; bytes < SW_COUNTOF(kept); bytes++)
        is_int(sw_utf8_cut(text, bytes).n, kept[bytes]);
    is_str(sw_utf8_suffix(text, 3), "𠮷é村");
    is_str(sw_utf8_suffix(text, 9), "a雨𠮷é村");
    sw_utf8_copy(small, sizeof(small), text);
    is_str(sw_str(small), "a雨");
    sw_utf8_repair(broken, sizeof(broken) - 1);
    is_str(sw_str(broken), "雨??,??村");
    sw_fail(&err, SW_EINVALID, "not \"%.4s\"", "暴雨");
    is_str(sw_str(err.text), "not \"暴?\"");
    for (int pad = (int)sizeof(err.text) - 4; pad < (int)sizeof(err.text); pad++) {
        sw_fail(&err, SW_EINVALID, "%*s𠮷", pad, "");
        is_int(strlen(err.text), pad);
    }
}

static void test_utf8(void)
{
    static const struct {
        const char *bytes;
        size_t n;
        size_t bad;
    } cases[] = {
        {"plain ascii text", 16, 16}, {"\xe5\xae\x88\xe6\x9c\x9b", 6, 6},
        {"\xc0\xaf", 2, 0},           {"ab\xed\xa0\x80", 5, 2},
        {"\xf0\x9f\x98\x80", 4, 4},   {"\xf4\x90\x80\x80", 4, 0},
        {"12345678\xff", 9, 8},       {"\xe5\xae", 2, 0},
        {"\xe0\x80\xaf", 3, 0},
    };
    char four[4];
    size_t at = 0;

    for (size_t i = 0; i < SW_COUNTOF(cases); i++)
        is_int(sw_utf8_check((struct sw_str){cases[i].bytes, cases[i].n}), cases[i].bad);
    is_int(sw_utf8_length(SW_STR("守望ab")), 4);
    is_int(sw_utf8_width(SW_STR("守望ab")), 6);
    is_str(sw_utf8_prefix(SW_STR("守望ab"), 3), "守望a");
    is_int(sw_utf8_put(four, 0x1f600), 4);
    is_int(sw_utf8_next((struct sw_str){four, 4}, &at), 0x1f600);
    is_int(sw_utf8_put(four, 0xd800), 0);
}

static void test_numbers(void)
{
    static const struct {
        const char *text;
        int64_t fen; /* INT64_MIN: refused */
    } money[] = {
        {"12000", 1200000},
        {"9500.5", 950050},
        {"-0.01", -1},
        {"1e3", 100000},
        {"0", 0},
        {"0.10", 10},
        {"0.001", INT64_MIN},
        {"1.230", 123},
        {"", INT64_MIN},
        {"01", INT64_MIN},
        {"+1", INT64_MIN},
        {"1e30", INT64_MIN},
        {".5", INT64_MIN},
        {"5.", INT64_MIN},
        {"1e-2", 1},
        {"12e-2", 12},
        {"900000000000000", INT64_C(90000000000000000)},
        {"9000000000000000", INT64_MIN},
    };
    char text[SW_FEN_SIZE];
    char number[SW_DOUBLE_SIZE];
    double d;

    for (size_t i = 0; i < SW_COUNTOF(money); i++) {
        int64_t fen = INT64_MIN;

        sw_fen_parse(sw_str(money[i].text), &fen);
        is_int_named(fen, money[i].fen, money[i].text);
    }
    is_str(sw_str(sw_fen_format(1200000, text)), "12000");
    is_str(sw_str(sw_fen_format(950050, text)), "9500.5");
    is_str(sw_str(sw_fen_format(-101, text)), "-1.01");
    is_str(sw_str(sw_fen_format(-5, text)), "-0.05");
    is_str(sw_str(sw_fen_format(INT64_MIN, text)), "-92233720368547758.08");
    is_str(((struct sw_str){text, sw_int_format(0, text)}), "0");
    is_str(((struct sw_str){text, sw_int_format(INT64_MIN, text)}), "-9223372036854775808");
    is_str(sw_str(sw_double_format(0.1, number)), "0.1");
    is_str(sw_str(sw_double_format(-66.07, number)), "-66.07");
    is_str(sw_str(sw_double_format(0.001, number)), "0.001");
    is_str(sw_str(sw_double_format(1e30, number)), "1e+30");
    is_str(sw_str(sw_double_format(0.1 + 0.2, number)), "0.30000000000000004");
    ok(sw_double_parse(SW_STR("-1.5e3"), &d) && d < -1499 && d > -1501);
    ok(!sw_double_parse(SW_STR("1e999"), &d));
    ok(!sw_double_parse(SW_STR("NaN"), &d));
    ok(!sw_double_parse(SW_STR("0x10"), &d));
}

static void test_shares(void)
{
    static const struct {
        uint64_t part, whole;
        double low, high;
    } known[] = {
        {0, 0, 0, 1},
        {0, 30, 0, 0.0827},
        {30, 30, 0.9173, 1},
        {6, 30, 0.1071, 0.3425},
        {10, 100, 0.0607, 0.1604},
        {168, 837, 0.1789, 0.2244},
    };
    unsigned int wrong = 0;

    for (size_t i = 0; i < SW_COUNTOF(known); i++) {
        struct sw_share_span s = sw_share_span(known[i].part, known[i].whole);

        ok(fabs(s.low - known[i].low) < 0.00005 && fabs(s.high - known[i].high) < 0.00005);
    }
    for (uint64_t part = 1; part < 50; part++) {
        double low = sw_share_span(part, 50).low;
        double off = ((double)part / 50 - low) / sqrt(low * (1 - low) / 50);

        wrong += fabs(off - 1.6448536) > 0.000001;
    }
    is_int_named(wrong, 0, "the lower end is as far from what was counted as it should");
}

static void test_days(void)
{
    sw_day day;
    char text[SW_DATE_SIZE];
    bool all = true;

    is_int(sw_day_of(1970, 1, 1), 0);
    is_int(sw_day_of(2024, 2, 29), 19782);
    for (sw_day d = -800000; d < 800000; d += 37) {
        struct sw_civil c = sw_civil_of(d);

        all &= sw_day_of(c.year, c.month, c.day) == d &&
               (c.year < 1 || sw_date_valid(c.year, c.month, c.day));
    }
    ok_named(all, "days to civil dates and back");
    is_int(sw_weekday(sw_day_of(2026, 11, 21)), 6);
    is_int(sw_weekday(sw_day_of(1969, 12, 31)), 3);
    ok(!sw_date_parse(SW_STR("2023-02-29"), &day));
    ok(!sw_date_parse(SW_STR("2023-2-09"), &day));
    ok(sw_date_parse(SW_STR("2000-02-29"), &day) && day == 11016);
    is_str(sw_str(sw_date_format(19782, text)), "2024-02-29");
}

static void test_instants(void)
{
    static const char *const bad[] = {
        "2026-11-21",
        "2026-11-21T09:40:00",
        "2026-11-21T24:00:00Z",
        "2026-11-21T09:40:00.Z",
        "2026-11-21T09:40:00+0800",
        "2026-13-01T00:00:00Z",
        "2026-11-21T09:40:00Zjunk",
    };
    char text[SW_RFC3339_SIZE];
    sw_time t = 0;

    ok(sw_rfc3339_parse(SW_STR("2026-11-21T09:40:00Z"), &t));
    is_int(t, INT64_C(1795254000) * SW_SECOND);
    is_str(sw_str(sw_rfc3339_format(t, 8 * 3600, text)), "2026-11-21T17:40:00+08:00");
    ok(sw_rfc3339_parse(SW_STR("2026-11-21t17:40:00.1234567+08:00"), &t));
    is_str(sw_str(sw_rfc3339_format(t, 0, text)), "2026-11-21T09:40:00.123456Z");
    ok(sw_rfc3339_parse(SW_STR("1969-12-31T23:59:59.5Z"), &t) && t == -SW_SECOND / 2);
    for (size_t i = 0; i < SW_COUNTOF(bad); i++)
        ok_named(!sw_rfc3339_parse(sw_str(bad[i]), &t), bad[i]);
}

static void test_zones(void)
{
    struct sw_zone *z = NULL;
    struct sw_err err;
    sw_time t = 0;

    is_int(sw_zone_load(&z, SW_STR("Asia/Shanghai"), &err), SW_OK);
    sw_rfc3339_parse(SW_STR("2026-11-20T16:00:00Z"), &t);
    is_int(sw_zone_day(z, t), sw_day_of(2026, 11, 21));
    is_int(sw_zone_day(z, t - 1), sw_day_of(2026, 11, 20));
    is_int(sw_zone_midnight(z, sw_day_of(2026, 11, 21)), t);
    sw_rfc3339_parse(SW_STR("1988-07-01T00:00:00Z"), &t); /* China had summer time then */
    is_int(sw_zone_offset(z, t), 9 * 3600);
    sw_zone_free(z);
    is_int(sw_zone_load(&z, SW_STR("-05:30"), &err), SW_OK);
    is_int(sw_zone_offset(z, t), -19800);
    sw_zone_free(z);
    is_int(sw_zone_load(&z, SW_STR("Asia/Nowhere"), &err), SW_ENOTFOUND);
    is_int(sw_zone_load(&z, SW_STR("../etc/passwd"), &err), SW_EINVALID);
}

/* Each version in the list must sort after the previous one. */
static void test_versions(void)
{
    static const char *const order[] = {"0.1.9",
                                        "0.2+20261218.1837.f671f76",
                                        "0.2.0+20261218.1838.0000000",
                                        "0.2.0+20261219.0001.e1f2a3b.changed",
                                        "0.10.0",
                                        "1.0.0+20261219.0001.e1f2a3b"};
    static const char *const same[][2] = {
        {"0.2.0", "0.2.0"},
        {"0.2.0", "0.2.0+20261218.1837.f671f76"},
        {"0.2.0+20261218.1837.f671f76", "0.2.0+20261218.1837.f671f76.changed"},
        {"0.2.0+20261218.1837.f671f76", "0.2.0+20261218.1837.9671f76"},
        {"", ""},
    };

    for (size_t i = 0; i < SW_COUNTOF(order); i++) {
        for (size_t j = 0; j < SW_COUNTOF(order); j++)
            ok(sw_version_is_later(order[i], order[j]) == (i > j));
    }
    for (size_t i = 0; i < SW_COUNTOF(same); i++)
        ok(!sw_version_is_later(same[i][0], same[i][1]) &&
           !sw_version_is_later(same[i][1], same[i][0]));
}

static void test_crypt(void)
{
    struct sw_buf out = {0};
    unsigned char mac[SW_DIGEST_MAX];
    unsigned char bytes[15];
    size_t n;

    n = sw_digest("sha256", SW_STR("abc"), mac);
    sw_hex_put(&out, (struct sw_str){(const char *)mac, n});
    is_str(sw_buf_view(&out), "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
    ok(sw_hex_read(sw_buf_view(&out), mac + n, n) && memcmp(mac, mac + n, n) == 0);
    ok(!sw_hex_read(SW_STR("0g"), bytes, 1) && !sw_hex_read(SW_STR("0A"), bytes, 1) &&
       !sw_hex_read(SW_STR("000"), bytes, 1) && sw_hex_read(SW_STR(""), bytes, 0));
    sw_buf_clear(&out);
    n = sw_hmac("sha256", SW_STR("Jefe"), SW_STR("what do ya want for nothing?"), mac);
    sw_base64_put(&out, (struct sw_str){(const char *)mac, n});
    is_str(sw_buf_view(&out), "W9zBRr9gdU5qBCQmCJV1x1oAPwidJzmDnexYuWTsOEM=");
    sw_buf_clear(&out);
    ok(sw_base64_decode(&out, SW_STR("5a6I5pyb")));
    is_str(sw_buf_view(&out), "守望");
    sw_buf_clear(&out);
    ok(sw_base64_decode(&out, SW_STR("YQ")) && sw_base64_decode(&out, SW_STR("YmM=")));
    is_str(sw_buf_view(&out), "abc");
    sw_buf_clear(&out);
    ok(sw_base64_decode(&out, SW_STR("YQ==")));
    is_str(sw_buf_view(&out), "a");
    ok(!sw_base64_decode(&out, SW_STR("Y===")));
    ok(!sw_base64_decode(&out, SW_STR("Y*==")));
    ok(!sw_base64_decode(&out, SW_STR("Y")));
    is_int(sw_digest("sha3", SW_STR(""), mac), 0);
    sw_buf_free(&out);
    /* The reference vector of the SipHash paper: key 00…0f, message 00…0e. */
    for (unsigned char i = 0; i < 15; i++)
        bytes[i] = i;
    ok(sw_siphash((struct sw_hash_key){UINT64_C(0x0706050403020100), UINT64_C(0x0f0e0d0c0b0a0908)},
                  bytes, 15) == UINT64_C(0xa129ca6149be45e5));
}

int main(void)
{
    test_strings();
    test_search_agrees_with_memmem();
    test_utf8();
    test_cuts_keep_characters_whole();
    test_numbers();
    test_shares();
    test_days();
    test_instants();
    test_zones();
    test_versions();
    test_crypt();
    return done_testing();
}
