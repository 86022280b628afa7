import { expect, it } from 'vitest';
import { agentMetadata, installedAgents } from '../../../../src/io/agents/agent-catalogue.ts';

it('lists the built-in agents together with the installed ones, under both providers', () => {
  expect(installedAgents('ocf')).toEqual(expect.arrayContaining(['heartbeat', 'pairbeat']));
  expect(installedAgents('ocf', 'heartbeat')).toEqual(expect.arrayContaining(['Dummy', 'IPaddr2']));
  expect(installedAgents('ocf', 'pairbeat')).toContain('http');
  expect(installedAgents('ocf', 'nobody')).toEqual([]);
});

it('returns the metadata of a built-in agent', () => {
  expect(agentMetadata('ocf', 'pairbeat', 'http')).toContain('<parameter name="url"');
  expect(agentMetadata('ocf', 'nobody', 'http')).toBeUndefined();
});
