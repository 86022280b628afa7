/**
 * One virtual machine: QEMU in software emulation, with Debian's kernel. Its disks survive a power cut, and what its
 * kernel has not yet written to them is lost. Commands reach it through guest/commands.pl.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { closeSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { must, type Outcome, outputOf, within } from '../hosts/commands.ts';
import { addressOf, type Link, links } from '../hosts/network.ts';

export interface MachinePlan {
  readonly number: 1 | 2;
  /** The folder with `disk`, `vmlinux` and `initrd`. */
  readonly image: string;
  /** The archive that the machine unpacks at its first boot. */
  readonly payload: string;
  /** The folders for the machine's disks, and for the file with its console. */
  readonly disks: string;
  readonly logs: string;
  /** More arguments of QEMU, for each of the two machines. */
  readonly hardware?: readonly [readonly string[], readonly string[]] | undefined;
}

/** The limit for every wait. It is long because emulation on a busy machine is a hundred times slower than hardware. */
export const patienceMs = 600_000;
/** Options that save time in emulation. */
const kernelOptions = 'mitigations=off norandmaps cryptomgr.notests no_timer_check apparmor=0 loglevel=4';
/**
 * The kernel measures the rate of the TSC at boot. On a busy machine the result can be far off, and all timeouts of the
 * guest then expire early. The HPET reports its own rate.
 */
const clockOptions = 'tsc=unstable clocksource=hpet';

export class Machine extends EventEmitter {
  readonly name: string;
  readonly address: string;
  readonly #plan: MachinePlan;
  #qemu: ChildProcess | undefined;

  private constructor(plan: MachinePlan) {
    super();
    this.#plan = plan;
    this.name = `node${plan.number}`;
    this.address = addressOf(plan.number, 'eth0');
  }

  /** Makes the disks, and a port on each switch of test/system/hosts/network.ts. */
  static async create(plan: MachinePlan): Promise<Machine> {
    const machine = new Machine(plan);
    mkdirSync(plan.disks, { recursive: true });
    const base = ['-F', 'raw', '-b', join(plan.image, 'disk')];
    await must(['qemu-img', 'create', '-f', 'qcow2', ...base, machine.#disk('system')]);
    await must(['qemu-img', 'create', '-f', 'raw', machine.#disk('data'), '64M']);
    for (const link of links) {
      await must(['ip', 'tuntap', 'add', machine.#port(link), 'mode', 'tap']);
      await must(['ip', 'link', 'set', machine.#port(link), 'master', `sw-${link}`, 'up']);
    }
    return machine;
  }

  get hasPower(): boolean {
    return this.#qemu !== undefined;
  }

  /** Everything that the machine has logged, over all its boots. */
  get console(): string {
    return readFileSync(this.#consoleFile, 'utf8');
  }

  /** Returns at once. `booted` waits for the machine. */
  async powerOn(): Promise<void> {
    if (this.hasPower) return;
    const log = openSync(this.#consoleFile, 'a');
    this.#qemu = spawn('qemu-system-x86_64', this.#arguments(), { stdio: ['ignore', log, log] });
    closeSync(log);
    this.#qemu.once('exit', () => {
      this.#qemu = undefined;
      this.emit('down');
    });
  }

  async powerOff(): Promise<void> {
    if (this.#qemu?.kill('SIGKILL')) await once(this, 'down');
  }

  async booted(): Promise<void> {
    const answers = async (): Promise<boolean> => !this.hasPower || (await this.run(['true'], 5000)).code === 0;
    if (!(await within(patienceMs, answers, 1000)) || !this.hasPower)
      throw new Error(`${this.name} did not boot: see ${this.#consoleFile}`);
  }

  /** Two isolated ports of a switch exchange no packets. They keep their carrier, the client and the power strip. */
  async isolate(link: Link, isIsolated: boolean): Promise<void> {
    await must(['ip', 'link', 'set', this.#port(link), 'type', 'bridge_slave', 'isolated', isIsolated ? 'on' : 'off']);
  }

  /** Runs a command. `stdout` has both of its outputs. The code is 255 if the machine does not answer. */
  run(argv: readonly string[], timeoutMs = patienceMs): Promise<Outcome> {
    return new Promise((resolve) => {
      const socket = connect(7000, this.address);
      const hangUp = (): void => void socket.destroy();
      this.once('down', hangUp);
      let answer = '';
      socket.setEncoding('utf8').setTimeout(timeoutMs, hangUp);
      socket.on('data', (text: string) => {
        answer += text;
      });
      // `close` follows an error.
      socket.on('error', () => {});
      socket.on('close', () => {
        this.off('down', hangUp);
        const end = answer.indexOf('\n');
        if (end < 0) resolve({ code: 255, stdout: '', stderr: 'no answer' });
        else resolve({ code: Number(answer.slice(0, end)), stdout: answer.slice(end + 1), stderr: '' });
      });
      socket.write(`${argv.map((word) => Buffer.from(word).toString('hex')).join(' ')}\n`);
    });
  }

  /** Returns the output of a command that must succeed. */
  async must(...argv: string[]): Promise<string> {
    return outputOf(`${this.name}: ${argv.join(' ')}`, await this.run(argv));
  }

  get #consoleFile(): string {
    return join(this.#plan.logs, `${this.name}.log`);
  }

  #disk(name: string): string {
    return join(this.#plan.disks, `${this.name}-${name}`);
  }

  #port(link: Link): string {
    return `${this.name}-${link}`;
  }

  #arguments(): string[] {
    const { number, image, payload, hardware } = this.#plan;
    const drives = [
      `file=${this.#disk('system')},format=qcow2`,
      `file=${this.#disk('data')},format=raw`,
      `file=${payload},format=raw,readonly=on`,
    ];
    return [
      ...'-accel tcg -smp 1 -m 1024 -nodefaults -display none -no-reboot -serial stdio'.split(' '),
      ...(hardware?.[number - 1] ?? []),
      ...['-kernel', join(image, 'vmlinux'), '-initrd', join(image, 'initrd')],
      ...['-append', `console=ttyS0 panic=1 net.ifnames=0 ${kernelOptions} ${clockOptions} number=${number}`],
      ...drives.flatMap((drive, index) => [
        ...['-drive', `${drive},if=none,id=disk${index}`],
        ...['-device', `virtio-blk-pci,drive=disk${index}`],
      ]),
      ...links.flatMap((link, index) => [
        ...['-netdev', `tap,id=${link},ifname=${this.#port(link)},script=no,downscript=no`],
        ...['-device', `virtio-net-pci,netdev=${link},mac=02:00:00:0${index}:00:0${number},romfile=`],
      ]),
    ];
  }
}
