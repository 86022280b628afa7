/**
 * Translates the configuration of a Pacemaker pair (corosync.conf, the CIB and the settings of sbd) to ha.cf,
 * pairbeat.conf and a CIB, for `pairbeat import pacemaker`. A refusal names something that cannot work in Pairbeat, and
 * a remark something that will behave differently. Both are codes of src/messages/pacemaker-move.ts.
 */
import { failure, type Problem, type Result, success } from '../../base/result.ts';
import type { RawElement } from '../../cib/model.ts';
import { type MutableElement, toMutableTree } from '../../cib/mutable-tree.ts';
import { watchdogTimeoutMs } from '../../cib/watchdog-options.ts';
import { writeXml } from '../../cib/xml/write.ts';
import { fenceDevicesIn, isFencingEnabled, memberNodesOf, propertyOf, watchdogTimeoutNames } from './cib-queries.ts';
import { allSettings, isOn, type Section, sectionsAt, unquoted, valueAt } from './corosync-conf.ts';
import { importLinks, type NetworkFacts } from './import-links.ts';
import { importPacemakerCib } from './import-pacemaker-cib.ts';
import { isAddress } from './interfaces.ts';

export interface PacemakerCluster {
  readonly corosync: Section;
  readonly cib: RawElement;
  /** The text of /etc/default/sbd, or '' if there is none. */
  readonly sbd: string;
  readonly network: NetworkFacts;
}

/** The arguments of `pairbeat witness add qnetd` that replace a quorum device. */
export interface QnetdWitness {
  readonly address: string;
  readonly watchdog?: string | undefined;
}

export interface ImportedPair {
  /** The node names, as Pacemaker spells them. */
  readonly nodes: readonly string[];
  readonly haCf: string;
  readonly pairbeatConf: string;
  readonly cib: string;
  readonly witness: QnetdWitness | undefined;
  readonly usesSbdDisk: boolean;
  readonly remarks: readonly Problem[];
}

/** The token timeout of Corosync 3.1 and later. */
const defaultTokenMs = 3000;
const deadtimeMinMs = 1000;
const header = '# Written by "pairbeat import pacemaker".';

/** The settings that the import translates, and those that only describe Corosync itself. */
const handledSettings = new RegExp(
  '^(totem\\.(version|cluster_name|cluster_uuid|config_version|transport|token|secauth|crypto_\\w+|ip_version)' +
    '|totem\\.interface\\.((ring|link)number|bindnetaddr|mcast(addr|port)|ttl|broadcast|knet_transport|member\\.\\w+)' +
    '|nodelist\\.node\\.(name|nodeid|ring\\d_addr)|quorum\\.(provider|two_node|wait_for_all|expected_votes)' +
    '|quorum\\.device\\.(model|votes|net\\.(host|port|tls))|logging\\..*)$',
);

export function importPacemaker(cluster: PacemakerCluster): Result<ImportedPair, readonly Problem[]> {
  const { corosync } = cluster;
  const original = toMutableTree(cluster.cib);
  const nodes = nodeNamesOf(corosync, original);
  if (!nodes.ok) return { ok: false, problem: [nodes.problem] };
  const cib = importPacemakerCib(original, nodes.value);
  const links = importLinks(corosync, cluster.network);
  const timing = timingOf(corosync);
  const quorum = quorumOf(cluster, original);
  const refusals = [...cib.refusals, ...[links, timing, quorum].flatMap((part) => (part.ok ? [] : [part.problem]))];
  if (!links.ok || !timing.ok || !quorum.ok || refusals.length > 0) return { ok: false, problem: refusals };

  const ignored = allSettings(corosync)
    .filter(({ key, value }) => !handledSettings.test(key) && !(key.endsWith('quorum_votes') && value === '1'))
    .map(({ key, line }) => ({ code: 'pacemaker-setting-ignored', fields: { setting: key, line } }));
  const logsToFile = isOn(valueAt(corosync, 'logging.to_logfile'));
  const names = nodes.value.join(' ').toLowerCase();
  const haCf = [header, `node ${names}`, 'crm on', ...timing.value.lines, ...links.value.lines];
  if (logsToFile) haCf.push('logfile /var/log/ha-log');
  return success({
    nodes: nodes.value,
    haCf: `${haCf.join('\n')}\n`,
    pairbeatConf: `${[header, ...quorum.value.lines].join('\n')}\n`,
    cib: writeXml(cib.root),
    witness: quorum.value.witness,
    usesSbdDisk: quorum.value.usesSbdDisk,
    remarks: [
      ...timing.value.remarks,
      ...links.value.remarks,
      ...quorum.value.remarks,
      ...cib.remarks,
      ...ignored,
      { code: 'pacemaker-commands', fields: {} },
      { code: 'pacemaker-everyday', fields: {} },
      { code: 'pacemaker-logs', fields: logsToFile ? { file: '/var/log/ha-log' } : {} },
    ],
  });
}

/** A node without `name` is named by its first address if that is a host name, and else by the CIB's node with its ID. */
export function nodeNamesOf(corosync: Section, cib: MutableElement): Result<string[]> {
  const known = memberNodesOf(cib);
  const listed = sectionsAt(corosync, 'nodelist.node');
  const count = listed.length || known.length;
  if (count !== 2)
    return failure('pacemaker-node-count', { count, file: listed.length > 0 ? 'corosync.conf' : 'The CIB' });
  const names = listed.map((node) => {
    const address = valueAt(node, 'ring0_addr') ?? '';
    const byId = known.find(({ id }) => id === valueAt(node, 'nodeid'))?.uname;
    return valueAt(node, 'name') ?? byId ?? (isAddress(address) ? '' : address);
  });
  const isNamed = names.length === 2 && !names.includes('');
  const chosen = isNamed ? names : known.map(({ uname }) => uname);
  const lower = chosen.map((name) => name.toLowerCase());
  if (new Set(lower).size !== 2 || chosen.length !== 2 || !chosen.every((name) => /^\w[\w.-]*$/.test(name)))
    return failure('pacemaker-node-names');
  const inCib = known.map(({ uname }) => uname);
  if (inCib.length > 0 && !lower.every((name) => inCib.some((uname) => uname.toLowerCase() === name)))
    return failure('pacemaker-other-cluster', { nodes: chosen.join(', '), inCib: inCib.join(', ') });
  return success(chosen.map((name, at) => inCib.find((uname) => uname.toLowerCase() === lower[at]) ?? name));
}

interface Translated {
  readonly lines: readonly string[];
  readonly remarks: readonly Problem[];
}

function timingOf(corosync: Section): Result<Translated> {
  const token = valueAt(corosync, 'totem.token') ?? String(defaultTokenMs);
  if (!/^[1-9]\d{0,7}$/.test(token)) return failure('corosync-value', { setting: 'token', value: token });
  const deadtime = Math.max(Number(token), deadtimeMinMs);
  const keepalive = Math.min(Math.floor(deadtime / 5), 1000);
  const consensus = Number(valueAt(corosync, 'totem.consensus')) || Math.round(1.2 * Number(token));
  return success({
    lines: [`keepalive ${keepalive}ms`, `deadtime ${deadtime}ms`],
    remarks: [{ code: 'pacemaker-deadtime', fields: { deadtime, before: Number(token) + consensus } }],
  });
}

/** Returns a variable of a file such as /etc/default/sbd. The last assignment wins. */
function variableOf(text: string, name: string): string | undefined {
  const assignments = text
    .split('\n')
    .flatMap((line) => /^(?:export\s+)?(\w+)=(.*)$/.exec(line.trim())?.slice(1, 3).join('=') ?? []);
  const value = assignments.findLast((assignment) => assignment.startsWith(`${name}=`))?.slice(name.length + 1);
  return unquoted(value?.replace(/\s#.*/, '').trim() ?? '') || undefined;
}

/** Translates what decides a split: the votes, the quorum device and SBD. */
function quorumOf(
  { corosync, sbd }: PacemakerCluster,
  cib: MutableElement,
): Result<Translated & Pick<ImportedPair, 'witness' | 'usesSbdDisk'>> {
  const remarks: Problem[] = [];
  const devices = fenceDevicesIn(cib).map(({ attributes }) => attributes['type'] ?? '');
  const usesSbdDisk = devices.some((type) => type.endsWith('sbd'));
  const hasDevice = devices.some((type) => type !== 'fence_watchdog');
  const fencesByWatchdog =
    !usesSbdDisk && isFencingEnabled(cib) && watchdogTimeoutMs(propertyOf(cib, ...watchdogTimeoutNames)) !== 0;
  if (usesSbdDisk) remarks.push({ code: 'pacemaker-sbd-disk', fields: { disks: variableOf(sbd, 'SBD_DEVICE') ?? '' } });

  const model = valueAt(corosync, 'quorum.device.model');
  const host = valueAt(corosync, 'quorum.device.net.host');
  if (model !== undefined || host !== undefined) {
    const port = valueAt(corosync, 'quorum.device.net.port') ?? '5403';
    if (host === undefined || !/^\w[\w.:-]*$/.test(host) || !/^\d+$/.test(port))
      return failure('corosync-value', { setting: 'quorum.device.net', value: `${host ?? ''}:${port}` });
    const address = host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
    const watchdog = fencesByWatchdog ? (variableOf(sbd, 'SBD_WATCHDOG_DEV') ?? '/dev/watchdog') : undefined;
    const command = `pairbeat witness add qnetd ${address}${watchdog === undefined ? '' : ` --watchdog ${watchdog}`}`;
    remarks.push({ code: 'pacemaker-qdevice', fields: { address, command } });
    if (watchdog !== undefined) remarks.push({ code: 'pacemaker-sbd-diskless', fields: { watchdog } });
    // Until the witness is added, a lone node must have no quorum. With the witness, `two_node` has no effect.
    const lines = [`# The witness needs a certificate. Once both nodes run: ${command}`, 'two_node off'];
    return success({ lines, remarks, witness: { address, watchdog }, usesSbdDisk });
  }

  if (fencesByWatchdog && !hasDevice) return failure('pacemaker-sbd-no-qdevice');
  if (fencesByWatchdog) remarks.push({ code: 'pacemaker-sbd-dropped', fields: {} });
  const isTwoNode = isOn(valueAt(corosync, 'quorum.two_node'));
  const waitForAll = valueAt(corosync, 'quorum.wait_for_all');
  const waits = waitForAll === undefined ? isTwoNode : isOn(waitForAll);
  const survivesAlone =
    isTwoNode || propertyOf(cib, 'no-quorum-policy') === 'ignore' || valueAt(corosync, 'quorum.expected_votes') === '1';
  if (!survivesAlone) remarks.push({ code: 'pacemaker-no-two-node', fields: {} });
  if (waits && !(hasDevice && isFencingEnabled(cib))) remarks.push({ code: 'pacemaker-wait-for-all', fields: {} });
  const lines = [`two_node ${survivesAlone ? 'on' : 'off'}`, `wait_for_all ${waits || !survivesAlone ? 'on' : 'off'}`];
  return success({ lines, remarks, witness: undefined, usesSbdDisk });
}
