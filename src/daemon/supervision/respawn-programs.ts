/**
 * The programs of respawn and failfast lines, seen from the daemon: which are to run and from when on, what tools and
 * alarms say of them, and that they are stopped before the daemon ends. The agent host runs them.
 */
import type { RespawnConfiguration } from '../../core/config/configuration.ts';
import type { RespawnView } from '../../core/respawn/program.ts';
import type { AgentHost } from '../../ports/agents.ts';
import type { DaemonAlarms } from '../daemon-alarms.ts';

export interface RespawnPrograms {
  /** The cluster has formed: every node was heard or declared dead. Said again and again; only another list makes a difference. */
  begin(programs: readonly RespawnConfiguration[]): void;
  /** From the agent host, after each change. */
  onViews(views: readonly RespawnView[]): void;
  /** An operator's cleanup: programs that were given up are tried again. */
  retry(): void;
  /** Resolves when all have ended, or when the time is over. */
  stopAll(timeoutMs: number): Promise<void>;
  views(): readonly RespawnView[];
}

export function createRespawnPrograms(
  host: Pick<AgentHost, 'setRespawnPrograms' | 'retryRespawnPrograms'>,
  alarms: DaemonAlarms,
): RespawnPrograms {
  let views: readonly RespawnView[] = [];
  let wanted: readonly RespawnConfiguration[] | undefined;
  let ending = false;
  let allStopped: (() => void) | undefined;
  return {
    begin(programs) {
      // An empty list is said too: there may still be programs of an earlier configuration.
      if (programs === wanted || ending) return;
      wanted = programs;
      host.setRespawnPrograms(programs);
    },
    onViews(present) {
      views = present;
      alarms.set(
        'service-given-up',
        present.filter(({ phase }) => phase === 'given-up').map(({ program }) => program),
      );
      alarms.set(
        'service-reboot-failed',
        present.filter(({ phase }) => phase === 'reboot-failed').map(({ program }) => program),
      );
      if (present.length === 0) allStopped?.();
    },
    retry: () => host.retryRespawnPrograms(),
    async stopAll(timeoutMs) {
      ending = true;
      if (views.length === 0) return;
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, timeoutMs);
        allStopped = () => {
          clearTimeout(timer);
          resolve();
        };
        host.setRespawnPrograms([]);
      });
    },
    views: () => views,
  };
}
