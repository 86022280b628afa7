/** The first process of a sandbox. It builds the sandbox, and then performs the job, or leaves that to a child and becomes systemd. */
import { spawn } from 'node:child_process';
import { existsSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import { type ProgramEnd, runAs, runProgram } from '../program.ts';
import { filterCalls } from './call-filter.ts';
import { call, replaceProgram } from './calls.ts';
import { attempt, bootTarget, emptyLogs, prepareBoot } from './contents.ts';
import { createNetwork } from './network.ts';
import type { Order, ProgramJob } from './order.ts';
import { enterRoot } from './root.ts';

/** The numbers of capabilities(7). These act only on the sandbox's own files, processes and sockets. */
const ownCapabilities = {
  ...{ chown: 0, dacOverride: 1, dacReadSearch: 2, fowner: 3, fsetid: 4, kill: 5, setgid: 6, setuid: 7, setpcap: 8 },
  ...{ netBindService: 10, ipcLock: 14, ipcOwner: 15, sysChroot: 18, lease: 28, setfcap: 31 },
};
const ofOwnNetwork = { netAdmin: 12, netRaw: 13 };
const ofSystemd = { sysPtrace: 19, sysAdmin: 21 };
const prctl = 'int prctl(int, ulong, ulong, ulong, ulong)';
const [PR_SET_PDEATHSIG, PR_CAPBSET_DROP] = [1, 24];

/** No program that starts after this can have another capability. */
function limitCapabilities({ hasSystemd, network }: Order<unknown>): void {
  const kept = Object.values({
    ...ownCapabilities,
    ...(hasSystemd && ofSystemd),
    ...(network !== 'host' && ofOwnNetwork),
  });
  const last = Number(readFileSync('/proc/sys/kernel/cap_last_cap', 'latin1'));
  for (let number = 0; number <= last; number += 1)
    if (!kept.includes(number)) call(prctl, PR_CAPBSET_DROP, number, 0, 0, 0);
}

/** With systemd, it does not return: this program then starts again as a child, with the argument `job`. */
export async function buildSandbox(order: Order<unknown>): Promise<void> {
  // In the host's namespaces, the next steps would damage the host.
  if (process.pid !== 1) throw new Error('it has no namespaces of its own');
  attempt(() => writeFileSync('/proc/self/oom_score_adj', '1000'));
  enterRoot(order);
  emptyLogs(order.logs);
  if (order.network !== 'host') await createNetwork(order.network);
  limitCapabilities(order);
  filterCalls();
  if (!order.hasSystemd) return;
  prepareBoot(order.runDir);
  writeFileSync('/dev/shm/order', JSON.stringify(order), { mode: 0o600 });
  const child = spawn(process.execPath, [process.argv[1]!, 'job'], {
    stdio: [openSync('/dev/shm/order', 'r'), 'inherit', 'inherit'],
  });
  if (child.pid === undefined) throw new Error('it cannot start its job');
  rmSync('/dev/shm/order');
  const systemd = ['/usr/lib/systemd/systemd', '/lib/systemd/systemd'].find(existsSync) ?? 'systemd';
  const environment = ['container=pairbeat', 'SYSTEMD_GENERATOR_PATH=/nonexistent'];
  replaceProgram([systemd, `--unit=${bootTarget}`, '--log-target=journal'], environment);
}

const bootPollsMax = 600;

async function requireLimits(): Promise<void> {
  const end = await runProgram('systemctl', ['show', '--property=CapabilityBoundingSet', 'systemd-journald.service']);
  if (end.kind !== 'exited' || end.output.includes('cap_sys_admin'))
    throw new Error('its systemd does not limit the units');
}

export async function awaitBoot(): Promise<void> {
  for (let polls = 0; polls < bootPollsMax; polls += 1) {
    // On the host, the job would start the real services.
    if (!readFileSync('/proc/1/environ', 'latin1').split('\0').includes('container=pairbeat')) await delay(50);
    else if (!existsSync('/run/systemd/private')) await delay(50);
    else {
      const end = await runProgram('systemctl', ['start', bootTarget], { timeout: 30_000 });
      if (end.kind === 'exited' && end.exitCode === 0) return requireLimits();
      await delay(50);
    }
  }
  throw new Error('its systemd does not start');
}

export function runJob({ user, command, environment, workingDirectory, timeoutMs }: ProgramJob): Promise<ProgramEnd> {
  const [program = '', ...args] = command;
  const end = runAs(user, program, args, { env: environment, cwd: workingDirectory, timeout: timeoutMs });
  // The kernel forgets this signal when a process acts as another user.
  call(prctl, PR_SET_PDEATHSIG, constants.signals.SIGKILL, 0, 0, 0);
  return end;
}
