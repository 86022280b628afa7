/**
 * Derives whether the pair would survive a node failure now: PROTECTED (with fencing), UNPROTECTED (without fencing) or
 * CANNOT FAIL OVER. The daemon shows the result in `pairbeat status`. It covers both directions, so an obstacle on the
 * peer counts like one on this node. The texts for the reasons are in src/messages.
 *
 * A proof is the confirmation, by a fence device or an administrator, that the peer is off. A node's fencing ability is
 * `works`, `unasked` (not probed yet), `failing`, `lied` (it confirmed falsely), `none` (no device for its peer),
 * `unconfigured`, or `untold` (the peer does not report it).
 */

import type { Problem } from '../../base/result.ts';
import { hasAlarm } from '../alarms.ts';
import type { FencingReport, PeerFencingReport } from '../fencing/fencing-report.ts';
import { fencePhaseOf } from '../fencing/fencing-state.ts';
import { ownFencingReport } from '../fencing/pair-rule.ts';
import { hasDisabledDevices, isFencingDisabled } from '../fencing/policy.ts';
import { hasPowerAgain } from '../fencing/power.ts';
import type { GroupState } from '../groups/group-state.ts';
import { awaitsRejoin } from '../membership/one-way-link.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { type NodeState, needsProof, stageOf } from '../state.ts';
import { cutsOnlyStorage } from '../storage-access.ts';
import { sbdWeakness, storageProtection, unfencingWeakness } from './disk-fencing.ts';
import { waitForWitness, witnessVerdict } from './witness-protection.ts';

export interface ProtectionView {
  readonly state: 'PROTECTED' | 'UNPROTECTED' | 'CANNOT FAIL OVER';
  /** The problem code of the reason. src/messages has an explanation and advice for each. */
  readonly code: string;
  readonly fields: Readonly<Record<string, string | number>>;
}

/** `groups` are those whose failed starts and stops count. */
export function protectionOf(state: NodeState, groups: readonly GroupState[] = state.groups): ProtectionView {
  const { peer, options } = state;
  const fields = { peer: options.peer, self: options.self };
  const cannot = (code: string, more: Record<string, string> = {}): ProtectionView => ({
    state: 'CANNOT FAIL OVER',
    code,
    fields: { ...fields, ...more },
  });
  // Crm mode has no configuration yet.
  if (options.awaitsCib) return cannot('protection-crm-mode');
  if (options.crm?.maintenance?.isClusterWide === true)
    return cannot('protection-maintenance', { command: 'pairbeat maintenance off' });
  if (peer.presence === 'never' || peer.presence === 'silent') return protectionWithoutPeer(state, cannot);
  if (peer.presence === 'left') return cannot('protection-peer-left');
  if (awaitsRejoin(state)) return cannot('protection-paused', { node: options.peer });
  // The peer is heard, but does not receive our packets.
  if (peer.notReceivingSinceUs !== undefined) return cannot('protection-peer-deaf');
  const stopFailed = findGroupIn(state, groups, 'stopFailed');
  if (stopFailed !== undefined) return cannot('protection-stop-failed', stopFailed);
  const away = notMember(state);
  if (away !== undefined) return cannot(away.code, { node: away.node });
  const refused = findGroupIn(state, groups, 'startFailed');
  if (refused !== undefined) return cannot('protection-start-failed', refused);
  const notUnfenced = unfencingWeakness(state, options.self) ?? unfencingWeakness(state, options.peer);
  if (notUnfenced !== undefined) return cannot(notUnfenced.code, notUnfenced.fields);
  return witnessOfPair(state, cannot) ?? fencingOfPair(state, cannot);
}

/** Returns why `survivor` would take nothing over if the other node were lost now. */
export function takeoverObstacle(state: NodeState, survivor: string): Problem | undefined {
  const pair = protectionOf(state, []);
  if (state.peer.presence !== 'up') return pair;
  if (pair.state !== 'CANNOT FAIL OVER') return undefined;
  if (!/^protection-(fence|witness)-/.test(pair.code)) return pair;
  const notUnfenced = unfencingWeakness(state, survivor);
  if (notUnfenced !== undefined) return notUnfenced;
  const verdict = witnessVerdict(state, survivor) ?? 'needsDevice';
  if (verdict !== 'needsDevice') return typeof verdict === 'string' ? undefined : verdict;
  // Fencing can work in one direction only.
  const { self, peer } = state.options;
  if (survivor === self) return fencingWeakness(state, ownFencingReport(state), self, peer);
  const theirs = state.fencing.peerReport;
  return theirs === undefined || theirs.ability === 'untold' ? pair : fencingWeakness(state, theirs, peer, self);
}

/** Returns the failed stop or start that keeps `survivor` from running one of the groups. */
export function groupObstacle(state: NodeState, groups: readonly GroupState[], survivor: string): Problem | undefined {
  const stuck = findGroupIn(state, groups, 'stopFailed');
  if (stuck !== undefined) return { code: 'protection-stop-failed', fields: stuck };
  const refusing = groups.find(
    (group) => (survivor === state.options.self ? group : peerStatementOf(state, group))?.ownership === 'startFailed',
  );
  return refusing && { code: 'protection-start-failed', fields: { group: refusing.key, node: survivor } };
}

type Cannot = (code: string, more?: Record<string, string>) => ProtectionView;

/** Returns a group that is in this state on either node, and the name of that node. */
function findGroupIn(
  state: NodeState,
  groups: readonly GroupState[],
  ownership: 'stopFailed' | 'startFailed',
): { readonly group: string; readonly node: string } | undefined {
  const { self, peer } = state.options;
  for (const group of groups) {
    const { key } = group.configuration;
    if (group.ownership === ownership) return { group: key, node: self };
    // If the peer's report does not mention the group, a failed stop that is remembered from earlier still counts.
    const peerOwnership =
      peerStatementOf(state, group)?.ownership ?? (group.stopFailedAtPeer ? 'stopFailed' : undefined);
    if (peerOwnership === ownership) return { group: key, node: peer };
  }
  return undefined;
}

/**
 * Returns the first node that is not a full member, and why. `paused` means that its daemon hung for longer than the
 * deadtime, and must rejoin.
 */
function notMember(state: NodeState): { readonly code: string; readonly node: string } | undefined {
  const { self, peer } = state.options;
  const stages = [
    { node: self, stage: stageOf(state) },
    { node: peer, stage: state.peer.report?.stage },
  ];
  const other = stages.find(({ stage }) => stage !== 'member');
  if (other === undefined) return undefined;
  const { node, stage } = other;
  if (stage === 'leaving') return { code: 'protection-leaving', node };
  return { code: stage === 'paused' ? 'protection-paused' : 'protection-joining', node };
}

/** Judges a pair with a witness. Returns `undefined` without one, or if both nodes also need their fence devices. */
function witnessOfPair(state: NodeState, cannot: Cannot): ProtectionView | undefined {
  const { self, peer } = state.options;
  const [ours, theirs] = [witnessVerdict(state, self), witnessVerdict(state, peer)];
  // A cession explains more than the unreachable witness that caused it.
  const obstacles = [ours, theirs].filter((verdict) => typeof verdict === 'object');
  const obstacle = obstacles.find(({ code }) => code === 'protection-witness-ceded') ?? obstacles[0];
  if (obstacle !== undefined) return cannot(obstacle.code, obstacle.fields as Record<string, string>);
  if (ours === undefined || ours === 'needsDevice' || theirs === 'needsDevice') return undefined;
  if (ours === 'enforced' && theirs === 'enforced')
    return { state: 'PROTECTED', code: 'protection-witness', fields: { peer, self } };
  const other = ours === 'enforced' ? self : peer;
  return { state: 'UNPROTECTED', code: 'protection-witness-unenforced', fields: { peer, self, other } };
}

/** Judges the fencing of the pair. Each node must be able to fence the other, and must report that. */
function fencingOfPair(state: NodeState, cannot: Cannot): ProtectionView {
  const { self, peer } = state.options;
  const ours = ownFencingReport(state);
  const theirs: PeerFencingReport = state.fencing.peerReport ?? { ability: 'untold' };
  const node = nodeWithFencingDisabled(state, ours, theirs);
  if (node !== undefined)
    return { state: 'UNPROTECTED', code: 'protection-fencing-disabled', fields: { peer, self, node } };
  if (ours.ability === 'unconfigured' && (theirs.ability === 'unconfigured' || theirs.ability === 'untold')) {
    // The devices were removed, but the requirement to fence stays until the peer has confirmed that it has none
    // either.
    const code = ours.needsProof ? 'protection-rule-remains' : 'protection-none';
    return ours.needsProof ? cannot(code) : { state: 'UNPROTECTED', code, fields: { peer, self } };
  }
  const weak =
    fencingWeakness(state, ours, self, peer) ??
    (theirs.ability === 'untold' ? undefined : fencingWeakness(state, theirs, peer, self));
  if (weak !== undefined) return cannot(weak.code, weak.fields);
  // This node can fence the peer, but nothing shows that the peer could fence this node.
  if (theirs.ability === 'untold')
    return { state: 'UNPROTECTED', code: 'protection-peer-untold', fields: { peer, self } };
  const device = state.fencing.wrongOutletAtPeer;
  if (device !== undefined)
    return { state: 'UNPROTECTED', code: 'protection-wrong-outlet', fields: { device, node: peer, other: self } };
  return storageProtection(state) ?? { state: 'PROTECTED', code: 'protection-fenced', fields: { peer, self } };
}

/** Returns the node that would take over on silence although the pair has devices. A commit reaches one node first. */
function nodeWithFencingDisabled(
  { options }: NodeState,
  ours: FencingReport,
  theirs: PeerFencingReport,
): string | undefined {
  if (theirs.ability === 'untold') return undefined;
  if (options.crm?.requiresFencing === true)
    return ours.ability === 'works' && !theirs.needsProof ? options.peer : undefined;
  if (!isFencingDisabled(options) || ours.needsProof) return undefined;
  return hasDisabledDevices(options) || theirs.ability !== 'unconfigured' ? options.self : undefined;
}

/** Returns why `node` could not fence `other` now, or `undefined` if it could. */
function fencingWeakness(
  state: NodeState,
  { ability, device }: FencingReport,
  node: string,
  other: string,
): { readonly code: string; readonly fields: Record<string, string> } | undefined {
  const onDisks = sbdWeakness(state, device, node, other);
  if (onDisks !== undefined) return onDisks;
  if (ability === 'works') return undefined;
  // If the CIB demands fencing, the device belongs there too, so the advice differs.
  if (ability === 'none' && state.options.crm?.requiresFencing === true)
    return { code: 'protection-fence-none-in-cib', fields: { node, other } };
  return { code: `protection-fence-${ability}`, fields: { node, other, device } };
}

/**
 * Explains the state while the peer is silent or has never been heard. The first reason that applies is the most
 * specific.
 */
function protectionWithoutPeer(state: NodeState, cannot: Cannot): ProtectionView {
  const { peer, options, fencing } = state;
  const { proof } = fencing;
  const { lease } = state;
  const isSettled = proof !== undefined && lease?.isValid === true;
  const waiting = lease === undefined || isSettled ? undefined : waitForWitness(state, lease);
  if (waiting !== undefined) return cannot(waiting, lease?.abstains && { obstacle: lease.abstains });
  if (proof?.by === 'operator' && lease?.hasVote === false && options.witness?.keepsState === true)
    return cannot('protection-alone-confirmed');
  if (proof?.by === 'witness') return tookOver(state) ?? cannot('protection-alone-survivor');
  // The peer was confirmed off, but a device has since reported power.
  if (hasPowerAgain(state)) return cannot('protection-peer-has-power', { device: fencing.power?.device ?? '' });
  if (proof?.by === 'device' && cutsOnlyStorage(state, proof.name))
    return cannot('protection-peer-cut-off', { device: proof.name });
  // The device has power-cycled the peer, so it is expected to rejoin by itself.
  if (proof?.action === 'reset') return cannot('protection-peer-was-reset', { device: proof.name });
  if (proof !== undefined) return cannot('protection-peer-fenced');
  const taken = peer.presence === 'silent' ? tookOver(state) : undefined;
  if (taken !== undefined) return taken;
  // Without fencing (`needsProof` is false), nothing ends a failed stop on the silent peer except a cleanup.
  const stopFailed = state.groups.find((group) => group.stopFailedAtPeer);
  if (stopFailed !== undefined && !needsProof(state))
    return cannot('protection-stuck-at-peer', { group: stopFailed.configuration.key });
  // The peer has not been seen since this node started, so nothing starts until it appears or is confirmed off.
  if (hasAlarm(state, 'waiting-for-peer')) return cannot('protection-waiting-for-peer');
  // This node is trying to fence the peer.
  if (fencePhaseOf(fencing) !== 'idle') {
    const ours = ownFencingReport(state);
    if (ours.ability === 'unconfigured') return cannot('protection-silent-unconfigured');
    const weak = fencingWeakness(state, ours, options.self, options.peer);
    // A device that has not been probed yet is being tried right now.
    return weak === undefined || weak.code === 'protection-fence-unasked'
      ? cannot('protection-fencing')
      : cannot(weak.code, weak.fields);
  }
  // Only the previous daemon of this boot has heard the peer.
  if (fencing.inherited !== undefined) return cannot('protection-peer-lost');
  if (peer.presence === 'never' || options.awaitsCib === true) return cannot('protection-peer-never-seen');
  return cannot('protection-peer-silent');
}

/**
 * Reports groups that were taken over without fencing. This takes precedence, because the administrator must know it.
 */
function tookOver(state: NodeState): ProtectionView | undefined {
  const taken = state.groups.filter((group) => group.takenUnfenced);
  if (taken.length === 0) return undefined;
  const groups = taken.map((group) => group.configuration.key).join(', ');
  return {
    state: 'UNPROTECTED',
    code: 'protection-took-over-on-silence',
    fields: { peer: state.options.peer, groups },
  };
}
