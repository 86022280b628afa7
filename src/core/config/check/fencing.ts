/**
 * Combines the `stonith` and `stonith_host` lines of ha.cf with the fencing settings of pairbeat.conf. `fencingOf`
 * selects the devices with which this node can fence its peer. `checkFencing` warns about missing or unreliable
 * devices, readable passwords, and timeouts that do not suit a device.
 *
 * `noProofReason` tells why the success of a device type does not prove that the peer is off, as with `ssh`.
 *
 * `tuning` is the parsed pairbeat.conf, and its `scalars` are the single-valued settings that the file contains.
 * `servesPeer(parameters, from, target)` is false only if the parameters name the fencing node but not its target.
 */

import { isSecretName } from '../../base/secret.ts';
import { compareText, type NodeName, nodeName } from '../../base/types.ts';
import { deviceTimes } from '../fencing/device-times.ts';
import { type FenceDevice, type FencingConfiguration, fenceKindOf, servesPeer } from '../fencing/fence-device.ts';
import { noProofReason, noProofTexts } from '../fencing/no-proof.ts';
import { isStorageDevice, mayNeedUnfencing, servesSelf } from '../fencing/storage-fencing.ts';
import { type Place, type Reporter, wholeFile } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import { numberValue } from '../parse/directive-value.ts';
import type { FenceLine } from '../parse/fence-line.ts';
import type { ParsedDirectives } from '../parse/parsed-directives.ts';
import { nearestWord } from '../syntax/nearest.ts';
import { printTime } from '../syntax/values.ts';
import { checkSbd } from './sbd.ts';

/** Returns the fencing part of the configuration, which is empty if ha.cf has no `stonith` or `stonith_host` line. */
export function fencingOf(haCf: ParsedDirectives, host: HostFacts): { readonly fencing?: FencingConfiguration } {
  if (haCf.fenceLines.length === 0) return {};
  const lines = haCf.fenceLines.map(digestLineOf).sort(compareText);
  const self = nodeName(host.nodeName);
  const peer = peerOf(haCf, host);
  const usable = haCf.fenceLines.filter((line) => isUsable(line, self, peer));
  const ownDevices = devicesOf(unfencingLines(haCf, self, peer), self, peer);
  const ofPeer = haCf.fenceLines.filter((line) => peer !== undefined && letsPeerFence(line, self, peer));
  const byPeer = { peerCanFence: ofPeer.length > 0, peerTypes: ofPeer.map(({ type }) => type) };
  const devices = devicesOf(usable, self, peer);
  return { fencing: { devices, ...(ownDevices.length === 0 ? {} : { ownDevices }), lines, ...byPeer } };
}

/** Returns the lines with which this node may have to unfence itself. */
const unfencingLines = ({ fenceLines }: ParsedDirectives, self: NodeName, peer: NodeName | undefined): FenceLine[] =>
  fenceLines.filter(
    ({ type, parameters }) =>
      parameters !== undefined &&
      peer !== undefined &&
      mayNeedUnfencing({ type }) &&
      servesSelf(parameters, self, peer),
  );

function devicesOf(lines: readonly FenceLine[], self: NodeName, peer: NodeName | undefined): FenceDevice[] {
  const devices: FenceDevice[] = [];
  for (const { type, parameters } of lines) {
    const kind = fenceKindOf(type);
    if (kind === undefined || parameters === undefined || peer === undefined) continue;
    const same = devices.filter((device) => device.type === type).length;
    const name = same === 0 ? type : `${type}-${same + 1}`;
    devices.push({ name, type, kind, parameters, pair: { self, peer } });
  }
  return devices;
}

/** Returns true if the peer could fence this node with this line, assuming that it has the same ha.cf. */
function letsPeerFence({ directive, host, type, parameters }: FenceLine, self: NodeName, peer: NodeName): boolean {
  if ((host !== '*' && host !== peer) || noProofReason(type) !== undefined) return false;
  // The parameter file of a `stonith` line may have other contents on the peer.
  return directive === 'stonith' || parameters === undefined || servesPeer(parameters, peer, self);
}

const peerOf = ({ nodes }: ParsedDirectives, host: HostFacts): NodeName | undefined => {
  const other = nodes.find(({ name }) => name !== host.nodeName);
  return other === undefined ? undefined : nodeName(other.name);
};

/** Returns the line without its parameters, for the configuration digest by which the nodes compare their files. */
const digestLineOf = ({ directive, host, type }: FenceLine): string =>
  directive === 'stonith' ? `stonith ${type}` : `stonith_host ${host} ${type}`;

/** Returns true if this node can fence its peer with this line. A line for another node has no `parameters`. */
function isUsable({ type, parameters }: FenceLine, self: NodeName, peer: NodeName | undefined): boolean {
  if (noProofReason(type) !== undefined) return false;
  return parameters !== undefined && peer !== undefined && servesPeer(parameters, self, peer);
}

export function checkFencing(
  haCf: ParsedDirectives,
  tuning: ParsedDirectives,
  host: HostFacts,
  reporter: Reporter,
): void {
  const { fenceLines } = haCf;
  const [first] = fenceLines;
  checkSbd(haCf, tuning, host, reporter);
  if (first === undefined) {
    const fencingOptions = ['fence_action', 'fence_timeout', 'fence_delay', 'wait_for_all', 'fence_probe_interval'];
    // `wait_for_all` also applies to a witness, and `check/witness.ts` reports `fence_delay`.
    const idle = fencingOptions.filter(
      (name) => tuning.witness === undefined || !['fence_delay', 'wait_for_all'].includes(name),
    );
    const written = idle.map((name) => tuning.scalars.get(name)).find((scalar) => scalar !== undefined);
    // Without a device, these settings have no effect.
    if (written !== undefined) reporter.report('fence-options-idle', written.place);
    return;
  }
  checkHosts(haCf, host, reporter);
  checkDevices(haCf, tuning, host, reporter);
  checkSecrets(haCf, host, reporter);
  checkRiskyOptions(tuning, reporter);
}

function checkHosts({ fenceLines, nodes }: ParsedDirectives, host: HostFacts, reporter: Reporter): void {
  const names = nodes.map(({ name }) => name);
  for (const line of fenceLines) {
    if (line.host === '*' || names.includes(line.host)) continue;
    const nearest = nearestWord(line.host, names) ?? '';
    reporter.report('fence-host-unknown', line.hostPlace, { host: line.host.slice(0, 100), nearest });
  }
  const localLines = fenceLines.filter((line) => line.host === '*' || line.host === host.nodeName);
  if (localLines.length === 0)
    reporter.report('fence-none-for-this-node', fenceLines[0]!.hostPlace, { node: host.nodeName });
}

function checkDevices(haCf: ParsedDirectives, tuning: ParsedDirectives, host: HostFacts, reporter: Reporter): void {
  const self = nodeName(host.nodeName);
  const peer = peerOf(haCf, host);
  const localLines = haCf.fenceLines.filter((line) => line.parameters !== undefined);
  const reliableLines = localLines.filter(({ type }) => noProofReason(type) === undefined);
  for (const { type, place } of localLines) {
    // Heartbeat 3.0.6 cannot use fence agents, which matters to a user who shares ha.cf with it.
    const agent = /^(rhcs\/)?fence_/.test(type);
    if (agent) reporter.report('fence-agent-unknown-to-heartbeat', place, { type });
    const reason = noProofReason(type);
    if (reason !== undefined)
      reporter.report('fence-no-proof', place, {
        type,
        why: noProofTexts[reason],
        alone: reliableLines.length === 0,
        agent,
      });
  }
  const usable = reliableLines.filter((line) => isUsable(line, self, peer));
  if (reliableLines.length > 0 && usable.length === 0 && peer !== undefined)
    reporter.report('fence-not-for-peer', reliableLines[0]!.place, { type: reliableLines[0]!.type, peer, node: self });
  // Pairbeat tries all devices in order, but Heartbeat would use only the last.
  if (usable.length > 1) reporter.report('fence-several', usable[1]!.place, { type: usable.at(-1)!.type });
  for (const line of usable) {
    // Heartbeat would read `name=value` parameters by their position.
    if (!/^(rhcs\/)?fence_/.test(line.type) && line.directive === 'stonith_host' && line.parameters?.form === 'named')
      reporter.report('fence-parameters-named', line.place, { type: line.type });
    checkDeviceTimes(line, tuning, reporter);
  }
  const storage = usable.find(isStorageDevice);
  if (storage !== undefined && !unfencingLines(haCf, self, peer).some(isStorageDevice))
    reporter.report('fence-no-unfencing', storage.place, { type: storage.type, node: self });
}

function checkDeviceTimes({ type, parameters, place }: FenceLine, tuning: ParsedDirectives, reporter: Reporter): void {
  // The times are known only for fence agents: when one gives up (`longestSeconds`), and how long it usually needs.
  const times = deviceTimes(type, parameters);
  if (times === undefined) return;
  const written = (name: string): Place => tuning.scalars.get(name)?.place ?? place;
  const timeoutMs = numberValue(tuning, 'fence_timeout');
  if (times.longestSeconds * 1000 >= timeoutMs) {
    const fields = { timeout: printTime(timeoutMs), type, needed: times.longestSeconds };
    reporter.report('fence-timeout-short', written('fence_timeout'), fields);
  }
  const delayMs = numberValue(tuning, 'fence_delay');
  // One node waits for `fence_delay` so that the other fences first. That fails if the device takes longer.
  if (delayMs > 0 && times.usualSeconds * 1000 >= delayMs) {
    const fields = { delay: printTime(delayMs), type, needed: times.usualSeconds, by: times.usualBy };
    reporter.report('fence-delay-short', written('fence_delay'), fields);
  }
}

/** Warns about a password in a `stonith_host` line if other users can read ha.cf, which is usually the case. */
function checkSecrets({ fenceLines }: ParsedDirectives, host: HostFacts, reporter: Reporter): void {
  const mode = host.haCfMode;
  if (mode === undefined || (mode & 0o044) === 0) return;
  const line = fenceLines.find((candidate) => candidate.directive === 'stonith_host' && hasSecret(candidate));
  if (line === undefined) return;
  const shown = (mode & 0o777).toString(8).padStart(4, '0');
  reporter.report('fence-secret-readable', line.place, { type: line.type, mode: shown });
}

/** The parameters of these device types are only host names. */
const typesWithoutPassword = [
  'null',
  'ssh',
  'external/ssh',
  'meatware',
  'suicide',
  'external/xen0',
  'external/libvirt',
];

function hasSecret({ type, parameters }: FenceLine): boolean {
  if (parameters === undefined || typesWithoutPassword.includes(type)) return false;
  if (parameters.form === 'named') return Object.keys(parameters.values).some(isSecretName);
  // Positional parameters have no names, so anything more than a single word might include a password.
  return parameters.text.split(/\s+/).length > 1;
}

/**
 * Without `fence_delay`, both nodes fence each other at once when the links fail. Without `wait_for_all`, a fenced node
 * that boots and does not see its peer fences it, and the two can keep doing so in turn.
 */
function checkRiskyOptions(tuning: ParsedDirectives, reporter: Reporter): void {
  const delay = tuning.scalars.get('fence_delay');
  if (numberValue(tuning, 'fence_delay') === 0)
    reporter.report('fence-no-delay', delay?.place ?? wholeFile('pairbeat.conf'));
  const wait = tuning.scalars.get('wait_for_all');
  if (wait?.value === false) reporter.report('fence-boot-loop', wait.place);
}
