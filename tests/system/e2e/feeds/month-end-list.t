#!/bin/bash
# Runs `make bench-load` at a hundredth of its size: a register and a month-end list with bad rows.
exec "$(dirname "$0")/../../../measure/bench/load" 1060 2156 77 2000
