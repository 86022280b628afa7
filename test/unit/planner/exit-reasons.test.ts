/** Tests that the exit reason of an agent on one node is available to tools on its peer. */
import { expect, it } from 'vitest';
import type { CrmFailure, CrmNode, CrmQuestion } from '../../../src/core/node/crm-plan.ts';
import { ExitReasonExchange } from '../../../src/planner/exit-reasons.ts';

const failure: CrmFailure = { resource: 'web', task: 'start', intervalMs: 0, exitCode: 1, count: 1, ageMs: 5 };
const node = (name: string, failures: readonly CrmFailure[]): CrmNode => ({
  name,
  state: 'member',
  resources: {},
  failures,
  attributes: {},
});
const seenBy = (failures: readonly CrmFailure[]): CrmQuestion => ({
  id: 1,
  configuration: '',
  quorum: true,
  canFence: false,
  nodes: [node('alpha', failures), node('beta', [])],
});

it('fetches the exit reasons from the peer, once for each failure', async () => {
  let asked = 0;
  const alpha = new ExitReasonExchange({
    node: 'alpha',
    send: (body) => void beta.receive(body),
    situation: async () => seenBy([{ ...failure, reason: 'port 80 is\ntaken' }]),
  });
  const beta: ExitReasonExchange = new ExitReasonExchange({
    node: 'beta',
    send: (body) => {
      asked += 1;
      expect(alpha.receive(body)).toBe(true);
    },
    situation: async () => undefined,
  });
  for (let time = 0; time < 2; time += 1) {
    const withReasons = await beta.withPeerReasons(seenBy([failure]));
    expect(withReasons.nodes[0]?.failures).toEqual([{ ...failure, reason: 'port 80 is taken' }]);
  }
  expect(asked).toBe(1);
  expect(beta.receive(new TextEncoder().encode('something else'))).toBe(false);
});

it('omits them if the peer does not reply, and does not ask again', async () => {
  let asked = 0;
  const exchange = new ExitReasonExchange({
    node: 'beta',
    send: () => {
      asked += 1;
    },
    situation: async () => undefined,
  });
  for (let time = 0; time < 2; time += 1)
    expect(await exchange.withPeerReasons(seenBy([failure]))).toEqual(seenBy([failure]));
  expect(asked).toBe(1);
});
