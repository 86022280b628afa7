/**
 * Runs `drbdadm outdate RESOURCE` in the agent host when the peer requests it (Heartbeat's dopd protocol). This marks
 * the local DRBD replica as out of date, so that it cannot be promoted. The daemon has validated the resource name, and
 * no shell is involved. The command runs like an agent, in its own process group.
 *
 * The agent host is the separate process that runs resource agents for the daemon.
 */

import { agentEnvironment } from '../../io/agents/agent-environment.ts';
import type { HostSettings } from '../../io/agents/host-settings.ts';
import { runAgentProcess } from '../../io/process/agent-process.ts';
import { resetOutOfMemoryScore } from '../../io/process/oom-score.ts';
import type { OutdateCall } from '../../ports/agents.ts';

/** DRBD waits about this long for its handlers. */
const timeoutMs = 60_000;

/** Returns the exit code, or undefined if the command could not be run or was killed. */
export async function runOutdate({ resource }: OutdateCall, settings: HostSettings): Promise<number | undefined> {
  const end = await runAgentProcess({
    file: 'drbdadm',
    args: ['outdate', resource],
    // `outdate` takes the place of the operation ID that marks an agent's processes.
    environment: agentEnvironment(settings, 'outdate'),
    timeoutMs,
    // The command must not inherit the agent host's protection from the kernel's out-of-memory killer.
    started: resetOutOfMemoryScore,
  }).ended;
  return end.kind === 'exited' ? end.exitCode : undefined;
}
