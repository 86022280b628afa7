/**
 * Prevents a process and its children from forking, through a cgroup (version 1 or 2). RLIMIT_NPROC would not apply to
 * root.
 */
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface ProcessLimit {
  /** Forbids any further process or thread. */
  none(): void;
  lift(): void;
}

const roots = ['/sys/fs/cgroup/pids', '/sys/fs/cgroup'];

/** Returns `undefined` if cgroups are missing or not writable. `lift` removes the cgroup again. */
export function limitProcesses(pid: number): ProcessLimit | undefined {
  const root = roots.find((candidate) => existsSync(join(candidate, 'cgroup.procs')));
  if (root === undefined) return undefined;
  const group = join(root, `pairbeat-lab-${process.ppid}-${pid}`);
  try {
    mkdirSync(group);
    if (!existsSync(join(group, 'pids.max'))) writeFileSync(join(root, 'cgroup.subtree_control'), '+pids');
    writeFileSync(join(group, 'cgroup.procs'), String(pid));
  } catch {
    takeAway(root, group);
    return undefined;
  }
  return {
    none: () => writeFileSync(join(group, 'pids.max'), readFileSync(join(group, 'pids.current'))),
    lift: () => takeAway(root, group),
  };
}

function takeAway(root: string, group: string): void {
  if (!existsSync(group)) return;
  try {
    writeFileSync(join(group, 'pids.max'), 'max');
    for (const pid of readFileSync(join(group, 'cgroup.procs'), 'utf8').split('\n').filter(Boolean))
      writeFileSync(join(root, 'cgroup.procs'), pid);
    rmdirSync(group);
  } catch {
    // A process in it is still exiting. The empty cgroup does no harm.
  }
}
