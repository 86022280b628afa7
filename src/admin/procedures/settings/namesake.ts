/** `pairbeat remove web` and `remove alert` may also be meant for a service of that name, so they do not guess. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import { readModel } from '../rolling/ready.ts';
import type { RunningPair } from '../runner/running-pair.ts';

export async function refuseNamesake(pair: RunningPair, name: 'web' | 'alert'): Promise<Result<void>> {
  const cluster = await readModel(pair);
  if (!cluster.ok) return cluster;
  const unit = new RegExp(`^(systemd|service|lsb):${name}(\\.service)?$`);
  const isTaken = cluster.value.resources.some(
    ({ id, group, clone, agent }) => [id, group, clone].includes(name) || unit.test(agent),
  );
  return isTaken ? failure('remove-name-ambiguous', { name, other: name }) : success(undefined);
}
