/**
 * Combines the daemon's duties apart from resources: the `respawn` and `failfast` programs, the state of the watchdog,
 * notifications to systemd, the real-time priority, and the alarms about these and about the disk. The driver
 * calls it after each keepalive, and the status includes its report.
 *
 * The agent host, the separate process that runs resource agents, runs those programs (`services`) and feeds the
 * watchdog. A `condemned` watchdog is no longer fed, because a resource could not be stopped, and will reset the
 * machine.
 *
 * A `failfast` program is one whose death reboots the machine. A program is given up when the agent host no longer
 * restarts it.
 */

import type { Configuration } from '../../core/config/configuration.ts';
import type { WatchdogView } from '../../core/config/runtime/watchdog.ts';
import type { Engine } from '../../core/engine.ts';
import { recordsAlive } from '../../core/node/fencing/predecessor.ts';
import { stageOf } from '../../core/node/state.ts';
import type { RespawnView } from '../../core/respawn/program.ts';
import type { Journal } from '../../io/journal/journal.ts';
import type { AgentHost, AgentHostHandlers } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';
import type { StatusReport } from '../../protocol/status.ts';
import type { WatchdogReport } from '../../protocol/supervision-report.ts';
import type { Activity } from '../activity.ts';
import { createDaemonAlarms, type DaemonAlarm } from '../daemon-alarms.ts';
import { guardedReport } from '../reporting-guard.ts';
import type { RunRecord } from '../state/run-record.ts';
import type { WatchdogReliance } from '../watchdog/watchdog-reliance.ts';
import { applyPriority, type PriorityParts } from './priority.ts';
import { createRespawnPrograms } from './respawn-programs.ts';
import { statusLine } from './status-line.ts';
import { createSystemdNotifier } from './systemd-notifier.ts';

export interface MachineSupervision {
  /** The handlers for the agent host's reports about respawn programs and the watchdog. */
  readonly handlers: Required<Pick<AgentHostHandlers, 'services' | 'watchdog'>>;
  /** Switches from the startup priority to the configured one. */
  applyPriority(hostPid: () => number): void;
  keepaliveSent(): void;
  /** Handles `pairbeat cleanup`: restarts the programs that were given up, and clears the alarm about crashes. */
  retry(): void;
  /** Stops the respawn programs in reverse order, before the daemon exits. */
  end(): Promise<void>;
  report(): {
    readonly services: readonly RespawnView[];
    readonly watchdog: WatchdogReport | undefined;
    readonly alarms: readonly DaemonAlarm[];
  };
}

export interface MachineSupervisionParts extends PriorityParts {
  readonly configuration: Configuration;
  readonly engine: Engine;
  readonly host: Pick<AgentHost, 'setRespawnPrograms' | 'retryRespawnPrograms'>;
  readonly watchdog: Pick<WatchdogReliance, 'viewChanged' | 'report'>;
  readonly clock: Clock;
  readonly activity: Activity;
  readonly journal: Pick<Journal, 'trouble'>;
  readonly runRecord: Pick<RunRecord, 'alarms' | 'acknowledgeCrashes' | 'noteAlive'>;
}

/** The longest wait for all respawn programs to stop. Each gets 5 s before it is killed. */
const stopTimeoutMs = 60_000;
const diskCodes = ['disk-full', 'disk-read-only', 'disk-failed'];

export function createMachineSupervision(
  parts: MachineSupervisionParts,
  status: () => StatusReport,
): MachineSupervision {
  const { configuration, engine, host, clock, journal, runRecord } = parts;
  const alarms = createDaemonAlarms(clock, () => parts.activity.noteChange());
  const respawnPrograms = createRespawnPrograms(host, alarms);
  const line = guardedReport('the status line', parts.log, () => statusLine(status()));
  const systemd = createSystemdNotifier({
    clock,
    keepaliveMs: configuration.timing.keepaliveMs,
    activity: parts.activity,
    status: () => line() ?? 'UNKNOWN: the status cannot be built; see the log',
  });
  return {
    handlers: {
      services: (views) => respawnPrograms.onViews(views),
      watchdog(view) {
        parts.watchdog.viewChanged(view);
        const deviceIfIn = (state: WatchdogView['state']) => (view?.state === state ? [view.device] : []);
        // `set` raises the alarm for each listed subject and ends it for all others, so an empty list clears it.
        alarms.set('watchdog-not-guarding', deviceIfIn('unavailable'), { reason: view?.reason ?? '' });
        alarms.set('watchdog-will-reset', deviceIfIn('condemned'));
      },
    },
    applyPriority: (hostPid) => applyPriority(parts, alarms, hostPid),
    keepaliveSent() {
      // The programs start once this node has joined, which means that it has seen the peer or declared it dead.
      // Repeating the call with the same list does nothing.
      if (stageOf(engine.node) === 'member') respawnPrograms.begin(configuration.respawnPrograms);
      // Feeds systemd's own watchdog and updates the status line, so a daemon that sends no keepalives is restarted.
      systemd.keepaliveSent();
      if (recordsAlive(engine.node)) runRecord.noteAlive();
    },
    retry() {
      respawnPrograms.retry();
      runRecord.acknowledgeCrashes();
    },
    end: () => respawnPrograms.stopAll(stopTimeoutMs),
    report() {
      // The journal (the daemon's event recording) writes constantly, so its write error reveals the state of the disk.
      const problem = journal.trouble();
      for (const code of diskCodes)
        alarms.set(code, problem?.code === code ? [String(problem.fields['file'])] : [], problem?.fields);
      const watchdog = parts.watchdog.report();
      const failed = watchdog?.doubt === 'test-failed' ? [watchdog.device] : [];
      alarms.set('watchdog-ineffective', failed, { node: configuration.localNode });
      return { services: respawnPrograms.views(), watchdog, alarms: [...alarms.list(), ...runRecord.alarms()] };
    },
  };
}
