/** Lets this node try a failed action again at a sign of a repair: a readiness blocker ends, or the host recovers. */

import { usPerMs, usPerSecond } from '../../core/base/types.ts';
import { crmResource } from '../../core/config/crm-configuration.ts';
import type { Engine } from '../../core/engine.ts';
import { isHealthFailoverOn, sicknessOf } from '../../core/health/report.ts';
import { repairAuthors } from '../../core/node/commands.ts';
import type { GroupState } from '../../core/node/groups/group-state.ts';
import { isUnmanaged } from '../../core/node/groups/maintenance.ts';
import { isHeld } from '../../core/node/ownership/ownership-state.ts';
import type { NodeState } from '../../core/node/state.ts';
import type { NodeReadiness } from '../../protocol/readiness.ts';
import type { Driver } from '../driver/driver.ts';

export interface RepairParts {
  readonly engine: Engine;
  readonly driver: () => Pick<Driver, 'command'>;
  readonly nowUs: () => number;
  readonly readiness: () => readonly NodeReadiness[];
}

/** A blocker that comes and goes must not keep moving healthy services. */
const pauseUs = 600 * usPerSecond;

/** Returns the function to call after a change. */
export function watchRepairs({ engine, driver, nowUs, readiness }: RepairParts): () => void {
  const pausedUntilUs = new WeakMap<GroupState, number>();
  let blocked: readonly GroupState[] = [];
  return () => {
    const { node } = engine;
    const { self } = node.options;
    const findings = readiness().find((one) => one.node === self)?.findings ?? [];
    const blockers = findings.filter(({ level }) => level === 'blocker');
    const before = blocked;
    blocked = node.groups.filter(({ key, configuration: { resources } }) =>
      blockers.some(({ resource = key }) => resource === key || resources.some(({ written }) => written === resource)),
    );
    for (const group of before) {
      if (blocked.includes(group) || !awaitsTurn(node, group) || nowUs() < (pausedUntilUs.get(group) ?? 0)) continue;
      pausedUntilUs.set(group, nowUs() + pauseUs);
      void driver().command({ verb: 'cleanup', group: group.key, node: self }, repairAuthors.readiness);
    }
  };
}

/** Returns the function to call after a change. It repeats each failed stop once after a sickness of this host. */
export function watchRecovery({ engine, driver }: RepairParts): () => void {
  const due = new Set<string>();
  return () => {
    const { node } = engine;
    const { attributes, peer, fencing, options } = node;
    const stage = sicknessOf(attributes.hidden)?.stage ?? 'recovering';
    // An absent peer may have been told that the resource has stopped, and this node would start it after the stop.
    const isPeerKnown = peer.presence === 'up' || fencing.proof !== undefined;
    for (const group of node.groups) {
      const { key, ownership } = group;
      const isStuck = ownership === 'stopping' || ownership === 'stopFailed';
      if (!isStuck || isUnmanaged(node, group) || !isHealthFailoverOn(attributes.hidden)) due.delete(key);
      else if (stage === 'sick') due.add(key);
      else if (stage === 'recovering' && ownership === 'stopFailed' && isPeerKnown && due.delete(key))
        void driver().command({ verb: 'cleanup', group: key, node: options.self }, repairAuthors.host);
    }
  };
}

function awaitsTurn(
  { crm, peer, options, nowUs }: NodeState,
  { key, ownership, stopFailedAtPeer }: GroupState,
): boolean {
  // After a failed stop, a cleanup is a confirmation that only an administrator can give.
  if (peer.presence !== 'up' || stopFailedAtPeer || isHeld(ownership)) return false;
  if (crm === undefined) return ownership === 'startFailed';
  // Only a ban that is or would be extended (kept-failures.ts) ends. Any other lasts as configured.
  const timeoutMs = crmResource(options.crm, key)?.failureTimeoutMs;
  if (timeoutMs === undefined) return false;
  const failsOnPeer = peer.report?.crm?.failures.some(({ resource, count }) => resource === key && count > 0);
  return crm.failures.some(
    ({ resource, lastUs }) => resource === key && (failsOnPeer || nowUs > lastUs + timeoutMs * usPerMs),
  );
}
