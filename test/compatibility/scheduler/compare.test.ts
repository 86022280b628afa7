import { expect, test } from 'vitest';
import { compare } from './compare.ts';
import type { SimulationReport } from './report-types.ts';

const answer: SimulationReport = {
  nodesBefore: {},
  nodes: { one: 'online+standby+unclean' },
  actions: [
    { action: 'start', resource: 'db', instance: 'db:0', from: null, to: 'one', reason: 'because' },
    { action: 'stop', resource: 'ip', from: 'one', to: null },
  ],
  current: { resources: {}, flags: {} },
  revised: { resources: { db: { one: 'Unpromoted', two: 'Promoted' }, ip: {} }, flags: {} },
  transition: [{ op: 'start', resource: 'db', node: 'one' }, { pseudo: 'all_stopped' }],
};

test('order, reasons, instance numbers and flags do not count', () => {
  const other: SimulationReport = {
    ...answer,
    nodes: { one: 'online+unclean+standby' },
    actions: [
      answer.actions[1],
      { action: 'start', resource: 'db', instance: 'db:7', from: null, to: 'one' },
    ] as SimulationReport['actions'],
    revised: { resources: { ip: {}, db: { two: 'Promoted', one: 'Unpromoted' } }, flags: { ip: ['failed'] } },
    transition: [...answer.transition].reverse(),
  };
  expect(compare(answer, other)).toEqual({
    agrees: true,
    agreesStrictly: true,
    differences: [],
    transitionDifferences: [],
  });
});

test('a different role, blocked flag or node is one difference with two sides', () => {
  const other: SimulationReport = {
    ...answer,
    nodes: { one: 'online' },
    actions: [
      answer.actions[0],
      { action: 'stop', resource: 'ip', from: 'one', to: null, blocked: true },
    ] as SimulationReport['actions'],
    revised: { resources: { db: { one: 'Promoted', two: 'Promoted' }, ip: {} }, flags: {} },
  };
  const found = compare(answer, other);
  expect(found.agrees).toBe(false);
  expect(found.differences).toEqual([
    '- action stop ip one->(none)',
    '+ action stop ip one->(none) blocked',
    '+ after db: Promoted on one, Promoted on two',
    '- after db: Promoted on two, Unpromoted on one',
    '+ node one: online',
    '- node one: online+standby+unclean',
  ]);
});

test('the strict measure compares the operations of the transition, including their number', () => {
  const twice = { ...answer, transition: [...answer.transition, ...answer.transition] };
  const found = compare(answer, twice);
  expect([found.agrees, found.agreesStrictly]).toEqual([true, false]);
  expect(found.transitionDifferences).toEqual(['+ transition pseudo all_stopped', '+ transition start db on one']);
});
