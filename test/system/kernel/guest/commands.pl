# Runs the commands of machine.ts in a virtual machine. A connection to port 7000 brings one line, with the words of a command in
# hexadecimal. The answer is the exit code on a line of its own, then the output. Only the test's own namespace reaches the port.
use Socket;

socket(my $server, PF_INET, SOCK_STREAM, 0) or die "socket: $!";
bind($server, sockaddr_in(7000, INADDR_ANY)) or die "bind: $!";
listen($server, 16) or die "listen: $!";
$SIG{CHLD} = 'IGNORE';
while (1) {
	accept(my $client, $server) or next;
	next if fork;
	$SIG{CHLD} = 'DEFAULT';
	chomp(my $line = <$client>);
	my @words = map { pack 'H*', $_ } split / /, $line, -1;
	# The output goes to a file, because a daemon that the command starts would keep a pipe open.
	my $file = "/run/command-$$";
	open STDIN, '<', '/dev/null';
	open STDOUT, '>', $file;
	open STDERR, '>&', STDOUT;
	system { $words[0] } @words;
	my $code = $? == -1 ? 127 : $? & 127 ? 137 : $? >> 8;
	open my $output, '<', $file;
	unlink $file;
	print $client "$code\n", <$output>;
	exit;
}
