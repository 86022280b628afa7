/** Ends a server by signals alone, for a stop or demotion that cannot rely on the instance manager. */
import type { AgentContext, ServiceProcess } from '../context.ts';
import { marker, residentName } from './markers.ts';
import { parameters } from './parameters.ts';

const immediateMs = 1000;
const killMs = 3000;
const pollMs = 50;

export function serverProcesses({ machine, parameters: given }: AgentContext): readonly ServiceProcess[] {
  const configured = given['system_user'] || parameters.system_user.defaultValue;
  const users = [configured, marker(machine, 'owner').read() ?? configured];
  return machine.resident(residentName).processes(['postgres', 'postmaster'], users);
}

/** Tries a fast shutdown for `fastMs`, then an immediate one, and then SIGKILL. Returns whether no process is left. */
export async function endServer(context: AgentContext, pgdata: string, fastMs: number): Promise<boolean> {
  const { signal } = context.machine.resident(residentName);
  // Every process of a server works in the data directory, also after its postmaster has died.
  const find = (): ServiceProcess[] => serverProcesses(context).filter(({ directory }) => directory === pgdata);
  // A postmaster that has just been started is in the directory of its program for a moment.
  const isStarting = (): boolean => serverProcesses(context).some(({ directory }) => directory.endsWith('/bin'));
  for (let waitedMs = 0; waitedMs < immediateMs && isStarting(); waitedMs += pollMs) await context.sleep(pollMs);
  let left = find();
  for (const [name, waitMs] of [
    ['SIGINT', fastMs],
    ['SIGQUIT', immediateMs],
    ['SIGKILL', killMs],
  ] as const) {
    if (waitMs === 0) continue;
    const pids = new Set(left.map(({ pid }) => pid));
    // SIGINT makes a backend acknowledge a commit that still waits for the replica, so only a postmaster may get it.
    const isPostmaster = ({ pid, parent }: ServiceProcess): boolean =>
      !pids.has(parent) && left.some((child) => child.parent === pid);
    const targets = name === 'SIGINT' ? left.filter(isPostmaster) : left;
    if (targets.length === 0) continue;
    for (const { pid } of targets) signal(pid, name);
    for (const pid of pids) signal(pid, 'SIGCONT');
    const endUs = context.nowUs() + waitMs * 1000;
    while (left.length > 0 && context.nowUs() < endUs) {
      await context.sleep(pollMs);
      left = find();
    }
  }
  return left.length === 0;
}
