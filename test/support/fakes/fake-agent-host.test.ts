import { describe } from 'vitest';
import { type AgentHostHarness, agentHostContract } from '../../compatibility/contract/agent-host-contract.ts';
import { createFakeAgentHost } from './fake-agent-host.ts';
import { createVirtualTime } from './virtual-time.ts';

describe('fake agent host', () => {
  agentHostContract(async (): Promise<AgentHostHarness> => {
    const time = createVirtualTime();
    const fake = createFakeAgentHost(time);
    return {
      createHost: fake.createHost,
      behave: fake.behave,
      behaveFence: fake.behaveFence,
      switchedOff: () => [...fake.switchedOff()],
      runs: (resource) => fake.runs(resource.written),
      killHost: fake.killHost,
      nowUs: time.nowUs,
      async until(condition) {
        while (!condition()) {
          if (!time.step()) throw new Error('nothing more will happen, and what was waited for has not');
        }
      },
      close: async () => undefined,
    };
  });
});
