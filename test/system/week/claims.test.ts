import { expect, it } from 'vitest';
import { type Claim, findFalseAlarm, findFalseClaim } from './claims.ts';
import type { NodeView } from './service.ts';

const view = (name: string, ...running: string[]): NodeView => ({
  name,
  isAlive: true,
  hasAddress: false,
  isPromoted: false,
  running: new Map(running.map((resource) => [resource, ''])),
});
const claim = (node: string, state: Claim['state'], canFailOver: boolean): Claim => ({
  node,
  state,
  canFailOver,
  reasons: ['a reason'],
});
const nodes = [view('node1', 'db'), view('node2', 'db')];
const content = [claim('node1', 'ok', true), claim('node2', 'ok', true)];

it('accepts OK from a pair that serves', () => {
  expect(findFalseClaim(content, nodes, undefined)).toBeUndefined();
});

it('rejects OK from either node while the client is not served', () => {
  const claims = [claim('node1', 'down', false), claim('node2', 'ok', false)];
  expect(findFalseClaim(claims, nodes, 'no node serves')).toBe('node2 says OK, but no node serves');
});

it('rejects "can fail over" while the other daemon does not answer', () => {
  expect(findFalseClaim([claim('node1', 'degraded', true)], nodes, undefined)).toMatch(/node2 does not answer/);
  expect(findFalseClaim([claim('node1', 'degraded', false)], nodes, undefined)).toBeUndefined();
});

it('rejects "can fail over" while the other node has no replica', () => {
  expect(findFalseClaim(content, [view('node1', 'db'), view('node2')], undefined)).toMatch(/node2 runs nothing/);
});

it('rejects DOWN from a pair on which everything runs, but not a warning', () => {
  expect(findFalseAlarm([claim('node1', 'degraded', false)])).toBeUndefined();
  expect(findFalseAlarm([claim('node1', 'ok', true), claim('node2', 'down', true)])).toMatch(/^node2 says DOWN/);
});
