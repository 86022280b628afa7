/** Builds a step of the lease machine directly, so that a test can ask one rule about one situation. */
import type { LeaseFacts } from '../../../../src/core/lease/events.ts';
import type { LeaseFlag, LeaseMessage } from '../../../../src/core/lease/message.ts';
import { emptyRecord } from '../../../../src/core/lease/record.ts';
import {
  createLease,
  type ExchangeState,
  type LeaseState,
  type LeaseStep,
  type Vote,
  type WitnessState,
} from '../../../../src/core/lease/state.ts';
import type { LeaseTerms } from '../../../../src/core/lease/terms.ts';

export interface Change {
  readonly state?: Partial<LeaseState>;
  readonly record?: { [Key in keyof LeaseState['record']]?: LeaseState['record'][Key] | undefined };
  readonly witness?: Partial<WitnessState>;
  readonly exchange?: Partial<ExchangeState>;
  readonly received?: Partial<LeaseMessage>;
  readonly facts?: Partial<LeaseFacts>;
}

export const nowUs = 100_000_000;
/** With these terms, a lease lasts 1.5 s and is renewed every 250 ms. */
export const terms: LeaseTerms = { witness: 'w', deadtimeMs: 1000, enforcement: { kind: 'watchdog', timeoutMs: 1000 } };
export const message: LeaseMessage = {
  witness: 'w',
  terms,
  serves: 0,
  ability: 'watchdog',
  flags: [],
  number: 1,
  replies: 0,
  sentUs: nowUs,
  echoUs: nowUs,
};

/** Unchanged, the node is bound to a witness with state, has lost its peer, and has neither a lease nor a vote. */
export function situation(...changes: readonly Change[]): LeaseStep {
  const state = { ...createLease(), nowUs };
  const received = { ...message, generation: 1, atUs: 0 };
  const facts: LeaseFacts = {
    self: 'node1',
    peer: 'node2',
    witness: { id: 'w', keepsState: true },
    deadtimeMs: 1000,
    peerIs: 'absent',
    peerGeneration: 1,
    isPeerLeaving: false,
    peerConfirmedOffBy: undefined,
    hasSeenPeer: true,
    hasWaitedForPeer: true,
    waitsForAll: true,
    isLeaving: false,
    isPeerUnresponsive: false,
    servesUnmanaged: false,
    service: { isIdle: true, mayWriteData: false, configuration: '', obstacle: undefined, placementInput: '' },
    devices: 'unfit',
    serves: 0,
    isCutOff: false,
  };
  state.record = {
    ...emptyRecord,
    bound: { witness: 'w', deadtimeMs: 1000, reliedOn: { watchdogMs: 1000, limitsAddresses: false } },
    peerTerms: terms,
  };
  state.disk.stored = state.record;
  state.witness.id = 'w';
  Object.assign(state.exchange, { terms, received });
  for (const change of changes) {
    Object.assign(state, change.state);
    Object.assign(state.record, change.record);
    Object.assign(state.witness, change.witness);
    Object.assign(state.exchange, change.exchange);
    Object.assign(received, change.received);
    Object.assign(facts, change.facts);
  }
  return { state, facts, effects: [] };
}

export const logged = ({ effects }: LeaseStep): string[] =>
  effects.flatMap((effect) => (effect.type === 'log' ? [effect.message.code] : []));

export const together: Change = { facts: { peerIs: 'up' }, exchange: { grantedUs: nowUs } };
export const leased: Change = { state: { untilUs: nowUs + 1 } };
export const stateless: Change = { facts: { witness: { id: 'w', keepsState: false } } };
export const unbound: Change = { record: { bound: undefined } };
export const ceded: Change = { record: { hasCeded: true } };
export const holdsCession: Change = { record: { holdsCession: true } };
export const confirmedOff: Change = { facts: { peerConfirmedOffBy: 'operator' } };
export const fenced: Change = { facts: { peerConfirmedOffBy: 'device' } };
export const unreachable: Change = {
  witness: { failures: 3, problem: { cause: { code: 'witness-no-answer', fields: {} }, sinceUs: 0 } },
};
export const weakened: Change = {
  state: { host: { kind: 'reported', lease: undefined, enforcement: { limitsAddresses: false } } },
};
export const unknownExemption: Change = {
  state: { host: { kind: 'ordered', lease: { untilUs: 0, limitsAddresses: false, exemptGroups: ['db'] } } },
};
export const source = (kind: 'agreed' | 'proposed'): Change => ({ record: { source: { kind, id: 'a' } } });
export const peerFlag = (flag: LeaseFlag): Change => ({ received: { flags: [flag] } });
export const vote = (changes: Partial<Vote> = {}): Change => ({
  witness: { vote: { sinceUs: 0, confirmedUs: 0, isContested: false, isLasting: true, ...changes } },
});
