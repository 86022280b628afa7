/**
 * Decides whether the pair requires fencing. If either node has fence devices, neither takes over without a
 * confirmation: S8 (with fencing, silence alone permits no start). So each keepalive carries a fencing report
 * (`pbprot`) with the sender's rule and the state of its best device.
 *
 * The rule that applied when the peer fell silent stays in effect, even if a reload or a restart removes the devices.
 * Only the peer's return, an administrator or a device ends the wait. That is why the rule is stored on disk.
 * `stonith-enabled=false` is such a decision of an administrator, so it applies at once, whatever devices the peer has.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run. A proof is the
 * confirmation, by a fence device or an administrator, that the peer is off.
 */

import { type Microseconds, usPerSecond } from '../../base/types.ts';
import { type Field, type Message, textOf } from '../../transport/codec/message.ts';
import type { NodeState } from '../state.ts';
import { needsProof } from '../state.ts';
import { cutsOnlyStorage } from '../storage-access.ts';
import { distrustDevice, distrustedDevices } from './devices.ts';
import type { FencingReport, FencingRule, PeerFencingReport } from './fencing-report.ts';
import { abilities } from './fencing-report.ts';
import { healthOf, isDoubted, needsEnforcement, type PairRule } from './fencing-state.ts';
import { intentFields, readIntent } from './intent-report.ts';
import { fencingPolicyOf, hasDisabledDevices, isFencingDisabled, type PolicySettings } from './policy.ts';
import { readSbdFields, sbdFields, sbdObstacleOf } from './sbd.ts';
import { readUnfencingField, unfencingFields } from './unfencing.ts';
import { doubt, isWrongOutlet, mayReportPower, readWrongOutlet } from './wrong-outlet.ts';

/**
 * Describes the best device. `unasked`: not probed yet. `lied`: it confirmed a fencing that did not happen. `none`:
 * fencing is configured, but no device can fence the peer.
 */
export function ownFencingReport(state: NodeState): FencingReport {
  const settings = state.options.fencing;
  // `needsProof` is true if this node has fencing configured, or the pair's rule (`pairRule`) demands it.
  const report = { needsProof: needsProof(state), device: '', repliedUs: 0 };
  // `unconfigured` means that this node has no fencing configuration of its own.
  const policy = fencingPolicyOf(state.options);
  if (settings === undefined || policy === 'silence') return { ...report, ability: 'unconfigured' };
  if (policy === 'witness') return { ...report, ability: 'none' };
  // fence_kdump confirms only a node whose kernel has crashed, and never one that has lost power or hangs.
  const general = settings.devices.filter(({ type }) => !/(^|\+)fence_kdump($|\+)/.test(type));
  const health = general.map(({ name }) => ({
    name,
    ...healthOf(state.fencing, name),
    ...(isDoubted(state.fencing, name) && healthOf(state.fencing, name).state === 'ok' ? { state: 'unknown' } : {}),
    ...(isWrongOutlet(state, name) ? { state: 'lied' } : {}),
    // An SBD device answers even if no daemon would read its messages.
    ...(sbdObstacleOf(state, name) === undefined ? {} : { state: 'failing' }),
  }));
  for (const [deviceState, ability] of [
    ['ok', 'works'],
    ['unknown', 'unasked'],
    ['failing', 'failing'],
    ['lied', 'lied'],
  ] as const) {
    const device = health.find((candidate) => candidate.state === deviceState);
    if (device !== undefined) return { ...report, ability, device: device.name, repliedUs: device.repliedUs };
  }
  return { ...report, ability: 'none' };
}

/**
 * Returns the keepalive fields. `pbalive` is added if the peer's device has falsely confirmed this node as off, and
 * names the generation that survived.
 */
export function fencingFields(state: NodeState): Field[] {
  const { survivedGeneration } = state.fencing;
  const survived = survivedGeneration === 0 ? [] : [{ name: 'pbalive', value: survivedGeneration.toString(16) }];
  return [{ name: 'pbprot', value: ruleText(state) }, ...survived, ...deviceFields(state)];
}

const deviceFields = (state: NodeState): Field[] => [
  ...sbdFields(state),
  ...unfencingFields(state),
  ...intentFields(state),
];

/**
 * Returns the value of `pbprot`: `silence` if silence permits a takeover, or `proof ABILITY AGE DEVICE`, with the age
 * of the device's last reply in seconds.
 */
function ruleText(state: NodeState): string {
  const { needsProof: proof, ability, device, repliedUs } = ownFencingReport(state);
  if (!proof) return 'silence';
  const age = repliedUs === 0 ? '-' : String(Math.floor((state.nowUs - repliedUs) / usPerSecond));
  return `proof ${ability} ${age} ${device}`.trimEnd();
}

/** Returns the report without the growing age of the device's last reply, to detect whether it has changed. */
export function fencingReportKey(state: NodeState): string {
  const { needsProof: proof, ability, device, repliedUs } = ownFencingReport(state);
  const ofDevices = deviceFields(state).map(({ name, value }) => ` ${name}=${value}`);
  return `${proof} ${ability} ${device} ${repliedUs} ${state.fencing.survivedGeneration}${ofDevices.join('')}`;
}

/** Reads the fencing report from a status of the peer's current incarnation. */
export function readFencingReport(state: NodeState, status: Message): void {
  readSbdFields(state, status);
  readUnfencingField(state, status);
  readWrongOutlet(state, status);
  readFencingRule(state, status);
}

/** Reads the part of the report that a short status has too. On a lossy link, no other status may arrive. */
export function readFencingRule(state: NodeState, status: Message): void {
  const { fencing } = state;
  // The peer is heard, which ends a wait for it that was carried across a reload.
  fencing.waitsOn = false;
  readSurvivedGeneration(state, status);
  readIntent(state, status);
  const text = textOf(status, 'pbprot');
  if (text !== fencing.peerReportText || fencing.peerReport === undefined) {
    fencing.peerReportText = text;
    fencing.peerReport = decode(text, state.nowUs);
  }
  fencing.pairRule = ruleAfterReport(state, fencing.peerReport);
}

/**
 * The rule becomes stricter at once, but is relaxed only by a keepalive that is known to be current (`fresh`: written
 * for our incarnation). Heartbeat 3 cannot mark its keepalives so.
 */
function ruleAfterReport({ options, fencing, peer, exchange }: NodeState, report: PeerFencingReport): PairRule {
  const policy = fencingPolicyOf(options);
  const countsDevices = !isFencingDisabled(options);
  const hasPeerDevices = countsDevices && isConfigured(report) && report.ability !== 'none';
  // A peer that sends no `pbprot` may still have fence devices in the ha.cf lines that were fetched from it.
  const hasPeerLines =
    countsDevices && fencing.peerReportText === undefined && exchange.theirs?.some(isFenceLine) === true;
  // A peer that has only a witness reports `none`.
  if (policy === 'silence' && !hasPeerDevices && !hasPeerLines && report.ability !== 'none')
    return peer.fresh || peer.product === 'heartbeat' ? { kind: 'silence' } : fencing.pairRule;
  const isDemanded = options.witness !== undefined && (hasPeerDevices || policy === 'fencing');
  return proofRule(isDemanded || (!peer.fresh && needsEnforcement(fencing)));
}

const proofRule = (isEnforced: boolean): PairRule =>
  isEnforced ? { kind: 'proof', needsEnforcement: true } : { kind: 'proof' };

/**
 * Disables a device if the peer reports (`pbalive`) that the incarnation which the device confirmed as off has
 * survived.
 */
function readSurvivedGeneration(state: NodeState, status: Message): void {
  const { lastFenced } = state.fencing;
  const lived = textOf(status, 'pbalive');
  if (lastFenced === undefined || lived === undefined || Number.parseInt(lived, 16) !== lastFenced.generation) return;
  state.fencing.lastFenced = undefined;
  // A storage device never claimed that the peer was off.
  if (!cutsOnlyStorage(state, lastFenced.device)) distrustDevice(state, lastFenced.device);
}

const isFenceLine = (line: string): boolean => /^stonith(_host)? /.test(line);

const isConfigured = (report: PeerFencingReport): boolean =>
  report.ability !== 'unconfigured' && report.ability !== 'untold';

/** Parses `pbprot`. A missing or unreadable field gives the ability `untold`. */
function decode(text: string | undefined, nowUs: Microseconds): PeerFencingReport {
  if (text === 'silence') return { needsProof: false, ability: 'unconfigured', device: '', repliedUs: 0 };
  const match = /^proof ([a-z]+) (-|\d{1,9})(?: ([!-~]{1,200}))?$/.exec(text ?? '');
  const ability = abilities.find((name) => name === match?.[1]);
  if (match === null || ability === undefined) return { ability: 'untold' };
  // The age is converted to a time on our clock. That is at least 1, because 0 means that the device has never replied.
  const repliedUs = match[2] === '-' ? 0 : Math.max(1, nowUs - Number(match[2]) * usPerSecond);
  return { needsProof: true, ability, device: match[3] ?? '', repliedUs };
}

/**
 * Called before a reload is applied. While the peer is silent or has not been heard yet, the former rule stays in
 * effect.
 */
export function keepRule(state: NodeState): void {
  const { peer, fencing, options } = state;
  const policy = fencingPolicyOf(options);
  const isEnforced = needsEnforcement(fencing) || (options.witness !== undefined && policy === 'fencing');
  // A peer that has shut down cleanly is not waited for, so the new configuration alone sets the rule.
  if (peer.presence === 'left') fencing.pairRule = { kind: 'silence' };
  else if (policy !== 'silence') fencing.pairRule = proofRule(isEnforced);
  // The node goes on waiting for the unheard peer, even if the reload turns `wait_for_all` off.
  if (peer.presence === 'never' && options.fencing?.waitForAll === true) fencing.waitsOn = true;
}

/**
 * Drops the demands of fence devices from the rule when `stonith-enabled=false` takes effect. Those of a witness stay.
 * `before` are the settings that a reload has replaced.
 */
export function liftRuleIfDisabled({ options, fencing }: NodeState, before?: PolicySettings): void {
  if (!isFencingDisabled(options) || (before !== undefined && isFencingDisabled(before))) return;
  // Before the first CIB, the rule comes from the disk. If no device explains it, it may be that of a removed witness.
  const wasEnabled = before?.crm?.requiresFencing === true;
  if (!wasEnabled && !hasDisabledDevices(options)) return;
  const hadWitness = needsEnforcement(fencing) || (options.witness ?? before?.witness) !== undefined;
  fencing.pairRule = { kind: hadWitness ? 'proof' : 'silence' };
}

/** Writes the rule to disk if it has changed. Called at the end of a step. */
export function recordRule(state: NodeState): void {
  const { fencing } = state;
  const doubted = [...(fencing.doubtedSinceUs?.keys() ?? [])];
  const content = ruleRecord(needsProof(state), distrustedDevices(state), needsEnforcement(fencing), doubted);
  if (content === fencing.ruleRecorded) return;
  fencing.ruleRecorded = content;
  state.effects.push({ type: 'persist', recordId: state.nextRecordId++, name: 'fencing-rule.json', content });
}

/**
 * Restores the rule that a previous daemon wrote. `liars` are the devices that were disabled after a false
 * confirmation.
 */
export function adoptRule(state: NodeState, rule: FencingRule | undefined): void {
  const { fencing, awaitsCib } = state.options;
  // The pair has run without fencing, so these devices were added while the daemon was stopped.
  if (rule?.needsProof !== true && (state.fencing.storedPeerGeneration ?? 0) > 0 && !isFencingDisabled(state.options))
    for (const { name } of fencing?.devices ?? []) if (mayReportPower(state, name)) doubt(state, name);
  if (rule === undefined) return;
  const isEnforced = rule.needsEnforcement === true;
  state.fencing.pairRule = rule.needsProof ? proofRule(isEnforced) : { kind: 'silence' };
  state.fencing.ruleRecorded = ruleRecord(rule.needsProof, rule.liars, isEnforced, rule.doubted ?? []);
  liftRuleIfDisabled(state);
  for (const device of rule.liars)
    if (awaitsCib === true || fencing?.devices.some(({ name }) => name === device)) distrustDevice(state, device);
  for (const device of rule.doubted ?? []) doubt(state, device);
}

const ruleRecord = (
  proof: boolean,
  liars: readonly string[],
  isEnforced: boolean,
  doubted: readonly string[],
): string =>
  JSON.stringify({
    needsProof: proof,
    liars,
    needsEnforcement: isEnforced || undefined,
    doubted: doubted[0] && doubted,
  });
