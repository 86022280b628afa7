/** One Debian host with systemd as its pid 1. A power cut loses the writes that it has not synced. */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { EventEmitter } from 'node:events';
import * as fs from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { ask } from '../../../src/client/connection.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';
import { type Outcome, outputOf, type RunOptions, run, script, within } from './commands.ts';
import { Disk, syncPath } from './disk.ts';
import { addressOf, type Network } from './network.ts';

export interface HostPlan {
  readonly name: string;
  readonly number: number;
  readonly image: readonly string[];
  /** A folder for the disk. */
  readonly folder: string;
  /** The folder that the host sees as /mnt/shared. */
  readonly shared: string;
  readonly cgroup: string;
}

export interface HostProcess {
  /** The pid as the client sees it, for `process.kill` and /proc. */
  readonly pid: number;
  readonly command: string;
}

interface Boot {
  readonly init: number;
  readonly ended: Promise<void>;
}

const environment = ['HOME=/root', 'LANG=C.UTF-8', 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin'];
/** Units that would change the real machine's kernel, or that only cost time. */
const maskedUnits = [
  ...['systemd-sysctl', 'systemd-binfmt', 'systemd-modules-load', 'systemd-pstore', 'systemd-random-seed'],
  ...['console-getty', 'getty@', 'getty-static', 'ldconfig', 'e2scrub_reap', 'systemd-journal-catalog-update'],
]
  .map((name) => `${name}.service`)
  .concat('timers.target', 'proc-sys-fs-binfmt_misc.automount');

/** Emits `down` when the last process of a boot has ended, for whatever reason, and `up` when systemd answers. */
export class Host extends EventEmitter {
  readonly name: string;
  readonly number: number;
  /** The address on eth0. */
  readonly address: string;
  readonly disk: Disk;
  hasCord: boolean = true;
  readonly #plan: HostPlan;
  readonly #network: Network;
  #boot: Boot | undefined;
  #hasPower = false;
  #queue: Promise<unknown> = Promise.resolve();

  private constructor(plan: HostPlan, network: Network, disk: Disk) {
    super();
    this.name = plan.name;
    this.number = plan.number;
    this.address = addressOf(plan.number, 'eth0');
    this.#plan = plan;
    this.#network = network;
    this.disk = disk;
  }

  /** Makes the disk. The host has no power yet. */
  static async create(plan: HostPlan, network: Network): Promise<Host> {
    const disk = await Disk.create(plan.folder, basename(dirname(plan.cgroup)), plan.image);
    const host = new Host(plan, network, disk);
    for (const name of ['/outside', '/mnt/shared']) fs.mkdirSync(host.path(name), { recursive: true });
    host.write('/etc/hostname', `${plan.name}\n`);
    host.write('/etc/machine-id', `${randomUUID().replaceAll('-', '')}\n`);
    host.write('/etc/resolv.conf', '');
    host.remove('/usr/sbin/policy-rc.d');
    for (const unit of maskedUnits) {
      host.remove(`/etc/systemd/system/${unit}`);
      fs.symlinkSync('/dev/null', host.path(`/etc/systemd/system/${unit}`));
    }
    return host;
  }

  /** The state of the outlet. A host that reboots has power. */
  get hasPower(): boolean {
    return this.#hasPower;
  }

  get isUp(): boolean {
    return this.#boot !== undefined;
  }

  /** Boots the host unless it has power, and returns when systemd answers. */
  powerOn(): Promise<void> {
    return this.#inOrder(async () => {
      this.#hasPower = this.hasCord;
      await this.#start();
    });
  }

  /** Ends all processes at once. None of them sends another packet, and the disk loses its unsynced writes. */
  powerOff(): Promise<void> {
    return this.#inOrder(async () => {
      const boot = this.#boot;
      if (boot !== undefined) {
        this.freeze();
        // The peer may ask the power strip before the processes have been removed.
        this.#hasPower = false;
        await this.#network.detach(this.number);
        this.disk.fail();
        // Killing pid 1 alone would let the others run for a moment after the thaw.
        if (this.#boot === boot) for (const pid of processesBeside(boot.init)) signal(pid, 'SIGKILL');
        this.thaw();
        await boot.ended;
      }
      this.disk.recover();
      this.#hasPower = false;
    });
  }

  /** Stops every process, as in a hang. The kernel still answers ARP and ping. A power cut ends the hang. */
  freeze(): void {
    if (this.isUp) fs.writeFileSync(join(this.#plan.cgroup, 'cgroup.freeze'), '1');
  }

  signalInit(name: NodeJS.Signals): void {
    if (this.#boot !== undefined) signal(this.#boot.init, name);
  }

  /** Returns the processor time of all of the host's processes since its boot. */
  usedUs(): number {
    return Number(/usage_usec (\d+)/.exec(textOf(join(this.#plan.cgroup, 'cpu.stat')))?.[1]);
  }

  thaw(): void {
    if (this.isUp) fs.writeFileSync(join(this.#plan.cgroup, 'cgroup.freeze'), '0');
  }

  /** Runs a program on the host as root. The exit code is 255 if the host is down. */
  async run(argv: readonly string[], options?: RunOptions): Promise<Outcome> {
    if (this.#boot === undefined) return { code: 255, stdout: '', stderr: `${this.name} is down` };
    const visit = join(this.#plan.cgroup, 'visit');
    fs.mkdirSync(visit, { recursive: true });
    const enter = ['nsenter', '-t', String(this.#boot.init), '-m', '-u', '-i', '-n', '-p', '-C', '-r', '-w'];
    return run([script('in-cgroup.sh'), visit, ...enter, 'env', '-i', ...environment, ...argv], options);
  }

  /** Returns the standard output of a program that must succeed. */
  async must(argv: readonly string[], options?: RunOptions): Promise<string> {
    return outputOf(`${argv.join(' ')} on ${this.name}`, await this.run(argv, options));
  }

  /** Where the client finds a file of the host. The path must not lead through an absolute link, such as /var/run. */
  path(file: string): string {
    const isVolatile = /^\/(run|tmp)(\/|$)/.test(file) && this.#boot !== undefined;
    return isVolatile ? `/proc/${this.#boot?.init}/root${file}` : join(this.disk.root, file);
  }

  /** Returns the text of a file, or '' if there is none. */
  read(file: string): string {
    return textOf(this.path(file));
  }

  /** Writes and syncs a file. */
  write(file: string, text: string, mode = 0o644): void {
    fs.mkdirSync(dirname(this.path(file)), { recursive: true });
    fs.rmSync(this.path(file), { force: true });
    fs.writeFileSync(this.path(file), text, { mode });
    syncPath(this.path(file));
  }

  remove(file: string): void {
    fs.rmSync(this.path(file), { force: true });
    syncPath(dirname(this.path(file)));
  }

  /** Returns a file of the host's /proc/net, or '' if the host is down. */
  procNet(name: string): string {
    return this.#boot === undefined ? '' : textOf(`/proc/${this.#boot.init}/net/${name}`);
  }

  hasAddress(ipv4: string): boolean {
    return this.procNet('fib_trie').includes(`-- ${ipv4}\n`);
  }

  async status(): Promise<StatusReport | undefined> {
    const status = await ask(this.path('/run/heartbeat'), 'status', {});
    return status.ok ? status.value : undefined;
  }

  /** The processes of a systemd service. */
  processesOf(service: string): HostProcess[] {
    const pids = textOf(join(this.#plan.cgroup, 'system.slice', service, 'cgroup.procs')).split('\n');
    return pids
      .filter((pid) => pid !== '')
      .map((pid) => ({ pid: Number(pid), command: textOf(`/proc/${pid}/cmdline`).replaceAll('\0', ' ').trim() }));
  }

  /** Runs `Disk.syncSetUp` when no power cut is under way. */
  syncSetUp(): Promise<void> {
    return this.#inOrder(() => this.disk.syncSetUp());
  }

  async fillDisk(): Promise<void> {
    await this.#inOrder(async () => this.disk.fill());
  }

  async freeDisk(): Promise<void> {
    await this.#inOrder(async () => this.disk.free());
  }

  async #start(): Promise<void> {
    if (this.#boot !== undefined || !this.#hasPower) return;
    const { cgroup, shared } = this.#plan;
    this.disk.recover();
    // This keeps the writes before a clean shutdown, and those of the test while the host was down.
    await this.disk.sync();
    await this.#network.detach(this.number);
    await run(['find', cgroup, '-depth', '-type', 'd', '-delete']);
    fs.mkdirSync(cgroup, { recursive: true });
    const net = await this.#network.attach(this.number);
    const namespaces = ['nsenter', `--net=${net}`, 'unshare', '-m', '-u', '-i', '-p', '-C', '--fork', '--kill-child'];
    const argv = [cgroup, ...namespaces, script('boot.sh'), this.disk.root, this.name, shared, randomUUID()];
    const child = spawn(script('in-cgroup.sh'), argv, { stdio: ['ignore', 'ignore', 'pipe'], detached: true });
    let complaints = '';
    child.stderr.on('data', (chunk: Buffer) => {
      complaints = `${complaints}${chunk}`.slice(-2000);
    });
    const ended = new Promise<void>((resolve) => {
      child.on('exit', (code, cause) => {
        this.#boot = undefined;
        this.emit('down');
        resolve();
        // The kernel reports a reboot of a pid namespace as SIGHUP, and a poweroff as SIGINT.
        if (cause === 'SIGHUP' || code === 129) void this.#inOrder(() => this.#start());
        else this.#hasPower = false;
        if (cause === 'SIGINT' || code === 130) void this.#network.detach(this.number);
      });
    });
    const init = (): number => Number(textOf(`/proc/${child.pid}/task/${child.pid}/children`));
    const answers = (): boolean =>
      textOf(`/proc/${init()}/comm`) === 'systemd\n' && fs.existsSync(`/proc/${init()}/root/run/systemd/private`);
    await within(300_000, () => child.exitCode !== null || answers(), 20);
    if (!answers()) throw new Error(`${this.name} did not boot: ${complaints}`);
    this.#boot = { init: init(), ended };
    this.emit('up');
  }

  #inOrder(work: () => Promise<void>): Promise<void> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => {});
    return result;
  }
}

/** Returns the text of a file, or '' if the file or its process is gone. */
export function textOf(path: string): string {
  try {
    return fs.readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

/** Sends a signal to a process of a host, which may have ended at this moment. */
export function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

/** All processes in the pid namespace of `init`, including itself. */
function processesBeside(init: number): number[] {
  const namespaceOf = (pid: number): string | undefined => {
    try {
      return fs.readlinkSync(`/proc/${pid}/ns/pid`);
    } catch {
      return undefined;
    }
  };
  const namespace = namespaceOf(init);
  if (namespace === undefined) return [];
  const pids = fs.readdirSync('/proc').map(Number).filter(Number.isInteger);
  return pids.filter((pid) => namespaceOf(pid) === namespace);
}
