/**
 * Checks the liveness invariants L1 (recovery) and L2 (agreement) at the end of a simulation run. Once all faults are
 * repaired, both nodes must agree, and every group must run completely on exactly one node within a time bound. Groups
 * that need an operator, for example after a failed stop, can be exempted.
 *
 * `world.truth` is what really runs, as opposed to what the daemons believe. `written` is a resource as the
 * configuration spells it, and serves as its ID.
 */

import { usPerMs } from '../../core/base/types.ts';
import type { NodeState } from '../../core/node/state.ts';
import type { Setup } from '../world/setup.ts';
import { ownershipOf, statementOf } from '../world/versions.ts';
import type { World } from '../world/world.ts';
import { areBothMembers } from './contact.ts';
import { isHeld, isInTransition } from './definitions.ts';
import { isExcused } from './exceptions.ts';

/**
 * Returns the conditions that are not met yet, or an empty list if the pair has recovered. `exceptFailed` exempts the
 * groups that wait for an operator.
 */
export function unmetConditions(world: World, exceptFailed: boolean): string[] {
  if (!areBothMembers(world)) return ['the nodes do not agree that both are members'];
  // In crm mode, a failed resource can keep others stopped through constraints.
  if (
    exceptFailed &&
    world.machines.some(({ daemon }) =>
      isExcused('L1: a resource has failed in crm mode', hasFailedInCrmMode(daemon!.engine.node)),
    )
  )
    return [];
  const problems: string[] = [];
  const [first, second] = world.machines;
  // A handover is an agreed move of groups to the peer, as after a standby request.
  for (const { name, daemon } of world.machines)
    if (daemon!.engine.node.handoverPhase.value !== 'idle') problems.push(`${name} is still handing over`);
  for (const configuration of world.files.groups) {
    const { key, resources } = configuration;
    const known = world.machines.map(({ daemon }) =>
      daemon!.engine.node.groups.find((group) => group.configuration.key === key),
    );
    if (known.some((group) => group === undefined)) {
      problems.push(`${key}: not known on both nodes`);
      continue;
    }
    // `leftOut` lists resources that a reload added but that failed to start. They wait for a cleanup.
    if (
      exceptFailed &&
      known.some((group) => isExcused('L1: an added resource has failed to start', group!.leftOut.length > 0))
    )
      continue;
    if (
      exceptFailed &&
      resources.some(({ written }) =>
        isExcused('L1: a stop has failed in the former group', hasFailedStopElsewhere(world, key, written)),
      )
    )
      continue;
    const states = world.machines.map((machine) =>
      ownershipOf(machine.daemon!.engine.node.groups.find((group) => group.configuration.key === key)!),
    );
    // Each node has its own state of the group. A state in transition, such as `starting`, is one that must still
    // change.
    if (states.some(isInTransition)) {
      problems.push(`${key}: still in transition (${states.join(' ')})`);
      continue;
    }
    if (
      exceptFailed &&
      isExcused('L1: the group has failed', states.includes('stopFailed') || states.includes('startFailed'))
    )
      continue;
    const running = [first, second].map(
      ({ index }) => resources.filter(({ written }) => world.truth.find(index, written) !== undefined).length,
    );
    // A shared group is a clone instance, which must run on both nodes.
    if (configuration.isShared === true) {
      if (running.some((count) => count < resources.length) || states.some((ownership) => ownership !== 'running'))
        problems.push(`${key}: does not run on both nodes (${states.join(' ')})`);
      continue;
    }
    // The index of the node that runs all resources while the other runs none, or -1.
    const owner =
      running[0] === resources.length && running[1] === 0
        ? 0
        : running[1] === resources.length && running[0] === 0
          ? 1
          : -1;
    if (owner < 0)
      problems.push(
        `${key}: ${running[0]} and ${running[1]} of ${resources.length} resources run (${states.join(' ')})`,
      );
    // `isHeld` means that, by its state, the group runs or may run on that node.
    else if (states[owner] !== 'running' || isHeld(states[1 - owner]!))
      problems.push(`${key}: the nodes report ${states.join(' ')}`);
    else if (!haveReported(world, key, owner))
      problems.push(`${key}: the nodes have not reported its state to each other`);
  }
  problems.push(...leftovers(world, exceptFailed));
  return problems;
}

function hasFailedInCrmMode({ crm, groups }: NodeState): boolean {
  return crm !== undefined && (crm.failures.length > 0 || groups.some((group) => ownershipOf(group) === 'stopFailed'));
}

/** Returns whether the resource was moved to this group from another group whose stop has failed. */
function hasFailedStopElsewhere(world: World, key: string, written: string): boolean {
  return world.machines.some(({ daemon }) =>
    daemon!.engine.node.groups.some(
      (group) =>
        group.configuration.key !== key &&
        ownershipOf(group) === 'stopFailed' &&
        group.configuration.resources.some((resource) => resource.written === written),
    ),
  );
}

/** Returns the resources that still run although they are no longer configured. */
function leftovers(world: World, exceptFailed: boolean): string[] {
  const named = world.files.groups.flatMap(({ resources }) => resources.map(({ written }) => written));
  return world.machines.flatMap(({ name, index, daemon }) =>
    [...world.truth.all(index)].flatMap(({ written, group }) => {
      const failed = daemon?.engine.node.groups.some(
        (each) => each.configuration.key === group && ownershipOf(each) === 'stopFailed',
      );
      return named.includes(written) ||
        (exceptFailed && isExcused('L1: a removed resource could not be stopped', failed === true))
        ? []
        : [`${written} still runs on ${name}`];
    }),
  );
}

/** Returns whether each node has received the other's state of the group: running on the owner, not held elsewhere. */
function haveReported(world: World, key: string, owner: number): boolean {
  return world.machines.every((machine) => {
    const { node } = machine.daemon!.engine;
    // `statementOf` returns the state of the group that the peer's keepalives last reported to this node.
    const ownership =
      statementOf(node, node.groups.find((group) => group.configuration.key === key)!)?.ownership ?? 'stopped';
    return machine.index === owner ? !isHeld(ownership) : ownership === 'running';
  });
}

/**
 * Returns the worst-case time for fencing: an attempt whose result is lost, the longest back-off, one successful round,
 * and the boot of the fenced node.
 */
function fencingMs({ fencing }: Setup): number {
  if (fencing === undefined) return 0;
  const answerGraceMs = 5000;
  const longestPauseMs = 30_000;
  return (
    fencing.delayMs +
    (1 + fencing.devices) * (fencing.timeoutMs + answerGraceMs) +
    longestPauseMs +
    // A node that was powered off rather than reset takes ten times as long to return, as it waits for an operator.
    // `bootUs[1]` is the longest boot after a reset.
    (10 * fencing.bootUs[1]) / usPerMs
  );
}

/**
 * Returns the time within which the pair must recover after the last fault. It allows for the wait for the peer, one
 * timeout of every operation, and the retries.
 */
export function recoveryBoundUs({ setup, files, longestDeadtimeMs }: World): number {
  const size = Math.max(...files.groups.map((group) => group.resources.length));
  const operationsMs =
    size * (setup.startTimeoutMs + setup.stopTimeoutMs) +
    setup.stopRetryMax * (setup.stopRetryDelayMs + setup.stopTimeoutMs);
  // The operations count twice, as a group may have to be tried on both nodes. The five deadtimes and the 12 seconds
  // are a margin for detection and for the exchange of reports, and not an exact sum.
  const waitsMs = fencingMs(setup) + leaseMs(setup, longestDeadtimeMs);
  return (setup.initdeadMs + 5 * longestDeadtimeMs + 2 * operationsMs + waitsMs + 12_000) * usPerMs;
}

/** Returns the longest wait for the end of a lease, and for the boot after a reset by the watchdog. */
function leaseMs({ witness }: Setup, deadtimeMs: number): number {
  if (witness === undefined) return 0;
  const baseMs = Math.max(deadtimeMs, 1000);
  const lengthMs = baseMs + Math.min(baseMs / 2, 5000);
  // The simulated watchdog fires up to a tenth of its timeout and 500 ms late, and the clocks may differ by 1 %.
  const watchdogMs = 1.1 * (deadtimeMs + 1000) + 500;
  // The death of the agent host starts the countdown once more.
  return Math.ceil(1.01 * (lengthMs + 2 * watchdogMs)) + witness.bootUs[1] / usPerMs;
}
