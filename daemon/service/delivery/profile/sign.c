/* sign.c - the operations ("primitives"), such as `hmac`, `join` and `now`, from which the `sign`
 * block of a gateway profile computes a request's signature step by step.
 *
 * Each primitive is one row of a table, with a function to load it and one to run it. All `now`
 * steps of an attempt use the same clock reading and all `random_hex` steps the same bytes, so a
 * date and a timestamp can never disagree. */
#include "base/crypto/crypt.h"
#include "base/text/i18n.h"
#include "service/delivery/eval_internal.h"
#include "service/delivery/http.h"
#include "service/delivery/load_internal.h"
#include <shouwang/base/date.h>
#include <time.h>

const char *const sw_encodings[] = {"raw", "hex_lower", "hex_upper", "base64", NULL};

struct primitive {
    const char *word;
    /* Loads the argument `y` that follows this operation's name in a signing step. NULL if the
     * operation needs only the argument's text, which is in step.word. */
    void (*load)(struct profile_loader *l, struct step *s, const struct sw_yaml *y);
    struct sw_str (*run)(struct eval *e, const struct step *s);
    /* the YAML keys that a step with this operation may have, besides the operation's name and
     * `when` */
    const char *keys[4];
    /* how many of the first entries of the array `keys` a signing step must have */
    size_t needed;
    /* the operation's result is binary, unless the step's `out` key selects an encoding such as
     * hex */
    bool gives_bytes;
};

static struct sw_str encode(struct eval *e, enum encoding how, const void *bytes, size_t n)
{
    static void (*const put[])(struct sw_buf *, struct sw_str) = {sw_buf_str, sw_hex_put,
                                                                  sw_hex_put, sw_base64_put};
    struct sw_buf out = {0};

    put[how](&out, (struct sw_str){bytes, n});
    for (size_t i = 0; how == OUT_HEX_UPPER && i < out.n; i++) {
        if (out.p[i] >= 'a')
            out.p[i] -= 'a' - 'A';
    }
    return sw_buf_move(&out, e->arena);
}

/* ---- text, concat, map, field, header ----------------------------------------------------- */

static void load_data(struct profile_loader *l, struct step *s, const struct sw_yaml *y)
{
    sw_load_operand(l, y, &s->data);
}

static struct sw_str run_text(struct eval *e, const struct step *s)
{
    return sw_eval_operand(e, &s->data);
}

static struct sw_str run_map(struct eval *e, const struct step *s)
{
    struct sw_str word = sw_eval_operand(e, &s->data);

    for (size_t i = 0; i < s->values.n; i++) {
        if (sw_str_eq(s->values.at[i].name, word))
            return sw_eval_string(e, &s->values.at[i].value);
    }
    return sw_eval_string(e, &s->otherwise);
}

static void load_field(struct profile_loader *l, struct step *s, const struct sw_yaml *y)
{
    sw_load_path(l, y, &s->path);
}

static struct sw_str run_field(struct eval *e, const struct step *s)
{
    return sw_scalar_text(sw_path_json(&s->path, e->event));
}

static struct sw_str run_header(struct eval *e, const struct step *s)
{
    return e->call == NULL || e->call->header == NULL ? ABSENT
                                                      : e->call->header(e->call->ctx, s->word.p);
}

/* ---- now, random_hex ---------------------------------------------------------------------- */

static void load_now(struct profile_loader *l, struct step *s, const struct sw_yaml *y)
{
    struct sw_str form = y->text;

    s->count = sw_tree_int(s->written, "plus_s", 0);
    for (size_t i = 0; i < form.n; i++) {
        if (form.p[i] == '%' && (++i == form.n || strchr("YmdHMS", form.p[i]) == NULL))
            LOAD_ERROR(l, sw_yaml_place(y, i - 1),
                       _("now: after %% only Y m d H M S (of UTC); or unix_s, unix_ms"));
    }
    if (memchr(form.p, '%', form.n) == NULL && !sw_str_is(form, "unix_s") &&
        !sw_str_is(form, "unix_ms"))
        LOAD_ERROR(l, y->at, _("now: expected unix_s, unix_ms or a form such as \"%%Y-%%m-%%d\""));
}

/* Appends one field of the time `tm` to `out`. `letter` selects the field as in strftime(), and is
 * one of Y, m, d, H, M and S. */
static void put_time(struct sw_buf *out, char letter, const struct tm *tm)
{
    switch (letter) {
    case 'Y': sw_buf_printf(out, "%04d", tm->tm_year + 1900); break;
    case 'm': sw_buf_printf(out, "%02d", tm->tm_mon + 1); break;
    case 'd': sw_buf_printf(out, "%02d", tm->tm_mday); break;
    case 'H': sw_buf_printf(out, "%02d", tm->tm_hour); break;
    case 'M': sw_buf_printf(out, "%02d", tm->tm_min); break;
    default: sw_buf_printf(out, "%02d", tm->tm_sec);
    }
}

static struct sw_str run_now(struct eval *e, const struct step *s)
{
    sw_time now = e->attempt->now + s->count * SW_SECOND;
    time_t seconds = (time_t)sw_floor_div(now, SW_SECOND);
    struct sw_str form = s->word;
    struct sw_buf out = {0};
    struct tm tm;

    if (sw_str_is(form, "unix_s"))
        return sw_arena_printf(e->arena, "%lld", (long long)seconds);
    if (sw_str_is(form, "unix_ms"))
        return sw_arena_printf(e->arena, "%lld", (long long)sw_floor_div(now, SW_SECOND / 1000));
    gmtime_r(&seconds, &tm);
    for (size_t i = 0; i < form.n; i++) {
        if (form.p[i] == '%')
            put_time(&out, form.p[++i], &tm);
        else
            sw_buf_char(&out, form.p[i]);
    }
    return sw_buf_move(&out, e->arena);
}

static struct sw_str run_random(struct eval *e, const struct step *s)
{
    return encode(e, s->out, e->attempt->random, (size_t)sw_tree_int(s->written, "random_hex", 0));
}

/* ---- join, json --------------------------------------------------------------------------- */

static void load_join(struct profile_loader *l, struct step *s, const struct sw_yaml *y)
{
    if (y->kind == SW_YLIST)
        sw_load_pairs(l, y, &s->values);
    else
        s->input = sw_load_symbol(l, y, y->text, 0);
    if (s->input != NULL && s->input->shape != SHAPE_LIST)
        LOAD_ERROR(l, y->at, _("join: %s is no list"), y->text.p);
}

static void put_item(struct sw_buf *out, const struct step *s, struct sw_str item, size_t *n)
{
    if (item.p == NULL)
        return;
    if ((*n)++ > 0)
        sw_buf_str(out, s->separator);
    sw_buf_str(out, s->prefix);
    sw_buf_str(out, item);
}

/* Runs a `join` step of a request's signature: returns the step's listed values joined into one
 * string. Absent values are omitted. Returns ABSENT if no value remains. */
static struct sw_str run_join(struct eval *e, const struct step *s)
{
    struct sw_str list = s->input == NULL ? ABSENT : sw_eval_symbol(e, s->input);
    struct sw_buf out = {0};
    size_t n = 0;

    for (struct sw_str item; sw_list_next(&list, &item);)
        put_item(&out, s, item, &n);
    for (size_t i = 0; i < s->values.n; i++)
        put_item(&out, s, sw_eval_string(e, &s->values.at[i].value), &n);
    return n == 0 ? ABSENT : sw_buf_move(&out, e->arena);
}

static void load_json(struct profile_loader *l, struct step *s, const struct sw_yaml *y)
{
    s->input = sw_load_symbol(l, y, y->text, 0);
    if (s->input != NULL && s->input->shape != SHAPE_LIST && s->input->shape != SHAPE_JSON)
        LOAD_ERROR(l, y->at, _("json: %s is neither a list nor JSON"), y->text.p);
}

static struct sw_str run_json(struct eval *e, const struct step *s)
{
    struct sw_str value = sw_eval_symbol(e, s->input);
    struct sw_buf out = {0};
    struct sw_jw w = {.out = &out};
    struct sw_json *tree;

    if (value.p == NULL)
        return ABSENT;
    if (s->input->shape == SHAPE_LIST)
        sw_list_json(e, &w, value, SW_STR(""));
    else if (sw_json_parse(e->arena, value, &tree, NULL) == SW_OK)
        sw_jw_value(&w, tree);
    return sw_buf_move(&out, e->arena);
}

/* ---- digest, hmac ------------------------------------------------------------------------- */

#define NO_SUCH_DIGEST _("no such digest; there are md5, sha1, sha256 and sm3")

/* Loads a `digest` or `hmac` signing step. If the algorithm is given by a ${name}, it is checked
 * only later, when a request is built to test the gateway's configuration. */
static void load_digest(struct profile_loader *l, struct step *s, const struct sw_yaml *y)
{
    unsigned char out[SW_DIGEST_MAX];

    sw_load_string(l, y, &s->algorithm);
    if (strchr(y->text.p, '$') == NULL && sw_digest(y->text.p, SW_STR(""), out) == 0)
        LOAD_ERROR(l, y->at, NO_SUCH_DIGEST);
    sw_load_operand(l, sw_yaml_get(s->written, "data"), &s->data);
    sw_load_operand(l, sw_yaml_get(s->written, "key"), &s->key);
    s->count = sw_tree_int(s->written, "key_bytes", sw_yaml_get(s->written, "key") != NULL);
}

static struct sw_str run_digest(struct eval *e, const struct step *s)
{
    const char *name = sw_arena_str(e->arena, sw_eval_string(e, &s->algorithm)).p;
    struct sw_str data = sw_eval_operand(e, &s->data);
    struct sw_str key = sw_eval_operand(e, &s->key);
    size_t least = (size_t)s->count;
    unsigned char out[SW_DIGEST_MAX];
    size_t n;

    if (data.p == NULL || (least > 0 && key.p == NULL))
        return ABSENT;
    if (key.n < least) /* a short key would make the signature easy to forge */
        return sw_eval_fail(e, _("the secret has %zu bytes; at least %zu are needed"), key.n,
                            least);
    n = least > 0 ? sw_hmac(name, key, data, out) : sw_digest(name, data, out);
    return n == 0 ? sw_eval_fail(e, NO_SUCH_DIGEST) : encode(e, s->out, out, n);
}

/* ---- base64, url_encode ------------------------------------------------------------------- */

static struct sw_str run_base64(struct eval *e, const struct step *s)
{
    struct sw_str data = sw_eval_operand(e, &s->data);

    return data.p == NULL ? ABSENT : encode(e, OUT_BASE64, data.p, data.n);
}

static struct sw_str run_url_encode(struct eval *e, const struct step *s)
{
    struct sw_str data = sw_eval_operand(e, &s->data);
    struct sw_buf out = {0};

    sw_url_encode(&out, data);
    return data.p == NULL ? ABSENT : sw_buf_move(&out, e->arena);
}

static void load_decode(struct profile_loader *l, struct step *s, const struct sw_yaml *y)
{
    s->prefix = sw_tree_text(y, "strip_prefix");
    sw_load_operand(l, y->kind == SW_YMAP ? sw_yaml_get(y, "value") : y, &s->data);
}

static struct sw_str run_decode(struct eval *e, const struct step *s)
{
    struct sw_str text = sw_eval_operand(e, &s->data);
    struct sw_buf out = {0};

    if (text.p == NULL)
        return ABSENT;
    if (sw_str_starts(text, s->prefix))
        text = sw_str_sub(text, s->prefix.n, text.n);
    text = sw_base64_decode(&out, text)
               ? encode(e, s->out, out.p, out.n)
               : sw_eval_fail(e, _("base64_decode: the value is not base64"));
    sw_buf_free(&out);
    return text;
}

/* ---- the table of primitives -------------------------------------------------------------- */

static const struct primitive primitives[] = {
    {"text", load_data, .run = run_text},
    {"concat", load_data, run_text, .gives_bytes = true},
    {"map", load_data, run_map, {"values", "else"}, .needed = 1},
    {"field", load_field, .run = run_field},
    {"header", NULL, .run = run_header},
    {"now", load_now, run_now, .keys = {"plus_s"}},
    {"random_hex", NULL, run_random, .keys = {"out"}},
    {"join", load_join, run_join, .keys = {"sep", "prefix"}},
    {"json", load_json, .run = run_json},
    {"digest", load_digest, run_digest, {"data", "out"}, .needed = 2},
    {"hmac", load_digest, run_digest, {"key", "data", "out", "key_bytes"}, .needed = 3},
    {"base64", load_data, .run = run_base64},
    {"base64_decode", load_decode, run_decode, {"out"}, .gives_bytes = true},
    {"url_encode", load_data, .run = run_url_encode},
    {"canon_query", NULL, sw_canon_query, .keys = {"except", "sep", "equals", "plain"}},
    {"canon_headers", load_data, sw_canon_headers, .keys = {"lower"}},
};

static void declare_step(struct profile_loader *l, const struct sw_yaml *map)
{
    struct symbol *symbol = sw_load_declare(l, map->key, map->key_at, FROM_STEP);
    const struct sw_yaml *out = sw_yaml_get(map, "out");
    const struct primitive *how = primitives;

    if (symbol == NULL)
        return;
    /* Find the operation, such as `hmac`, that this signing step names as one of its YAML keys. The
     * profile was validated, so the array `primitives` has a match. */
    while (sw_yaml_get(map, how->word) == NULL)
        how++;
    l->p->steps[symbol->index] = (struct step){
        .written = map,
        .how = how,
        .word = sw_tree_text(map, how->word),
        .out = out != NULL || how->gives_bytes ? sw_tree_word(out, sw_encodings) : OUT_HEX,
        .separator = sw_tree_text(map, "sep"),
        .equals = sw_tree_text(map, "equals"),
        .except = sw_tree_text(map, "except"),
        .prefix = sw_tree_text(map, "prefix"),
        .is_plain = sw_tree_is(map, "plain", "true"),
        .is_lower = sw_tree_is(map, "lower", "true"),
    };
    symbol->shape = l->p->steps[symbol->index].out == OUT_RAW ? SHAPE_RAW : SHAPE_TEXT;
}

static void load_step(struct profile_loader *l, struct step *s)
{
    const struct primitive *how = s->how;
    const struct sw_yaml *when = sw_yaml_get(s->written, "when");
    const char *known[SW_COUNTOF(how->keys) + 2] = {how->word, "when"};
    size_t n = 2;

    for (size_t i = 0; i < SW_COUNTOF(how->keys) && how->keys[i] != NULL; i++) {
        known[n++] = how->keys[i];
        if (i < how->needed)
            sw_load_needed(l, s->written, how->keys[i]);
    }
    sw_load_keys(l, s->written, known, n);
    if (when != NULL)
        s->when = sw_load_symbol(l, when, when->text, 0);
    sw_load_pairs(l, sw_yaml_get(s->written, "values"), &s->values);
    sw_load_string(l, sw_yaml_get(s->written, "else"), &s->otherwise);
    if (how->load != NULL)
        how->load(l, s, sw_yaml_get(s->written, how->word));
}

/* Loads the steps of a profile's `sign` block. Declares all their names first, so that a step may
 * refer to a later one. */
void sw_load_sign(struct profile_loader *l, const struct sw_yaml *list)
{
    for (const struct sw_yaml *y = list == NULL ? NULL : list->first; y != NULL; y = y->next) {
        if (y->count == 1)
            declare_step(l, y->first);
        else
            LOAD_ERROR(l, y->at, _("a step is written - name: {what: …}"));
    }
    for (uint32_t i = 0; i < l->p->count[FROM_STEP]; i++)
        load_step(l, &l->p->steps[i]);
}

struct sw_str sw_eval_step(struct eval *e, uint32_t index)
{
    const struct step *s = &e->gw->profile->steps[index];
    struct lazy *step = &e->step[index];

    if (step->state == LAZY_DONE || e->err.code != SW_OK)
        return step->value;
    if (step->state == LAZY_BEGUN) {
        e->circular_step = s;
        return sw_eval_fail(e, _("%.*s needs itself, in a circle"), SW_STR_ARG(s->written->key));
    }
    step->state = LAZY_BEGUN;
    if (s->when == NULL || sw_eval_symbol(e, s->when).p != NULL)
        step->value = s->how->run(e, s);
    step->state = LAZY_DONE;
    return step->value;
}
