/** One event in progress: its nodes, the faults that it has caused, and the repairs that they need. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { within } from '../hosts/commands.ts';
import { type Host, signal } from '../hosts/host.ts';
import type { Handicap, ProcessFault, Program, Role } from './events.ts';
import type { Check } from './judge.ts';
import { processOf } from './observer.ts';
import type { Command, Missing, Pair } from './pair.ts';
import { serverOf } from './service.ts';
import { reactionTime, timing } from './timing.ts';

/** A node that the event did not hit has stalled or was fenced, as happens on an overloaded machine. */
export class Disturbed extends Error {}

type Repair = () => unknown;

export class Scene {
  readonly pair: Pair;
  readonly target: Host;
  readonly other: Host;
  /** The nodes that the event hits on purpose. */
  readonly struck = new Set<Host>();
  /** The nodes whose cluster service the repair starts: it was stopped, or systemd may have given up on it. */
  readonly stopped = new Set<Host>();
  readonly #primary: Host;
  readonly #before: ReadonlyMap<Host, { readonly downs: number; readonly stalls: number }>;
  readonly #repairs: Repair[] = [];
  readonly #commands: (() => Promise<void>)[] = [];
  #disturbedAtMs: number | undefined;

  constructor(pair: Pair, target: Role) {
    const { site, observer } = pair;
    this.pair = pair;
    this.#primary = site.hosts.find((host) => host.name === serverOf(observer.view())?.name) ?? site.hosts[0];
    this.target = this.hostIn(target);
    this.other = site.peerOf(this.target);
    this.#before = new Map(
      site.hosts.map((host) => [host, { downs: observer.downs(host), stalls: observer.stalls(host) }]),
    );
  }

  hostIn(role: Role): Host {
    return role === 'primary' ? this.#primary : this.pair.site.peerOf(this.#primary);
  }

  wentDown(host: Host): boolean {
    return this.pair.observer.downs(host) > this.#before.get(host)!.downs;
  }

  /**
   * Waits for a condition that must come true while the faults last. If an overload has struck a further node, the pair
   * may rightly have to wait for the repair. The event is then cut short, and only the recovery is judged.
   */
  expect(missing: Missing, check: Check = 'service'): Promise<void> {
    const missingUnlessDisturbed = async (): Promise<string | undefined> => {
      const lacking = await missing();
      if (lacking === undefined || !this.#isDisturbed()) return lacking;
      this.#disturbedAtMs ??= performance.now();
      if (performance.now() - this.#disturbedAtMs > 2 * reactionTime(timing)) throw new Disturbed();
      return lacking;
    };
    return this.pair.until(missingUnlessDisturbed, () => check);
  }

  expectService(on?: Host): Promise<void> {
    return this.expect(() => this.pair.missingService(on));
  }

  /** Types a command until it succeeds. */
  type(host: Host, command: Command): Promise<void> {
    return this.expect(() => this.pair.attempt(host, command));
  }

  /** Registers the repair of a fault. The result repairs it earlier; either way it is done once. */
  repairLater(repair: Repair): () => Promise<void> {
    let isDone = false;
    const once = async (): Promise<void> => {
      if (isDone) return;
      isDone = true;
      await repair();
    };
    this.#repairs.push(once);
    return once;
  }

  /** Registers a step for the time when both nodes are back. */
  afterReturn(step: () => Promise<void>): void {
    this.#commands.push(step);
  }

  /** Registers a command for that time, unless it is needless by then. */
  typeLater(command: Command, isNeedless: () => boolean | Promise<boolean> = () => false): void {
    this.afterReturn(async () => {
      if (!(await isNeedless())) await this.pair.until(() => this.pair.attempt(this.other, command));
    });
  }

  /** Repairs the machines, waits for both nodes, and then puts the configuration right. */
  async repair(): Promise<void> {
    for (const repair of this.#repairs) await repair();
    for (const host of this.stopped) {
      await host.run(['systemctl', 'reset-failed', 'heartbeat']);
      await host.run(['systemctl', 'start', '--no-block', 'heartbeat']);
    }
    await this.pair.until(() => this.pair.missingMember());
    for (const command of this.#commands) await command();
  }

  /** Places an order for the agents in /mnt/shared until the repair. */
  orderAgents(file: string, text = ''): void {
    const path = join(this.pair.site.shared, file);
    writeFileSync(path, text);
    this.repairLater(() => rmSync(path, { force: true }));
  }

  /** Kills a process, or stops it for a time. */
  async strike(host: Host, fault: ProcessFault, lastsMs: number): Promise<void> {
    const program = fault.replace(/^\w+-/, '') as Program;
    const pid = processOf(host, program)?.pid;
    // An overload has just cost the node its power or this process.
    if (pid === undefined) throw new Disturbed();
    this.struck.add(host);
    if (fault.startsWith('kill-')) {
      this.pair.observer.note(host, `killed ${program}`);
      signal(pid, 'SIGKILL');
      // The event lasts until the successor has begun. With a full disk there may be none.
      await within(reactionTime(timing), () => ![pid, undefined].includes(processOf(host, program)?.pid));
      return;
    }
    signal(pid, 'SIGSTOP');
    await sleep(lastsMs);
    if (processOf(host, program)?.pid === pid) signal(pid, 'SIGCONT');
  }

  async impose(handicap: Handicap): Promise<void> {
    const { target } = this;
    const { site, observer } = this.pair;
    switch (handicap) {
      case 'lost-eth0':
      case 'lost-eth1':
        this.repairLater(() => site.network.unblock());
        return site.network.block([handicap === 'lost-eth0' ? 'eth0' : 'eth1']);
      case 'pulled-eth1':
        this.repairLater(() => site.network.plug(target, 'eth1'));
        return site.network.pull(target, 'eth1');
      case 'no-fragments':
        this.repairLater(() => site.network.dropFragments(false));
        return site.network.dropFragments(true);
      case 'slow-agents':
        return this.orderAgents('slow', '0.3\n');
      case 'full-disk':
        observer.note(target, 'disk-full');
        this.stopped.add(target);
        this.repairLater(async () => {
          await target.freeDisk();
          observer.note(target, 'disk-freed');
        });
        return target.fillDisk();
    }
  }

  #isDisturbed(): boolean {
    return [...this.#before].some(
      ([host, { stalls }]) =>
        !this.struck.has(host) && (this.wentDown(host) || this.pair.observer.stalls(host) > stalls),
    );
  }
}
