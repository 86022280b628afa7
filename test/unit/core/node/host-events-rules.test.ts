/** What a daemon concludes at boot and from the events of its own side, one situation at a time. */
import { expect, it } from 'vitest';
import { groupKey } from '../../../../src/core/base/types.ts';
import { emptyRecord } from '../../../../src/core/lease/record.ts';
import type { HostHello, InventoryEntry } from '../../../../src/core/node/agents.ts';
import { changeAttribute } from '../../../../src/core/node/attributes/attributes.ts';
import type { Predecessor } from '../../../../src/core/node/fencing/predecessor-state.ts';
import {
  boot,
  fencedAlive,
  fencedFromStorage,
  guardianActed,
  leaseChanged,
  operationResult,
  rejoined,
  sbdEndedUnannounced,
  settlePaused,
} from '../../../../src/core/node/host-events.ts';
import { managerOf } from '../../../../src/core/node/managers.ts';
import type { NodeState } from '../../../../src/core/node/state.ts';
import { type NodeSituation, situation } from './groups/situation.ts';
import { LoneNode, nodeOptions, resourceOf } from './lone-node.ts';
import {
  after,
  awaitsCib,
  type Boot,
  bootEvent,
  byDevice,
  byOperator,
  type Change,
  crashed,
  dbIs,
  delayed,
  effectsOf,
  joining,
  knownContact,
  leased,
  leaving,
  logged,
  nodeWith,
  nowUs,
  restarted,
  unheard,
} from './node-changes.ts';

const booted = (event: Partial<Boot>, hello: Partial<HostHello> = {}, ...changes: Change[]) =>
  after((state) => boot(state, bootEvent(event, hello)), joining, unheard, ...changes);
const entry = (more: Partial<InventoryEntry> = {}): InventoryEntry => ({
  group: groupKey('db'),
  index: 0,
  resource: resourceOf('db'),
  state: 'running',
  ...more,
});
const listing = (more: Partial<InventoryEntry> = {}) => ({ inventory: [entry(more)] });
const unguarded = { lastBeatUs: 0 };
const unmanagedDb = dbIs('stopped', { isUnmanaged: true });
const failedBefore = { stickyStopFailures: ['db'] };
const heldByAdministrator = { unmanaged: [{ group: 'db', who: 'root', at: '' }] };
const fateOf = ({ groups: [db] }: NodeState) => (db?.probe === undefined ? db?.ownership : 'probed');

it.each<[string, string, Partial<Boot>, Partial<HostHello>, Change]>([
  ['running', 'it was guarded', {}, listing(), {}],
  ['probed', 'the lease has ended', {}, listing(), leased({ isValid: false })],
  ['probed', 'it is unmanaged', {}, listing(), unmanagedDb],
  ['running', 'an administrator is working on it', heldByAdministrator, listing(), unmanagedDb],
  ['stopFailed', 'it is unmanaged with a stored failed stop', failedBefore, listing({ state: 'unknown' }), unmanagedDb],
  [
    'stopFailed',
    'it is unmanaged and listed with a failed stop',
    {},
    listing({ state: 'stop-failed', wasRunning: true }),
    unmanagedDb,
  ],
  ['stopFailed', 'the inventory is lost after a failed stop', failedBefore, { inventoryLost: true }, unmanagedDb],
  ['probed', 'the guardian has acted without it', {}, { guardianActed: true }, {}],
  [
    'stopped',
    'it is unmanaged and another group uses its name',
    {},
    listing({ group: groupKey('web'), resource: { ...resourceOf('db'), kind: 'call' } }),
    unmanagedDb,
  ],
  [
    'unknown',
    'it is no longer configured',
    {},
    { ...listing(), ...unguarded },
    dbIs('stopped', { set: { wanted: undefined } }),
  ],
  [
    'probed',
    'it outlived its agent host and there is no CIB',
    {},
    listing({ state: 'unknown', wasRunning: true }),
    awaitsCib,
  ],
  [
    'unknown',
    'it did so unguarded',
    {},
    { ...listing({ state: 'unknown', wasRunning: true }), ...unguarded },
    awaitsCib,
  ],
  ['unknown', 'its operation was interrupted and there is no CIB', {}, listing({ state: 'unknown' }), awaitsCib],
])('at boot, a group is %s if %s', (fate, _, event, hello, change) =>
  expect(fateOf(booted(event, hello, change))).toBe(fate),
);

it('probes a renamed resource like an added one, unless its operation was interrupted', () => {
  const renamed = (from: string, entryState: InventoryEntry['state']) => {
    const state = nodeWith(joining, unheard);
    const db = state.groups[0]!;
    const resource = { ...resourceOf('db'), kind: 'call' } as const;
    db.configuration = { ...db.configuration, resources: [resource] };
    db.wanted = db.configuration;
    boot(
      state,
      bootEvent({}, listing({ group: groupKey(from), resource: { ...resource, written: from }, state: entryState })),
    );
    return [fateOf(state), db.isNew];
  };
  expect(renamed('former', 'running')).toEqual(['probed', false]);
  expect(renamed('former', 'unknown')).toEqual(['unknown', undefined]);
  expect(booted({}).groups[0]?.isNew).toBeUndefined();
});

it('marks an adopted group for retries only if it is an incomplete line of haresources', () => {
  const adopted = (mode: NodeSituation, missing?: string) => {
    const [state, db] = situation({ db: {} }, { ...mode, stage: 'joining', set: { nowUs } });
    if (missing) db.wanted = { ...db.configuration, resources: [resourceOf('db'), resourceOf(missing)] };
    boot(state, bootEvent({}, listing()));
    return [db.ownership, db.adoptedPart];
  };
  expect(adopted({ crm: 'none' }, 'web')).toEqual(['running', {}]);
  expect(adopted({ crm: 'none' })).toEqual(['running', undefined]);
  expect(adopted({}, 'web')).toEqual(['running', undefined]);
});

it('does not report an interrupted operation as a resource that was left running', () => {
  expect(logged(booted({}, { ...listing({ state: 'unknown' }), ...unguarded }))).not.toContain(
    'warning found-left-running',
  );
});

it('restores the standby and the generation of the peer, and adds no field that was not stored', () => {
  expect(booted({ standby: true, storedPeerGeneration: 49 })).toMatchObject({
    persisted: { standby: true },
    fencing: { storedPeerGeneration: 49 },
  });
  expect(booted({})).not.toHaveProperty('lease');
  expect(booted({}).fencing).not.toHaveProperty('storedPeerGeneration');
});

it('keeps the attributes over a stop only if a resource was left running', () => {
  const score = (hello: Partial<HostHello>) =>
    booted({ attributes: [{ name: 'score', value: '5' }] }, hello).attributes.own.get('score');
  expect([score(listing({ isLeftRunning: true })), score(listing())]).toEqual(['5', undefined]);
});

const olderProof = { ...byDevice, confirmedUs: restarted.beganUs - 1 };

it.each<[string, boolean, Partial<Boot>, Partial<HostHello>, Change]>([
  ['of a crashed daemon', true, { predecessor: crashed }, {}, {}],
  ['from before the previous daemon', false, { fencedPeer: olderProof }, {}, {}],
  ['that release 1.0.0 has kept', true, { fencedPeer: olderProof, peerContact: knownContact }, {}, {}],
  ['after a prompt restart', true, {}, unguarded, {}],
  ['of a device after the end of the lease', false, {}, {}, leased({ isValid: false })],
  ['of an administrator after the end of the lease', true, { fencedPeer: byOperator }, {}, leased({ isValid: false })],
])('adopts a proof %s: %s', (_, isAdopted, event, hello, change) => {
  const state = booted(
    { predecessor: restarted, fencedPeer: byDevice, storedPeerGeneration: 50, ...event },
    hello,
    change,
  );
  expect(state.fencing.proof !== undefined).toEqual(isAdopted);
});

it('adopts an older proof in the journal of an earlier release', () => {
  expect(booted({ predecessor: crashed, fencedPeer: olderProof }).fencing.proof).toEqual(olderProof);
});

it('adopts the shutdown of the peer only after a guarded gap or a prompt restart', () => {
  const presence = (predecessor: Predecessor, hello = {}) =>
    booted({ predecessor, departure: { writerUs: 10, generation: 50, atUs: 20 } }, hello).peer.presence;
  expect([presence(crashed), presence(restarted, unguarded), presence(crashed, unguarded)]).toEqual([
    'left',
    'left',
    'never',
  ]);
});

it('continues a first start only with a guarded probe that is undecided', () => {
  const isFirst = (hello: Partial<HostHello>) => booted({ peerNeverHeard: true }, hello).firstStart;
  const undecided = listing({ found: true });
  expect([isFirst(undecided), isFirst(listing()), isFirst({ ...undecided, ...unguarded })]).toEqual([
    true,
    false,
    false,
  ]);
});

const done = { id: 7, outcome: 'done', startedUs: 0, finishedUs: 0 } as const;

it('tells the manager of a finished start, and not as a probe', () => {
  const inFlight = {
    id: 7,
    action: 'start',
    group: groupKey('db'),
    index: 0,
    resource: resourceOf('db'),
    timeoutMs: 1000,
  } as const;
  const state = nodeWith(dbIs('starting', { set: { inFlight } }));
  const calls: string[] = [];
  operationResult(state, done, {
    ...managerOf(state),
    probed: () => calls.push('probed'),
    operationFinished: () => calls.push('finished'),
  });
  expect(calls).toEqual(['finished']);
});

it('passes on the results of a notification and of the probe of an added service', () => {
  const state = nodeWith(dbIs('running', { set: { addedServices: { phase: 'asked', operation: 7, ids: ['a'] } } }));
  state.crm?.calls.set('db', { operation: 8, signature: '' });
  for (const id of [7, 8]) operationResult(state, { ...done, id }, managerOf(state));
  expect([state.groups[0]?.addedServices?.phase, state.crm?.calls.get('db')]).toEqual(['due', undefined]);
});

it('rejoins without waiting for a group that is probed', () => {
  expect(after(settlePaused, { state: { rejoinDue: true } }, dbIs('found', { found: {} })).effects).toEqual([
    { type: 'rejoin' },
  ]);
});

it('still owes the rejoin for a stall that came during a renewal', () => {
  expect(
    after((state) => rejoined(state, 101), { stage: 'paused', state: { renewing: true, rejoinDue: true } }),
  ).toMatchObject({ generation: 101, renewing: false, rejoinDue: true });
});

it('ignores the end of the lease after it has left', () => {
  const view = nodeWith(leased({ isValid: false })).lease!;
  const releases = (change: Change) =>
    after((state) => leaseChanged(state, { type: 'lease', nowUs, view }), change).rejoinDue;
  expect([releases({}), releases({ stage: 'left' })]).toEqual([true, false]);
});

it("asks for the live peer's power once a fallback is near or active, to find a wrong outlet", () => {
  const asks = (fallback: NonNullable<NodeState['fallback']>, change: Change = {}) => {
    const state = after((node) => leaseChanged(node, { type: 'lease', nowUs, fallback }), delayed, change);
    return effectsOf(state, 'probeFenceDevice').some(({ power }) => power);
  };
  expect([asks('pending'), asks('active'), asks('changing')]).toEqual([true, true, false]);
  expect(asks('active', { state: { fallback: 'active' } })).toBe(false);
});

it('probes the devices once when a fallback is near, since they may have failed with the witness', () => {
  const probes = (fallback: NonNullable<NodeState['fallback']>, change: Change = {}) => {
    const state = after((node) => leaseChanged(node, { type: 'lease', nowUs, fallback }), change);
    return effectsOf(state, 'probeFenceDevice').filter(({ power }) => !power).length;
  };
  expect([probes('pending'), probes('changing'), probes('active')]).toEqual([1, 0, 0]);
  expect(probes('pending', { state: { fallback: 'pending' } })).toBe(0);
});

it('releases its resources for a false fencing or an ended sbd daemon only while it is in the cluster', () => {
  for (const rule of [fencedAlive, sbdEndedUnannounced])
    expect([{}, joining, leaving].map((stage) => after(rule, stage).rejoinDue)).toEqual([true, true, false]);
});

it('blames no device if it was fenced without a lease', () => {
  expect(logged(after(fencedAlive, leased({ isValid: false })))).toEqual(['critical lease-ended']);
});

it('withdraws its request to be fenced when it is cut off from the storage, but not one that is still delayed', () => {
  const fenced = (delayMs: number) => {
    const state = nodeWith();
    changeAttribute(state, { name: 'terminate', value: 'true', delayMs });
    fencedFromStorage(state);
    return state.attributes;
  };
  expect(fenced(0).own.has('terminate')).toBe(false);
  expect(fenced(1000).pending.has('terminate')).toBe(true);
});

it('keeps an unmanaged resource after a stall unless the guardian stops it', () => {
  const fate = (group: string) =>
    fateOf(
      after(
        (state) => guardianActed(state, [entry({ group: groupKey(group) })]),
        dbIs('running', { isUnmanaged: true }),
      ),
    );
  expect([fate('web'), fate('db')]).toEqual(['probed', 'unknown']);
});

it('does not release an address again when a stall is reported twice', () => {
  const state = nodeWith({ stage: 'paused', state: { rejoinDue: true } }, dbIs('stopping', { resource: '10.0.0.1' }));
  guardianActed(state, []);
  expect(effectsOf(state, 'releaseAddresses')).toEqual([]);
});

it('boots without a valid lease if it is bound to a witness', () => {
  expect(booted({ leaseRecord: { ...emptyRecord, bound: { witness: 'w', deadtimeMs: 300 } } }).lease?.isValid).toBe(
    false,
  );
});

it('does not release an address that it is probing', () => {
  expect(effectsOf(booted({}, {}, dbIs('stopped', { resource: '10.0.0.1' })), 'releaseAddresses')).toEqual([]);
});

it('adopts a proof after a crash only within the deadtime', () => {
  const proof = (gapUs: number) =>
    booted({ predecessor: crashed, fencedPeer: byDevice }, { lastBeatUs: nowUs - gapUs }).fencing.proof;
  expect([proof(300_000), proof(300_001)]).toEqual([byDevice, undefined]);
});

it('adopts a guarded resource before there is a CIB', () => {
  expect(fateOf(booted({}, listing(), awaitsCib))).toBe('running');
});

it('probes an unmanaged resource that the guardian has spared, or whose inventory is lost', () => {
  expect(fateOf(booted({}, { ...listing({ isLeftRunning: true }), guardianActed: true }, unmanagedDb))).toBe('probed');
  expect(fateOf(booted({}, { inventoryLost: true }, unmanagedDb))).toBe('probed');
});

it('tells the manager of a probe, but not of a result that nothing awaits', () => {
  const state = booted({});
  const calls: string[] = [];
  const manager = {
    ...managerOf(state),
    probed: () => calls.push('probed'),
    operationFinished: () => calls.push('finished'),
  };
  for (const id of [...state.probes.keys(), 99]) operationResult(state, { ...done, id }, manager);
  expect(calls).toEqual(['probed']);
});

it('passes on the result of a reload of parameters', () => {
  const reloading = dbIs('running', { set: { newParameters: { operation: 7, resources: [resourceOf('db')] } } });
  expect(logged(after((state) => operationResult(state, done, managerOf(state)), reloading))).toEqual([
    'notice parameters-taken-in',
  ]);
});

it('passes on the result of a monitor, so that the next one follows', () => {
  const node = LoneNode.settled({ monitoring: { ...nodeOptions('node1').monitoring, intervalMs: 100 } });
  node.answer = () => 'running';
  expect(node.pass(300).forget().pass(200).operations).toContain('status vip#0');
});
