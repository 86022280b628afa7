/**
 * Runs `drbdadm outdate RESOURCE` in the agent host when the peer requests it (Heartbeat's dopd protocol). This marks
 * the local DRBD replica as out of date, so that it cannot be promoted. The daemon has validated the resource name, and
 * no shell is involved. The command runs like an agent, in its own process group.
 *
 * The agent host is the separate process that runs resource agents for the daemon.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { agentEnvironment } from '../../io/agents/agent-environment.ts';
import type { HostSettings } from '../../io/agents/host-settings.ts';
import { type ProcessResult, runAgentProcess } from '../../io/process/agent-process.ts';
import { resetOutOfMemoryScore } from '../../io/process/oom-score.ts';
import type { OutdateCall } from '../../ports/agents.ts';

/** DRBD waits about this long for its handlers. */
const timeoutMs = 60_000;
const pollMs = 250;
/** `drbdadm dstate` prints a line for each volume, which begins with the state of the local disk. */
const promotableDisk = /^(UpToDate|Consistent)\b/m;

type Drbdadm = (command: 'outdate' | 'dstate') => Promise<ProcessResult>;

/** Returns the exit code, or undefined if the command could not be run, was killed or had no effect. */
export function runOutdate({ resource }: OutdateCall, settings: HostSettings): Promise<number | undefined> {
  const drbdadm: Drbdadm = (command) =>
    runAgentProcess({
      file: 'drbdadm',
      args: [command, resource],
      // `outdate` takes the place of the operation ID that marks an agent's processes.
      environment: agentEnvironment(settings, 'outdate'),
      timeoutMs,
      // The command must not inherit the agent host's protection from the kernel's out-of-memory killer.
      started: resetOutOfMemoryScore,
    }).ended;
  return outdateUntilEffective(drbdadm, timeoutMs);
}

/**
 * An idle secondary notices a broken link seconds after the primary. Until then, `drbdadm outdate` exits with 0 and
 * changes nothing, so only the state of the disk proves success.
 */
export async function outdateUntilEffective(drbdadm: Drbdadm, limitMs: number): Promise<number | undefined> {
  const endMs = performance.now() + limitMs;
  do {
    const outdate = await drbdadm('outdate');
    if (outdate.kind !== 'exited') return undefined;
    if (outdate.exitCode !== 0) return outdate.exitCode;
    const state = await drbdadm('dstate');
    if (state.kind === 'exited' && state.exitCode === 0 && !promotableDisk.test(state.output)) return 0;
    await sleep(pollMs);
  } while (performance.now() < endMs);
  return undefined;
}
