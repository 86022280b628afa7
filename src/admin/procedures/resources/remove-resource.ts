/** `pairbeat remove NAME`, for a resource, a group or a clone. */
import { failure, success } from '../../../core/base/result.ts';
import { primitivesWithin } from '../../resources.ts';
import type { Task } from '../runner/task.ts';
import { planRemoval, type Removal, removalLines } from './plan-removal.ts';
import { removalReport, removalSteps } from './removal-steps.ts';
import { findNamed, namesIn, readSituation, stateOf } from './situation.ts';

export const removeResource: Task<{ readonly name: string }, Removal> = {
  name: 'remove',
  question: 'Remove it from the cluster?',
  async check({ name }, { pair }) {
    const situation = await readSituation(pair);
    if (!situation.ok) return situation;
    const { cluster } = situation.value;
    const found = findNamed(situation.value, name);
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
    data: { resources: removal.resources.map(({ id }) => id), dependents: removal.dependents },
  }),
  steps: removalSteps,
  report: async (removal, context, notes) => removalReport(removal, context, notes),
};
