/** Two virtual machines that run Pairbeat, and the steps that every suite takes with them. */
import { must, waitUntil } from '../hosts/commands.ts';
import { type Link, Network } from '../hosts/network.ts';
import { PowerStrip } from '../hosts/power-strip.ts';
import { Machine, type MachinePlan, patienceMs } from './machine.ts';
import type { Configuration } from './payload.ts';

/** The service address of the recipes. */
export const serviceAddress = '192.168.1.100';

/** The cases of one recipe. They share one boot, and each begins by restoring a healthy pair, so any can run alone. */
export interface Suite {
  readonly name: string;
  readonly hardware?: MachinePlan['hardware'];
  readonly configuration: () => Configuration;
  /** Runs once, on booted machines on which Pairbeat has not started. */
  readonly prepare: (pair: Pair) => Promise<void>;
  /** A case throws if it fails. Otherwise it returns what it measured. */
  readonly cases: Readonly<Record<string, (pair: Pair) => Promise<string>>>;
}

export interface Roles {
  readonly active: Machine;
  readonly standby: Machine;
}

/** Prints the step, and waits until its condition holds. */
export async function until(what: string, holds: () => boolean | Promise<boolean>, everyMs = 2000): Promise<void> {
  console.log(`  ${new Date().toISOString().slice(11, 19)} waiting until ${what}`);
  await waitUntil(what, patienceMs, holds, everyMs);
}

export class Pair {
  readonly machines: readonly [Machine, Machine];
  readonly strip: PowerStrip;
  /** The machines on which Pairbeat was started since their last boot. */
  readonly #started = new Set<Machine>();

  private constructor(machines: readonly [Machine, Machine], strip: PowerStrip) {
    this.machines = machines;
    this.strip = strip;
    for (const machine of machines) machine.on('down', () => this.#started.delete(machine));
  }

  /** Makes the switches and boots both machines. This process is the client, at 192.168.1.1. */
  static async up(plan: Omit<MachinePlan, 'number'>): Promise<Pair> {
    await Network.up();
    await must(['ip', 'address', 'add', '192.168.1.1/24', 'dev', 'sw-eth0']);
    const machines = [
      await Machine.create({ ...plan, number: 1 }),
      await Machine.create({ ...plan, number: 2 }),
    ] as const;
    const pair = new Pair(machines, await PowerStrip.up(machines));
    await pair.both((machine) => machine.powerOn());
    await pair.both((machine) => machine.booted());
    return pair;
  }

  both<T>(work: (machine: Machine) => Promise<T>): Promise<T[]> {
    return Promise.all(this.machines.map(work));
  }

  /** Drops all packets between the machines on these links. */
  async cut(...links: Link[]): Promise<void> {
    for (const link of links) await this.both((machine) => machine.isolate(link, true));
  }

  /** Mends the links and boots what is off. Where Pairbeat does not run, it calls `atBoot` and starts it. */
  async start(atBoot?: (machine: Machine) => Promise<unknown>): Promise<void> {
    await this.both(async (machine) => {
      await machine.isolate('eth0', false);
      await machine.isolate('eth1', false);
      if (this.#started.has(machine)) return;
      await machine.powerOn();
      await machine.booted();
      await atBoot?.(machine);
      await machine.must('setsid', '--fork', 'sh', '-c', 'exec heartbeat -f >/dev/ttyS0 2>&1');
      this.#started.add(machine);
    });
  }

  /** Waits until one node has the service address, and `pairbeat status` says that all runs and fencing works. */
  async settled(): Promise<Roles> {
    let owners: Machine[] = [];
    await until('a node has the service address', async () => (await this.owners()).length > 0, 5000);
    const isSettled = async (): Promise<boolean> => {
      const { code, stdout } = await this.machines[0].run(['pairbeat', 'status']);
      owners = await this.owners();
      // The status stays degraded (190) after the failures that an earlier case has caused.
      const isProtected = /\bPROTECTED\b/.test(stdout);
      if (!isProtected) console.log(`    ${stdout.split('\n')[0]}`);
      return (code === 0 || code === 190) && isProtected && owners.length === 1;
    };
    await until('the pair is protected', isSettled, 10_000);
    const active = owners[0]!;
    return { active, standby: this.machines.find((machine) => machine !== active)! };
  }

  /** Returns the running machines that have the service address. */
  async owners(): Promise<Machine[]> {
    const hasAddress = async (machine: Machine): Promise<boolean> =>
      machine.hasPower && (await machine.run(['ip', '-o', 'address', 'show', 'to', serviceAddress])).stdout !== '';
    const answers = await this.both(hasAddress);
    return this.machines.filter((_, index) => answers[index]);
  }
}
