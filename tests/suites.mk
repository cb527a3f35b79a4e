# suites.mk - which tests run when. `make test SUITE=name` and `make asan SUITE=name` run the list
# suite_name. A new test needs no entry here: it runs in `make test`, and in CI also under ASan
# unless it is in crash/ or simulation/found/.

stories := $(wildcard tests/stories/*.story)
scenarios := $(wildcard tests/scenario/*/*.scn)
sequences := $(wildcard tests/simulation/found/*/*.sim)
scripts := $(wildcard tests/system/crash/*.t tests/system/e2e/*/*.t) $(B)/tests/system/e2e/kannel

# $(call longest_first,TESTS) moves the longest tests to the front, so that none of them runs alone
# at the end.
longest := %/simulate %/help.t %/unit/year %/unit/store_faults %/year_of_medical_leads.scn \
           %/roles.t %/simulated-year.t %/postgres/simulation.t %/postgres/scenarios.t \
           %/workbench.t.js %/tour.t.js
longest_first = $(filter $(longest),$(1)) $(filter-out $(longest),$(1))

units := $(unit_prog) tests/fuzz/corpus.t tests/system/contract/names.t
suite_all := $(stories) $(scripts) $(units) $(simulation) $(sequences) $(scenarios)

# `make test` has six minutes, so it leaves these to `make test-long` and to CI.
long_e2e := access/audit access/input-limits access/login-clock access/login-limits \
            access/login-nuisance access/public-form-flood access/queries-without-key \
            access/recorded-authors access/roles access/sessions access/tokens access/totp \
            alerts/who-was-notified casework/household-work casework/referrals \
            casework/visit-answers casework/visit-facts casework/visit-routes \
            delivery/provider-months delivery/sms-templates delivery/vendor-gateways \
            feeds/changing-rows \
            feeds/corrupted-tables feeds/county-files feeds/department-lists feeds/feed-quality \
            feeds/inbox feeds/list-parts feeds/outdated-sources feeds/real-tables \
            feeds/refused-rows feeds/route feeds/sequence-gaps feeds/subscribe \
            feeds/upload-preview feeds/workbooks feeds/zeromq-connections harness/check-all \
            interface/error-codes interface/guide interface/help interface/installed-cli \
            interface/irreversible-commands interface/list-filters interface/manual \
            interface/manual-examples interface/pasted-ids interface/readme-examples \
            monitoring/entry-safeguards operation/backup operation/dead-clock-battery \
            operation/install operation/lost-hours operation/recovery-kit \
            operation/resend-after-restore operation/setup operation/standby \
            operation/upgrade-reevaluates operation/upgrade-releases operation/upgrade-rules \
            privacy/erase privacy/free-text privacy/personal-details privacy/pseudonym-key \
            privacy/retention privacy/stolen-files register/roll-export register/whole-list \
            reports/case-proof reports/exit-report reports/exports reports/first-report \
            reports/form-truth reports/office-reports reports/survey reports/survey-backfill \
            rules/backtest rules/json-schema rules/new-benefit rules/preview rules/rule-versions \
            rules/rules-end-cases rules/rules-interrupted rules/settings scoring/benefit-periods \
            scoring/simulated-year second_person/typed-number storms/first-morning \
            storms/month-end-during-storm storms/storms-and-silences storms/visit-budget
long_crash := disk emergency endpoints fatal kill kill-shipped-rules
long_unit := engine_arrival_order engine_deadlines engine_explain engine_notices \
             engine_rule_pruning engine_ruletests mutants record restart_from_store retention \
             rule_rollback rules_compare store_commit store_encryption store_faults \
             store_migration year
suite_long := $(long_e2e:%=tests/system/e2e/%.t) $(long_crash:%=tests/system/crash/%.t) \
              $(long_unit:%=$(B)/tests/unit/%) tests/scenario/scoring/year_of_medical_leads.scn
suite_test := $(filter-out $(suite_long),$(suite_all))

# `make quick` plays these without restarts. Its end-to-end test sends an alert and gets a reply.
suite_quick := $(stories) tests/system/e2e/alerts/sms-shipped-rules.t $(filter-out $(suite_long),$(unit_prog)) $(sequences) $(scenarios)

# CI runs `scenario`, `unit`, `input` and `documents` under ASan, and `make check-all` adds `rest`. A
# test may be in `rest` only if it feeds no untrusted input: these test crashes, scale and
# administration with well-formed data.
rest_e2e := alerts/hail-over-county feeds/killed-during-table \
            deadlines/provisional-year delivery/provider-months feeds/outdated-sources \
            harness/build-output harness/check-all interface/installed-cli \
            interface/guide interface/help interface/irreversible-commands \
            interface/manual-examples monitoring/entry-and-exit operation/database-replaced \
            operation/dead-clock-battery operation/install operation/postgres operation/standby \
            operation/upgrade operation/upgrade-reevaluates operation/upgrade-releases \
            operation/upgrade-rules privacy/retention reports/exit-report reports/first-report \
            reports/form-truth reports/office-reports reports/survey-backfill rules/backtest \
            rules/preview rules/rule-versions rules/rules-end-cases rules/rules-interrupted \
            scoring/simulated-year storms/first-morning storms/month-end-during-storm \
            storms/storms-and-silences storms/visit-budget
rest_unit := engine_arrival_order engine_deadlines engine_explain engine_notices engine_rule_pruning \
             restart_from_store retention rule_rollback store_faults store_migration year
suite_rest := $(wildcard tests/system/crash/*.t) $(rest_e2e:%=tests/system/e2e/%.t) \
              $(rest_unit:%=$(B)/tests/unit/%) $(sequences) $(filter %.scn,$(suite_long))
suite_scenario := $(simulation) $(filter-out $(suite_rest),$(scenarios))
suite_unit := $(filter-out $(suite_rest),$(units))
# The tests that read documents have their own suite, so that editing one reruns only them.
document_path = \$$top/[^ "]*\.md
suite_documents = $(filter-out $(suite_rest),$(shell grep -l '$(document_path)' tests/system/e2e/*/*.t))
suite_input = $(filter-out $(suite_rest) $(suite_documents),$(scripts))

# CI runs a long test once: under ASan, or else in this suite. Those run in both that do less under
# ASan: two unit tests make fewer trials (TAP_SLOW).
suite_plain := $(filter $(suite_rest) %/engine_ruletests %/mutants,$(suite_long))

# The tests that draw their inputs from $SEED. `make check-all` gives them a new one.
suite_random = $(sort $(wildcard tests/system/crash/*.t) $(shell grep -lw SEED tests/system/e2e/*/*.t) \
               $(patsubst %.c,$(B)/%,$(shell grep -lwE 'tap_seed|SEED' tests/unit/*.c)))
