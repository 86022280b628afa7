/**
 * The three words that appear everywhere: PROTECTED, UNPROTECTED, CANNOT FAIL OVER, each with the reason and what
 * improves it. They are about the pair: what the other node could not do when this one dies counts as much as what this
 * one could not. Derived from the state for this moment; nothing is remembered. The words themselves are in the catalogue.
 */
import { hasAlarm } from '../alarms.ts';
import type { FencingReport, PeerFencingReport } from '../fencing/fencing-report.ts';
import { fencePhaseOf } from '../fencing/fencing-state.ts';
import { ownFencingReport } from '../fencing/pair-rule.ts';
import { hasPowerAgain } from '../fencing/power.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { type NodeState, needsProof, stageOf } from '../state.ts';

export interface ProtectionView {
  readonly state: 'PROTECTED' | 'UNPROTECTED' | 'CANNOT FAIL OVER';
  /** Code of the reason; the catalogue has reason and advice for each. */
  readonly code: string;
  readonly fields: Readonly<Record<string, string | number>>;
}

export function protectionOf(state: NodeState): ProtectionView {
  const { peer, options } = state;
  const fields = { peer: options.peer, self: options.self };
  const cannot = (code: string, more: Record<string, string> = {}): ProtectionView => ({
    state: 'CANNOT FAIL OVER',
    code,
    fields: { ...fields, ...more },
  });
  if (options.awaitsCib) return cannot('protection-crm-mode');
  if (options.crm?.maintenance?.isClusterWide === true) return cannot('protection-maintenance');
  if (peer.presence === 'never' || peer.presence === 'silent') return protectionWithoutPeer(state, cannot);
  if (peer.presence === 'left') return cannot('protection-peer-left');
  if (peer.notReceivingSinceUs !== undefined) return cannot('protection-peer-deaf');
  const stuck = findGroupIn(state, 'stopFailed');
  if (stuck !== undefined) return cannot('protection-stop-failed', stuck);
  const away = notMember(state);
  if (away !== undefined) return cannot(away.code, { node: away.node });
  const refused = findGroupIn(state, 'startFailed');
  if (refused !== undefined) return cannot('protection-start-failed', refused);
  return fencingOfPair(state, cannot);
}

type Cannot = (code: string, more?: Record<string, string>) => ProtectionView;

/** A group that has this letter on either node, and which node that is. */
function findGroupIn(
  state: NodeState,
  ownership: 'stopFailed' | 'startFailed',
): { readonly group: string; readonly node: string } | undefined {
  const { self, peer } = state.options;
  for (const group of state.groups) {
    const { key } = group.configuration;
    if (group.ownership === ownership) return { group: key, node: self };
    const peerOwnership =
      peerStatementOf(state, group)?.ownership ?? (group.stopFailedAtPeer ? 'stopFailed' : undefined);
    if (peerOwnership === ownership) return { group: key, node: peer };
  }
  return undefined;
}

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

/** A silent node is fenced by the other one: each must be able to, and say so. */
function fencingOfPair(state: NodeState, cannot: Cannot): ProtectionView {
  const { self, peer } = state.options;
  const ours = ownFencingReport(state);
  const theirs: PeerFencingReport = state.fencing.peerReport ?? { ability: 'untold' };
  if (ours.ability === 'unconfigured' && (theirs.ability === 'unconfigured' || theirs.ability === 'untold')) {
    const code = ours.needsProof ? 'protection-rule-remains' : 'protection-none';
    return ours.needsProof ? cannot(code) : { state: 'UNPROTECTED', code, fields: { peer, self } };
  }
  const weak =
    fencingWeakness(ours, self, peer) ??
    (theirs.ability === 'untold' ? undefined : fencingWeakness(theirs, peer, self));
  if (weak !== undefined) return cannot(weak.code, weak.fields);
  if (theirs.ability === 'untold')
    return { state: 'UNPROTECTED', code: 'protection-peer-untold', fields: { peer, self } };
  return { state: 'PROTECTED', code: 'protection-fenced', fields: { peer, self } };
}

/** Why `node` could not switch `other` off now. */
function fencingWeakness(
  { ability, device }: FencingReport,
  node: string,
  other: string,
): { readonly code: string; readonly fields: Record<string, string> } | undefined {
  if (ability === 'works') return undefined;
  return { code: `protection-fence-${ability}`, fields: { node, other, device } };
}

function protectionWithoutPeer(state: NodeState, cannot: Cannot): ProtectionView {
  const { peer, options, fencing } = state;
  const { proof } = fencing;
  if (hasPowerAgain(state)) return cannot('protection-peer-has-power', { device: fencing.power?.device ?? '' });
  if (proof?.action === 'reset') return cannot('protection-peer-was-reset', { device: proof.name });
  if (proof !== undefined) return cannot('protection-peer-fenced');
  const taken = peer.presence === 'silent' ? tookOver(state) : undefined;
  if (taken !== undefined) return taken;
  const stuck = state.groups.find((group) => group.stopFailedAtPeer);
  if (stuck !== undefined && !needsProof(state))
    return cannot('protection-stuck-at-peer', { group: stuck.configuration.key });
  if (hasAlarm(state, 'waiting-for-peer')) return cannot('protection-waiting-for-peer');
  if (fencePhaseOf(fencing) !== 'idle') {
    const ours = ownFencingReport(state);
    if (ours.ability === 'unconfigured') return cannot('protection-silent-unconfigured');
    const weak = fencingWeakness(ours, options.self, options.peer);
    // One that is new is being tried at this moment.
    return weak === undefined || weak.code === 'protection-fence-unasked'
      ? cannot('protection-fencing')
      : cannot(weak.code, weak.fields);
  }
  if (fencing.inherited !== undefined) return cannot('protection-peer-lost');
  if (peer.presence === 'never' || options.awaitsCib === true) return cannot('protection-peer-never-seen');
  return cannot('protection-peer-silent');
}

/** What runs here was started on silence alone: say that first, it is what an administrator must know. */
function tookOver(state: NodeState): ProtectionView | undefined {
  const taken = state.groups.filter((group) => group.takenUnfenced);
  if (taken.length === 0) return undefined;
  const groups = taken.map((group) => group.configuration.key).join(' ');
  return {
    state: 'UNPROTECTED',
    code: 'protection-took-over-on-silence',
    fields: { peer: state.options.peer, groups },
  };
}
