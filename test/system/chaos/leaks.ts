/**
 * Detects leaks in a chaos round: memory and descriptors that grow while the pair runs, and anything that remains after
 * it has stopped.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Host } from '../../../src/demo/lab/host.ts';
import { exec } from '../../../src/demo/lab/processes.ts';
import { nodeNames } from './configuration.ts';
import type { World } from './world.ts';

export interface Sample {
  readonly node: string;
  readonly program: 'daemon' | 'agent host';
  readonly pid: number;
  readonly atMs: number;
  readonly descriptors: number;
  readonly rssKb: number;
}

export interface Growth {
  readonly samples: number;
  readonly descriptorsMost: number;
  /** The largest growth of any run of the program, from its first two idle samples to its last. */
  readonly descriptorsGrowth: number;
  readonly rssMostMb: number;
  readonly rssGrowthMb: number;
}

/** Takes a sample. The pair must be idle, so that samples are comparable. */
export function sample(world: World): Sample[] {
  return nodeNames.flatMap((node) => {
    const host = world.lab.host(node);
    if (!host.running) return [];
    return host.processes().flatMap(({ pid, argv }): Sample[] => {
      const ofProgram = programOf(argv);
      const measured = ofProgram === undefined ? undefined : measure(pid);
      return measured === undefined ? [] : [{ node, program: ofProgram!, pid, atMs: performance.now(), ...measured }];
    });
  });
}

function programOf(argv: readonly string[]): Sample['program'] | undefined {
  if (argv.some((word) => word.endsWith('/agent-host.js'))) return 'agent host';
  return argv.some((word) => word.endsWith('/heartbeat.js')) && argv.includes('-f') ? 'daemon' : undefined;
}

function measure(pid: number): { readonly descriptors: number; readonly rssKb: number } | undefined {
  try {
    const descriptors = readdirSync(`/proc/${pid}/fd`).length;
    const rssKb = Number(/^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1] ?? 0);
    return { descriptors, rssKb };
  } catch {
    return undefined;
  }
}

/** Computes the growth within each run of a program. */
export function growthOf(samples: readonly Sample[], program: Sample['program']): Growth {
  const runs = new Map<string, Sample[]>();
  for (const one of samples) {
    if (one.program !== program) continue;
    const key = `${one.node} ${one.pid}`;
    runs.set(key, [...(runs.get(key) ?? []), one]);
  }
  const growth = { samples: 0, descriptorsMost: 0, descriptorsGrowth: 0, rssMostMb: 0, rssGrowthMb: 0 };
  for (const life of runs.values()) {
    const last = life.at(-1)!;
    // At the first sample the program may still be starting.
    const begin = (of: (one: Sample) => number): number => Math.max(...life.slice(0, 2).map(of));
    growth.samples += life.length;
    growth.descriptorsMost = Math.max(growth.descriptorsMost, ...life.map((one) => one.descriptors));
    growth.descriptorsGrowth = Math.max(growth.descriptorsGrowth, last.descriptors - begin((one) => one.descriptors));
    growth.rssMostMb = Math.max(growth.rssMostMb, ...life.map((one) => one.rssKb / 1024));
    growth.rssGrowthMb = Math.max(growth.rssGrowthMb, (last.rssKb - begin((one) => one.rssKb)) / 1024);
  }
  return growth;
}

/** Describes everything that remains after both daemons were stopped. */
export async function leftovers(world: World, sharedMemoryBefore: readonly string[]): Promise<string[]> {
  const found: string[] = [];
  for (const host of world.lab.hosts) {
    found.push(...host.processes().map(({ argv }) => `process on ${host.name}: ${argv.join(' ')}`));
    found.push(...temporaryFiles(host));
  }
  const rules = await exec('nft', ['list', 'tables']);
  found.push(
    ...rules.stdout
      .split('\n')
      .filter((line) => line !== '')
      .map((line) => `nftables: ${line}`),
  );
  found.push(...controlGroups().map((name) => `control group ${name}`));
  found.push(
    ...sharedMemory()
      .filter((name) => !sharedMemoryBefore.includes(name))
      .map((name) => `shared memory ${name}`),
  );
  const links = await exec('ip', ['-o', 'link']);
  // Check only this lab's ports, because the kernel removes those of a closed lab with a delay.
  const ports = [...links.stdout.matchAll(/: (p(\d+)m\d+g\d+[^@:]*)/g)]
    .filter(([, , lab]) => Number(lab) === world.lab.number)
    .map(([, name]) => name);
  const wanted = [...world.lab.hosts, world.lab.client, world.lab.observer].flatMap((one) =>
    one.running ? one.devices.map((device) => one.port(device)) : [],
  );
  if (ports.length !== wanted.length)
    found.push(`ports at the switches: ${ports.join(' ')} instead of ${wanted.join(' ')}`);
  return found;
}

export function sharedMemory(): string[] {
  return existsSync('/dev/shm') ? readdirSync('/dev/shm') : [];
}

/** Lists temporary files that should have been renamed. */
function temporaryFiles(host: Host): string[] {
  const roots = [host.stateDirectory, host.configurationDirectory, host.path('/run/heartbeat')];
  return roots.flatMap((root) =>
    existsSync(root)
      ? readdirSync(root, { recursive: true })
          .map(String)
          .filter((name) => /\.(tmp|new|partial)|\.tmp-|~$/.test(name))
          .map((name) => `file on ${host.name}: ${join(root, name)}`)
      : [],
  );
}

function controlGroups(): string[] {
  const root = '/sys/fs/cgroup/pids';
  return existsSync(root) ? readdirSync(root).filter((name) => name.startsWith(`pairbeat-chaos-${process.ppid}-`)) : [];
}
