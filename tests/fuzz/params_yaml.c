/* params_yaml.c - fuzzes a rule file's `params:`. Nothing may crash. Parameters that load must
 * print, reload to equal values, and print identically again.
 *
 * Build with clang -fsanitize=fuzzer -DSW_LIBFUZZER; otherwise main() replays files. */
#include "../unit/ruleset_help.h"
#include "core/engine/cases/cases.h"
#include "replay.h"
#include <shouwang/base/mem.h>
#include <stdlib.h>
#include <unistd.h>

enum { SIZE_MAX_TRIED = 65536 };

static const char rules[] = "categories: {c: {label: 因病}}\n"
                            "levels: {yellow: {label: 黄色}}\n"
                            "rules: [{rule: r, label: 甲, category: c, when: work.lost.exists(), "
                            "level: yellow, score: 10, message: 乙}]\n";

static char folder[] = "/tmp/shouwang-fuzz-XXXXXX";
static const char *const names[] = {"schema.yaml", "rules.yaml", "numbers.yaml"};
static bool begun;

static const char *path_of(const char *name)
{
    static char path[128];

    snprintf(path, sizeof(path), "%s/%s", folder, name);
    return path;
}

static void write_file(const char *name, struct sw_str text)
{
    FILE *f = fopen(path_of(name), "wb");

    SW_ASSERT(f != NULL);
    fwrite(text.n == 0 ? "" : text.p, 1, text.n, f);
    fclose(f);
}

static void clean_up(void)
{
    for (size_t i = 0; i < SW_COUNTOF(names); i++)
        unlink(path_of(names[i]));
    rmdir(folder);
}

static void begin(void)
{
    if (begun)
        return;
    begun = true;
    SW_ASSERT(mkdtemp(folder) != NULL);
    atexit(clean_up);
    write_file(names[0], sw_str(small_schema));
    write_file(names[1], sw_str(rules));
}

/* Loads a rule folder with this text as a further rule file. */
static struct sw_ruleset *load(struct sw_str text, struct sw_diag *diag)
{
    struct sw_err err = {.code = SW_OK};
    struct sw_bundle *b;

    write_file("numbers.yaml", text);
    b = sw_bundle_load(folder, &err);
    if (b == NULL) {
        SW_ASSERT(err.code != SW_OK && err.text[0] != '\0');
        sw_diag_add(diag, SW_ERROR, (struct sw_place){0}, "%s", err.text);
        return NULL;
    }
    return sw_ruleset_build(b, folder, diag);
}

static bool same_value(struct sw_value a, struct sw_value b)
{
    return a.kind == b.kind && (a.kind == SW_KDOUBLE ? a.d == b.d : a.i == b.i);
}

static void must_be_same(const struct sw_ruleset *a, const struct sw_ruleset *b)
{
    SW_ASSERT(a->n_params == b->n_params);
    for (size_t i = 0; i < a->n_params; i++) {
        const struct sw_param *p = &a->param[i];
        const struct sw_param *q = &b->param[i];

        SW_ASSERT(sw_str_eq(p->name, q->name) && sw_str_eq(p->label, q->label));
        SW_ASSERT(sw_str_eq(p->unit, q->unit) && p->kind == q->kind);
        SW_ASSERT(same_value(p->min, q->min) && same_value(p->max, q->max) && p->n == q->n);
        for (size_t k = 0; k < p->n; k++) {
            SW_ASSERT(p->value[k].from == q->value[k].from);
            SW_ASSERT(same_value(p->value[k].value, q->value[k].value));
            SW_ASSERT(sw_str_eq(p->value[k].source, q->value[k].source));
        }
    }
}

static void go_round(const struct sw_ruleset *rs)
{
    struct sw_diag diag = {0};
    struct sw_buf text = {0};
    struct sw_buf again = {0};
    struct sw_ruleset *other;

    sw_ruleset_params_put(rs, &text);
    other = load(sw_buf_view(&text), &diag);
    SW_ASSERT(other != NULL);
    must_be_same(rs, other);
    sw_ruleset_params_put(other, &again);
    SW_ASSERT(sw_str_eq(sw_buf_view(&text), sw_buf_view(&again)));
    sw_ruleset_free(other);
    sw_diag_free(&diag);
    sw_buf_free(&text);
    sw_buf_free(&again);
}

/* Checks that an active ruleset can be rebuilt from its form in the log. */
static void keep(const struct sw_ruleset *rs)
{
    struct sw_buf packed = {0};
    struct sw_bundle *b;

    sw_bundle_pack(sw_ruleset_bundle(rs), &packed);
    b = sw_bundle_unpack(sw_buf_view(&packed), NULL);
    SW_ASSERT(b != NULL && strcmp(b->digest, sw_ruleset_digest(rs)) == 0);
    sw_bundle_free(b);
    sw_buf_free(&packed);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct sw_str text = {(const char *)data, size};
    struct sw_diag diag = {0};
    struct sw_buf out = {0};
    struct sw_ruleset *rs;

    if (size > SIZE_MAX_TRIED)
        return 0;
    begin();
    rs = load(text, &diag);
    SW_ASSERT((rs == NULL) == (diag.errors > 0));
    sw_diag_format(&diag, &out);
    if (rs != NULL) {
        keep(rs);
        go_round(rs);
    }
    sw_ruleset_free(rs);
    sw_diag_free(&diag);
    sw_buf_free(&out);
    return 0;
}
