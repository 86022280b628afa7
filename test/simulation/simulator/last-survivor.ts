/**
 * Endings of a simulation run. After all faults are repaired, one node is lost for good, and the healthy one must run
 * everything (L1, recovery). Any fence devices fail at first. Once one works, no operator may be needed (L6).
 */

import { usPerMs } from '../../../src/core/base/types.ts';
import { isHandingOver } from '../../../src/core/node/groups/handover-phase.ts';
import { recoveryBoundUs } from '../../../src/simulator/checkers/l1-recovers.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import type { Machine } from '../../../src/simulator/world/machine.ts';
import { ownershipOf } from '../../../src/simulator/world/versions.ts';
import type { World } from '../../../src/simulator/world/world.ts';

const stepUs = 250_000;
/** The interval between two confirmations by the operator. */
const confirmationIntervalUs = 2_000_000;

export function loseOneForGood(world: World): void {
  const draw = new Draw(world.seed, 'the last survivor');
  if (world.violation !== undefined) return;
  if (world.setup.fencing !== undefined && new Draw(world.seed, 'both off').chance(0.3)) return bothOff(world);
  if (world.setup.fencing?.waitForAll === true && new Draw(world.seed, 'an operator errs').chance(0.3))
    return operatorErrs(world);
  if (!draw.chance(0.3)) return restartsWhilePeerHangs(world);
  const survivor = draw.pick(world.machines);
  const { fencing } = world.setup;
  // A node that is handing everything over need not run it.
  if (isHandingOver(survivor.daemon!.engine.node)) return;
  world.count('one node lost for good');
  const { boots } = survivor;
  const devices = Array.from({ length: fencing?.devices ?? 0 }, (_, index) => `fence${index}`);
  for (const device of devices) world.fences.unreachable.add(device);
  survivor.other.crash();
  if (fencing !== undefined) {
    world.runUntil(world.nowUs + draw.between(1, 40) * world.longestDeadtimeMs * usPerMs);
    if (survivor.boots !== boots || survivor.daemon === undefined) return;
    const started = foreign(world, survivor);
    if (started.length > 0) world.violate('S8', `${survivor.name}: ${started.join(' ')} although no device works`);
    for (const device of devices) world.fences.unreachable.delete(device);
    world.count('fence device works again');
  }
  const untilUs = world.nowUs + recoveryBoundUs(world);
  while (world.violation === undefined) {
    world.runUntil(world.nowUs + stepUs);
    // A device has carried out an old command.
    if (survivor.other.powered || survivor.boots !== boots || survivor.daemon === undefined) return;
    const missing = notRunning(world, survivor);
    if (missing.length === 0) return;
    if (world.nowUs > untilUs)
      world.violate(
        fencing === undefined ? 'L1' : 'L6',
        `${survivor.name}: alone, and does not run ${missing.join(' ')}`,
      );
  }
}

/**
 * Both nodes are powered off, and only one gets power again. It must wait for its peer, learn from the device that the
 * peer is OFF, and start without an operator.
 */
function bothOff(world: World): void {
  const first = new Draw(world.seed, 'who comes back').pick(world.machines);
  for (const machine of world.machines) machine.crash();
  first.powerOn();
  const { boots } = first;
  // The planner may be 3 s late, the node listens for three keepalives, and writing the confirmation takes half a
  // second.
  const askedByUs = world.nowUs + (3000 + 3 * first.files.keepaliveMs + 1000) * usPerMs;
  const untilUs = world.nowUs + recoveryBoundUs(world);
  let hasHeardPeer = false;
  while (world.violation === undefined) {
    world.runUntil(world.nowUs + stepUs);
    // A device has carried out an old command, and cut or restored the power.
    if (first.other.powered || first.boots !== boots || first.daemon === undefined) return;
    const missing = notRunning(world, first);
    if (missing.length === 0) return world.count('both off, the first with power serves');
    const { alarms, fencing } = first.daemon.engine.node;
    // A keepalive that was still on the wire shows a live peer, and the node must then wait in spite of the device's OFF.
    hasHeardPeer ||= alarms.has('peer-does-not-hear-us');
    if (world.nowUs > askedByUs && first.isConfigured && !hasHeardPeer && fencing.proof === undefined)
      world.violate('L6', `${first.name}: the other one is off, and it still waits for it`);
    if (world.nowUs > untilUs)
      world.violate('L6', `${first.name}: the other one is off, and it does not run ${missing.join(' ')}`);
  }
}

/**
 * All links are cut. One node runs the resources, and the other has just booted and waits. An operator there falsely
 * confirms that the first node is off, and repeats that when refused. Nothing may run twice, and in the end the second
 * node must run the resources.
 */
function operatorErrs(world: World): void {
  const serves = new Draw(world.seed, 'who serves').pick(world.machines);
  const { other: waits } = serves;
  waits.crash();
  for (const direction of world.network.paths) for (const path of direction) path.cut = true;
  const boundUs = recoveryBoundUs(world);
  const until = (isSo: () => boolean): boolean => {
    const untilUs = world.nowUs + boundUs;
    while (world.violation === undefined && world.nowUs < untilUs && !isSo()) world.runUntil(world.nowUs + stepUs);
    return isSo();
  };
  if (!until(() => serves.daemon?.engine.node.fencing.proof !== undefined)) return;
  waits.powerOn();
  if (!until(() => waits.daemon?.engine.node.alarms.has('waiting-for-peer') === true)) return;
  const { boots } = waits;
  for (let word = 0; word < 2 && serves.powered; word++) {
    waits.daemon?.command({ verb: 'confirmOff', node: serves.name });
    world.runUntil(world.nowUs + confirmationIntervalUs);
  }
  const isServed = (): boolean =>
    waits.boots !== boots || waits.daemon === undefined || notRunning(world, waits).length === 0;
  if (!until(isServed) && world.violation === undefined)
    world.violate(
      'L6',
      `${waits.name}: told twice that the other one is off, and does not run ${notRunning(world, waits).join(' ')}`,
    );
}

/**
 * One node hangs with its power on. The other's daemon is killed before, during or after the fence call, and is
 * restarted at once. The new daemon has never seen the peer, but must still fence it and run everything.
 */
function restartsWhilePeerHangs(world: World): void {
  const draw = new Draw(world.seed, 'a restart while the peer hangs');
  const survivor = draw.pick(world.machines);
  const { fencing } = world.setup;
  if (fencing === undefined || isHandingOver(survivor.daemon!.engine.node)) return;
  const { boots, other } = survivor;
  const otherBoots = other.boots;
  other.freeze();
  const silentUs = world.longestDeadtimeMs * usPerMs;
  const fencedUs = silentUs + fencing.delayMs * usPerMs + fencing.latencyUs[1];
  world.runUntil(world.nowUs + draw.pick([0, draw.between(0, silentUs), draw.between(silentUs, fencedUs)]));
  if (survivor.boots !== boots || survivor.daemon === undefined) return;
  world.count('daemon restarted while its peer hangs');
  survivor.killDaemon();
  survivor.startDaemon();
  const untilUs = world.nowUs + recoveryBoundUs(world) + fencing.delayMs * usPerMs;
  while (world.violation === undefined) {
    world.runUntil(world.nowUs + stepUs);
    // The peer was reset and is back, or a device has carried out an old order.
    if (other.boots !== otherBoots || survivor.boots !== boots || survivor.daemon === undefined) return;
    const missing = notRunning(world, survivor);
    if (missing.length === 0 && !other.frozen) return;
    if (world.nowUs > untilUs)
      world.violate('L6', `${survivor.name}: restarted, and has not taken over from its hung peer`);
  }
}

export function notRunning(world: World, survivor: Machine): string[] {
  return world.files.groups
    .filter(({ resources }) => resources.some(({ written }) => world.truth.find(survivor.index, written) === undefined))
    .map(({ key }) => {
      const known = survivor.daemon!.engine.node.groups.find((each) => each.configuration.key === key);
      return `${key} (${known === undefined ? 'not known yet' : ownershipOf(known)})`;
    });
}

/** Returns the groups that the survivor did not run while its peer was alive. */
function foreign(world: World, survivor: Machine): string[] {
  return survivor.daemon!.engine.node.groups.flatMap(({ configuration: { key }, evidence }) =>
    evidence?.kind === 'unprotected' && world.truth.ofGroup(survivor.index, key).length > 0 ? [key] : [],
  );
}
