/**
 * `npm run bench -- steps` measures how long one event blocks a daemon with many groups, including the journal. It runs
 * two nodes in one process, without sockets and disks, with the daemon's V8 flags.
 */

import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { fileURLToPath } from 'node:url';
import { Command } from 'commander';
import { parseConfiguration } from '../../src/core/config/parse-configuration.ts';
import { type EngineEffect, type EngineEvent, engineDeadline, runEngine, runTimers } from '../../src/core/engine.ts';
import type { NetworkReachability } from '../../src/core/network/reachability.ts';
import type { NodeEvent } from '../../src/core/node/events.ts';
import { createEngine } from '../../src/daemon/engine-factory.ts';
import { createFlightRecorder } from '../../src/daemon/journal/flight-recorder.ts';
import { answerTo } from '../../src/daemon/startup/warm-up.ts';
import { formatTable } from '../../src/demo/lab/table.ts';
import { resultBatchMax } from '../../src/io/agent-host/host-connection.ts';
import { encodeLine } from '../../src/io/journal/line.ts';
import { realtimeNodeFlags } from '../../src/io/system/replace-process.ts';
import type { Operation } from '../../src/ports/agents.ts';
import { summarize } from './statistics.ts';

interface Options {
  readonly groups: string;
  readonly rounds: string;
}

interface Step {
  readonly during: string;
  readonly event: string;
  readonly ms: number;
}

const program = new Command('bench:steps')
  .description('the longest step of a daemon with many groups')
  .option('--groups <number>', 'groups, each an address', '300')
  .option('--rounds <number>', 'times that everything moves to and fro', '5');

const again = process.argv.includes('--as-daemon');
if (again) measure(program.parse(process.argv.filter((word) => word !== '--as-daemon')).opts<Options>());
else {
  program.parse();
  const argv = [...realtimeNodeFlags, fileURLToPath(import.meta.url), ...process.argv.slice(2), '--as-daemon'];
  process.exitCode = spawnSync(process.execPath, argv, { stdio: 'inherit' }).status ?? 1;
}

function measure({ groups, rounds }: Options): void {
  const steps: Step[] = [];
  const pair = [daemon('node1', Number(groups)), daemon('node2', Number(groups))] as const;
  const world = { nowUs: 1_000_000_000, pair, steps };
  for (const one of pair) {
    const hello = { hostPid: 1, adopted: false, inventory: [], guardianActed: false, lastBeatUs: 0 };
    const cables = one.engine.node.groups.map(({ key }) => ({ key, device: 'eth0', cable: 'connected', missing: [] }));
    const network = { groups: cables, cutOff: [] } as NetworkReachability;
    tell(one, { type: 'boot', nowUs: world.nowUs, generation: 1, hello, stickyStopFailures: [], network });
    one.inbox.push({ to: 'transport', event: { type: 'start', nowUs: world.nowUs } });
  }
  run(world, 'start', 3000);
  expectAllOn(pair[0]);
  for (let round = 0; round < Number(rounds); round++) {
    for (const verb of ['standby', 'takeover'] as const) {
      tell(pair[0], {
        ...{ type: 'command', nowUs: world.nowUs, requestId: round, who: 'bench' },
        command: { verb, scope: 'all' },
      });
      run(world, verb, 1000);
      expectAllOn(pair[verb === 'standby' ? 1 : 0]);
    }
    run(world, 'rest', 25_000);
  }
  pair[0].alive = false;
  run(world, 'crash of the other', 3000);
  expectAllOn(pair[1]);
  const rows = [...new Set(steps.map(({ during }) => during))].map((during) => {
    const own = steps.filter((step) => step.during === during);
    const longest = own.reduce((most, step) => (step.ms > most.ms ? step : most));
    const { medianMs } = summarize(own.map(({ ms }) => ms));
    return [during, String(own.length), medianMs.toFixed(3), longest.ms.toFixed(1), longest.event];
  });
  console.log(formatTable(['during', 'steps', 'median ms', 'longest ms', 'with'], rows, 1));
}

function expectAllOn({ engine: { node } }: Daemon): void {
  const missing = node.groups.filter(({ ownership }) => ownership !== 'running').length;
  if (missing > 0) throw new Error(`${missing} groups do not run on ${node.options.self}: nothing was measured`);
}

interface Daemon {
  readonly engine: ReturnType<typeof engineOf>;
  readonly recorder: ReturnType<typeof createFlightRecorder>;
  readonly inbox: EngineEvent[];
  readonly running: Set<string>;
  /** The number of agent results in the current batch. */
  inARow: number;
  alive: boolean;
}

interface World {
  nowUs: number;
  readonly pair: readonly [Daemon, Daemon];
  readonly steps: Step[];
}

function daemon(node: string, groups: number): Daemon {
  const engine = engineOf(node, groups);
  const recorder = createFlightRecorder({
    self: engine.node.options.self,
    engine,
    sink: { append: (record) => void encodeLine(record), isSegmentDue: () => false, beginSegment: () => undefined },
    describeLine: () => '',
  });
  engine.observer = recorder.observer;
  return { engine, recorder, inbox: [], running: new Set(), inARow: 0, alive: true };
}

function engineOf(node: string, groups: number) {
  const haCf = ['keepalive 100ms', 'deadtime 1', 'initdead 2', 'bcast eth0', 'auto_failback on', 'node node1 node2'];
  const lines = Array.from({ length: groups }, (_, at) => `node1 IPaddr::10.1.${at >> 7}.${1 + (at & 127)}/16/eth0`);
  const parsed = parseConfiguration(
    {
      haCf: `${haCf.join('\n')}\n`,
      haresources: `${lines.join('\n')}\n`,
      authkeys: 'auth 1\n1 sha256 benchmark-only-key-of-some-length\n',
    },
    { nodeName: node, directory: '/etc/ha.d', sha256: (text) => createHash('sha256').update(text).digest('hex') },
  );
  if (parsed.configuration === undefined) throw new Error(JSON.stringify(parsed.findings));
  const engine = createEngine(parsed.configuration, {
    ...{ uuid: node.slice(-1).repeat(32), generation: 1, persistedPeers: [], seed: 1, entropy: node },
    ...{ wallSeconds: 1_800_000_000, loadAverage: '0.1' },
  });
  if (!engine.ok) throw new Error(engine.problem.code);
  return engine.value;
}

function tell({ inbox }: Daemon, event: NodeEvent): void {
  inbox.push({ to: 'node', event });
}

function isResult({ event }: EngineEvent): boolean {
  return event.type === 'operationResult';
}

function run(world: World, during: string, forMs: number): void {
  const endUs = world.nowUs + forMs * 1000;
  while (world.nowUs < endUs) {
    const one = world.pair.find(({ alive, inbox }) => alive && inbox.length > 0);
    if (one !== undefined) {
      const first = one.inbox.shift()!;
      const next = one.inbox[0];
      one.inARow = isResult(first) && next !== undefined && isResult(next) ? (one.inARow + 1) % resultBatchMax : 0;
      const together = one.inARow > 0 ? { isFollowed: true } : {};
      const event = { ...first, event: { ...first.event, nowUs: world.nowUs, ...together } } as EngineEvent;
      timed(world, one, during, event.event.type, (effects) => {
        one.recorder.event(world.nowUs, event);
        runEngine(one.engine, event, world.nowUs, effects);
      });
      continue;
    }
    const living = world.pair.filter(({ alive }) => alive);
    const dueUs = Math.min(...living.map(({ engine }) => engineDeadline(engine) ?? endUs), endUs);
    world.nowUs = Math.max(world.nowUs + 1, dueUs);
    for (const each of living)
      if ((engineDeadline(each.engine) ?? endUs) <= world.nowUs)
        timed(world, each, during, 'timer', (effects) => runTimers(each.engine, world.nowUs, effects));
  }
}

function timed(
  world: World,
  self: Daemon,
  during: string,
  event: string,
  work: (effects: EngineEffect[]) => void,
): void {
  const effects: EngineEffect[] = [];
  // Measure CPU time, so that other load does not count.
  const from = process.cpuUsage();
  work(effects);
  for (const effect of effects) self.recorder.effect(world.nowUs, effect);
  self.recorder.settled(world.nowUs);
  const { user, system } = process.cpuUsage(from);
  world.steps.push({ during, event, ms: (user + system) / 1000 });
  const peer = world.pair.find((one) => one !== self)!;
  for (const effect of effects) deliver(effect, self, peer, world.nowUs);
}

function deliver(effect: EngineEffect, self: Daemon, peer: Daemon, nowUs: number): void {
  if (effect.type === 'transmit' && peer.alive) {
    const { link, bytes } = effect;
    peer.inbox.push({ to: 'transport', event: { type: 'datagram', nowUs, link, bytes, source: 'bench' } });
  }
  const answer = effect.type === 'operation' ? resultOf(effect.operation, self, nowUs) : answerTo(effect, nowUs);
  if (answer !== undefined) self.inbox.push(answer);
}

function resultOf({ id, action, group }: Operation, { running }: Daemon, nowUs: number): EngineEvent {
  if (action === 'start') running.add(group);
  if (action === 'stop') running.delete(group);
  const outcome = action !== 'status' ? 'done' : running.has(group) ? 'running' : 'not-running';
  return {
    to: 'node',
    event: { type: 'operationResult', nowUs, result: { id, outcome, startedUs: nowUs, finishedUs: nowUs } },
  };
}
