/**
 * What a running daemon does about its configuration: reads it again, says another deadtime, starts again with what is
 * installed now. One request after the other.
 */

import { rmSync } from 'node:fs';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { Configuration } from '../../core/config/configuration.ts';
import { hasErrors } from '../../core/config/findings.ts';
import type { Journal } from '../../io/journal/journal.ts';
import { setNormalPriority } from '../../io/system/realtime.ts';
import { execAgain } from '../../io/system/replace-process.ts';
import type { AgentHost } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Directories } from '../../protocol/directories.ts';
import type { CommandReport, ReloadReport } from '../../protocol/schemas.ts';
import { agentEnvironment } from '../configuration/agent-environment.ts';
import { guardianSettingsOf } from '../configuration/guardian-settings.ts';
import { loadConfiguration } from '../configuration/load-configuration.ts';
import type { CrmMode } from '../crm/crm-mode.ts';
import type { Driver } from '../driver/driver.ts';
import { nodeSettings, transportSettings } from '../engine-factory.ts';
import type { Hooks } from '../hooks/hooks.ts';
import type { RunRecord } from '../state/run-record.ts';
import { findObstacle } from './obstacles.ts';
import { type ReloadOptions, type ReloadParts, reload } from './reload.ts';
import { prepareRestart } from './restart.ts';
import { createStartCheck } from './start-check.ts';

export interface ConfigurationChangeParts
  extends Pick<ReloadParts, 'live' | 'engine' | 'network' | 'ping' | 'log' | 'reloadKeys' | 'openPing'> {
  readonly configuration: Configuration;
  readonly directories: Directories;
  readonly clock: Clock;
  readonly host: AgentHost;
  readonly journal: Journal;
  readonly driver: Driver;
  readonly hooks: Hooks;
  readonly runRecord: Pick<RunRecord, 'end'>;
  readonly pidFiles: readonly string[];
  readonly crm?: Pick<CrmMode, 'apply' | 'reload'>;
  readonly fault: (error: unknown) => void;
}

export interface ConfigurationChange {
  reload(options: ReloadOptions): Promise<Result<ReloadReport>>;
  /** The configuration that holds, with another deadtime. */
  advertise(deadtimeMs: number): void;
  /** Accepted: the answer goes out, then there is another daemon. */
  restart(who: string): Promise<Result<CommandReport>>;
}

/** For the answer to reach the tool. */
const lastAnswerMs = 20;

export function createConfigurationChange(parts: ConfigurationChangeParts): ConfigurationChange {
  const { configuration, directories, clock, driver } = parts;
  const whyCannotStart = createStartCheck(directories.haDir);
  let before: Promise<void> = Promise.resolve();

  function serialized<Value>(work: () => Promise<Value>): Promise<Value> {
    const done = before.then(work);
    before = done.then(() => undefined, parts.fault);
    return done;
  }

  /** In crm mode the resources are those of the cluster's configuration, which a reload has the planner read again. */
  async function load(): ReturnType<typeof loadConfiguration> {
    const awaitedDevices = parts.live.configuration.links.map(({ device }) => device);
    const loaded = await loadConfiguration(directories, { awaitedDevices });
    if (parts.crm === undefined || loaded.configuration === undefined) return loaded;
    return { ...loaded, configuration: parts.crm.apply(loaded.configuration) };
  }

  async function reloadNow(options: ReloadOptions): Promise<Result<ReloadReport>> {
    const nowUs = (): number => clock.nowUs();
    const environmentOf = (wanted: Configuration) => agentEnvironment(wanted, directories);
    const done = await reload({ ...parts, nowUs, load, environmentOf, whyCannotStart }, options);
    if (done.ok && options.dryRun !== true) {
      parts.hooks.reload();
      parts.crm?.reload();
    }
    return done;
  }

  function advertise(deadtimeMs: number): void {
    const withDeadtime = { ...configuration, timing: { ...configuration.timing, deadtimeMs } };
    const nowUs = clock.nowUs();
    driver.feed({ to: 'transport', event: { type: 'reconfigure', nowUs, settings: transportSettings(withDeadtime) } });
    driver.feed({ to: 'node', event: { type: 'reconfigure', nowUs, settings: nodeSettings(withDeadtime) } });
  }

  /** The files are checked first: a daemon that would not start with them must not end. */
  async function restartNow(who: string): Promise<Result<CommandReport>> {
    const loaded = await load();
    const errors = loaded.findings.filter(({ severity }) => severity === 'error').length;
    if (loaded.configuration === undefined || hasErrors(loaded.findings))
      return failure('reload-refused', { who, errors });
    const obstacle = await findObstacle(parts.engine.node, loaded.configuration.groups, whyCannotStart);
    if (obstacle !== undefined) return failure('reload-cannot-start', { who, ...obstacle });
    const ready = await prepareRestart({
      engine: parts.engine,
      configuration: () => configuration,
      advertise,
      setGuardianDeadtime: (deadtimeMs) =>
        parts.host.reconfigure({ guardianSettings: guardianSettingsOf(configuration, deadtimeMs) }),
      pause: (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds)),
    });
    if (!ready.ok) return ready;
    parts.log.write('notice', { code: 'restarting', fields: { who } });
    setTimeout(() => reexecute(parts), lastAnswerMs);
    return success({ state: 'accepted' });
  }

  return {
    reload: (options) => serialized(() => reloadNow(options)),
    advertise,
    restart: (who) => serialized(() => restartNow(who)),
  };
}

/** No goodbye: to the other node this is a short silence, and the agent host knows what it holds. */
function reexecute(parts: ConfigurationChangeParts): void {
  const { driver, host, network, journal, log, pidFiles, fault } = parts;
  parts.runRecord.end('restart');
  driver.close();
  host.dismiss(true);
  network.close();
  for (const file of pidFiles) rmSync(file, { force: true });
  journal.flushSync();
  log.flushSync();
  setNormalPriority('for its children too');
  execAgain(process.argv[1] ?? '', process.argv.slice(2));
  log.write('critical', { code: 'restart-failed', fields: {} });
  fault(new Error('execve failed'));
}
