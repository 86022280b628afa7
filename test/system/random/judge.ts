/** The judge of every round. It knows the cards' traits, but nothing of how the pair reacts to them. */

import type { AnyHost } from '../hosts/any-host.ts';
import { within } from '../hosts/commands.ts';
import { pullCord } from '../hosts/cord.ts';
import { recordPath } from '../tasks/interrupt.ts';
import type { Actions } from './actions.ts';
import { cards, isFault } from './cards.ts';
import type { Observer } from './observer.ts';
import { activeHost, peerOf, type RandomPair } from './pair.ts';

/** `test` stands for an error of the run itself. */
export type Rule = 'twice' | 'data' | 'outage' | 'status' | 'moves' | 'command' | 'leftover' | 'crash' | 'test';

export interface Violation {
  readonly rule: Rule;
  readonly text: string;
}

/** A takeover, with a fencing or the end of a lease and then a boot, at a deadtime of 5 s on a busy machine. */
const boundMs: number = 60_000;
/** The deadtime has passed, and the pair has begun to act. */
const reactionMs: number = 8000;
/** A service that answers only for a moment has not returned. */
const steadyMs: number = 1500;
/** A monitor has run, or a request has failed often enough. */
const statusLagMs: number = 30_000;
/** A replica has been rebuilt, a hold has ended, and the readiness checks have run again. */
const recoveryMs: number = 240_000;
/** `heartbeat -R` adds this to the deadtime, and to the lease (docs/reference/witness.md). */
const restartGraceMs: number = 30_000;
/** The ledger permits this many moves without a pause, which is longer than a round. */
const freeMoves: number = 2;

/** The commands of docs/operate/recovery.md, and those that end an alarm, an interrupted procedure or the wait of a volume. */
const remedies: RegExp =
  /"(pairbeat (?:confirm-off|online|maintenance off|cleanup|resume|acknowledge-split|volume (?:promote|discard))|crm resource (?:cleanup|clear))((?: [\w.:/-]+)*)"/g;

/** An edit is held if its service fails soon after the copy, or its host was sick. The edits of a round are right. */
const heldEdit: RegExp =
  /If they are right, "pairbeat files keep (\w+)|because on (\w+) it was changed while (?:the host was sick|a disk was full)/;

function commandsIn(status: string): string[] {
  const [, ...editors] = heldEdit.exec(status) ?? [];
  const kept = editors.filter(Boolean).map((node) => `pairbeat files keep ${node} /etc/nginx`);
  // Only another rehearsal ends the finding of one.
  const again = /In a rehearsal.*?"(pairbeat readiness)"/.exec(status)?.[1] ?? [];
  return [...status.matchAll(remedies)].map(([, command, words]) => `${command}${words}`).concat(kept, again);
}

const lockSocket: RegExp = /\/run\/heartbeat\/\S*\.lock$/m;
/** A line of a stack trace. The log shows its line breaks as they are, or escaped. */
const ownStack: RegExp = /\s at [^\n]*\/pairbeat\/[^\n]*:\d+:\d+/;
const unreadableCode: RegExp = /ERR_MODULE_NOT_FOUND|EIO: i\/o error, open '\/usr\/lib\/pairbeat\/dist\//;

export class Judge {
  readonly violations: Violation[] = [];
  readonly #pair: RandomPair;
  readonly #observer: Observer;
  readonly #actions: Actions;
  readonly #boundMs: number;
  /** The judge has forced the promotion of this host's volume, and so has given up the other copy. */
  #promoted: AnyHost | undefined;
  #wasHostReset = false;

  constructor(pair: RandomPair, observer: Observer, actions: Actions) {
    this.#pair = pair;
    this.#observer = observer;
    this.#actions = actions;
    this.#boundMs = boundMs * pair.slowness;
  }

  /** While the faults last, each service must answer within the bound, or after a command that the status names. */
  async awaitServices(): Promise<void> {
    const { disabled, struck, noticedMs, survivor } = this.#actions;
    await within(noticedMs + reactionMs * this.#pair.slowness - performance.now(), () => false, 200);
    if (disabled.size === 2) return;
    // The only current copy may be on the host that still has its fault.
    const mayLackData = struck.size === 2 && disabled.size > 0 && (survivor === undefined || disabled.has(survivor));
    const services = [...this.#pair.services].filter(([, { hasData }]) => !(hasData && mayLackData));
    await this.#demand(
      services.map(([name]) => name),
      noticedMs,
    );
  }

  /** Cuts the power of the host that serves, if both daemons keep claiming that the pair would survive that. */
  async tryProtection(): Promise<void> {
    const { hosts } = this.#pair.site;
    const doubts = (): boolean => hosts.some((host) => this.#observer.claims.get(host)?.isProtected !== true);
    // A device that has gone away is noticed only by its next probe.
    if (this.#actions.mayWait || this.#actions.hasHiddenFault || (await within(statusLagMs, doubts, 200))) return;
    const victim = await activeHost(this.#pair);
    this.#observer.note(`both hosts say PROTECTED, so ${victim.name} loses its power`);
    this.#actions.forces += 2;
    // The status reports a service that is failing already as DOWN.
    const down = new Set(this.#observer.failingSinceMs.keys());
    const haveSurvived = (): boolean => down.isSupersetOf(this.#observer.failingSinceMs);
    await pullCord(victim);
    await within(reactionMs * this.#pair.slowness, () => false, 200);
    if (!(await within(this.#boundMs, haveSurvived, 200)))
      this.#violate('status', `The status said PROTECTED, but ${this.#failing()} did not survive a power cut.`);
  }

  /** After the repair, the services and then the protection must return. Returns whether the pair can go on. */
  async awaitRecovery(): Promise<boolean> {
    const { hosts } = this.#pair.site;
    for (const host of hosts) Object.assign(host, { hasCord: true });
    await this.#demand([...this.#pair.services.keys()], performance.now());
    await this.#judgeCommands();
    for (const host of hosts) await this.#awaitNoticeOfRecord(host);
    const endMs = performance.now() + recoveryMs * this.#pair.slowness;
    // The daemons need a moment to notice the last command or repair.
    let healthySinceMs = performance.now();
    const isSettled = (): boolean => {
      this.#switchOn();
      if (this.#observer.failingSinceMs.size > 0 || !hosts.every((host) => this.#observer.claims.get(host)?.isHealthy))
        healthySinceMs = performance.now();
      return performance.now() > healthySinceMs + 3000;
    };
    while (!(await within(10_000, isSettled, 200))) {
      if (performance.now() > endMs) {
        const reasons = hosts.map((host) => `${host.name}: ${this.#observer.claims.get(host)?.reasons.join(' ')}`);
        this.#violate('leftover', `The pair does not become healthy. ${reasons.join(' ')}`);
        return false;
      }
      await this.#followStatus((command) => this.#isRoutine(command));
    }
    return true;
  }

  /** Checks what the pair has kept. `constraints` are those from before the round. */
  async examine(constraints: readonly string[]): Promise<void> {
    const { site, checks, promises } = this.#pair;
    for (const [name, holds] of promises)
      for (const host of site.hosts)
        if (!(await within(this.#boundMs, () => holds(host), 2000))) {
          this.#violate('data', `${host.name} does not have ${name} as it was acknowledged.`);
          promises.delete(name);
          break;
        }
    await Promise.all(
      [...checks].map(([name, check]) =>
        check().catch((error: Error) => this.#violate('data', `${name}: ${error.message}`)),
      ),
    );
    for (const host of site.hosts) await this.#examineHost(host);
    for (const line of await constraintsOf(this.#pair))
      if (!constraints.includes(line)) this.#violate('leftover', `The configuration has gained "${line}".`);
  }

  /** Applies the rules that hold at every moment of the round. */
  judgeObservations(): void {
    const { doubled, falselyHealthyMs } = this.#observer;
    for (const part of doubled) this.#violate('twice', `${part} was on both hosts.`);
    if (falselyHealthyMs > statusLagMs)
      this.#violate(
        'status',
        `A status was healthy for ${Math.round(falselyHealthyMs / 1000)} s while clients failed.`,
      );
    if (!this.violations.some(({ rule }) => rule === 'moves')) this.judgeMoves();
  }

  /** It also runs before the repair, because each command of the judge raises the limit. */
  judgeMoves(): void {
    const limit = freeMoves + this.#actions.forces;
    for (const [name, count] of this.#observer.changes)
      if (count > limit)
        this.#violate('moves', `${name} moved or went down ${count} times, and the limit is ${limit}.`);
  }

  /** The readiness checks find the record of a killed command, and the manual gives them a minute. */
  async #awaitNoticeOfRecord(host: AnyHost): Promise<void> {
    const isKnown = async (): Promise<boolean> =>
      this.#observer.claims.get(host)?.isHealthy !== true || (await host.read(recordPath)) === '';
    if (!(await within(this.#boundMs, isKnown, 1000)))
      this.#violate('status', `The status of ${host.name} is healthy, although a command has not finished there.`);
  }

  async #examineHost(host: AnyHost): Promise<void> {
    if ((await host.read(recordPath)) !== '') this.#violate('leftover', `${host.name} has a procedure's record.`);
    const isUnlocked = async (): Promise<boolean> => !lockSocket.test(await host.must(['cat', '/proc/net/unix']));
    if (!(await within(this.#boundMs, isUnlocked, 2000)))
      this.#violate('leftover', `A process on ${host.name} keeps a lock.`);
    const since = `--since=-${Math.ceil((performance.now() - this.#observer.beganMs) / 1000)}s`;
    const log = await host.must(['journalctl', '--quiet', '--all', '--output=cat', since]);
    const at = log.search(ownStack);
    if (at >= 0)
      this.#violate('crash', `A process on ${host.name} has crashed: ${log.slice(Math.max(0, at - 400), at + 800)}`);
  }

  #violate(rule: Rule, text: string): void {
    this.violations.push({ rule, text });
    this.#observer.note(`VIOLATION: ${text}`);
  }

  #failing(): string {
    return [...this.#observer.failingSinceMs.keys()].join(' and ');
  }

  /** The simulated watchdog leaves its host off, and a real one resets it. */
  #switchOn(): void {
    const { disabled } = this.#actions;
    for (const host of this.#pair.site.hosts.filter((each) => !each.hasPower && !disabled.has(each))) {
      this.#wasHostReset = true;
      void host.powerOn();
    }
  }

  async #demand(services: readonly string[], sinceMs: number): Promise<void> {
    const { struck } = this.#actions;
    let failedMs = performance.now();
    const areServed = (): boolean => {
      if (this.#pair.witness !== undefined || this.#actions.disabled.size === 0) this.#switchOn();
      if (services.some((name) => this.#observer.failingSinceMs.has(name))) failedMs = performance.now();
      return performance.now() > failedMs + steadyMs;
    };
    // Only etcd can tell a node that boots behind cut links that its peer has no newer data.
    const bootAlone =
      this.#actions.cutMs !== undefined &&
      this.#pair.plan.protection !== 'etcd' &&
      this.#observer.apartSinceMs.size === 2;
    // A host that has had a fault of its own may lack the right to serve without its peer.
    const lacksRight = struck.size === 2 && this.#actions.hasAbsentHost;
    const mayWait = lacksRight || bootAlone || this.#actions.mayWait;
    // Where the pair may wait, the judge does not sit out the bound before it reads the status.
    const isTakeoverSlow = this.#actions.hasAbsentHost && this.#actions.cards.includes(cards['restart-in-place']!);
    const delayMs = isTakeoverSlow ? restartGraceMs * (this.#pair.witness ? 2 : 1) : 0;
    const leftMs = sinceMs + (mayWait ? statusLagMs : this.#boundMs) + delayMs - performance.now();
    if (await within(Math.max(0, leftMs) + 2 * steadyMs, areServed, 200)) return;
    const isExcused = mayWait || this.#hasBootedAloneAfterKill() || this.#mayHaveFaultyWinner();
    if (!isExcused) this.#violate('outage', `${this.#failing()} did not return in time, although a host could serve.`);
    for (const endMs = performance.now() + this.#boundMs; performance.now() < endMs;) {
      await this.#followStatus(() => true);
      if (await within(10_000, areServed, 200)) return;
    }
    if (isExcused)
      this.#violate('outage', `${this.#failing()} did not return after the commands that the status names.`);
  }

  /** The winner of a split may have newer data, so the loser waits. Only etcd remembers a winner that is absent. */
  #mayHaveFaultyWinner(): boolean {
    const { cutMs, hostFaultsNoticedMs, hasAbsentHost, disabled } = this.#actions;
    const { protection } = this.#pair.plan;
    // A device has rebooted the loser.
    const loss = protection === 'strip' ? 'has started alone' : 'as the survivor';
    const hasLost = (host: AnyHost): boolean =>
      !disabled.has(host) && this.#observer.claims.get(host)?.reasons.join().includes(loss) === true;
    const isWinnerKnown = protection === 'etcd' || !hasAbsentHost;
    return isWinnerKnown && cutMs !== undefined && cutMs < hostFaultsNoticedMs && this.#pair.site.hosts.some(hasLost);
  }

  /** Without the peer's lease, the watchdog of a killed agent host may expire, and qnetd lets no host boot alone. */
  #hasBootedAloneAfterKill(): boolean {
    const { hasAbsentHost, cards: played } = this.#actions;
    const wasKilled = played.includes(cards['killed-processes']!);
    return this.#pair.plan.protection === 'qnetd' && hasAbsentHost && wasKilled && this.#wasHostReset;
  }

  /** An administrator clears failures and ends what he or she has begun. A standby of a procedure must end by itself. */
  #isRoutine(command: string): boolean {
    const ends = this.#actions.cards.flatMap((card) => (isFault(card) ? [] : (card.endsWith ?? [])));
    // Without a fault, no edit may be held, and no rehearsal may fail.
    if (/files keep|readiness/.test(command)) return this.#actions.cards.some(isFault);
    return ends.some((end) => command.startsWith(end)) || /cleanup|resume/.test(command);
  }

  /** Runs the first permitted command that the status of each working host names. */
  async #followStatus(isPermitted: (command: string) => boolean): Promise<void> {
    const { site } = this.#pair;
    const { disabled } = this.#actions;
    for (const host of site.hosts) {
      if (disabled.has(host)) continue;
      const status = (
        await host.run(['pairbeat', 'status'], { timeoutMs: 20_000 * this.#pair.slowness })
      ).stdout.replace(/\s+/g, ' ');
      const mayDiscard = this.#promoted !== undefined && this.#promoted !== host;
      const peer = peerOf(this.#pair, host);
      const forPeer = new RegExp(`on ${peer.name}, then run "[^"]+" there`, 'g');
      const commands = commandsIn(status.replace(forPeer, ''));
      const named = commands.find((one) => (one.includes('volume discard') ? mayDiscard : isPermitted(one)));
      if (named === undefined) continue;
      const argv = named.split(' ');
      if (argv[1] === 'confirm-off') await this.#makeSureItIsOff(peer);
      if (argv[2] === 'promote') this.#promoted = host;
      const needsConsent = ['confirm-off', 'resume', 'files', 'volume'].includes(argv[1]!) && !argv.includes('--yes');
      const { code, stderr } = await host.run(needsConsent ? [...argv, '--yes'] : argv, { timeoutMs: this.#boundMs });
      const said = stderr.replace(/\s+/g, ' ').slice(0, 300);
      this.#observer.note(`as the status says: ${host.name}# ${argv.join(' ')} exits with ${code} ${said}`);
      this.#actions.forces += 2;
    }
  }

  async #makeSureItIsOff(host: AnyHost): Promise<void> {
    await pullCord(host);
    Object.assign(host, { hasCord: true });
    this.#actions.disabled.add(host);
  }

  async #judgeCommands(): Promise<void> {
    this.#actions.disabled.clear();
    const timer = setInterval(() => this.#switchOn(), 1000);
    for (const { host, invocation, outcome, hadEffect, wasAlone } of await Promise.all(this.#actions.commands)) {
      const [line, { code, stdout, stderr }] = [invocation.argv.join(' '), outcome];
      // A program cannot load the rest of itself from a disk that has just failed.
      const hasLostDisk = this.#actions.cards.includes(cards['failed-disk']!) && this.#actions.struck.has(host);
      if (code === 124) this.#violate('command', `"${line}" does not end.`);
      else if (hasLostDisk && unreadableCode.test(stderr)) continue;
      else if (/\n\s+at .*:\d+:\d+/.test(stderr)) this.#violate('command', `"${line}" has crashed: ${stderr}`);
      else if (wasAlone && code !== 0 && code !== invocation.otherSuccess)
        this.#violate('command', `"${line}" fails on a healthy pair: ${stdout}${stderr}`);
      else if (wasAlone && !hadEffect) this.#violate('command', `"${line}" exits with 0, but has no effect.`);
      if (code === 0 && invocation.promise !== undefined) this.#pair.promises.set(...invocation.promise);
    }
    clearInterval(timer);
  }
}

/** A ban or a preference that a command has left behind would be one of these. */
export async function constraintsOf({ site, plan }: RandomPair): Promise<string[]> {
  if (plan.mode !== 'crm') return [];
  return (await site.hosts[0].must(['cibadmin', '--query'])).match(/<rsc_location [^>]*>/g) ?? [];
}
