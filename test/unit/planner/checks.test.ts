/** Tests where the planner puts a group whose check fails. */

import { expect, it } from 'vitest';
import type { CrmNode } from '../../../src/core/node/crm-plan.ts';
import { checkSentences } from '../../../src/core/scheduler/explain/carrier.ts';
import { outcomeOf } from '../../../src/core/scheduler/explain/outcome.ts';
import type { Decision } from '../../../src/core/scheduler/model.ts';
import { PlanService } from '../../../src/planner/plan-service.ts';
import { type Published, published } from '../core/checks/attributes.ts';
import { ask, cibOf, dummy, environment, node, nowS } from './cluster.ts';
import { placed } from './placed.ts';

const address = '<primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"/>';
const prefers = (id: string): string => `<rsc_location id="l-${id}" rsc="${id}" node="node1" score="INFINITY"/>`;
const cib = cibOf(
  `<group id="site">${dummy('app')}${address}</group>${dummy('other')}`,
  {},
  prefers('site') + prefers('other'),
);

const members = [
  { id: 'app', agent: 'ocf:heartbeat:Dummy', within: ['site'] },
  { id: 'vip', agent: 'ocf:heartbeat:IPaddr2', within: ['site'] },
  { id: 'other', agent: 'ocf:heartbeat:Dummy' },
];

function decideFor(runsOn: string, one: Published, two: Published | undefined, more: Partial<CrmNode> = {}): Decision {
  const nodeOf = (name: string, entry: Published | undefined, rest: Partial<CrmNode> = {}): CrmNode => {
    const presence = name === runsOn ? 'running' : 'stopped';
    const attributes = { ...(entry && published(entry)), ...rest.attributes };
    return node(
      name,
      { app: presence, vip: presence, other: name === 'node1' ? 'running' : 'stopped' },
      { ...rest, attributes },
    );
  };
  return new PlanService(cib, environment).decide(
    placed(ask(nodeOf('node1', one), nodeOf('node2', two, more)), members),
    nowS,
  );
}

const places = (decision: Decision): string =>
  decision.cluster.primitives.map((primitive) => outcomeOf(decision, primitive).to?.name).join(' ');
const sentences = ({ cluster }: Decision): readonly string[] => checkSentences(cluster, cluster.resources[0]!);

const failing = { state: 'failing' } as const;
const [stays, moves] = ['node1 node1 node1', 'node2 node2 node1'];

it('moves the group of an address against its constraint, and says why', () => {
  const decision = decideFor('node1', failing, {});
  expect(places(decision)).toBe(moves);
  expect(sentences(decision)).toEqual(['site is kept off node1: the check web fails on node1 (exit code 1).']);
});

it('moves only what for= names', () => {
  expect(places(decideFor('node1', { ...failing, groups: ['other'] }, {}))).toBe('node1 node1 node2');
  expect(places(decideFor('node1', { ...failing, groups: ['site'] }, {}))).toBe(moves);
});

it.each<[string, Published | undefined, Partial<CrmNode>]>([
  ['fails too', failing, {}],
  ['has no result', { state: 'unknown' }, {}],
  ['publishes no checks', undefined, {}],
  ['is in standby', {}, { attributes: { standby: 'on' } }],
  ['is gone', undefined, { state: 'gone' }],
])('leaves the group where it is if the peer %s', (_, entry, more) => {
  const decision = decideFor('node1', failing, entry, more);
  expect(places(decision)).toBe(stays);
  expect(sentences(decision)[0]).toMatch(/^site has no better node to go to, although the check web fails on node1/);
});

it('lets the group return only when the check passes', () => {
  for (const state of ['failing', 'unknown', 'recovering'] as const)
    expect(places(decideFor('node2', { state }, {}))).toBe(moves);
  expect(places(decideFor('node2', failing, failing))).toBe(moves);
  expect(places(decideFor('node2', {}, {}))).toBe(stays);
});

it('uses a node whose check fails if the other goes into standby', () => {
  expect(places(decideFor('node2', failing, {}, { attributes: { standby: 'on' } }))).toBe(stays);
});

it('compares a weight with the difference of the priorities', () => {
  const priority = { value: 150, preempts: true };
  expect(places(decideFor('node1', { ...failing, weight: -20, priority }, {}))).toBe(stays);
  expect(places(decideFor('node1', { ...failing, weight: -60, priority }, {}))).toBe(moves);
});
