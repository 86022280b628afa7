/**
 * Defines the interface of the simulator's checkers, each of which watches one invariant, such as "no resource runs on
 * both nodes". The checkers are the other files of this folder, and `all.ts` lists them.
 *
 * The core is the daemon's pure logic. In one step it takes an event and returns effects, such as "start this resource"
 * or "log this". The agent host is the separate process that runs resource agents; its guardian stops the resources if
 * the daemon dies or hangs.
 */
import type { EngineEffect, EngineEvent } from '../../core/engine.ts';
import type { Daemon } from '../world/daemon.ts';
import type { Machine } from '../world/machine.ts';
import type { Instance } from '../world/truth.ts';
import type { World } from '../world/world.ts';

/**
 * A checker observes a simulation run through these hooks, which the simulated world calls. It may read the world,
 * count coverage points and report a violation with `world.violate`, but it must not change the run.
 */
export interface Checker {
  /** Called before an effect is carried out. Packet transmissions are not passed. */
  effect?(world: World, daemon: Daemon, effect: EngineEffect): void;
  /** Called after a step of the core and all its effects. `event` is `undefined` for a timer step. */
  stepped?(world: World, daemon: Daemon, event: EngineEvent | undefined, effects: readonly EngineEffect[]): void;
  /** Called when a resource really starts on the machine with index `node` (0 or 1), whatever the daemons believe. */
  started?(world: World, node: number, instance: Instance): void;
  /** Called when a daemon or a guardian sends the agent host a stop, or an address to release. */
  stopOrdered?(world: World, machine: Machine, group: string): void;
  /** Called when a resource really stops, also through a crash or a power loss. */
  stopped?(world: World, node: number, instance: Instance): void;
  /** Called once a second in a run with complaints. */
  probed?(world: World): void;
  /** Called just before the watchdog resets a machine. */
  watchdogFires?(world: World, machine: Machine): void;
}

export type Log = Extract<EngineEffect, { type: 'log' }>;

export function isLog(effect: EngineEffect, code: string): effect is Log {
  return effect.type === 'log' && effect.message.code === code;
}
