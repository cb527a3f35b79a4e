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
longest := %/simulate %/twins %/help.t %/unit/year %/unit/store_faults %/year_of_medical_leads.scn \
           %/roles.t %/simulated-year.t %/postgres/simulation.t %/postgres/scenarios.t \
           %/workbench.t.js %/tour.t.js
longest_first = $(filter $(longest),$(1)) $(filter-out $(longest),$(1))

units := $(unit_prog) tests/fuzz/corpus.t tests/system/contract/names.t
suite_all := $(stories) $(scripts) $(units) $(simulation) $(twins) $(sequences) $(scenarios)

# `make test` has to be short, so it leaves these to `make test-long` and to CI.
long_e2e := access/audit access/family-trail access/input-limits access/login-clock \
            access/login-limits access/login-nuisance access/public-form-flood \
            access/queries-without-key access/recorded-authors access/roles \
            access/secured-endpoint access/sessions access/tokens access/totp \
            alerts/who-was-notified casework/household-work casework/late-forms casework/referrals \
            casework/visit-answers casework/visit-facts casework/visit-routes \
            corrections/shared-files deadlines/upcoming delivery/earthquake \
            delivery/provider-limits delivery/provider-months delivery/smpp-outages \
            delivery/sms-templates delivery/vendor-gateways feeds/benefit-lists \
            feeds/changing-rows feeds/corrupted-tables feeds/counted-once feeds/county-files \
            feeds/department-lists feeds/feed-quality feeds/housekeeping feeds/inbox \
            feeds/ledgers feeds/list-parts \
            feeds/message-order feeds/outdated-sources feeds/own-messages feeds/own-tables \
            feeds/real-tables feeds/refused-rows feeds/same-record feeds/sequence-gaps \
            feeds/subscribe feeds/table-properties feeds/upload-preview feeds/workbooks \
            feeds/zeromq-connections harness/build-output harness/check-all harness/no-servers \
            interface/error-codes interface/guide interface/help interface/installed-cli \
            interface/irreversible-commands interface/list-filters interface/manual \
            interface/manual-examples interface/one-language interface/pasted-ids \
            interface/readme-examples interface/watch monitoring/entry-safeguards operation/backup \
            operation/dead-clock-battery operation/faults operation/install operation/lost-hours \
            operation/postgres operation/released operation/resend-after-restore operation/setup \
            operation/standby operation/upgrade-files operation/upgrade-reevaluates privacy/erase \
            privacy/erase-member privacy/free-text privacy/no-numbers-at-rest \
            privacy/personal-details privacy/pseudonym-key privacy/retention privacy/stolen-files \
            register/roll-export register/saying-nothing register/staff-stay-one-person \
            register/whole-list reports/case-record reports/counted-year reports/exit-report \
            reports/exports reports/first-report reports/form-truth reports/later-alerts \
            reports/message-costs reports/office-reports reports/overview reports/past-months \
            reports/reprints reports/why-everything rules/backtest rules/json-schema \
            rules/local-file rules/new-benefit rules/preview rules/restored-type \
            rules/rule-versions rules/rules-interrupted rules/settings scoring/benefit-periods \
            scoring/simulated-year storms/first-morning storms/mistyped-threshold \
            storms/month-end-during-storm storms/visit-budget
long_crash := chaos disk emergency endpoints erasure fatal kill kill-shipped-rules
long_unit := endpoints engine_arrival_order engine_deadlines engine_explain engine_notices \
             engine_rule_pruning engine_ruletests mutants restart_from_store retention \
             rules_compare store_commit store_encryption store_faults \
             store_migration year
long_sequences := alerts/alert_joins_obsolete_request alerts/red_alert_behind_paperwork \
                  corrections/failing_gateway_during_a_mistake corrections/wrong_cause_joins_waiting_alert \
                  deadlines/overdue_step_is_repeated operation/message_id_after_restore \
                  replies/digest_answer rules/rules_change_after_a_merge
suite_long := $(long_e2e:%=tests/system/e2e/%.t) $(long_crash:%=tests/system/crash/%.t) \
              $(long_unit:%=$(B)/tests/unit/%) tests/scenario/scoring/year_of_medical_leads.scn \
              $(long_sequences:%=tests/simulation/found/%.sim)
suite_test := $(filter-out $(suite_long),$(suite_all))
suite_long += $(simulation) # with other seeds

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

# The tests of CI's part `long`. A long test that the part `asan` runs is left out, unless the test
# skips a check or draws fewer inputs under ASan.
lighter_under_asan = $(simulation) $(shell grep -lw is_sanitized $(filter %.t,$(suite_long))) \
                     $(patsubst %.c,$(B)/%,$(shell grep -lw TAP_SLOW tests/unit/*.c))
suite_plain = $(filter-out $(filter-out $(lighter_under_asan),$(suite_asan)),$(suite_long))

# The tests that draw their inputs from $SEED. `make soak` gives them a new one.
suite_random = $(sort $(twins) $(wildcard tests/system/crash/*.t) $(shell grep -lw SEED tests/system/e2e/*/*.t) \
               $(patsubst %.c,$(B)/%,$(shell grep -lwE 'tap_seed|SEED' tests/unit/*.c)))
