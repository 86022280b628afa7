/** The operations of a primitive: their times for the daemon, and what an agent is told with each of them. */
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
  /** Of the Promoted role: to promote, to demote, and the monitors that are for it alone. */
  readonly promotedTimes: Times;
  readonly operations: NonNullable<AgentCall['operations']>;
}

/** Of an operation that nobody has configured. */
const implicitOperation = (name: string): Operation => ({ name, interval: '0', attributes: {}, meta: [], params: [] });

export function prepareOperations(
  primitive: Primitive,
  template: Template | undefined,
  cibReader: CibReader,
  isMonitored: boolean,
): PreparedOperations {
  const written = mergedOperations(primitive.operations, template?.operations ?? []);
  const implicit = ['start', 'stop', 'promote', 'demote'].map(implicitOperation);
  const settings = readOperations([...written, ...implicit], cibReader);
  const timeoutOf = (name: string): number => settings.find((setting) => setting.name === name)!.timeoutMs;
  const monitorsFor = (wantedRole: Role): Pick<Times, 'monitors'> => {
    const monitors = written.flatMap((operation, index): CrmMonitor[] => {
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
        const parameters = Object.fromEntries(cibReader.pairs(operation.params));
        const key = `${operation.name} ${settings[index]!.intervalMs}`;
        return Object.keys(parameters).length === 0 ? [] : [[key, parameters]];
      }),
    ),
  };
}
