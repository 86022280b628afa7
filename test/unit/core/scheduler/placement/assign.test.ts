import { describe, expect, it } from 'vitest';
import { assignResources } from '../../../../../src/core/scheduler/placement/assign.ts';
import {
  actionsOf,
  assignmentsIn,
  assignmentsOf,
  type Cluster,
  clusterStateOf,
  colocation,
  dummy,
  location,
  meta,
} from '../cluster.ts';

const both = dummy('a') + dummy('b');
const clone = (id: string, child: string, options: Record<string, string> = {}) =>
  `<clone id="${id}">${meta(id, options)}${child}</clone>`;
const group = `<group id="g">${both}</group>`;
const runsOnOne = { one: { did: { a: 'start=0' } } };
const running = { a: 'start=0', b: 'start=0' };
const promotable = { promotable: 'true' };

describe('the assignment of a resource', () => {
  const table: [string, Cluster, Record<string, string>][] = [
    ['the load is spread', { resources: both }, { a: 'one', b: 'two' }],
    ['a location decides', { resources: both, constraints: location('a', 'two', 5) }, { a: 'two', b: 'one' }],
    [
      'nothing is placed where the score is negative',
      { resources: dummy('a'), constraints: location('a', 'one', -1) + location('a', 'two', -2) },
      { a: '-' },
    ],
    [
      'it stays where it runs',
      {
        resources: dummy('a', meta('a', { 'resource-stickiness': '10' })),
        constraints: location('a', 'two', 5),
        ...runsOnOne,
      },
      { a: 'one' },
    ],
    [
      'a score attribute that is not a number adds nothing',
      {
        resources: dummy('a'),
        constraints: `<rsc_location id="l" rsc="a"><rule id="r" score-attribute="weight">
          <expression id="e" attribute="weight" operation="defined"/></rule></rsc_location>`,
        one: { attributes: { weight: 'heavy' } },
        two: { attributes: { weight: '-1' } },
      },
      { a: 'one' },
    ],
    [
      'standby closes a node',
      { resources: dummy('a'), one: { ...runsOnOne.one, attributes: { standby: 'on' } } },
      { a: 'two' },
    ],
    [
      'too many failures keep it away',
      {
        resources: dummy('a', meta('a', { 'migration-threshold': '2' })),
        one: { attributes: { 'fail-count-a#monitor_10000': '2' } },
      },
      { a: 'two' },
    ],
    [
      'an opt-in cluster needs a location',
      { resources: both, constraints: location('a', 'two', 0), options: { 'symmetric-cluster': 'false' } },
      { a: 'two', b: '-' },
    ],
    [
      'a health strategy keeps it off a red node',
      {
        resources: dummy('a'),
        options: { 'node-health-strategy': 'migrate-on-red' },
        one: { attributes: { '#health-disk': 'red' } },
      },
      { a: 'two' },
    ],
  ];
  it.each(table)('%s', (_, cluster, expected) => {
    expect(assignmentsOf(cluster)).toEqual(expected);
  });
});

describe('colocated resources', () => {
  const table: [string, Cluster, Record<string, string>][] = [
    [
      'the scores of the dependent affect where both run',
      { resources: both, constraints: colocation('a', 'b') + location('a', 'two', 50) + location('b', 'one', 40) },
      { a: 'two', b: 'two' },
    ],
    [
      'a dependent that can run nowhere is ignored',
      {
        resources: both,
        constraints:
          colocation('a', 'b') +
          location('a', 'one', '-INFINITY') +
          location('a', 'two', '-INFINITY') +
          location('b', 'two', 1),
      },
      { a: '-', b: 'two' },
    ],
    [
      'apart is apart',
      { resources: both, constraints: colocation('a', 'b', '-INFINITY') + location('a', 'one', 5) },
      { a: 'one', b: 'two' },
    ],
    [
      'a preference never keeps anything from running',
      {
        resources: both,
        constraints: colocation('a', 'b', -100) + location('a', 'two', '-INFINITY') + location('b', 'one', 200),
      },
      { a: 'one', b: 'one' },
    ],
    [
      'of two to go with, each is heard for itself',
      {
        resources: both + dummy('c'),
        constraints:
          colocation('c', 'a') + colocation('c', 'b', 100) + location('a', 'one', 100) + location('b', 'two', 50),
      },
      { a: 'one', b: 'two', c: 'one' },
    ],
    [
      'an indirect dependent counts in proportion to its own colocation',
      {
        resources: both + dummy('c'),
        constraints:
          colocation('b', 'a', 1) + colocation('c', 'b') + location('a', 'one', 100) + location('c', 'two', 200),
      },
      { a: 'two', b: 'two', c: 'two' },
    ],
    [
      'the primaries of a resource count before the scores of its dependents',
      {
        resources: both + dummy('c'),
        constraints:
          colocation('b', 'a', '-INFINITY') +
          colocation('c', 'b', -9) +
          location('a', 'one', 100) +
          location('c', 'two', 9),
      },
      { a: 'one', b: 'two', c: 'one' },
    ],
    [
      'of followers that contradict one another clones are heard first, then groups, then the others by name',
      {
        resources: both + dummy('d') + clone('c', dummy('e')),
        constraints:
          colocation('a', 'd', '-INFINITY') +
          colocation('b', 'd', '-INFINITY') +
          colocation('c', 'd', '-INFINITY') +
          location('a', 'one', 'INFINITY') +
          location('b', 'one', 'INFINITY') +
          location('c', 'two', 'INFINITY'),
      },
      { a: 'two', b: 'two', d: 'one', 'e:0': 'two', 'e:1': '-' },
    ],
    [
      'preferred and mandatory primaries are considered in the same order',
      {
        resources: both + dummy('c'),
        constraints:
          colocation('c', 'b') + colocation('c', 'a', -200) + location('b', 'two', 500) + location('a', 'two', 500),
      },
      { a: 'two', b: 'two', c: '-' },
    ],
    [
      'a stopped primary instance subtracts the colocation score on every node',
      {
        resources: dummy('b') + dummy('d') + clone('c', dummy('a')),
        constraints:
          colocation('d', 'c', 200) +
          colocation('d', 'b') +
          location('b', 'two', 'INFINITY') +
          location('c', 'two', '-INFINITY'),
      },
      { b: 'two', d: '-', 'a:0': 'one', 'a:1': '-' },
    ],
    [
      'a preference does not cut off the rest of a group',
      {
        resources: group + dummy('c'),
        constraints: colocation('g', 'c', -200) + location('b', 'one', '-INFINITY') + location('c', 'two', 'INFINITY'),
      },
      { a: 'two', b: 'two', c: 'two' },
    ],
    [
      'a dependent counts whatever role the colocation names',
      {
        resources: clone('c', dummy('a'), { promotable: 'true' }) + dummy('b'),
        constraints: colocation('c', 'b', 'INFINITY', 'rsc-role="Promoted"') + location('c', 'two', 50),
      },
      { 'a:0': 'two+', 'a:1': 'one', b: 'two' },
    ],
    [
      'a preference that would exclude all nodes excludes none',
      { resources: both, constraints: colocation('b', 'a', -100, 'node-attribute="site"') + location('a', 'two', 5) },
      { a: 'two', b: 'one' },
    ],
    [
      'an instance that cannot be stopped does not satisfy a colocation on the node of another',
      {
        resources: dummy('d') + clone('c', dummy('a')),
        constraints: colocation('d', 'c') + location('d', 'one', 10),
        one: { did: { a: 'start=0 stop=1' } },
        two: { did: { a: 'start=0' } },
        options: { 'stonith-enabled': 'false' },
      },
      { 'a:0': 'one', 'a:1': 'two', d: 'two' },
    ],
    [
      'the primaries of one resource are placed where it can join both',
      {
        resources: both + dummy('c'),
        constraints: colocation('a', 'b') + colocation('a', 'c') + location('b', 'one', 10) + location('c', 'two', 10),
      },
      { a: 'one', b: 'one', c: 'one' },
    ],
    [
      'a container goes with what is in it, however little that matters',
      {
        resources: dummy('a') + dummy('b', meta('b', { container: 'a', critical: 'false' })),
        constraints: location('b', 'two', 1),
        ...runsOnOne,
      },
      { a: 'two', b: 'two' },
    ],
    [
      'of several constraints between the same two the last one counts first',
      {
        resources: dummy('b') + clone('c', dummy('a')),
        constraints:
          colocation('b', 'c', -100) + colocation('b', 'c', 100).replace('c-b-c', 'c-later') + location('b', 'one', 1),
      },
      { b: 'one', 'a:0': 'two', 'a:1': 'one' },
    ],
    [
      'a cloned group is where its first member is',
      {
        resources:
          dummy('d') +
          clone('c', `<group id="g">${dummy('a')}${dummy('b', meta('b', { 'target-role': 'Stopped' }))}</group>`),
        constraints: colocation('d', 'c'),
      },
      { 'a:0': 'one', 'a:1': 'two', 'b:0': '-', 'b:1': '-', d: 'one' },
    ],
    [
      'a dependent without its ticket is ignored',
      {
        resources: both,
        constraints: `${colocation('a', 'b')}${location('a', 'two', 50)}<rsc_ticket id="t" rsc="a" ticket="T"/>`,
      },
      { a: '-', b: 'one' },
    ],
    [
      'a pattern names groups, not their members',
      {
        resources: group,
        constraints: '<rsc_location id="l" rsc-pattern="^b$" node="two" score="100"/>',
      },
      { a: 'one', b: 'one' },
    ],
    [
      'a group moves as one when a member must leave',
      { resources: group, constraints: location('b', 'one', '-INFINITY'), one: { did: running } },
      { a: 'two', b: 'two' },
    ],
    [
      'a group goes on without its last member',
      {
        resources: group,
        constraints: location('b', 'one', '-INFINITY') + location('b', 'two', '-INFINITY'),
        one: { did: running },
      },
      { a: 'one', b: '-' },
    ],
  ];
  it.each(table)('%s', (_, cluster, expected) => {
    expect(assignmentsOf(cluster)).toEqual(expected);
  });
});

it('moves no resource for a dependent with influence=false', () => {
  const cluster = {
    resources: both,
    constraints: colocation('a', 'b', 'INFINITY', 'influence="false"') + location('a', 'two', 5),
  };
  expect(assignmentsOf(cluster)).toEqual({ a: 'two', b: 'two' });
  expect(assignmentsOf({ ...cluster, one: { did: { b: 'start=0' } } })).toEqual({ a: 'one', b: 'one' });
});

it('starts a resource that failed to stop in a container on the same node, because the container restarts', () => {
  const one = { did: { a: 'start=0', b: 'start=0 stop=1' } };
  const resources = dummy('a') + dummy('b', meta('b', { container: 'a' }));
  expect(assignmentsOf({ resources, one })).toEqual({ a: 'one', b: 'one' });
});

it('assigns no node to a multiply active resource with stop_only, unless it is migrating', () => {
  const resources = dummy('a', meta('a', { 'multiple-active': 'stop_only', 'allow-migrate': 'true' }));
  const two = { did: { a: 'migrate_from=0' } };
  expect(assignmentsOf({ resources, one: { did: { a: 'start=0' } }, two: { did: { a: 'start=0' } } })).toEqual({
    a: '-',
  });
  expect(assignmentsOf({ resources, one: { did: { a: 'migrate_to=0' } }, two })).toEqual({ a: 'two' });
});

it('does not start a resource again where it failed to stop', () => {
  const stop = '<operations><op id="s" name="stop" interval="0" on-fail="restart"/></operations>';
  const one = { did: { a: 'start=0 stop=1' } };
  expect(assignmentsOf({ resources: dummy('a', stop), one })).toEqual({ a: 'two' });
});

it('puts everything on one node with placement-strategy=minimal', () => {
  const options = { 'placement-strategy': 'minimal' };
  expect(assignmentsOf({ resources: both, options, two: { did: running } })).toEqual({ a: 'one', b: 'one' });
});

it('counts the health of a node once for all of a group', () => {
  const options = { 'node-health-strategy': 'custom' };
  const one = { attributes: { '#health-disk': '30' } };
  expect(assignmentsOf({ resources: group, options, one, constraints: location('g', 'two', 40) })).toEqual({
    a: 'two',
    b: 'two',
  });
});

describe('clones', () => {
  it('have no instance on a node with a hard error, whichever instance had it', () => {
    const cluster = { resources: clone('c', dummy('a')), one: { did: { a: 'monitor=5' } } };
    expect(Object.values(assignmentsOf(cluster)).sort()).toEqual(['-', 'two']);
  });

  it('an instance moves to a better free node, but not for the sake of other resources', () => {
    const cluster = { resources: clone('c', dummy('a')) + dummy('b'), ...runsOnOne };
    expect(assignmentsOf({ ...cluster, constraints: location('c', 'two', 50) })['a:0']).toBe('two');
    expect(assignmentsOf({ ...cluster, constraints: location('b', 'two', 50) + colocation('b', 'c') })['a:0']).toBe(
      'one',
    );
  });

  it('stop the last surplus instances, or without a fence device those with the lowest promotion score', () => {
    const resources = clone('c', dummy('a'), { 'clone-max': '1' });
    const cluster = { resources, one: { did: { a: 'start=0 monitor/10000=1' } }, two: { did: { a: 'start=0' } } };
    expect(actionsOf(cluster)).toBe('recover a:0 one, stop a:1 two');
    expect(actionsOf({ ...cluster, options: { 'stonith-enabled': 'true' } })).toBe('stop a:0 one');
  });

  it('have an instance on each node, and a running one keeps its node', () => {
    const cluster = { resources: clone('c', dummy('a')), two: { did: { a: 'start=0' } } };
    expect(assignmentsOf(cluster)).toEqual({ 'a:0': 'two', 'a:1': 'one' });
  });

  it('promote where the promotion score is highest, and nowhere without a score', () => {
    const promotable = (one: string, two: string) =>
      assignmentsOf({
        resources: clone('c', dummy('a'), { promotable: 'true' }),
        one: { did: { a: 'start=0' }, attributes: { 'master-a': one } },
        two: { did: { a: 'start=0' }, attributes: { 'master-a': two } },
      });
    expect(promotable('5', '10')).toEqual({ 'a:0': 'one', 'a:1': 'two+' });
    expect(promotable('-1', '-1')).toEqual({ 'a:0': 'one', 'a:1': 'two' });
  });

  const everywhere = { one: { did: running }, two: { did: running } };

  it('keep an instance on a less preferred node if there is no other', () => {
    const cluster = { resources: clone('c', dummy('a')) + dummy('b'), ...everywhere };
    const constraints = colocation('c', 'b', -20) + location('b', 'one', 100);
    expect(assignmentsOf({ ...cluster, constraints })).toEqual({ 'a:0': 'one', 'a:1': 'two', b: 'one' });
  });

  it('spread unique instances that have equal scores elsewhere', () => {
    const options = { 'globally-unique': 'true', 'clone-node-max': '2', 'resource-stickiness': '0' };
    const one = { did: { 'a:0': 'start=0', 'a:1': 'start=0' } };
    expect(assignmentsOf({ resources: clone('c', dummy('a'), options), one })).toEqual({ 'a:0': 'one', 'a:1': 'two' });
    const constraints = location('c', 'one', 5);
    expect(assignmentsOf({ resources: clone('c', dummy('a'), options), one, constraints })['a:1']).toBe('one');
  });

  it('stop as a whole after a failure with on-fail=stop', () => {
    const monitor = '<operations><op id="m" name="monitor" interval="10s" on-fail="stop"/></operations>';
    const cluster = { one: { did: { a: 'start=0 monitor/10000=1' } }, two: { did: { a: 'start=0' } } };
    expect(assignmentsOf({ ...cluster, resources: clone('c', dummy('a', monitor)) })).toEqual({
      'a:0': '-',
      'a:1': '-',
    });
    const unique = clone('c', dummy('a', monitor), { 'globally-unique': 'true' });
    const did = { one: { did: { 'a:0': 'start=0 monitor/10000=1' } }, two: { did: { 'a:1': 'start=0' } } };
    expect(assignmentsOf({ resources: unique, ...did })).toEqual({ 'a:0': '-', 'a:1': 'two' });
  });

  it('do not run where the clone is ineligible, whatever their stickiness', () => {
    const resources = clone('c', dummy('a'), { 'resource-stickiness': '10' });
    expect(assignmentsOf({ resources, constraints: location('c', 'one', -5), ...runsOnOne })).toEqual({
      'a:0': 'two',
      'a:1': '-',
    });
  });

  it('move an instance that other resources drive away, and stop one whose own scores exclude its node', () => {
    const resources = dummy('b') + clone('c', dummy('a'));
    const apart = colocation('c', 'b', '-INFINITY') + location('b', 'one', 1);
    expect(assignmentsOf({ resources, constraints: apart, ...runsOnOne })).toEqual({
      'a:0': 'two',
      'a:1': '-',
      b: 'one',
    });
    const banned = location('c', 'one', '-INFINITY');
    expect(assignmentsOf({ resources, constraints: banned, ...runsOnOne })).toMatchObject({ 'a:0': '-', 'a:1': 'two' });
  });

  it('do not touch a promoted instance that is frozen without its ticket', () => {
    const resources = clone('c', dummy('a'), promotable);
    const ticket = '<rsc_ticket id="t" rsc="c" ticket="T" rsc-role="Promoted" loss-policy="freeze"/>';
    const states = { one: { did: { a: 'start=0 promote=0' } }, two: { did: { a: 'start=0' } } };
    const assignments = assignmentsOf({
      resources,
      constraints: ticket + location('c', 'one', '-INFINITY'),
      ...states,
    });
    expect(assignments).toEqual({ 'a:0': 'one+', 'a:1': 'two' });
  });

  it('do not count a surplus instance, even if it cannot be stopped', () => {
    const left = clone('c', dummy('a'), { 'clone-max': '0', 'is-managed': 'false' });
    expect(assignmentsOf({ resources: left + dummy('b'), ...runsOnOne })['b']).toBe('one');
  });

  it('can share a node with an instance that failed to stop', () => {
    const cluster = { resources: clone('c', dummy('a'), { 'clone-max': '2' }), nodes: ['one'] as const };
    const having = (did: string) => assignmentsOf({ ...cluster, one: { did: { a: did } } });
    expect(having('start=0')).toEqual({ 'a:0': 'one', 'a:1': '-' });
    expect(having('start=0 stop=1')).toEqual({ 'a:0': 'one', 'a:1': 'one' });
  });

  it('promote another instance when a promotion has failed', () => {
    const attributes = (score: string) => ({ 'master-a': score });
    const cluster = {
      resources: clone('c', dummy('a'), promotable),
      two: { did: { a: 'start=0' }, attributes: attributes('5') },
    };
    const having = (did: string) =>
      assignmentsOf({ ...cluster, one: { did: { a: did }, attributes: attributes('10') } });
    expect(having('start=0')).toEqual({ 'a:0': 'one+', 'a:1': 'two' });
    expect(having('start=0 promote=1')).toEqual({ 'a:0': 'one', 'a:1': 'two+' });
  });

  it('promote even on a node where the dependents cannot run', () => {
    const resources = clone('c', dummy('a'), promotable) + dummy('b');
    const one = { did: { a: 'start=0' }, attributes: { 'master-a': '5' } };
    const constraints = colocation('b', 'c', 20, 'with-rsc-role="Promoted"') + location('b', 'one', '-INFINITY');
    expect(assignmentsOf({ resources, constraints, one })['a:0']).toBe('one+');
  });

  it('have separate failures for unique instances', () => {
    const options = { 'migration-threshold': '2', 'clone-max': '1' };
    const one = { attributes: { 'fail-count-a:1#monitor_10000': '2' } };
    const assignment = (more: Record<string, string>) =>
      assignmentsOf({ resources: clone('c', dummy('a'), { ...options, ...more }), one })['a:0'];
    expect([assignment({}), assignment({ 'globally-unique': 'true' })]).toEqual(['two', 'one']);
  });

  it('of groups use the promotion scores only for promotion', () => {
    const attributes = { 'master-a': '1000000', 'master-b': '-INFINITY' };
    const cluster = { resources: clone('c', group, { ...promotable, 'clone-max': '1' }), two: { attributes } };
    expect(assignmentsOf(cluster)).toEqual({ 'a:0': 'one', 'b:0': 'one' });
    // Their members' scores are added up as plain numbers.
    const there = { ...cluster, two: { attributes, did: running } };
    expect(assignmentsOf(there)).toEqual({ 'a:0': 'two+', 'b:0': 'two+' });
  });

  it('promote according to constraints on a role, and not only for the sake of other resources', () => {
    const resources = clone('c', dummy('a'), promotable) + dummy('b');
    const at = location('b', 'one', 1000);
    const promotedAt = (constraints: string, promotionScore: string | undefined) => {
      const attributes = (score: string | undefined) => (score === undefined ? {} : { 'master-a': score });
      const states = {
        one: { did: running, attributes: attributes(promotionScore) },
        two: { did: running, attributes: attributes(promotionScore && '6') },
      };
      const assignments = assignmentsOf({ resources, constraints: at + constraints, ...states });
      return [assignments['a:0'], assignments['a:1']].find((assignment) => assignment?.endsWith('+'));
    };
    expect(promotedAt(colocation('c', 'b', -5, 'rsc-role="Promoted"'), '8')).toBe('two+');
    expect(promotedAt(colocation('c', 'b', -5, 'rsc-role="Unpromoted"'), '5')).toBe('one+');
    expect(promotedAt(colocation('c', 'b', 20, 'rsc-role="Unpromoted"'), '8')).toBe('one+');
    expect(promotedAt(colocation('b', 'c', 'INFINITY', 'with-rsc-role="Promoted"'), undefined)).toBeUndefined();
  });

  it('promote on the node that a dependent of the promoted role prefers', () => {
    const resources = clone('c', dummy('a'), promotable) + dummy('b');
    const constraints = colocation('c', 'b', 20, 'rsc-role="Promoted"') + location('b', 'one', '-INFINITY');
    const states = { one: { attributes: { 'master-a': '10' } }, two: { attributes: { 'master-a': '5' } } };
    expect(assignmentsOf({ resources, constraints, ...states })).toEqual({ 'a:0': 'one', 'a:1': 'two+', b: 'two' });
  });

  it('promote on the node where a colocated clone is promoted', () => {
    const resources = clone('c', dummy('a'), promotable) + clone('d', dummy('b'), promotable);
    const constraints = colocation('d', 'c', 'INFINITY', 'rsc-role="Promoted" with-rsc-role="Promoted"');
    const one = { attributes: { 'master-b': '10' } };
    const two = { attributes: { 'master-a': '10', 'master-b': '5' } };
    const assignments = Object.values(assignmentsOf({ resources, constraints, one, two }));
    expect(assignments.sort()).toEqual(['one', 'one', 'two+', 'two+']);
  });

  it('colocate dependents only with the promoted instance if the constraint names that role', () => {
    const resources = clone('c', dummy('a'), { promotable: 'true' }) + dummy('b');
    const constraints = colocation('b', 'c', 'INFINITY', 'with-rsc-role="Promoted"');
    expect(assignmentsOf({ resources, constraints, two: { attributes: { 'master-a': '5' } } })['b']).toBe('two');
  });
});

describe('the order of instances', () => {
  const standby = { standby: 'on' };

  it('a running instance comes first, even if it has failed, but not where its clone is ineligible', () => {
    const resources = clone('c', dummy('a'));
    const failed = { did: { a: 'start=0 monitor/1000=1' }, attributes: standby };
    expect(assignmentsOf({ resources, one: failed })).toEqual({ 'a:0': 'two', 'a:1': '-' });
    const one = { ...runsOnOne.one, attributes: standby };
    expect(assignmentsOf({ resources, one, constraints: location('c', 'one', -2) })).toEqual({
      'a:0': '-',
      'a:1': 'two',
    });
  });

  it('the best promotion score on an eligible node comes before a running instance', () => {
    const one = { ...runsOnOne.one, attributes: { ...standby, 'master-a': '100' } };
    const two = { attributes: { 'master-a': '5' } };
    expect(assignmentsOf({ resources: clone('c', dummy('a'), promotable), one, two })).toEqual({
      'a:0': '-',
      'a:1': 'two+',
    });
  });

  it('a cloned group whose first member could not be stopped keeps its node', () => {
    const assignments = assignmentsOf({ resources: clone('c', group), one: { did: { a: 'start=0 stop=1' } } });
    expect(assignments).toMatchObject({ 'a:0': 'one', 'a:1': 'two', 'b:1': 'two' });
  });

  it('a failed instance keeps its node only if the score there is positive', () => {
    const resources = dummy('b') + clone('c', dummy('a'), { 'clone-max': '1', 'resource-stickiness': '0' });
    const having = (did: string) => assignmentsOf({ resources, one: { did: { a: did } } })['a:0'];
    expect([having('start=0'), having('start=0 monitor/1000=1')]).toEqual(['one', 'two']);
  });

  it('of equals one that has failed is promoted last', () => {
    const attributes = { 'master-a': '5' };
    const one = { did: { a: 'start=0 monitor/1000=1' }, attributes };
    const cluster = { resources: clone('c', dummy('a'), promotable), one, two: { did: { a: 'start=0' }, attributes } };
    expect(assignmentsOf(cluster)).toEqual({ 'a:0': 'one', 'a:1': 'two+' });
  });

  it('a resource that avoids all instances avoids the one with the best promotion score', () => {
    const resources = clone('c', dummy('a'), promotable) + dummy('b');
    const two = { did: { a: 'start=0 promote=0' }, attributes: { 'master-a': '5' } };
    expect(assignmentsOf({ resources, constraints: colocation('b', 'c', -5), ...runsOnOne, two })['b']).toBe('one');
  });
});

it('uses the promotion score of a unique instance only where it has a history, once it has any', () => {
  const resources = clone('c', dummy('a'), { ...promotable, 'globally-unique': 'true', 'clone-max': '1' });
  const two = { attributes: { 'master-a:0': '5' } };
  expect(assignmentsOf({ resources, two })).toEqual({ 'a:0': 'two+' });
  expect(assignmentsOf({ resources, two, one: { did: { 'a:0': 'monitor=7' } } })).toEqual({ 'a:0': 'one' });
});

it('runs instances only with a clone that their unpromoted role is colocated with, and promotes them there', () => {
  const resources = clone('c', dummy('a'), promotable) + clone('d', dummy('b'));
  const constraints = colocation('c', 'd', 'INFINITY', 'rsc-role="Unpromoted"') + location('d', 'one', '-INFINITY');
  const assignments = assignmentsOf({ resources, constraints, two: { attributes: { 'master-a': '5' } } });
  expect(assignments).toMatchObject({ 'a:0': 'two+', 'a:1': '-' });
});

it('assigns instances away from a resource that one of their roles avoids', () => {
  const resources = dummy('b') + clone('c', dummy('a'), { ...promotable, 'clone-max': '1' });
  const constraints =
    colocation('c', 'b', -5, 'rsc-role="Promoted"') + location('c', 'one', 2) + location('b', 'one', 9);
  expect(assignmentsOf({ resources, constraints })).toEqual({ 'a:0': 'two', b: 'one' });
});

describe('the dependents whose scores count', () => {
  it('include a clone without its ticket', () => {
    const ticket = '<rsc_ticket id="t" rsc="c" ticket="T"/>';
    const constraints = ticket + colocation('c', 'b', 20) + location('c', 'two', 5);
    expect(assignmentsOf({ resources: dummy('b') + clone('c', dummy('a')), constraints })['b']).toBe('two');
  });

  it('exclude a dependent that would leave a clone only unavailable nodes', () => {
    const resources = clone('c', dummy('a'), { 'clone-max': '1' }) + dummy('b');
    const constraints = colocation('b', 'c', '-INFINITY') + location('b', 'two', 30);
    expect(assignmentsOf({ resources, constraints, one: { attributes: { standby: 'on' } } })).toEqual({
      'a:0': 'two',
      b: '-',
    });
  });

  it('exclude those behind a dependent that would leave no node', () => {
    const nowhere = location('b', 'one', -1) + location('b', 'two', -1);
    const constraints = colocation('b', 'a') + colocation('c', 'b') + nowhere + location('c', 'two', 5);
    expect(assignmentsOf({ resources: both + dummy('c'), constraints })['a']).toBe('one');
  });

  it('begin with the members of a group', () => {
    const constraints = colocation('A', 'g', '-INFINITY') + location('A', 'two', 3) + location('b', 'one', '-INFINITY');
    const resources = group + dummy('A', meta('A', { priority: '1' }));
    expect(assignmentsOf({ resources, constraints })).toEqual({ a: 'two', b: 'two', A: 'one' });
  });

  it('have a promotable clone before another clone, and treat a group member like any primitive', () => {
    const single = { 'clone-max': '1' };
    const clones = clone('c', dummy('a'), single) + clone('d', dummy('b'), { ...single, ...promotable });
    const avoids = (...others: string[]) => others.map((other) => colocation('e', other, -5)).join('');
    const apart = location('c', 'one', 9) + location('d', 'two', 9);
    expect(assignmentsOf({ resources: clones + dummy('e'), constraints: apart + avoids('c', 'd') })['e']).toBe('one');
    const resources = `${dummy('a')}<group id="g">${dummy('b')}</group>${dummy('e')}`;
    const constraints = location('a', 'one', 9) + location('b', 'two', 9) + avoids('a', 'b');
    expect(assignmentsOf({ resources, constraints })['e']).toBe('two');
  });
});

describe('capacities', () => {
  const needing = (id: string, cpu: number, more = '') =>
    dummy(id, `${more}<utilization id="u-${id}"><nvpair id="u-${id}-c" name="cpu" value="${cpu}"/></utilization>`);
  const assignmentsWith = (cpus: number[], cluster: Cluster) => {
    const facts = clusterStateOf({ ...cluster, options: { 'placement-strategy': 'utilization' } });
    for (const [index, node] of facts.nodes.entries())
      Object.assign(node, { capacity: new Map([['cpu', cpus[index]]]) });
    return assignmentsIn(facts, assignResources(facts));
  };

  it('a group that fits nowhere as a whole starts on the node with the most capacity', () => {
    const resources = `<group id="g">${needing('a', 1)}${needing('b', 5)}</group>`;
    expect(assignmentsWith([2, 3], { resources })).toEqual({ a: 'two', b: '-' });
  });

  it('leaves capacity for an instance of a colocated clone', () => {
    const resources = dummy('b') + clone('c', needing('a', 2));
    expect(assignmentsWith([1, 2], { resources, constraints: colocation('c', 'b') })).toMatchObject({
      b: 'two',
      'a:0': 'two',
    });
  });

  it('a cloned group moves as a whole to where it fits', () => {
    const resources = clone('c', `<group id="g">${needing('a', 4)}${needing('b', 1)}</group>`, { 'clone-max': '1' });
    expect(assignmentsWith([3, 5], { resources, one: { did: running } })).toEqual({ 'a:0': 'two', 'b:0': 'two' });
  });

  it('a resource that is frozen without its ticket is not assigned earlier', () => {
    const constraints = '<rsc_ticket id="t" rsc="g" ticket="T" loss-policy="freeze"/>';
    const resources = `${needing('a', 4)}<group id="g">${needing('b', 4)}${dummy('d')}</group>`;
    const one = { did: { ...running, d: 'start=0' } };
    expect(assignmentsWith([7, 0], { resources, constraints, one })).toEqual({ a: 'one', b: 'one', d: 'one' });
  });

  it('a capacity that a node does not define is not consumed', () => {
    const resources = needing('a', 2, meta('a', { 'is-managed': 'false' })) + dummy('b');
    const facts = clusterStateOf({ resources, options: { 'placement-strategy': 'balanced' }, ...runsOnOne });
    Object.assign(facts.nodes[0]!, { capacity: new Map([['memory', 1]]) });
    expect(assignmentsIn(facts, assignResources(facts))).toEqual({ a: 'one', b: 'one' });
  });

  it('an untouchable surplus instance still consumes capacity', () => {
    const resources = clone('c', needing('a', 2), { 'clone-max': '0', 'is-managed': 'false' }) + needing('b', 2);
    expect(assignmentsWith([3], { resources, nodes: ['one'], ...runsOnOne })['b']).toBe('-');
  });

  it('a resource that requires 0 of a capacity does not fit on an overcommitted node', () => {
    const resources = needing('a', 2, meta('a', { 'is-managed': 'false' })) + needing('b', 0);
    expect(assignmentsWith([1], { resources, nodes: ['one'], ...runsOnOne })).toEqual({ a: 'one', b: '-' });
  });

  it('a resource from a node in standby takes the room of a healthy one only with a higher priority', () => {
    const one = { ...runsOnOne.one, attributes: { standby: 'on' } };
    const cluster = { resources: needing('a', 2) + needing('b', 2), one, two: { did: { b: 'start=0' } } };
    expect(assignmentsWith([3, 3], cluster)).toEqual({ a: '-', b: 'two' });
    const resources = needing('a', 2, meta('a', { priority: '1' })) + needing('b', 2);
    expect(assignmentsWith([3, 3], { ...cluster, resources })).toEqual({ a: 'two', b: '-' });
  });

  it('a resource does not move to the node that it prefers if a healthy one would have to stop', () => {
    const cluster = {
      resources: needing('a', 2) + needing('b', 3),
      constraints: location('a', 'two', 100),
      one: { did: { a: 'start=0' } },
      two: { did: { b: 'start=0' } },
    };
    expect(assignmentsWith([2, 3], cluster)).toEqual({ a: 'one', b: 'two' });
  });

  it('a banned resource takes no room from the last member of a healthy group', () => {
    const cluster = {
      resources: `${needing('a', 2)}<group id="g">${needing('b', 1)}${needing('c', 1)}</group>`,
      constraints: location('a', 'one', '-INFINITY') + location('a', 'two', 100),
      one: { did: { a: 'start=0' }, attributes: { standby: 'on' } },
      two: { did: { b: 'start=0', c: 'start=0' } },
    };
    expect(assignmentsWith([3, 3], cluster)).toEqual({ a: '-', b: 'two', c: 'two' });
  });
});

it('stops the resources that fit on no node, the lowest priority first', () => {
  const dependencies = (id: string, priority: string) =>
    dummy(
      id,
      `${meta(id, { priority })}<utilization id="u-${id}"><nvpair id="u-${id}-c" name="cpu" value="2"/></utilization>`,
    );
  const facts = clusterStateOf({
    resources: dependencies('a', '1') + dependencies('b', '2'),
    options: { 'placement-strategy': 'utilization' },
    nodes: ['one'],
  });
  const [one] = facts.nodes;
  const roomy = { ...facts, nodes: [Object.assign(one!, { capacity: new Map([['cpu', 3]]) })] };
  expect(assignmentsIn(roomy, assignResources(roomy))).toEqual({ a: '-', b: 'one' });
});

it('with utilization, first assigns the resources with the highest score on their current node', () => {
  const needing = (id: string) =>
    dummy(id, `<utilization id="u-${id}"><nvpair id="u-${id}-c" name="cpu" value="2"/></utilization>`);
  const cluster = { resources: needing('a') + needing('b'), options: { 'placement-strategy': 'utilization' } };
  const assignmentsWith = (constraints: string, did: Record<string, string>) => {
    const facts = clusterStateOf({ ...cluster, constraints, nodes: ['one'], one: { did } });
    const [one] = facts.nodes;
    const narrow = { ...facts, nodes: [Object.assign(one!, { capacity: new Map([['cpu', 3]]) })] };
    return assignmentsIn(narrow, assignResources(narrow));
  };
  expect(assignmentsWith('', {})).toEqual({ a: 'one', b: '-' });
  expect(assignmentsWith('', { b: 'start=0' })).toEqual({ a: '-', b: 'one' });
  expect(assignmentsWith(location('b', 'one', 1), {})).toEqual({ a: '-', b: 'one' });
});

it('does not depend on the order in which nodes and constraints are written', () => {
  const constraints = [
    colocation('a', 'b', 10),
    location('a', 'two', 5),
    location('b', 'one', 5),
    location('c', 'one', 1),
  ];
  const resources = both + dummy('c') + clone('d', dummy('e'));
  const written = assignmentsOf({ resources, constraints: constraints.join('') });
  const turned = assignmentsOf({ resources, constraints: constraints.reverse().join(''), nodes: ['two', 'one'] });
  expect(turned).toEqual(written);
});
