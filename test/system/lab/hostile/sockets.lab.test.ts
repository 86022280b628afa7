/**
 * Lab tests of S18 (bounded resources) with slow, greedy and malformed clients on every control socket and the FIFO.
 * The daemon must stay on time and serve other clients.
 */
import { join } from 'node:path';
import { connect } from '../../../../src/client/connection.ts';
import { defaultLimits } from '../../../../src/daemon/control/limits.ts';
import { eventually, expectAtMost, expectEqual, expectTrue, waitTimeoutMs } from '../../../../src/demo/lab/expect.ts';
import type { Host } from '../../../../src/demo/lab/host.ts';
import { sleep } from '../../../../src/demo/lab/machine.ts';
import { Pair } from '../../../../src/demo/lab/pair.ts';
import type { RightsClass } from '../../../../src/protocol/verbs.ts';
import { type LabTest, type LabTestContext, labTest } from '../runner.ts';
import { usageOf } from './flood.ts';

const growthLimitKb = 64 * 1024;
/** The log allows a burst of a hundred lines per code, and then one a second. */
const logLinesLimit = 160;

const everySocket: readonly RightsClass[] = ['read', 'operate', 'admin'];

interface Greed {
  /** The kinds of client, as `greedy-main.ts` names them. */
  readonly kinds: readonly string[];
  readonly seconds: number;
  /** The problem codes that some clients must receive. */
  readonly told: readonly string[];
  /** Set if the clients fill the sockets, so that only earlier connections are served. */
  readonly crowd?: true;
}

const crowd: Greed = { kinds: ['silent', 'churn'], seconds: 1, told: ['too-many-clients'], crowd: true };
const greed: Greed = {
  kinds: ['half', 'slow', 'large', 'deep', 'noise', 'pipelined', 'unread', 'refused', 'fifo'],
  seconds: 2,
  told: ['frame-oversized', 'frame-malformed', 'frame-too-complex', 'request-malformed', 'unknown-verb'],
};

async function serveOthers(context: LabTestContext, cases: readonly Greed[]): Promise<void> {
  const lab = await context.lab();
  const pair = new Pair(lab, { keepaliveMs: 100, deadtimeMs: 2000 });
  await pair.startBoth();
  for (const each of cases) await endure(context, pair, each);
}

async function endure(context: LabTestContext, pair: Pair, { kinds, seconds, told, crowd }: Greed): Promise<void> {
  const [node1, node2] = [pair.lab.host('node1'), pair.lab.host('node2')];
  const daemon = pair.daemon(node1);
  const before = { ...usageOf(daemon.pid), lines: daemon.output().split('\n').length };
  const friends = await Promise.all(everySocket.map((rights) => connect(node1.path('/run/heartbeat'), rights)));
  const script = join(import.meta.dirname, 'greedy-main.js');
  const greedy = node1.exec([process.execPath, script, '/run/heartbeat', String(seconds), told.join(), ...kinds]);
  await sleep(500);
  const waitsMs = await Promise.all(
    friends.map(async (friend) => {
      if (!friend.ok) throw new Error(friend.problem.code);
      const askedMs = performance.now();
      const answer = await friend.value.request('status', {}, { timeoutMs: waitTimeoutMs });
      expectTrue(answer.ok, `a friend is answered beside ${kinds.join(', ')}`, answer);
      friend.value.close();
      return Math.round(performance.now() - askedMs);
    }),
  );
  const result = await greedy;
  const after = { ...usageOf(daemon.pid), lines: daemon.output().split('\n').length };
  const grownKb = after.residentKb - before.residentKb;
  context.note(
    `${kinds.join(' ')}: friends waited ${waitsMs.join(', ')} ms; ${after.cpuMs - before.cpuMs} ms of processor in ${seconds} s, ${Math.round(grownKb / 1024)} MB more`,
  );
  for (const code of told) expectTrue(result.stdout.includes(`"${code}"`), `somebody was told ${code}`, result.stdout);
  expectEqual(
    (await pair.status(node2))?.nodes.map(({ status }) => status),
    ['active', 'active'],
    `${kinds.join(' ')}: both nodes, as node2 sees them`,
  );
  expectEqual(pair.httpdActions(node2), [], 'what node2 did to the web server');
  expectAtMost(grownKb, growthLimitKb, 'kB that the daemon grew by');
  expectAtMost(after.lines - before.lines, logLinesLimit, 'lines in its log');
  if (crowd === undefined) return;
  // The daemon notices that the clients have gone only when it reads each socket, and the next case needs almost all
  // connections.
  for (const rights of everySocket)
    await eventually(
      `who comes after the crowd is served with the rights to ${rights}, and is the only client`,
      () => clientsOf(node1, rights),
      (clients) => clients === 1,
      // Time out before leaked connections would be closed as idle.
      defaultLimits.idleMs / 2,
    );
}

/** Returns the number of clients on all sockets, as this socket reports it, or the problem. */
async function clientsOf(host: Host, rights: RightsClass): Promise<number | string | undefined> {
  const client = await connect(host.path('/run/heartbeat'), rights, waitTimeoutMs);
  if (!client.ok) return client.problem.code;
  const answer = await client.value.request('status', {}, { timeoutMs: waitTimeoutMs });
  client.value.close();
  return answer.ok ? answer.value.counters['controlClients'] : answer.problem.code;
}

export const socketTests: readonly LabTest[] = [
  labTest('greedy, slow and malformed clients: the daemon keeps sending keepalives and serves others', (context) =>
    serveOthers(context, [crowd, greed]),
  ),
];

/** One test per kind of client, so that a failure names it. */
export const longSocketTests: readonly LabTest[] = [...crowd.kinds, ...greed.kinds].map((kind) =>
  labTest(`clients: ${kind}`, (context) => serveOthers(context, [{ kinds: [kind], seconds: 5, told: [] }])),
);
