/**
 * One machine of the lab: a process tree in its own network, mount, PID and host name namespaces, connected to the
 * lab's bridges.
 *
 * `crash` simulates a power cut: it cuts every port and kills every process within microseconds, so that no shutdown
 * message is sent. The disks (`/etc/ha.d`, `/var/lib/heartbeat`, `/var/log`) survive a reboot, and `/run` does not.
 */
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Readable, Writable } from 'node:stream';
import { bootTimeUs } from './libc.ts';
import { machineInit } from './machine-init.ts';
import {
  type ExecResult,
  exec,
  execOrThrow,
  type LabProcess,
  onlyChildOf,
  type SpawnOptions,
  spawnInside,
  waiterOf,
} from './processes.ts';
import { storageDirectory } from './storage.ts';
import { isPort, setPortsForwarding } from './switch-port.ts';

export interface MachineOptions {
  readonly name: string;
  /**
   * The addresses of each device, with prefix lengths. IPv6 addresses are added without duplicate address detection.
   */
  readonly addresses: Readonly<Record<string, readonly string[]>>;
  /** Whether the machine has a private `/usr/lib/ocf`, so that a test can install its own agents. */
  readonly ownOcfDirectory?: boolean;
}

export interface MachinePlace {
  readonly labNumber: number;
  readonly index: number;
  /** The bridge of each device. */
  readonly bridges: Readonly<Record<string, string>>;
}

export type CutDirection = 'both' | 'in' | 'out';

export interface ProcessInMachine {
  /** The process ID in the lab's namespace, to which signals can be sent. */
  readonly pid: number;
  readonly argv: readonly string[];
}

/** The argument of PID 1's `sleep`, which identifies that process so that it is not listed. */
const idleSeconds = '2147483647';

type InitProcess = ChildProcessByStdio<Writable, Readable, Readable>;

export class Machine {
  readonly name: string;
  readonly storage: string;
  private readonly options: MachineOptions;
  private readonly place: MachinePlace;
  private generation = 0;
  private wrapper: InitProcess | undefined;
  private initPid: number | undefined;

  constructor(options: MachineOptions, place: MachinePlace) {
    this.name = options.name;
    this.options = options;
    this.place = place;
    this.storage = storageDirectory(`lab${place.labNumber}`, options.name);
  }

  get devices(): string[] {
    return Object.keys(this.options.addresses);
  }

  get running(): boolean {
    return this.initPid !== undefined;
  }

  /** The process ID of the machine's PID 1 in the lab's namespace. */
  get pid(): number {
    if (this.initPid === undefined) throw new Error(`${this.name} is not running`);
    return this.initPid;
  }

  /** Returns a path through which the lab can use a file or socket of this machine. */
  path(absolute: string): string {
    return join(`/proc/${this.pid}/root`, absolute);
  }

  macAddress(device: string): string {
    const hex = (number: number) => number.toString(16).padStart(2, '0');
    const deviceIndex = this.devices.indexOf(device);
    return `02:50:62:${hex(this.place.labNumber % 256)}:${hex(this.place.index)}:${hex(deviceIndex)}`;
  }

  async boot(): Promise<void> {
    if (this.running) throw new Error(`${this.name} is already running`);
    this.generation += 1;
    mkdirSync(this.storage, { recursive: true });
    writeFileSync(join(this.storage, 'network'), this.networkInside());
    const init = join(this.storage, 'init');
    writeFileSync(init, machineInit);
    const namespaces = ['--net', '--mount', '--pid', '--uts', '--ipc', '--fork', '--kill-child', '--mount-proc'];
    const wrapper = spawn('unshare', [...namespaces, '--', 'sh', init], {
      stdio: ['pipe', 'pipe', 'pipe'],
      env: this.initEnvironment(),
    });
    wrapper.on('exit', () => {
      if (this.wrapper === wrapper) this.forget();
    });
    await expectLine(wrapper, 'mounted', this.name);
    this.wrapper = wrapper;
    this.initPid = onlyChildOf(wrapper.pid!);
    try {
      await execOrThrow('ip', ['-batch', '-'], this.networkOutside());
      wrapper.stdin.write('go\n');
      await expectLine(wrapper, 'ready', this.name);
    } catch (error) {
      // A machine that failed to boot must not count as running.
      if (this.wrapper === wrapper) this.crash();
      throw error;
    }
  }

  /** Cuts the power. Returns the boot-clock time in microseconds at which the ports were cut. */
  crash(): number {
    const pid = this.pid;
    // During its boot, the machine has no ports yet.
    setPortsForwarding(this.devices.map((device) => this.port(device)).filter(isPort), false);
    const atUs = bootTimeUs();
    process.kill(pid, 'SIGKILL');
    this.forget();
    return atUs;
  }

  async reboot(): Promise<void> {
    if (this.running) this.crash();
    await this.boot();
  }

  /** Sends SIGTERM to every process as a shutdown does, and then powers off. */
  async stopGracefully(timeoutMs = 20_000): Promise<void> {
    for (const { pid } of this.processes()) sendSignal(pid, 'SIGTERM');
    const giveUpAt = Date.now() + timeoutMs;
    while (this.processes().length > 0 && Date.now() < giveUpAt) await sleep(10);
    this.crash();
  }

  /**
   * Cuts a cable. `both` blocks the switch port at once and keeps the carrier. `in` and `out` drop only the frames to
   * or from the machine.
   */
  async cut({ device, direction = 'both' }: { device: string; direction?: CutDirection }): Promise<number> {
    const port = this.port(device);
    if (direction === 'both') {
      setPortsForwarding([port], false);
      return bootTimeUs();
    }
    const hook = direction === 'out' ? 'ingress' : 'egress';
    const chain = `type filter hook ${hook} device "${port}" priority 0\ndrop`;
    await execOrThrow('nft', [`table netdev cut_${port}_${direction} {\nchain c {\n${chain}\n}\n}`]);
    return bootTimeUs();
  }

  /** Unplugs or reconnects a cable at the switch, so that the host sees its carrier change. */
  async plug(device: string, isIn: boolean): Promise<void> {
    await execOrThrow('ip', ['link', 'set', this.port(device), isIn ? 'up' : 'down']);
  }

  /** Undoes every cut of a device, and returns the time. */
  async heal({ device }: { device: string }): Promise<number> {
    const port = this.port(device);
    for (const direction of ['in', 'out']) await exec('nft', ['delete', 'table', 'netdev', `cut_${port}_${direction}`]);
    setPortsForwarding([port], true);
    return bootTimeUs();
  }

  /** Cuts or restores all cables of the machine at the same instant. */
  isolate(connected: boolean): number {
    setPortsForwarding(
      this.devices.map((device) => this.port(device)),
      connected,
    );
    return bootTimeUs();
  }

  /** Runs a command and waits for it. */
  exec(
    argv: readonly string[],
    options: SpawnOptions & { timeoutMs?: number; input?: string } = {},
  ): Promise<ExecResult> {
    const [command, args] = this.enter(argv);
    return exec(command, args, options.input, options);
  }

  /** Starts a command in the background. Its output goes to a file in the machine's `/var/log`. */
  spawn(argv: readonly string[], options: SpawnOptions = {}): Promise<LabProcess> {
    return spawnInside(this.pid, argv, { logDirectory: join(this.storage, 'log'), ...options });
  }

  /** Returns all processes of the machine except PID 1. */
  processes(): ProcessInMachine[] {
    if (this.initPid === undefined) return [];
    const namespace = readlinkSync(`/proc/${this.initPid}/ns/pid`);
    const found: ProcessInMachine[] = [];
    for (const entry of readdirSync('/proc')) {
      const pid = Number(entry);
      if (!Number.isInteger(pid) || pid === this.initPid) continue;
      const argv = argvOf(pid, namespace);
      if (argv !== undefined && argv[1] !== idleSeconds) found.push({ pid, argv });
    }
    return found;
  }

  /** Suspends one process, or the whole machine. */
  pause(pid?: number): void {
    for (const target of pid === undefined ? this.processes().map((one) => one.pid) : [pid])
      sendSignal(target, 'SIGSTOP');
  }

  resume(pid?: number): void {
    for (const target of pid === undefined ? this.processes().map((one) => one.pid) : [pid]) {
      const waiter = waiterOf(target);
      sendSignal(target, 'SIGCONT');
      if (waiter !== undefined) sendSignal(waiter, 'SIGCONT');
    }
  }

  /** Returns the name of a device's bridge port. */
  port(device: string): string {
    const { labNumber, index } = this.place;
    return `p${labNumber}m${index}g${this.generation % 1000}${device}`.slice(0, 15);
  }

  private enter(argv: readonly string[]): [string, string[]] {
    return ['nsenter', ['--target', String(this.pid), '--net', '--mount', '--pid', '--uts', '--ipc', '--', ...argv]];
  }

  private initEnvironment(): NodeJS.ProcessEnv {
    const ocf = this.options.ownOcfDirectory === true ? 'yes' : '';
    // The last argument names the lab program, so that its machines can be identified from outside.
    const program = basename(process.argv[1] ?? '');
    const store = { LAB_NAME: this.name, LAB_STORE: this.storage, LAB_OCF: ocf };
    return { PATH: process.env['PATH'], ...store, LAB_PROGRAM: program };
  }

  private networkOutside(): string {
    const lines = this.devices.flatMap((device) => [
      `link add ${this.port(device)} type veth peer name ${device} netns ${this.pid}`,
      `link set ${this.port(device)} master ${this.place.bridges[device]!} up`,
    ]);
    return `${lines.join('\n')}\n`;
  }

  private networkInside(): string {
    const lines = ['link set lo up'];
    for (const device of this.devices) {
      lines.push(`link set ${device} address ${this.macAddress(device)}`, `link set ${device} up`);
      for (const address of this.options.addresses[device]!) {
        lines.push(`addr add ${address} dev ${device} ${address.includes(':') ? 'nodad' : 'broadcast +'}`);
      }
    }
    return `${lines.join('\n')}\n`;
  }

  private forget(): void {
    this.wrapper = undefined;
    this.initPid = undefined;
  }
}

export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

export function sendSignal(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // The process has just exited.
  }
}

function argvOf(pid: number, namespace: string): string[] | undefined {
  try {
    if (readlinkSync(`/proc/${pid}/ns/pid`) !== namespace) return undefined;
    if (/^State:\s+[ZX]/m.test(readFileSync(`/proc/${pid}/status`, 'utf8'))) return undefined;
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0').slice(0, -1);
  } catch {
    return undefined;
  }
}

function expectLine(wrapper: InitProcess, expected: string, machineName: string): Promise<void> {
  return new Promise((resolve, reject) => {
    let output = '';
    let errors = '';
    const onData = (chunk: Buffer) => {
      output += chunk.toString();
      if (!output.includes(`${expected}\n`)) return;
      wrapper.stdout.off('data', onData);
      resolve();
    };
    wrapper.stdout.on('data', onData);
    wrapper.stderr.on('data', (chunk: Buffer) => {
      errors += chunk.toString().slice(0, 2000);
    });
    wrapper.once('exit', (code, signal) => {
      reject(new Error(`${machineName} did not boot (${code ?? signal}): ${errors.trim()}`));
    });
  });
}
