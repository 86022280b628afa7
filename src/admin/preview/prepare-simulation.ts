/**
 * What `pairbeat simulate` and `crm_simulate` have in common: reading a CIB, the time that counts as now, the changes to
 * begin with, and the simulation itself.
 */

import type { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { Cib } from '../../core/cib/model.ts';
import { type CibFinding, validateCib } from '../../core/cib/validate.ts';
import { parseCib } from '../../core/cib/xml.ts';
import { readText } from '../../core/config/syntax/decode-text.ts';
import { parseDateS } from '../../core/scheduler/cluster-state/dates.ts';
import type { Environment } from '../../core/scheduler/model.ts';
import { type Simulation, simulate } from '../../core/scheduler/simulate.ts';
import { type Injection, inject } from '../../core/scheduler/simulation/inject.ts';
import { type OperationSpec, parseOperationSpec } from '../../core/scheduler/simulation/operation-spec.ts';
import { findNode } from '../nodes.ts';
import { openCib } from '../open-cib.ts';

export interface SimulationRequest {
  /** A path, `-`, or (`cluster`) what to call the running cluster in messages. */
  readonly file: string;
  /** Instead of a file: the environment in which the running cluster is found. */
  readonly cluster?: Readonly<Record<string, string | undefined>>;
  /** ISO 8601; otherwise the configuration's own `execution-date`, otherwise the wall clock. */
  readonly now?: string;
  readonly nodesUp: readonly string[];
  readonly nodesDown: readonly string[];
  readonly nodesFailed: readonly string[];
  readonly quorum?: boolean;
  readonly operations: readonly string[];
  readonly failures: readonly string[];
  /** Also holds the configuration against the schema. */
  readonly validated?: boolean;
  /** A change of the configuration itself, before anything else. */
  readonly change?: (cib: Cib) => Cib;
  readonly tickets: readonly { readonly ticket: string; readonly attributes: Readonly<Record<string, string>> }[];
}

export interface PreparedSimulation {
  /** The input as it was read. */
  readonly original: Cib;
  /** What the policy was given: the input with the changes asked for. */
  readonly cib: Cib;
  readonly environment: Environment;
  readonly failures: readonly OperationSpec[];
  /** What is wrong with the configuration as it was written, with line and column; empty unless asked for. */
  readonly findings: readonly CibFinding[];
  readonly simulation: Simulation;
}

/** A CIB of a large cluster is a few megabytes; what is larger is no CIB. */
const inputLimitBytes = 64 * 1024 * 1024;

export async function prepareSimulation(request: SimulationRequest): Promise<Result<PreparedSimulation>> {
  const text = request.cluster === undefined ? await readInput(request.file) : await readCluster(request.cluster);
  if (!text.ok) return text;
  const parsed = parseCib(text.value);
  if (!parsed.ok) return parsed;
  const nowS = timeOf(request.now, parsed.value.cib);
  if (!nowS.ok) return nowS;
  const environment = { nowS: nowS.value, md5 };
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

/** Chains of colocations are followed step into step, so that one of thousands reaches the end of the stack. */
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

/** Loading the cryptography takes as long as a small decision, and most have no digest to compare. */
let hash: typeof createHash | undefined;

export function md5(text: string): string {
  hash ??= process.getBuiltinModule('node:crypto').createHash;
  return hash('md5').update(text).digest('hex');
}

/** Problem code `crm-simulate-no-live-cluster`. */
async function readCluster(environment: Readonly<Record<string, string | undefined>>): Promise<Result<string>> {
  const source = await openCib({ environment: { ...environment, CIB_file: undefined } });
  if (!source.ok) return source;
  if (!source.value.isLive) return failure('crm-simulate-no-live-cluster', {});
  const reading = await source.value.read();
  return reading.ok ? success(reading.value.text) : reading;
}

async function readInput(file: string): Promise<Result<string>> {
  try {
    const bytes = file === '-' ? await readStandardInput() : readFileSync(file);
    if (bytes.length > inputLimitBytes)
      return failure('simulate-input-unreadable', { file, reason: `more than ${inputLimitBytes} bytes` });
    return success(readText(bytes));
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : String(error);
    return failure('simulate-input-unreadable', { file, reason: reasons[code] ?? code });
  }
}

const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'there is no such file',
  EACCES: 'permission denied',
  EISDIR: 'it is a directory',
};

async function readStandardInput(): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of process.stdin) {
    chunks.push(chunk as Buffer);
    bytes += (chunk as Buffer).length;
    if (bytes > inputLimitBytes) break;
  }
  return Buffer.concat(chunks);
}

function timeOf(text: string | undefined, cib: Cib): Result<number> {
  if (text !== undefined) {
    const atS = parseDateS(text);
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
