# Sends a command line to the planner's query.sock, and prints the reply. src/planner/query-server.ts describes the protocol, and
# query.sh starts this script. It loads no modules, because each would take as long as the whole query.
#
# Nothing is printed until the reply is complete. If the planner declines, is gone or takes too long, the full program runs instead.
# That is always safe, because the planner never changes anything for a query.
use strict;

my ($dist, $name, @arguments) = @ARGV;
my $run_dir = $ENV{PAIRBEAT_RUN_DIR} || '/run/heartbeat';
my $seconds_left = 2;
my $pipe_bytes_max = 1 << 20;
# These values are the same on every architecture that Node.js supports.
my ($AF_UNIX, $SOCK_STREAM, $SOCK_NONBLOCK, $MSG_NOSIGNAL, $EINTR, $EBADF, $EAGAIN, $EPIPE) = (1, 1, 04000, 0x4000, 4, 9, 11, 32);
# The pipe that CIB_file names, and what has been read from it.
my ($pipe, $piped) = (undef, '');

run_full() unless is_run_directory_safe() && read_pipe();
my ($code, $stream, $text) = ask_planner() or run_full();
if ($stream == 2) { write_all(\*STDERR, $text) }
# The exit codes are those of src/bin/output-errors.ts. Node.js discards the output if standard output is closed.
elsif (!write_all(\*STDOUT, $text) && $! != $EBADF) { $code = $! == $EPIPE ? 141 : 74 }
exit $code;

# Checks that no other user can pose as the planner, like checkRunDirectory in src/client/connection.ts.
sub is_run_directory_safe {
  my (undef, undef, $mode, undef, $owner) = lstat $run_dir or return 0;
  return -d _ && ($owner == 0 || $owner == $>) && !($mode & 022);
}

# Returns false if CIB_file is set and cannot be sent.
sub read_pipe {
  return 1 unless length $ENV{CIB_file};
  return 0 unless $ENV{CIB_file} =~ m{^/dev/(?:stdin|fd/\d+)\z} && open my $opened, '<', $ENV{CIB_file};
  $pipe = $opened;
  while (length $piped <= $pipe_bytes_max) {
    my $count = sysread $pipe, $piped, 1 << 16, length $piped;
    return defined $count && index($piped, "\0") < 0 unless $count;
  }
  return 0;
}

# Returns the exit code, the number of the output stream and the text, or an empty list.
sub ask_planner {
  my $installation = join ':', (stat __FILE__)[1, 10];
  my $zone = defined $ENV{TZ} ? "TZ=$ENV{TZ}" : '';
  my $request = join "\0", $installation, -t STDOUT ? 'terminal' : '', $zone, $pipe ? 'file' : '', $piped, $name, @arguments;
  $request = length($request) . "\n$request";

  socket my $socket, $AF_UNIX, $SOCK_STREAM | $SOCK_NONBLOCK, 0 or return;
  connect $socket, pack('S Z*', $AF_UNIX, "$run_dir/query.sock") or return;
  while (length $request) {
    wait_for($socket, 'writable') or return;
    my $count = send $socket, $request, $MSG_NOSIGNAL or return;
    substr $request, 0, $count, '';
  }
  my $reply = '';
  while (wait_for($socket, 'readable') && sysread $socket, $reply, 1 << 16, length $reply) {
    my ($head, $code, $stream, $bytes) = $reply =~ /^((\d+) ([12]) (\d+)\n)/ or next;
    return ($code, $stream, substr $reply, length $head) if length $reply == length($head) + $bytes;
  }
  return;
}

# Returns false when the time for the whole query is used up.
sub wait_for {
  my ($handle, $state) = @_;
  vec(my $set = '', fileno $handle, 1) = 1;
  my ($readable, $writable) = $state eq 'readable' ? ($set, undef) : (undef, $set);
  (my $ready, $seconds_left) = select $readable, $writable, undef, $seconds_left;
  return $ready > 0;
}

sub write_all {
  my ($handle, $bytes) = @_;
  $SIG{PIPE} = 'IGNORE';
  for (my $written = 0; $written < length $bytes; ) {
    my $count = syswrite $handle, $bytes, length $bytes, $written;
    if (defined $count) { $written += $count; next }
    return 0 unless $! == $EAGAIN || $! == $EINTR;
    # The caller has passed a non-blocking pipe, which is full.
    vec(my $set = '', fileno $handle, 1) = 1;
    select undef, $set, undef, undef;
  }
  return 1;
}

sub run_full {
  refill_pipe() if $pipe;
  delete $ENV{PERL_BADLANG};
  my @command = ($ENV{PAIRBEAT_NODE} || (), "$dist/bin/$name.js", @arguments);
  exec { $command[0] } @command;
  print STDERR "$name: $command[0]: $!\n";
  exit 127;
}

# A pipe can be read only once. So its descriptor is replaced by a new pipe, into which a child process writes all of the contents.
sub refill_pipe {
  require POSIX;
  pipe my $reader, my $writer or die "$name: pipe: $!\n";
  if ((fork // die "$name: fork: $!\n") == 0) {
    close $_ for $reader, \*STDOUT, \*STDERR;
    1 while write_all($writer, $piped) && sysread $pipe, $piped, 1 << 16;
    POSIX::_exit(0);
  }
  POSIX::dup2(fileno $reader, $ENV{CIB_file} =~ /(\d+)\z/ ? $1 : 0);
}
