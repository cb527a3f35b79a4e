/* compiled.c - caches compiled rules and their fingerprints. The service is started again after
 * every line, and compiling the same rules each time would take half of a test's time. The linker
 * puts these functions in front of the real ones. */
#include "rules/rules.h"
#include <shouwang/base/mem.h>
#include <shouwang/rules/describe.h>
#include <string.h>

struct sw_ruleset *__real_sw_ruleset_build(struct sw_bundle *b, const char *dir,
                                           struct sw_diag *diag);
struct sw_ruleset *__wrap_sw_ruleset_build(struct sw_bundle *b, const char *dir,
                                           struct sw_diag *diag);
void __real_sw_rules_fingerprint(const struct sw_ruleset *rs, uint64_t *print);
void __wrap_sw_rules_fingerprint(const struct sw_ruleset *rs, uint64_t *print);

struct compiled {
    struct sw_buf packed;
    struct sw_ruleset *rules;
    uint64_t print[RULES_MAX];
};

static SW_ROWS(struct compiled) known;

struct sw_ruleset *__wrap_sw_ruleset_build(struct sw_bundle *b, const char *dir,
                                           struct sw_diag *diag)
{
    struct compiled made = {0};

    sw_bundle_pack(b, &made.packed);
    for (size_t i = 0; i < known.n; i++) {
        if (sw_str_eq(sw_buf_view(&known.at[i].packed), sw_buf_view(&made.packed))) {
            sw_buf_free(&made.packed);
            sw_bundle_free(b);
            return sw_ruleset_ref(known.at[i].rules);
        }
    }
    made.rules = __real_sw_ruleset_build(b, dir, diag);
    if (made.rules == NULL) {
        sw_buf_free(&made.packed);
        return NULL;
    }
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
