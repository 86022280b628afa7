/** Carries out the actions of a round, and repairs the faults. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { AnyHost } from '../hosts/any-host.ts';
import type { Outcome } from '../hosts/commands.ts';
import { Host } from '../hosts/host.ts';
import { reboot } from '../tasks/services/shop.ts';
import { type Card, type Command, type Fault, type Invocation, isFault } from './cards.ts';
import type { Observer } from './observer.ts';
import { type RandomPair, serves } from './pair.ts';
import type { Action } from './plan.ts';

export interface Typed {
  readonly host: AnyHost;
  readonly invocation: Invocation;
  readonly outcome: Outcome;
  readonly hadEffect: boolean;
  /** Whether nothing else had happened in the round when it ended. */
  readonly wasAlone: boolean;
}

/** A procedure waits up to ten minutes for its peer, which the repair brings back long before. */
const commandTimeoutMs: number = 480_000;

export class Actions {
  readonly cards: Card[] = [];
  /** The hosts that a fault has affected, and those that it still affects. */
  readonly struck = new Set<AnyHost>();
  readonly disabled = new Set<AnyHost>();
  readonly commands: Promise<Typed>[] = [];
  /** The moves and losses of hosts that are no recoveries. */
  forces: number = 0;
  /** Whether a card lasts that may make a service wait, and one that the pair cannot know of. */
  mayWait: boolean = false;
  hasHiddenFault: boolean = false;
  /** Whether a fault lasts that takes a host out of contact. A host that is only unwell can be fenced. */
  hasAbsentHost: boolean = false;
  /** When a lasting fault has cut the links, and by when the pair should have noticed the lasting faults of hosts. */
  cutMs: number | undefined;
  hostFaultsNoticedMs: number = 0;
  /** A host that served everything without its peer when a command stopped it, and so has the current data. */
  survivor: AnyHost | undefined;
  /** The time by which the pair should have noticed every fault. */
  noticedMs: number = 0;
  readonly #repairs: (() => unknown)[] = [];
  readonly #pair: RandomPair;
  readonly #observer: Observer;
  readonly #round: number;

  constructor(pair: RandomPair, observer: Observer, round: number) {
    this.#pair = pair;
    this.#observer = observer;
    this.#round = round;
  }

  /** Returns when the action has begun, and its repair or interruption has been done if it has one. */
  async play(card: Card, action: Action, host: AnyHost): Promise<void> {
    await sleep(action.atMs);
    this.cards.push(card);
    this.forces += card.forces ?? 0;
    // Another card may move the service away before the pair has noticed the fault.
    this.hasHiddenFault ||= this.forces > 0 && this.cards.some((one) => isFault(one) && one.isHidden);
    this.mayWait ||= card.mayWait === true && !(isFault(card) && action.endsAfterMs !== undefined);
    await (isFault(card) ? this.#strike(card, action, host) : this.#type(card, action, host));
  }

  async repair(): Promise<void> {
    this.#observer.note('the faults are repaired');
    // A disk must work again before a host can boot from it, whatever the order of the faults.
    for (const host of this.#pair.site.hosts) if (host instanceof Host) host.disk.unhang();
    await Promise.all(this.#repairs.splice(0).map(async (repair) => repair()));
    this.disabled.clear();
    this.hasAbsentHost = false;
    this.cutMs = undefined;
  }

  #notice(seconds: number = 0): void {
    this.noticedMs = Math.max(this.noticedMs, performance.now() + seconds * 1000);
  }

  async #strike(
    { begin, repair, strikes, isHidden, cutsLinks, noticeS }: Fault,
    { card, endsAfterMs }: Action,
    host: AnyHost,
  ): Promise<void> {
    this.#observer.note(`${card} on ${host.name}`);
    const hosts = strikes === undefined ? [] : strikes === 'both' ? this.#pair.site.hosts : [host];
    for (const each of hosts) this.struck.add(each);
    this.hasHiddenFault ||= isHidden === true && !(await serves(host));
    await begin(host, this.#pair);
    this.#notice(endsAfterMs === undefined ? noticeS : 0);
    if (repair === undefined) return;
    if (endsAfterMs === undefined) {
      for (const each of hosts) this.disabled.add(each);
      this.hasAbsentHost ||= hosts.length > 0 && noticeS === undefined;
      if (cutsLinks) this.cutMs ??= performance.now();
      if (hosts.length > 0)
        this.hostFaultsNoticedMs = Math.max(this.hostFaultsNoticedMs, performance.now() + (noticeS ?? 0) * 1000);
      return void this.#repairs.push(() => repair(host, this.#pair));
    }
    await sleep(endsAfterMs);
    this.#observer.note(`${card} is repaired`);
    await repair(host, this.#pair);
  }

  async #type(
    { invoke, strikes, endsWith, forces = 0 }: Command,
    { card, endsAfterMs, interruption }: Action,
    host: AnyHost,
  ): Promise<void> {
    if (strikes !== undefined && (endsWith !== undefined || this.struck.size > 0)) this.struck.add(host);
    const isAlone = this.hasAbsentHost && !this.disabled.has(host) && this.#observer.failingSinceMs.size === 0;
    if (strikes !== undefined && isAlone && (await serves(host))) this.survivor = host;
    const invocation = await invoke(host, this.#pair, this.#round);
    const [line, pidFile] = [invocation.argv.join(' '), `/run/${card}.pid`];
    this.#observer.note(`${host.name}# ${line}`);
    const argv = ['setsid', '-w', 'sh', '-c', 'echo $$ >"$0"; exec "$@"', pidFile, ...invocation.argv];
    let isInterrupted = false;
    const typed = host.run(argv, { timeoutMs: commandTimeoutMs }).then(async (outcome): Promise<Typed> => {
      const said = outcome.code === 0 ? '' : `: ${outcome.stderr.replace(/\s+/g, ' ').slice(0, 300)}`;
      this.#observer.note(`"${line}" exits with ${outcome.code}${said}`);
      const wasAlone = this.cards.length === 1 && this.forces === forces && !isInterrupted;
      return { host, invocation, outcome, hadEffect: (await invocation.hasEffect?.()) !== false, wasAlone };
    });
    this.commands.push(typed);
    this.#notice();
    if (interruption === undefined) return;
    const hasEnded = await Promise.race([typed.then(() => true), sleep(endsAfterMs, false)]);
    if (hasEnded && interruption !== 'power cut') return;
    isInterrupted = true;
    this.#observer.note(`${interruption} on ${host.name}`);
    // The signal goes to the process group, as that of a terminal does. A frozen host would not answer.
    if (interruption !== 'power cut')
      return void host.run(['bash', '-c', 'kill -s "$0" -- -$(<"$1")', interruption, pidFile]);
    this.struck.add(host);
    this.forces += 2;
    await reboot(host);
    this.#notice();
  }
}
