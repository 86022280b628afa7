/**
 * Plays a story on two virtual machines in this process, step by step as `../player.ts` does on whole hosts. All time is
 * that of fake timers, so the result does not depend on the load of the real machine.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { vi } from 'vitest';
import { runCrmCommand } from '../../../src/cli/common/pacemaker/command.ts';
import { crmCommands } from '../../../src/cli/pacemaker/all-crm-commands.ts';
import { plannerCibSource } from '../../../src/client/cib-request.ts';
import { failure, success } from '../../../src/core/base/result.ts';
import { readCibQuestion } from '../../../src/protocol/cib-messages.ts';
import { type Run, run } from '../../cli/run-command.ts';
import { pass, restoreTime, stopTime } from '../../daemon/fake-daemon.ts';
import { createCable } from '../../fakes/fake-network.ts';
import { notableLines, type Observation, type StepObservation, statusLines } from '../observation.ts';
import { boundMs, quietMs } from '../player.ts';
import { type Configuration, configurationXml, describeStep, type NodeName, type Step, type Story } from '../story.ts';
import { endpoints } from './boundaries.ts';
import { paceOf, type Vary } from './pace.ts';
import { Shared } from './recorder.ts';
import { type Machine, Service } from './service.ts';

const names = ['node1', 'node2'] as const;

export interface Played {
  readonly observation: Observation;
  /** The logs of both daemons, with the steps in between. */
  readonly log: string;
}

/** The first coordinator is node1 with an even `pace`, and otherwise node2. Throws if the pair does not come up, or if a daemon finds an invariant broken. */
export async function playVirtually(story: Story, pace = 0): Promise<Played> {
  const folder = mkdtempSync(join(tmpdir(), 'pairbeat-virtual-'));
  stopTime();
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => Date.now());
  const player = new VirtualPlayer(folder, paceOf(pace));
  try {
    return await player.play(story, pace % 2 === 1 ? 'node2' : 'node1');
  } finally {
    player.end();
    clock.mockRestore();
    restoreTime();
    rmSync(folder, { recursive: true });
  }
}

class VirtualPlayer {
  readonly #shared = new Shared();
  readonly #machines: Record<NodeName, Machine>;
  readonly #services = new Map<NodeName, Service>();
  readonly #withoutPower = new Set<NodeName>();
  readonly #faults: unknown[] = [];
  #log = '';
  #nodes = '';
  #fenced = new Set<string>();
  #trouble: string[] = [];

  constructor(folder: string, vary: Vary) {
    // The product looks for the agent's file before it calls `runAgentProcess`.
    const provider = join(folder, 'resource.d/test');
    mkdirSync(provider, { recursive: true });
    writeFileSync(join(provider, 'Recorder'), '', { mode: 0o755 });
    const cable = createCable();
    const machine = (name: NodeName, peer: NodeName): Machine => ({
      ...{ name, runDir: join(folder, name), ocfRoot: folder, cable, shared: this.#shared },
      ...{ running: new Map(), files: new Map(), generation: 0, vary },
      strip: {
        isOn: () => !this.#withoutPower.has(peer),
        fence: (action) => {
          this.#fenced.add(peer);
          this.#cutPower(peer);
          if (action === 'reset') this.#withoutPower.delete(peer);
        },
      },
      writeLog: (line) => this.#note(`${name}: ${line}`),
      fault: (error) => void this.#faults.push(error),
    });
    this.#machines = { node1: machine('node1', 'node2'), node2: machine('node2', 'node1') };
  }

  async play(story: Story, coordinator: NodeName): Promise<Played> {
    await this.#join(...names);
    this.#nodes = (await this.#run(['cibadmin', '-Q', '-o', 'nodes'])).out;
    await this.#commit({ resources: [] });
    // node2 has made the first commit, and so coordinates until it leaves.
    if (coordinator === 'node1')
      for (const kind of ['stop-service', 'start-service'] as const) await this.#perform({ kind, node: 'node2' });
    await this.#settle();
    if (this.#services.get(coordinator)!.coordinator() !== coordinator)
      this.#trouble.push(`${coordinator} does not coordinate`);
    if (this.#trouble.length > 0)
      throw new Error(`The pair did not come up: ${this.#trouble.join('; ')}\n${this.#log}`);
    const steps: StepObservation[] = [];
    for (const step of story.steps) {
      const linesBefore = this.#lines().length;
      [this.#fenced, this.#trouble] = [new Set(), []];
      this.#note(`step ${steps.length + 1}: ${describeStep(step)}`);
      await this.#perform(step);
      const isOnlyPrepared = step.kind === 'repair' || (step.kind === 'fault' && step.action !== 'monitor');
      if (!isOnlyPrepared) await this.#settle();
      const log = this.#lines().slice(linesBefore);
      steps.push({ step: describeStep(step), log, fenced: [...this.#fenced], trouble: this.#trouble });
    }
    return { observation: { steps, status: await this.#status() }, log: this.#log };
  }

  end(): void {
    for (const service of this.#services.values()) service.end();
  }

  async #perform(step: Step): Promise<void> {
    const { faults } = this.#shared;
    if (step.kind === 'commit') return this.#commit(step.configuration);
    if (step.kind === 'command') return this.#command(step.argv);
    if (step.kind === 'repair') return faults.clear();
    if (step.kind === 'fault') {
      const key = `${step.node}.${step.resource}.${step.action}`;
      const before = this.#lines().length;
      faults.set(key, step);
      if (step.action !== 'monitor') return;
      // A resource that is not monitored there never meets the fault, which must not strike in a later step.
      await this.#within(8000, () => this.#lines().length > before);
      if (step.repeat === 'once') faults.delete(key);
    } else if (step.kind === 'start-service') await this.#join(step.node);
    else if (step.kind === 'stop-service') {
      this.#services.get(step.node)!.requestStop();
      if (!(await this.#within(boundMs, () => !this.#isMember(step.node))))
        this.#trouble.push('the service did not stop');
    } else {
      this.#cutPower(step.node);
      await this.#until('fencing', () => !this.#withoutPower.has(step.node));
    }
  }

  #cutPower(name: NodeName): void {
    const { running, files, runDir } = this.#machines[name];
    this.#withoutPower.add(name);
    this.#services.get(name)!.end();
    running.clear();
    rmSync(runDir, { recursive: true, force: true });
    // The real machine keeps its boot ID, so the stored records get another one.
    for (const [file, bytes] of files)
      if (file.startsWith('records/'))
        files.set(file, Buffer.from(`${Buffer.from(bytes)}`.replace(/"bootId":"/, '$&before-')));
  }

  #isMember(name: NodeName): boolean {
    return this.#services.get(name)?.hasEnded === false;
  }

  async #join(...joining: NodeName[]): Promise<void> {
    for (const name of joining.filter((one) => !this.#isMember(one))) {
      this.#withoutPower.delete(name);
      mkdirSync(this.#machines[name].runDir, { recursive: true });
      const service = new Service(this.#machines[name]);
      this.#services.set(name, service);
      await this.#finish(service.start());
    }
    const isOnline = async (): Promise<boolean> =>
      (await this.#status(joining[0])).filter((line) => /^node \w+ online/.test(line)).length === 2;
    await this.#until('the join', isOnline);
  }

  #commit(configuration: Configuration): Promise<void> {
    const xml = configurationXml(configuration, this.#nodes);
    return this.#command(['cibadmin', '--replace', '-o', 'configuration', '--xml-text', xml]);
  }

  async #command(argv: readonly string[]): Promise<void> {
    const { code, error } = await this.#run(argv.map((word) => word.replaceAll('%', '')));
    if (code === 0) return;
    this.#note(error);
    this.#trouble.push(`${argv[0]} exited with ${code}`);
  }

  /** Commands run on node2 while it is a member, because most stories harm node1. */
  #run(
    [name = '', ...argv]: readonly string[],
    on: NodeName = this.#isMember('node2') ? 'node2' : 'node1',
  ): Promise<Run> {
    const { runDir } = this.#machines[on];
    const cluster = plannerCibSource('the cluster', true, async () => {
      const handle = endpoints.get(runDir)?.cib;
      if (handle === undefined) return failure('planner-gone');
      const [input, output] = [new PassThrough(), new PassThrough()];
      output.once('data', async (line) => {
        const answer = await handle(readCibQuestion(String(line))!, { name: 'root', isRoot: true });
        input.write(`${JSON.stringify(answer)}\n`);
      });
      return success({ input, output, close: () => undefined });
    });
    const environment = { PAIRBEAT_RUN_DIR: runDir };
    return this.#finish(
      run((terminal) => runCrmCommand(name, crmCommands[name]!, argv, { ...terminal, cluster }), { environment }),
    );
  }

  /** Waits until `crm_resource --wait` returns without a notable call meanwhile. */
  async #settle(): Promise<void> {
    const endMs = Date.now() + boundMs;
    while (Date.now() < endMs) {
      const before = this.#lines().length;
      await this.#pass(quietMs);
      if (this.#lines().length > before) continue;
      const { code } = await this.#run(['crm_resource', '--wait', '--timeout', '15s']);
      // Waiting longer would hide a stuck plan that only a timeout ends.
      if (code !== 0) break;
      if (this.#lines().length === before) return;
    }
    this.#trouble.push('waited in vain for the end of the step');
  }

  /** Lets time pass until the work is done. */
  async #finish<Value>(work: Promise<Value>): Promise<Value> {
    let isDone = false;
    void Promise.allSettled([work]).then(() => {
      isDone = true;
    });
    if (!(await this.#within(2 * boundMs, () => isDone, 10))) throw new Error(`A command hangs.\n${this.#log}`);
    return work;
  }

  async #until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    if (!(await this.#within(boundMs, holds))) this.#trouble.push(`waited in vain for ${what}`);
  }

  async #within(ms: number, holds: () => boolean | Promise<boolean>, pollMs = 200): Promise<boolean> {
    const endMs = Date.now() + ms;
    while (Date.now() < endMs) {
      await this.#pass(pollMs);
      if (await holds()) return true;
    }
    return false;
  }

  async #pass(ms: number): Promise<void> {
    await pass(ms);
    if (this.#faults.length > 0) throw this.#faults[0];
  }

  #note(line: string): void {
    this.#log += `${Date.now()} ${line}\n`;
  }

  #lines(): string[] {
    return notableLines(this.#shared.log);
  }

  async #status(on?: NodeName): Promise<string[]> {
    return statusLines((await this.#run(['crm_mon', '-1', '--failcounts', '--output-as=xml'], on)).out);
  }
}
