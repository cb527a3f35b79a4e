/* compiled.c - caches compiled rules and their fingerprints. The service is started again after
 * every line, and compiling the same rules each time would take half of a test's time. The linker
 * puts these functions in front of the real ones. */
#include "core/rules/describe/describe.h"
#include "core/rules/rules.h"
#include <shouwang/base/mem.h>
#include <string.h>

struct sw_ruleset *__real_sw_ruleset_build(struct sw_bundle *b, const char *dir,
                                           struct sw_diag *diag);
struct sw_ruleset *__wrap_sw_ruleset_build(struct sw_bundle *b, const char *dir,
                                           struct sw_diag *diag);
struct sw_bundle *__real_sw_bundle_unpack(struct sw_str packed, struct sw_err *err);
struct sw_bundle *__wrap_sw_bundle_unpack(struct sw_str packed, struct sw_err *err);
void __real_sw_rules_fingerprint(const struct sw_ruleset *rs, uint64_t *print);
void __wrap_sw_rules_fingerprint(const struct sw_ruleset *rs, uint64_t *print);

struct compiled {
    struct sw_buf packed;
    struct sw_ruleset *rules;
    struct sw_diag warnings;
    uint64_t print[RULES_MAX];
};

static SW_ROWS(struct compiled) known;

/* Copies the files of known rules instead of parsing them. Their texts are shared, since the cache
 * is never freed. */
struct sw_bundle *__wrap_sw_bundle_unpack(struct sw_str packed, struct sw_err *err)
{
    for (size_t i = 0; i < known.n; i++) {
        if (sw_str_eq(sw_buf_view(&known.at[i].packed), packed)) {
            const struct sw_bundle *original = known.at[i].rules->bundle;
            struct sw_bundle *b = sw_calloc(1, sizeof(*b));

            *b = *original;
            b->arena = (struct sw_arena){0};
            b->file = SW_ARENA_ARRAY(&b->arena, struct sw_bundle_file, b->n);
            memcpy(b->file, original->file, b->n * sizeof(*b->file));
            return b;
        }
    }
    return __real_sw_bundle_unpack(packed, err);
}

static bool has_same_files(const struct sw_bundle *a, const struct sw_bundle *b)
{
    bool is_same = a->n == b->n;

    for (size_t i = 0; is_same && i < a->n; i++)
        is_same = sw_str_eq(a->file[i].name, b->file[i].name) &&
                  sw_str_eq(a->file[i].text, b->file[i].text);
    return is_same;
}

static void copy_diagnostics(struct sw_diag *to, const struct sw_diag *from)
{
    for (const struct sw_diagnostic *d = from->first; d != NULL; d = d->next)
        sw_diag_add(to, d->severity, d->at, "%.*s", SW_STR_ARG(d->message));
}

struct sw_ruleset *__wrap_sw_ruleset_build(struct sw_bundle *b, const char *dir,
                                           struct sw_diag *diag)
{
    struct compiled made = {0};

    for (size_t i = 0; i < known.n; i++) {
        if (has_same_files(known.at[i].rules->bundle, b)) {
            sw_bundle_free(b);
            copy_diagnostics(diag, &known.at[i].warnings);
            return sw_ruleset_ref(known.at[i].rules);
        }
    }
    made.rules = __real_sw_ruleset_build(b, dir, diag);
    if (made.rules == NULL)
        return NULL;
    copy_diagnostics(&made.warnings, diag);
    sw_bundle_pack(made.rules->bundle, &made.packed);
    __real_sw_rules_fingerprint(made.rules, made.print);
    *SW_ADD(known) = made;
    return sw_ruleset_ref(made.rules);
}

void __wrap_sw_rules_fingerprint(const struct sw_ruleset *rs, uint64_t *print)
{
    for (size_t i = 0; i < known.n; i++) {
        if (known.at[i].rules == rs) {
            memcpy(print, known.at[i].print, rs->n_rules * sizeof(*print));
            return;
        }
    }
    __real_sw_rules_fingerprint(rs, print);
}
