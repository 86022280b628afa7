/**
 * The simulator's checker for pairs with a witness, at every moment of a run. It verifies that:
 * - a lease which a node declares ended has really ended, and its holder no longer means to run anything;
 * - only a node that was given the vote fences a lost peer;
 * - the watchdog does not reset a node that has stopped everything;
 * - a pair that reports protection by its witness really has the enforcement for it.
 *
 * `s2-true-evidence.ts` compares each start with what runs on the peer. The rules that need a known sequence of faults
 * are checked at the end of a run, in test/simulation/simulator/witness-trials.ts.
 */
import { usPerMs } from '../../core/base/types.ts';
import { protectionOf } from '../../core/node/status/protection.ts';
import type { CoveragePoint } from '../coverage.ts';
import { isShared } from '../world/clones.ts';
import type { Daemon } from '../world/daemon.ts';
import type { Machine } from '../world/machine.ts';
import type { World } from '../world/world.ts';
import type { Checker } from './checker.ts';
import { areBothMembers } from './contact.ts';
import { holdsCededVote, leaseLeftUs, mayHaveUngrantedLease, outlivesDaemon } from './definitions.ts';
import { isExcused } from './exceptions.ts';

const ofLogCode: Readonly<Record<string, CoveragePoint>> = {
  'witness-vote-won': 'vote won',
  'witness-vote-lost': 'vote lost',
  'witness-vote-ceded': 'vote ceded',
  'witness-vote-recalled': 'vote recalled',
  'witness-lost': 'witness unreachable',
  'witness-fallback': 'fallback on the devices',
  'witness-fallback-ended': 'return to the witness',
  'lease-ended': 'own lease ended',
};

/** The agent host feeds the watchdog four times a second. */
const feedWithinUs = 300_000;
const stepsBetweenStatusChecks = 50;

export function createLeaseChecker(): Checker {
  /** For each machine, the last time at which a resource stopped there, or its daemon asked for an operation. */
  const busyUs = [0, 0];
  /** For each machine, since when its daemon has reported a protection that the peer lacks. */
  const falseSinceUs: (number | undefined)[] = [undefined, undefined];
  let steps = 0;
  return {
    effect(world, daemon, effect) {
      if (effect.type === 'fence') checkFencing(world, daemon);
      if (effect.type === 'hostLease' && effect.lease === undefined) world.count('freed from the lease');
      if (effect.type !== 'log') return;
      const point = ofLogCode[effect.message.code];
      if (point !== undefined) world.count(point);
      if (effect.message.code === 'peer-lease-ended') checkLeaseHasEnded(world, daemon.machine);
    },
    stopped(world, node) {
      busyUs[node] = world.nowUs;
    },
    stepped(world, daemon, event) {
      if (event?.event.type === 'operationResult') busyUs[daemon.machine.index] = world.nowUs;
      if (event?.event.type === 'witnessAnswer' && event.event.answer.ok) {
        const { holder } = event.event.answer;
        if (holder === 'unrecorded') world.count('witness has no record');
      }
      if (world.witness === undefined || ++steps % stepsBetweenStatusChecks !== 0) return;
      for (const machine of world.machines) {
        const { index, name, other } = machine;
        const unenforced = claimsProtection(world, machine) ? unenforcedOn(world, other) : undefined;
        const sinceUs = unenforced === undefined ? undefined : (falseSinceUs[index] ?? world.nowUs);
        falseSinceUs[index] = sinceUs;
        // The news needs a lease message, which comes at least once per deadtime or second.
        const limitUs = 3 * Math.max(1000, world.longestDeadtimeMs) * usPerMs + world.longestDelayUs;
        if (sinceUs !== undefined && world.nowUs - sinceUs > limitUs)
          world.violate('S20', `${name}: reports PROTECTED, but nothing would end ${unenforced} on ${other.name}`);
      }
    },
    watchdogFires(world, machine) {
      const { host, frozen, thawedUs, index } = machine;
      world.count(frozen ? 'hung node reset by its watchdog' : 'node reset by its watchdog');
      const leasing = host?.alive === true ? host.leasing : undefined;
      if (leasing?.enforcer.lease === undefined || leasing.watchdog.view()?.state !== 'armed') return;
      if (isExcused('watchdog: the processes hang', frozen)) return;
      const isIdle = host!.inventory.size === 0 && !host!.busy;
      if (isIdle && world.nowUs - Math.max(busyUs[index]!, thawedUs) > feedWithinUs)
        world.violate('watchdog', `${machine.name}: is reset although it has stopped everything`);
    },
  };
}

function checkLeaseHasEnded(world: World, machine: Machine): void {
  const { other, name } = machine;
  if (isExcused('lease: a confirmation was false', mayHaveUngrantedLease(other))) return;
  const leftUs = leaseLeftUs(other);
  if (leftUs > 0)
    world.violate('lease', `${name}: declares the lease of ${other.name} ended, which lasts another ${leftUs} us`);
  const { daemon } = other;
  if (daemon?.runs !== true) return;
  const kept = daemon.engine.node.groups.find(
    ({ key, ownership }) => ownership === 'running' && !needsNoLease(daemon, key),
  );
  if (kept !== undefined)
    world.violate(
      'lease',
      `${name}: declares the lease of ${other.name} ended, which has not begun to stop ${kept.key}`,
    );
  if ([...world.truth.all(other.index)].length === 0) world.count('loser had stopped in time');
}

function needsNoLease(daemon: Daemon, key: string): boolean {
  return isExcused(
    'lease: the resource is a clone or unmanaged',
    isShared(daemon.machine.world, key) || outlivesDaemon(daemon, key),
  );
}

function checkFencing(world: World, daemon: Daemon): void {
  const { machine, engine } = daemon;
  const { openOrders, hasVote } = machine.history.ofDaemon;
  // S6 (no needless fencing) covers a live peer.
  if (engine.node.lease === undefined || engine.node.peer.presence === 'up') return;
  if (isExcused('S5: an operator has ordered the fencing', openOrders.size > 0)) return;
  world.count('fenced with the vote');
  if (!hasVote && !isExcused('S5: the peer has ceded its vote', holdsCededVote(daemon)))
    world.violate('S5', `${machine.name}: fences its peer without the vote`);
}

function claimsProtection(world: World, { daemon }: Machine): boolean {
  return areBothMembers(world) && protectionOf(daemon!.engine.node).code === 'protection-witness';
}

/** Returns a managed resource on the machine that would outlive its lease if all of our processes hung. */
export function unenforcedOn(world: World, { index, kernel, daemon }: Machine): string | undefined {
  if (kernel.isWatchdogArmed) return undefined;
  return [...world.truth.all(index)].find(
    ({ written, group }) => !kernel.hasLifetime(written) && !needsNoLease(daemon!, group),
  )?.written;
}
