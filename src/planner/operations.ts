/**
 * Extracts what the daemon and the agent host need from a primitive's `<op>` elements, while the planner prepares a
 * configuration. The daemon gets the timeouts and the recurring monitors, which it runs by itself. The agent host gets
 * the parameters that apply to a single operation.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. The agent host is the process that
 * runs resource agents. The daemon treats the promoted role as a resource of its own.
 */
import type { Operation, Primitive, Template } from '../core/cib/model.ts';
import { parseDurationMs } from '../core/cib/values.ts';
import type { CrmMonitor, CrmResource } from '../core/config/crm-configuration.ts';
import type { CibReader } from '../core/scheduler/cluster-state/cib-reader.ts';
import { mergedOperations, readOperations } from '../core/scheduler/cluster-state/operations.ts';
import { promoted, type Role, started } from '../core/scheduler/model.ts';
import type { AgentCall } from '../ports/planner.ts';

type Times = Pick<CrmResource, 'startTimeoutMs' | 'stopTimeoutMs' | 'monitors'>;

export interface PreparedOperations {
  readonly times: Times;
  /** The times of the promoted role: promote as its start, demote as its stop, and the monitors of that role. */
  readonly promotedTimes: Times;
  /** The parameters of single operations, by `NAME INTERVAL_MS`, such as `monitor 10000`. */
  readonly operations: NonNullable<AgentCall['operations']>;
}

/** Stands for an operation that is not configured, so that it gets the default timeout. */
const implicitOperation = (name: string): Operation => ({ name, interval: '0', attributes: {}, meta: [], params: [] });

/** `isMonitored` is false for a resource in maintenance, which gets no recurring monitors. */
export function prepareOperations(
  primitive: Primitive,
  template: Template | undefined,
  cibReader: CibReader,
  isMonitored: boolean,
): PreparedOperations {
  // The primitive inherits the operations of its template, except those that it defines with the same name and
  // interval.
  const written = mergedOperations(primitive.operations, template?.operations ?? []);
  const implicit = ['start', 'stop', 'promote', 'demote'].map(implicitOperation);
  // `readOperations` applies `op_defaults` and keeps the order, so `settings[index]` belongs to `written[index]`. The
  // implicit operations come last, and are found only if none of that name is written.
  const settings = readOperations([...written, ...implicit], cibReader);
  const timeoutOf = (name: string): number => settings.find((setting) => setting.name === name)!.timeoutMs;
  const monitorsFor = (wantedRole: Role): Pick<Times, 'monitors'> => {
    const monitors = written.flatMap((operation, index): CrmMonitor[] => {
      // A monitor without a role, or for `Unpromoted`, has the role `started`. With the interval 0 it is a one-time
      // probe.
      const { name, intervalMs, timeoutMs, enabled, role = started } = settings[index]!;
      if (name !== 'monitor' || !enabled || intervalMs === 0 || role !== wantedRole) return [];
      const startDelayMs = parseDurationMs(operation.attributes['start-delay']) || undefined;
      return [{ intervalMs, timeoutMs, ...(startDelayMs === undefined ? {} : { startDelayMs }) }];
    });
    monitors.sort((left, right) => left.intervalMs - right.intervalMs);
    return isMonitored && monitors.length > 0 ? { monitors } : {};
  };
  return {
    times: { startTimeoutMs: timeoutOf('start'), stopTimeoutMs: timeoutOf('stop'), ...monitorsFor(started) },
    promotedTimes: {
      startTimeoutMs: timeoutOf('promote'),
      stopTimeoutMs: timeoutOf('demote'),
      ...monitorsFor(promoted),
    },
    operations: Object.fromEntries(
      written.flatMap((operation, index) => {
        // `pairs` evaluates the operation's `instance_attributes`, with their rules, into names and values.
        const parameters = Object.fromEntries(cibReader.pairs(operation.params));
        const key = `${operation.name} ${settings[index]!.intervalMs}`;
        return Object.keys(parameters).length === 0 ? [] : [[key, parameters]];
      }),
    ),
  };
}
