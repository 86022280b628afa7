/**
 * `drbdadm outdate RESOURCE` for the other node's dopd. The core has checked the name; it is an argument of its own and
 * no shell sees it.
 */

import { agentEnvironment } from '../../io/agents/agent-environment.ts';
import type { HostSettings } from '../../io/agents/host-settings.ts';
import { runAgentProcess } from '../../io/process/agent-process.ts';
import { resetOutOfMemoryScore } from '../../io/process/oom-score.ts';
import type { OutdateCall } from '../../ports/agents.ts';

/** DRBD's own patience with its handlers is about as long. */
const timeoutMs = 60_000;

/** The exit code; undefined when it did not run to its end. */
export async function runOutdate({ resource }: OutdateCall, settings: HostSettings): Promise<number | undefined> {
  const end = await runAgentProcess({
    file: 'drbdadm',
    args: ['outdate', resource],
    environment: agentEnvironment(settings, 'outdate'),
    timeoutMs,
    started: resetOutOfMemoryScore,
  }).ended;
  return end.kind === 'exited' ? end.exitCode : undefined;
}
