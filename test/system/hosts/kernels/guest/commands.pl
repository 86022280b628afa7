# Serves the requests of ../host.ts, at an address that only the client reaches. It is resident, because these hosts start
# programs slowly. A request is one line of words in hexadecimal:
#   read FILE               answers with the file
#   connect SOCKET          relays the connection to a Unix socket
#   run INPUT PROGRAM...    answers with lines "1 HEX" (standard output), "2 HEX" (standard error) and "exit CODE"
use Socket;

my $SO_BINDTODEVICE = 25;

sub readable {
	my $bits = '';
	vec($bits, fileno $_, 1) = 1 for @_;
	select $bits, undef, undef, undef;
	return grep { vec $bits, fileno $_, 1 } @_;
}

sub relay {
	my ($client, $path) = @_;
	socket(my $server, PF_UNIX, SOCK_STREAM, 0);
	connect($server, sockaddr_un($path)) or return;
	while (1) {
		for my $from (readable($client, $server)) {
			sysread($from, my $bytes, 65536) or return;
			syswrite $from == $client ? $server : $client, $bytes;
		}
	}
}

sub run {
	my ($client, $input, @argv) = @_;
	open my $stdin, '+>', undef;
	syswrite $stdin, $input;
	sysseek $stdin, 0, 0;
	pipe my $stdout, my $out;
	pipe my $stderr, my $err;
	my $pid = fork;
	if (!$pid) {
		open STDIN, '<&', $stdin;
		open STDOUT, '>&', $out;
		open STDERR, '>&', $err;
		exec { $argv[0] } @argv;
		print STDERR "$argv[0]: $!\n";
		exit 127;
	}
	close $_ for $out, $err;
	my @open = ($stdout, $stderr);
	while (@open) {
		for my $from (readable($client, @open)) {
			# The client hangs up after its timeout.
			return kill 'KILL', $pid if $from == $client;
			if (sysread $from, my $bytes, 65536) {
				syswrite $client, ($from == $stdout ? 1 : 2) . ' ' . unpack('H*', $bytes) . "\n";
			} else {
				@open = grep { $_ != $from } @open;
			}
		}
	}
	waitpid $pid, 0;
	syswrite $client, 'exit ' . ($? & 127 ? 137 : $? >> 8) . "\n";
}

socket(my $server, PF_INET, SOCK_STREAM, 0) or die "socket: $!";
setsockopt($server, SOL_SOCKET, $SO_BINDTODEVICE, 'commands') or die "setsockopt: $!";
bind($server, sockaddr_in(7000, INADDR_ANY)) or die "bind: $!";
listen($server, 64) or die "listen: $!";
$SIG{CHLD} = 'IGNORE';
while (1) {
	accept(my $client, $server) or next;
	chomp(my $line = <$client>);
	my ($verb, @words) = map { pack 'H*', $_ } split / /, $line, -1;
	if ($verb eq 'read') {
		open my $file, '<', $words[0] or next;
		print {$client} readline $file;
		next;
	}
	next if fork;
	$SIG{CHLD} = 'DEFAULT';
	relay($client, @words) if $verb eq 'connect';
	run($client, @words) if $verb eq 'run';
	exit;
}
