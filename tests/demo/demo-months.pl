#!/usr/bin/perl
# demo-months.pl - gives the county of `make demo` its staff, its payers' lists and some months of live work.
#
#   demo-months.pl staff COUNTY FOLDER      writes informants and officers as tables in FOLDER
#   demo-months.pl lists COUNTY DAY         adds a survey's facts to the register in COUNTY, and prints
#                                           the payers' whole lists of that day as events
#   demo-months.pl live WORK FROM UNTIL SHOUWANG…
#
# `live` moves the clock in the file $CLOCK_OFF through the working days from FROM to the day before
# UNTIL. Each morning the departments report the lines of WORK/since.jsonl that they have recorded by
# then. Each afternoon people answer the questions that were sent to them (WORK/sent.jsonl), and work
# on their cases. SHOUWANG… is the command that runs the CLI on that clock. The output is the
# CLI's JSON receipt for each morning's reports.
# The answers are random, and say nothing about the rules' quality; tests/measure/worth measures that.
use strict;
use warnings;
use POSIX qw(strftime);
use Time::Local qw(timegm);

my ($HOUR, $DAY) = (3600, 86400);
my @shouwang;
srand($ENV{SEED} // 7);

sub pick { return $_[rand @_] }

sub write_lines {
    my ($file, @lines) = @_;
    open my $out, '>', $file or die "$file: $!\n";
    print $out map {"$_\n"} @lines;
    close $out or die "$file: $!\n";
}

# ---- the staff ----------------------------------------------------------------------------------

# Writes the roles that the generated county lacks. Each village gets two informants, a team member
# and a keeper, and each township an officer. The county gets an auditor and two supervisors, because
# changing a rule's number takes two.
sub write_staff {
    my ($county, $folder) = @_;
    my @posts;    # each is [id, area, team's name, role]
    open my $areas, '<', "$county/areas.csv" or die "$county/areas.csv: $!\n";
    for (<$areas>) {
        my ($code, $name) = /^(\d{12}),([^,]*),\d/ or next;
        push @posts, $code =~ /000$/ ? ["Z-$code", $code, "${name}防返贫专班", '']
            : (["M-$code", $code, "${name}工作队员", 'member'], ["K-$code", $code, "${name}管护员", 'keeper'],
                map { ["I$_-$code", $code, "${name}信息员", 'village'] } 1, 2);
    }
    push @posts, map { ["X$_", '610999000000', "县专班${_}组", ''] } 1, 2;
    push @posts, ['S1', '610999000000', '县审计组', 'auditor'];
    my %named = (X1 => '周正', X2 => '吴晓岚');
    my $phone = 13800138100;
    my $name = sub { pick(qw(王 李 张 刘 陈 杨 赵 黄 周 吴 徐 孙)) . pick(qw(建 志 秀 玉 永 春 文 德)) . pick(qw(华 英 明 兰 平 军 梅 林)) };
    write_lines("$folder/cadres.csv", 'id,name,phone', map { join ',', $_->[0], $named{$_->[0]} // $name->(), $phone++ } @posts);
    write_lines("$folder/teams.csv", 'id,name,leader,role', map { join ',', @$_[0, 2, 0, 3] } @posts);
    write_lines("$folder/assignments.csv", 'id,area,team', map { join ',', @$_[0, 1, 0] } @posts);
}

# ---- the payers' lists --------------------------------------------------------------------------

# Adds columns to a table of the register, and returns its rows as hashes. $fill sets the new values.
sub add_columns {
    my ($file, $columns, $fill) = @_;
    open my $in, '<', $file or die "$file: $!\n";
    chomp(my ($header, @lines) = <$in>);
    my @rows = map { my %row; @row{split /,/, $header} = split /,/, $_, -1; \%row } @lines;
    $fill->($_) for @rows;
    write_lines($file, join(',', $header, @$columns), map { join ',', $lines[$_], map { $_ // '' } @{$rows[$_]}{@$columns} } 0 .. $#rows);
    return @rows;
}

# Records what the last survey of all households found, which missed one household in twenty. Returns the
# households, each with its `members`.
sub survey {
    my ($county, $year) = @_;
    my %household = map { $_->{id} => $_ } add_columns("$county/households.csv", [qw(unsafe_house safe_water relocated moved_in)], sub {
        my ($h) = @_;
        return unless $h->{is_surveyed} = rand() < .95;
        @$h{qw(unsafe_house safe_water)} = ('false', rand() < .002 ? 'false' : 'true');
        @$h{qw(relocated moved_in)} = ('true', rand() < .05 ? 'false' : 'true') if $h->{kind} eq 'out' && rand() < .05;
    });
    add_columns("$county/persons.csv", [qw(labor job student insured health disabled)], sub {
        my ($p) = @_;
        my $h = $household{$p->{household}};
        my $age = $p->{age} = $year - substr $p->{birth}, 0, 4;
        push @{$h->{members}}, $p;
        return unless $h->{is_surveyed};
        $p->{disabled} = 1 + int rand 4 if rand() < .04;
        $p->{health} = $p->{disabled} ? 'disabled' : 'well';
        $p->{insured} = rand() < .005 ? 'unpaid' : 'paid';
        $p->{student} = $age < 7 || $age > 18 ? 'none' : $age <= 16 ? 'primary' : 'senior';
        $p->{labor} = $age > 18 && $age < 60 && ($p->{disabled} // 4) > 2 ? 'true' : 'false';
        $p->{job} = $p->{labor} eq 'false' || rand() < .02 ? 'none' : pick(qw(farm farm local away));
    });
    return map { $household{$_} } sort keys %household;
}

# Prints the lists. The offices have their own rough idea of who is due what, and overlook a few.
sub print_lists {
    my ($county, $day) = @_;
    my $n = 0;
    my $print = sub {
        my ($type, $subject, $data) = @_;
        $n++;
        print qq({"specversion":"1.0","id":"list-$n","source":"demo","type":"$type","subject":"$subject","time":"${day}T07:00:00+08:00","data":{$data}}\n);
    };
    for my $h (survey($county, substr $day, 0, 4)) {
        my ($head) = my @members = @{$h->{members}};
        my $per_head = $h->{income_12m} eq '' ? 99999 : $h->{income_12m} / @members;
        my $list = sub {
            my ($name, $share, @persons) = @_;
            my $covered = $name eq 'dibao' ? ',"covered":' . @members : '';
            return map { $print->("$name.listed", "household/$h->{id}", qq("person":"$_->{id}"$covered)) } grep { rand() < $share } @persons;
        };
        my $has_dibao = $list->(dibao => $h->{dibao} eq 'true' ? 1 : $per_head < 7000 ? .9 : 0, $head);
        my $is_marginal = !$has_dibao && $per_head < 11000 && $list->(margin => .93, $head);
        my $is_poor = $has_dibao || $is_marginal || $h->{kind} ne 'none';
        $list->(pension => .99, grep { $_->{age} >= 60 } @members);
        $list->(nursing => .9, grep { ($_->{disabled} // 4) <= 2 } @members);
        $list->(living => .9, grep { $has_dibao && $_->{disabled} } @members);
        $list->(premium => .97, grep { $has_dibao || $h->{monitored} eq 'true' } @members);
        $list->(grant => .95, grep { $is_poor && ($_->{student} // 'none') ne 'none' } @members);
    }
    # The other offices have yet to send theirs, which is a task on the county's to-do page.
    $print->('list.whole', 'area/610999000000', qq("list":"$_.listed")) for qw(dibao margin pension nursing living premium grant);
}

# ---- what people answer -------------------------------------------------------------------------

my %needy_share = (red => .7, orange => .4, yellow => .12);
# The chance that the responsible person acts on a given working day, by the case's state.
my %pace = (open => .5, acknowledged => .5, unreached => .6, confirming => .8, visited => .5,
    consent => .8, checking => .7, review => .7, audit => .7, decision => .5, admitted => .5, monitoring => .008,
    exit_review => .4, exit_audit => .4, exit_decision => .4, helping => .008, clearance => .4, recheck => .4);
my @measures = ([qr/hospital_bills/, '医疗救助'], [qr/house_/, '住房改造'], [qr/"name":"(school|dropout)/, '教育资助']);
my %people;    # by case number: what is true of the household, and what people have done so far
my %asked;     # by case number: the staff who have yet to answer a question about it

# Notes who was asked about which case, from the new lines of the gateway's log.
sub read_questions {
    my ($log, $staff_by_phone) = @_;
    seek $log, 0, 1;    # clears the end of file
    while (my $line = <$log>) {
        my ($phone, $text) = map { $line =~ /"$_":"([^"]*)/ ? $1 : '' } qw(to text);
        my $who = $staff_by_phone->{$phone} or next;
        next unless $text =~ /扛得住吗|没有回3/;
        push @{$asked{$_}}, $who for $text =~ /(\d{3,})/g;
    }
}

# Returns the members of the next "case.act" event for a row of `case list`, or nothing.
sub answer {
    my ($row) = @_;
    my %c = map { $_ => ($row =~ /"$_":(?:\{"\w+":)?"?([^",]*)/)[0] // '' } qw(case state level code owner household is_held);
    return if $c{is_held} eq 'true' || !$c{owner};
    my $p = $people{$c{case}} //= {is_needy => rand() < ($needy_share{$c{level}} // 0), is_neglected => rand() < .02};
    if ($c{state} eq 'asking') {
        my $voter = shift @{$asked{$c{case}}} or return;
        my $sees_need = $p->{is_needy} && $c{household};
        delete $asked{$c{case}} if $sees_need;
        $p->{votes}++;
        return case => $c{case}, by => $voter, if_state => 'asking', act => $sees_need ? 'needs_help' : 'not_true';
    }
    my $is_urgent = $c{level} eq 'red' && $c{state} =~ /^(open|confirming|visited)$/;
    return if rand() > ($is_urgent ? .9 : $pace{$c{state}} // 0) / ($p->{is_neglected} ? 12 : 1);

    my @who = (case => $c{case}, by => $c{owner});
    # The list does not say which category suits the household. After a refusal, take the one that suits all.
    return @who, act => 'agreed', category => $p->{decisions}++ ? 'sudden' : pick(qw(unstable edge edge)) if $c{state} eq 'decision';
    return @who, act => 'agreed' if $c{state} =~ /(consent|checking|review|audit|decision|clearance|recheck)$/;
    return @who, act => 'proposed', reason => pick(qw(报销和救助已到位 已经重新就业 收入恢复稳定)) if $c{state} =~ /^(helping|monitoring)$/;
    if ($c{state} =~ /^(visited|admitted)$/) {
        return @who, act => 'applied', reason => '刚性支出大，家里负担不起' if $c{level} ne 'yellow' && $c{household} && !$p->{has_applied}++ && rand() < .25;
        return @who, act => 'measure', amount => 500 * (2 + int rand 20), measure => (map({ $row =~ $_->[0] ? $_->[1] : () } @measures), '临时救助')[0];
    }
    return @who, act => 'unreached' if $c{state} eq 'open' && rand() < .08;
    # Informants are not always right.
    $p->{is_needy} = 0 if $p->{votes} && !$p->{is_visited}++ && rand() < .4;
    return @who, $p->{is_needy} ? (act => 'needs_help') : (act => 'not_true', reason => pick(qw(家里能应付 已有保障 信息有误)));
}

# ---- the days -----------------------------------------------------------------------------------

sub output_of {
    open my $in, '-|', @shouwang, @_ or die "shouwang: $!\n";
    my @lines = <$in>;
    close $in or die "shouwang @_ failed\n";
    return @lines;
}

# Returns the rows of a list, each as the text of a JSON object.
sub items_of {
    my ($rows) = join('', output_of(@_, qw(--format json))) =~ /"items":\[(.*)/s or die "shouwang @_ is no list\n";
    return $rows =~ /\G,?(\{(?:[^{}"]++|"(?:[^"\\]++|\\.)*+"|(?1))*+\})/g;
}

# Publishes events, with more options for the CLI. Exit code 1 is expected, because the invented
# county contains bad ones.
sub publish {
    my ($events, @options) = @_;
    return unless @$events;
    open my $out, '|-', @shouwang, qw(event publish --quiet -), @options or die "shouwang: $!\n";
    print $out @$events;
    close $out or $? >> 8 == 1 or die "shouwang event publish failed\n";
}

# Sets the clock to a local time, in seconds since 1970, once the gateways have taken all messages.
sub set_clock {
    my ($local) = @_;
    my $deadline = time + 120;
    while (join('', output_of(qw(status --format json))) =~ /"in_flight_count":\s*[1-9]/) {
        die "the gateways do not take the messages\n" if time > $deadline;
        select undef, undef, undef, .1;
    }
    open my $clock, '+<', $ENV{CLOCK_OFF} or die "$ENV{CLOCK_OFF}: $!\n";
    print $clock pack 'q', $local - 8 * $HOUR - time;
    close $clock;
}

sub act_event {
    my ($id, %data) = @_;
    my $case = delete $data{case};
    my $data = join ',', map {qq("$_":"$data{$_}")} sort keys %data;
    return qq({"specversion":"1.0","id":"$id-$case-$data{by}","source":"demo","type":"case.act","subject":"case/$case","data":{$data}}\n);
}

# Returns the events for what a cadre finds out before proposing a household's exit.
sub exit_facts {
    my ($id, $row, $members) = @_;
    my ($household) = $row =~ /"household":\{"id":"([^"]*)/ or return;
    my $event = sub {qq({"specversion":"1.0","id":"$id-$_[1]","source":"demo","type":"registry.$_[0]","subject":"$_[0]/$_[1]","data":{$_[2]}}\n)};
    return $event->(household => $household, '"unsafe_house":false,"safe_water":true,"income_stable":true,"others_dropout":false,"others_uninsured":false'),
        map { $event->(person => $_, qq("household":"$household","insured":"paid")) } @{$members->{$household}};
}

# Returns the events of one afternoon for a row of `case list`: all due votes, or the next act.
sub work_on {
    my ($date, $row, $members) = @_;
    my ($state) = $row =~ /"state":\{"name":"(\w+)"/;
    my @events;
    while (my @act = answer($row)) {
        push @events, exit_facts($date, $row, $members) if $state eq 'monitoring';
        push @events, act_event($date, @act);
        last if $state ne 'asking';
    }
    return @events;
}

sub live {
    my ($work, $from, $until) = @_;
    ($from, $until) = map { my ($y, $m, $d) = split /-/; timegm(0, 0, 0, $d, $m - 1, $y) } $from, $until;
    my ($in, $persons, $sent) = map { open my $file, '<', "$work/$_" or die "$work/$_: $!\n"; $file }
        qw(since.jsonl county/persons.csv sent.jsonl);
    my @events = <$in>;
    my %members;
    /^([^,]*),([^,]*)/ and push @{$members{$2}}, $1 while <$persons>;
    my %staff_by_phone = map { /"id":"([^"]*)".*"phone":"(\d+)"/ ? ($2, $1) : () } items_of(qw(staff list --limit 1000000));
    for (my $day = $from; $day < $until; $day += $DAY) {
        next if (gmtime $day)[6] % 6 == 0;
        my $date = strftime('%F', gmtime $day);
        my @reported;
        my $before = strftime('%F', gmtime $day - $DAY);
        push @reported, shift @events while @events && (($events[0] =~ /"recordedtime":"(.{10})/)[0] // '') le $before;
        set_clock($day + 9 * $HOUR + int rand $HOUR);
        publish(\@reported, qw(--format json));
        set_clock($day + 14 * $HOUR + int rand 3 * $HOUR);
        output_of(qw(storm release), $_, qw(--by 周正 --reason 已向部门核实))
            for map { /"storm":(\d+),"state":\{"name":"held"/ } items_of(qw(storm list));
        read_questions($sent, \%staff_by_phone);
        publish([map { work_on($date, $_, \%members) } items_of(qw(case list --limit 1000000))]);
    }
    set_clock($until + 8 * $HOUR);
    publish(\@events, qw(--format json));
    set_clock($until + 9 * $HOUR);
}

my $command = shift // '';
if ($command eq 'staff' && @ARGV == 2) {
    write_staff(@ARGV);
} elsif ($command eq 'lists' && @ARGV == 2) {
    print_lists(@ARGV);
} elsif ($command eq 'live' && @ARGV > 3) {
    @shouwang = splice @ARGV, 3;
    live(@ARGV);
} else {
    die "usage: see the top of $0\n";
}
