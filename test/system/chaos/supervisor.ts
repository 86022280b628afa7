/**
 * Simulates the environment of a node: power that returns after a loss, and a service manager that restarts a dead
 * daemon. A fault can suspend either for a while.
 */
import { writeFileSync } from 'node:fs';
import type { Host } from '../../../src/demo/lab/host.ts';
import { sendSignal, sleep } from '../../../src/demo/lab/machine.ts';
import { program } from '../../../src/demo/lab/pair.ts';
import type { LabProcess } from '../../../src/demo/lab/processes.ts';
import { withClock } from './clock.ts';
import { childrenOf, nameOf, statOf } from './process-table.ts';
import type { Watcher } from './watcher.ts';

export interface SupervisorDelays {
  /** The time from a power loss until the power returns. */
  readonly bootMs: number;
  /** The time from the death of the daemon to its restart, like RestartSec. */
  readonly restartMs: number;
}

export const supervisorDelays: SupervisorDelays = { bootMs: 1500, restartMs: 700 };

const lookEveryMs = 25;
const powerOffMs = 15_000;

export interface DaemonLife {
  readonly pid: number;
  readonly fromUs: number;
  toUs?: number;
  outcome?: string;
}

export class Supervisor {
  readonly host: Host;
  readonly lives: DaemonLife[] = [];
  boots = 0;
  private readonly watcher: Watcher;
  private readonly powerHolds = new Set<symbol>();
  private readonly daemonHolds = new Set<symbol>();
  private daemon: LabProcess | undefined;
  private attachedPid: number | undefined;
  private offSinceMs: number | undefined;
  private deadSinceMs: number | undefined;
  private booting = false;
  private going = false;
  private loop: Promise<void> = Promise.resolve();

  constructor(host: Host, watcher: Watcher) {
    this.host = host;
    this.watcher = watcher;
  }

  /** The process ID of the current daemon. */
  get daemonPid(): number | undefined {
    return this.daemon?.pid;
  }

  begin(): void {
    this.going = true;
    this.loop = this.watch();
  }

  async end(): Promise<void> {
    this.going = false;
    await this.loop;
  }

  /** Keeps the power off until the returned function is called. */
  holdPower(): () => void {
    return hold(this.powerHolds);
  }

  /** Keeps the daemon from being started until the returned function is called. */
  holdDaemon(): () => void {
    return hold(this.daemonHolds);
  }

  /**
   * Cuts the power as a fence device does, and resolves when the machine's last process has ended. The power returns as
   * after any loss.
   */
  async cutPower(): Promise<void> {
    const release = this.holdPower();
    try {
      // A booting machine has no PID 1 to kill yet.
      while (this.booting) await sleep(2);
      if (!this.host.running) return;
      const { pid } = this.host;
      this.host.crash();
      const giveUpMs = performance.now() + powerOffMs;
      while (isAlive(pid)) {
        if (performance.now() > giveUpMs)
          throw new Error(`${this.host.name} does not end, ${powerOffMs} ms after its power was cut`);
        resumeNsenters();
        await sleep(1);
      }
    } finally {
      release();
    }
  }

  /** Stops the daemon as an administrator would, and leaves it stopped. Returns `0`, a signal, or a description. */
  async stopForGood(timeoutMs: number): Promise<string> {
    this.holdDaemon();
    const { daemon } = this;
    if (daemon === undefined) return 'no daemon';
    daemon.kill('SIGTERM');
    const ended = daemon.exited.then(({ code, signal }) => String(code ?? signal));
    return Promise.race([ended, sleep(timeoutMs).then(() => `no end within ${timeoutMs} ms`)]);
  }

  private async watch(): Promise<void> {
    while (this.going) {
      try {
        await this.look();
      } catch {
        // The machine lost power during the start. The next check deals with it.
      }
      await sleep(lookEveryMs);
    }
  }

  private async look(): Promise<void> {
    const now = performance.now();
    if (!this.host.running) {
      this.daemon = undefined;
      this.offSinceMs ??= now;
      if (this.powerHolds.size > 0 || (this.boots > 0 && now - this.offSinceMs < supervisorDelays.bootMs)) return;
      this.booting = true;
      try {
        await this.host.boot();
      } finally {
        this.booting = false;
      }
      this.boots += 1;
    }
    this.offSinceMs = undefined;
    await this.attach();
    if (this.daemon !== undefined) return;
    this.deadSinceMs ??= now;
    const waited = this.lives.length === 0 || now - this.deadSinceMs >= supervisorDelays.restartMs;
    if (this.daemonHolds.size > 0 || !waited) return;
    this.deadSinceMs = undefined;
    await this.startDaemon();
  }

  private async attach(): Promise<void> {
    if (this.attachedPid === this.host.pid) return;
    this.attachedPid = this.host.pid;
    writeFileSync(this.host.path('/run/chaos-boot'), `boot${this.boots}\n`);
    await this.watcher.attach(this.host.name, this.host.pid);
  }

  private async startDaemon(): Promise<void> {
    const daemon = await this.host.spawn(withClock(program('heartbeat', '-f')));
    const life: DaemonLife = { pid: daemon.pid, fromUs: performance.now() * 1000 };
    this.lives.push(life);
    this.daemon = daemon;
    void daemon.exited.then(({ code, signal }) => {
      life.toUs = performance.now() * 1000;
      life.outcome = String(code ?? signal);
      if (this.daemon === daemon) this.daemon = undefined;
    });
  }
}

/** Returns whether a machine is running. Its PID 1 becomes a zombie only after all its other processes have ended. */
function isAlive(pid: number): boolean {
  return !'ZX'.includes(statOf(pid)?.[0] ?? 'X');
}

/** Resumes each nsenter that was suspended with its child, so that it can reap it. */
function resumeNsenters(): void {
  for (const pid of childrenOf(process.pid)) {
    if (statOf(pid)?.[0] === 'T' && nameOf(pid) === 'nsenter') sendSignal(pid, 'SIGCONT');
  }
}

function hold(holds: Set<symbol>): () => void {
  const mine = Symbol('hold');
  holds.add(mine);
  return () => void holds.delete(mine);
}
