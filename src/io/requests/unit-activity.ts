/** Reads from a unit's control group whether its processes work, which distinguishes an overloaded service from a hung one. */
import { readFile } from 'node:fs/promises';

export interface UnitSample {
  /** The kernel's state letter of each thread, such as `R` or `D`. It is empty without cgroup v2. */
  readonly states: string;
  readonly cpuMs: number;
}

const read = (path: string): Promise<string> => readFile(path, 'latin1').catch(() => '');

const readAll = async (controlGroups: readonly string[], name: string): Promise<string> =>
  (await Promise.all(controlGroups.map((group) => read(`/sys/fs/cgroup${group}/${name}`)))).join('\n');

/** Returns the places of the containers in this list, for both of Docker's cgroup drivers. */
export const containerGroups = async (list: string): Promise<string[]> =>
  ((await read(list)).match(/\w{64}/g) ?? []).flatMap((id) => [`/system.slice/docker-${id}.scope`, `/docker/${id}`]);

const threadsOf = async (controlGroups: readonly string[], threadsMax: number): Promise<string[]> =>
  (await readAll(controlGroups, 'cgroup.threads')).match(/\d+/g)?.slice(0, threadsMax) ?? [];

export async function sampleUnit(controlGroups: readonly string[], threadsMax: number): Promise<UnitSample> {
  let states = '';
  for (const thread of await threadsOf(controlGroups, threadsMax))
    states += /^State:\s+(\w)/m.exec(await read(`/proc/${thread}/status`))?.[1] ?? '';
  const usages = (await readAll(controlGroups, 'cpu.stat')).match(/(?<=^usage_usec )\d+/gm) ?? [];
  return { states, cpuMs: usages.reduce((sum, usage) => sum + Number(usage), 0) / 1000 };
}
