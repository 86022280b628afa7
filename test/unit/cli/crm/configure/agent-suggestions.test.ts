/** Which installed agent is suggested for one that does not exist. */
import { expect, it } from 'vitest';
import { similarAgent } from '../../../../../src/cli/crm/configure/agents.ts';

const list = (agentClass: string, provider?: string): string[] =>
  agentClass === 'systemd' || agentClass === 'lsb' || provider === 'heartbeat' ? ['nginx'] : [];

it.each([
  ['systemd', 'systemd:nginx'],
  ['lsb', 'lsb:nginx'],
  ['ocf', 'ocf:heartbeat:nginx'],
])('corrects a typo within the class %s', (agentClass, expected) => {
  expect(similarAgent(agentClass, 'ngnix', list)).toBe(expected);
});
