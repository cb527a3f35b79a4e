/* template_internal.h - fills JSON into HTML, with the subset of Mustache that the phone pages
 * need. Private to web/pages/.
 *
 *     {{name}} {{.}}       a value, always escaped; names are resolved from the innermost section
 *     {{#name}}…{{/name}}  repeated for each element of an array, or shown once for any other value
 *     {{^name}}…{{/name}}  shown if the value is absent, null, false, 0, "" or []
 *     {{@name}}            the members of an object as attributes, each after a space
 *     {{>file}}            includes another template
 *
 * Wherever a name stands, these may stand too:
 *
 *     level.label      a member of an object
 *     kind.name=visit  whether the value is this text
 *     due|date         a date or instant as 2026-11-21; |minute gives 2026-11-21 10:00, |day gives
 *                      11月21日, and |weekday gives 六
 *     income|yuan      an amount as 9500.5元, so that a section is shown for 0 too
 *     costs|about      an estimate as 约9500元
 *     text|sentence    the first sentence; the others of a cause say how it was calculated
 *     causes|count     the length of a list, or nothing if it is empty
 *     .|more           whether another element follows this one
 *     is_true|yes      a boolean as 是 or 否
 *     level|tone       the entry for a level's name in the object "tones", which selects a colour
 */
#ifndef WEB_PAGES_TEMPLATE_INTERNAL_H
#define WEB_PAGES_TEMPLATE_INTERNAL_H

#include <shouwang/base/json.h>

struct sw_section {
    const struct sw_json *value;
    /* the {{#name}} section of the template that encloses this one, or NULL */
    const struct sw_section *outer;
};

/* Appends the filled template `text` to `out`. `file` returns an included template by name, or
 * {NULL, 0} if there is none. Returns false if a tag is not closed, a file is missing, or sections
 * and includes nest deeper than 16. */
bool sw_template_put(struct sw_str text, const struct sw_section *scope,
                     struct sw_str (*file)(struct sw_str name), struct sw_buf *out);

#endif
