/** The outside observer. It reads files of the hosts and of their kernels, and passes what it finds to the judge. */
import * as fs from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { type Host, type HostProcess, textOf } from '../hosts/host.ts';
import { addressOf, links } from '../hosts/network.ts';
import type { StripOrder } from '../hosts/power-strip.ts';
import type { Site } from '../hosts/site.ts';
import { serviceAddress } from './configuration.ts';
import { type Program, programs } from './events.ts';
import type { Counters } from './idle.ts';
import { Judge, parseLogLine, type Violation } from './judge.ts';
import type { NodeView } from './service.ts';

const commandOf: Record<Program, RegExp> = {
  daemon: /node .*\/heartbeat(\.js)? -f$/,
  'agent-host': /node .*\/agent-host\.js /,
  planner: /node .*\/planner\.js /,
};

export function processOf(host: Host, program: Program): HostProcess | undefined {
  return host.processesOf('heartbeat.service').find(({ command }) => commandOf[program].test(command));
}

/** Returns the complete lines that were appended to a file since the last call. */
function follow(path: () => string): () => string[] {
  let offset = 0;
  return () => {
    try {
      const { size } = fs.statSync(path());
      if (size < offset) offset = 0;
      if (size === offset) return [];
      const buffer = Buffer.alloc(size - offset);
      const file = fs.openSync(path(), 'r');
      fs.readSync(file, buffer, 0, buffer.length, offset);
      fs.closeSync(file);
      const length = buffer.lastIndexOf('\n') + 1;
      offset += length;
      return buffer.toString('utf8', 0, length).split('\n').slice(0, -1);
    } catch {
      offset = 0;
      return [];
    }
  };
}

interface Watched {
  readonly host: Host;
  readonly log: () => string[];
  readonly errors: readonly (() => string[])[];
  hasAddress: boolean;
  hangs: boolean;
  logLines: number;
  downs: number;
  stalls: number;
}

export class Observer {
  readonly #site: Site;
  readonly #addresses: readonly string[];
  readonly #judge = new Judge();
  readonly #ledger: () => string[];
  readonly #watched: readonly Watched[];
  #violations: Violation[] = [];
  #lastEntryAtMs = 0;

  /** A node counts as having the address while it has any of `addresses`. */
  constructor(site: Site, addresses: readonly string[] = [serviceAddress]) {
    this.#addresses = addresses;
    this.#site = site;
    this.#ledger = follow(() => join(site.shared, 'ledger'));
    this.#watched = site.hosts.map((host) => ({
      host,
      log: follow(() => join(site.shared, host.name, 'log')),
      errors: [
        follow(() => join(site.shared, host.name, 'stderr')),
        follow(() => host.path('/run/heartbeat/guardian.log')),
      ],
      ...{ hasAddress: false, hangs: false, logLines: 0, downs: 0, stalls: 0 },
    }));
    for (const watched of this.#watched)
      watched.host.on('down', () => {
        Object.assign(watched, { hasAddress: false, hangs: false, downs: watched.downs + 1 });
        this.note(watched.host, 'down');
      });
    site.strip.on('order', ({ order, from, target }: StripOrder) => {
      if (order === 'off') this.note({ name: from }, `fence ${target}`);
    });
    setInterval(() => this.#poll(), 50).unref();
  }

  note(who: { readonly name: string }, entry: string): void {
    fs.appendFileSync(join(this.#site.shared, 'ledger'), `${who.name} ${entry}\n`);
  }

  /** Returns the violations since the last call. */
  takeViolations(): Violation[] {
    this.#poll();
    return this.#violations.splice(0);
  }

  /** The time since the last entry of the ledger. */
  get quietMs(): number {
    return performance.now() - this.#lastEntryAtMs;
  }

  setHanging(host: Host, hangs: boolean): void {
    this.#of(host).hangs = hangs;
  }

  /** How often the host has gone down. */
  downs(host: Host): number {
    return this.#of(host).downs;
  }

  /** How often its daemon has logged that it stalled for longer than the deadtime. */
  stalls(host: Host): number {
    return this.#of(host).stalls;
  }

  view(): NodeView[] {
    return this.#watched.map(({ host, hangs }) => {
      const files = filesIn(host.path('/run/week'));
      const names = files.filter((file) => file.endsWith('.started')).map((file) => file.replace('.started', ''));
      const healthy = names.filter((name) => !files.includes(`${name}.sick`) && !files.includes(`${name}.hung`));
      return {
        name: host.name,
        isAlive: host.isUp && !hangs,
        hasAddress: host.hasAddress(serviceAddress),
        isPromoted: files.includes('db.promoted'),
        running: new Map(healthy.map((name) => [name, host.read(`/run/week/${name}.started`).trim()])),
      };
    });
  }

  /** Connects to a closed port of the service address. A refusal shows that the client reaches the node that has it. */
  reachesService(): Promise<boolean> {
    return new Promise((resolve) => {
      const socket = connect({ host: serviceAddress, port: 9, timeout: 300 });
      socket.on('error', (error: NodeJS.ErrnoException) => resolve(error.code === 'ECONNREFUSED'));
      socket.on('timeout', () => {
        socket.destroy();
        resolve(false);
      });
    });
  }

  counters(host: Host): Counters {
    this.#poll();
    const pids = programs.map((program) => processOf(host, program)?.pid);
    // Fields 14 and 15 of proc_pid_stat(5), in ticks of 10 ms.
    const ticks = pids.flatMap((pid) => textOf(`/proc/${pid}/stat`).split(') ')[1]?.split(' ').slice(11, 13) ?? []);
    const udp = /^Udp: \d+ \d+ \d+ (\d+)/m.exec(host.procNet('snmp'));
    return {
      atMs: performance.now(),
      processes: pids.join(' '),
      cpuMs: 10 * ticks.reduce((sum, text) => sum + Number(text), 0),
      packets: Number(udp?.[1] ?? 0),
      logLines: this.#of(host).logLines,
    };
  }

  #of(host: Host): Watched {
    return this.#watched[host.number - 1]!;
  }

  #poll(): void {
    this.#watchAddress();
    // The logs are fetched first and judged last, so the ledger has announced every kill that they report.
    const logs = this.#watched.map((watched) => watched.log());
    for (const line of this.#ledger()) {
      this.#lastEntryAtMs = performance.now();
      this.#violations.push(...this.#judge.readLedger(line));
    }
    for (const [index, watched] of this.#watched.entries()) {
      for (const line of logs[index]!) this.#readLog(watched, line);
      for (const errors of watched.errors)
        this.#violations.push(...this.#judge.readErrors(watched.host.name, errors()));
    }
  }

  #readLog(watched: Watched, line: string): void {
    watched.logLines++;
    const { code } = parseLogLine(line);
    if (code === 'own-pause' || code === 'guardian-acted') watched.stalls++;
    this.#violations.push(...this.#judge.readLog(watched.host.name, line));
  }

  /** The two hosts cannot be read at the same moment, so a change counts only when a second reading confirms it. */
  #watchAddress(): void {
    const read = (): (boolean | undefined)[] =>
      this.#watched.map(({ host }) => {
        const table = host.procNet('fib_trie');
        const has = (address: string): boolean => table.includes(`-- ${address}\n`);
        // A host without its own addresses is losing its power.
        return links.some((link) => has(addressOf(host.number, link))) ? this.#addresses.some(has) : undefined;
      });
    const first = read();
    const changed = this.#watched.filter(({ hasAddress }, index) => first[index] === !hasAddress);
    if (changed.length === 0 || read().join() !== first.join()) return;
    for (const watched of changed) {
      watched.hasAddress = !watched.hasAddress;
      this.note(watched.host, watched.hasAddress ? 'address-added' : 'address-removed');
    }
    if (first.every((has) => has)) this.note({ name: 'both' }, 'address-twice');
  }
}

function filesIn(folder: string): string[] {
  try {
    return fs.readdirSync(folder);
  } catch {
    return [];
  }
}
