/** Installs and starts the pair of the bad week, and waits for it within the bound. */
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ask } from '../../../src/client/connection.ts';
import { projectRoot } from '../../support/project-root.ts';
import type { WitnessServer } from '../../unit/io/witness/witness-server.ts';
import type { AnyHost } from '../hosts/any-host.ts';
import { within } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { type Claim, claimOf, findFalseAlarm, findFalseClaim } from './claims.ts';
import { type Committed, firstConfiguration, haCf, pairbeatConf } from './configuration.ts';
import { type Counters, idleWindowMs, missingIdleness } from './idle.ts';
import type { Check } from './judge.ts';
import { Observer } from './observer.ts';
import { missingHealth, missingService } from './service.ts';

/** Names what is still missing, or returns nothing when the condition holds. */
export type Missing = () => string | undefined | Promise<string | undefined>;

/** A condition did not come true within the bound. */
export class Overdue extends Error {
  readonly check: Check;

  constructor(check: Check, text: string) {
    super(text);
    this.check = check;
  }
}

export interface Command {
  readonly argv: readonly string[];
  readonly input?: string;
}

export interface WeekWitness {
  readonly server: WitnessServer;
  /** The hosts have no ssh, so each command changes one node. */
  readonly add: Command;
  readonly remove: Command;
  readonly cutFrom: (host: AnyHost) => Promise<void>;
  readonly reconnect: () => Promise<void>;
}

/** Copies of the log and of standard error go to /mnt/shared, which survives a full disk. systemd reports each exit. */
const unitAdditions = `[Service]
StandardError=append:/var/log/observed/stderr
ExecStopPost=/bin/sh -c 'echo %H exit $$SERVICE_RESULT $$EXIT_CODE $$EXIT_STATUS >>/mnt/shared/ledger'
`;
/** A fence device switches its target on again at once. After this time the operator does it. */
const darkMs = 5000;

export class Pair {
  readonly site: Site;
  readonly observer: Observer;
  readonly committed: Committed = { revision: 0, extras: [] };
  /** Hosts whose power the event has cut. */
  readonly unplugged = new Set<Host>();
  /** Each failed attempt of a command that was then repeated. */
  refusals: string[] = [];
  readonly boundMs: number;
  readonly witness: WeekWitness | undefined;
  readonly #poweredAtMs = new Map<Host, number>();

  constructor(site: Site, boundMs: number, witness?: WeekWitness) {
    this.witness = witness;
    this.site = site;
    this.boundMs = boundMs;
    this.observer = new Observer(site);
  }

  async start(haCfLines: readonly string[] = haCf): Promise<void> {
    const { site } = this;
    await site.install();
    site.configure([...haCfLines, 'debugfile /var/log/observed/log']);
    await site.both(async (host) => {
      prepareObservation(site, host);
      host.write('/etc/ha.d/pairbeat.conf', pairbeatConf);
      await host.must(['systemctl', 'daemon-reload']);
      await host.must(['systemctl', 'start', 'heartbeat']);
    });
    await this.until(() => this.missingMember());
    await this.until(() => this.attempt(site.hosts[0], load(firstConfiguration)));
    const { witness } = this;
    if (witness !== undefined) for (const host of site.hosts) await this.until(() => this.attempt(host, witness.add));
    await this.settle();
    // Otherwise a pair that always warns would pass every later check of its claims.
    const findWarning = async (): Promise<string | undefined> => {
      const worried = (await this.claims()).find(({ state, canFailOver }) => state !== 'ok' || !canFailOver);
      return worried && `${worried.node} does not say OK for a new pair: ${worried.reasons.join('; ')}`;
    };
    await this.until(findWarning, () => 'claim');
  }

  /** Waits for a condition, and throws Overdue after the bound. */
  async until(missing: Missing, check = (): Check => 'service'): Promise<void> {
    let last: string | undefined;
    const holds = async (): Promise<boolean> => {
      await this.#restorePower();
      last = await missing();
      return last === undefined;
    };
    if (!(await within(this.boundMs, holds))) throw new Overdue(check(), `After ${this.boundMs / 1000} s, ${last}.`);
  }

  /** Runs an operator's command once. Every command of the week can be repeated without harm. */
  async attempt(host: Host, { argv, input = '' }: Command): Promise<string | undefined> {
    const { code, stdout, stderr } = await host.run(argv, { input, timeoutMs: this.boundMs });
    if (code === 0) return undefined;
    const refusal = `"${argv.join(' ')}" on ${host.name} exits with ${code}: ${(stderr || stdout).trim().slice(0, 300)}`;
    if (this.refusals.at(-1) !== refusal) this.refusals.push(refusal);
    await sleep(500);
    return refusal;
  }

  async missingService(on?: Host): Promise<string | undefined> {
    const missing = missingService(this.observer.view(), on?.name);
    return missing ?? ((await this.observer.reachesService()) ? undefined : 'the client does not reach the address');
  }

  /** Asks the daemons whether both are members. The answer paces the operator; it excuses nothing. */
  async missingMember(): Promise<string | undefined> {
    for (const host of this.site.hosts) {
      const status = await ask(host.path('/run/heartbeat'), 'status', {});
      if (!status.ok) return `the daemon on ${host.name} does not answer`;
      const members = status.value.nodes.filter((node) => node.status === 'active');
      if (members.length < 2) return `${host.name} has not joined its peer`;
    }
    return undefined;
  }

  /** If the pair has a witness, asks the daemons whether they use it and reach it. */
  async missingWitness(): Promise<string | undefined> {
    if (this.witness === undefined) return undefined;
    for (const host of this.site.hosts) {
      const status = await ask(host.path('/run/heartbeat'), 'status', {});
      const report = status.ok ? status.value.witness : undefined;
      if (report?.nodes.every(({ bound }) => bound) !== true)
        return `${host.name} does not say that both nodes use the witness`;
      if (report.reachable !== true) return `${host.name} does not reach the witness`;
    }
    return undefined;
  }

  /** Returns the verdict of each daemon that answers. */
  async claims(): Promise<Claim[]> {
    const alive = this.site.hosts.filter((host) => this.observer.view()[host.number - 1]!.isAlive);
    const answers = await Promise.all(alive.map((host) => ask(host.path('/run/heartbeat'), 'status', {})));
    return answers.flatMap((status) => (status.ok ? [claimOf(status.value)] : []));
  }

  /**
   * Waits until no daemon claims more than the observer sees. A daemon needs a deadtime or a monitor to notice a fault,
   * but a claim that is wrong lasts as long as the fault does.
   */
  expectHonestClaims(): Promise<void> {
    const find = async (): Promise<string | undefined> =>
      findFalseClaim(await this.claims(), this.observer.view(), await this.missingService());
    return this.until(find, () => 'claim');
  }

  /** Waits until no daemon reports an outage. Call it when everything runs. */
  expectNoAlarm(): Promise<void> {
    return this.until(
      async () => findFalseAlarm(await this.claims()),
      () => 'claim',
    );
  }

  /** Waits until everything runs and both nodes have been idle for a whole window. */
  async settle(windowMs = idleWindowMs): Promise<void> {
    const { observer, site } = this;
    const missingState = (): string | undefined => missingHealth(observer.view(), this.committed);
    // The windows overlap, so the wait ends soon after the last activity.
    let readings: Counters[][] = [];
    const missingRest = (): string | undefined => {
      const now = site.hosts.map((host) => observer.counters(host));
      readings.push(now);
      const before = readings.findLast(([first]) => now[0]!.atMs - first!.atMs >= windowMs);
      if (before === undefined) return 'the pair has not been healthy for long enough';
      for (const [index, host] of site.hosts.entries()) {
        const rate = missingIdleness(before[index]!, now[index]!);
        if (rate !== undefined) return `${host.name} is not idle: ${rate}`;
      }
      return observer.quietMs < windowMs ? 'the agents are still called' : undefined;
    };
    let check: Check = 'service';
    const missingAnything = async (): Promise<string | undefined> => {
      const state = missingState();
      if (state !== undefined) readings = [];
      const rest = state === undefined ? missingRest() : undefined;
      check = rest === undefined ? 'service' : 'idle';
      // The daemons are asked last, because the question costs them processor time.
      return (
        state ?? rest ?? (await this.missingService()) ?? (await this.missingMember()) ?? (await this.missingWitness())
      );
    };
    await this.until(missingAnything, () => check);
  }

  async #restorePower(): Promise<void> {
    for (const host of this.site.hosts) {
      const now = performance.now();
      if (host.hasPower || this.unplugged.has(host)) this.#poweredAtMs.set(host, now);
      else if (now - (this.#poweredAtMs.get(host) ?? now) > darkMs) await host.powerOn();
    }
  }
}

/** Installs the tracked agent, and lets the observer see the logs and the exits of the daemon. */
export function prepareObservation(site: Site, host: Host): void {
  mkdirSync(join(site.shared, host.name));
  symlinkSync(`/mnt/shared/${host.name}`, host.path('/var/log/observed'));
  const agent = readFileSync(join(projectRoot, 'test/system/week/Tracked'), 'utf8');
  host.write('/usr/lib/ocf/resource.d/week/Tracked', agent, 0o755);
  host.write('/etc/systemd/system/heartbeat.service.d/observer.conf', unitAdditions);
}

export function load(statements: string): Command {
  return { argv: ['crm', '-F', 'configure', 'load', 'update', '-'], input: `${statements}\n` };
}

export function crm(...words: string[]): Command {
  return { argv: ['crm', ...words] };
}
