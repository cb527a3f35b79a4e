# suites.mk - which tests run when. `make test SUITE=name` and `make asan SUITE=name` run the list
# suite_name. A new test needs no entry here: it runs in `make test`, and in CI also under ASan
# unless it is in crash/ or simulation/found/.

scenarios := $(wildcard tests/scenario/*.scn)
sequences := $(wildcard tests/simulation/found/*.sim)
scripts := $(wildcard tests/system/crash/*.t tests/system/e2e/*.t) $(B)/tests/system/e2e/kannel

# $(call longest_first,TESTS) moves the longest tests to the front, so that none of them runs alone
# at the end.
longest := %/simulate %/help.t %/unit/year %/unit/store_faults %/clues.scn %/roles.t %/worth.t \
           %/postgres/simulation.t %/postgres/scenarios.t %/workbench.t.js %/tour.t.js
longest_first = $(filter $(longest),$(1)) $(filter-out $(longest),$(1))

units := $(unit_prog) tests/fuzz/corpus.t tests/system/contract/names.t
suite_all := $(scripts) $(units) $(simulation) $(sequences) $(scenarios)

# `make test` has six minutes, so it leaves these to `make test-long` and to CI.
long_e2e := apply audit authors backtest backup benefit-periods changing-rows check-all clock \
            colleague county-files details entry-safeguards erase exit-report exports feed-quality \
            feeds first-report form-truth free-text gaps golive handbook help household-work inbox \
            install installed irreversible key links list-parts lists login-clock login-limits \
            login-nuisance lost-hours manual month-end new-benefit notified offices \
            outdated-sources pasted preview problems record recovery referrals refused-rows \
            register releases report resend-after-restore retention roles roll route \
            rules-end-cases rules-interrupted schema sessions settings setup sizes sms-templates \
            standby storms-and-silences subscribe survey survey-backfill tables thief tokens totp \
            trial typed-number upgrade-reevaluates upgrade-rules upload-preview vendors versions \
            visit-answers visit-budget visit-facts visit-routes workbooks worth
long_crash := disk emergency endpoints fatal kill kill-shipped-rules
long_unit := engine_arrival_order engine_deadlines engine_explain engine_notices \
             engine_rule_pruning engine_ruletests mutants record restart_from_store retention \
             rule_rollback rules_compare store_commit store_encryption store_faults \
             store_migration year
suite_long := $(long_e2e:%=tests/system/e2e/%.t) $(long_crash:%=tests/system/crash/%.t) \
              $(long_unit:%=$(B)/tests/unit/%) tests/scenario/clues.scn
suite_test := $(filter-out $(suite_long),$(suite_all))

# `make quick` plays these without restarts. Its end-to-end test sends an alert and gets a reply.
suite_quick := tests/system/e2e/sms-shipped-rules.t $(filter-out $(suite_long),$(unit_prog)) $(sequences) $(scenarios)

# CI runs `scenario`, `unit`, `input` and `documents` under ASan, and `make check-all` adds `rest`. A
# test may be in `rest` only if it feeds no untrusted input: these test crashes, scale and
# administration with well-formed data.
rest_e2e := backtest check-all clock database-replaced entry-and-exit exit-report first-report \
            form-truth golive hail handbook install installed irreversible month-end \
            outdated-sources postgres preview provisional releases report \
            retention rules-end-cases rules-interrupted standby storms-and-silences \
            survey-backfill upgrade upgrade-reevaluates upgrade-rules versions visit-budget worth
rest_unit := engine_arrival_order engine_deadlines engine_explain engine_notices engine_rule_pruning \
             restart_from_store retention rule_rollback store_faults store_migration year
suite_rest := $(wildcard tests/system/crash/*.t) $(rest_e2e:%=tests/system/e2e/%.t) \
              $(rest_unit:%=$(B)/tests/unit/%) $(sequences)
suite_scenario := $(simulation) $(scenarios)
suite_unit := $(filter-out $(suite_rest),$(units))
# The tests that read documents have their own suite, so that editing one reruns only them.
document_path = \$$top/[^ "]*\.md
suite_documents = $(filter-out $(suite_rest),$(shell grep -l '$(document_path)' tests/system/e2e/*.t))
suite_input = $(filter-out $(suite_rest) $(suite_documents),$(scripts))

# CI runs a long test once: under ASan, or else in this suite. Those run in both that do less under
# ASan: a scenario has no restarts, and two unit tests make fewer trials (TAP_SLOW).
suite_plain := $(filter $(suite_rest) %.scn %/engine_ruletests %/mutants,$(suite_long))

# The tests that draw their inputs from $SEED. `make check-all` gives them a new one.
suite_random = $(sort $(wildcard tests/system/crash/*.t) $(shell grep -lw SEED tests/system/e2e/*.t) \
               $(patsubst %.c,$(B)/%,$(shell grep -lwE 'tap_seed|SEED' tests/unit/*.c)))
