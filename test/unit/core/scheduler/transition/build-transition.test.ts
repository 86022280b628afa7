import { expect, test } from 'vitest';
import type { Clone } from '../../../../../src/core/scheduler/model.ts';
import { actionEntries } from '../../../../../src/core/scheduler/report/action-entries.ts';
import { transitionEntries } from '../../../../../src/core/scheduler/report/transition-entries.ts';
import { buildTransition } from '../../../../../src/core/scheduler/transition/build-transition.ts';
import { Scene, type Situation } from '../situation.ts';

/** Returns the transition summary without reasons: `stop b one, start b one`. */
function actions({ facts: cluster, placement }: Situation): string {
  return actionEntries(buildTransition(cluster, placement))
    .map(({ action, resource, instance, node, from, to, blocked }) =>
      [action, instance ?? resource ?? node, ...new Set([from, to].filter(Boolean)), blocked ? 'blocked' : '']
        .filter(Boolean)
        .join(' '),
    )
    .join(', ');
}

function steps({ facts: cluster, placement }: Situation): string[] {
  return transitionEntries(buildTransition(cluster, placement)).map((entry) =>
    'pseudo' in entry
      ? entry.pseudo
      : [entry.op, entry.instance ?? entry.resource, entry.node].filter(Boolean).join(' '),
  );
}

test('a failed resource restarts, and so do its dependents', () => {
  const scene = new Scene('one', 'two');
  const a = scene.primitive({ id: 'a', runs: 'one*', assignment: 'one' });
  const b = scene.primitive({ id: 'b', runs: 'one', assignment: 'one' });
  scene.order('o', a, b);
  expect(actions(scene.end())).toBe('recover a one, restart b one');
  expect(steps(scene.end())).toEqual(['stop b one', 'stop a one', 'start a one', 'start b one']);
});

test('the failure of a dependent does not affect the resource that it is ordered after', () => {
  const scene = new Scene('one', 'two');
  const a = scene.primitive({ id: 'a', runs: 'one', assignment: 'one' });
  const b = scene.primitive({ id: 'b', runs: 'one*', assignment: 'one' });
  scene.order('o', a, b);
  expect(actions(scene.end())).toBe('recover b one');
});

test('a resource stops, or does not start, without the resource that it is ordered after', () => {
  for (const [runs, expected] of [
    ['one', 'stop b one'],
    ['', 'start b one blocked'],
  ] as const) {
    const scene = new Scene('one', 'two');
    const a = scene.primitive({ id: 'a' });
    const b = scene.primitive({ id: 'b', runs, assignment: 'one' });
    scene.order('o', a, b);
    expect(actions(scene.end())).toBe(expected);
  }
});

test('an order for one direction, or an optional one, moves nothing that runs', () => {
  for (const more of [{ symmetrical: false }, { kind: 'optional' as const }]) {
    const scene = new Scene('one', 'two');
    const a = scene.primitive({ id: 'a', runs: 'one*', assignment: 'one' });
    const b = scene.primitive({ id: 'b', runs: 'one', assignment: 'one' });
    scene.order('o', a, b, more);
    expect(actions(scene.end())).toBe('recover a one');
  }
});

test('a group restarts from the failed member onwards', () => {
  const scene = new Scene('one', 'two');
  scene.group(
    'g',
    { id: 'a', runs: 'one', assignment: 'one' },
    { id: 'b', runs: 'one*', assignment: 'one' },
    { id: 'c', runs: 'one', assignment: 'one' },
  );
  expect(actions(scene.end())).toBe('recover b one, restart c one');
  expect(steps(scene.end())).toEqual([
    'g_stop_0',
    'stop c one',
    'stop b one',
    'g_stopped_0',
    'g_start_0',
    'start b one',
    'start c one',
    'g_running_0',
  ]);
});

test('a member that cannot be stopped blocks the stops of the earlier members', () => {
  const scene = new Scene('one', 'two');
  const unmanaged = { unmanaged: { rule: 'unmanaged' } };
  scene.group(
    'g',
    { id: 'a', runs: 'one' },
    { id: 'b', runs: 'one', assignment: 'one', options: unmanaged },
    { id: 'c', runs: 'one', assignment: 'one' },
  );
  expect(actions(scene.end())).toBe('stop a one blocked, stop c one');
});

test('a clone affects a primitive only through the instance on its node, and another clone as a whole', () => {
  for (const [interleave, expected] of [
    [false, 'recover p:1 two, restart q:0 one, restart q:1 two'],
    [true, 'recover p:1 two, restart q:1 two'],
  ] as const) {
    const scene = new Scene('one', 'two');
    const p = scene.clone(
      'ps',
      {},
      { id: 'p:0', runs: 'one', assignment: 'one' },
      { id: 'p:1', runs: 'two*', assignment: 'two' },
    );
    const q = scene.clone(
      'qs',
      { interleave },
      { id: 'q:0', runs: 'one', assignment: 'one' },
      { id: 'q:1', runs: 'two', assignment: 'two' },
    );
    const r = scene.primitive({ id: 'r', runs: 'one', assignment: 'one' });
    scene.order('o', p, q);
    scene.order('o2', p, r);
    expect(actions(scene.end())).toBe(expected);
  }
});

test('the promoted role moves by a demotion and a promotion', () => {
  const scene = new Scene('one', 'two');
  const promotable: Partial<Clone> = { promotable: true };
  const p = scene.clone(
    'ps',
    promotable,
    { id: 'p:0', runs: 'one', assignment: 'one+' },
    { id: 'p:1', runs: 'two+', assignment: 'two' },
  );
  const r = scene.primitive({ id: 'r', runs: 'two', assignment: 'one' });
  scene.order('o', p, r, { firstAction: 'promote' });
  expect(actions(scene.end())).toBe('promote p:0 one, demote p:1 two, move r two one');
  expect(steps(scene.end())).toEqual([
    'stop r two',
    'ps_demote_0',
    'demote p:1 two',
    'ps_demoted_0',
    'ps_promote_0',
    'promote p:0 one',
    'ps_promoted_0',
    'start r one',
  ]);
});

test('the resources of a lost node start after it is fenced', () => {
  const scene = new Scene('one', { name: 'two', online: false, unclean: true, fence: { rule: 'lost' } });
  scene.primitive({ id: 'a', runs: 'two', assignment: 'one' });
  expect(actions(scene.end())).toBe('fence two, move a two one');
  expect(steps(scene.end())).toEqual(['fence two', 'a_stop_0', 'start a one']);
  expect(actions(scene.end({ canFence: false }))).toBe('stop a two blocked');
});

test('a resource does not migrate if the resource that it is ordered after stops and starts', () => {
  for (const [allowMigrate, expected] of [
    [true, 'migrate a one two, migrate b one two'],
    [false, 'move a one two, move b one two'],
  ] as const) {
    const scene = new Scene('one', 'two');
    const a = scene.primitive({ id: 'a', runs: 'one', assignment: 'two', options: { allowMigrate } });
    const b = scene.primitive({ id: 'b', runs: 'one', assignment: 'two', options: { allowMigrate: true } });
    scene.order('o', a, b);
    expect(actions(scene.end())).toBe(expected);
  }
});

test('a resource is probed everywhere before it starts, and monitored afterwards', () => {
  const scene = new Scene('one', 'two');
  scene.primitive({ id: 'a', assignment: 'one', unknownOn: 'one two', monitor: 10 });
  expect(steps(scene.end())).toEqual(['monitor a one', 'monitor a two', 'start a one', 'monitor a one']);
});

test('with require-all=false, any one resource is enough, and none of them restarts the second', () => {
  for (const [assignment, expected] of [
    ['one', 'recover a one'],
    ['', 'recover a one'],
  ] as const) {
    const scene = new Scene('one', 'two');
    const a = scene.primitive({ id: 'a', runs: 'one*', assignment: 'one' });
    const b = scene.primitive({ id: 'b', runs: assignment, assignment });
    const c = scene.primitive({ id: 'c', runs: 'one', assignment: 'one' });
    scene.order('o', [a, b], c);
    expect(actions(scene.end())).toBe(expected);
  }
  const scene = new Scene('one', 'two');
  const c = scene.primitive({ id: 'c', runs: 'one', assignment: 'one' });
  scene.order('o', [scene.primitive({ id: 'a' }), scene.primitive({ id: 'b' })], c);
  expect(actions(scene.end())).toBe('stop c one');
});

test('a cycle of orders is found, with the actions that wait for each other', () => {
  const scene = new Scene('one', 'two');
  const [a, b] = [scene.primitive({ id: 'a', assignment: 'one' }), scene.primitive({ id: 'b', assignment: 'one' })];
  scene.order('o', a, b);
  scene.order('p', b, a);
  const { facts: cluster, placement } = scene.end();
  const { cycles, transition } = buildTransition(cluster, placement);
  expect(cycles.map((cycle) => cycle.map(({ key }) => key).sort())).toEqual([['a_start_0 one', 'b_start_0 one']]);
  expect(transition).toEqual([]);
});
