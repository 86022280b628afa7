/** A pair that is always online, and whose nodes answer every table with the given steps. */
import type { RunningPair } from '../../../../../src/admin/procedures/runner/running-pair.ts';
import { success } from '../../../../../src/core/base/result.ts';
import { TaskRuns } from '../../../../support/task-runs.ts';

export const serviceAddress = '192.168.1.100';

export function runsOn(
  steps: readonly [object, object],
  resources: readonly object[] = [{ address: serviceAddress }],
): TaskRuns {
  const nodes = ['node1', 'node2'];
  const cluster = { nodes: nodes.map((name) => ({ name, online: true })), resources };
  const pair = {
    nodes,
    on: (node: string) => steps[nodes.indexOf(node)],
    status: async () => success({ cluster }),
    pause: async () => undefined,
  };
  return new TaskRuns(pair as unknown as RunningPair);
}
