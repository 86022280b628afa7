/** Builds a node from named changes, so that a test can ask one rule of fencing or membership about one situation. */
import type { CrmConfiguration } from '../../../../src/core/config/crm-configuration.ts';
import type { LeaseView } from '../../../../src/core/lease/view.ts';
import type { HostHello } from '../../../../src/core/node/agents.ts';
import { raiseAlarm } from '../../../../src/core/node/alarms.ts';
import type { NodeEffect } from '../../../../src/core/node/effects.ts';
import type { NodeEvent } from '../../../../src/core/node/events.ts';
import type { FenceProof } from '../../../../src/core/node/evidence.ts';
import type { FencePhase, FencingState, ManualConfirmation } from '../../../../src/core/node/fencing/fencing-state.ts';
import type { PeerContact, Predecessor } from '../../../../src/core/node/fencing/predecessor-state.ts';
import type { SbdState } from '../../../../src/core/node/fencing/sbd-state.ts';
import type { FencingSettings } from '../../../../src/core/node/fencing/settings.ts';
import type { OwnDevice, UnfencingState } from '../../../../src/core/node/fencing/unfencing-state.ts';
import type { Report } from '../../../../src/core/node/ownership/report-state.ts';
import { noteUnmanaged } from '../../../../src/core/node/ownership/unmanaged-at-peer.ts';
import type { PeerState } from '../../../../src/core/node/peer-state.ts';
import type { NodeOptions } from '../../../../src/core/node/settings.ts';
import type { NodeState } from '../../../../src/core/node/state.ts';
import { fencing } from './fencing/fenced-pair.ts';
import { type GroupSituation, situation } from './groups/situation.ts';
import { emptyHello, uuids } from './lone-node.ts';

export interface Change {
  readonly groups?: Record<string, GroupSituation>;
  readonly stage?: NodeState['membership']['value'];
  readonly state?: Partial<NodeState>;
  readonly options?: { [Key in keyof NodeOptions]?: NodeOptions[Key] | undefined };
  readonly crm?: Partial<CrmConfiguration>;
  readonly settings?: Partial<FencingSettings>;
  readonly fencing?: Partial<FencingState>;
  readonly phase?: FencePhase;
  readonly peer?: Partial<PeerState>;
  readonly report?: Partial<Report>;
  readonly alarm?: string;
  readonly unmanagedAtPeer?: readonly string[];
}

export const nowUs = 1_000_000_000;

/** Unchanged, node1 is a member in crm mode with the device `ipmi`, the stopped group `db`, and a peer that is up. */
export function nodeWith(...changes: readonly Change[]): NodeState {
  const groups = changes.findLast((change) => change.groups)?.groups ?? { db: {} };
  const [state] = situation(groups, {
    crm: { requiresFencing: true },
    options: { fencing: { ...fencing } },
    peer: { generation: 50, uuid: uuids.node2, product: 'pairbeat' },
    set: { nowUs },
  });
  for (const change of structuredClone(changes)) {
    Object.assign(state, change.state);
    Object.assign(state.options, change.options);
    Object.assign(state.options.crm ?? {}, change.crm);
    Object.assign(state.options.fencing ?? {}, change.settings);
    Object.assign(state.fencing, change.fencing);
    Object.assign(state.peer, change.peer);
    Object.assign(state.peer.report ?? {}, change.report);
    if (change.stage) state.membership = { ...state.membership, value: change.stage };
    if (change.phase) state.fencing.phase = { ...state.fencing.phase, value: change.phase };
    if (change.alarm) raiseAlarm(state, { code: change.alarm, fields: {} });
    if (change.unmanagedAtPeer) noteUnmanaged(state, change.unmanagedAtPeer);
  }
  return state;
}

/** Returns a function that gives the answer of `rule` for the common changes and its own. */
export function asking<Value>(rule: (state: NodeState) => Value, ...common: Change[]): (...changes: Change[]) => Value {
  return (...changes) => rule(nodeWith(...common, ...changes));
}

/** Returns the node after `rule` has changed it. */
export function after(rule: (state: NodeState) => unknown, ...changes: Change[]): NodeState {
  const state = nodeWith(...changes);
  rule(state);
  return state;
}

export const effectsOf = <Type extends NodeEffect['type']>({ effects }: NodeState, type: Type) =>
  effects.filter((effect): effect is Extract<NodeEffect, { type: Type }> => effect.type === type);
export const logged = (state: NodeState): string[] =>
  effectsOf(state, 'log').map(({ level, message }) => `${level} ${message.code}`);
export const replies = (state: NodeState): string[] =>
  effectsOf(state, 'reply').map(({ problem }) => problem?.code ?? 'ok');
export const alarmsOf = ({ alarms }: NodeState): string[] => [...alarms.keys()];

export type Boot = Extract<NodeEvent, { type: 'boot' }>;
/** Unchanged, the previous daemon has only just sent a keepalive. */
export const bootEvent = (event: Partial<Boot> = {}, hello: Partial<HostHello> = {}): Boot => ({
  type: 'boot',
  nowUs,
  generation: 100,
  stickyStopFailures: [],
  hello: { ...emptyHello, lastBeatUs: nowUs, ...hello },
  ...event,
});
export const restarted: Predecessor = { beganUs: 10, end: { kind: 'stop', atUs: nowUs }, followedUs: nowUs };
export const crashed: Predecessor = { ...restarted, end: { kind: 'crash' } };
export const knownContact: PeerContact = { kind: 'known', writerUs: 10, generation: 50, deadtimeMs: 300 };

const details = { verified: true, peerGeneration: 50, requestedUs: 10, confirmedUs: 10 };
export const byDevice: FenceProof = { ...details, by: 'device', name: 'ipmi', action: 'off' };
export const byOperator: FenceProof = { ...details, by: 'operator', name: 'root', action: 'word' };
export const byWatchdog: FenceProof = { ...details, by: 'witness', name: 'witness', action: 'watchdog' };
export const byUnenforcedLease: FenceProof = { ...details, by: 'witness', name: 'witness', action: 'none' };
export const proven = (proof: FenceProof = byDevice): Change => ({ phase: 'confirmed', fencing: { proof } });

export const later = (us: number): Change => ({ state: { nowUs: nowUs + us } });
export const joining: Change = { stage: 'joining' };
export const leaving: Change = { stage: 'leaving' };
/** The wait for the peer has just begun, and lasts for 600 ms. */
export const justBooted: Change = { state: { waitingSinceUs: nowUs } };
export const awaitsCib: Change = { options: { awaitsCib: true, crm: undefined } };
export const inMaintenance: Change = { crm: { maintenance: { isClusterWide: true, nodes: [] } } };
export const dbIs = (is: NonNullable<GroupSituation['is']>, more: GroupSituation = {}): Change => ({
  groups: { db: { is, ...more } },
});

export const silent: Change = { peer: { presence: 'silent' } };
export const unheard: Change = { peer: { presence: 'never' } };
export const departed: Change = { peer: { presence: 'left' } };
export const notFresh: Change = { peer: { fresh: false } };
export const heartbeatPeer: Change = { peer: { product: 'heartbeat' } };
export const stalePeer: Change = { peer: { refusedUntilUs: nowUs + 1 } };
export const inherited: Change = { fencing: { inherited: knownContact } };
export const leftDbRunning: Change = { unmanagedAtPeer: ['db'] };
export const guardianDone: Change = {
  peer: { guardian: { generation: 50, incarnation: '', certain: true, holds: [], heardUs: 0, untilUs: 0 } },
};

export const noFencing: Change = { options: { fencing: undefined } };
export const noDevices: Change = { settings: { devices: [] } };
export const twoDevices: Change = {
  settings: { devices: [...fencing.devices, { name: 'pdu', type: 'apcmaster', timeoutMs: 7000 }] },
};
export const disabled: Change = { crm: { requiresFencing: false } };
export const delayed: Change = { settings: { fixedDelayMs: 2000 } };
export const storageDevice: Change = {
  settings: { devices: [{ name: 'scsi', type: 'fence_scsi', cutsOnlyStorage: true }] },
};
export const cutOffPeer: Change = { ...storageDevice, ...proven({ ...byDevice, name: 'scsi' }) };
export const ownDevice = (device: Partial<OwnDevice> = {}, more: Partial<UnfencingState> = {}): Change => {
  const scsi: OwnDevice = {
    type: 'fence_scsi',
    version: '1',
    kind: 'storage',
    isUnfenced: false,
    hasAccess: false,
    askedUs: 0,
    answeredUs: 0,
    ...device,
  };
  return {
    fencing: {
      unfencing: {
        devices: new Map([['scsi', scsi]]),
        nextRequestId: 1,
        wasFenced: false,
        contestedUntilUs: 0,
        ...more,
      },
    },
  };
};
/** Unchanged, both `sbd` daemons watch the disk `aa`, whose `msgwait` is 8 s. */
export const sbdDevice = (sbd: SbdState = {}): Change => ({
  settings: { devices: [{ name: 'sbd', type: 'external/sbd' }] },
  fencing: {
    sbd: {
      peer: '9 aa',
      own: {
        daemon: { kind: 'watching', pid: 7, disks: ['aa'] },
        headers: { sbd: [{ uuid: 'aa', watchdogSeconds: 2, msgwaitSeconds: 8 }] },
      },
      ...sbd,
    },
  },
});

export const withWitness: Change = { options: { witness: { id: 'w', keepsState: true } } };
export const witnessOnly: Change = { ...withWitness, settings: { devices: [], isWitnessOnly: true } };
export const leased = (view: Partial<LeaseView> = {}): Change => ({
  state: { lease: { isValid: true, hasVote: true, canCede: false, ability: 'none', peerAbility: 'none', ...view } },
});

export const ordered: Change = { fencing: { ordered: { who: 'root', action: 'off', requestId: 1, before: 0 } } };
export const confirming = (more: Partial<ManualConfirmation> = {}): Change => ({
  fencing: {
    confirmation: {
      requestId: 1,
      who: 'root',
      answers: undefined,
      limitUs: nowUs + 1,
      attemptsBeforeInsisting: undefined,
      ...more,
    },
  },
});
export const insisting: Change = confirming({ attemptsBeforeInsisting: 0 });
/** The first attempt has just begun, and times out in a microsecond. */
export const attempting = (device = 'ipmi'): Change => ({
  phase: 'attempting',
  fencing: {
    attempts: 1,
    attempt: { id: 1, requestId: 0, device, action: 'off', startedUs: nowUs, limitUs: nowUs + 1 },
  },
});
export const waiting = (attempts = 0, dueUs = nowUs + 1): Change => ({
  phase: 'waiting',
  fencing: { attempts, dueUs },
});
