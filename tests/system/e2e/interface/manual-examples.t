#!/bin/bash
# manual-examples.t [--renew] - checks the manual's examples. Its commands are run and its files are
# written in order, and the output must match what it shows. --renew writes the actual output into
# the handbook.
#
# A ```console block holds commands after "$ " and their output. A line "…" matches any lines, and
# the numbers of rules and tests may differ. A ```yaml block that begins with "# 新文件 PATH" or "#
# 追加到 PATH" creates that file or appends to it.
. "$(dirname "$0")/../lib.sh"

# ---- the handbook's example county ---------------------------------------------------------------

at() { clock $(($(date -d "2026-11-$1 +0800" +%s) - $(date +%s))); }
bill() { # bill HOUSEHOLD YUAN
    event "b$1" medical.bill "household/H10042$1" '{"person":"P'"$1"'","kind":"inpatient","self_paid":'"$2}"
}
says() { call_in mo "id=r$1&from=$1&text=$(jq -rn --arg t "$2" '$t | @uri')"; }
are_sent() { # are_sent KIND N: N texts exist, and the gateway has received them all
    items message list |
        jq -se --arg kind "$1" --argjson n "$2" \
            'all(.status.name == "accepted") and (map(select(.kind.name == $kind)) | length >= $n)'
}
are_asking() { [ "$(db "select count(*) from cases where state = 'asking'")" = "$1" ]; }

start_sink
echo pw >"$work/password"
chmod 600 "$work/password"
gateways="  sms: {profile: kannel, params: {base: \"http://127.0.0.1:$sink_port\"}, secrets: {password_file: password}}"
write_config
small_county
cat >"$work/county/households.csv" <<END
id,area,name,kind,members_n,income_12m,cushion
H100421,610999101201,张三,none,4,48000,1
H100422,610999101201,李四,none,3,60000,1
H100423,610999101201,王五,out,2,24000,0
H100424,610999101201,赵六,none,4,72000,2
H100425,610999101201,孙七,none,5,52000,1
END
echo 'C3,周信息员,13800138003' >>"$work/county/cadres.csv"
printf 'id,name,leader,role\nT1,石桥村工作队,C2,\nT2,石桥村信息员,C3,village\n' >"$work/county/teams.csv"
printf 'id,household,name\n' >"$work/county/persons.csv"
cat >"$work/county/assignments.csv" <<END
id,household,area,cadre,team,from,until
A1,,610999101201,,T1,2026-01-01,
A2,,610999101201,,T2,2026-01-01,
END
for n in 1 2 3 4 5; do
    echo "P$n,H10042$n,户主$n" >>"$work/county/persons.csv"
    echo "B$n,H10042$n,,C1,,2026-01-01," >>"$work/county/assignments.csv"
done
at "23 07:00"
export LANGUAGE=zh_CN
start_daemon
{
    shouwang event import --as-of 2026-10-01 "$work/county"
    for feed in 医保局 人社局 残联; do event "h$feed" feed.heartbeat "feed/$feed" '{}'; done | shouwang event publish -
    { bill 1 9000; bill 2 3500; bill 3 8000; bill 4 2500; bill 5 2400; } | shouwang event publish -
} >/dev/null 2>&1
at "23 08:01"
wait_for are_sent question 1
says 13800138003 "100 3,101 3"
at "24 08:01"
wait_for are_sent question 2
says 13800138002 "100 3,101 3"
wait_for are_asking 0

# ---- the handbook's commands ---------------------------------------------------------------------

export PATH=$build:$PATH CLOCK_OFF=$work/off
cd "$work" || exit 1

# The pages in the order of the table of contents. ../feeds/department-lists.t runs the example in
# feeds/.
mapfile -t pages < <(sed -n "/- feeds/d; s,^ *- \(.*\.md\)$,$top/daemon/doc/manual/\1,p" "$top/daemon/doc/manual/mkdocs/mkdocs.yml")

perl -e '
    use strict;
    use warnings;
    use utf8;
    binmode STDOUT, ":utf8";
    my ($renew, @paths) = @ARGV;
    my (@out, $n);

    sub run { # returns the output of a command
        open my $p, "-|:utf8", "bash", "-c", "$_[0] 2>&1" or die;
        my $text = join "", <$p>;
        close $p;
        $text =~ s/\r//g; # CSV output uses CRLF
        return $text;
    }
    sub plain { # masks the counts of rules and tests, and values that vary between runs
        my ($text) = @_;
        $text =~ s/\b\d\d:\d\d:\d\d\b/N/g;
        $text =~ s/(规则集 |已生效（)[0-9a-f]{12}/$1N/g;
        $text =~ s/第\d+条输入/第N条输入/g;
        $text =~ s/^(.*(?:条规则|个测试|--run).*)$/my $l = $1; $l =~ s!\d+!N!g; $l/gem;
        return $text;
    }
    sub fits {
        my ($want, $got) = @_;
        my $pattern = join "", map { $_ eq "…\n" ? "(?:.*\n)*?" : quotemeta } plain($want) =~ /.*\n/g;
        return plain($got) =~ /\A$pattern\z/;
    }
    sub compare { # compares the output of one command with the handbook
        my ($command, $want) = @_;
        my $got = run($command);
        my $good = fits($want, $got);
        $n++;
        print $good || $renew ? "ok" : "not ok", " $n - \$ $command\n";
        print map({ "#   got: $_" } $got =~ /.*\n?/g), "\n", map({ "#  want: $_" } $want =~ /.*\n/g)
            if !$good && !$renew;
        if (!$good && $want =~ /^…\n\z/m) { # when renewing, keep the same number of lines
            my @got = $got =~ /.*\n/g;
            my $shown = () = $want =~ /\n/g;
            $got = join "", @got[0 .. $shown - 2], "…\n" if @got >= $shown;
        }
        push @out, "\$ $command\n", $good ? $want : $got;
    }

    sub names { # returns the matches of `pattern` in the rule files
        my ($pattern, @files) = @_;
        my %found;
        for my $file (@files) {
            open my $f, "<:utf8", $file or die "$file: $!";
            $found{$_} = 1 for map { /$pattern/ ? $1 : () } <$f>;
        }
        return %found;
    }
    sub catalogue { # the table must list every rule, and only existing rules and parameters
        my ($table) = @_;
        my %named = map { $_ => 1 } $table =~ /`([a-z][a-z0-9_]*)`/g;
        my %rule = names(qr/^  - rule: ([a-z0-9_]+)/, grep { !/local/ } glob "rules/*.yaml rules/followup/*.yaml");
        my %there = (%rule, names(qr/^ *([a-z0-9_]+):/, glob "rules/*.yaml rules/followup/*.yaml"), main_earner => 1);
        my @lacks = grep { !$named{$_} } sort keys %rule;
        my @strange = grep { !$there{$_} } sort keys %named;
        $n++;
        print @lacks || @strange ? "not ok" : "ok", " $n - the catalogue and the pack\n";
        print "# not in the catalogue: @lacks\n# not in the pack: @strange\n" if @lacks || @strange;
    }

    my %text;
    for my $path (@paths) {
        open my $in, "<:utf8", $path or die "$path: $!";
        my @lines = <$in>;
        @out = ();
        while (defined(my $line = shift @lines)) {
            push @out, $line;
            next if $line !~ /^```(yaml|console)$/;
            my $kind = $1;
            my @body;
            push @body, shift @lines while $lines[0] ne "```\n";
            if ($kind eq "console") {
                my ($command, $want) = (undef, "");
                for (@body, "\$ \n") {
                    if (!/^\$ (.*)/) { $want .= $_; next }
                    compare($command, $want) if defined $command;
                    ($command, $want) = ($1, "");
                }
                next;
            }
            push @out, @body;
            if (@body && $body[0] =~ /^# (新文件|追加到) (\S+)/) {
                open my $f, $1 eq "新文件" ? ">:utf8" : ">>:utf8", $2 or die "$2: $!";
                print $f @body[1 .. $#body];
            }
        }
        $text{$path =~ s,.*/manual/,,r} = join "", @out;
        if ($renew) {
            open my $f, ">:utf8", $path or die "$path: $!";
            print $f @out;
        }
    }
    catalogue($text{"rules/catalogue.md"});
    print "1..$n\n";' -- "${1:-}" "${pages[@]}" | tee "$work/results"
! grep -q '^not ok' "$work/results" || failed=1
