/**
 * The simulator's checker for S1 (single owner): a resource never runs on both nodes.
 *
 * A takeover without fencing cannot guarantee this. An overlap is therefore allowed if one of the two instances was
 * started on `unprotected` evidence and the nodes have not agreed on its owner since. Such overlaps are counted, and
 * must end soon after the nodes are in contact again. If a node has fence devices and both nodes know it, only a false
 * confirmation excuses an overlap.
 *
 * One rule holds even without fencing. If only the daemon died, its guardian must release the addresses before the peer
 * starts them, and must keep reporting the resources that it is still stopping.
 *
 * The guardian is the part of the agent host (the process that runs resource agents) that stops the resources if the
 * daemon dies or hangs. `world.truth` is what really runs, as opposed to what the daemons believe. `written` is a
 * resource as the configuration spells it, and serves as its ID. A false confirmation is a fence device or an operator
 * that calls a running node off.
 */

import { usPerMs } from '../../core/base/types.ts';
import { isShared } from '../world/clones.ts';
import type { Daemon } from '../world/daemon.ts';
import type { Instance } from '../world/truth.ts';
import { ownershipOf } from '../world/versions.ts';
import type { World } from '../world/world.ts';
import type { Checker } from './checker.ts';
import { areBothMembers, isOneInContact } from './contact.ts';
import { hasDeviceAtWork } from './device-wait.ts';
import { isExcused } from './exceptions.ts';
import { hasFencingDisabled } from './fencing-disabled.ts';

/** The longest time between two reports of a guardian, on its own clock. `worldUsFor` converts it to simulated time. */
const reportIntervalUs = 500_000;

export function createSingleOwnerChecker(): Checker {
  const overlapSinceUs = new Map<string, number>();
  let contactSinceUs: number | undefined;
  const requirement = new FencingRequirement();
  return {
    started(world, node, instance) {
      const other = world.truth.find(1 - node, instance.written);
      if (other === undefined || isExcused('S1: the resource is a clone', isShared(world, instance.group))) return;
      const name = instance.written;
      const excuses = [instance.excuse, other.excuse].filter((excuse) => excuse !== undefined);
      if (!isExcused('S1: one of the two starts was unprotected', excuses.length > 0)) {
        world.violate(
          'S1',
          `${name} runs on both nodes; here on ${instance.evidence}, there on ${other.evidence} since ${other.sinceUs}`,
        );
        return;
      }
      const wasSuspended = excuses.includes('suspended machine');
      const wasMisled = excuses.includes('false confirmation');
      const { daemon } = world.machines[node]!;
      const hasOvertakenDevice = daemon !== undefined && hasDeviceAtWork(daemon);
      if (isExcused('S1: a pair with devices had a suspension', wasSuspended && !hasOvertakenDevice))
        world.count('double running (suspended machine)');
      else if (requirement.holds(world) && !isExcused('S1: a pair with devices had a false confirmation', wasMisled))
        world.violate('S1', `${name} runs on both nodes, although one of them has fence devices that report correctly`);
      if (wasMisled) world.count('double running (false confirmation)');
      else if (!wasSuspended) world.count('double running (unprotected)');
      overlapSinceUs.set(name, world.nowUs);
      checkGuardianWasInTime(world, node, instance, other);
    },
    stopped(world, node, instance) {
      const name = instance.written;
      if (world.truth.find(1 - node, instance.written) !== undefined) overlapSinceUs.delete(name);
    },
    stepped(world, daemon) {
      clearExcuses(world);
      requirement.update(world);
      if (!isOneInContact(world)) contactSinceUs = undefined;
      else contactSinceUs ??= world.nowUs;
      if (overlapSinceUs.size > 0 && contactSinceUs !== undefined)
        checkOverlapsEnd(world, daemon, overlapSinceUs, contactSinceUs);
    },
  };
}

/**
 * Tracks since when both nodes have known that one of them has fence devices. From then on, neither may take over
 * without fencing.
 */
class FencingRequirement {
  #sinceUs: number | undefined;
  /** The last time at which both nodes were members in contact. Only until then could they learn of the devices. */
  #agreedUs = 0;

  update(world: World): void {
    // `stonith-enabled=false` on one node ends the requirement, even during a partition.
    if (world.machines.some(({ daemon }) => daemon !== undefined && hasFencingDisabled(daemon))) {
      this.#sinceUs = undefined;
      return;
    }
    if (world.setup.fencing === undefined || !areBothMembers(world)) return;
    const isFenced = world.machines.some(({ daemon }) => {
      const fencing = daemon?.engine.node.options.fencing;
      return fencing !== undefined && fencing.isWitnessOnly !== true;
    });
    this.#sinceUs = isFenced ? (this.#sinceUs ?? world.nowUs) : undefined;
    this.#agreedUs = world.nowUs;
  }

  /**
   * Returns whether the rule has been known long enough to bind both nodes. It stays in effect during a later
   * partition.
   */
  holds(world: World): boolean {
    const reportedWithinUs = 3 * world.longestDeadtimeMs * usPerMs + world.longestDelayUs;
    return this.#sinceUs !== undefined && this.#agreedUs - this.#sinceUs > reportedWithinUs;
  }
}

/** Clears the excuse of each instance whose owner both nodes now agree on. A later overlap is then a violation. */
function clearExcuses(world: World): void {
  for (const machine of world.machines) {
    for (const instance of world.truth.all(machine.index)) {
      if (instance.excuse === undefined || !areBothMembers(world)) continue;
      if (world.truth.ofGroup(1 - machine.index, instance.group).length > 0) continue;
      const group = machine.daemon?.engine.node.groups.find(
        (candidate) => candidate.configuration.key === instance.group,
      );
      // The daemon keeps `takenUnfenced` from a takeover without fencing until the peer has agreed to it.
      if (group !== undefined && ownershipOf(group) === 'running' && !group.takenUnfenced) instance.excuse = undefined;
    }
  }
}

/** Reports each overlap that has lasted longer, since contact returned, than detection and the stops can take. */
function checkOverlapsEnd(world: World, { machine }: Daemon, since: Map<string, number>, contactSinceUs: number): void {
  const { setup } = world;
  const stopsMs =
    2 *
    Math.max(...world.files.groups.map((group) => group.resources.length + 1)) *
    (setup.stopTimeoutMs + setup.startTimeoutMs);
  const boundUs = (2 * world.longestDeadtimeMs + 1000 + stopsMs) * usPerMs;
  // Delayed and replayed keepalives can make a node believe in a contact that no cable provides.
  const isCut = world.network.paths.flat().every(({ cut }) => cut);
  for (const [name, sinceUs] of since) {
    // The time limit does not run while the nodes cannot end the overlap by themselves.
    if (
      isExcused('S1: every path is cut', isCut) ||
      isExcused('S1: a failed stop prolongs the overlap', hasFailedStop(world, name)) ||
      isExcused('S1: the nodes define the resource differently', hasDivergedDefinitions(world, name))
    )
      since.set(name, world.nowUs);
    else if (world.nowUs - Math.max(sinceUs, contactSinceUs) >= boundUs)
      world.violate(
        'S1',
        `${machine.name}: ${name} still runs on both nodes although one of them receives the other's keepalives`,
      );
  }
}

/**
 * Returns whether, during a partition, one node renamed the resource and the other changed its parameters. Until they
 * share a configuration, the nodes treat these as two resources.
 */
function hasDivergedDefinitions(world: World, name: string): boolean {
  const [first, other] = world.machines.map(({ index, daemon }) => {
    const key = world.truth.find(index, name)?.group;
    const node = daemon?.engine.node;
    const resource = node?.groups.find((group) => group.key === key)?.configuration.resources[0];
    const digest = node?.options.crm?.digest;
    return digest === undefined || resource === undefined ? undefined : { key, digest, args: resource.args.join() };
  });
  if (first === undefined || other === undefined) return false;
  // `digest` identifies each node's CIB version, `key` is the resource's name there, and `args` are its parameters.
  return first.digest !== other.digest && first.key !== other.key && first.args !== other.args;
}

/** Returns whether a stop of the resource has failed or may fail. Only an operator can end such an overlap. */
function hasFailedStop(world: World, name: string): boolean {
  return world.machines.some(({ index, daemon, agents, history }) => {
    const key = world.truth.find(index, name)?.group;
    const group = daemon?.engine.node.groups.find((candidate) => candidate.configuration.key === key);
    return (
      agents.faults.stopFails > 0 ||
      (history.hasFailedStop && group !== undefined && ownershipOf(group) === 'stopFailed')
    );
  });
}

/**
 * Checks the guardian's guarantee. It applies if the peer's daemon is dead, its guardian works, and this node received
 * its last keepalive.
 */
function checkGuardianWasInTime(world: World, node: number, instance: Instance, other: Instance): void {
  const there = world.machines[1 - node]!;
  const here = world.machines[node]!;
  // `lastBeatUs` is the time of that machine's last keepalive. A machine that was frozen since then could not act.
  if (isExcused('S1: the guardian was frozen', there.frozen || there.thawedUs > (there.lastBeatUs ?? 0))) return;
  if (there.daemon !== undefined || !there.powered) return;
  // The guarantee needs a live agent host, and covers only a resource that already ran at the last keepalive.
  if (
    there.host === undefined ||
    !there.host.alive ||
    there.lastBeatUs === undefined ||
    other.sinceUs > there.lastBeatUs
  )
    return;
  // A last keepalive arrived after a partition, so the nodes are about to resolve the split brain in the normal way.
  if (isExcused('S1: a last keepalive has ended a partition', here.daemon?.engine.node.peer.presence === 'up')) return;
  const peer = here.daemon?.engine.transport.peer;
  // If this node missed that last keepalive, its deadtime began earlier than the guardian assumes. `lastStatusUs` is
  // the arrival of the last one that it received, and `clockOf` converts simulated time to its clock.
  if (
    peer === undefined ||
    isExcused('S1: the last keepalive was lost', here.clockOf(there.lastBeatUs) > peer.lastStatusUs)
  )
    return;
  if (!other.isAddress) {
    // Only addresses must be gone in time. For a slower resource the guardian must still be sending reports, provided
    // that it knows of a peer that reads them (`incarnationWithListener`).
    const isReporting = world.nowUs - there.host.reportedUs <= there.worldUsFor(reportIntervalUs);
    if (
      !isReporting &&
      !isExcused('S1: the guardian knows no reader of its reports', there.host.incarnationWithListener === undefined)
    )
      world.violate('S1', `guardian silent: the peer started ${instance.written} without a report that it still runs`);
    return;
  }
  // Earlier releases learn of unmanaged resources only from reports that are addressed to them.
  const wasOverlooked =
    here.daemon?.core !== world.coreOf('present') &&
    here.daemon?.engine.node.peer.fresh === false &&
    there.host.stopOrder?.[other.group]?.isUnmanaged === true;
  if (isExcused('S1: an earlier release has overlooked an unmanaged address', wasOverlooked)) return;
  // An injected fault of the agents excuses a late release.
  const { faults, broken } = there.agents;
  if (isExcused("S1: the guardian's agents are faulty", faults.stopFails > 0 || faults.slow > 0 || broken.size > 0))
    return;
  // So does an earlier failed stop of this address, which the agent host's list of resources still records.
  if (
    isExcused(
      'S1: the address could not be stopped earlier',
      there.host.inventory.get(other.written)?.state === 'stop-failed',
    )
  )
    return;
  world.violate(
    'S1',
    `guardian too late: ${instance.group}#${instance.index} was still there when the peer started it`,
  );
}
