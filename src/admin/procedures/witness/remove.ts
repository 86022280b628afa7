/**
 * `pairbeat witness remove`: takes the witness out of a running pair. The credentials and the record in etcd are deleted
 * only when no node is bound to a lease any more, because a bound node may still need the vote.
 */
import { liveCib } from '../../../client/cluster-cib.ts';
import { traitsOf } from '../../../core/agent-kit/traits.ts';
import { failure, type Problem, type Result, success } from '../../../core/base/result.ts';
import { checkProtectionKept, holdsWritesAlone, losesProtection } from '../../../core/protection/last-protection.ts';
import { describe } from '../../../messages/catalogue.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { readSnapshot } from '../../cib-session.ts';
import { clusterStateOf } from '../../resource-locations.ts';
import { peerOf } from '../../witness-state.ts';
import {
  beginTransaction,
  onEach,
  type PairOptions,
  type PairResult,
  surveyPeer,
  surveyThisNode,
} from './pair-change.ts';
import { credentialsIn, withCredentials, withDirective } from './witness-files.ts';

export const localRemoveCommand = 'pairbeat witness remove --local';

export interface RemovedWitness {
  /** The nodes that had a witness. */
  readonly nodes: readonly string[];
  /** The peer, if it may still have the witness. */
  readonly remaining?: string;
  readonly status: StatusReport;
}

export interface RemoveOptions extends PairOptions {
  /** Returns whether the user accepts that a volume or a database loses its last protection. */
  readonly accepts?: (loss: Problem) => Promise<boolean>;
}

async function checkDevicesRemain(runDir: string, { cluster, fencing, witness }: StatusReport): Promise<Result<void>> {
  const resources = cluster?.resources ?? [];
  const database = resources.find(({ agent }) => traitsOf(agent).needsProtection);
  if (database === undefined && !resources.some(holdsWritesAlone)) return success(undefined);
  const source = await liveCib(runDir);
  const snapshot = source.ok && source.value ? await readSnapshot(source.value) : undefined;
  const isEnabled = snapshot?.ok === true && clusterStateOf(snapshot.value.cib)?.options.fencing !== false;
  const devices = {
    fencesPeer: isEnabled && (fencing?.devices.length ?? 0) > 0,
    peerFences: isEnabled && fencing !== undefined && !['none', 'unconfigured'].includes(fencing.peer?.state ?? ''),
  };
  const before = { ...devices, hasWitness: witness?.hasWatchdogs === true };
  const after = { ...devices, hasWitness: false };
  const kept = checkProtectionKept(resources, before, after, 'command');
  return kept.ok && database && losesProtection(before, after)
    ? failure('witness-protects-database', { id: database.id.replace(/:.*/, '') })
    : kept;
}

export async function removeWitness(options: RemoveOptions): Promise<PairResult<RemovedWitness>> {
  const here = await surveyThisNode(options);
  if (!here.ok) return here;
  const peer = peerOf(here.value.status);
  // Without the peer, the daemon refuses the reload unless the peer is known to be off.
  const reachesPeer = !options.isLocal && peer?.status === 'active';
  const there = reachesPeer ? await surveyPeer(here.value, options, localRemoveCommand) : undefined;
  if (there?.ok === false && !(there.problem.code === 'witness-peer-too-old' || isOnlyHere(here.value.status)))
    return there;
  const nodes = there?.ok ? [here.value, there.value] : [here.value];
  const users = nodes.filter(({ witness, status }) => witness !== undefined || status.witness !== undefined);
  if (users.length === 0) return success({ nodes: [], status: here.value.status });
  const kept = await checkDevicesRemain(options.runDir, here.value.status);
  if (!kept.ok && !(await options.accepts?.(kept.problem))) return kept;

  const transaction = beginTransaction(nodes, options);
  const removed = await transaction.edit((files) => withDirective(files, 'pairbeat.conf', 'witness', undefined));
  if (!removed.ok) return transaction.rollBack(removed.problem);
  const unbound = await onEach(nodes, (node) => node.steps.wait({ isBound: false }));
  if (!unbound.ok) return transaction.rollBack(unbound.problem);

  // The witness is out of use now, so a failure only leaves something behind. The server may be gone for good.
  const user = users.find(({ witness }) => witness !== undefined);
  if (user?.witness !== undefined) {
    const forgotten = await user.steps.forget({ witness: user.witness, credentials: credentialsIn(user.files) });
    if (!forgotten.ok)
      options.warn(`the key /pairbeat/${user.witness.name} remains in etcd: ${describe(forgotten.problem).what}`);
  }
  const cleaned = await transaction.edit((files) => withCredentials(files, {}));
  if (!cleaned.ok) options.warn(`the credentials remain in the folder "witness": ${describe(cleaned.problem).what}`);
  const remaining =
    nodes.length === 1 && peer !== undefined && !isOnlyHere(here.value.status) ? { remaining: peer.name } : {};
  return success({ nodes: users.map(({ name }) => name), ...remaining, status: unbound.value[0]!.status });
}

/** Returns whether the peer is known to have no witness while this node has one. */
function isOnlyHere({ configurationDifference }: StatusReport): boolean {
  const hasWitness = (lines: readonly string[] = []): boolean => lines.some((line) => line.startsWith('witness '));
  return hasWitness(configurationDifference?.onlyHere) && !hasWitness(configurationDifference?.onlyThere);
}
