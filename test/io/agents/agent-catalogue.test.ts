import { expect, it } from 'vitest';
import { agentMetadata, installedAgents } from '../../../src/io/agents/agent-catalogue.ts';

it('lists the own agents beside those that are installed, by both names that they serve under', () => {
  expect(installedAgents('ocf')).toEqual(expect.arrayContaining(['heartbeat', 'pairbeat']));
  expect(installedAgents('ocf', 'heartbeat')).toEqual(expect.arrayContaining(['Dummy', 'IPaddr2']));
  expect(installedAgents('ocf', 'pairbeat')).toContain('http');
  expect(installedAgents('ocf', 'nobody')).toEqual([]);
});

it('has the manual of an own agent', () => {
  expect(agentMetadata('ocf', 'pairbeat', 'http')).toContain('<parameter name="url"');
  expect(agentMetadata('ocf', 'nobody', 'http')).toBeUndefined();
});
