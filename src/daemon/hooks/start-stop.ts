/**
 * Runs the optional script `resource.d/startstop` before and after the daemon's start and stop, as Heartbeat's init
 * script did. The agent host executes it. The daemon waits for `pre-start` and `pre-stop`, at most for the hook
 * timeout, and ignores the script's exit code.
 *
 * The agent host is the separate process that runs resource agents for the daemon.
 */
import { join } from 'node:path';
import type { AgentHost } from '../../ports/agents.ts';
import type { Log } from '../../ports/log.ts';
import { hookTimeoutMs, mayRunHook } from './hooks.ts';

export type StartStopPhase = 'pre-start' | 'post-start' | 'pre-stop' | 'post-stop';

export interface StartStop {
  /**
   * Resolves when the script has ended, or at once if there is none. `code` is the exit code of the finished start or
   * stop, which the script gets as its second argument in the two `post-` phases.
   */
  run(phase: StartStopPhase, code?: number): Promise<void>;
}

export function createStartStop(directory: string, host: Pick<AgentHost, 'runHook'>, log: Log): StartStop {
  const file = join(directory, 'resource.d', 'startstop');
  return {
    run(phase, code) {
      if (!mayRunHook(file, log)) return Promise.resolve();
      const args = code === undefined ? [phase] : [phase, String(code)];
      return new Promise((resolve) =>
        host.runHook({ file, args, environment: {}, timeoutMs: hookTimeoutMs }, () => resolve()),
      );
    },
  };
}
