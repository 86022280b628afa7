/**
 * Message texts about the control sockets, through which commands such as `pairbeat` and `cl_status` reach the daemon:
 * connection errors, missing rights, invalid requests and internal errors. Each key is a problem code; `catalogue.ts`
 * fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const controlMessages = {
  'daemon-not-running': {
    what: 'heartbeat is not running here: nothing answers in {directory}.',
    meaning: 'This node cannot take over any resources.',
    advice:
      'Start it with "systemctl start heartbeat" (or "heartbeat"). If it is running with another run directory, use --run-dir or PAIRBEAT_RUN_DIR.',
  },
  'daemon-starting': {
    what: 'heartbeat is still starting on this node.',
    meaning: 'Nothing was changed.',
    advice: 'Try again in a moment.',
  },
  'daemon-unreachable': {
    what: 'The heartbeat daemon cannot be reached at {socket}: {error}.',
    meaning: 'The state of this node is unknown.',
    advice: 'Check whether the daemon runs ("heartbeat -s"), and read its log.',
  },
  'daemon-unreadable': {
    what: 'The process that listens at {socket} does not use the protocol of the heartbeat daemon: {reason}.',
    advice: 'Check which process has that socket open ("ss -xlp"), and that --run-dir names the right directory.',
  },
  'connection-lost': {
    what: 'The daemon closed the connection before it answered.',
    meaning: 'The daemon exited or was restarted. It is not known whether the request was carried out.',
    advice: 'Check "pairbeat status" before you repeat the command.',
  },
  'answer-timeout': {
    what: 'The daemon did not answer within {timeoutMs} ms.',
    meaning:
      "The daemon is stalled or overloaded. If it does not recover, the guardian (a separate process that watches the daemon) stops this node's resources.",
    advice: 'Check the status on the peer, and the load and the log on this node.',
  },
  'protocol-mismatch': {
    what: 'The daemon ({daemon}) supports protocol versions {daemonMin} to {daemonMax}, but this command supports {toolMin} to {toolMax}.',
    advice: 'Use the commands that were installed with the running daemon. After an upgrade, restart the daemon.',
  },
  'protocol-version': {
    what: 'The request uses protocol version {asked}, but this daemon supports {min} to {max}.',
    advice: 'Use the commands that were installed with the running daemon.',
  },
  'run-directory-unsafe': {
    what: 'The run directory {directory} cannot be trusted: {reason}.',
    meaning: 'A user other than root could put a fake daemon socket there.',
    advice: 'Make root the owner of the directory, set its mode to 0755, and restart heartbeat.',
  },
  'run-directory-unusable': {
    what: 'The run directory {directory} cannot be used: {error}.',
    meaning: 'Commands could not reach the daemon without it, so the daemon does not start.',
    advice: 'Start as root, or choose another directory with --run-dir.',
  },
  'operator-rights-needed': {
    what: 'This command needs the rights of a cluster operator.',
    meaning: 'Nothing was changed. Only root and the group {group} may use the socket {socket}.',
    advice: 'Run it as root (sudo), or join the group {group} ("usermod -aG {group} NAME", then log in again).',
  },
  'root-rights-needed': {
    what: 'This command needs root.',
    meaning: 'Nothing was changed. Only root may use the socket {socket}.',
    advice: 'Run it with sudo.',
  },
  'rights-missing': {
    what: 'The request {verb} is not allowed on {socket}.',
    meaning: 'Nothing was changed.',
    advice: 'Send it to {needed}.',
  },
  'too-many-clients': {
    what: 'The daemon refused the connection, because this socket already has {limit} connections.',
    meaning: 'A program opens connections and does not close them.',
    advice: 'Find the program with "ss -xp", then try again.',
  },
  'too-many-requests': {
    what: 'More than {limit} requests on one connection are waiting for their answers.',
    advice: 'Wait for the answers before you send more requests.',
  },
  'request-forgotten': {
    what: 'The daemon stopped tracking this request, because {limit} later requests are also waiting.',
    meaning: 'The request may still be carried out.',
    advice: 'Check "pairbeat status" before you repeat the command.',
  },
  'request-malformed': {
    what: 'The request is not {expected}.',
    advice: 'docs/internals/socket-protocol.md describes the protocol.',
  },
  'unknown-verb': { what: 'The daemon does not know the verb {verb}.', advice: 'The known verbs are: {known}.' },
  'invalid-arguments': {
    what: 'The arguments of {verb} are not valid: {reason}.',
    advice: 'docs/internals/socket-protocol.md lists the arguments of each verb.',
  },
  'frame-oversized': {
    what: 'A message on the control socket is longer than {limit} bytes.',
    meaning: 'The message was discarded, and the connection was closed.',
  },
  'frame-malformed': { what: 'A message on the control socket is not a line of JSON ({bytes} bytes).' },
  'frame-too-complex': {
    what: 'A message on the control socket has more than {limit}.',
    meaning: 'The message was discarded, and the connection was closed.',
  },
  'request-refused': {
    what: 'A request[ for {verb}] by {who} was refused with {reason}.',
    meaning: 'Nothing was changed. At most 20 such refusals a minute are logged for each user.',
  },
  'answer-too-large': {
    what: 'The answer would have {bytes} bytes, and the limit is {limit}.',
    advice: 'Request less data (a smaller --count).',
  },
  'internal-fault': {
    what: 'The daemon hit an internal error while it handled {verb}.',
    meaning: 'This is a bug in Pairbeat, not an error in your configuration.',
    advice: 'Please report it with the log and the journal ("pairbeat report" collects both).',
  },
  'reporting-fault': {
    what: 'An internal error occurred while {report} was built: {error}.',
    meaning: 'The resources are not affected.',
    advice:
      'This is a bug in Pairbeat. Please report it with the log and the journal ("pairbeat report" collects both).',
  },
  'broken-invariant': {
    what: 'The daemon detected an inconsistent internal state and exits: {error}.',
    meaning: "The guardian stops this node's resources, and the peer takes over.",
    advice:
      'This is a bug in Pairbeat. Please report it with the log and the journal ("pairbeat report" collects both).',
  },
  'rehearsal-failed': {
    what: 'The warm-up of the takeover code failed: {error}.',
    meaning: 'The only effect is that the first takeover is a few milliseconds slower.',
    advice: 'This is a bug in Pairbeat. Please report it with this line.',
  },
  'already-running': {
    what: 'heartbeat is already running here: it answers at {path}.',
    advice:
      'No action is needed. To run a second daemon for a test, give it its own directories (--run-dir, --state-dir).',
  },
  'socket-path-taken': {
    what: '{path} exists and is not a socket.',
    meaning: 'The file was not touched. The daemon needs that path and does not start without it.',
    advice: 'Find out which program created the file, and remove it.',
  },
  'socket-unusable': {
    what: 'The control socket {path} cannot be used: {error}.',
    meaning: 'Commands cannot reach the daemon through it.',
    advice: 'Check that the run directory belongs to root and that its file system is writable.',
  },
  'operator-request': {
    what: '{who} asked: {verb}[ {table}][ {scope}][ {group}][ ({dryRun})].',
    values: { dryRun: { true: 'dry run', false: '' } },
  },
} as const satisfies MessageTable;
