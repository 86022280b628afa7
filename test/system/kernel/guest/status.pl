# Prints the daemon's answer to the verb `status`. In emulation this is far quicker than starting Node.js.
use Socket;

socket(my $daemon, PF_UNIX, SOCK_STREAM, 0) or die "socket: $!";
connect($daemon, sockaddr_un('/run/heartbeat/admin.sock')) or die "connect: $!";
my $hello = <$daemon>;
syswrite $daemon, qq({"v":1,"id":1,"verb":"status","args":{}}\n);
print <$daemon> // die 'no answer';
