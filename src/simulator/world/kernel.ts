/**
 * The two things on a simulated machine that end a lease without our processes: the watchdog device and the lifetimes
 * of addresses. Both act as late as core/config/runtime/lease-timing.ts allows, and often exactly that late. Both stand
 * still while the whole machine is suspended, which is outside the product's promise.
 */

import { failure, type Result, success } from '../../core/base/result.ts';
import { usPerSecond } from '../../core/base/types.ts';
import { resetSeconds, softdog, type WatchdogDriver } from '../../core/config/runtime/watchdog-driver.ts';
import type { WatchdogDevice } from '../../io/system/watchdog-device.ts';
import { Draw } from './draw.ts';
import type { Machine } from './machine.ts';
import type { ScheduledEvent } from './queue.ts';

/** A countdown in world time. It is pushed back far more often than it fires, so its event is moved only when due. */
interface Countdown {
  dueUs: number;
  /** The machine has been suspended since the countdown was last set. */
  isDelayed: boolean;
  event: ScheduledEvent | undefined;
  readonly fire: () => void;
}

/** The key of the watchdog among the countdowns. The other keys are addresses. */
const watchdogKey = '';

export class Kernel {
  /** Whether the watchdog's driver is missing, so that the device cannot be opened. */
  isWatchdogMissing = false;
  /** The addresses that have ended with a lease, and have not been added since. */
  readonly missing = new Set<string>();
  readonly #machine: Machine;
  readonly #draw: Draw;
  readonly #countdowns = new Map<string, Countdown>();
  #watchdogSeconds = 60;
  #isWatchdogOpen = false;
  #suspendedUs: number | undefined;

  constructor(machine: Machine) {
    this.#machine = machine;
    this.#draw = new Draw(machine.world.seed, `kernel of ${machine.name}`);
  }

  get isWatchdogArmed(): boolean {
    return this.#countdowns.has(watchdogKey);
  }

  hasLifetime(written: string): boolean {
    return this.#countdowns.has(written);
  }

  /** Whether a suspension of the machine keeps a watchdog or a lifetime from acting in time. */
  get isDelayed(): boolean {
    return [...this.#countdowns.values()].some(({ isDelayed }) => isDelayed);
  }

  /** Opening the device and setting its timeout feed it, as with a real driver. Only one process can have it open. */
  openWatchdog(): Result<WatchdogDevice> {
    if (this.#isWatchdogOpen) return failure('watchdog-unavailable', { device: '/dev/watchdog', reason: 'EBUSY' });
    if (this.isWatchdogMissing && !this.isWatchdogArmed) {
      this.#machine.world.count('watchdog missing');
      return failure('watchdog-unavailable', { device: '/dev/watchdog', reason: 'ENOENT' });
    }
    const feed = (): Result<void> => success(this.#feedWatchdog());
    this.#isWatchdogOpen = true;
    feed();
    return success({
      driver: this.#driver,
      noWayOut: false,
      feed,
      timeoutSeconds: () => this.#watchdogSeconds,
      setTimeoutSeconds: (seconds) => {
        this.#watchdogSeconds = seconds;
        feed();
        return success(seconds);
      },
      release: () => {
        this.#isWatchdogOpen = false;
        this.#clear(watchdogKey);
      },
    });
  }

  /** The end of the agent host closes the device without the magic character, which feeds it and leaves it armed. */
  hostEnded(): void {
    if (this.#isWatchdogOpen && this.#machine.powered) this.#feedWatchdog();
    this.#isWatchdogOpen = false;
  }

  /** The world time at which the watchdog fires unless it is fed. */
  get watchdogDueUs(): number | undefined {
    return this.#countdowns.get(watchdogKey)?.dueUs;
  }

  get #driver(): WatchdogDriver {
    return this.#machine.world.setup.witness?.watchdogDriver ?? softdog;
  }

  #feedWatchdog(): void {
    const timeoutUs = resetSeconds(this.#driver, this.#watchdogSeconds) * usPerSecond;
    this.#set(watchdogKey, timeoutUs, timeoutUs / 10 + 500_000, () => this.#reset());
  }

  /** Gives an address a lifetime, or makes it permanent. The kernel checks once a second, with a timer that is late. */
  setLifetime(written: string, seconds: number | undefined): void {
    if (seconds === undefined) return this.#clear(written);
    const { world } = this.#machine;
    this.#set(written, seconds * usPerSecond, usPerSecond + (seconds * usPerSecond) / 8, () => {
      world.count('address removed by the kernel');
      world.trace(this.#machine, 'kernel', () => `the lifetime of ${written} ends`);
      this.removeAddress(written);
    });
  }

  /** Removes an address without an agent. The daemon learns of it from the kernel. */
  removeAddress(written: string): void {
    this.#machine.world.truth.stop(this.#machine.index, written);
    this.missing.add(written);
    this.#notify();
  }

  addressAdded(written: string): void {
    if (this.missing.delete(written)) this.#notify();
  }

  #notify(): void {
    const { world, daemon } = this.#machine;
    world.schedule(100, () => daemon?.deliver('control', () => daemon.reportCarrier()));
  }

  suspend(): void {
    this.#suspendedUs ??= this.#machine.world.nowUs;
    for (const countdown of this.#countdowns.values()) countdown.isDelayed = true;
  }

  resume(): void {
    const sinceUs = this.#suspendedUs;
    if (sinceUs === undefined) return;
    this.#suspendedUs = undefined;
    for (const [key, countdown] of this.#countdowns) {
      countdown.dueUs += this.#machine.world.nowUs - sinceUs;
      this.#watch(key, countdown);
    }
  }

  powerLost(): void {
    this.missing.clear();
    this.#suspendedUs = undefined;
    for (const key of this.#countdowns.keys()) this.#clear(key);
  }

  #set(key: string, afterUs: number, latestByUs: number, fire: () => void): void {
    const share = this.#draw.pick([0, 1, this.#draw.fraction()]);
    const dueUs = this.#machine.world.nowUs + this.#machine.worldUsFor(afterUs + Math.floor(share * latestByUs));
    const countdown = this.#countdowns.get(key) ?? { dueUs, isDelayed: false, event: undefined, fire };
    countdown.dueUs = dueUs;
    countdown.isDelayed = this.#suspendedUs !== undefined;
    this.#countdowns.set(key, countdown);
    this.#watch(key, countdown);
  }

  #watch(key: string, countdown: Countdown): void {
    const { world } = this.#machine;
    if (countdown.event !== undefined) {
      if (countdown.event.atUs <= countdown.dueUs) return;
      countdown.event.cancelled = true;
    }
    countdown.event = world.schedule(countdown.dueUs - world.nowUs, () => {
      countdown.event = undefined;
      if (this.#suspendedUs !== undefined) return;
      if (world.nowUs < countdown.dueUs) return this.#watch(key, countdown);
      this.#countdowns.delete(key);
      countdown.fire();
    });
  }

  #clear(key: string): void {
    const event = this.#countdowns.get(key)?.event;
    if (event !== undefined) event.cancelled = true;
    this.#countdowns.delete(key);
  }

  #reset(): void {
    const machine = this.#machine;
    const { world, boots } = machine;
    world.trace(machine, 'kernel', () => 'the watchdog resets the machine');
    world.watchdogFires(machine);
    machine.crash();
    world.schedule(
      this.#draw.between(...world.setup.witness!.bootUs),
      () => machine.boots === boots && machine.powerOn(),
    );
  }
}
