# department.sh - a department's table of bills on a real MariaDB or PostgreSQL server, and a county
# that subscribes to it. Sourced after e2e/lib.sh. $dbms is "mariadb" or "postgresql".
password='Tr0ub;4d}or={+%41 x' # with every character that is special in a connection string
subscriptions=$work/subscriptions.yaml
# With Debian's setting, PostgreSQL's driver would leave a file in /tmp at each read.
sed '/^CommLog/s/1/0/' /etc/odbcinst.ini >"$work/odbcinst.ini"
export ODBCSYSINI=$work

department() { # department [SQL]: runs the SQL or stdin as the administrator, in the county's zone
    if [ $# -gt 0 ]; then
        department <<<"$1"
    elif [ "$dbms" = mariadb ]; then
        mariadb --no-defaults -S "$work/mariadb/socket" -u root -BN --default-character-set=utf8mb4 \
            --init-command="SET time_zone = '+08:00'" yb
    else
        PGTZ=Asia/Shanghai postgres sql -F $'\t'
    fi
}

start_department() {
    [ "$dbms" = mariadb ] || { postgres start; return; }
    LD_PRELOAD= mariadbd "${mariadb_options[@]}" --socket="$work/mariadb/socket" --skip-name-resolve \
        --bind-address=127.0.0.1 --port="$department_port" 2>>"$work/mariadb/log" &
    mariadb_pid=$!
    pids="$pids $!"
    wait_for department 'SELECT 1'
}

kill_department() {
    [ "$dbms" = mariadb ] || { postgres stop immediate; return; }
    kill -KILL "$mariadb_pid"
    wait "$mariadb_pid" 2>/dev/null || true
}

# Creates the server, the table and the reader's account, and sets $odbc. The servers run in UTC.
create_department() {
    local instant=timestamp

    if [ "$dbms" = mariadb ]; then
        department_port=$(free_ports 1)
        mariadb_options=(--no-defaults --datadir="$work/mariadb" --user="$(id -un)" --default-time-zone=+00:00
            --character-set-server=utf8mb4 --innodb-log-file-size=16M --innodb-flush-log-at-trx-commit=2 --debug-no-sync)
        LD_PRELOAD= mariadb-install-db "${mariadb_options[@]}" --skip-test-db --skip-name-resolve \
            --auth-root-authentication-method=normal >/dev/null
        mkdir "$work/mariadb/yb"
        start_department
        department "CREATE USER reader IDENTIFIED BY '$password'"
        odbc="Driver=MariaDB Unicode;Server=127.0.0.1;Port=$department_port;Database=yb;UID=reader;Charset=utf8mb4"
    else
        instant=timestamptz
        start_postgres timezone=UTC
        department "CREATE USER reader PASSWORD '$password'"
        odbc="Driver=PostgreSQL Unicode;Server=127.0.0.1;Port=$(<"$pg/port");Database=shouwang;UID=reader"
        odbc+=";UseDeclareFetch=1;Fetch=5000;CommLog=0"
    fi
    (umask 077 && echo "$password" >"$work/yibao.password")
    department "CREATE TABLE setl_d (setl_id varchar(30) PRIMARY KEY, certno varchar(18), setl_time $instant NULL,
            psn_pay decimal(16, 2), init_setl_id varchar(30), vali_flag char(1) DEFAULT '1',
            medfee_sumamt decimal(16, 2), hifp_pay decimal(16, 2), hifmi_pay decimal(16, 2), maf_pay decimal(16, 2),
            insutype char(3) DEFAULT '390',
            med_type varchar(9) DEFAULT '普通住院', fixmedins_name text DEFAULT '平川县人民医院,\"东区\"');
        GRANT SELECT ON setl_d TO reader"
}

subscribe() { # subscribe [QUERY [KEY: VALUE]…]: writes the reader's configuration
    printf '%s\n' "control: data/control" "subscriptions:" "  医保结算:"
    printf '    %s\n' "layout: 医保局-国家平台" "odbc: $odbc" "password_file: yibao.password" "window: 14d" \
        "nightly_window: 400d" "query: ${1:-SELECT * FROM setl_d WHERE setl_time >= ?}" "${@:2}"
} >"$subscriptions"

read_table() { # read_table [OPTION…]: reads once, and prints the report
    shouwang feed read --subscriptions "$subscriptions" "$@" 2>&1 | tee -a "$work/reader.log"
    return "${PIPESTATUS[0]}"
}
start_reader() { # as the service runs it: without the daemon's configuration
    SHOUWANG_CONFIG=/nonexistent run "$build/shouwang" feed read --watch --subscriptions "$subscriptions" \
        2>>"$work/reader.log" &
    reader_pid=$!
    pids="$pids $!"
}
kill_reader() {
    kill -KILL "$reader_pid"
    wait "$reader_pid" 2>/dev/null
}

identity_numbers() { # identity_numbers COUNT: prints those of persons 1 to COUNT
    perl -e 'for my $n (1 .. shift) {
        my $digits = sprintf "610999%d%02d15%03d", 1940 + $n / 10800, 1 + $n / 900 % 12, 1 + $n % 900;
        my $sum = 0;
        $sum = ($sum + $_) * 2 % 11 for split //, $digits;
        print $digits, substr("10X98765432", $sum, 1), "\n";
    }' "$1"
}

# start_county FAMILIES [PER_TOWNSHIP]: starts a new county with the shipped rules. Family Hn has the
# member ${idno[n]}; the ten numbers after the last are not registered. Texts go to the sink.
start_county() {
    mapfile -t -O 1 idno < <(identity_numbers $(($1 + 10)))
    [ -n "${sink_port:-}" ] || start_sink
    (umask 077 && echo pw >"$work/password")
    gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
    rm -rf "$work/data"
    write_config
    small_county
    printf 'id,name,leader\nT1,石桥村工作队,C2\n' >"$work/county/teams.csv"
    identity_numbers "$1" | (cd "$work/county" && awk -v size="${2:-$1}" '
        BEGIN {
            print "id,area,name,kind,members_n,income_12m,cushion" >"households.csv"
            print "id,household,name,idno" >"persons.csv"
            print "id,household,area,cadre,team\nA0,,610999101201,,T1" >"assignments.csv"
        }
        { town = "610999" 101 + int((NR - 1) / size) }
        NR > size && NR % size == 1 {
            print town "000,第" NR "乡,610999000000\n" town "201,第" NR "村," town "000" >>"areas.csv"
        }
        {
            print "H" NR "," town "201,周明,none,4,60000,1" >"households.csv"
            print "P" NR ",H" NR ",周明," $1 >"persons.csv"
            print "A" NR ",H" NR ",,C1," >"assignments.csv"
        }')
    start_daemon && shouwang event import --quiet --as-of 2025-01-01 "$work/county" 2>"$work/setup.log"
}

costs() { # costs N…: prints, on one line, the yuan that the rules count for each family
    local n
    for n; do shouwang explain "H$n" --rule hospital_bills --format json; done |
        jq '.explained_rules[0].terms[0].left_side.quantity' | xargs
}
feed_state() { shouwang feed list --format json | jq -r ".items[].subscriptions[0] // empty | $1"; }
# Counts the events in the log, apart from the audit records of this test's own queries.
logged_events() { db "select count(*) from event where kind = 1 and body not like '%\"page.%'"; }
