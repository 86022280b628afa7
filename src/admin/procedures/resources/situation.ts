/** Reads the resources of the running pair, and finds the one that an administrator has named. */
import { mountPointOf } from '../../../core/agent-kit/traits.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { primitiveWithId } from '../../../core/cib/lookup.ts';
import type { Cib, ResourceDefinition } from '../../../core/cib/model.ts';
import { unitName } from '../../../io/agents/systemctl.ts';
import type { ClusterModel, ClusterResource } from '../../../protocol/cluster-model.ts';
import { findDefinition, withoutInstanceNumber } from '../../resources.ts';
import { readAddress } from '../init/networks.ts';
import { readModel } from '../rolling/ready.ts';
import type { RunningPair } from '../runner/running-pair.ts';

export interface Situation {
  readonly cib: Cib;
  readonly cluster: ClusterModel;
}

export async function readSituation(pair: RunningPair): Promise<Result<Situation>> {
  const [cib, cluster] = await Promise.all([pair.readCib(), readModel(pair)]);
  if (!cib.ok) return cib;
  return cluster.ok ? success({ cib: cib.value, cluster: cluster.value }) : cluster;
}

export const stateOf = ({ resources }: ClusterModel, id: string): ClusterResource | undefined =>
  resources.find((resource) => withoutInstanceNumber(resource.id) === id);

export const unitOf = ({ agent }: ClusterResource): string | undefined =>
  unitName(/^(?:systemd|service|lsb):(.+)$/.exec(agent)?.[1]);

/** Returns the folders that the resources mount. */
export const mountPointsOf = ({ cib, cluster }: Situation): string[] =>
  cluster.resources.flatMap(({ id, agent }) => {
    const pairs = primitiveWithId(cib, withoutInstanceNumber(id))?.params.flatMap((set) => set.pairs) ?? [];
    const parameters = Object.fromEntries(pairs.map(({ name, value }) => [name, value ?? '']));
    return mountPointOf({ kind: 'call', type: agent, args: [] }, parameters) ?? [];
  });

export const withAddress = ({ resources }: ClusterModel, ip: string): ClusterResource | undefined =>
  resources.find(({ address = '' }) => readAddress(address)?.ip === ip);

/** `name` is an ID, an IP address or a unit. Capitals matter only if they tell two resources apart. */
export function findNamed({ cib, cluster }: Situation, name: string): ResourceDefinition | undefined {
  const ip = readAddress(name)?.ip;
  const exactly = (text: string): ResourceDefinition | undefined => {
    const unit = unitName(text);
    const found =
      ip === undefined
        ? cluster.resources.find((resource) => unit !== undefined && unitOf(resource) === unit)
        : withAddress(cluster, ip);
    return findDefinition(cib, text) ?? (found && findDefinition(cib, withoutInstanceNumber(found.id)));
  };
  return exactly(name) ?? exactly(name.toLowerCase());
}

export const namesIn = ({ resources }: ClusterModel): string =>
  [...new Set(resources.flatMap(({ id, group }) => [group ?? id, id]))].slice(0, 40).join(', ') || '(none)';

/** In maintenance, the cluster would neither start a new resource nor stop a deleted one. */
export function checkManaged({ cluster }: Situation, ids: readonly string[]): Result<void> {
  const name =
    cluster.nodes.find(({ maintenance }) => maintenance)?.name ??
    ids.find((id) => stateOf(cluster, id)?.managed === false);
  return name === undefined ? success(undefined) : failure('service-unmanaged', { name });
}
