/**
 * The entries of the directive table (`../directives.ts`) for the cluster's nodes, its timeouts and its packet format
 * in ha.cf.
 *
 * `nodeLocal: false` means that both nodes need the same value. A `refused` directive is an error and a `no-effect` one
 * gets a note, unless its value is listed as `harmless`.
 */
import type { Directive } from '../directives.ts';

const common = { file: 'ha.cf', chapter: 'Nodes and timing', status: 'active', nodeLocal: false } as const;

export const membershipDirectives: readonly Directive[] = [
  {
    ...common,
    name: 'node',
    needsRestart: true,
    shape: { kind: 'list' },
    usage: 'name ...',
    summary:
      'The nodes of the cluster, by the name that `uname -n` prints on each (or the first line of nodeinfo). Names are converted to lower case. A pair has exactly two; a single node runs alone and cannot fail over.',
  },
  {
    ...common,
    name: 'keepalive',
    shape: { kind: 'time', minimumMs: 1 },
    usage: 'time',
    default: '1',
    summary: 'The interval at which this node sends a keepalive on every link.',
  },
  {
    ...common,
    name: 'deadtime',
    shape: { kind: 'time', minimumMs: 0 },
    usage: 'time',
    default: '30',
    summary:
      "The time without a keepalive after which the peer declares this node dead and takes over. Every keepalive carries the value, so the peer uses this node's setting. It must be more than twice keepalive.",
  },
  {
    ...common,
    name: 'warntime',
    shape: { kind: 'time', minimumMs: 1 },
    usage: 'time',
    default: 'half of deadtime',
    summary:
      'The gap between keepalives above which a late heartbeat is logged. Such warnings show that deadtime may be too short for this network or machine.',
  },
  {
    ...common,
    name: 'initdead',
    shape: { kind: 'time', minimumMs: 0 },
    usage: 'time',
    default: 'deadtime when above 10 s, 12 s when below 6 s, else twice deadtime',
    summary:
      'How long a node that has just started waits for its peer before it starts resources alone. Allow enough time for switches and routing to come up. It must be at least deadtime.',
  },
  {
    ...common,
    name: 'deadping',
    shape: { kind: 'time', minimumMs: 0 },
    usage: 'time',
    default: 'same as deadtime',
    summary:
      'The time without an answer after which a ping node counts as unreachable. It must be more than twice keepalive.',
  },
  {
    ...common,
    name: 'hopfudge',
    shape: { kind: 'integer', minimum: 0, maximum: 255 },
    usage: 'number',
    default: '1',
    summary: 'The number that is added to the number of nodes to give the hop limit of a packet.',
  },
  {
    ...common,
    name: 'max_rexmit_delay',
    shape: { kind: 'integer', minimum: 1, maximum: 2_147_483_647 },
    usage: 'milliseconds',
    default: '250',
    summary: 'The maximum of the random delay before the retransmission of a lost packet is requested.',
  },
  {
    ...common,
    name: 'msgfmt',
    shape: { kind: 'choice', choices: ['classic', 'netstring'], ignoreCase: false },
    usage: 'classic|netstring',
    default: 'classic',
    summary:
      'Whether packets carry the second, inner signature that old releases require (classic), or only the outer one (netstring).',
  },
  {
    ...common,
    name: 'autojoin',
    shape: { kind: 'choice', choices: ['none', 'other', 'any'], ignoreCase: true },
    usage: 'none|other|any',
    default: 'none',
    status: 'refused',
    harmless: ['none'],
    summary: 'Whether nodes that are not named in a `node` line may join.',
    reason:
      'In haresources mode both nodes must be named, as in Heartbeat, because an unknown node that joined would be asked to run resources. Write `autojoin none` or remove the line. In crm mode the line is accepted, but only the named nodes can join.',
  },
  {
    ...common,
    name: 'cluster',
    shape: { kind: 'word' },
    usage: 'name',
    default: 'linux-ha',
    status: 'no-effect',
    summary: 'The name of the cluster.',
    reason: "Only Heartbeat's membership service for crm mode read it.",
  },
  {
    ...common,
    name: 'quorum_server',
    shape: { kind: 'word' },
    usage: 'host',
    status: 'no-effect',
    summary: 'A third machine that acts as a tiebreaker.',
    reason: "Only Heartbeat's membership service for crm mode used it; haresources mode never did.",
  },
  {
    ...common,
    name: 'hbgenmethod',
    needsRestart: true,
    shape: { kind: 'choice', choices: ['file', 'time'], ignoreCase: false },
    usage: 'file|time',
    default: 'file',
    status: 'active',
    summary:
      'The source of the generation number, which distinguishes one run of the daemon from the next. With file, it is the stored number plus one. With time, it is the Unix time in seconds if that is higher.',
  },
  {
    ...common,
    name: 'uuidfrom',
    needsRestart: true,
    shape: { kind: 'choice', choices: ['file', 'nodename'], ignoreCase: false },
    usage: 'file|nodename',
    default: 'file',
    status: 'no-effect',
    harmless: ['file'],
    summary: "The source of a node's UUID.",
    reason:
      'The UUID is stored in the state directory, so it does not change between starts. A Heartbeat peer accepts it.',
  },
];
