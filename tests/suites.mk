# suites.mk - which tests run when. `make test SUITE=name` and `make asan SUITE=name` run the list
# suite_name. A new test needs no entry here: it runs in `make test`, and under ASan in CI or in
# `make check-all`.

stories := $(wildcard tests/stories/*.story)
scenarios := $(wildcard tests/scenario/*/*.scn)
sequences := $(wildcard tests/simulation/found/*/*.sim)
linters_test := tests/system/e2e/harness/linters.t # needs the linters, so `make test-linters` runs it
scripts := $(filter-out $(linters_test),$(wildcard tests/system/crash/*.t tests/system/e2e/*/*.t)) \
           $(B)/tests/system/e2e/kannel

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
            access/family-trail access/recorded-authors access/roles access/sessions access/tokens access/totp \
            alerts/who-was-notified casework/household-work casework/referrals \
            casework/late-forms deadlines/upcoming \
            casework/visit-answers casework/visit-facts casework/visit-routes \
            delivery/earthquake delivery/provider-limits delivery/provider-months \
            delivery/smpp-outages reports/message-costs \
            delivery/sms-templates delivery/vendor-gateways \
            feeds/changing-rows feeds/counted-once feeds/same-record \
            feeds/corrupted-tables feeds/county-files feeds/department-lists feeds/feed-quality \
            feeds/benefit-lists feeds/message-order feeds/own-messages feeds/own-tables \
            access/secured-endpoint corrections/shared-files harness/build-output harness/no-servers \
            operation/postgres operation/released privacy/no-numbers-at-rest \
            register/saying-nothing register/staff-stay-one-person reports/why-everything \
            rules/restored-type \
            feeds/inbox feeds/list-parts feeds/outdated-sources feeds/real-tables \
            feeds/refused-rows feeds/sequence-gaps feeds/subscribe feeds/table-properties \
            feeds/upload-preview feeds/workbooks feeds/zeromq-connections harness/check-all \
            interface/error-codes interface/guide interface/help interface/installed-cli \
            interface/irreversible-commands interface/list-filters interface/manual \
            interface/manual-examples interface/pasted-ids interface/readme-examples \
            interface/one-language interface/watch \
            monitoring/entry-safeguards operation/backup operation/dead-clock-battery \
            operation/faults operation/install operation/lost-hours \
            operation/resend-after-restore operation/setup operation/standby \
            operation/upgrade-files operation/upgrade-reevaluates \
            privacy/erase privacy/erase-member privacy/free-text privacy/personal-details privacy/pseudonym-key \
            privacy/retention privacy/stolen-files register/roll-export register/whole-list \
            reports/case-record reports/exit-report reports/exports reports/first-report \
            reports/later-alerts reports/overview reports/past-months \
            reports/counted-year reports/form-truth reports/office-reports reports/reprints \
            rules/backtest rules/json-schema rules/local-file rules/new-benefit rules/preview \
            rules/rule-versions rules/rules-interrupted rules/settings scoring/benefit-periods \
            scoring/simulated-year storms/first-morning \
            storms/month-end-during-storm storms/mistyped-threshold storms/visit-budget
long_crash := chaos disk emergency endpoints erasure fatal kill kill-shipped-rules
long_unit := endpoints engine_arrival_order engine_deadlines engine_explain engine_notices \
             engine_rule_pruning engine_ruletests mutants restart_from_store retention \
             rules_compare store_commit store_encryption store_faults \
             store_migration year
suite_long := $(long_e2e:%=tests/system/e2e/%.t) $(long_crash:%=tests/system/crash/%.t) \
              $(long_unit:%=$(B)/tests/unit/%) tests/scenario/scoring/year_of_medical_leads.scn
suite_test := $(filter-out $(suite_long),$(suite_all))

# `make quick` plays these without restarts. Its end-to-end test sends an alert and gets a reply.
suite_quick := $(stories) tests/system/e2e/alerts/sms-shipped-rules.t $(filter-out $(suite_long),$(unit_prog)) $(sequences) $(scenarios)

# CI runs these under ASan too: the engine, and the scripts that send hostile or broken input, or
# a burst of messages. `make check-all` adds the rest.
well_formed := engine_arrival_order engine_deadlines engine_explain engine_notices engine_rule_pruning \
               restart_from_store retention store_faults store_migration year
suite_asan := $(wildcard tests/system/e2e/access/*.t tests/system/e2e/feeds/*.t) $(simulation) \
              tests/system/e2e/delivery/failing-gateways.t \
              $(filter-out $(well_formed:%=$(B)/tests/unit/%),$(units)) $(filter-out $(suite_long),$(scenarios))
suite_rest := $(filter-out $(suite_asan),$(suite_all))

# The tests that draw their inputs from $SEED. `make soak` gives them a new one.
suite_random = $(sort $(wildcard tests/system/crash/*.t) $(shell grep -lw SEED tests/system/e2e/*/*.t) \
               $(patsubst %.c,$(B)/%,$(shell grep -lwE 'tap_seed|SEED' tests/unit/*.c)))
