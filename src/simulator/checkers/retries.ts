/**
 * A simulator checker for the reaction to failed agent actions. A failed action must not be retried at a high rate
 * (S18, bounded resources), and `migrate_from` must not follow a failed `migrate_to` (S1, single owner).
 */

import { usPerSecond } from '../../core/base/types.ts';
import type { Operation } from '../../ports/agents.ts';
import type { AgentHost } from '../world/agent-host.ts';
import type { Daemon } from '../world/daemon.ts';
import type { Checker } from './checker.ts';
import { isExcused } from './exceptions.ts';

/**
 * The limit allows the first attempt, its immediate retry, and two more after an operator's cleanup or the loss of the
 * peer.
 */
const failuresPerSecondMax = 4;

export function createRetryChecker(): Checker {
  const inFlight = new WeakMap<Daemon, Map<number, Operation>>();
  const failures = new Map<string, readonly { readonly atUs: number; readonly host: AgentHost | undefined }[]>();
  /**
   * The resources whose last `migrate_to` failed, so that they may still run on the source node. They are stored by
   * `group`, because migration exists only in crm mode, where each group is one resource.
   */
  const hasNotLeft = new Set<string>();
  return {
    effect(world, daemon, effect) {
      if (effect.type !== 'operation') return;
      const { id, action, group } = effect.operation;
      // Status checks and announcements of an address (gratuitous ARP) repeat by design.
      if (action === 'status' || action === 'announce') return;
      inFlight.set(daemon, (inFlight.get(daemon) ?? new Map()).set(id, effect.operation));
      if (action === 'migrate_to') hasNotLeft.delete(group);
      if (action === 'migrate_from' && hasNotLeft.has(group))
        world.violate('S1', `${daemon.machine.name}: migrate_from of ${group} after a failed migrate_to`);
    },
    stepped(world, daemon, step) {
      if (step?.to !== 'node' || step.event.type !== 'operationResult') return;
      const { id, outcome } = step.event.result;
      const operation = inFlight.get(daemon)?.get(id);
      inFlight.get(daemon)?.delete(id);
      if (operation === undefined || outcome === 'done') return;
      const { action, group, index } = operation;
      if (action === 'migrate_to') hasNotLeft.add(group);
      // In haresources mode the administrator configures how often and how fast a stop is retried.
      // Such retries (`stopRetryMax`) are exempt. A stop with the outcome `unknown` was lost rather than failed, and
      // counts.
      if (
        action === 'stop' &&
        isExcused(
          'S18: the retries of a stop are configured',
          outcome !== 'unknown' && daemon.engine.node.options.stopRetryMax > 1,
        )
      )
        return;
      // `index` is the position of the resource in its group.
      const name = `${daemon.machine.name}: ${action} of ${group}#${index}`;
      // Each new agent host must get the operation that was lost with its predecessor.
      const { host } = daemon.machine;
      const earlier = (failures.get(name) ?? []).filter(
        (failure) => !isExcused('S18: the failure was under an earlier agent host', failure.host !== host),
      );
      const recent = [...earlier, { atUs: world.nowUs, host }].filter(({ atUs }) => world.nowUs - atUs < usPerSecond);
      failures.set(name, recent);
      if (recent.length > failuresPerSecondMax)
        world.violate('S18', `${name} failed ${recent.length} times in a second`);
    },
  };
}
