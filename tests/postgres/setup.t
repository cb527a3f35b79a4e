#!/bin/bash
# Every mistake in setting up PostgreSQL gets an error that says what to do and shows no secret.
. "$(dirname "$0")/../e2e/lib.sh"

start_postgres
write_config
cp "$SHOUWANG_CONFIG" "$work/plain.yaml"
url=$(postgres county county)
password=$(<"$pg/password")
configure() { # configure URL [PASSWORD_FILE]
    sed "1i database: {url: \"$1\", password_file: ${2:-$pg/password}}" "$work/plain.yaml" >"$SHOUWANG_CONFIG"
}
says() { # says TEXT COMMAND…: the command fails with this text, and without the password
    ! output=$("${@:2}" 2>&1) && [[ $output == *"$1"* && $output != *"$password"* ]] ||
        { echo "# $output"; false; }
}
refuses() { # refuses TEXT NAME
    says "$1" shouwang db check && says "$1" timeout "$patience" "$build/shouwangd" --config "$SHOUWANG_CONFIG"
    ok $? "$2"
}

configure "$url"
like "$(shouwang db check)" "no county yet" "an empty schema passes the check"
is "$(postgres sql -c "SELECT count(*) FROM pg_tables WHERE schemaname = 'county'")" 0 "and stays empty"

configure "${url/@/:$password@}"
refuses "without a password" "a password in the URL"
configure "$url?password=$password"
refuses "without a password" "or in its query"
configure "$url" "x, password: $password"
refuses "unknown key password" "or in the configuration"
configure "mysql://db/shouwang"
refuses "expected postgresql://" "another kind of database"
configure "$url" missing
refuses "password_file: $work/missing" "a missing password file"
(umask 077 && echo "${password}x" >"$work/wrong")
configure "$url" wrong
refuses "password authentication failed" "a wrong password"
configure "${url}x"
refuses "does not exist" "a wrong database"
postgres sql -c "CREATE DATABASE shouwang_gb TEMPLATE template0 ENCODING 'EUC_CN'"
configure "${url}_gb"
refuses "ENCODING 'UTF8'" "a wrong encoding"
configure "$(postgres county guest)"
postgres sql -c "ALTER SCHEMA guest OWNER TO postgres; GRANT USAGE ON SCHEMA guest TO guest"
refuses "CREATE SCHEMA AUTHORIZATION guest" "a schema without the privilege to create tables"
postgres sql -c "DROP SCHEMA guest; GRANT ALL ON SCHEMA public TO guest"
refuses "CREATE SCHEMA AUTHORIZATION guest" "no schema but the public one"
configure "postgresql://county@127.0.0.1:$(free_ports 1)/shouwang"
says "check the address" shouwang db check
ok $? "a wrong address"

configure "$url"
start_daemon && stop_daemon
postgres sql -c "ALTER TABLE county.task RENAME unseen TO hidden"
says 'column "unseen"' shouwang db check
ok $? "the check finds a statement that the server refuses"
postgres sql -c "UPDATE county.shouwang SET schema_version = schema_version + 1"
refuses "install the newer program" "a county of a newer version"
done_testing
