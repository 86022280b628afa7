/** `pairbeat remove NAME`, for a resource, a group or a clone. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { ResourceDefinition } from '../../../core/cib/model.ts';
import { unitName } from '../../../io/agents/systemctl.ts';
import { primitivesWithin } from '../../resources.ts';
import { readAddress } from '../init/networks.ts';
import { databasesIn } from '../postgresql/configured.ts';
import type { RunningPair } from '../runner/running-pair.ts';
import type { Task } from '../runner/task.ts';
import { volumeNamed } from '../volume/copies.ts';
import { hostSteps } from './host-steps.ts';
import { planRemoval, type Removal, removalLines } from './plan-removal.ts';
import { removalReport, removalSteps } from './removal-steps.ts';
import { findNamed, namesIn, readSituation, type Situation, stateOf, unitOf } from './situation.ts';

/** Returns undefined for a name that an earlier run may have removed, and fails for a mistyped one. */
async function findRemoved(
  pair: RunningPair,
  situation: Situation,
  name: string,
): Promise<Result<ResourceDefinition | undefined>> {
  const { cib, cluster } = situation;
  const found = findNamed(situation, volumeNamed(cib, name)?.id ?? name);
  if (found !== undefined || readAddress(name) !== undefined) return success(found);
  if (name === 'witness') return failure('usage', { reason: 'To remove the witness, run "pairbeat witness remove".' });
  const unknown = failure('resource-unknown', { kind: 'resource', name, names: namesIn(cluster) });
  const host = pair.on(pair.nodes[0], hostSteps);
  // A database that is still in the cluster has another ID, and must not be reported as removed.
  if (/^postgresql/i.test(name) && databasesIn(cib).length > 0) return unknown;
  const configured = cluster.resources.flatMap((resource) => unitOf(resource) ?? []);
  for (const unit of new Set([name, name.toLowerCase()].flatMap((one) => unitName(one) ?? []))) {
    const survey = await host.survey({ unit, configured });
    if (!survey.ok || survey.value.unit.load === 'not-found') continue;
    // The resource may have another name of the same unit.
    const alias = configured[survey.value.mainNames.indexOf(survey.value.unit.id)];
    return success(alias === undefined ? undefined : findNamed(situation, alias));
  }
  if (!/^postgresql(-clone)?$/i.test(name)) return unknown;
  const installed = await host.hasPostgresql({});
  return installed.ok && installed.value ? success(undefined) : unknown;
}

export const removeResource: Task<{ readonly name: string }, Removal> = {
  name: 'remove',
  question: 'Remove it from the cluster?',
  async check({ name }, { pair }) {
    const situation = await readSituation(pair);
    if (!situation.ok) return situation;
    const { cluster } = situation.value;
    const named = await findRemoved(pair, situation.value, name);
    if (!named.ok) return named;
    const found = named.value;
    if (found === undefined) {
      const line = `${name} is not in the cluster, so nothing was changed. Its resources are: ${namesIn(cluster)}.`;
      return success({ unchanged: { lines: [line], data: { removed: [] } } });
    }
    const ids = primitivesWithin(found).map(({ id }) => id);
    if (ids.length === 0 || ids.some((id) => stateOf(cluster, id) === undefined))
      return failure('remove-not-a-service', { id: found.id });
    const removal = planRemoval(situation.value, ids);
    return removal.ok ? success({ plan: removal.value }) : removal;
  },
  describe: (removal) => ({
    lines: removalLines(removal),
    data: {
      resources: removal.resources.map(({ id }) => id),
      dependents: removal.dependents,
      addressUsers: removal.addressUsers,
      effects: removal.effects,
    },
  }),
  steps: removalSteps,
  report: async (removal, context, notes) => removalReport(removal, context, notes),
};
