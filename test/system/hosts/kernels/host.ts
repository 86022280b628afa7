/**
 * One Debian host with systemd and a kernel of its own: User Mode Linux, which is an ordinary process. A power cut loses
 * what that kernel has not written. It starts programs slowly, so poll with `read` and `status`, which start none.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { mkdirSync, renameSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { ask } from '../../../../src/client/connection.ts';
import { controlSockets } from '../../../../src/protocol/sockets.ts';
import type { StatusReport } from '../../../../src/protocol/status.ts';
import type { AnyHost } from '../any-host.ts';
import { must, type Outcome, outputOf, type RunOptions, script, within } from '../commands.ts';
import { signal, textOf } from '../host.ts';
import { addressOf, type Network } from '../network.ts';
import type { KernelImage } from './image.ts';

export interface KernelHostPlan {
  readonly number: number;
  readonly image: KernelImage;
  /** A folder for the disks. */
  readonly folder: string;
  /** The folder that the host sees as /mnt/shared. */
  readonly shared: string;
}

export const spareDisks = ['/dev/ubdb', '/dev/ubdc'] as const;
const spareSize: string = '512M';
const commandPort: number = 7000;
const readTimeoutMs: number = 30_000;
const rebootCode: number = 129;

const kernelOptions: readonly string[] = [
  ...['mem=1500M', 'seccomp=on', 'rw', 'root=/dev/ubda', 'init=/guest/init', 'panic=1', 'net.ifnames=0'],
  ...['con=null', 'con0=null,fd:1', 'loglevel=7', 'systemd.show_status=no'],
  // User Mode Linux 7.2 corrupts its memory when a program uses io_uring.
  'sysctl.kernel.io_uring_disabled=2',
  // The built-in watchdog would hide softdog.
  ...['initcall_blacklist=harddog_miscdev_init', 'softdog.nowayout=0'],
];

const hex = (word: string): string => Buffer.from(word).toString('hex');

async function makeDisks({ folder, image }: KernelHostPlan): Promise<void> {
  await must(['cp', '--sparse=always', image.disk, join(folder, 'disk0')]);
  for (const size of ['0', spareSize])
    await must(['truncate', '-s', size, ...spareDisks.map((_, index) => join(folder, `disk${index + 1}`))]);
}

/** Emits `line` for each line of the console, and `down` when a boot has ended. */
export class KernelHost extends EventEmitter implements AnyHost {
  readonly name: string;
  readonly number: number;
  readonly address: string;
  /** The console of all boots, which has the kernel's log and the journal. Each line begins with the client's time. */
  readonly log: string[] = [];
  hasCord: boolean = true;
  readonly #plan: KernelHostPlan;
  readonly #taps: readonly string[];
  readonly #connections = new Set<Socket>();
  #process: ChildProcess | undefined;
  #hasPower: boolean = false;
  #queue: Promise<unknown> = Promise.resolve();

  private constructor(plan: KernelHostPlan, taps: readonly string[]) {
    super();
    this.name = `node${plan.number}`;
    this.number = plan.number;
    this.address = addressOf(plan.number, 'eth0');
    this.#plan = plan;
    this.#taps = taps;
  }

  /** Makes the disks and the cables. The host has no power yet. */
  static async create(plan: KernelHostPlan, network: Network): Promise<KernelHost> {
    const { folder, number } = plan;
    mkdirSync(folder, { recursive: true, mode: 0o755 });
    await makeDisks(plan);
    // Commands arrive over a third device, which no fault of the network touches.
    const tap = `h${number}commands`;
    const input = `tuntap add ${tap} mode tap\nlink set ${tap} up\naddress add 10.200.${number}.1/30 dev ${tap}\n`;
    await must(['ip', '-batch', '-'], { input });
    const host = new KernelHost(plan, [...(await network.attachTaps(number)), tap]);
    await host.#relayControlSocket();
    return host;
  }

  /** The state of the outlet. A host that reboots has power. */
  get hasPower(): boolean {
    return this.#hasPower;
  }

  /** Returns at once, as a power switch does. `booted` waits for the host. */
  powerOn(): Promise<void> {
    return this.#inOrder(async () => {
      this.#hasPower = this.hasCord;
      if (this.#hasPower && this.#process === undefined) this.#start();
    });
  }

  powerOff(): Promise<void> {
    return this.#inOrder(async () => {
      const child = this.#process;
      this.#hasPower = false;
      if (child === undefined) return;
      const ended = once(this, 'down');
      // After the end of pid 1, `unshare` exits only when the kernel's processes have released the disks.
      const init = Number(textOf(`/proc/${child.pid}/task/${child.pid}/children`));
      signal(init || child.pid!, 'SIGKILL');
      await ended;
    });
  }

  /** Stops the kernel during `work`, as a hypervisor pauses a guest. */
  async pausedDuring(work: () => Promise<unknown>): Promise<void> {
    const childOf = (pid: number): number => Number.parseInt(textOf(`/proc/${pid}/task/${pid}/children`), 10);
    const kernel = childOf(childOf(this.#process!.pid!));
    signal(kernel, 'SIGSTOP');
    await work().finally(() => signal(kernel, 'SIGCONT'));
  }

  /** Switches the host off, and gives it the disks of a new one. */
  async wipe(): Promise<void> {
    await this.powerOff();
    await makeDisks(this.#plan);
  }

  /** Switches the host off, and lets the spare disks change their slots. */
  async swapSpareDisks(): Promise<void> {
    await this.powerOff();
    const [first = '', second = '', aside = ''] = ['disk1', 'disk2', 'aside'].map((name) =>
      join(this.#plan.folder, name),
    );
    renameSync(first, aside);
    renameSync(second, first);
    renameSync(aside, second);
  }

  async booted(): Promise<void> {
    const answers = async (): Promise<boolean> => (await this.read('/proc/uptime')) !== '';
    await within(600_000, async () => !this.#hasPower || (await answers()), 500);
    if (!(await answers())) throw new Error(`${this.name} did not boot:\n${this.log.slice(-40).join('\n')}`);
  }

  run(argv: readonly string[], { input = '', timeoutMs = 600_000, onOutput }: RunOptions = {}): Promise<Outcome> {
    return new Promise((resolve) => {
      const socket = this.#request('run', input, ...argv);
      const output: Record<string, Buffer[]> = { 1: [], 2: [] };
      const textOn = (stream: number): string => Buffer.concat(output[stream]!).toString();
      let code = 255;
      const timer = setTimeout(() => {
        code = 124;
        socket.destroy();
      }, timeoutMs);
      createInterface({ input: socket })
        .on('error', () => {})
        .on('line', (line: string) => {
          const [kind = '', value = ''] = line.split(' ');
          if (kind === 'exit') code = Number(value);
          output[kind]?.push(Buffer.from(value, 'hex'));
          if (kind === '1') onOutput?.(textOn(1));
        });
      socket.on('close', () => {
        clearTimeout(timer);
        resolve({ code, stdout: textOn(1), stderr: textOn(2) });
      });
    });
  }

  async must(argv: readonly string[], options?: RunOptions): Promise<string> {
    return outputOf(`${argv.join(' ')} on ${this.name}`, await this.run(argv, options));
  }

  /** Returns the text of a file, or '' if there is none or the host is down. */
  read(file: string): Promise<string> {
    return new Promise((resolve) => {
      const chunks: Buffer[] = [];
      const socket = this.#request('read', file).setTimeout(readTimeoutMs, () => socket.destroy());
      socket.on('data', (chunk: Buffer) => chunks.push(chunk));
      socket.on('close', () => resolve(Buffer.concat(chunks).toString()));
    });
  }

  async write(file: string, text: string, mode: number = 0o644): Promise<void> {
    const install = 'install -D -m "$1" /dev/stdin "$0" && exec sync "$0"';
    await this.must(['sh', '-c', install, file, mode.toString(8)], { input: text });
  }

  async hasAddress(ipv4: string): Promise<boolean> {
    return (await this.read('/proc/net/fib_trie')).includes(`-- ${ipv4}\n`);
  }

  async status(): Promise<StatusReport | undefined> {
    const status = await ask(this.#plan.folder, 'status', {});
    return status.ok ? status.value : undefined;
  }

  async #relayControlSocket(): Promise<void> {
    const { name } = controlSockets.read;
    const server = createServer((client: Socket) => {
      const daemon = this.#request('connect', `/run/heartbeat/${name}`).on('close', () => client.end());
      client.on('error', () => {}).on('close', () => daemon.destroy());
      client.pipe(daemon).pipe(client);
    });
    await once(server.listen(join(this.#plan.folder, name)), 'listening');
  }

  #request(...words: readonly string[]): Socket {
    const socket = connect({ host: `10.200.${this.number}.2`, port: commandPort, noDelay: true });
    this.#connections.add(socket);
    socket.on('error', () => {}).on('close', () => this.#connections.delete(socket));
    if (this.#process === undefined) return socket.destroy();
    socket.write(`${words.map(hex).join(' ')}\n`);
    return socket;
  }

  #start(): void {
    const { folder, image, shared } = this.#plan;
    const devices = [
      ...[0, 1, 2].map((index) => `ubd${index}=${join(folder, `disk${index}`)}`),
      ...this.#taps.map(
        (tap, index) => `vec${index}:transport=tap,ifname=${tap},mac=02:00:00:0${index}:00:0${this.number},gro=1`,
      ),
    ];
    const kernel = [image.kernel, ...kernelOptions, ...devices, `hostfs=${shared}`, `number=${this.number}`];
    const namespaces = ['--mount', '--pid', '--fork', '--kill-child', '--mount-proc'];
    // The kernel signals its whole process group when it ends.
    const child = spawn('unshare', [...namespaces, script('kernels/boot.sh'), image.libraries, folder, ...kernel], {
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    });
    this.#process = child;
    for (const input of [child.stdout, child.stderr])
      createInterface({ input }).on('line', (line: string) => this.#note(line));
    child.on('close', (code) => {
      this.#process = undefined;
      this.#note(code === rebootCode ? 'The host reboots.' : 'The host is off.');
      for (const socket of this.#connections) socket.destroy();
      this.emit('down');
      if (code === rebootCode && this.#hasPower) this.#start();
      else this.#hasPower = false;
    });
  }

  #note(line: string): void {
    if (line === '') return;
    this.log.push(`${new Date().toISOString().slice(11, 23)} ${line}`);
    this.emit('line', line);
  }

  #inOrder(work: () => Promise<void>): Promise<void> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => {});
    return result;
  }
}
