# measure.mk - the benchmarks and the simulated county. It uses the programs of ../tests.mk.

help-all::
	@echo
	@echo 'make worth        measure households reached and visits needed in a simulated county'
	@echo 'make bench        compare the daemon with minimal reference programs; BENCH_ROWS="1 4"'
	@echo 'make bench-feed   measure events a second, memory and the time to an alert, in a minute or two'
	@echo 'make bench-load   benchmark importing 106 000 households and a month-end list'
	@echo 'make bench-grid   benchmark reading a workbook of ROWS=300000 rows against openpyxl'
	@echo 'make bench-pages  benchmark each page request with 100 000 households'
	@echo 'make bench-upload measure how long uploads of ROWS=100000 hold the loop, at HOUSEHOLDS=200000'
	@echo 'make bench-subscribe measure reading an unchanged table of ROWS=500000 on MariaDB and PostgreSQL'
	@echo 'make bench-loop   measure /-/healthy and memory during every long operation, at HOUSEHOLDS=200000'
	@echo 'make bench-backtest compare a backtest and a curve with DuckDB, at HOUSEHOLDS=100000'
	@echo 'make bench-flink  compare a year of HOUSEHOLDS=100000 with Flink SQL (needs micromamba)'
	@echo 'make bench-release compare a year of HOUSEHOLDS=50000 with the built checkout BASE=FOLDER'
	@echo 'make bench-standby measure ingest on PostgreSQL, and a take-over at 200 000 households'
	@echo 'make bench-confirmations count what a month asks each role to confirm, at HOUSEHOLDS=20000'
	@echo 'make bench-smoke  run bench, bench-feed and bench-confirmations at a small size, as a check'

# Benchmarks; see tests/measure/bench/README.md. BENCH_ROWS="1 4" runs only those rows.
bench_objects = $(call obj,$(addprefix tests/measure/bench/,bench.c $(1)))
# These programs start a daemon.
daemon_benches := $(addprefix $(B)/tests/measure/bench/,ingest department)
$(daemon_benches): %: %.o $(call bench_objects,bare.c feed.c receiver.c service.c) $(B)/libedge.a \
                   $(B)/libshouwang.a
	$(link) $(LIBS)
# These run the engine inside their own process.
engine_benches := $(addprefix $(B)/tests/measure/bench/,alerts bills whatif)
$(engine_benches): %: %.o $(call bench_objects,county.c pack.c) $(B)/libshouwang.a
	$(link) $(LIBS_store)
bench_prog := $(daemon_benches) $(engine_benches) $(B)/tests/measure/bench/run
$(B)/tests/measure/bench/run: $(call bench_objects,run.c) $(B)/libshouwang.a
	$(link) $(LIBS)

bench:
	@.ci/packages bench
	@$(MAKE) -j$$(nproc) --no-print-directory all county $(B)/tests/system/e2e/clock.so $(bench_prog)
	$(B)/tests/measure/bench/run $(B) $(BENCH_ROWS)
	@[ -n "$(BENCH_ROWS)" ] || $(MAKE) -s --no-print-directory bench-backtest
bench-feed:
	@$(MAKE) -s -j$$(nproc) --no-print-directory all county $(B)/tests/system/e2e/clock.so \
	    $(B)/tests/measure/bench/department
	@rm -rf $(B)/bench-feed && mkdir $(B)/bench-feed
	@$(B)/tests/measure/bench/department $(B)/bench-feed $(B)
bench-smoke: export BENCH_SMOKE = 1
bench-smoke: bench bench-feed bench-confirmations
# Loads 106 000 households and a month-end list: reference scenario 10 at full size.
bench-load:
	@.ci/packages test
	@$(MAKE) -s --no-print-directory all $(sql) $(B)/tests/system/e2e/clock.so
	tests/measure/bench/load
confirmations := $(B)/tests/measure/bench/confirmations
$(confirmations): ALL_LDFLAGS += $(player_wraps) -Wl,--wrap=sw_realtime
$(confirmations): $(call obj,tests/measure/bench/confirmations.c tests/simulation/call_lines.c) $(player)
	$(link) $(LIBS)
bench-confirmations: county $(confirmations)
	$(B)/tests/data/county/county --seed 7 --households $(or $(HOUSEHOLDS),$(if $(BENCH_SMOKE),1000,20000)) \
	    --gateway '' $(confirmations)-county
	$(confirmations) $(confirmations)-county
.PHONY: bench-confirmations
bench-grid:
	@.ci/packages test bench
	@$(MAKE) -s -j$$(nproc) --no-print-directory all $(cells)
	tests/measure/bench/grid $(ROWS)
.PHONY: bench bench-feed bench-smoke bench-load bench-grid

$(B)/tests/measure/bench/backtest_time: $(B)/tests/measure/bench/backtest_time.o $(B)/libedge.a $(B)/libshouwang.a
	$(link) $(LIBS)
bench-backtest:
	@.ci/packages test bench
	@$(MAKE) -s -j$$(nproc) --no-print-directory all county $(B)/tests/measure/bench/backtest_time
	cd tests/measure/bench/duckdb && npm install --no-package-lock --no-fund --no-audit
	tests/measure/bench/backtest
bench-flink:
	@.ci/packages flink
	@$(MAKE) -s -j$$(nproc) --no-print-directory all county $(B)/tests/system/e2e/clock.so
	tests/measure/bench/beside-flink
bench-release:
	@.ci/packages test bench
	@$(MAKE) -s -j$$(nproc) --no-print-directory all county $(B)/tests/system/e2e/clock.so
	tests/measure/bench/beside-release "$(BASE)"
.PHONY: bench-backtest bench-flink bench-release

bench-pages: all county $(sql) $(B)/tests/system/e2e/clock.so
	@.ci/packages test pages
	node tests/pages/bench.js
bench-upload: all county $(sql) $(B)/tests/system/e2e/clock.so $(B)/tests/measure/bench/turns.so
	@.ci/packages test pages
	node tests/pages/bench-upload.js
bench-loop: all county $(B)/tests/system/e2e/clock.so $(B)/tests/measure/bench/turns.so
	@.ci/packages test pages
	node tests/pages/bench-loop.js
bench-subscribe: all $(B)/tests/system/e2e/sink $(sql) $(B)/tests/measure/bench/turns.so
	@.ci/packages test odbc
	tests/measure/bench/subscribe
bench-standby: city-programs
	tests/measure/bench/postgres
	tests/measure/bench/takeover
.PHONY: bench-pages bench-upload bench-loop bench-subscribe bench-standby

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
	@tests/measure/worth/years $(B) $(or $(if $(ABLATION),ablation),$(if $(SCORECARD),scorecard),check)
.PHONY: worth
