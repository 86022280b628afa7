/**
 * Generates the nftables rules for a CLUSTERIP address (an address that both nodes answer), as input for `nft -f`. nft
 * loads them in one transaction, so no packet sees half of them. The functions are pure.
 *
 * A hash divides the clients into shares, and each share runs on one node. Normally one node, the director, answers ARP
 * for the address, and both have the same kind of rules. A packet of a share that does not run here is forwarded to the
 * peer, which answers the client directly. A packet from the peer is never forwarded again. An established connection
 * stays on the node that has it, whatever share it belongs to.
 *
 * With a shared hardware address there is no director: both nodes receive every packet, and each drops the packets of
 * the other's shares.
 */
import type { ClusterAddressHash } from '../../src/core/config/resources/cluster-address.ts';
import type { AddressFamily } from '../context.ts';

export interface ClusterRules {
  readonly family: AddressFamily;
  readonly ip: string;
  readonly device: string;
  readonly shares: number;
  /** The shares that run on this node, counted from 1. */
  readonly held: readonly number[];
  readonly hash: ClusterAddressHash;
  /** The peer's addresses, while it answers on this network. */
  readonly peer?: { readonly ip: string; readonly hardware: string };
  /**
   * Set for an IPv4 node that is not the director. It does not answer ARP for the address, and sends ARP requests from
   * `ownIp`.
   */
  readonly silent?: { readonly ownIp: string };
  /** The hardware address that both nodes receive. If it is set, there is no director. */
  readonly mac?: string;
}

/** The hash seed. It must be the same on both nodes, so that they assign each client to the same share. */
const seed = 0x5eed;
const notSyn = 'tcp flags & (fin | syn | rst | ack) != syn';

function tableName({ ip }: Pick<ClusterRules, 'ip'>): string {
  return `pairbeat_${ip.replaceAll(/[^0-9a-f]/gi, '_')}`;
}

export function clusterRules(rules: ClusterRules): string {
  const tables = rules.mac === undefined ? directorTables(rules) : sharedTables(rules, rules.mac);
  // Declare the table first, so that the deletion succeeds even if it did not exist.
  return kindsOf(rules)
    .flatMap((kind) => {
      const name = `${kind} ${tableName(rules)}`;
      const chains = tables[kind];
      const gone = [`table ${name}`, `delete table ${name}`];
      return chains === undefined ? gone : [...gone, `table ${name} {`, ...chains.map((line) => `  ${line}`), '}'];
    })
    .concat('')
    .join('\n');
}

export function withoutRules(rules: Pick<ClusterRules, 'family' | 'ip'>): string {
  return tablesOf(rules)
    .map((table) => `table ${table}\ndelete table ${table}\n`)
    .join('');
}

/** Returns the names of the address's tables in the form that `nft list table` takes. */
export const tablesOf = (rules: Pick<ClusterRules, 'family' | 'ip'>): string[] =>
  kindsOf(rules).map((kind) => `${kind} ${tableName(rules)}`);

/**
 * Returns the nftables families in which the address may have a table. Shared hardware addresses, which need `netdev`,
 * have rules for IPv4 only.
 */
const kindsOf = ({ family }: Pick<ClusterRules, 'family'>): readonly (keyof Tables)[] =>
  family === 'ipv6' ? ['ip6'] : ['ip', 'arp', 'netdev'];

type Tables = Partial<Record<'ip' | 'ip6' | 'arp' | 'netdev', readonly string[]>>;

function directorTables(rules: ClusterRules): Tables {
  const { family, device, peer, silent, ip } = rules;
  const elsewhere = sharesOf(rules).filter((share) => !rules.held.includes(share));
  // These come after the rules that accept known connections. So a TCP packet that opens no connection, or an ICMP
  // error, must concern a connection of the peer.
  const forward =
    peer === undefined
      ? []
      : [
          `${notSyn} goto peer`,
          `${errorMessages(family)} goto peer`,
          ...(elsewhere.length === 0 ? [] : [`${hashOf(rules)} { ${indexes(elsewhere)} } goto peer`]),
        ];
  const chains = [
    ...entry(rules),
    'chain address {',
    // Neighbour discovery must be answered by this node and never forwarded.
    ...(family === 'ipv6' ? ['  icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept'] : []),
    ...(peer === undefined ? [] : [`  ether saddr ${peer.hardware} accept`]),
    ...acceptKnownConnections.map((line) => `  ${line}`),
    ...forward.map((line) => `  ${line}`),
    '}',
    // This forwards a packet: `dup to` sends a copy to the peer, and the original is dropped.
    ...(peer === undefined ? [] : ['chain peer {', `  dup to ${peer.ip} device "${device}" drop`, '}']),
  ];
  if (family === 'ipv6') return { ip6: chains };
  return { ip: chains, ...(silent === undefined ? {} : { arp: suppressArp(ip, silent.ownIp) }) };
}

/** Rules that accept the connections that this node already has, including those that it opened. */
const acceptKnownConnections = [
  `${notSyn} ct state established accept`,
  'ct state related accept',
  'ct direction reply accept',
];

/** The chain `heard` filters incoming ARP packets, and `said` outgoing ones. */
function suppressArp(ip: string, ownIp: string): string[] {
  return [
    'chain heard {',
    '  type filter hook input priority 0; policy accept;',
    `  arp daddr ip ${ip} drop`,
    '}',
    'chain said {',
    '  type filter hook output priority 0; policy accept;',
    // Without this rule, the node could not resolve the hardware address of a client.
    `  arp operation request arp saddr ip ${ip} arp saddr ip set ${ownIp}`,
    `  arp saddr ip ${ip} drop`,
    '}',
  ];
}

function sharedTables(rules: ClusterRules, mac: string): Tables {
  const { device, ip, held, peer, silent } = rules;
  return {
    ...(silent && { arp: suppressArp(ip, silent.ownIp) }),
    netdev: [
      'chain heard {',
      `  type filter hook ingress device "${device}" priority 0; policy accept;`,
      // TCP ignores frames that were not addressed to this host, so mark them as such.
      `  ether daddr ${mac} meta pkttype set host`,
      '}',
      'chain said {',
      `  type filter hook egress device "${device}" priority 0; policy accept;`,
      `  arp saddr ip ${ip} arp saddr ether set ${mac}`,
      '}',
    ],
    ip: [
      ...entry(rules),
      'chain address {',
      ...acceptKnownConnections.map((line) => `  ${line}`),
      // An ICMP error about a connection of this node was accepted above as `related`, so this one is not ours.
      `  ${errorMessages('ipv4')} drop`,
      // The packet may belong to a connection of the peer, and a reset from this node would end it.
      ...(peer === undefined ? [] : [`  ${notSyn} drop`]),
      ...(held.length === 0 ? [] : [`  ${hashOf(rules)} { ${indexes(held)} } accept`]),
      '  drop',
      '}',
    ],
  };
}

function entry({ family, device, ip }: ClusterRules): string[] {
  return [
    'chain arriving {',
    '  type filter hook prerouting priority mangle; policy accept;',
    `  iifname "${device}" ${family === 'ipv6' ? 'ip6' : 'ip'} daddr ${ip} goto address`,
    '}',
  ];
}

const errorMessages = (family: AddressFamily): string =>
  family === 'ipv6'
    ? 'icmpv6 type { destination-unreachable, packet-too-big, time-exceeded, parameter-problem }'
    : 'icmp type { destination-unreachable, time-exceeded, parameter-problem }';

function hashOf({ family, hash, shares }: ClusterRules): string {
  const source = family === 'ipv6' ? 'ip6 saddr' : 'ip saddr';
  const ports = {
    sourceip: '',
    'sourceip-sourceport': ' . th sport',
    'sourceip-sourceport-destport': ' . th sport . th dport',
  };
  return `jhash ${source}${ports[hash]} mod ${shares} seed ${seed}`;
}

const sharesOf = ({ shares }: ClusterRules): number[] => Array.from({ length: shares }, (_, at) => at + 1);

/** Converts share numbers, which count from 1, to the results of `jhash ... mod`, which count from 0. */
const indexes = (shares: readonly number[]): string => shares.map((share) => share - 1).join(', ');
