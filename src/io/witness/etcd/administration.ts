/** Examines and deletes a pair's record in etcd, for `pairbeat witness add` and `pairbeat witness remove`. */
import { failure, type Problem, type Result, success } from '../../../core/base/result.ts';
import type { WitnessConfiguration } from '../../../core/config/runtime/witness.ts';
import type { WitnessIdentity } from '../../../ports/witness.ts';
import { openCluster } from './cluster.ts';
import { grantLease, type KeyState, probeKey, readKey, swapKey } from './gateway.ts';
import { decodeRecord, isOurs, ownRecord, type PairRecord, recordKey } from './record.ts';

export interface EtcdInspection {
  readonly key: string;
  /** Absent if no pair uses the name. */
  readonly record?: PairRecord & { readonly isOurs: boolean };
  /** The problems of the members that did not answer, while at least one did. */
  readonly failedMembers: readonly Problem[];
}

/** Asks every member whether this node could write the record, and who uses the name. It changes nothing. */
export async function inspectEtcd(
  configuration: WitnessConfiguration,
  identity: WitnessIdentity,
  timeoutMs: number,
): Promise<Result<EtcdInspection>> {
  const key = recordKey(configuration.name);
  const deadlineMs = performance.now() + timeoutMs;
  const probe = (address: string): Promise<Result<KeyState>> => {
    const member = openCluster({ ...configuration, addresses: [address] });
    return member.send(probeKey(key), deadlineMs).finally(member.close);
  };
  const results = await Promise.all(configuration.addresses.map(probe));
  const states = results.flatMap((result) => (result.ok ? [result.value] : []));
  const failedMembers = results.flatMap((result) => (result.ok ? [] : [result.problem]));
  const address = configuration.addresses.join(', ');
  const [state] = states;
  if (state === undefined)
    return { ok: false, problem: failedMembers[0] ?? failure('witness-unknown-host', { address }).problem };
  if (states.some(({ clusterId }) => clusterId !== state.clusterId))
    return failure('witness-different-clusters', { address });
  const record = decodeRecord(state.entry, configuration.name);
  if (!record.ok) return record;
  if (record.value === undefined) return success({ key, failedMembers });
  const { nodes, holder } = record.value;
  const found = { nodes, ...(holder === undefined ? {} : { holder }), isOurs: isOurs(record.value, identity) };
  return success({ key, record: found, failedMembers });
}

/**
 * Leaves a marker at every address, and returns how many clusters did not have it yet. The marker is a random decimal
 * number. It is stored as an etcd lease, which needs no permission for a key and no cleanup.
 */
export async function markEtcd(configuration: WitnessConfiguration, marker: string): Promise<number> {
  const cluster = openCluster(configuration);
  const results = await cluster.sendToAll(grantLease(marker)).finally(cluster.close);
  return results.filter(({ ok }) => ok).length;
}

/** Deletes the record, unless it is another pair's. It succeeds if there is none. */
export async function forgetEtcd(
  configuration: WitnessConfiguration,
  identity: WitnessIdentity,
  timeoutMs: number,
): Promise<Result<undefined>> {
  const key = recordKey(configuration.name);
  const deadlineMs = performance.now() + timeoutMs;
  const cluster = openCluster(configuration);
  try {
    let state = await cluster.send(readKey(key), deadlineMs);
    // The deletion fails if a node writes meanwhile. The deadline ends the repetitions.
    while (state.ok && state.value.entry !== undefined) {
      const record = ownRecord(state.value.entry, configuration.name, identity);
      if (!record.ok) return record;
      state = await cluster.send(swapKey(key, state.value.entry, undefined), deadlineMs);
    }
    return state.ok ? success(undefined) : state;
  } finally {
    cluster.close();
  }
}
