import { describe } from 'vitest';
import { agentHostContract } from '../../../compatibility/contract/agent-host-contract.ts';
import { openRealHarness } from './real-harness.ts';

describe('agent host', () => {
  agentHostContract(openRealHarness);
});
