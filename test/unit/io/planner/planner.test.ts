/**
 * Tests how the daemon handles a planner process that dies or is slow, with a small program in place of the planner.
 */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createPlanner } from '../../../../src/io/planner/planner.ts';
import { signal } from '../../../../src/io/process/process-identity.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

/** A planner that exits at its first question. Its successor replies. */
const dying = `
import { existsSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
const mark = process.argv[2] + '/died';
for await (const line of createInterface({ input: process.stdin })) {
  const { type, question } = JSON.parse(line);
  if (type !== 'ask') continue;
  if (!existsSync(mark)) {
    writeFileSync(mark, '');
    process.exit(1);
  }
  process.stdout.write(JSON.stringify({ type: 'planned', plan: { id: question.id, tasks: [], idle: [] } }) + '\\n');
}
`;

it('sends a question asked while no planner runs to the next planner', async () => {
  const directory = temporaryDirectory();
  const entry = join(directory, 'dying.mjs');
  writeFileSync(entry, dying);
  const access = { users: [], groups: [] } as never;
  const planner = createPlanner({
    ...{ directory, node: 'node1', peer: 'node2', runDir: directory, access },
    ...{ entry, restartDelayMs: 1 },
  });
  const question = { configuration: '', quorum: true, canFence: false, nodes: [] };
  const answered = await new Promise<number>((resolve) => {
    planner.open({
      configured: () => undefined,
      planned: ({ id }) => resolve(id),
      situation: () => undefined,
      assessed: () => undefined,
      attributesSettled: () => undefined,
      toPeer: () => undefined,
      problem: () => undefined,
      // The core asks again at once.
      lost: () => planner.requestPlan({ id: 2, ...question }),
    });
    planner.requestPlan({ id: 1, ...question });
  });
  planner.close();
  rmSync(directory, { recursive: true });
  expect(answered).toBe(2);
});

/** Stops itself again and again for two seconds before it answers. */
const crawling = `
import { createInterface } from 'node:readline';
const lines = createInterface({ input: process.stdin });
process.stdout.write(JSON.stringify({ type: 'settled', ids: [process.pid] }) + '\\n');
for await (const line of lines) {
  const { type, question } = JSON.parse(line);
  if (type !== 'ask') continue;
  for (const until = Date.now() + 2000; Date.now() < until; ) process.kill(process.pid, 'SIGSTOP');
  process.stdout.write(JSON.stringify({ type: 'planned', plan: { id: question.id, tasks: [], idle: [] } }) + '\\n');
}
`;

it.each([
  ['waits for a planner that is slow', true, 'planned'],
  ['replaces a planner that stays stopped', false, 'no answer within 800 ms: it is stopped'],
])('%s', async (_name, isWoken, expected) => {
  const directory = temporaryDirectory();
  const entry = join(directory, 'crawling.mjs');
  writeFileSync(entry, crawling);
  const access = { users: [], groups: [] } as never;
  const planner = createPlanner({
    ...{ directory, node: 'node1', peer: 'node2', runDir: directory, access },
    ...{ entry, answerTimeoutMs: 800 },
  });
  let waking: NodeJS.Timeout | undefined;
  const outcome = await new Promise<string>((resolve) => {
    planner.open({
      configured: () => undefined,
      planned: () => resolve('planned'),
      situation: () => undefined,
      assessed: () => undefined,
      // The program reports its process ID with this message.
      attributesSettled([pid]) {
        if (isWoken) waking = setInterval(() => signal(Number(pid), 'SIGCONT'), 50);
        planner.requestPlan({ id: 1, configuration: '', quorum: true, canFence: false, nodes: [] });
      },
      toPeer: () => undefined,
      problem: () => undefined,
      lost: resolve,
    });
  });
  clearInterval(waking);
  planner.close();
  rmSync(directory, { recursive: true });
  expect(outcome).toBe(expected);
});

/** Answers three pings, and then runs `failure`. Nobody asks it for a plan. */
const failingWhenIdle = (failure: string) => `
import { createInterface } from 'node:readline';
let pings = 0;
for await (const line of createInterface({ input: process.stdin })) {
  if (JSON.parse(line).type !== 'ping') continue;
  pings += 1;
  if (pings <= 3) process.stdout.write(JSON.stringify({ type: 'pong' }) + '\\n' + JSON.stringify({ type: 'settled', ids: [] }) + '\\n');
  else ${failure};
}
`;

it.each([
  ['is stopped', "process.kill(process.pid, 'SIGSTOP')"],
  ['is busy and does not answer', 'for (;;)'],
  ['is idle and does not answer', ''],
])('replaces a planner that %s while no plan is outstanding', async (reason, failure) => {
  const directory = temporaryDirectory();
  const entry = join(directory, 'failing.mjs');
  writeFileSync(entry, failingWhenIdle(failure));
  const access = { users: [], groups: [] } as never;
  const planner = createPlanner({
    ...{ directory, node: 'node1', peer: 'node2', runDir: directory, access },
    ...{ entry, answerTimeoutMs: 800 },
  });
  let answers = 0;
  const outcome = await new Promise<string>((resolve) => {
    planner.open({
      configured: () => undefined,
      planned: () => undefined,
      situation: () => undefined,
      assessed: () => undefined,
      attributesSettled() {
        answers += 1;
      },
      toPeer: () => undefined,
      problem: () => undefined,
      lost: resolve,
    });
  });
  planner.close();
  rmSync(directory, { recursive: true });
  expect({ answers, outcome }).toEqual({ answers: 3, outcome: `no answer within 800 ms: it ${reason}` });
});
