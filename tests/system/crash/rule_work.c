/* rule_work.c - makes the crash tests' daemon log each time that it compiles or tests rules. */
#include "base/os/log.h"
#include "core/explain/ruletest.h"

typeof(sw_ruleset_build) __real_sw_ruleset_build, __wrap_sw_ruleset_build;
typeof(sw_ruleset_test) __real_sw_ruleset_test, __wrap_sw_ruleset_test;

struct sw_ruleset *__wrap_sw_ruleset_build(struct sw_bundle *b, const char *dir,
                                           struct sw_diag *diag)
{
    sw_log(SW_LOG_INFO, "test", "rules", "work=compile");
    return __real_sw_ruleset_build(b, dir, diag);
}

void __wrap_sw_ruleset_test(struct sw_ruleset *rs, struct sw_test_report *report)
{
    sw_log(SW_LOG_INFO, "test", "rules", "work=test");
    __real_sw_ruleset_test(rs, report);
}
