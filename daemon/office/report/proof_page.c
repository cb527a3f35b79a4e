/* proof_page.c - renders the proof of a case as a printable page for the paper file. A proof is a
 * document with the case's steps, messages and rules, whose hashes allow it to be checked without
 * the database.
 *
 * The page is in Chinese in every locale, because county offices read it. */
#include "core/engine/notify/delivery_status.h"
#include "core/rules/steps.h"
#include "office/report/proof.h"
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
static void put_when(struct sw_buf *out, sw_time at, int32_t offset)
{
    char text[SW_RFC3339_SIZE];
    struct sw_str when = sw_str(sw_rfc3339_format(at, offset, text));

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

/* Appends the causes of a step, each with the parameters, facts and events that its rule read.
 * `legend` is the text of the first cause's legend, or NULL if the step cites none. */
static void put_causes(struct sw_buf *out, const struct sw_json *data, const struct sw_json *legend,
                       bool in_brief, struct sw_arena *arena)
{
    for (const struct sw_json *c = sw_json_first(data, "causes"); c != NULL; c = c->next) {
        struct sw_json *words;

        sw_buf_printf(out, "     原因：%.*s（规则 %.*s，", SW_STR_ARG(sw_json_word(c, "label")),
                      SW_STR_ARG(sw_json_word(c, "rule")));
        put_points(out, c, "points");
        sw_buf_printf(out, "）%.*s\n", SW_STR_ARG(sw_json_word(c, "text")));
        if (legend != NULL && sw_json_parse(arena, legend->text, &words, NULL) == SW_OK)
            put_reads(out, words, sw_json_get(data, "values"), in_brief);
        legend = legend == NULL ? NULL : legend->next;
    }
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

static void put_state(struct sw_buf *out, const struct sw_json *data, int32_t offset, bool in_brief)
{
    if (sw_json_word(data, "row").n == 0)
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
        put_when(out, sw_json_int(data, "due_us"), offset);
    }
    sw_buf_printf(out, "；规则集 %.*s\n", 12, sw_json_word(data, "rules").p);
}

void sw_proof_step(const struct sw_json *step, int32_t offset, bool in_brief,
                   struct sw_arena *arena, struct sw_buf *out)
{
    struct sw_json *data = NULL;
    struct sw_err err;

    if (sw_json_word(step, "data").n > 0 &&
        sw_json_parse(arena, sw_json_word(step, "data"), &data, &err) != SW_OK)
        data = NULL;
    put_when(out, sw_json_int(step, "at_us"), offset);
    sw_buf_printf(out, "  %.*s（", SW_STR_ARG(label_of(sw_json_word(step, "kind"))));
    if (sw_json_word(step, "content").n > 0) {
        sw_buf_cstr(out, "内容已删除）\n");
        return;
    }
    put_person(out, "", label_of(sw_json_word(step, "actor")), sw_json_word(data, "actor_name"),
               in_brief);
    sw_buf_printf(out, "）%.*s\n", SW_STR_ARG(sw_json_word(step, "text")));
    if (data == NULL)
        return;
    put_causes(out, data, sw_json_first(step, "legends"), in_brief, arena);
    put_state(out, data, offset, in_brief);
}

/* ---- the page ----------------------------------------------------------------------------- */

static void put_head(struct sw_buf *out, const struct sw_json *proof, int32_t offset)
{
    const struct sw_json *c = sw_json_get(proof, "case");

    sw_buf_printf(out, "防返贫预警个案台账  第%.*s号\n\n", SW_STR_ARG(sw_json_word(c, "number")));
    sw_buf_printf(out, "对象：%.*s %.*s %.*s（区划 %.*s）\n", SW_STR_ARG(sw_json_word(c, "place")),
                  SW_STR_ARG(sw_json_word(c, "name")), SW_STR_ARG(sw_json_word(c, "household")),
                  SW_STR_ARG(sw_json_word(c, "area")));
    sw_buf_cstr(out, "立案：");
    put_when(out, sw_json_int(c, "opened_us"), offset);
    sw_buf_cstr(out, "\n打印：");
    put_when(out, sw_json_int(proof, "printed_us"), offset);
    sw_buf_printf(out, "  守望 %.*s\n", SW_STR_ARG(sw_json_word(proof, "version")));
}

static void put_steps(struct sw_buf *out, const struct sw_json *proof, int32_t offset)
{
    struct sw_arena arena = {0};
    int n = 0;

    sw_buf_cstr(out, "\n一、经过\n\n");
    for (const struct sw_json *s = sw_json_first(proof, "steps"); s != NULL; s = s->next) {
        sw_arena_reset(&arena);
        sw_buf_printf(out, "%d. ", ++n);
        sw_proof_step(s, offset, false, &arena, out);
        sw_buf_printf(out, "     总第%.*s步，指纹 %.*s\n", SW_STR_ARG(sw_json_word(s, "position")),
                      SW_STR_ARG(sw_json_word(s, "hash")));
    }
    sw_arena_free(&arena);
}

static void put_messages(struct sw_buf *out, const struct sw_json *proof, int32_t offset)
{
    sw_buf_cstr(out, "\n二、消息\n\n");
    for (const struct sw_json *m = sw_json_first(proof, "messages"); m != NULL; m = m->next) {
        sw_buf_printf(out, "%.*s  ", SW_STR_ARG(sw_json_word(m, "id")));
        put_when(out, sw_json_int(m, "created_us"), offset);
        sw_buf_printf(out, "  %.*s %.*s", SW_STR_ARG(sw_json_word(m, "gateway")),
                      SW_STR_ARG(sw_json_word(m, "to")));
        if (sw_json_word(m, "status").n > 0) {
            sw_buf_printf(out, "  %.*s ", SW_STR_ARG(label_of(sw_json_word(m, "status"))));
            put_when(out, sw_json_int(m, "status_at_us"), offset);
        }
        sw_buf_printf(out, "\n     %.*s\n", SW_STR_ARG(sw_json_word(m, "body")));
    }
}

static void put_rules(struct sw_buf *out, const struct sw_json *proof)
{
    sw_buf_cstr(out, "\n三、规则原文\n");
    for (const struct sw_json *r = sw_json_first(proof, "rules"); r != NULL; r = r->next) {
        struct sw_str text = sw_json_word(r, "text");
        struct sw_str line;

        sw_buf_printf(out, "\n规则 %.*s，%.*s，规则集 %.*s\n原文指纹 %.*s\n",
                      SW_STR_ARG(sw_json_word(r, "rule")), SW_STR_ARG(sw_json_word(r, "file")),
                      SW_STR_ARG(sw_json_word(r, "digest")), SW_STR_ARG(sw_json_word(r, "sha256")));
        while (text.n > 0 && sw_str_split(&text, '\n', &line))
            sw_buf_printf(out, "  | %.*s\n", SW_STR_ARG(line));
    }
}

static void put_foot(struct sw_buf *out, const struct sw_json *proof)
{
    const struct sw_json *record = sw_json_get(proof, "record");
    struct sw_str end = SW_STR("");

    for (const struct sw_json *s = sw_json_first(proof, "steps"); s != NULL; s = s->next)
        end = sw_json_word(s, "hash");
    sw_buf_printf(out, "\n四、校验\n\n本案链尾 %.*s\n", SW_STR_ARG(end));
    sw_buf_printf(out, "总链 共%.*s步，链尾 %.*s\n", SW_STR_ARG(sw_json_word(record, "steps")),
                  SW_STR_ARG(sw_json_word(record, "link")));
    sw_buf_printf(out, "核对数据库：shouwang db verify --head %.*s:%.*s\n",
                  SW_STR_ARG(sw_json_word(record, "steps")),
                  SW_STR_ARG(sw_json_word(record, "link")));
}

void sw_proof_print(const struct sw_json *proof, FILE *out)
{
    const struct sw_json *values = sw_json_get(proof, "pseudonyms");
    int32_t offset = (int32_t)sw_json_int(proof, "utc_offset_s");
    struct sw_buf page = {0};
    struct sw_pseudonym p;
    struct sw_str rest;

    put_head(&page, proof, offset);
    put_steps(&page, proof, offset);
    put_messages(&page, proof, offset);
    put_rules(&page, proof);
    put_foot(&page, proof);
    for (rest = sw_buf_view(&page); sw_pseudonym_next(&rest, &p);) {
        char token[SW_PSEUDONYM_SIZE];
        struct sw_str value;

        snprintf(token, sizeof(token), "%.*s", SW_STR_ARG(p.token));
        value = sw_json_get(values, token) == NULL ? p.hint : sw_json_text(values, token);
        fprintf(out, "%.*s%.*s", SW_STR_ARG(p.before), SW_STR_ARG(value));
    }
    fprintf(out, "%.*s", SW_STR_ARG(rest));
    sw_buf_free(&page);
}
