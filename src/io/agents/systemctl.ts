/**
 * systemd through its own command. `systemctl start` and `stop` come back when the job is done, and their exit code is
 * the job's; states are read with `show`, whose output is made for programs. No shell, a unit name can be no option.
 */
import { isUnitName } from '../../core/config/parse/resource.ts';
import type { JobResult, ServiceManager, UnitState, UnitUnknown } from '../../ports/service-manager.ts';
import type { ProcessResult } from '../process/agent-process.ts';
import { summarizeOutput } from '../process/output-summary.ts';

const nonInteractive = ['--no-ask-password', '--no-pager'] as const;
const properties = ['LoadState', 'ActiveState', 'SubState', 'Result', 'MainPID', 'ControlPID'] as const;

/** `run` calls `systemctl` with these arguments and sees to deadline and environment. */
export function createSystemctl(run: (args: readonly string[]) => Promise<ProcessResult>): ServiceManager {
  const job = async (verb: 'start' | 'stop', unit: string, options: readonly string[] = []): Promise<JobResult> => {
    const end = await run([...nonInteractive, verb, ...options, '--', unit]);
    if (end.kind === 'not-started') return { ok: false, message: end.reason };
    const summary = summarizeOutput(end.output, end.errorOutput);
    const withMessage = summary === undefined ? {} : { message: summary };
    if (end.kind === 'timeout') return { ok: false, timedOut: true, ...withMessage };
    if (end.kind === 'signalled') return { ok: false, message: `systemctl ended by ${end.signal}` };
    return { ok: end.exitCode === 0, exitCode: end.exitCode, ...withMessage };
  };
  return {
    start: (unit) => job('start', unit),
    /**
     * While the machine goes down, systemd has a stop job for every unit, and that of this one waits for the end of
     * heartbeat.service, which waits for this stop: only a job that heeds no order gets through.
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
  };
}

/** `Name=value` lines in any order; one that lacks the state is no answer. */
function parseUnitState(output: string): UnitState | UnitUnknown {
  const values = new Map<string, string>();
  for (const line of output.split('\n')) {
    const equals = line.indexOf('=');
    if (equals > 0) values.set(line.slice(0, equals), line.slice(equals + 1).trim());
  }
  const active = values.get('ActiveState') ?? '';
  if (active === '') return { kind: 'unknown', timedOut: false, reason: 'systemctl show named no ActiveState' };
  return {
    kind: 'state',
    load: values.get('LoadState') ?? '',
    active,
    sub: values.get('SubState') ?? '',
    result: values.get('Result') ?? '',
    hasProcess: ['MainPID', 'ControlPID'].some((name) => Number(values.get(name) ?? 0) > 0),
  };
}

/** For `systemctl`: what it knows of a unit, instances of templates and generated ones too. */
export const loadStateArguments = (unit: string): string[] => ['show', '--property=LoadState', '--value', '--', unit];

/** Why it would not start it. A service manager that does not answer has not said no. */
export function refusedLoadState(output: string): string | undefined {
  const state = output.trim();
  return /^(not.found|bad.setting|error|masked)$/.test(state) ? state.replace('-', ' ') : undefined;
}

const unitSuffixPattern = /\.(?:service|socket|mount|target|timer|path|swap|automount|slice|scope|device)$/;

/** With `.service` where no kind is named; `undefined`: no name for a unit. */
export function unitName(argument: string | undefined): string | undefined {
  if (argument === undefined || !isUnitName(argument)) return undefined;
  return unitSuffixPattern.test(argument) ? argument : `${argument}.service`;
}
