/** Adds the agents' replication reports to the answers of `crm`. They are not in the CIB, so the scheduler lacks them. */

import { isDeepStrictEqual } from 'node:util';
import { unsafeMovesBy } from '../../../admin/preview/unsafe-moves.ts';
import { losesData, readResources, unsafeMoves } from '../../../admin/replication.ts';
import { traitsOf } from '../../../core/agent-kit/traits.ts';
import type { Problem } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { describe, describeWithAdvice } from '../../../messages/catalogue.ts';
import type { ClusterResource } from '../../../protocol/cluster-model.ts';
import { replicationText } from '../../../protocol/replication.ts';
import { isForced } from '../context/check-call.ts';
import type { Call } from '../context/command.ts';
import { printWarning } from '../context/output.ts';

/** A CIB in a file has no daemon to ask. */
export async function liveResources({ context }: Call): Promise<readonly ClusterResource[]> {
  const source = await context.source();
  return source.ok && source.value.isLive ? readResources(context.system.directories.runDir) : [];
}

/** Describes what the loss of a node means for the replicated data. */
export function lossLines(resources: readonly ClusterResource[], lost: string): string[] {
  const waitsForCopy = ({ agent, replication, servingOn }: ClusterResource): boolean =>
    traitsOf(agent).feature !== undefined && replication?.redundant === true && !servingOn.includes(lost);
  return [
    ...unsafeMoves(resources, lost).map((move) => describe(move).what),
    ...resources
      .filter(waitsForCopy)
      .map(({ key }) => `The writes of ${key} would wait until ${lost} is known to be off.`),
  ];
}

/** Describes the replication of the named resource, and of any that has no primary, because others may wait for that. */
export function replicationSentences(resources: readonly ClusterResource[], name: string): string[] {
  const isNamed = ({ key, group, clone }: ClusterResource): boolean =>
    [key, key.replace(/:\d+$/, ''), group, clone].includes(name);
  const isIdle = ({ shouldRun, servingOn }: ClusterResource): boolean => shouldRun && servingOn.length === 0;
  const isWaiting = resources.filter(isNamed).some(isIdle);
  return resources
    .filter((resource) => isNamed(resource) || (isWaiting && isIdle(resource)))
    .flatMap(({ key, replication }) =>
      replication === undefined ? [] : [`The replication of ${key} is ${replicationText(replication)}`],
    );
}

/** Warns of the moves, and asks at a terminal. A script goes on, because it relies on the exit code, unless data would be lost. */
export async function confirmUnsafeMoves(call: Call, moves: readonly Problem[]): Promise<boolean> {
  const { context } = call;
  for (const move of moves) printWarning(context, describeWithAdvice(move));
  const { dryRun, json } = context.options;
  if (moves.length === 0 || dryRun || isForced(call)) return true;
  if (json || context.prompt === undefined) return !moves.some(losesData);
  return /^y/i.test(await context.prompt('Move it anyway? [y/n] '));
}

/** Without a clone, the daemon is not asked about an edit of the resources, so that not every command pays for it. */
export async function confirmChange(call: Call, before: Cib, after: Cib, endsHolds?: true): Promise<boolean> {
  const { resources } = before.configuration;
  if (!resources.some(({ kind }) => kind === 'clone') && !isDeepStrictEqual(resources, after.configuration.resources))
    return true;
  return confirmUnsafeMoves(call, unsafeMovesBy(await liveResources(call), before, after, endsHolds));
}
