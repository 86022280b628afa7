/**
 * The pair behind the demo's page, inside the namespaces: its machines, their power and cables, and the client. All
 * changes of power and cables happen one after the other, except that the power switch cuts at once.
 */
import { spawn } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { WebRequest } from '../../protocol/demo.ts';
import { eventually } from '../lab/expect.ts';
import type { Host } from '../lab/host.ts';
import { createLab, type Lab } from '../lab/lab.ts';
import { Pair, program } from '../lab/pair.ts';
import { installPowerSwitch, type PowerSwitch } from '../lab/power-switch.ts';
import { seedAddress, timersOf } from '../lab/seed.ts';
import { installCommands } from '../lab/shell.ts';
import { setPortsForwarding } from '../lab/switch-port.ts';
import { configure, serverPidFile } from './configuration.ts';
import { type Answer, type Control, plugControl, pressControl } from './controls.ts';
import { siteFaultControl } from './site-fault.ts';

interface Cable {
  readonly id: string;
  readonly name: string;
  readonly device: string;
  /** The nodes whose port the cut blocks. */
  readonly nodes: readonly string[];
}

const cables: readonly Cable[] = [
  { id: 'node1-eth0', name: "node1's network cable (eth0)", device: 'eth0', nodes: ['node1'] },
  { id: 'node2-eth0', name: "node2's network cable (eth0)", device: 'eth0', nodes: ['node2'] },
  { id: 'eth1', name: 'the direct cable (eth1)', device: 'eth1', nodes: ['node1', 'node2'] },
];

/** How long a fenced node stays off, as if it were booting. */
const rebootMs = 8000;

export class Playground {
  readonly lab: Lab;
  private readonly pair: Pair;
  private readonly power: PowerSwitch;
  private readonly unplugged = new Set<Host>();
  private readonly cut = new Set<Cable>();
  private switchWorks = true;
  private answered = false;
  private lastChange: Promise<unknown> = Promise.resolve();

  private constructor(lab: Lab, { mode, timers }: WebRequest) {
    this.lab = lab;
    this.pair = new Pair(lab, timersOf(timers));
    configure(lab.hosts, mode, timersOf(timers));
    this.power = installPowerSwitch(lab);
    this.power.onPower = (host) => {
      // A boot fails if the node is fenced again meanwhile, and that fencing brings the next boot.
      setTimeout(() => this.inTurn(() => this.powerOn(host)).catch(() => undefined), rebootMs);
    };
  }

  static async open(request: WebRequest): Promise<Playground> {
    return new Playground(await createLab(), request);
  }

  /** Starts the daemons and the client. Resolves when the pair serves, and throws if a daemon exits before. */
  async start(onAnswer: (answer: Answer) => void): Promise<void> {
    await Promise.all(this.lab.hosts.map((host) => this.startDaemon(host)));
    const enter = ['--target', String(this.lab.client.pid), '--net', '--'];
    spawn('nsenter', [...enter, ...program('demo', 'client', seedAddress)], {
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    }).on('message', (answer: Answer) => {
      this.answered = answer.node !== undefined;
      onAnswer(answer);
    });
    const serving = eventually('the client gets an answer', () => this.answered, Boolean).then(() =>
      this.pair.settled(),
    );
    await Promise.race([serving, ...this.lab.hosts.map((host) => this.failureOf(host))]);
  }

  controls(): Control[] {
    const works = this.switchWorks;
    return [
      ...this.lab.hosts.map((host) =>
        plugControl(host.name, !this.unplugged.has(host), (isIn) => this.setPlug(host, isIn)),
      ),
      {
        id: works ? 'break-switch' : 'repair-switch',
        label: `${works ? 'Break' : 'Repair'} the power switch`,
        group: 'Power',
        act: () => {
          this.switchWorks = !works;
          this.power.behave(works ? 'fails' : 'works');
        },
      },
      ...cables.map((cable) => {
        const isCut = this.cut.has(cable);
        return {
          id: `${isCut ? 'repair' : 'cut'}-${cable.id}`,
          label: `${isCut ? 'Repair' : 'Cut'} ${cable.name}`,
          group: 'Cables',
          act: () => this.setCable(cable, isCut),
        };
      }),
      { id: 'kill-service', label: 'Kill the web server', group: 'Service', act: () => this.killServer() },
      ...this.lab.hosts.map((host) => siteFaultControl(host.name, host.storage)),
    ];
  }

  press(button: string): Promise<string | undefined> {
    return this.inTurn(() => pressControl(this.controls(), button));
  }

  private inTurn<Value>(change: () => Promise<Value>): Promise<Value> {
    const done = this.lastChange.then(change);
    this.lastChange = done.catch(() => undefined);
    return done;
  }

  private async failureOf(host: Host): Promise<never> {
    const daemon = this.pair.daemon(host);
    await daemon.exited;
    throw new Error(`the daemon of ${host.name} has exited: ${daemon.output().trim().split('\n').slice(-3).join(' ')}`);
  }

  private async setPlug(host: Host, isIn: boolean): Promise<void> {
    if (isIn) {
      this.unplugged.delete(host);
      return this.powerOn(host);
    }
    this.unplugged.add(host);
    if (host.running) host.crash();
  }

  private async powerOn(host: Host): Promise<void> {
    if (host.running || this.unplugged.has(host)) return;
    await host.boot();
    for (const cable of this.cut) this.setCable(cable, false);
    await this.startDaemon(host);
  }

  /** The run directory is mounted from the machine's storage, so that its path outside survives a reboot. */
  private async startDaemon(host: Host): Promise<void> {
    const runDirectory = join(host.storage, 'run');
    mkdirSync(runDirectory, { recursive: true, mode: 0o755 });
    for (const name of readdirSync(runDirectory)) rmSync(join(runDirectory, name), { recursive: true });
    mkdirSync(host.path('/run/heartbeat'));
    const mounted = await host.exec(['mount', '--bind', runDirectory, '/run/heartbeat']);
    if (mounted.code !== 0) throw new Error(mounted.stderr.trim());
    installCommands(host);
    await this.pair.start(host);
  }

  private setCable(cable: Cable, isWhole: boolean): void {
    if (isWhole) this.cut.delete(cable);
    else this.cut.add(cable);
    const hosts = this.lab.hosts.filter((host) => host.running && cable.nodes.includes(host.name));
    setPortsForwarding(
      hosts.map((host) => host.port(cable.device)),
      isWhole,
    );
  }

  private killServer(): void {
    const servers = this.lab.hosts
      .flatMap((host) => host.processes())
      .filter(({ argv }) => argv.at(-1) === serverPidFile);
    if (servers.length === 0) throw new Error('the web server runs on neither node');
    for (const { pid } of servers) process.kill(pid, 'SIGKILL');
  }
}
