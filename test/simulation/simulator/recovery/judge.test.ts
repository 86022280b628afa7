/** Each exception of the judge ends as soon as its reason does, so that it cannot excuse a needless wait. */
import { expect, it } from 'vitest';
import {
  expectationOf,
  type NodeFacts,
  type RecoveryException,
  type WorldFacts,
} from '../../../support/recovery-judge.ts';
import { nameOf, simulatedCases } from './cases.ts';
import { runCase } from './run-case.ts';

type Facts = Partial<Omit<WorldFacts, 'nodes'>> & {
  readonly own?: Partial<NodeFacts>;
  readonly peer?: Partial<NodeFacts>;
};

const healthy: NodeFacts = {
  hasPower: true,
  isRunning: true,
  startedOnFullDisk: false,
  isInStandby: false,
  hasFailedStop: false,
  hasFailedStart: false,
  reachesFenceDevice: true,
  reachesWitness: true,
  startedAlone: false,
  knowsPeerIsOff: false,
  hasCededVote: false,
  wasOutlived: false,
};

/** Unless the facts say otherwise, the pair is in crm mode with etcd, and the peer hangs. */
const worldOf = (facts: Facts, change: Facts = {}): WorldFacts => ({
  mode: 'crm',
  protection: 'etcd',
  isInMaintenance: false,
  linksWork: true,
  ...facts,
  ...change,
  nodes: [
    { ...healthy, ...facts.own, ...change.own },
    { ...healthy, isRunning: false, ...facts.peer, ...change.peer },
  ],
});

const peerReturns: Facts = { peer: { isRunning: true } };
/** The peer cannot serve in its place, so the verdict is about this node. */
const contact: Facts = { peer: { isRunning: true, isInStandby: true } };
const peerIsOff: Facts = { own: { knowsPeerIsOff: true } };
const device: Facts = { protection: 'device' };

it.each<[RecoveryException, Facts, Facts[]]>([
  [
    'standby',
    { own: { isInStandby: true } },
    [peerReturns, { own: { isInStandby: false }, peer: { isInStandby: true } }],
  ],
  ['maintenance', { isInMaintenance: true }, [{ isInMaintenance: false }]],
  ['failed-stop', { peer: { hasFailedStop: true } }, [device, { protection: 'device-and-witness' }]],
  ['failed-start', { own: { hasFailedStart: true } }, [peerReturns, { mode: 'haresources' }]],
  [
    'peer-may-run',
    { ...device, own: { reachesFenceDevice: false } },
    [contact, peerIsOff, { protection: 'none' }, { protection: 'device-and-witness' }],
  ],
  ['peer-may-run', { own: { reachesWitness: false } }, [contact, peerIsOff, device, { own: { hasCededVote: true } }]],
  [
    'peer-may-run',
    { peer: { hasCededVote: true } },
    [contact, peerIsOff, device, { ...peerReturns, linksWork: false }],
  ],
  [
    'peer-may-run',
    { peer: { ranUnmanaged: true } },
    [contact, device, { own: { ranUnmanaged: true }, peer: { ranUnmanaged: false } }],
  ],
  [
    'peer-may-be-newer',
    { ...device, own: { startedAlone: true } },
    [contact, peerIsOff, { peer: { hasPower: false } }],
  ],
  [
    'peer-may-be-newer',
    { protection: 'qnetd', own: { startedAlone: true } },
    [contact, peerIsOff, { protection: 'etcd' }],
  ],
  ['peer-may-run', { protection: 'device-and-witness', own: { reachesWitness: false } }, [{ hasFallenBack: true }]],
  ['peer-may-be-newer', { own: { wasOutlived: true } }, [contact, peerIsOff, { protection: 'none' }]],
])('%s excuses a wait with %j, and not in the neighbouring cases', (exception, facts, changes) => {
  expect(expectationOf(worldOf(facts))).toEqual({ kind: 'may-wait', exception, node: 0 });
  for (const change of changes)
    expect(expectationOf(worldOf(facts, change)).kind, JSON.stringify(change)).toBe('must-serve');
});

// A mutant makes each of these pairs wait. An excused wait would pass here, so only the judge can catch the mutant.
it.each([
  'peer-stopped@passive service-restart@active haresources device accident-first node1 addresses',
  'witness-away@both power-cut@passive haresources etcd accident-first node1 addresses',
  'witness-away@both power-cut@active haresources device-and-witness accident-first node1 addresses',
])(
  'finds no needless wait in %s',
  (name) => {
    const cases = simulatedCases(Number.POSITIVE_INFINITY).filter((each) => nameOf(each) === name);
    expect(cases.map((each) => runCase(each).failure)).toEqual([undefined]);
  },
  120_000,
);
