/**
 * The daemon's side of the `respawn` and `failfast` programs in ha.cf, which the agent host runs. It tells the host
 * when to start and stop them, keeps their state for the status, and raises an alarm for a program that has been given
 * up. Messages and problem codes still call these programs services.
 *
 * The agent host is the separate process that runs resource agents. A view is the state of one program. `reboot-failed`
 * means that a `failfast` program has died and the machine could not be rebooted.
 *
 * The host gives a program up, which means that it no longer restarts it, when it has exited too often in a short time.
 */
import type { RespawnConfiguration } from '../../core/config/configuration.ts';
import type { RespawnView } from '../../core/respawn/program.ts';
import type { AgentHost } from '../../ports/agents.ts';
import type { DaemonAlarms } from '../daemon-alarms.ts';

export interface RespawnPrograms {
  /**
   * Starts the programs. The daemon calls it after each keepalive, once the peer has been seen or declared dead.
   * Repeated calls with the same list do nothing.
   */
  begin(programs: readonly RespawnConfiguration[]): void;
  /** Receives the state of all programs from the agent host, after each change. */
  onViews(views: readonly RespawnView[]): void;
  /** Restarts the programs that were given up, for `pairbeat cleanup`. */
  retry(): void;
  /** Stops all programs, and resolves when they have ended or the timeout has expired. */
  stopAll(timeoutMs: number): Promise<void>;
  views(): readonly RespawnView[];
}

export function createRespawnPrograms(
  host: Pick<AgentHost, 'setRespawnPrograms' | 'retryRespawnPrograms'>,
  alarms: DaemonAlarms,
): RespawnPrograms {
  let views: readonly RespawnView[] = [];
  let wanted: readonly RespawnConfiguration[] | undefined;
  // This is set by `stopAll`, so that a keepalive during the shutdown does not start the programs again.
  let ending = false;
  let allStopped: (() => void) | undefined;
  return {
    begin(programs) {
      // An empty list is sent too, because programs of an earlier configuration may still be running.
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
      // After `stopAll`, the host reports an empty list when the last program has ended.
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
