/** What the pair demands for a takeover, one situation at a time. */
import { expect, it } from 'vitest';
import { distrustedDevices } from '../../../../../src/core/node/fencing/devices.ts';
import { healthOf, type PairRule } from '../../../../../src/core/node/fencing/fencing-state.ts';
import {
  adoptRule,
  fencingFields,
  keepRule,
  liftRuleIfDisabled,
  ownFencingReport,
  readFencingRule,
  recordRule,
} from '../../../../../src/core/node/fencing/pair-rule.ts';
import { messageOf } from '../../../../../src/core/transport/codec/message.ts';
import {
  after,
  asking,
  type Change,
  departed,
  disabled,
  heartbeatPeer,
  later,
  nodeWith,
  noFencing,
  notFresh,
  nowUs,
  silent,
  unheard,
  withWitness,
  witnessOnly,
} from '../node-changes.ts';

const silence = { kind: 'silence' } as const;
const proof = { kind: 'proof' } as const;
const enforced = { kind: 'proof', needsEnforcement: true } as const;
const was = (pairRule: PairRule): Change => ({ fencing: { pairRule } });
const read = (fields: Record<string, string>, ...changes: Change[]) =>
  after((state) => readFencingRule(state, messageOf('status', fields)), ...changes).fencing;
const works = { pbprot: 'proof works 2 ipmi' };
const unfenced = { pbprot: 'silence' };
const fenceLines: Change = { state: { exchange: { ...nodeWith().exchange, theirs: ['stonith_host * null'] } } };

it('reports no device while fencing is disabled', () => {
  const report = asking(ownFencingReport, disabled);
  expect([report().ability, report(withWitness).ability]).toEqual(['unconfigured', 'none']);
});

it('announces its rule, and a generation that has survived its fencing', () => {
  const values = asking((state) => fencingFields(state).map(({ value }) => value));
  expect(values(noFencing)).toEqual(['silence']);
  expect(values({ fencing: { survivedGeneration: 255 } })).toEqual(['proof unasked - ipmi', 'ff']);
});

it('decodes the report of the peer, and keeps its time when it is repeated', () => {
  expect(read(unfenced).peerReport?.ability).toBe('unconfigured');
  expect(read({ pbprot: 'proof other -' }).peerReport).toEqual({ ability: 'untold' });
  expect(read(works, { fencing: read(works) }, later(5)).peerReport).toMatchObject({ repliedUs: nowUs - 2_000_000 });
});

it.each<[string, PairRule, Record<string, string>, Change[]]>([
  ['only this node has a device', proof, unfenced, []],
  ['only the peer has a device', proof, works, [noFencing]],
  ['only the peer has a witness', proof, { pbprot: 'proof none -' }, [noFencing]],
  ['both have only a witness', proof, { pbprot: 'proof none -' }, [witnessOnly]],
  ['fencing is disabled despite a device of the peer', silence, works, [disabled]],
  ['only the ha.cf of the peer shows a device', proof, {}, [noFencing, fenceLines]],
  ['the report of the peer contradicts its ha.cf', silence, unfenced, [noFencing, fenceLines]],
  ['fencing is disabled despite that ha.cf', silence, {}, [disabled, fenceLines]],
  ['a report without fencing may be old', proof, unfenced, [noFencing, was(proof), notFresh]],
  ['a Heartbeat 3 peer has no fencing', silence, {}, [noFencing, was(proof), notFresh, heartbeatPeer]],
  ['this node has a witness and a device', enforced, unfenced, [withWitness]],
  ['this node has a witness and the peer a device', enforced, works, [witnessOnly]],
  ['the removal of the device is current', proof, unfenced, [witnessOnly, was(enforced)]],
  ['the removal of the device may be old', enforced, unfenced, [witnessOnly, was(enforced), notFresh]],
  ['an old report follows a rule without enforcement', proof, unfenced, [witnessOnly, was(proof), notFresh]],
])('if %s, the rule is %j', (_, rule, fields, changes) => expect(read(fields, ...changes).pairRule).toEqual(rule));

it('disables a device only if the very generation that it fenced has survived', () => {
  const health = (pbalive: string) =>
    healthOf(read({ pbalive }, { fencing: { lastFenced: { device: 'ipmi', generation: 255 } } }), 'ipmi').state;
  expect([health('ff'), health('fe')]).toEqual(['lied', 'unknown']);
});

it('keeps the former rule over a reload, unless the peer has shut down', () => {
  const kept = (...changes: Change[]) => after(keepRule, silent, ...changes).fencing.pairRule;
  expect([kept(), kept(witnessOnly)]).toEqual([proof, proof]);
  expect([kept(withWitness), kept(was(enforced))]).toEqual([enforced, enforced]);
  expect([kept(departed, was(proof)), kept(noFencing)]).toEqual([silence, silence]);
});

it('keeps waiting for an unheard peer over a reload', () => {
  const waits = (...changes: Change[]) => after(keepRule, ...changes).fencing.waitsOn;
  expect([waits(unheard), waits(silent), waits(unheard, { settings: { waitForAll: false } })]).toEqual([
    true,
    false,
    false,
  ]);
});

it.each<[string, PairRule, Change | undefined, Change[]]>([
  ['fencing stays enabled', proof, {}, []],
  ['fencing stays disabled', proof, disabled, [disabled]],
  ['fencing is disabled and the devices are removed', silence, {}, [disabled, noFencing]],
  ['a daemon starts with disabled devices', silence, undefined, [disabled]],
  ['no device explains the stored rule', proof, undefined, [disabled, noFencing]],
  ['fencing is disabled and a witness is removed', proof, withWitness, [disabled]],
  ['the stored rule shows a witness', proof, undefined, [disabled, was(enforced)]],
])('if %s, a demand for a proof becomes %j', (_, rule, before, changes) => {
  const state = nodeWith(was(proof), ...changes);
  liftRuleIfDisabled(state, before && nodeWith(before).options);
  expect(state.fencing.pairRule).toEqual(rule);
});

it('stores the demand for enforcement only if there is one', () => {
  const stored = (rule: PairRule) => JSON.parse(after(recordRule, was(rule)).fencing.ruleRecorded);
  expect(stored(proof)).toEqual({ needsProof: true, liars: [] });
  expect(stored(enforced)).toEqual({ needsProof: true, liars: [], needsEnforcement: true });
});

it('restores the rule, and disables only devices that still exist', () => {
  const state = nodeWith();
  adoptRule(state, { needsProof: true, needsEnforcement: true, liars: ['ipmi', 'removed'] });
  expect([state.fencing.pairRule, distrustedDevices(state)]).toEqual([enforced, ['ipmi']]);
});
