/** The operations of a primitive: their times for the daemon, and what an agent is told with each of them. */
import type { Operation, Primitive, Template } from '../core/cib/model.ts';
import { parseDurationMs } from '../core/cib/values.ts';
import type { CrmMonitor, CrmResource } from '../core/config/crm-configuration.ts';
import { mergedOperations, readOperations } from '../core/scheduler/facts/operations.ts';
import type { Reading } from '../core/scheduler/facts/reading.ts';
import { promoted, type Rung, started } from '../core/scheduler/model.ts';
import type { AgentCall } from '../ports/planner.ts';

type Times = Pick<CrmResource, 'startTimeoutMs' | 'stopTimeoutMs' | 'monitors'>;

export interface PreparedOperations {
  readonly times: Times;
  /** Of the Promoted role: to promote, to demote, and the monitors that are for it alone. */
  readonly promotedTimes: Times;
  readonly operations: NonNullable<AgentCall['operations']>;
}

/** Of an operation that nobody has configured. */
const unwritten = (name: string): Operation => ({ name, interval: '0', attributes: {}, meta: [], params: [] });

export function prepareOperations(
  primitive: Primitive,
  template: Template | undefined,
  reading: Reading,
  isWatched: boolean,
): PreparedOperations {
  const written = mergedOperations(primitive.operations, template?.operations ?? []);
  const usual = ['start', 'stop', 'promote', 'demote'].map(unwritten);
  const settings = readOperations([...written, ...usual], reading);
  const timeoutOf = (name: string): number => settings.find((setting) => setting.name === name)!.timeoutMs;
  const monitorsFor = (wanted: Rung): Pick<Times, 'monitors'> => {
    const monitors = written.flatMap((operation, at): CrmMonitor[] => {
      const { name, intervalMs, timeoutMs, enabled, role = started } = settings[at]!;
      if (name !== 'monitor' || !enabled || intervalMs === 0 || role !== wanted) return [];
      const startDelayMs = parseDurationMs(operation.attributes['start-delay']) || undefined;
      return [{ intervalMs, timeoutMs, ...(startDelayMs === undefined ? {} : { startDelayMs }) }];
    });
    monitors.sort((one, other) => one.intervalMs - other.intervalMs);
    return isWatched && monitors.length > 0 ? { monitors } : {};
  };
  return {
    times: { startTimeoutMs: timeoutOf('start'), stopTimeoutMs: timeoutOf('stop'), ...monitorsFor(started) },
    promotedTimes: {
      startTimeoutMs: timeoutOf('promote'),
      stopTimeoutMs: timeoutOf('demote'),
      ...monitorsFor(promoted),
    },
    operations: Object.fromEntries(
      written.flatMap((operation, at) => {
        const parameters = Object.fromEntries(reading.pairs(operation.params));
        const key = `${operation.name} ${settings[at]!.intervalMs}`;
        return Object.keys(parameters).length === 0 ? [] : [[key, parameters]];
      }),
    ),
  };
}
