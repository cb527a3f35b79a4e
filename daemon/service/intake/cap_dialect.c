/* cap_dialect.c - handles the ways in which real senders depart from CAP 1.2. The national warning
 * system (国家突发事件预警信息发布系统) writes codes for events and colours for severities. Other
 * senders put commas and blanks where CAP forbids them. */
#include "base/text/utf8.h"
#include "cap_dialect_internal.h"
#include <shouwang/base/date.h>
#include <strings.h>

struct synonym {
    const char *theirs, *ours;
};

/* Maps the hazard codes of China's national warning system to the Chinese names of the hazards,
 * such as 台风 (typhoon). A county can add more under `words:` in schema.yaml. */
static const struct synonym events[] = {
    {"11B01", "台风"},     {"11B03", "暴雨"},     {"11B04", "暴雪"}, {"11B05", "寒潮"},
    {"11B06", "大风"},     {"11B07", "沙尘暴"},   {"11B09", "高温"}, {"11B14", "雷电"},
    {"11B15", "冰雹"},     {"11B16", "霜冻"},     {"11B17", "大雾"}, {"11B19", "霾"},
    {"11B20", "雷雨大风"}, {"11B21", "道路结冰"}, {"11B22", "干旱"}, {"11B25", "森林火险"},
    {"11B37", "地质灾害"}, {NULL, NULL}};

static const struct synonym severities[] = {
    {"Red", "Extreme"},   {"Orange", "Severe"}, {"Yellow", "Moderate"},
    {"Blue", "Minor"},    {"红色", "Extreme"},  {"橙色", "Severe"},
    {"黄色", "Moderate"}, {"蓝色", "Minor"},    {NULL, NULL}};

static struct sw_str translate(const struct synonym *s, struct sw_str text)
{
    while (s->theirs != NULL &&
           (strlen(s->theirs) != text.n || strncasecmp(s->theirs, text.p, text.n) != 0))
        s++;
    return sw_str(s->theirs == NULL ? "" : s->ours);
}

static struct sw_str value_of(const struct sw_xml *x)
{
    return x->first == NULL ? x->text : sw_xml_text(x, "value");
}

struct sw_str cap_words(struct sw_arena *arena, const struct sw_xml *info, const char *element)
{
    bool is_event = strcmp(element, "event") == 0;
    struct sw_buf words = {0};

    for (const struct sw_xml *x = info->first; x != NULL; x = x->next) {
        if (sw_str_is(x->name, element) ||
            (is_event && (sw_str_is(x->name, "eventType") || sw_str_is(x->name, "eventCode"))))
            sw_buf_printf(&words, "%.*s %.*s ", SW_STR_ARG(value_of(x)),
                          SW_STR_ARG(translate(is_event ? events : severities, value_of(x))));
    }
    return sw_buf_move(&words, arena);
}

struct sw_str cap_title(const struct sw_xml *info)
{
    const struct sw_str titles[] = {sw_xml_text(info, "event"),
                                    translate(events, sw_xml_text(info, "eventType")),
                                    sw_xml_text(info, "headline"), sw_xml_text(info, "eventType")};
    size_t i = 0;

    while (i + 1 < SW_COUNTOF(titles) && titles[i].n == 0)
        i++;
    return titles[i];
}

static bool has_any(struct sw_str text, const char *const *words)
{
    while (*words != NULL && !sw_str_has(text, *words))
        words++;
    return *words != NULL;
}

enum cap_code_system cap_code_system(const struct sw_xml *geocode)
{
    static const char *const others[] = {"post", "zip",     "邮", "same",
                                         "fips", "station", "站", NULL};
    static const char *const divisions[] = {
        "2260",  "10114",    "区划",     "行政",   "地区",    "区域",  "xzqh",     "adcode",
        "admin", "division", "areacode", "region", "geocode", "cpeas", "cadstats", NULL};
    enum cap_code_system system = CAP_UNKNOWN_CODE;
    struct sw_buf name = {0};

    cap_put_plain(&name, sw_xml_text(geocode, "valueName"));
    if (name.n > 0 && has_any(sw_buf_view(&name), others))
        system = CAP_OTHER_CODE;
    else if (name.n == 0 || has_any(sw_buf_view(&name), divisions))
        system = CAP_DIVISION_CODE;
    sw_buf_free(&name);
    return system;
}

/* ---- references --------------------------------------------------------------------------- */

/* Returns the offset of the first white space or semicolon at or after `at`, or the length of the
 * text if there is none. */
static size_t end_of_word(struct sw_str s, size_t at)
{
    while (at < s.n && strchr(" \t\r\n;", s.p[at]) == NULL)
        at++;
    return at;
}

/* Returns the length in bytes of the comma that `s` begins with, and 0 if there is none. */
static size_t comma_length(struct sw_str s)
{
    return sw_str_starts(s, SW_STR("，")) ? strlen("，") : sw_str_starts(s, SW_STR(","));
}

/* Returns the length of the ",timestamp" that `s` begins with, or 0 if it begins otherwise. Such a
 * timestamp ends a hazard warning's reference to an earlier warning. */
static size_t time_length(struct sw_str s)
{
    enum { DATE = 10 };
    size_t at = comma_length(s);
    sw_day day;

    if (at == 0)
        return 0;
    while (at < s.n && s.p[at] == ' ')
        at++;
    if (!sw_date_parse(sw_str_sub(s, at, DATE), &day) || s.n < at + DATE + 4 ||
        s.p[at + DATE + 3] != ':')
        return 0;
    at += DATE + 1;
    while (at < s.n && strchr("0123456789:+-.Z", s.p[at]) != NULL)
        at++;
    return at;
}

struct sw_str cap_next_reference(struct sw_str *rest)
{
    struct sw_str s = *rest;
    struct sw_str word;
    const char *comma;

    while (s.n > 0 && (end_of_word(s, 0) == 0 || s.p[0] == ','))
        s = sw_str_sub(s, 1, s.n);
    /* A hazard warning refers to an earlier one as "sender,identifier,time". The sender may contain
     * commas and blanks, so find the end of the reference by searching for the time. */
    for (size_t at = 1; at < s.n; at++) {
        size_t n = time_length(sw_str_sub(s, at, s.n));

        if (n > 0) {
            *rest = sw_str_sub(s, at + n, s.n);
            return sw_str_sub(s, 0, at);
        }
    }
    word = sw_str_sub(s, 0, end_of_word(s, 0));
    *rest = sw_str_sub(s, word.n, s.n);
    comma = word.n == 0 ? NULL : memrchr(word.p, ',', word.n);
    /* A reference to an earlier hazard warning has the form "sender,identifier,time". If this one
     * has a third part, that is a time in an unknown format; drop it. */
    if (comma != NULL && comma != memchr(word.p, ',', word.n))
        word.n = (size_t)(comma - word.p);
    return word;
}

void cap_put_plain(struct sw_buf *out, struct sw_str text)
{
    for (size_t at = 0; at < text.n;) {
        size_t from = at;
        int32_t c = sw_utf8_next(text, &at);

        if (c > 0xff00 && c < 0xff5f) /* map full-width characters to ASCII */
            c -= 0xfee0;
        if (c >= 'A' && c <= 'Z')
            c += 'a' - 'A';
        if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'))
            sw_buf_char(out, (char)c);
        else if (c >= 0xc0 && !(c >= 0x2000 && c <= 0x206f) && !(c >= 0x3000 && c <= 0x3020))
            sw_buf_put(out, text.p + from, at - from);
    }
}
