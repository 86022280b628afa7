/**
 * The simulator's checker for S21 (unmanaged means untouched) after `pairbeat unmanage`. While a group is unmanaged,
 * its node must not start, stop or monitor it.
 *
 * The exceptions are a shutdown of the node and the cases in which S1 (single owner) takes precedence: a stall, an
 * action of the guardian, a lost agent host, and a split brain that this node loses. The oldest release is exempt,
 * because it continued a handover that had already begun.
 *
 * The agent host is the separate process that runs resource agents; its guardian stops the resources if the daemon dies
 * or hangs. A stall means that the daemon did not run for longer than the deadtime.
 */
import { instanceOf } from '../../core/config/crm-configuration.ts';
import type { EngineEvent } from '../../core/engine.ts';
import { stageOf } from '../../core/node/state.ts';
import type { Daemon } from '../world/daemon.ts';
import { type Checker, isLog } from './checker.ts';
import { isHeld } from './definitions.ts';
import { isExcused } from './exceptions.ts';

/**
 * The events that may stop an unmanaged group: a stall, the guardian's report that it has stopped everything, the death
 * of the agent host, the greeting of its replacement (`hostReady`), and a request to shut down.
 */
const forcing: ReadonlySet<string> = new Set(['stall', 'guardianActed', 'hostLost', 'hostReady', 'stopRequested']);

export function createUnmanagedChecker(): Checker {
  /** The keys of the groups that were unmanaged after each daemon's previous step. */
  const before = new WeakMap<Daemon, readonly string[]>();
  /** The groups that lost a split brain and are not stopped yet, which can take a few steps. */
  const yielding = new WeakMap<Daemon, readonly unknown[]>();
  const none: readonly string[] = [];
  return {
    stepped(world, daemon, event, effects) {
      const { node } = daemon.engine;
      const wasUnmanaged = before.get(daemon) ?? none;
      const isAny = node.groups.some(({ unmanaged }) => unmanaged !== undefined);
      if (isAny || wasUnmanaged.length > 0)
        before.set(
          daemon,
          node.groups.flatMap(({ unmanaged, configuration }) => (unmanaged === undefined ? [] : [configuration.key])),
        );
      if (wasUnmanaged.length === 0) return void yielding.delete(daemon);
      // `split-yielded` is logged when this node loses a split brain and gives up the group.
      const now = effects.flatMap((each) => (isLog(each, 'split-yielded') ? [each.message.fields['group']] : []));
      const yielded = [...(yielding.get(daemon) ?? none), ...now];
      // `isHeld` means that the group runs, or may still run, on this node.
      const isThere = (name: unknown): boolean =>
        node.groups.some(({ key, ownership }) => key === name && isHeld(ownership));
      yielding.set(daemon, yielded.filter(isThere));
      // A node that is joining, stalled or shutting down is not a `member`, and is exempt.
      if (
        isExcused('S21: the node is joining, stalled or leaving', stageOf(node) !== 'member') ||
        isExcused('S21: the event overrides the unmanaged state', isForced(event))
      )
        return;
      if (isExcused('S21: the node runs the oldest release', daemon.machine.version === 'oldest')) return;
      for (const effect of effects) {
        // `announce` only repeats the gratuitous ARP of an address.
        if (effect.type !== 'operation' || effect.operation.action === 'announce') continue;
        const { group, action } = effect.operation;
        // In a promotable clone, the daemon models the Promoted role as a separate group beside the instance. A status
        // check of that role is allowed while the instance is unmanaged, because the node must know whether it is
        // promoted.
        if (
          action === 'status' &&
          isExcused("S21: only the clone's other role is monitored", !wasUnmanaged.includes(group))
        )
          continue;
        // `instanceOf` maps the group of a promoted role to its clone instance. If either of the two is unmanaged, an
        // operation on the other is thus a violation too.
        if (
          !wasUnmanaged.some((key) => instanceOf(key) === instanceOf(group)) ||
          isExcused('S21: the node has lost a split brain', yielded.includes(group))
        )
          continue;
        world.violate('S21', `${daemon.machine.name}: ${action} of ${group}, which is unmanaged`);
      }
    },
  };
}

/** Returns whether the event overrides the unmanaged state. The operator's `manage` command does too. */
function isForced(event: EngineEvent | undefined): boolean {
  if (event?.to !== 'node') return false;
  return forcing.has(event.event.type) || (event.event.type === 'command' && event.event.command.verb === 'manage');
}
