/** Writes and reads single values of the keepalive field `pbintent`. */
import { expect, it } from 'vitest';
import { intentFields, readIntent } from '../../../../../src/core/node/fencing/intent-report.ts';
import { type IntentState, noStatement } from '../../../../../src/core/node/fencing/intent-state.ts';
import { type Change, nodeWith, nowUs } from '../node-changes.ts';
import { acts, actsLate, intents, type Statement, wants } from './intent-changes.ts';

const published = (ours: Statement): Partial<IntentState> => ({ published: { ...noStatement, version: 3, ...ours } });

it.each<[string, string[], Change]>([
  ['it has not heard the peer', [], {}],
  ['the peer runs an earlier release', [], intents({}, { ...published(acts), peer: undefined })],
  ['neither node has had an intent', [], intents()],
  ['only the peer has had one', ['0 none 0 0 50 4'], intents({ version: 4 })],
  ['it wants to fence', ['3 wants 2 0 50 0'], intents({}, published(wants(2)))],
  ['it acts', ['3 acts 0 0 50 0'], intents({}, published(acts))],
  ['its attempt may still take effect', ['3 none 0 1 50 0'], intents({}, published(actsLate))],
])('if %s, a node sends %j', (_when, values, change) => {
  expect(intentFields(nodeWith(change))).toEqual(values.map((value) => ({ name: 'pbintent', value })));
});

function afterStatus(fields: Record<string, string>, ...changes: Change[]): IntentState | undefined {
  const state = nodeWith({ state: { generation: 100 } }, ...changes);
  readIntent(state, { fields: Object.entries(fields).map(([name, value]) => ({ name, value })) });
  return state.fencing.intents;
}
const read = (pbintent: string, ...changes: Change[]): IntentState | undefined =>
  afterStatus({ pbcaps: 'groups,intent', pbintent }, ...changes);

it.each<[string, Statement]>([
  ['3 wants 2 0 100 4', { version: 3, ack: 4, ...wants(2) }],
  ['3 acts 0 0 100 4', { version: 3, ack: 4, ...acts }],
  ['3 none 0 1 100 4', { version: 3, ack: 4, ...actsLate }],
  ['3 none 0 0 100 4 more', { version: 3, ack: 4 }],
  ['3 acts 0 0 100', {}],
  ['', {}],
])('reads "%s"', (text, statement) => {
  expect(read(text)?.peer?.statement).toEqual({ ...noStatement, ...statement });
});

it('ignores an acknowledgement that was meant for its previous daemon', () => {
  expect(read('3 none 0 0 99 4')?.peer?.statement).toMatchObject({ version: 3, ack: 0 });
});

it.each<Record<string, string>>([{}, { pbcaps: 'groups' }])('keeps no statement of a peer that sends %j', (fields) => {
  expect(afterStatus(fields)).toBeUndefined();
  expect(afterStatus(fields, intents(acts))).toHaveProperty('peer', undefined);
});

it('remembers an attempt that it cancelled before it first heard the peer', () => {
  const cancelled = { device: 'ipmi', untilUs: nowUs + 7, isReported: false };
  expect(read('', { fencing: { cancelled } })?.actsLateUntilUs).toBe(nowUs + 7);
  expect(read('')?.actsLateUntilUs).toBe(0);
});

const newDaemon: Change = { peer: { generation: 51 } };

it.each<[boolean, string, string, Change]>([
  [false, 'an older version', '2 none 0 0 100 5', {}],
  [false, 'an older acknowledgement', '3 none 0 0 100 3', {}],
  [false, 'the same numbers', '3 none 0 0 100 4', {}],
  [true, 'a newer acknowledgement', '3 none 0 0 100 5', {}],
  [true, 'a newer version', '4 none 0 0 100 4', {}],
  [true, 'the first version of a new daemon', '1 none 0 0 100 0', newDaemon],
  [true, 'the first version of another machine', '1 none 0 0 100 0', { peer: { uuid: 'other' } }],
])('a statement replaces the last one (%s) if it has %s', (replaces, _what, text, change) => {
  const peer = read(text, intents({ version: 3, ack: 4, ...acts }), change)?.peer;
  expect(peer?.statement.intent.kind).toBe(replaces ? 'none' : 'acts');
});

it.each<[boolean, string, Change[]]>([
  [true, 'ended during an attempt', [intents(acts), newDaemon]],
  [true, 'ended soon after an attempt', [intents(actsLate), newDaemon]],
  [false, 'ended before it acted', [intents(wants()), newDaemon]],
  [false, 'still runs', [intents(acts)]],
  [false, 'is the first that it hears', []],
])("a node counts 30 s itself (%s) if the peer's daemon %s", (counts, _what, changes) => {
  expect(read('1 none 0 0 100 0', ...changes)?.peerActsLateUntilUs).toBe(counts ? nowUs + 30_000_000 : 0);
});
