/**
 * The entries of the directive table (`../directives.ts`) for the links between the nodes and for ping nodes in ha.cf,
 * and the limits that the parsers of those lines apply.
 *
 * `nodeLocal` means that the value may differ between the nodes, and `once` that a second line is an error. With the
 * shape `list`, each word adds an item; the shape `line` has its own parser.
 */
import type { Directive } from '../directives.ts';

const common = { file: 'ha.cf', chapter: 'Links', nodeLocal: true } as const;
const unsupportedMediumReason =
  'Pairbeat does not support this medium, and the packaged Heartbeat does not start with it either. Use bcast, mcast, ucast, their IPv6 forms, or serial.';

export const linkDirectives: readonly Directive[] = [
  {
    ...common,
    name: 'udpport',
    shape: { kind: 'integer', minimum: 1, maximum: 65_535 },
    usage: 'port',
    default: 'service ha-cluster/udp, else 694',
    status: 'active',
    summary:
      'The UDP port of the bcast, ucast and ucast6 lines below it. Two clusters on one network need different ports.',
  },
  {
    ...common,
    name: 'bcast',
    shape: { kind: 'list' },
    usage: 'device ...',
    status: 'active',
    summary: 'Sends keepalives as IPv4 broadcasts on each of these devices.',
  },
  {
    ...common,
    name: 'mcast',
    shape: { kind: 'line' },
    usage: 'device group port ttl loop',
    status: 'active',
    summary:
      'Sends keepalives to an IPv4 multicast group. All five arguments are required; ttl is 0 to 4, and loop is 0 or 1.',
  },
  {
    ...common,
    name: 'ucast',
    shape: { kind: 'line' },
    usage: 'device address',
    status: 'active',
    summary:
      "Sends keepalives to the peer's address on that network. A line with this node's own address is skipped, so both nodes can use the same file.",
  },
  {
    ...common,
    name: 'udp',
    shape: { kind: 'list' },
    usage: 'device ...',
    status: 'active',
    summary: 'The obsolete name of bcast.',
  },
  {
    ...common,
    name: 'serial',
    needsRestart: true,
    shape: { kind: 'list' },
    usage: 'tty ...',
    status: 'active',
    summary:
      'Sends keepalives over a null-modem cable between the nodes, at the speed of the `baud` line above it. At most 4 serial links are allowed. A serial link does not depend on a switch, an address or a firewall.',
  },
  {
    ...common,
    name: 'ucast6',
    shape: { kind: 'line' },
    usage: 'device address[%device]',
    status: 'active',
    summary:
      "Sends keepalives to the peer's IPv6 address on that network. Link-local addresses need no network configuration. A line with this node's own address is skipped.",
  },
  {
    ...common,
    name: 'mcast6',
    shape: { kind: 'line' },
    usage: 'device group port hops loop',
    status: 'active',
    summary:
      'Sends keepalives to an IPv6 multicast group. All five arguments are required; hops is 0 to 4, and loop is 0 or 1.',
  },
  {
    ...common,
    name: 'tipc',
    shape: { kind: 'line' },
    usage: '...',
    status: 'no-effect',
    unknownToHeartbeat: true,
    summary: 'Sends keepalives over TIPC.',
    reason: unsupportedMediumReason,
  },
  {
    ...common,
    name: 'rds',
    shape: { kind: 'line' },
    usage: '...',
    status: 'no-effect',
    unknownToHeartbeat: true,
    summary: 'Sends keepalives over RDS.',
    reason: unsupportedMediumReason,
  },
  {
    ...common,
    name: 'openais',
    shape: { kind: 'line' },
    usage: '...',
    status: 'no-effect',
    unknownToHeartbeat: true,
    summary: 'Sends keepalives over OpenAIS.',
    reason: unsupportedMediumReason,
  },
  {
    ...common,
    name: 'baud',
    needsRestart: true,
    shape: { kind: 'integer', minimum: 0, maximum: 460_800 },
    usage: '9600|19200|38400|57600|115200|230400|460800',
    default: '19200',
    status: 'active',
    once: true,
    summary: 'The speed of the serial links below it, in bits per second.',
  },
  {
    ...common,
    name: 'ping',
    nodeLocal: false,
    shape: { kind: 'list' },
    usage: 'address ...',
    status: 'active',
    summary:
      'Addresses outside the cluster that show whether this node can still reach the network. Each is pinged at every keepalive, and counts as dead after deadping. With ipfail, the node that reaches fewer of them hands its groups over.',
  },
  {
    ...common,
    name: 'ping6',
    nodeLocal: false,
    shape: { kind: 'list' },
    usage: 'address ...',
    status: 'active',
    summary: 'Like ping, for IPv6 addresses.',
  },
  {
    ...common,
    name: 'ping_group',
    nodeLocal: false,
    shape: { kind: 'line' },
    usage: 'name address ...',
    status: 'active',
    summary: 'Several addresses that count as one ping node, which is up while any of them answers.',
  },
  {
    ...common,
    name: 'hbaping',
    nodeLocal: false,
    shape: { kind: 'line' },
    usage: 'card',
    status: 'no-effect',
    unknownToHeartbeat: true,
    summary: 'A ping node on a Fibre Channel fabric.',
    reason:
      "It needs the card's HBA library, which the packaged Heartbeat is not built with either. Use `ping` with an address on the relevant network.",
  },
];

/**
 * The link types that Pairbeat cannot open. They are an error if no other link is configured, because the nodes could
 * not communicate.
 */
export const unsupportedMedia: readonly string[] = ['tipc', 'rds', 'openais'];

/** The speeds that Heartbeat supports on serial links. */
export const baudRates: readonly number[] = [9600, 19_200, 38_400, 57_600, 115_200, 230_400, 460_800];

/** The same limit as in Heartbeat. */
export const maxSerialLines = 4;
