# apply.pl PORT FIRST LAST - sends the hostile applications with these numbers for
# public-form-flood.t, 25 at a time. Prints the status of each, or "leak" if a response has
# something that it must not have.
use strict;
use warnings;
use IO::Socket::INET;

my ($port, $first, $last) = @ARGV;
my @sockets = map { IO::Socket::INET->new("127.0.0.1:$port") or die "connect: $!" } 1 .. 25;

# Each attack gives the fields in which it differs from a plausible form from a new address.
# Networks can share an allowance by chance, so those that the test counts exactly have no address.
my @attacks = (
    sub { },
    sub { name => '张三', address => '' }, # registered, with a case
    sub { name => '钱五', village => '610999102201', address => '' },
    sub { phone => '13800138001' }, # a cadre's phone
    sub { phone => '', text => "<script>alert(1)</script>'; DROP TABLE cases; --" },
    sub { once => 'same', name => '同一个', phone => '13700137000' },
    sub { address => '203.0.113.7' },
    sub { name => '=cmd|{{me}}', text => 'tel~clnmabohgfedpkijbmacgond~8001 11010519491231002X' },
    sub { name => '<script>', kind => 'ill","household":"H100422' },
    sub { @{([name => '%ff%00'], [village => '../1'], [text => '难' x 999], [phone => '1'])[$_[0] / 10 % 4]} },
);

sub request {
    my ($n) = @_;
    my %form = (village => '610999101201', name => "假名$n", kind => 'ill', phone => 13500000000 + $n,
                address => sprintf('10.0.%d.%d', $n / 256, $n % 256), $attacks[$n % @attacks]->($n));
    my $address = delete $form{address};
    my $body = join '&', map { "$_=$form{$_}" } sort keys %form;

    "POST /apply HTTP/1.1\r\nHost: 127.0.0.1\r\nX-Forwarded-For: $address\r\n"
        . 'Content-Length: ' . length($body) . "\r\n\r\n$body";
}

for (my $n = $first; $n <= $last; $n += @sockets) {
    print {$sockets[$_]} request($n + $_) for keys @sockets;
    for my $socket (@sockets) {
        my $head = do { local $/ = "\r\n\r\n"; <$socket> } // die 'no response';
        my $body;

        read($socket, $body, $head =~ /^Content-Length: (\d+)/mi ? $1 : 0);
        print "$head$body" =~ /张三|李四|钱五|H[12]004|王干部|value="<script/ ? 'leak' : substr($head, 9, 3), "\n";
    }
}
