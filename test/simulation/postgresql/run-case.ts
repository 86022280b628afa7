/** Runs one seed or one trial in a new world. */
import { setImmediate } from 'node:timers/promises';
import { Draw } from '../../../src/simulator/world/draw.ts';
import { Violation } from './checks.ts';
import { Faults } from './faults.ts';
import { Scheduler } from './scheduler.ts';
import { copyOf } from './server.ts';
import { trials } from './trials.ts';
import { World } from './world.ts';

/** A seed, or the name of a trial. */
export type Case = number | string;

export interface Run {
  readonly violation: Violation | undefined;
  readonly lines: readonly string[];
  readonly writes: number;
  readonly seconds: number;
  readonly covered: readonly string[];
}

const faultSeconds = 40;
const recoverySeconds = 60;

export async function runCase(which: Case): Promise<Run> {
  const world = new World();
  const { checks, lines, time } = world;
  const scheduler = new Scheduler();
  const fail = (error: unknown): undefined => {
    checks.violation ??=
      error instanceof Violation ? error : new Violation('no exception', `${(error as Error).stack}`);
  };
  process.on('unhandledRejection', fail);
  for (const node of world.nodes) scheduler.manage(node);
  const running = typeof which === 'number' ? runSeed(world, scheduler, which) : trials[which]!(world, scheduler);
  // Node.js reports the manager's rejected promises only when the event loop continues.
  const covered = await running.finally(setImmediate).catch(fail);
  process.off('unhandledRejection', fail);
  return {
    violation: checks.violation,
    lines,
    writes: checks.writes,
    seconds: time.nowMs / 1000,
    covered: covered ?? [],
  };
}

async function runSeed(world: World, scheduler: Scheduler, seed: number): Promise<string[]> {
  const { nodes, checks } = world;
  const draw = new Draw(seed, 'pair');
  const strict = String(seed % 3 === 0);
  world.trace(`strict is ${strict}`);
  for (const node of nodes) node.parameters = { strict };
  scheduler.fenceMs = draw.logUniform(500, 15_000);
  if (draw.chance(0.5)) nodes[1].server.data = copyOf(nodes[0].server.data!, { isStandby: true });
  if (draw.chance(0.8)) await checks.recovers(10);
  const faults = new Faults(world, scheduler, seed);
  await faults.run(faultSeconds);
  const isForced = await forceIfAsked(world);
  await checks.recovers(recoverySeconds);
  return [...faults.covered, ...(isForced ? ['forced promotion'] : [])];
}

/** Only replaced data permits the pair to wait for a command, and the status must then name it. */
async function forceIfAsked(world: World): Promise<boolean> {
  const { nodes, checks } = world;
  if (checks.replaced.size === 0) return false;
  await world.pass(recoverySeconds);
  if (!nodes.some(({ report }) => report.detail?.includes('pairbeat postgresql promote'))) return false;
  for (const node of nodes) if ((await node.force()) === undefined) return true;
  return false;
}
