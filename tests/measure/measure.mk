# measure.mk - the benchmarks and the simulated county. It uses the programs of ../tests.mk.

help-all::
	@echo
	@echo 'make worth        measure households reached and visits needed in a simulated county'
	@echo 'make bench-wide   time each feature through each interface, at SEED=7, the worst ratios first'
	@echo 'make bench-feed   measure events a second, the time to an alert, memory, disk and restarts'
	@echo 'make bench-growth check that no cost of the engine grows quadratically'
	@echo 'make bench-loop   check that no long operation or upload holds the loop, at HOUSEHOLDS=200000'
	@echo 'make bench-load   benchmark importing 106 000 households and a month-end list'
	@echo 'make bench-standby measure ingest on PostgreSQL, and a take-over at 200 000 households'
	@echo 'make bench-release compare a year of HOUSEHOLDS=50000 with the built checkout BASE=FOLDER'
	@echo 'make bench-waits  compare backtests, a repeated register and db verify with BASE=FOLDER'
	@echo 'make bench-alertmanager compare the delay of one alert, and of ALERTS=2000, with Alertmanager'
	@echo 'make bench-flink  compare a year of HOUSEHOLDS=100000 with Flink SQL (needs micromamba)'
	@echo 'make bench-smoke  check that the benchmarks run, at a small size'

# Benchmarks; see tests/measure/bench/README.md.
bench := $(B)/tests/measure/bench
$(bench)/department: $(addprefix $(bench)/,department.o bench.o bare.o receiver.o service.o) \
                     $(B)/libedge.a $(B)/libshouwang.a
	$(link) $(LIBS)
$(bench)/burst: $(addprefix $(bench)/,burst.o bench.o receiver.o) $(B)/libedge.a $(B)/libshouwang.a
	$(link) $(LIBS)
$(bench)/growth: $(addprefix $(bench)/,growth.o bench.o county.o) $(B)/libshouwang.a
	$(link) $(LIBS_store)
build_for_bench = $(MAKE) -s -j$$(nproc) --no-print-directory all county $(B)/tests/system/e2e/clock.so

bench-wide:
	@.ci/packages test bench scripts
	@$(build_for_bench) $(sql)
	node tests/measure/bench/wide/main.mjs
bench-feed:
	@$(build_for_bench) $(bench)/department
	@rm -rf $(B)/bench-feed && mkdir $(B)/bench-feed
	@$(bench)/department $(B)/bench-feed $(B)
bench-growth:
	@$(MAKE) -s -j$$(nproc) --no-print-directory $(bench)/growth
	@mkdir -p $(B)/bench-growth
	@$(bench)/growth $(B)/bench-growth
bench-loop:
	@.ci/packages test scripts
	@$(build_for_bench) $(sql) $(bench)/turns.so
	node tests/pages/bench-loop.js
	node tests/pages/bench-upload.js
# Loads 106 000 households and a month-end list: reference scenario 10 at full size.
bench-load:
	@.ci/packages test
	@$(build_for_bench) $(sql)
	tests/measure/bench/load
bench-standby: city-programs
	tests/measure/bench/postgres
	tests/measure/bench/takeover
bench-release:
	@.ci/packages test bench
	@$(build_for_bench)
	tests/measure/bench/beside-release "$(BASE)"
bench-waits:
	@.ci/packages test bench
	@$(build_for_bench)
	tests/measure/bench/waits "$(BASE)"
bench-alertmanager:
	@.ci/packages alertmanager
	@$(build_for_bench) $(bench)/burst
	tests/measure/bench/beside-alertmanager
bench-flink:
	@.ci/packages flink
	@$(build_for_bench)
	tests/measure/bench/beside-flink
# This leaves out Flink, which is a large download, and `load`, which month-end-list.t runs.
bench-smoke:
	@BENCH_SMOKE=1 HOUSEHOLDS=1000 SMALL=300 ROWS=1000 BILLS=1000 ALERTS=200 DAYS=30 ROUNDS=1 BENCH_ROUNDS=1 IDLE_SECONDS=1 \
	    $(MAKE) -j1 --no-print-directory bench-growth bench-feed bench-loop bench-standby bench-alertmanager \
	    bench-wide bench-release bench-waits BASE=.
.PHONY: bench-wide bench-alertmanager
.PHONY: bench-waits bench-feed bench-growth bench-loop bench-load bench-standby bench-release bench-flink bench-smoke

# A simulated county in which the real need is known; see tests/measure/worth/README.md.
worth_prog := $(addprefix $(B)/tests/measure/worth/,live compare/compare seasons/county)
$(B)/tests/measure/worth/seasons/county: $(call obj,$(wildcard tests/measure/worth/seasons/*.c) tests/measure/worth/generate.c) $(B)/libshouwang.a
	$(link) $(LIBS_pure)
$(B)/tests/measure/worth/live: $(call obj,$(wildcard tests/measure/worth/*.c)) $(B)/libedge.a $(B)/libshouwang.a
	$(link) $(LIBS)
$(B)/tests/measure/worth/compare/compare: $(call obj,$(wildcard tests/measure/worth/compare/*.c) tests/measure/worth/county.c tests/measure/worth/generate.c) $(B)/libshouwang.a
	$(link) $(LIBS_pure)
worth:
	@.ci/packages test demo
	@$(MAKE) -s -j$$(nproc) --no-print-directory all $(worth_prog) $(sql) $(B)/tests/system/e2e/clock.so >/dev/null
	@tests/measure/worth/years $(B) $(if $(ABLATION),ablation,check)
.PHONY: worth
