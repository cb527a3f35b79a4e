/* watch_line.c - words one activity as a line: its time, a keyword, its case and a sentence.
 *
 * A terminal gets colours, the date only when it changes, and lines that fit its width. */
#include "api/output/result_table.h"
#include "base/text/scan.h"
#include "base/text/utf8.h"
#include "core/engine/notify/tracking/delivery_status.h"
#include "interface/cli/local/watch_internal.h"
#include "office/activity/activity.h"
#include <stdlib.h>
#include <sys/ioctl.h>
#include <unistd.h>

enum { DATE_LENGTH = 10, TIME_LENGTH = 8, CASE_WIDTH = 6, KEYWORD_WIDTH = 10, CHINESE_WIDTH = 6 };

struct line {
    const struct sw_json *of;
    struct sw_buf text;
};

/* ---- the sentence ------------------------------------------------------------------------- */

static struct sw_str name_of(const struct sw_json *activity, const char *key)
{
    return sw_json_text(sw_json_get(activity, key), "name");
}

static bool is_kind(const struct sw_json *activity, const char *kind)
{
    return sw_str_is(name_of(activity, "kind"), kind);
}

static void put_cell(const struct sw_json *activity, const char *key, struct sw_buf *out)
{
    const struct sw_result_field *f;

    for (size_t i = 0; (f = sw_result_field_at(&sw_activity_type, i)) != NULL; i++) {
        if (strcmp(f->key, key) == 0)
            sw_result_cell(f->type, sw_json_get(activity, key), out);
    }
}

/* Appends `format` with a field's value in place of its %s, if the activity has that field. */
static bool put(struct line *l, const char *format, const char *key)
{
    const struct sw_str all = sw_str(format);
    const size_t at = sw_str_find(all, SW_STR("%s"));

    if (sw_json_get(l->of, key) == NULL)
        return false;
    sw_buf_str(&l->text, sw_str_sub(all, 0, at));
    put_cell(l->of, key, &l->text);
    sw_buf_str(&l->text, sw_str_sub(all, at + strlen("%s"), all.n));
    return true;
}

/* Appends the head of the household, and the village if that is wanted or there is no head. */
static void put_family(struct line *l, bool with_place)
{
    const struct sw_str head = name_of(l->of, "household");
    const struct sw_str place = name_of(l->of, "area");

    if (head.n == 0 || place.n == 0 || !with_place)
        sw_buf_str(&l->text, head.n > 0 ? head : place);
    else if (sw_speaks_chinese())
        sw_buf_printf(&l->text, "%.*s %.*s", SW_STR_ARG(place), SW_STR_ARG(head));
    else
        sw_buf_printf(&l->text, "%.*s of %.*s", SW_STR_ARG(head), SW_STR_ARG(place));
}

static void put_person(struct line *l)
{
    if (!put(l, "%s", "name") && !put(l, "%s", "phone"))
        put(l, _("gateway %s"), "gateway");
}

static void put_level(struct line *l)
{
    put_family(l, true);
    put(l, _(": %s"), "step_kind");
    put(l, _(" (%s)"), "cause_rules");
    if (put(l, _(" ← %s"), "event_type"))
        put(l, _(" from %s"), "source");
}

/* Appends a text without the signature, with which every one begins. */
static void put_text(struct line *l)
{
    struct sw_str text = sw_json_text(l->of, "text");

    if (sw_str_starts(text, SW_STR("【")) && sw_str_has(text, "】"))
        text = sw_str_sub(text, sw_str_find(text, SW_STR("】")) + strlen("】"), text.n);
    if (text.n > 0)
        sw_buf_printf(&l->text, "%s%.*s", _(": "), SW_STR_ARG(text));
}

static void put_message(struct line *l)
{
    put(l, "%s → ", "message_kind");
    put_person(l);
    if (is_kind(l->of, "message")) {
        put_text(l);
        return;
    }
    put(l, _(": %s"), "status");
    put(l, _(" (%s)"), "detail");
}

static void put_step(struct line *l)
{
    put_family(l, false);
    put(l, _(": %s"), "step_kind");
    if (put(l, _(", by %s"), "name"))
        put(l, _("; now %s"), "state");
    put(l, _(" (%s)"), "text");
}

static void put_sentence(struct line *l)
{
    if (is_kind(l->of, "level")) {
        put_level(l);
    } else if (sw_json_get(l->of, "message") != NULL) {
        put_message(l);
    } else if (sw_json_get(l->of, "step_kind") != NULL) {
        put_step(l);
    } else if (is_kind(l->of, "reply")) {
        put_person(l);
        put(l, _(": “%s”"), "text");
    } else if (is_kind(l->of, "rejected")) {
        put(l, _("input %s"), "number");
        put(l, _(" from %s"), "source");
        put(l, _(": %s"), "rejection_kind");
        put(l, _(" (%s)"), "detail");
    } else {
        put(l, is_kind(l->of, "recovery") ? _("%s — now over") : "%s", "text");
    }
}

/* ---- the layout --------------------------------------------------------------------------- */

/* Returns the SGR parameters of an activity's keyword. */
static const char *colour_of(const struct sw_json *activity)
{
    static const char *const colours[][2] = {
        {"red", "1;31"},  {"orange", "1;38;5;208"}, {"yellow", "1;33"}, {"fault", "1;37;41"},
        {"ladder", "35"}, {"recovery", "32"},       {"reply", "36"},    {"rejected", "31"},
        {"case", "32"},   {"message", "34"},        {"delivery", "2"}};
    const struct sw_str word = name_of(activity, is_kind(activity, "level") ? "level" : "kind");
    const enum sw_delivery_status status = sw_delivery_status_parse(name_of(activity, "status"));

    if (sw_delivery_statuses[status].is_lost)
        return "31";
    for (size_t i = 0; i < SW_COUNTOF(colours); i++) {
        if (sw_str_is(word, colours[i][0]))
            return colours[i][1];
    }
    return "1";
}

static void pad(struct sw_buf *line, size_t from, size_t width)
{
    do
        sw_buf_char(line, ' ');
    while (sw_utf8_width(sw_str_sub(sw_buf_view(line), from, line->n)) < width);
}

/* Appends as much of a text as fits. A reply or an event can hold anything, so control characters
 * become spaces. */
static void put_fitted(struct sw_buf *line, struct sw_str text, size_t columns)
{
    size_t width = sw_utf8_width(sw_buf_view(line));
    const bool fits = width + sw_utf8_width(text) < columns;

    for (size_t at = 0, from = 0; at < text.n; from = at) {
        const int32_t c = sw_utf8_next(text, &at);
        const bool is_control = c < ' ' || (c >= 0x7f && c < 0xa0);
        const struct sw_str character =
            is_control ? SW_STR(" ") : sw_str_sub(text, from, at - from);

        width += sw_utf8_width(character);
        if (!fits && width + 2 > columns) {
            sw_buf_cstr(line, "…");
            return;
        }
        sw_buf_str(line, character);
    }
}

/* Appends the time. On a terminal, first prints the date if it is another than the last line's. */
static void put_time(struct sw_buf *line, struct sw_str at, bool is_terminal)
{
    static char shown[DATE_LENGTH + 1];
    const struct sw_str date = sw_str_sub(at, 0, DATE_LENGTH);

    if (!is_terminal) {
        sw_buf_printf(line, "%.*s ", SW_STR_ARG(date));
    } else if (!sw_str_is(date, shown)) {
        snprintf(shown, sizeof(shown), "%.*s", SW_STR_ARG(date));
        printf("── %s ──\n", shown);
    }
    sw_buf_str(line, sw_str_sub(at, DATE_LENGTH + 1, TIME_LENGTH));
    sw_buf_cstr(line, "  ");
}

static void print_line(const struct sw_json *activity, int64_t number, struct sw_str sentence)
{
    const bool is_terminal = isatty(STDOUT_FILENO) != 0;
    const bool has_colour = is_terminal && sw_str(getenv("NO_COLOR")).n == 0 &&
                            !sw_str_is(sw_str(getenv("TERM")), "dumb");
    struct winsize window = {0};
    struct sw_buf line = {0};
    size_t start, end, column;

    put_time(&line, sw_json_text(activity, "at"), is_terminal);
    start = line.n;
    put_cell(activity, is_kind(activity, "level") ? "level" : "kind", &line);
    end = line.n;
    pad(&line, start, sw_speaks_chinese() ? CHINESE_WIDTH : KEYWORD_WIDTH);
    column = line.n;
    if (number > 0)
        sw_buf_printf(&line, "#%lld", (long long)number);
    pad(&line, column, CASE_WIDTH);
    if (is_terminal)
        ioctl(STDOUT_FILENO, TIOCGWINSZ, &window);
    put_fitted(&line, sentence, window.ws_col > 0 ? window.ws_col : SIZE_MAX);
    if (has_colour)
        printf("\033[2m%.*s\033[0;%sm%.*s\033[0m%s\n", (int)start, line.p, colour_of(activity),
               (int)(end - start), line.p + start, line.p + end);
    else
        puts(line.p);
    sw_buf_free(&line);
}

void cli_watch_print(const struct sw_json *activity)
{
    struct line l = {.of = activity};

    put_sentence(&l);
    print_line(activity, sw_json_int(activity, "case"), sw_buf_view(&l.text));
    sw_buf_free(&l.text);
}

/* ---- sums --------------------------------------------------------------------------------- */

/* Returns the field by which a flood of this kind is divided. */
static const char *group_key(const struct sw_json *activity)
{
    static const char *const keys[] = {"step_kind", "status", "message_kind", "rejection_kind"};

    for (size_t i = 0; i < SW_COUNTOF(keys); i++) {
        if (sw_json_get(activity, keys[i]) != NULL)
            return keys[i];
    }
    return "kind";
}

void cli_watch_put_group(const struct sw_json *activity, struct sw_buf *out)
{
    put_cell(activity, is_kind(activity, "level") ? "level" : "kind", out);
    sw_buf_char(out, ' ');
    put_cell(activity, group_key(activity), out);
}

void cli_watch_print_sum(const struct sw_json *last, uint64_t count)
{
    struct line l = {.of = last};

    sw_buf_printf(&l.text, _("… and %llu more"), (unsigned long long)count);
    put(&l, _(": %s"), group_key(last));
    print_line(last, 0, sw_buf_view(&l.text));
    sw_buf_free(&l.text);
}
