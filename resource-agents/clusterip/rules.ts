/**
 * What the kernel is to do with packets for an address that both nodes answer, as text for `nft -f`. Loading it is one
 * transaction: no packet sees half of it. Pure.
 *
 * With a director every node has the same rules, whoever is asked for the address: packets of a share that is not held here
 * are sent on to the other node, which answers the client itself. What comes from there is never sent on again. An established
 * connection stays where it is: who knows it takes its packets, whatever share they belong to.
 *
 * With a shared hardware address both nodes hear every packet, and each drops what is not its own.
 */
import type { ClusterAddressHash } from '../../src/core/config/resources/cluster-address.ts';
import type { AddressFamily } from '../context.ts';

export interface ClusterRules {
  readonly family: AddressFamily;
  readonly ip: string;
  readonly device: string;
  readonly shares: number;
  readonly held: readonly number[];
  readonly hash: ClusterAddressHash;
  /** The other node, as long as it answers on the network of the address. */
  readonly peer?: { readonly ip: string; readonly hardware: string };
  /** This node is not to be found by the address: it says so nowhere, and asks for others by its own address. IPv4. */
  readonly silent?: { readonly ownIp: string };
  /** Shared by both nodes; then there is no director. */
  readonly mac?: string;
}

/** The same on both nodes, or they would divide the clients differently. */
const seed = 0x5eed;
const notOpening = 'tcp flags & (fin | syn | rst | ack) != syn';

function tableName({ ip }: Pick<ClusterRules, 'ip'>): string {
  return `pairbeat_${ip.replaceAll(/[^0-9a-f]/gi, '_')}`;
}

export function clusterRules(rules: ClusterRules): string {
  const tables = rules.mac === undefined ? directorTables(rules) : sharedTables(rules, rules.mac);
  // Declared first, so that it can be deleted whether it was there or not.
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

/** As `nft list table` takes them. */
export const tablesOf = (rules: Pick<ClusterRules, 'family' | 'ip'>): string[] =>
  kindsOf(rules).map((kind) => `${kind} ${tableName(rules)}`);

const kindsOf = ({ family }: Pick<ClusterRules, 'family'>): readonly (keyof Tables)[] =>
  family === 'ipv6' ? ['ip6'] : ['ip', 'arp', 'netdev'];

type Tables = Partial<Record<'ip' | 'ip6' | 'arp' | 'netdev', readonly string[]>>;

function directorTables(rules: ClusterRules): Tables {
  const { family, device, peer, silent, ip } = rules;
  const elsewhere = sharesOf(rules).filter((share) => !rules.held.includes(share));
  const forward =
    peer === undefined
      ? []
      : [
          `${notOpening} goto peer`,
          `${errorMessages(family)} goto peer`,
          ...(elsewhere.length === 0 ? [] : [`${hashOf(rules)} { ${indexes(elsewhere)} } goto peer`]),
        ];
  const chains = [
    ...entry(rules),
    'chain address {',
    // Where a neighbour lives is asked of the one who is to be found.
    ...(family === 'ipv6' ? ['  icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept'] : []),
    ...(peer === undefined ? [] : [`  ether saddr ${peer.hardware} accept`]),
    ...knownHere.map((line) => `  ${line}`),
    ...forward.map((line) => `  ${line}`),
    '}',
    ...(peer === undefined ? [] : ['chain peer {', `  dup to ${peer.ip} device "${device}" drop`, '}']),
  ];
  if (family === 'ipv6') return { ip6: chains };
  return { ip: chains, ...(silent === undefined ? {} : { arp: silence(ip, silent.ownIp) }) };
}

/** Connections that this node knows, also those that it has opened itself. */
const knownHere = [`${notOpening} ct state established accept`, 'ct state related accept', 'ct direction reply accept'];

function silence(ip: string, ownIp: string): string[] {
  return [
    'chain heard {',
    '  type filter hook input priority 0; policy accept;',
    `  arp daddr ip ${ip} drop`,
    '}',
    'chain said {',
    '  type filter hook output priority 0; policy accept;',
    // Without this the node could find no client to answer.
    `  arp operation request arp saddr ip ${ip} arp saddr ip set ${ownIp}`,
    `  arp saddr ip ${ip} drop`,
    '}',
  ];
}

function sharedTables(rules: ClusterRules, mac: string): Tables {
  const { device, ip, held, peer } = rules;
  return {
    netdev: [
      'chain heard {',
      `  type filter hook ingress device "${device}" priority 0; policy accept;`,
      // TCP does not take what was not sent to this host alone.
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
      ...knownHere.map((line) => `  ${line}`),
      `  ${errorMessages('ipv4')} drop`,
      // Perhaps a connection of the other node: a reset from here would end it.
      ...(peer === undefined ? [] : [`  ${notOpening} drop`]),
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

const indexes = (shares: readonly number[]): string => shares.map((share) => share - 1).join(', ');
