/** Measures what a node uses, from its kernel and its file systems. */
import { lstatSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type Host, textOf } from '../hosts/host.ts';

export const programs = ['daemon', 'agent-host', 'planner'] as const;
export type Program = (typeof programs)[number];

const commandOf: Readonly<Record<Program, RegExp>> = {
  daemon: /node .*\/heartbeat(\.js)? -f$/,
  'agent-host': /node .*\/agent-host\.js /,
  planner: /node .*\/planner\.js /,
};

export interface ProcessSample {
  readonly program: Program;
  readonly pid: number;
  readonly ageSeconds: number;
  readonly pssKiB: number;
  /** The heap and the stacks, including what is swapped out. Unlike PSS, it does not depend on other processes. */
  readonly anonymousKiB: number;
  readonly descriptors: number;
  readonly threads: number;
}

export interface NodeSample {
  readonly node: string;
  /** How often the host has gone down. A boot empties /run. */
  readonly boot: number;
  readonly processes: readonly ProcessSample[];
  /** All processes of the cluster service, including the agents that run at this moment. */
  readonly processCount: number;
  /** The state directory without its journal. */
  readonly stateKiB: number;
  /** The step journal and the event history. */
  readonly journalKiB: number;
  /** /run without systemd's journal. */
  readonly runKiB: number;
  /** /var/log, with ha-log and systemd's journal. */
  readonly logsKiB: number;
}

export interface Sample {
  readonly seconds: number;
  readonly rounds: number;
  readonly nodes: readonly NodeSample[];
}

const ticksPerSecond = 100;

export function sampleNode(host: Host, boot: number): NodeSample {
  const processes = host.processesOf('heartbeat.service');
  const pidOf = (program: Program): number | undefined =>
    processes.find(({ command }) => commandOf[program].test(command))?.pid;
  return {
    node: host.name,
    boot,
    processes: programs.flatMap((program) => sampleProcess(program, pidOf(program)) ?? []),
    processCount: processes.length,
    stateKiB: diskUseKiB(host.path('/var/lib/heartbeat'), 'journal'),
    journalKiB: diskUseKiB(host.path('/var/lib/heartbeat/journal')),
    runKiB: diskUseKiB(host.path('/run'), 'log'),
    logsKiB: diskUseKiB(host.path('/var/log')),
  };
}

/** Returns nothing if the process has ended. */
export function sampleProcess(program: Program, pid: number | undefined): ProcessSample | undefined {
  if (pid === undefined) return undefined;
  const descriptors = entriesOf(`/proc/${pid}/fd`).length;
  const threads = entriesOf(`/proc/${pid}/task`).length;
  // Field 22 of proc_pid_stat(5).
  const startTicks = Number(textOf(`/proc/${pid}/stat`).split(') ')[1]?.split(' ')[19]);
  const memory = textOf(`/proc/${pid}/smaps_rollup`);
  if (memory === '') return undefined;
  const kiB = (name: string): number => Number(new RegExp(`^${name}: +(\\d+)`, 'm').exec(memory)?.[1]);
  const ageSeconds = Math.round(Number.parseFloat(textOf('/proc/uptime')) - startTicks / ticksPerSecond);
  return {
    program,
    pid,
    ageSeconds,
    pssKiB: kiB('Pss'),
    anonymousKiB: kiB('Anonymous') + kiB('Swap'),
    descriptors,
    threads,
  };
}

/** Adds up the allocated blocks below a folder, without its entry `except`. It follows no link. */
export function diskUseKiB(folder: string, except?: string): number {
  let total = 0;
  for (const name of entriesOf(folder)) {
    const entry = name === except ? undefined : lstatSync(join(folder, name), { throwIfNoEntry: false });
    if (entry !== undefined) total += entry.blocks / 2 + (entry.isDirectory() ? diskUseKiB(join(folder, name)) : 0);
  }
  return total;
}

function entriesOf(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
