/* warning.h - the XML of the scenario line `warning`. */
#ifndef TESTS_SCENARIO_WARNING_H
#define TESTS_SCENARIO_WARNING_H

#include <shouwang/base/buf.h>
#include <shouwang/base/date.h>

/* Appends an alert of that msgType. Each word is element=text, and geocode:NAME=text gives the
 * geocode a valueName. */
static inline void warning_xml(struct sw_str type, const struct sw_str *word, size_t n, sw_time now,
                               struct sw_buf *out)
{
    struct sw_buf info = {0};
    char sent[SW_RFC3339_SIZE];

    sw_buf_printf(out, "<alert><status>Actual</status><msgType>%.*s</msgType>", SW_STR_ARG(type));
    for (size_t i = 0; i < n; i++) {
        struct sw_str text = word[i];
        struct sw_str name;
        bool is_head, is_area;

        sw_str_split(&text, '=', &name);
        if (sw_str_drop_front(&name, "geocode:")) {
            sw_buf_printf(
                &info,
                "<area><geocode><valueName>%.*s</valueName><value>%.*s</value></geocode></area>",
                SW_STR_ARG(name), SW_STR_ARG(text));
            continue;
        }
        is_head = sw_str_is(name, "identifier") || sw_str_is(name, "references") ||
                  sw_str_starts(name, SW_STR("sen"));
        is_area = sw_str_is(name, "geocode") || sw_str_is(name, "areaDesc");
        sw_buf_printf(is_head ? out : &info, "%s<%.*s>%.*s</%.*s>%s", is_area ? "<area>" : "",
                      SW_STR_ARG(name), SW_STR_ARG(text), SW_STR_ARG(name),
                      is_area ? "</area>" : "");
    }
    /* The parser reads the first of two elements with the same name, so these are only defaults. */
    sw_buf_printf(out, "<sender>平川县气象台</sender><sent>%s</sent>",
                  sw_rfc3339_format(now, 0, sent));
    if (info.n > 0)
        sw_buf_printf(out, "<info>%s</info>", info.p);
    sw_buf_cstr(out, "</alert>");
    sw_buf_free(&info);
}

#endif
