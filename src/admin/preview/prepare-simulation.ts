/**
 * The steps that `pairbeat simulate` and `crm_simulate` share. They read a CIB, choose the time that counts as now,
 * inject the requested events (such as a failed node or operation) into its status section, and run the scheduler. The
 * real cluster is never changed.
 */

import type { createHash } from 'node:crypto';
import { reasonOf } from '../../client/bounded-input.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { parseDateS } from '../../core/cib/dates.ts';
import { parseLimitedCib } from '../../core/cib/limits/limits.ts';
import type { Cib } from '../../core/cib/model.ts';
import { type CibFinding, validateCib } from '../../core/cib/validate.ts';
import type { Environment } from '../../core/scheduler/model.ts';
import { type Simulation, simulate } from '../../core/scheduler/simulate.ts';
import { type Injection, inject } from '../../core/scheduler/simulation/inject.ts';
import { type OperationSpec, parseOperationSpec } from '../../core/scheduler/simulation/operation-spec.ts';
import { readConfigurationOption } from '../input-text.ts';
import { findNode } from '../nodes.ts';
import { openCib } from '../open-cib.ts';
import { utcOffsetS } from './time-zone.ts';

export interface SimulationRequest {
  /** A path, or `-` for standard input. With `cluster`, it is only the name to use in messages. */
  readonly file: string;
  /** If present, the input is the running cluster that this environment leads to, instead of a file. */
  readonly cluster?: Readonly<Record<string, string | undefined>>;
  /** The time to simulate, in ISO 8601. It defaults to the CIB's `execution-date`, or else to the current time. */
  readonly now?: string;
  readonly nodesUp: readonly string[];
  /** The nodes that have left cleanly, with their resources stopped. */
  readonly nodesDown: readonly string[];
  /** The nodes that were lost without warning, so that their resources may still run. */
  readonly nodesFailed: readonly string[];
  readonly quorum?: boolean;
  /** The operation results to begin with, as `RESOURCE_ACTION_INTERVAL@NODE=EXITCODE`: `web_monitor_10000@node1=7`. */
  readonly operations: readonly string[];
  /** The operations that fail during the transition, in the same syntax. */
  readonly failures: readonly string[];
  /** Also validates the CIB against the schema. */
  readonly validated?: boolean;
  /** An edit of the CIB that is applied before the events are injected. */
  readonly change?: (cib: Cib) => Cib;
  readonly tickets: readonly { readonly ticket: string; readonly attributes: Readonly<Record<string, string>> }[];
}

export interface PreparedSimulation {
  /** The input as it was read. */
  readonly original: Cib;
  /** The scheduler's input: the original with the requested changes and events. */
  readonly cib: Cib;
  /** What the scheduler needs from outside: the time, and the hash function for parameter digests. */
  readonly environment: Environment;
  readonly failures: readonly OperationSpec[];
  /** The validation findings for the original, with line and column. Empty unless `validated` is set. */
  readonly findings: readonly CibFinding[];
  /** The scheduler's decision, and the state of the cluster after its actions. */
  readonly simulation: Simulation;
}

export async function prepareSimulation(
  request: SimulationRequest,
  interrupted: AbortSignal,
): Promise<Result<PreparedSimulation>> {
  const text =
    request.cluster === undefined ? await readInput(request.file, interrupted) : await readCluster(request.cluster);
  if (!text.ok) return text;
  const parsed = parseLimitedCib(text.value);
  if (!parsed.ok) return parsed;
  const nowS = timeOf(request.now, parsed.value.cib);
  if (!nowS.ok) return nowS;
  const environment = { nowS: nowS.value, utcOffsetS, md5 };
  const injections = injectionsOf(request);
  if (!injections.ok) return injections;
  const failures = parseAll(request.failures, parseOperationSpec);
  if (!failures.ok) return failures;
  const original = parsed.value.cib;
  const changed = inject(
    request.change?.(original) ?? original,
    withCibNodeNames(original, injections.value),
    nowS.value,
  );
  if (!changed.ok) return changed;
  const simulation = simulateWithinStack(changed.value, environment, failures.value);
  if (!simulation.ok) return simulation;
  const findings = request.validated === true ? validateCib(original, parsed.value.positions) : [];
  return success({
    original,
    cib: changed.value,
    environment,
    failures: failures.value,
    findings,
    simulation: simulation.value,
  });
}

/**
 * The scheduler follows colocations recursively, so a chain of thousands overflows the stack. That is reported as a
 * problem.
 */
function simulateWithinStack(
  cib: Cib,
  environment: Environment,
  failures: readonly OperationSpec[],
): Result<Simulation> {
  try {
    return success(simulate(cib, environment, failures));
  } catch (error) {
    if (error instanceof RangeError) return failure('simulate-too-entangled', {});
    throw error;
  }
}

/**
 * `node:crypto` is loaded on first use. Loading it takes as long as a small scheduler run, and most runs compare no
 * digest.
 */
let hash: typeof createHash | undefined;

export function md5(text: string): string {
  hash ??= process.getBuiltinModule('node:crypto').createHash;
  return hash('md5').update(text).digest('hex');
}

/** Fails with `crm-simulate-no-live-cluster` if the cluster is not running. */
async function readCluster(environment: Readonly<Record<string, string | undefined>>): Promise<Result<string>> {
  // `CIB_file` would select a file instead of the cluster. A stopped cluster yields its stored CIB, which is not
  // `isLive` and does not describe the present status.
  const source = await openCib({ environment: { ...environment, CIB_file: undefined, CIB_shadow: undefined } });
  if (!source.ok) return source;
  if (!source.value.isLive) return failure('crm-simulate-no-live-cluster', {});
  const reading = await source.value.read();
  return reading.ok ? success(reading.value.text) : reading;
}

async function readInput(file: string, interrupted: AbortSignal): Promise<Result<string>> {
  try {
    return success(await readConfigurationOption(file, interrupted));
  } catch (error) {
    const code = reasonOf(error);
    return failure('simulate-input-unreadable', { file, reason: reasons[code] ?? code });
  }
}

const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file',
  EACCES: 'permission denied',
  EISDIR: 'it is a directory',
};

function timeOf(text: string | undefined, cib: Cib): Result<number> {
  if (text !== undefined) {
    const atS = parseDateS(text, utcOffsetS);
    return atS === undefined ? failure('simulate-time-malformed', { text }) : success(atS);
  }
  const recorded = Number(cib.attributes['execution-date'] ?? '');
  return success(recorded > 0 ? recorded : Math.floor(Date.now() / 1000));
}

/** Spells the node names in injected events as the CIB does, so that their case does not matter. */
export function withCibNodeNames(cib: Cib, injections: readonly Injection[]): readonly Injection[] {
  const spelled = (name: string): string => findNode(cib, name)?.uname ?? name;
  return injections.map((injection) => {
    if (injection.kind === 'node') return { ...injection, node: spelled(injection.node) };
    if (injection.kind !== 'operation') return injection;
    return { ...injection, operation: { ...injection.operation, node: spelled(injection.operation.node) } };
  });
}

function injectionsOf(request: SimulationRequest): Result<Injection[]> {
  const operations = parseAll(request.operations, parseOperationSpec);
  if (!operations.ok) return operations;
  return success([
    ...request.nodesUp.map((node) => ({ kind: 'node', node, state: 'up' }) as const),
    ...request.nodesDown.map((node) => ({ kind: 'node', node, state: 'down' }) as const),
    ...request.nodesFailed.map((node) => ({ kind: 'node', node, state: 'failed' }) as const),
    ...(request.quorum === undefined ? [] : [{ kind: 'quorum', have: request.quorum } as const]),
    ...request.tickets.map((ticket) => ({ kind: 'ticket', ...ticket }) as const),
    ...operations.value.map((operation) => ({ kind: 'operation', operation }) as const),
  ]);
}

function parseAll<Value>(texts: readonly string[], parse: (text: string) => Result<Value>): Result<Value[]> {
  const values: Value[] = [];
  for (const text of texts) {
    const parsed = parse(text);
    if (!parsed.ok) return parsed;
    values.push(parsed.value);
  }
  return success(values);
}
