#!/usr/bin/perl
# province.pl - generates the registers of invented counties, and their medical bills.
#
#     province.pl register CODE HOUSEHOLDS FOLDER       writes a county's register
#     province.pl bills FIRST LAST HOUSEHOLDS CODE…     prints the lines for publisher.py
#
# Household n has the persons 2n - 1 and 2n. Each county gets the bills from FIRST to LAST, which are
# their sequence numbers. They are too small to raise an alert.
use v5.30;
use warnings;

use constant { PER_VILLAGE => 200, PER_CADRE => 5 };

sub idno {
    my ($code, $person) = @_;
    state @weights = (7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2);
    my $day = int($person / 999);
    my $digits = sprintf '62%04d%d%02d%02d%03d', $code % 10000, 1970 + $day / 336,
        1 + $day / 28 % 12, 1 + $day % 28, 1 + $person % 999;
    my $sum = 0;

    $sum += $weights[$_] * substr $digits, $_, 1 for 0 .. 16;
    return $digits . substr '10X98765432', $sum % 11, 1;
}

sub write_lines {
    my ($path, @lines) = @_;
    open my $out, '>>', $path or die "$path: $!\n";
    say $out $_ for @lines;
}

sub register {
    my ($code, $n, $folder) = @_;
    my @villages = map { sprintf '%d%d%d', $code, 101 + $_ / 20, 201 + $_ % 20 } 0 .. $n / PER_VILLAGE;
    my @names = qw(张建国 李秀英 王德福 刘桂兰 陈长贵 杨春梅 赵有才);

    write_lines("$folder/areas.csv", 'code,name,parent', "${code}000000,第" . $code % 100 . '县,',
        (map { "$code${_}000,第" . ($_ - 100) . "镇,${code}000000" } 101 .. 101 + $#villages / 20),
        map { "$_,第" . $_ % 100 . '村,' . s/...$/000/r } @villages);
    write_lines("$folder/households.csv", 'id,area,name,kind,members_n,income_12m,house_lived',
        map { "H$code-$_,$villages[$_ / PER_VILLAGE],$names[$_ % @names],none,2,40000,true" } 1 .. $n);
    write_lines("$folder/persons.csv", 'id,household,idno',
        map { "P$_,H$code-" . (($_ + 1) >> 1) . ',' . idno($code, $_) } 1 .. 2 * $n);
    write_lines("$folder/cadres.csv", 'id,name,phone',
        map { sprintf 'C%d,王干部,138%02d%06d', $_, $code % 100, $_ } 0 .. $n / PER_CADRE);
    write_lines("$folder/assignments.csv", 'id,household,cadre,from',
        map { sprintf 'A%d,H%d-%d,C%d,2026-01-01', $_, $code, $_, $_ / PER_CADRE } 1 .. $n);
}

sub bills {
    my ($first, $last, $n, @codes) = @_;

    for my $number ($first .. $last) {
        printf '%s {"specversion":"1.0","id":"JS-%s-%d","source":"yibao","sequence":"%d",'
            . '"type":"medical.bill","subject":"person-idno/%s",'
            . '"data":{"kind":"outpatient","self_paid":1}}' . "\n",
            $_, $_, $number, $number, idno($_, 1 + $number % (2 * $n)) for @codes;
    }
}

my %commands = (register => \&register, bills => \&bills);
my $command = $commands{shift // ''} or die "province.pl: the commands are listed in this file\n";
$command->(@ARGV);
