/** Tests that a primary whose monitor has failed is restarted, also if a new plan is made after its demotion. */
import '../../compatibility/differential/virtual/mocks.ts';
import { expect, it } from 'vitest';
import { ask } from '../../compatibility/differential/virtual/boundaries.ts';
import { primitive, withSite } from './site.ts';

it.each([
  ['node1', 7, 'restart', 'demote stop start promote'],
  ['node2', 7, 'restart', 'demote stop start promote'],
  ['node2', 1, 'restart', 'demote stop start promote'],
  ['node1', 1, 'demote', 'demote promote'],
] as const)(
  'recovers on %s from exit code %i with on-fail=%s',
  { timeout: 120_000 },
  (node, code, onFail, expected) => {
    const more = [
      `${primitive('db')} op monitor interval=1s role=Promoted on-fail=${onFail}`,
      'clone dbs db meta promotable=true notify=true resource-stickiness=100',
      `location primary-home dbs role=Promoted 5000: ${node}`,
    ];
    return withSite('crm', { more }, async (site) => {
      const { pair } = site;
      const { length } = pair.shared.log;
      const calls = new RegExp(`(?<=^begin ${node} db )(demote|stop|start|promote)`, 'gm');
      const actions = (): string => pair.shared.log.slice(length).match(calls)?.join(' ') ?? '';
      pair.shared.faults.set(`${node}.db.monitor`, {
        kind: 'fault',
        node,
        resource: 'db',
        action: 'monitor',
        result: code,
        repeat: 'once',
      });
      expect(await pair.within(5000, () => actions() !== '', 5)).toBe(true);
      // Agents change scores in a demotion and its notifications, which ends the plan.
      await pair.finish(ask(pair.machines.node1.runDir, 'attribute', { name: 'master-db', value: '70' }));
      await site.settle();
      expect(actions()).toBe(expected);
    });
  },
);
