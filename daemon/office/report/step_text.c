/* step_text.c - puts a recorded step into words, for `why` and the paper file of a case.
 *
 * The text is in Chinese in every locale, because county offices read it. */
#include "office/report/step_text.h"
#include "base/clock.h"
#include "core/engine/notify/delivery_status.h"
#include "core/rules/steps.h"
#include "office/report/local_time.h"
#include <shouwang/base/json.h>
#include <stdlib.h>

/* ---- words -------------------------------------------------------------------------------- */

static const struct {
    const char *word, *label;
} labels[] = {
    {"engine", "系统"},
    {"gateway", "网关"},
};

/* Returns the Chinese label of a step kind, delivery status or actor, or else the word itself. */
static struct sw_str label_of(struct sw_str word)
{
    enum sw_step step = sw_step_by_name(word);

    if (step < SW_STEP_KINDS)
        return sw_str(sw_step_kinds[step].chinese);
    if (sw_delivery_status_parse(word) < SW_DELIVERY_OTHER)
        return sw_str(sw_delivery_statuses[sw_delivery_status_parse(word)].chinese);
    for (size_t i = 0; i < SW_COUNTOF(labels); i++) {
        if (sw_str_is(word, labels[i].word))
            return sw_str(labels[i].label);
    }
    return word;
}

/* Appends a time as "2026-03-01 09:00:00". */
static void put_when(struct sw_buf *out, sw_time at)
{
    char text[SW_RFC3339_SIZE];
    struct sw_str when = sw_str(sw_rfc3339_format(at, sw_local_utc_offset(at), text));

    sw_buf_printf(out, "%.*s %.*s", SW_STR_ARG(sw_str_sub(when, 0, 10)),
                  SW_STR_ARG(sw_str_sub(when, 11, 8)));
}

/* ---- a step ------------------------------------------------------------------------------- */

static const char indent[] = "       ";

/* Appends a parameter or fact. `words` has its label and unit, and `v` its origin. */
static void put_value(struct sw_buf *out, const char *what, const struct sw_json *words,
                      struct sw_str text, const struct sw_json *v)
{
    sw_buf_printf(out, "%s%s：%.*s = %.*s%.*s", indent, what,
                  SW_STR_ARG(sw_json_word(words, "label")), SW_STR_ARG(text),
                  SW_STR_ARG(sw_json_word(words, "unit")));
    if (sw_json_word(v, "rests_on").n > 0)
        sw_buf_printf(out, "（%.*s）", SW_STR_ARG(sw_json_word(v, "rests_on")));
    sw_buf_char(out, '\n');
}

/* Appends the number in the JSON member `key` of `v` as a score, followed by "分" (points). */
static void put_points(struct sw_buf *out, const struct sw_json *v, const char *key)
{
    char text[64];

    snprintf(text, sizeof(text), "%.*s", SW_STR_ARG(sw_json_word(v, key)));
    sw_buf_printf(out, "%.4g分", strtod(text, NULL));
}

/* Appends the parameters or facts that a legend lists under `key`, with the step's `values`. */
static void put_values(struct sw_buf *out, const char *what, const char *key,
                       const struct sw_json *legend, const struct sw_json *values)
{
    for (const struct sw_json *words = sw_json_first(legend, key); words != NULL;
         words = words->next) {
        const struct sw_json *v =
            sw_json_get_str(sw_json_get(values, key), sw_json_word(words, "name"));

        if (v == NULL)
            put_value(out, what, words, sw_json_word(words, "value"), words);
        else if (v->kind == SW_JOBJECT)
            put_value(out, what, words, sw_json_word(v, "text"), v);
        else
            put_value(out, what, words, v->kind == SW_JNULL ? SW_STR("") : v->text, words);
    }
}

/* Returns a field's recorded value, with true and false in Chinese. */
static struct sw_str in_words(struct sw_str value)
{
    if (sw_str_is(value, "true"))
        return SW_STR("：是");
    return sw_str_is(value, "false") ? SW_STR("：否") : value;
}

/* Appends an event from its day and field values, with the words of its `stream` in a legend. */
static void put_event(struct sw_buf *out, const struct sw_json *stream, const struct sw_json *day,
                      bool in_brief)
{
    const struct sw_json *field = sw_json_first(stream, "fields");
    const char *between = "";

    sw_buf_printf(out, "%s事实：%.*s %.*s ", indent, SW_STR_ARG(day->text),
                  SW_STR_ARG(sw_json_word(stream, "label")));
    for (const struct sw_json *v = day->next; v != NULL && field != NULL;
         v = v->next, field = field->next) {
        if (v->kind == SW_JNULL)
            continue;
        sw_buf_printf(out, "%s%.*s%.*s%.*s", between, SW_STR_ARG(sw_json_word(field, "label")),
                      SW_STR_ARG(in_brief ? in_words(v->text) : v->text),
                      SW_STR_ARG(sw_json_word(field, "unit")));
        between = "，";
    }
    sw_buf_char(out, '\n');
}

/* Appends what one rule read, from its legend and the step's values. */
static void put_reads(struct sw_buf *out, const struct sw_json *legend,
                      const struct sw_json *values, bool in_brief)
{
    if (!in_brief) {
        put_values(out, "参数", "params", legend, values);
        put_values(out, "户情", "facts", legend, values);
    }
    for (const struct sw_json *s = sw_json_first(legend, "events"); s != NULL; s = s->next) {
        const struct sw_json *events =
            sw_json_get_str(sw_json_get(values, "events"), sw_json_word(s, "stream"));

        for (const struct sw_json *e = events == NULL ? NULL : events->first; e != NULL;
             e = e->next) {
            if (e->first != NULL)
                put_event(out, s, e->first, in_brief);
        }
    }
}

/* Appends the causes of a step, each with the parameters, facts and events that its rule read. The
 * member "legends" of `data` has the digest of each cause's legend, in the same order. */
static enum sw_code put_causes(struct sw_query *q, const struct sw_json *data, bool in_brief,
                               struct sw_buf *out, struct sw_err *err)
{
    const struct sw_json *digest = sw_json_first(data, "legends");
    struct sw_arena arena = {0};
    enum sw_code rc = SW_OK;

    for (const struct sw_json *c = sw_json_first(data, "causes"); c != NULL && rc == SW_OK;
         c = c->next) {
        struct sw_buf text = {0};
        struct sw_json *legend;

        sw_buf_printf(out, "     原因：%.*s（规则 %.*s，", SW_STR_ARG(sw_json_word(c, "label")),
                      SW_STR_ARG(sw_json_word(c, "rule")));
        put_points(out, c, "points");
        sw_buf_printf(out, "）%.*s\n", SW_STR_ARG(sw_json_word(c, "text")));
        if (digest == NULL)
            continue;
        rc = sw_query_bundle(q, digest->text, &text, err);
        if (sw_json_parse(&arena, sw_buf_move(&text, &arena), &legend, NULL) == SW_OK)
            put_reads(out, legend, sw_json_get(data, "values"), in_brief);
        digest = digest->next;
    }
    sw_arena_free(&arena);
    return rc;
}

/* Appends the text `what`, then a person's id and name. In brief, a name replaces the id. */
static void put_person(struct sw_buf *out, const char *what, struct sw_str id, struct sw_str name,
                       bool in_brief)
{
    if (in_brief && name.n > 0)
        sw_buf_printf(out, "%s%.*s", what, SW_STR_ARG(name));
    else
        sw_buf_printf(out, "%s%.*s%s%.*s", what, SW_STR_ARG(id), name.n > 0 ? " " : "",
                      SW_STR_ARG(name));
}

static void put_state(struct sw_buf *out, const struct sw_json *data, bool in_brief)
{
    if (sw_json_word(data, "state_label").n == 0)
        /* Append nothing for a step that does not record the case's state, such as one about a
         * message. */
        return;
    sw_buf_printf(out, "     此后：%.*s，%.*s ", SW_STR_ARG(sw_json_word(data, "state_label")),
                  SW_STR_ARG(sw_json_word(data, "level_label")));
    put_points(out, data, "score");
    if (sw_json_word(data, "outcome").n > 0)
        sw_buf_printf(out, "，结果：%.*s", SW_STR_ARG(sw_json_word(data, "outcome_label")));
    if (sw_json_word(data, "owner").n > 0)
        put_person(out, "，责任人 ", sw_json_word(data, "owner"), sw_json_word(data, "owner_name"),
                   in_brief);
    if (sw_json_int(data, "due_us") > 0) {
        sw_buf_cstr(out, "，期限 ");
        put_when(out, sw_json_int(data, "due_us"));
    }
    sw_buf_printf(out, "；规则集 %.*s\n", 12, sw_json_word(data, "rules").p);
}

enum sw_code sw_step_text(struct sw_query *q, const struct sw_step_row *step, bool in_brief,
                          struct sw_buf *out, struct sw_err *err)
{
    struct sw_arena arena = {0};
    struct sw_json *data;
    enum sw_code rc = SW_OK;

    if (step->data.n == 0 || sw_json_parse(&arena, step->data, &data, NULL) != SW_OK)
        data = NULL;
    put_when(out, step->at);
    sw_buf_printf(out, "  %.*s（", SW_STR_ARG(label_of(step->kind)));
    if (sw_json_get(data, "erased") != NULL) {
        sw_buf_cstr(out, "内容已删除）\n");
    } else {
        put_person(out, "", label_of(step->actor), sw_json_word(data, "actor_name"), in_brief);
        sw_buf_printf(out, "）%.*s\n", SW_STR_ARG(step->text));
        rc = put_causes(q, data, in_brief, out, err);
        put_state(out, data, in_brief);
    }
    sw_arena_free(&arena);
    return rc;
}
