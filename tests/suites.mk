# suites.mk - which tests run when. `make test SUITE=name` and `make asan SUITE=name` run the list
# suite_name. A new test needs no entry here: it runs in `make test`, and in CI also under ASan
# unless it is in crash/.

scenarios := $(wildcard tests/scenario/*.scn)
scripts := $(wildcard tests/crash/*.t tests/e2e/*.t) $(B)/tests/e2e/kannel

suite_unit := $(unit_prog) tests/fuzz/corpus.t tests/contract/names.t
suite_scenario := $(simulation) $(wildcard tests/simulation/found/*.sim) $(scenarios)
suite_all := $(scripts) $(suite_unit) $(suite_scenario)

# `make test` has six minutes, so CI runs these in a part of their own (`make test-long`).
suite_long := $(patsubst %,tests/e2e/%.t,list-parts new-benefit worth help versions roles feeds install installed vendors \
                                         schema pasted recovery referrals authors free-text) \
              tests/e2e/first-report.t tests/e2e/manual.t tests/e2e/releases.t \
              $(patsubst %,tests/e2e/%.t,record settings sizes login-clock login-nuisance handover) \
              $(patsubst %,tests/crash/%.t,kill disk endpoints fatal) tests/scenario/clues.scn \
              tests/e2e/entry-safeguards.t tests/e2e/outdated-sources.t \
              tests/e2e/form-truth.t tests/e2e/visit-facts.t tests/e2e/route-queue.t tests/e2e/upload-preview.t \
              tests/e2e/exit-report.t tests/e2e/visit-routes.t tests/e2e/survey.t \
              tests/e2e/survey-backfill.t tests/e2e/visit-answers.t \
              $(addprefix $(B)/tests/unit/,year store_faults engine_rule_pruning engine_arrival_order \
                  rule_rollback engine_ruletests engine_explain engine_notices restart_from_store \
                  record store_migration)
suite_quick := $(filter-out $(suite_long),$(suite_all))

# CI runs `scenario`, `unit` and `input` under ASan, and `make check-all` adds `rest`. A test may be in
# `rest` only if it feeds no untrusted input: these test crashes, scale and administration with
# well-formed data.
suite_rest := $(wildcard tests/crash/*.t) $(patsubst %,tests/e2e/%.t,worth hail golive month-end \
              backtest check-all clock database-replaced handbook install installed \
              preview provisional report retention rules-interrupted standby upgrade-reevaluates \
              versions visit-budget releases)
suite_input := $(filter-out $(suite_rest),$(scripts))

# The tests that draw their inputs from $SEED. `make check-all` gives them a new one.
suite_random = $(sort $(wildcard tests/crash/*.t) $(shell grep -lw SEED tests/e2e/*.t) \
               $(patsubst %.c,$(B)/%,$(shell grep -lwE 'tap_seed|SEED' tests/unit/*.c)))
