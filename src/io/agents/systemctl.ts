/**
 * Implements the `ServiceManager` port with the `systemctl` command, for resources that are systemd units. `systemctl
 * start` and `stop` return when the job has finished, with the job's result as the exit code. States are read with
 * `systemctl show`, whose output is meant for programs. No shell is involved, and `--` keeps a unit name from being
 * read as an option.
 *
 * The file also has helpers for checks before a start. They complete a unit's name, and tell from its load state
 * whether systemd could start it.
 */
import type { JobResult, ServiceManager, UnitState, UnitUnknown } from '../../ports/service-manager.ts';
import { readStart } from '../files/file-start.ts';
import { type ProcessResult, runAgentProcess } from '../process/agent-process.ts';
import { summarizeOutput } from '../process/output-summary.ts';
import { definitionProperties, parseUnitDefinition } from './unit-definition.ts';

const nonInteractive = ['--no-ask-password', '--no-pager'] as const;
const properties = [
  'LoadState',
  'ActiveState',
  'SubState',
  'Result',
  'MainPID',
  'ControlPID',
  'ControlGroup',
  'KillMode',
] as const;

/** `run` calls `systemctl` with the given arguments, and is responsible for the timeout and the environment. */
export function createSystemctl(run: (args: readonly string[]) => Promise<ProcessResult>): ServiceManager {
  const job = async (verb: 'start' | 'stop', unit: string, options: readonly string[] = []): Promise<JobResult> => {
    const end = await run([...nonInteractive, verb, ...options, '--', unit]);
    if (end.kind === 'not-started') return { ok: false, message: end.reason };
    // `summarizeOutput` picks the one line of the output that best explains the result.
    const summary = summarizeOutput(end.output, end.errorOutput.replace(/\s*See ["'].*journalctl.*/g, ''));
    const withMessage = summary === undefined ? {} : { message: summary };
    if (end.kind === 'timeout') return { ok: false, timedOut: true, ...withMessage };
    if (end.kind === 'signalled') return { ok: false, message: `systemctl ended by ${end.signal}` };
    return { ok: end.exitCode === 0, exitCode: end.exitCode, ...withMessage };
  };
  return {
    start: (unit) => job('start', unit),
    /**
     * During a system shutdown, systemd has queued a stop job for the unit that waits for heartbeat.service, which in
     * turn waits for this stop. Only a job that ignores dependencies avoids that deadlock.
     */
    async stop(unit) {
      const system = await run([...nonInteractive, 'show', '--property=SystemState']);
      const isShuttingDown = system.kind === 'exited' && /^SystemState=stopping$/m.test(system.output);
      return job('stop', unit, isShuttingDown ? ['--job-mode=ignore-dependencies'] : []);
    },
    async state(unit) {
      const end = await run([...nonInteractive, 'show', `--property=${properties.join(',')}`, '--', unit]);
      if (end.kind === 'exited' && end.exitCode === 0) return parseUnitState(end.output);
      const timedOut = end.kind === 'timeout';
      const reason =
        end.kind === 'not-started' ? end.reason : (summarizeOutput(end.output, end.errorOutput) ?? end.kind);
      return { kind: 'unknown', timedOut, reason };
    },
    async definition(unit) {
      const end = await run([...nonInteractive, 'show', `--property=${definitionProperties}`, '--', unit]);
      return end.kind === 'exited' && end.exitCode === 0 ? parseUnitDefinition(unit, end.output) : undefined;
    },
    setTarget: async (target, isActive) =>
      (await job(isActive ? 'start' : 'stop', target, ['--job-mode=ignore-dependencies'])).ok,
    async reload() {
      const end = await run([...nonInteractive, 'daemon-reload']);
      return end.kind === 'exited' && end.exitCode === 0;
    },
  };
}

/** Returns the service manager for work outside an operation on a resource. */
export const systemctlWith = (environment: Readonly<Record<string, string>>): ServiceManager =>
  createSystemctl(
    (args) => runAgentProcess({ file: 'systemctl', args, environment, timeoutMs: 90_000, started() {} }).ended,
  );

/** Parses `Name=value` lines in any order. Without `ActiveState` the state is unknown. */
function parseUnitState(output: string): UnitState | UnitUnknown {
  const values = new Map<string, string>();
  for (const line of output.split('\n')) {
    const equals = line.indexOf('=');
    if (equals > 0) values.set(line.slice(0, equals), line.slice(equals + 1).trim());
  }
  const active = values.get('ActiveState') ?? '';
  if (active === '') return { kind: 'unknown', timedOut: false, reason: 'systemctl show printed no ActiveState' };
  return {
    kind: 'state',
    load: values.get('LoadState') ?? '',
    active,
    sub: values.get('SubState') ?? '',
    result: values.get('Result') ?? '',
    // The control process runs a command such as `ExecStop=`. Either process may exist in any active state.
    hasProcess: ['MainPID', 'ControlPID'].some((name) => Number(values.get(name) ?? 0) > 0) || hasSurvivor(values),
  };
}

/**
 * systemd forgets a process that has outlived the last timeout of a stop, as with `SendSIGKILL=no` or on a hung disk.
 * The other kill modes leave processes on purpose, such as the logins of ssh.
 */
function hasSurvivor(values: ReadonlyMap<string, string>): boolean {
  const [group, mode = ''] = [values.get('ControlGroup'), values.get('KillMode')];
  if (!group || !(['control-group', 'mixed'].includes(mode) || values.get('Result') === 'timeout')) return false;
  return /^populated 1$/m.test(readStart(`/sys/fs/cgroup${group}/cgroup.events`, 256));
}

/**
 * Returns the systemctl arguments that print a unit's load state. This also works for template instances and generated
 * units.
 */
export const loadStateArguments = (unit: string): string[] => ['show', '--property=LoadState', '--value', '--', unit];

/**
 * Returns the load state if it prevents a start. Empty output, as from a systemd that does not answer, is not a
 * refusal.
 */
export function refusedLoadState(output: string): string | undefined {
  const state = output.trim();
  return /^(not.found|bad.setting|error|masked)$/.test(state) ? state.replace('-', ' ') : undefined;
}

export { unitName } from '../../core/config/resources/units.ts';
