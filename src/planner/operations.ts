/**
 * Extracts what the daemon and the agent host need from a primitive's `<op>` elements, while the planner prepares a
 * configuration. The daemon gets the timeouts and the recurring monitors, which it runs by itself. The agent host gets
 * the parameters and meta attributes that apply to a single operation.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. The agent host is the process that
 * runs resource agents. The daemon treats the promoted role as a resource of its own.
 */

import { variableOverhead } from '../core/cib/limits/expanded-size.ts';
import { clusterLimits } from '../core/cib/limits/limits.ts';
import type { Operation, Primitive, Template } from '../core/cib/model.ts';
import { parseDurationMs } from '../core/cib/values.ts';
import type { CrmMonitor, CrmResource } from '../core/config/crm-configuration.ts';
import { timeoutForAgents } from '../core/config/resources/default-timeout.ts';
import { type CibReader, OptionReader } from '../core/scheduler/cluster-state/cib-reader.ts';
import {
  mergedOperations,
  operationsOf,
  operationValues,
  readOperations,
  resolveOperation,
} from '../core/scheduler/cluster-state/operations.ts';
import { type OperationSetting, promoted, type Role, started, stopped } from '../core/scheduler/model.ts';
import type { AgentCall } from '../ports/planner.ts';
import { agentOf } from './agent-of.ts';

type Times = Pick<CrmResource, 'startTimeoutMs' | 'stopTimeoutMs' | 'timeoutsMs' | 'monitors'>;

export interface PreparedOperations {
  readonly times: Times;
  /** The times of the promoted role: promote as its start, demote as its stop, and the monitors of that role. */
  readonly promotedTimes: Times;
  readonly stoppedMonitor: CrmMonitor | undefined;
  /** The parameters and meta attributes of single operations, by `NAME INTERVAL_MS`, such as `monitor 10000`. */
  readonly perOperation: Pick<AgentCall, 'operations' | 'operationMeta'>;
}

/** An operation with `op_defaults` applied. `values` has all its settings as text. */
interface ReadOperation extends OperationSetting {
  readonly operation: Operation;
  readonly values: ReadonlyMap<string, string>;
}

/** The timeout of an operation for which neither its `<op>` nor `op_defaults` give one. */
export const defaultTimeoutMs = new OptionReader('operation', new Map()).durationMs('timeout');

/** These stand for the actions that are not configured, so that they get `op_defaults`. The monitor is the probe. */
const implicitOperations: readonly Operation[] = [
  'start',
  'stop',
  'promote',
  'demote',
  'monitor',
  'notify',
  'migrate_to',
  'migrate_from',
  'reload-agent',
].map((name) => ({ name, interval: '0', attributes: {}, meta: [], params: [] }));

/** `isMonitored` is false for a resource in maintenance, which gets no recurring monitors. */
export function prepareOperations(
  primitive: Primitive,
  template: Template | undefined,
  cibReader: CibReader,
  isMonitored: boolean,
): PreparedOperations {
  const agent = agentOf(primitive, template);
  const read = (operations: readonly Operation[]): ReadOperation[] =>
    readOperations(operations, cibReader, agent).map((setting, index) => {
      const operation = resolveOperation(operations[index]!, cibReader);
      return { ...setting, operation, values: operationValues(operation, cibReader, agent) };
    });
  const inherited = template === undefined ? [] : operationsOf(template, cibReader);
  const written = read(mergedOperations(operationsOf(primitive, cibReader), inherited));
  // The implicit operations come last, so they are found only if none of that name is written.
  const all = [...written, ...read(implicitOperations)];
  const timeoutOf = (name: string): number => all.find((operation) => operation.name === name)!.timeoutMs;
  const otherTimeouts = Object.entries({
    status: probeTimeoutMs(all),
    notify: timeoutOf('notify'),
    migrate_to: timeoutOf('migrate_to'),
    migrate_from: timeoutOf('migrate_from'),
    // Before OCF 1.1 this action was called `reload`, and configurations still name it so.
    'reload-agent': timeoutOf(
      ['reload-agent', 'reload'].find((name) => written.some((other) => other.name === name)) ?? 'reload-agent',
    ),
  }).filter(([, timeoutMs]) => timeoutMs !== defaultTimeoutMs);
  const timesFor = (role: Role, start: string, stop: string): Times => {
    const monitors = isMonitored ? monitorsOf(written, role) : [];
    return {
      startTimeoutMs: timeoutOf(start),
      stopTimeoutMs: timeoutOf(stop),
      ...(otherTimeouts.length === 0 ? {} : { timeoutsMs: Object.fromEntries(otherTimeouts) }),
      ...(monitors.length === 0 ? {} : { monitors }),
    };
  };
  const operationMeta = byOperation(all, metaOf);
  return {
    times: timesFor(started, 'start', 'stop'),
    promotedTimes: timesFor(promoted, 'promote', 'demote'),
    stoppedMonitor: isMonitored ? monitorsOf(written, stopped)[0] : undefined,
    perOperation: {
      // `pairs` evaluates the operation's `instance_attributes`, with their rules, into names and values.
      operations: byOperation(written, ({ operation }) => Object.fromEntries(cibReader.pairs(operation.params))),
      ...(Object.keys(operationMeta).length === 0 ? {} : { operationMeta }),
    },
  };
}

/**
 * A probe is a monitor with the interval 0. Without a timeout of its own, it takes that of the most frequent monitor,
 * which does the same work, and only then the default.
 */
function probeTimeoutMs(operations: readonly ReadOperation[]): number {
  const monitors = operations.filter(({ name, enabled }) => name === 'monitor' && enabled);
  const probe = operations.find(({ name, intervalMs }) => name === 'monitor' && intervalMs === 0)!;
  const [mostFrequent] = monitors.filter(({ intervalMs }) => intervalMs > 0).sort(byInterval);
  const hasOwnTimeout = ({ operation }: ReadOperation): boolean =>
    operation.attributes['timeout'] !== undefined ||
    operation.meta.some(({ pairs }) => pairs.some(({ name }) => name === 'timeout'));
  return !hasOwnTimeout(probe) && mostFrequent !== undefined && hasOwnTimeout(mostFrequent)
    ? mostFrequent.timeoutMs
    : probe.timeoutMs;
}

/** Returns the recurring monitors of a role. One without a role, or for `Unpromoted`, has the role `started`. */
function monitorsOf(operations: readonly ReadOperation[], wantedRole: Role): CrmMonitor[] {
  return operations
    .filter(
      ({ name, enabled, intervalMs, role = started }) =>
        name === 'monitor' && enabled && intervalMs > 0 && role === wantedRole,
    )
    .sort(byInterval)
    .map(({ intervalMs, timeoutMs, values }) => {
      const startDelayMs = parseDurationMs(values.get('start-delay')) || undefined;
      return { intervalMs, timeoutMs, ...(startDelayMs === undefined ? {} : { startDelayMs }) };
    });
}

const byInterval = (left: ReadOperation, right: ReadOperation): number => left.intervalMs - right.intervalMs;

/** Returns the values of each operation that has any. Of two operations with one name and interval, the first counts. */
function byOperation(
  operations: readonly ReadOperation[],
  valuesOf: (operation: ReadOperation) => Record<string, string>,
): Record<string, Record<string, string>> {
  const byKey = new Map<string, Record<string, string>>();
  for (const operation of operations) {
    const key = `${operation.name} ${operation.intervalMs}`;
    if (!byKey.has(key)) byKey.set(key, valuesOf(operation));
  }
  return Object.fromEntries([...byKey].filter(([, values]) => Object.keys(values).length > 0));
}

function metaOf({ name, operation, values, timeoutMs }: ReadOperation): Record<string, string> {
  const startDelayMs = parseDurationMs(values.get('start-delay'));
  return {
    ...(operation.description === undefined ? {} : { description: operation.description }),
    ...metaForAgent(values),
    // As in Pacemaker, only an action that has an `<op>` is told its name.
    ...(implicitOperations.includes(operation) ? {} : { name }),
    ...(startDelayMs === undefined ? {} : { start_delay: String(startDelayMs) }),
    // The agent host takes a timeout of one hour for the default of haresources mode, and would report a shorter one.
    ...(timeoutForAgents(timeoutMs) === timeoutMs ? {} : { timeout: String(timeoutMs) }),
  };
}

/** These describe the call itself, so no meta attribute may replace them. */
const setForEachCall: ReadonlySet<string> = new Set(['name', 'interval', 'timeout']);

/**
 * Returns meta attributes under the names that follow `OCF_RESKEY_CRM_meta_`, in which a dash becomes an underscore. A
 * name that no shell variable can have is left out.
 */
export function metaForAgent(values: ReadonlyMap<string, string>): Record<string, string> {
  const named = [...values].map(([name, value]) => [name.replaceAll('-', '_'), value] as const);
  return Object.fromEntries(fitting(named.filter(([name]) => /^\w+$/.test(name) && !setForEachCall.has(name))));
}

/**
 * Leaves out the variables beyond the limits, which only a commit of an earlier release can have. With them the agent
 * might not run at all, and a failed stop gets the node fenced.
 */
function fitting(variables: readonly (readonly [string, string])[]): (readonly [string, string])[] {
  let room: number = clusterLimits.environment;
  return variables.filter(([name, value]) => {
    const bytes = name.length + Buffer.byteLength(value);
    const fits = bytes <= clusterLimits.value && bytes + variableOverhead <= room;
    if (fits) room -= bytes + variableOverhead;
    return fits;
  });
}
