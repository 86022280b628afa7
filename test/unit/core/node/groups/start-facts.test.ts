/** The facts that the gate gets about a group's relations to other groups. */
import { expect, it } from 'vitest';
import { startFactsFor } from '../../../../../src/core/node/groups/start-facts.ts';
import { resourceOf } from '../lone-node.ts';
import { situation } from './situation.ts';

it('a group awaits its resources if it is removed or pending', () => {
  const awaits = [{}, { wanted: undefined }, { isPending: true, leftOut: ['db'] }].map(
    (set) => startFactsFor(...situation({ db: { set } })).awaitsResources,
  );
  expect(awaits).toEqual([false, true, true]);
});

it('a group awaits a resource that a reload adds, but not one that it has', () => {
  const [state, db] = situation({ db: {} }, { crm: 'none' });
  db.wanted = { ...db.configuration, resources: [resourceOf('db')] };
  expect(startFactsFor(state, db).awaitsResources).toBe(false);
  db.wanted = { ...db.configuration, resources: [resourceOf('db'), resourceOf('web')] };
  expect(startFactsFor(state, db).awaitsResources).toBe(true);
});

it('a group awaits the stop of a renamed resource whose agent still uses its name', () => {
  const [state, db] = situation({ db: {}, renamed: { is: 'running' } });
  for (const group of state.groups.slice(1))
    group.configuration = { ...group.configuration, resources: [{ ...resourceOf('db'), kind: 'call' }] };
  expect(startFactsFor(state, db).awaitsResources).toBe(true);
});

it.each([
  ['heartbeat', 'db', false],
  ['heartbeat', 'web', true],
  ['pairbeat', 'db', true],
] as const)('while a %s peer is handed %s, this node may act on db: %s', (product, key, expected) => {
  const [state, db] = situation({ db: {} }, { crm: 'none', peer: { product } });
  state.handoverPhase = { ...state.handoverPhase, value: 'handing' };
  state.handover = { reason: 'standby', scope: 'all', keys: [key], requestId: undefined, startedUs: 0, moving: true };
  expect(startFactsFor(state, db).group.mayAct).toBe(expected);
});
