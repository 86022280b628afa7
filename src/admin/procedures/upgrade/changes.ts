/** Tells what this release does differently for the resources of this pair. The changes took effect with the packages. */
import { modelOf } from '../../../protocol/model-of-status.ts';
import type { StatusReport } from '../../../protocol/status.ts';

/** `restarts` are the nodes that the command will restart. */
export function changesFor(status: StatusReport, restarts: readonly string[]): string[] {
  return modelOf(status).resources.flatMap(({ id, data }) => {
    if (data?.node === undefined) return [];
    const pause = restarts.includes(data.node)
      ? ` It is stopped while ${data.node} restarts, and its group then moves back.`
      : '';
    return `${id} no longer fails over, because only ${data.node} has its current data in ${data.folder}.${pause} "pairbeat status" shows your choices.`;
  });
}
