import { beforeEach, expect, it } from 'vitest';
import { formatLsn } from '../../../../src/postgresql/server/lsn.ts';
import type { SimulatedNode } from '../../../simulation/postgresql/node.ts';
import { lsnOf } from '../../../simulation/postgresql/server.ts';
import { World } from '../../../simulation/postgresql/world.ts';

let world: World;
let a: SimulatedNode;
let b: SimulatedNode;

beforeEach(async () => {
  world = new World();
  [a, b] = world.nodes;
  for (const node of [a, b]) await node.run('start');
  await a.run('promote');
  await world.checks.recovers(5);
});

/** Returns the decisions since the last call. */
const decisions = ({ log }: SimulatedNode): string[] => log.splice(0).filter((line) => line.includes(' This node: '));
const lines = (...patterns: readonly RegExp[]): unknown[] => patterns.map((pattern) => expect.stringMatching(pattern));

it('logs the first copy, and the position of the grant on both nodes', () => {
  const position = /wait for the replica from (\S+) on, and it is offered a grant/.exec(decisions(a).join())?.[1];
  expect(decisions(b)).toEqual(
    lines(
      /now replica in term 0\. This node: no record, empty data directory/,
      /now replica in term 1\..*Peer: alone in term 1, .* primary/,
      /replaced by a full copy/,
      new RegExp(`holds a grant, because it has flushed ${position}\\.`),
      /now replica in term 1 and period/,
    ),
  );
});

it('logs a failover and the rewind with terms, timelines and positions', async () => {
  for (const node of [a, b]) decisions(node);
  a.server.commit();
  a.reboot();
  await world.pass(2);
  const received = formatLsn(lsnOf(b.server.data!.wal.length));
  await b.run('promote');
  await world.pass(1);
  expect(decisions(b)).toEqual(
    lines(
      new RegExp(
        `promoted, because this copy holds a grant.*term 1.*timeline 1, received ${received}\\. Peer: instance stopped`,
      ),
      /now alone in term 2/,
      /Commits do not wait/,
    ),
  );
  await a.run('start');
  await world.pass(1);
  expect(decisions(a)).toContainEqual(expect.stringMatching(/is rewound.*timeline 2.*Peer: alone in term 2/));
});

it('logs why a replica was given up, the demotion, and the refused promotion', async () => {
  for (const node of [a, b]) decisions(node);
  b.faults.add('replication');
  await world.pass(60);
  await a.run('demote');
  await b.run('promote');
  expect(decisions(a)).toEqual(
    lines(
      /challenges.*does not receive WAL.*Peer: .*holds a grant/,
      /now alone in term 1\. This node: shared/,
      /Commits do not wait/,
      /demoted.*flushed \S+ on timeline 2/,
    ),
  );
  expect(decisions(b)).toEqual(lines(/answers the peer's challenge/, /refused.*may lack.*Peer: alone in term 1/));
});

it('logs a rejoin that changes no data', async () => {
  b.server.kill();
  await world.pass(3);
  expect(decisions(b)).toContainEqual(expect.stringContaining('without a rewind or copy'));
});

it('logs a repeated decision once a minute', async () => {
  decisions(b);
  b.facts.role = 'unfenced';
  for (let count = 0; count < 10; count += 1) {
    await b.run('promote');
    await world.pass(10);
  }
  expect(decisions(b)).toEqual(lines(/refused/, /refused/));
});
