/** Finds the services that clients would get back if this node took over from its sick peer. */
import type { ClusterResource } from '../../protocol/cluster-model.ts';

/** Returns the keys of the resources among `held` that are worth a takeover. An address without its service is not. */
export function worthTakingOver(held: readonly ClusterResource[], self: string, peer: string): string[] {
  // The rest of a group runs without a unit whose data stays behind.
  const staying = held.filter(({ data }) => data !== undefined);
  if (staying.length > 0) {
    const others = held.filter((one) => !staying.includes(one));
    return others.some(({ address }) => address === undefined) ? worthTakingOver(others, self, peer) : [];
  }
  const blocked = held.filter(({ shouldRun, survivesLossOf }) => shouldRun && survivesLossOf[peer]?.answer !== 'yes');
  if (blocked.length === 0) return held.map(({ key }) => key);
  // The scheduler's outlook follows constraints, but knows nothing of readiness.
  const mayLackService = blocked.some(({ on }) => on[self]?.unready !== undefined);
  return held.flatMap((resource, at) => {
    const { key, group, address, shouldRun } = resource;
    const inGroup = blocked.filter((other) => other.key === key || (group !== undefined && other.group === group));
    if (!shouldRun || inGroup.some((other) => other.key === key || held.indexOf(other) < at)) return [];
    return address !== undefined && (mayLackService || inGroup.length > 0) ? [] : [key];
  });
}
