/**
 * Two virtual machines in this process, in either mode, with the real daemon core, planner, executor and commands. All
 * time is that of fake timers, so a result does not depend on the load of the real machine. Every resource uses the agent
 * `Recorder` (`ocf:test:Recorder`, or `OCF::Recorder::NAME` in haresources). A test file imports mocks.ts first.
 */

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import { createCable } from '../../../support/fakes/fake-network.ts';
import { pass, restoreTime, stopTime, type Texts } from '../../../unit/daemon/fake-daemon.ts';
import { boundMs } from '../player.ts';
import type { NodeName } from '../story.ts';
import { paceOf } from './pace.ts';
import { Shared } from './recorder.ts';
import { type Machine, Service } from './service.ts';
import { VirtualWatchdog } from './watchdog.ts';
import { VirtualWitness } from './witness.ts';

export const nodeNames = ['node1', 'node2'] as const;

/** Runs `use` with a pair whose services are not started yet. `pace` is a seed for other timings. */
export async function withVirtualPair<Value>(
  texts: Texts,
  use: (pair: VirtualPair) => Promise<Value>,
  pace = 0,
): Promise<Value> {
  const folder = mkdtempSync(join(tmpdir(), 'pairbeat-virtual-'));
  stopTime();
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => Date.now());
  const pair = new VirtualPair(folder, texts, pace);
  try {
    return await use(pair);
  } finally {
    for (const service of pair.services.values()) service.end();
    clock.mockRestore();
    restoreTime();
    rmSync(folder, { recursive: true });
  }
}

export class VirtualPair {
  readonly shared = new Shared();
  readonly machines: Record<NodeName, Machine>;
  readonly services = new Map<NodeName, Service>();
  readonly withoutPower = new Set<NodeName>();
  /** The nodes that a device has fenced. */
  readonly fenced = new Set<string>();
  /** Packets on these devices are lost. The links are on eth0 and eth1. */
  readonly cutDevices = new Set<string>();
  readonly witness = new VirtualWitness();
  /** The nodes that their watchdog has reset. They stay down until `start`. */
  readonly reset = new Set<NodeName>();
  fenceDevicesAnswer = true;
  /** The logs of both daemons. */
  log = '';
  readonly #faults: unknown[] = [];

  constructor(folder: string, texts: Texts, pace: number) {
    // The product looks for the agent's file before it calls `runAgentProcess`.
    for (const provider of ['test', 'heartbeat']) {
      mkdirSync(join(folder, 'resource.d', provider), { recursive: true });
      writeFileSync(join(folder, 'resource.d', provider, 'Recorder'), '', { mode: 0o755 });
    }
    const cable = createCable();
    const vary = paceOf(pace);
    const machine = (name: NodeName, peer: NodeName): Machine => ({
      ...{ name, runDir: join(folder, name), ocfRoot: folder, cable, shared: this.shared },
      ...{ running: new Map(), files: new Map(), generation: 0, vary, texts, cutDevices: this.cutDevices },
      witness: this.witness,
      watchdog: new VirtualWatchdog(() => {
        this.note(`${name}: reset by its watchdog`);
        this.reset.add(name);
        this.cutPower(name);
      }),
      strip: {
        isOn: () => !this.withoutPower.has(peer),
        answers: () => this.fenceDevicesAnswer,
        fence: (action) => {
          this.fenced.add(peer);
          this.cutPower(peer);
          if (action === 'reset') this.withoutPower.delete(peer);
        },
      },
      writeLog: (line) => this.note(`${name}: ${line}`),
      fault: (error) => void this.#faults.push(error),
    });
    this.machines = { node1: machine('node1', 'node2'), node2: machine('node2', 'node1') };
  }

  isUp(name: NodeName): boolean {
    return this.services.get(name)?.hasEnded === false;
  }

  /** Starts the service on those of the nodes that do not run it. */
  async start(...names: NodeName[]): Promise<void> {
    for (const name of names.filter((candidate) => !this.isUp(candidate))) {
      this.withoutPower.delete(name);
      mkdirSync(this.machines[name].runDir, { recursive: true });
      const service = new Service(this.machines[name]);
      this.services.set(name, service);
      await this.finish(service.start());
    }
  }

  /** Stops the service cleanly, and returns whether it has ended in time. */
  stop(name: NodeName): Promise<boolean> {
    this.services.get(name)!.requestStop();
    return this.within(boundMs, () => !this.isUp(name));
  }

  /** Ends the node's processes, and leaves its resources running. */
  freeze(name: NodeName): void {
    this.services.get(name)!.end();
  }

  cutPower(name: NodeName): void {
    const { running, files, runDir, watchdog } = this.machines[name];
    watchdog.disarm();
    this.withoutPower.add(name);
    this.services.get(name)!.end();
    running.clear();
    rmSync(runDir, { recursive: true, force: true });
    // The real machine keeps its boot ID, so the stored records get another one.
    for (const [file, bytes] of files)
      if (file.startsWith('records/'))
        files.set(file, Buffer.from(`${Buffer.from(bytes)}`.replace(/"bootId":"/, '$&before-')));
  }

  /** Makes every call of this action fail on the node, until `shared.faults` is cleared. */
  fail(node: NodeName, resource: string, action: string, result: number | 'hang' = 1): void {
    const fault = { kind: 'fault', node, resource, action, result, repeat: 'always' } as const;
    this.shared.faults.set(`${node}.${resource}.${action}`, fault);
  }

  /** Lets time pass until the work is done. */
  async finish<Value>(work: Promise<Value>): Promise<Value> {
    let isDone = false;
    void Promise.allSettled([work]).then(() => {
      isDone = true;
    });
    // A command loads its module in real time. On a busy machine, the whole virtual limit could pass meanwhile.
    await vi.dynamicImportSettled();
    let polls = 0;
    const hasEnded = async (): Promise<boolean> => {
      // Some commands load further modules later.
      if (!isDone && ++polls % 100 === 0) await vi.dynamicImportSettled();
      return isDone;
    };
    if (!(await this.within(2 * boundMs, hasEnded, 10))) throw new Error(`A command hangs.\n${this.log}`);
    return work;
  }

  /** Lets time pass until the condition holds, and returns whether it did within `ms`. */
  async within(ms: number, holds: () => boolean | Promise<boolean>, pollMs = 200): Promise<boolean> {
    const endMs = Date.now() + ms;
    while (Date.now() < endMs) {
      await this.pass(pollMs);
      if (await holds()) return true;
    }
    return false;
  }

  /** Lets time pass. Throws if a daemon has found an invariant broken. */
  async pass(ms: number): Promise<void> {
    await pass(ms);
    if (this.#faults.length > 0) throw this.#faults[0];
  }

  note(line: string): void {
    this.log += `${Date.now()} ${line}\n`;
  }
}
