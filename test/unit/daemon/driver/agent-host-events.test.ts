import { expect, it } from 'vitest';
import { createAgentHostEvents } from '../../../../src/daemon/driver/agent-host-events.ts';
import { emptyHello } from '../../core/node/lone-node.ts';

it("queues the agent host's reports until the boot, and then delivers them in order with the current time", () => {
  const reported: unknown[] = [];
  let nowUs = 1;
  const news = createAgentHostEvents(({ event }) => reported.push(event), { nowUs: () => nowUs });
  news.handlers.guardianActed([]);
  news.handlers.lost('the agent host ended');
  expect(reported).toEqual([]);
  nowUs = 2;
  news.begin();
  nowUs = 3;
  news.handlers.ready(emptyHello);
  expect(reported).toMatchObject([
    { type: 'guardianActed', nowUs: 2 },
    { type: 'hostLost', nowUs: 2 },
    { type: 'hostReady', nowUs: 3 },
  ]);
});
