# wait.sh - waiting for conditions and cleaning up, for lib.sh, kannel.sh and demo.sh (bash).

# The one timeout of all tests, in seconds. Only a failing test ever waits this long.
patience=${TEST_TIMEOUT:-120}

# eventually COMMAND…: repeats the command until it succeeds. On a timeout, returns 1 and prints the
# command and its last errors.
eventually() {
    local deadline=$((SECONDS + patience)) pause=20
    until "$@" >/dev/null 2>&1; do
        if [ $SECONDS -ge $deadline ]; then
            "$@" >/dev/null && return 0
            echo "# timed out after $patience s waiting for: $*" >&2
            return 1
        fi
        sleep "${pause}e-3"
        # back off, so that polling does not starve the daemon
        pause=$((pause < 300 ? pause * 2 : pause))
    done
}

# has_ended PID: a zombie counts as ended, since it stays for ever if no init reaps orphans.
has_ended() { [ ! -e "/proc/$1" ] || grep -qs '^State:.*Z' "/proc/$1/status"; }

# at_exit COMMAND: runs the command when this shell ends. A plain EXIT trap would also run in a
# background job that is killed just after the fork, before bash has reset the job's traps.
at_exit() { trap "case \$BASHPID in $BASHPID) $1 ;; esac" EXIT; }
