/**
 * Reads, sets and clears the failures of resources, for `crm resource`, `crm_resource` and `crm_failcount`.
 *
 * Failures are recorded in the status section: as failed operations in the history, and as transient node attributes
 * such as `fail-count-web#monitor_10000` and `last-failure-web#monitor_10000`. A running cluster keeps them in the
 * daemons, so the `request...` functions ask the daemon. The `with...` functions do the same to a CIB in a file.
 */

import { ask } from '../client/connection.ts';
import { parseMilliseconds } from '../core/base/duration.ts';
import { failure, type Result, success } from '../core/base/result.ts';
import type { Cib, NodeState } from '../core/cib/model.ts';
import { infinity, parseDurationMs, parseScore, printScore } from '../core/cib/values.ts';
import { readClusterState } from '../core/scheduler/cluster-state/read-cluster-state.ts';
import { withAttributeChanges } from './attributes.ts';
import type { CibNode } from './nodes.ts';
import { md5 } from './preview/prepare-simulation.ts';
import { descendantsOf, expandTags, resourcesNamed, withoutInstanceNumber } from './resources.ts';

export interface FailureSelection {
  /** The ID of a resource or tag, or `undefined` for all resources. A group or clone includes its members. */
  readonly resource: string | undefined;
  /** `undefined` selects both nodes. */
  readonly node: CibNode | undefined;
}

/** Has the daemons forget failures. With `reprobe` they also probe the resources again. */
export async function requestCleanup(
  runDir: string,
  cib: Cib,
  { resource, node }: FailureSelection,
  { reprobe }: { readonly reprobe: boolean },
): Promise<Result<unknown>> {
  if (node !== undefined && reachesNoNode(cib, node, reprobe))
    return failure('cleanup-node-offline', { node: node.uname });
  // `group` and `looks` are the control socket's names for the resource and for `reprobe`.
  const common = { ...(node === undefined ? {} : { node: node.uname }), ...(reprobe ? { looks: true } : {}) };
  if (resource === undefined) return ask(runDir, 'cleanup', common);
  const expanded = expandTags(cib, [resource]);
  // An ID that is not configured may be a clone instance or a deleted resource. The daemon refuses one that it does not
  // know.
  for (const group of expanded.ok ? expanded.value : [resource]) {
    const done = await ask(runDir, 'cleanup', { group, ...common });
    if (!done.ok) return done;
  }
  return success(undefined);
}

/** A refresh for an offline node still has an effect with `shutdown-lock`: it releases that node's resources. */
function reachesNoNode(cib: Cib, { uname }: CibNode, reprobe: boolean): boolean {
  const { nodes, options } = readClusterState(cib, { nowS: Math.floor(Date.now() / 1000), md5 });
  const isOffline = nodes.some(({ name, online, pending }) => name === uname && !online && !pending);
  // Without a configuration, the CIB shows no node as online.
  return isOffline && nodes.some(({ online }) => online) && !(reprobe && options.shutdownLock);
}

/** Has the daemons set the fail count of a resource on a node. */
export const requestFailCount = (
  runDir: string,
  resource: string,
  node: CibNode,
  count: number,
): Promise<Result<unknown>> => ask(runDir, 'failures', { resource, node: node.uname, count });

/** Parses a fail count as an administrator types it: digits, or `INFINITY` in any case. */
export const parseFailCount = (text: string): number | undefined =>
  /^\+?(\d+|infinity)$/i.test(text) ? parseScore(text) : undefined;

/** Returns a test for the resource IDs in the status section that belong to `resource`. */
function matcherFor(cib: Cib, resource: string | undefined): (id: string) => boolean {
  if (resource === undefined) return () => true;
  const named = resourcesNamed(cib, resource);
  const parts = named.ok ? named.value.flatMap((definition) => [definition, ...descendantsOf(definition)]) : [];
  const ids = new Set([resource, ...parts.map(({ id }) => id)]);
  return (id) => ids.has(id) || ids.has(withoutInstanceNumber(id));
}

/** Splits the name of a failure attribute. `operation` is written like `monitor_10000`. */
function parseFailureAttribute(name = '') {
  const [, kind, resource, operation] = /^(fail-count|last-failure)-(.+?)(?:#(.*))?$/.exec(name) ?? [];
  return resource === undefined ? undefined : { kind, resource, operation };
}

/** Adds up the fail counts of a resource on a node, optionally for one operation such as `monitor_10000`. */
export function readFailCount(cib: Cib, resource: string, node: CibNode, operation?: string): number {
  const belongsToResource = matcherFor(cib, resource);
  const sets = cib.status.nodes.find(({ id }) => id === node.id)?.transientAttributes ?? [];
  let sum = 0;
  for (const { name, value } of sets.flatMap(({ pairs }) => pairs)) {
    const attribute = parseFailureAttribute(name);
    if (attribute?.kind !== 'fail-count' || !belongsToResource(attribute.resource)) continue;
    if (operation === undefined || attribute.operation === operation) sum += parseScore(value) ?? 0;
  }
  return Math.min(sum, infinity);
}

/** Returns the failed operations in the histories of the selection. `operation` is written like `monitor_10000`. */
export function failedOperations(
  cib: Cib,
  { resource, node }: FailureSelection,
): { resource: string; operation: string }[] {
  const belongsToResource = matcherFor(cib, resource);
  return cib.status.nodes
    .filter(({ id }) => node === undefined || id === node.id)
    .flatMap(({ history }) => history.filter(({ id }) => belongsToResource(id)))
    .flatMap(({ id, operations }) =>
      operations
        .filter(({ attributes }) => hasFailed(attributes))
        .map(({ attributes }) => ({
          resource: id,
          operation: `${attributes['operation']}_${attributes['interval'] ?? 0}`,
        })),
    );
}

/** Removes the selected failure attributes and failed operations. Successful operations stay in the history. */
export function withoutFailures(cib: Cib, { resource, node }: FailureSelection): Cib {
  const belongsToResource = matcherFor(cib, resource);
  const isFailureAttribute = (name: string | undefined): boolean => {
    const attribute = parseFailureAttribute(name);
    return attribute !== undefined && belongsToResource(attribute.resource);
  };
  const cleaned = (state: NodeState): NodeState => ({
    ...state,
    transientAttributes: state.transientAttributes.map((set) => ({
      ...set,
      pairs: set.pairs.filter(({ name }) => !isFailureAttribute(name)),
    })),
    history: state.history.map((history) =>
      belongsToResource(history.id)
        ? { ...history, operations: history.operations.filter(({ attributes }) => !hasFailed(attributes)) }
        : history,
    ),
  });
  const nodes = cib.status.nodes.map((state) => (node === undefined || state.id === node.id ? cleaned(state) : state));
  return { ...cib, status: { ...cib.status, nodes } };
}

/** An operation has failed if its exit code is not the expected one, which is the third field of its transition key. */
function hasFailed(attributes: Readonly<Record<string, string>>): boolean {
  const expected = attributes['transition-key']?.split(':')[2] ?? '0';
  return (attributes['rc-code'] ?? expected) !== expected;
}

/** Replaces the failures of a resource on a node with a single fail count. */
export function withFailCount(cib: Cib, resource: string, node: CibNode, count: number): Cib {
  const location = { scope: 'status', nodeId: node.id } as const;
  const change = { location, name: `fail-count-${resource}`, value: printScore(count) };
  return withAttributeChanges(withoutFailures(cib, { resource, node }), [change]);
}

/**
 * Parses the interval by which a command selects an operation. Every spelling of the CIB is valid. The CIB drops a
 * fraction, so `1.5s` selects 1500 ms, or 1000 ms if only that operation has failed.
 */
export function selectedIntervalMs(text = '0', hasFailed?: (intervalMs: number) => boolean): number | undefined {
  const readings = [parseMilliseconds(text), parseDurationMs(text)].filter((ms) => ms !== undefined);
  return readings.find((ms) => hasFailed?.(ms)) ?? readings[0];
}
