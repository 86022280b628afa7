/**
 * The warning in the preview of a cleanup, in both modes. A failed stop keeps a resource from starting anywhere, because
 * it may still run. A cleanup lifts that on the operator's word.
 */
import type { GroupReport } from '../../../protocol/status.ts';

/** Returns the warning for a cleanup of these entries of the daemon's status, on these nodes. */
export function cleanupLines(groups: readonly GroupReport[], nodes: readonly string[]): string[] {
  const stuck = groups.flatMap(({ key, holdings }) =>
    nodes.filter((node) => holdings[node] === 'stop-failed').map((node) => `${key} on ${node}`),
  );
  if (stuck.length === 0) return [];
  return [
    `A stop has failed: ${stuck.join(', ')}.`,
    'A cleanup is your assurance that it has stopped. Check that first: if it still runs, it may then run on both nodes.',
  ];
}
