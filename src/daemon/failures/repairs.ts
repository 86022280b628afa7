/** Lets this node try a failed resource again when its readiness blocker ends, which is the sign of a repair. */

import { usPerMs, usPerSecond } from '../../core/base/types.ts';
import { crmResource } from '../../core/config/crm-configuration.ts';
import type { Engine } from '../../core/engine.ts';
import { repairAuthor } from '../../core/node/commands.ts';
import type { GroupState } from '../../core/node/groups/group-state.ts';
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
      void driver().command({ verb: 'cleanup', group: group.key, node: self }, repairAuthor);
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
