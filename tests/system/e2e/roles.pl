# roles.pl refused|admitted URL FOLDER - makes the requests of roles.t that should have this
# outcome. Prints one line per caller: its name, the number of requests, and the unexpected answers.
#
# The document supplies each operation's permission and scope. The rights of the callers, the
# operations that must stay closed and the check for data of the other township are written here,
# so that they catch a wrong row too.
use strict;
use warnings;
use Encode qw(encode_utf8);
use HTTP::Tiny;
use JSON::PP;

my ($phase, $url, $work) = @ARGV;
my $http = HTTP::Tiny->new(max_redirect => 0);
my $json = JSON::PP->new->utf8->canonical;

sub slurp { open my $in, '<', "$work/$_[0]" or die "$_[0]: $!"; local $/; <$in> =~ s/\n\z//r }
sub bearer { (token => 1, headers => {Authorization => 'Bearer ' . slurp("$_[0].bearer")}) }
sub login {
    my @cookies = map { /\t(\S+)\t(\S+)$/ ? "$1=$2" : () } split /\n/, slurp("$_[0].cookies");
    (headers => {Cookie => join('; ', @cookies), 'X-CSRF-Token' => slurp("$_[0].token")});
}

# These need the control socket, whatever their rows say.
my $LOCAL = qr{^(config|clock)/|^db/(?!status)|^staff/(login-code|logout)|^household/erase|^gateway/setup
    |^rules/reload|^event/publish|^audit/record|^setup/link}x;
# These speak for a person, change staff, hand out a credential or are the auditor's, or show a
# table's cells, so no token may call them.
my $HUMAN = qr{^case/(act|answer|withdraw)|^tuning/propose|^token/
    |^event/(refused-rows|correct)|^household/(visit|approve|decline|set|assign)|^audit/|^totp/
    |^staff/(set|leave|end-leave|hand-over|remove)|^duty/(set|remove)
    |^setting/(set|reset)|^setup/|^application/(confirm|erase)
    |^review/(approve|decline|close)|^reply/assign|^upload/preview|^benefit/refer}x;
# These need a code from an authenticator app first, which access/totp.t covers.
my $TOTP = qr{^totp/reset};
sub is_sensitive { $_[0]{permission} =~ /export|tune|resolve/ || $_[0]{'x-fresh-login'} }

my $ALL = 'workbench manage export resolve tune';
my @callers = (
    {name => 'anonymous', permissions => '', headers => {}},
    {name => 'cadre', permissions => '', login('C1')},
    {name => 'team', permissions => 'workbench', has_one_area => 1, login('C2')},
    {name => 'township', permissions => 'workbench manage', has_one_area => 1, login('C3')},
    {name => 'county', permissions => $ALL, login('C4')},
    {name => 'auditor', permissions => 'audit', login('C6')},
    {name => 'token with default rights', permissions => $ALL, bearer('default'),
     allows => sub { $_[0]{method} eq 'GET' && !is_sensitive($_[0]) }},
    {name => 'token with a wildcard', permissions => $ALL, bearer('wildcard'),
     allows => sub { !is_sensitive($_[0]) }},
    {name => 'token with named operations', permissions => $ALL, bearer('named'),
     allows => sub { is_sensitive($_[0]) || $_[0]{name} eq 'schema/openapi' }},
    {name => 'token of one township', permissions => 'workbench manage export', has_one_area => 1,
     bearer('township')},
);

my %inside = (area => '610999101201', household => 'H100421', case => 100, application => 1);
my %outside = (area => '610999102201', household => 'H200421', case => 101, application => 2);
my @secrets = ('远山村', '孙干部', '13800138005', '钱*', '钱五', 'H200421'); # of the other township
# A token may save only a layout of bad news for its own files.
my $BAD_NEWS = $json->encode({event => 'disaster.loss',
    columns => {'subject.idno' => 'number', time => 'day', 'fields.loss' => 'yuan'}});

sub operations {
    my $paths = $json->decode(slurp('openapi.json'))->{paths};
    map {
        my ($method, $op) = %{$paths->{$_}};
        my $body = $op->{requestBody}{content}{'application/json'}{schema};
        my %args = $body ? %{$body->{properties}}
                         : map { $_->{name} ? ($_->{name} => $_->{schema}) : () } @{$op->{parameters}};
        +{%$op, name => s{^/api/v1/}{}r, method => uc $method, args => \%args,
          permission => join('|', @{$op->{'x-permission'}})};
    } sort grep { m{^/api/v1/} } keys %$paths;
}

sub may_call {
    my ($caller, $op) = @_;
    return 0 if $op->{permission} eq '' || $op->{name} =~ $LOCAL;
    return 0 if $op->{name} =~ $TOTP;
    return 0 if $caller->{token} && $op->{name} =~ $HUMAN;
    return $caller->{permissions} =~ /$op->{permission}/ && (!$caller->{allows} || $caller->{allows}($op));
}

# Returns the requests of one caller to one operation as [is admitted, arguments]. The arguments are
# the example's, without a query's optional ones and with objects of this county.
# A caller of one area also tries each object of the
# other township, and the whole county.
sub requests {
    my ($caller, $op) = @_;
    my $scope = $op->{'x-scope'} // '';
    my $has_scope = $scope || $op->{'x-filters-by-area'};
    my %kind = map { $_ => $op->{args}{$_}{'x-kind'} // $_ } keys %{$op->{args}};
    my %is_filter = map { $_->{name} && !$_->{required} ? ($_->{name} => 1) : () }
        @{$op->{parameters}};
    my (%plain, %objects, @requests);

    for my $name (keys %kind) {
        my $example = ($op->{args}{$name}{items} // $op->{args}{$name})->{examples} or next;
        my $object = $inside{$kind{$name}};

        next if $is_filter{$name}; # it could hide the rows that a query must not reveal
        ($object ? $objects{$name} : $plain{$name}) = $object // $example->[0];
    }
    my %scope = $scope ? ($scope => $inside{$kind{$scope}}) : ();
    my %args = (%plain, $scope ? %scope : %objects);

    return [0, \%args] if !may_call($caller, $op) || ($caller->{has_one_area} && !$has_scope);
    # The example is refused in these cases, and only a narrower request is admitted.
    my %narrower = $op->{name} eq 'token/create' ? (allow => 'screen show')
        : $op->{name} eq 'upload/save-layout' && $caller->{token} ? (name => 'own', matching => $BAD_NEWS)
        : $op->{name} eq 'upload/forget-layout' && $caller->{token} ? (name => 'own')
        : $op->{name} eq 'staff/list' && $caller->{permissions} !~ /resolve/ ? (unreachable => 'true') : ();
    if (%narrower) {
        push @requests, [0, {%args}];
        %plain = %narrower;
        %args = (%plain, %scope);
    }
    return @requests, [1, \%args] if !$caller->{has_one_area};
    for my $name (grep { $outside{$kind{$_}} } sort keys %kind) {
        push @requests, [$name eq $scope || $op->{method} eq 'POST' ? 0 : undef,
                         {%plain, %scope, $name => $outside{$kind{$name}}}];
    }
    push @requests, [$op->{'x-filters-by-area'} ? undef : 0, \%plain] if $scope;
    return @requests, [1, \%args];
}

sub send_request {
    my ($caller, $op, $args) = @_;
    my $is_get = $op->{method} eq 'GET';
    my %query = map { $_ => JSON::PP::is_bool($args->{$_}) ? 'true' : $args->{$_} } keys %$args;
    my $target = "$url/api/v1/$op->{name}" . ($is_get ? '?' . $http->www_form_urlencode(\%query) : '');

    while (1) {
        my $answer = $http->request($op->{method}, $target,
            {headers => {%{$caller->{headers}}, 'Accept-Language' => 'en'},
             $is_get ? () : (content => $json->encode($args))});
        return $answer if $answer->{status} != 202 && $answer->{status} != 429;
        sleep 1;
    }
}

# Returns why an answer is wrong, or nothing. If $is_admitted is undefined, the request may be
# admitted or refused, but must reveal nothing of the other township.
sub fault {
    my ($caller, $op, $is_admitted, $args, $answer) = @_;
    my ($status, $text) = @$answer{qw(status content)};
    my $is_refused = $status == 401 || $status == 403 || ($status == 404 && $text =~ /in your area/);
    my $asked = $json->encode($args);

    return 'a server error' if $status >= 500;
    return 'not a problem document'
        if $status >= 400 && $answer->{headers}{'content-type'} !~ m{^application/problem\+json};
    return 'not 401' if $caller->{name} eq 'anonymous' && $status != 401;
    return 'refused' if $is_admitted && $is_refused;
    # An operation that the caller has may also call a foreign object unknown, or require its scope.
    return 'admitted' if defined $is_admitted && !$is_admitted && !$is_refused
        && !(may_call($caller, $op) && ($status == 404 || $text =~ /is required/));
    return 'reveals the other township' if $caller->{permissions} ne $ALL && $caller->{permissions} ne 'audit'
        && grep { index($text, $_) >= 0 && index($asked, $_) < 0 } @secrets;
    return;
}

my @operations = operations();
die "the document has too few operations\n" if @operations < 20;
for my $caller (@callers) {
    my ($n, @faults) = (0);

    for my $op (@operations) {
        for (requests($caller, $op)) {
            my ($is_admitted, $args) = @$_;
            next if $phase ne ($is_admitted // 1 ? 'admitted' : 'refused');
            my $answer = send_request($caller, $op, $args);
            $n++;
            push @faults, encode_utf8("$op->{name} ") . $json->encode($args) . " $answer->{status}: $_"
                for fault($caller, $op, $is_admitted, $args, $answer);
        }
    }
    print join("\t", $caller->{name}, $n, join '; ', @faults), "\n" if $n > 0;
}
