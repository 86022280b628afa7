/** Tests the health verdict that monitoring, load balancers and scripts share. */
import { expect, test } from 'vitest';
import { healthOf } from '../../../src/protocol/health.ts';
import { healthy } from '../cli/fixtures.ts';

const [group] = healthy.groups;
const [self, peer] = healthy.nodes;
const alarm = (code: string) => [{ code, text: `${code} it is`, ageMs: 1 }];

test.each([
  ['a healthy pair', healthy, 'ok'],
  ['the other node is dead', { ...healthy, nodes: [self!, { ...peer!, status: 'dead' }] }, 'degraded'],
  ['an alarm', { ...healthy, alarms: alarm('disk-full') }, 'degraded'],
  [
    'a group on its way',
    { ...healthy, groups: [{ ...group!, holdings: { node1: 'stopping', node2: 'stopped' } }] },
    'ok',
  ],
  [
    'a group runs nowhere',
    { ...healthy, groups: [{ ...group!, holdings: { node1: 'stop-failed', node2: 'stopped' } }] },
    'down',
  ],
  ['nobody can reach the address', { ...healthy, alarms: alarm('address-unreachable') }, 'down'],
])('%s', (_what, status, state) => {
  const health = healthOf(status);
  expect(health.state).toBe(state);
  expect(health.reasons.length > 0).toBe(state !== 'ok');
});
