/** Runs the programs with which `pairbeat init` reads and changes the units of a host. */

import { execa } from 'execa';
import { failure, type Problem, type Result, success } from '../../../core/base/result.ts';
import { syncAfter } from '../../../durable/programs.ts';
import { parseUnitDefinition } from '../../../io/agents/unit-definition.ts';
import { describeWithAdvice } from '../../../messages/catalogue.ts';
import type { Argv } from '../../firewall.ts';
import { lastLines } from '../../ssh.ts';
import type { UnitFacts } from './host.ts';

/** Returns the standard output of a program that exits with 0. */
export type RunProgram = (argv: Argv) => Promise<Result<string>>;

export const daemonUnit = 'heartbeat.service';
const programTimeoutMs = 300_000;

export const runProgram: RunProgram = async ([program, ...args]) => {
  const { exitCode, stdout, stderr, shortMessage } = await execa(program, args, {
    env: { LC_ALL: 'C' },
    stdin: 'ignore',
    timeout: programTimeoutMs,
    reject: false,
    // Ctrl-C must not end a change halfway.
    detached: true,
  });
  if (exitCode === 0) {
    const sync = syncAfter([program, ...args]);
    const synced = sync === undefined ? undefined : await runProgram(sync);
    return synced?.ok === false ? synced : success(stdout);
  }
  const reason = lastLines(stderr || stdout || shortMessage || '');
  return failure('init-command-failed', { command: [program, ...args].join(' '), reason });
};

export async function runEach(run: RunProgram, commands: readonly Argv[]): Promise<Result<void>> {
  for (const argv of commands) {
    const ran = await run(argv);
    if (!ran.ok) return ran;
  }
  return success(undefined);
}

export async function readUnit(run: RunProgram, name: string): Promise<Result<UnitFacts>> {
  const properties = 'Id,LoadState,ActiveState,Type,RemainAfterExit,TriggeredBy';
  const shown = await run(['systemctl', 'show', `--property=${properties}`, '--', name]);
  if (!shown.ok) return shown;
  const value = (property: string): string => new RegExp(`^${property}=(.*)$`, 'm').exec(shown.value)?.[1] ?? '';
  // Unlike UnitFileState, this also covers init scripts.
  const enabled = await run(['systemctl', 'is-enabled', '--', value('Id')]);
  return success({
    id: value('Id'),
    load: value('LoadState'),
    isEnabled: enabled.ok && enabled.value.trim() === 'enabled',
    isActive: !['inactive', 'failed'].includes(value('ActiveState')),
    endsAtOnce: value('Type') === 'oneshot' && value('RemainAfterExit') !== 'yes',
    triggeredBy: value('TriggeredBy'),
    isUmbrella: value('Id') === 'postgresql.service' && value('Type') === 'oneshot',
  });
}

export async function readUnits(run: RunProgram, names: readonly string[]): Promise<Result<UnitFacts[]>> {
  const units = await Promise.all(names.map((name) => readUnit(run, name)));
  return units.find((unit) => !unit.ok) ?? success(units.flatMap((unit) => (unit.ok ? unit.value : [])));
}

/** Returns the other units that these sockets or timers have started. Stopping a trigger leaves them running. */
export async function runningTriggered(run: RunProgram, units: readonly UnitFacts[]): Promise<Result<UnitFacts[]>> {
  const names = new Set<string>();
  for (const { id } of units) {
    const shown = await run(['systemctl', 'show', '--property=Triggers', '--', id]);
    if (!shown.ok) return shown;
    for (const name of parseUnitDefinition(id, shown.value).subunits) names.add(name);
  }
  for (const { id } of units) names.delete(id);
  const triggered = await readUnits(run, [...names]);
  return triggered.ok ? success(triggered.value.filter(({ isActive }) => isActive)) : triggered;
}

/** Returns the last lines of a unit's log if the unit has failed, also while systemd still restarts it. */
export async function failureLog(run: RunProgram, unit: string): Promise<string | undefined> {
  const shown = await run(['systemctl', 'show', '--property=ActiveState,Result,NRestarts', '--', unit]);
  const has = (line: RegExp): boolean => shown.ok && line.test(shown.value);
  const isFailing = has(/^ActiveState=(de)?activating$/m) && has(/^Result=(?!success$)/m);
  const isRestarting = has(/^ActiveState=activating$/m) && has(/^NRestarts=[1-9]/m);
  return has(/^ActiveState=failed$/m) || isFailing || isRestarting ? quoteLog(run, unit) : undefined;
}

/** systemd logs these lines at each restart, so they would displace the cause of a failure. */
const restartLine = /^(Starting|Started|Stopped|Failed to start) \S+\.service\b|: Scheduled restart job/;

/** Returns the last distinct lines of a unit's log as one line. The filters are options of journalctl. */
export async function quoteLog(run: RunProgram, unit: string, ...filters: readonly string[]): Promise<string> {
  const log = await run(['journalctl', '--quiet', '--output=cat', '--lines=16', ...filters, `--unit=${unit}`]);
  const lines = log.ok ? log.value.trim().split('\n') : [];
  const distinct = lines.filter((line, at) => !restartLine.test(line) && lines.lastIndexOf(line) === at);
  return distinct.slice(-6).join(' / ').slice(0, 1000) || 'nothing';
}

/** Writes to the system log, because the command may be gone. */
export const logLine = (run: RunProgram, problem: Problem): Promise<unknown> =>
  run(['logger', '--tag=pairbeat', '--priority=daemon.warning', '--', describeWithAdvice(problem)]);
