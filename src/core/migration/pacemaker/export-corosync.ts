/**
 * Writes the corosync.conf that corresponds to ha.cf and pairbeat.conf, for `pairbeat export pacemaker`. Every network
 * link becomes a link of the transport knet, which needs an address of each node.
 */
import type { Problem } from '../../base/result.ts';
import { splitLines, splitWords, withoutComment } from '../../config/syntax/lexer.ts';
import { readBoolean, readTime } from '../../config/syntax/values.ts';
import { readWitnessAddress } from '../../config/syntax/witness-address.ts';
import { type DeviceAddress, ownDeviceOf } from './interfaces.ts';

export interface ExportedNode {
  readonly name: string;
  readonly id: string;
  /** The node's own addresses, without those of resources. It is empty if the node could not be asked. */
  readonly addresses: readonly DeviceAddress[];
}

export interface CorosyncInput {
  readonly haCf: string;
  readonly pairbeatConf: string;
  readonly nodes: readonly ExportedNode[];
  readonly clusterName: string;
  /** Whether the CIB has a fence device, and fencing is enabled. */
  readonly canFence: boolean;
}

type Directive = readonly string[];

const linksMax = 8;
const defaultDeadtimeMs = 30_000;
/** The directives that are translated here or in the CIB, or that only concern Pairbeat's own protocol. */
const handled =
  /^(node|crm|pacemaker|keepalive|deadtime|warntime|initdead|udpport|[bmu]cast6?|udp|stonith(_host)?|auto_failback|autojoin|two_node|wait_for_all|witness|log.*|debug.*|use_logd|realtime)$/;

function directivesOf(file: 'ha.cf' | 'pairbeat.conf', text: string): Directive[] {
  return splitLines(file, text)
    .map((line) => splitWords(withoutComment(line), 'blankOrComma').map((word) => word.text))
    .filter((words) => words.length > 0);
}

const section = (name: string, lines: readonly string[]): string[] => [
  `${name} {`,
  ...lines.map((line) => `    ${line}`),
  '}',
];

export function exportCorosync(input: CorosyncInput): { readonly text: string; readonly remarks: readonly Problem[] } {
  const directives = [...directivesOf('ha.cf', input.haCf), ...directivesOf('pairbeat.conf', input.pairbeatConf)];
  const argumentsOf = (name: string): Directive => directives.findLast(([first]) => first === name)?.slice(1) ?? [];
  const remarks: Problem[] = [];
  const deadtime = readTime(argumentsOf('deadtime')[0] ?? '');
  const token = Math.round(deadtime.ok ? deadtime.value : defaultDeadtimeMs);
  const links = linksOf(directives, input.nodes, remarks);
  const ports = links.map((_link, ring) => 5405 + ring).join(', ');
  remarks.push({
    code: 'export-token',
    fields: { token, total: Math.round(2.2 * token), ports },
  });

  const quorum = ['provider: corosync_votequorum'];
  const [witnessKind, witnessAddress = ''] = argumentsOf('witness');
  const qnetd = witnessKind === 'qnetd' ? readWitnessAddress('qnetd', witnessAddress) : undefined;
  const isOn = (name: string): boolean => readBoolean(argumentsOf(name)[0] ?? 'on') === true;
  if (qnetd !== undefined) {
    const net = section('net', [
      `host: ${qnetd.host}`,
      `port: ${qnetd.text.split(':').at(-1)}`,
      'tls: on',
      'algorithm: ffsplit',
    ]);
    quorum.push(...section('device', ['model: net', 'votes: 1', ...net]));
    remarks.push({ code: 'export-qdevice', fields: { host: qnetd.host } });
  } else if (witnessKind === undefined ? isOn('two_node') : input.canFence) {
    // With a witness as the only protection, `two_node` would let both nodes run the resources after a split.
    quorum.push('two_node: 1', `wait_for_all: ${isOn('wait_for_all') ? 1 : 0}`);
    if (!input.canFence && isOn('wait_for_all')) remarks.push({ code: 'export-wait-for-all', fields: {} });
  }
  if (witnessKind === 'etcd') remarks.push({ code: 'export-etcd', fields: {} });
  for (const directive of new Set(directives.map(([name = '']) => name)))
    if (!handled.test(directive)) remarks.push({ code: 'export-directive-ignored', fields: { directive } });

  const nodes = input.nodes.flatMap(({ name, id }, at) =>
    section('node', [`name: ${name}`, `nodeid: ${id}`, ...links.map((link, ring) => `ring${ring}_addr: ${link[at]}`)]),
  );
  const totem = ['version: 2', `cluster_name: ${input.clusterName}`, 'transport: knet', `token: ${token}`];
  const lines = [
    '# Written by "pairbeat export pacemaker".',
    ...section('totem', [...totem, 'crypto_cipher: aes256', 'crypto_hash: sha256']),
    ...section('nodelist', nodes),
    ...section('quorum', quorum),
    ...section('logging', ['to_syslog: yes']),
  ];
  return { text: `${lines.join('\n')}\n`, remarks };
}

/** Returns each link as the addresses of the nodes, in their order. Without any known link, the node names serve. */
function linksOf(directives: readonly Directive[], nodes: readonly ExportedNode[], remarks: Problem[]): Directive[] {
  const devices = new Map<string, { isIPv6: boolean; targets: string[] }>();
  for (const [kind = '', ...words] of directives) {
    if (!/^([bmu]cast6?|udp)$/.test(kind)) continue;
    for (const device of kind === 'bcast' || kind === 'udp' ? words : words.slice(0, 1)) {
      const link = devices.get(device) ?? { isIPv6: kind.endsWith('6'), targets: [] };
      if (kind.startsWith('ucast') && words[1] !== undefined) link.targets.push(words[1]);
      devices.set(device, link);
    }
  }
  const links: Directive[] = [];
  for (const [device, { isIPv6, targets }] of devices) {
    const unowned = targets.filter((target) =>
      nodes.every(({ addresses }) => ownDeviceOf(addresses, target) === undefined),
    );
    const link = nodes.flatMap(({ addresses }) => {
      const own = targets.find((target) => ownDeviceOf(addresses, target) !== undefined);
      const onDevice = addresses.find((entry) => entry.device === device && entry.address.includes(':') === isIPv6);
      return own ?? onDevice?.address ?? unowned.shift() ?? [];
    });
    // knet cannot use link-local addresses.
    const isUsable = link.length === nodes.length && !link.some((address) => /^fe80:/i.test(address));
    if (isUsable && links.length < linksMax) links.push(link);
    else remarks.push({ code: 'export-link-unknown', fields: { device } });
  }
  if (links.length > 0) return links;
  remarks.push({ code: 'export-link-by-name', fields: {} });
  return [nodes.map(({ name }) => name)];
}
