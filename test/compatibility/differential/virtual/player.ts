/**
 * Plays a story on the virtual pair of pair.ts, step by step as `../player.ts` does on whole hosts.
 */
import type { Run } from '../../../unit/cli/run-command.ts';
import { pairbeatConf, pairbeatDirectives } from '../cluster.ts';
import { notableLines, type Observation, type StepObservation, statusLines } from '../observation.ts';
import { boundMs, quietMs } from '../player.ts';
import { type Configuration, configurationXml, describeStep, type NodeName, type Step, type Story } from '../story.ts';
import { pacemakerCommand } from './commands.ts';
import { nodeNames, type VirtualPair, withVirtualPair } from './pair.ts';

export interface Played {
  readonly observation: Observation;
  /** The logs of both daemons, with the steps in between. */
  readonly log: string;
}

/** The first coordinator is node1 with an even `pace`, and otherwise node2. Throws if the pair does not come up, or if a daemon finds an invariant broken. */
export function playVirtually(story: Story, pace = 0): Promise<Played> {
  const texts = { timing: pairbeatDirectives.join('\n'), haresources: '', pairbeatConf, autoFailback: 'legacy' };
  return withVirtualPair(
    texts,
    (pair) => new VirtualPlayer(pair).play(story, pace % 2 === 1 ? 'node2' : 'node1'),
    pace,
  );
}

class VirtualPlayer {
  readonly #pair: VirtualPair;
  #nodes = '';
  #trouble: string[] = [];

  constructor(pair: VirtualPair) {
    this.#pair = pair;
  }

  async play(story: Story, coordinator: NodeName): Promise<Played> {
    await this.#join(...nodeNames);
    this.#nodes = (await this.#run(['cibadmin', '-Q', '-o', 'nodes'])).out;
    await this.#commit({ resources: [] });
    // node2 has made the first commit, and so coordinates until it leaves.
    if (coordinator === 'node1')
      for (const kind of ['stop-service', 'start-service'] as const) await this.#perform({ kind, node: 'node2' });
    await this.#settle();
    if (this.#pair.services.get(coordinator)!.coordinator() !== coordinator)
      this.#trouble.push(`${coordinator} does not coordinate`);
    if (this.#trouble.length > 0)
      throw new Error(`The pair did not come up: ${this.#trouble.join('; ')}\n${this.#pair.log}`);
    const steps: StepObservation[] = [];
    for (const step of story.steps) {
      const linesBefore = this.#lines().length;
      this.#pair.fenced.clear();
      this.#trouble = [];
      this.#pair.note(`step ${steps.length + 1}: ${describeStep(step)}`);
      await this.#perform(step);
      const isOnlyPrepared = step.kind === 'repair' || (step.kind === 'fault' && step.action !== 'monitor');
      if (!isOnlyPrepared) await this.#settle();
      const log = this.#lines().slice(linesBefore);
      steps.push({ step: describeStep(step), log, fenced: [...this.#pair.fenced], trouble: this.#trouble });
    }
    return { observation: { steps, status: await this.#status() }, log: this.#pair.log };
  }

  async #perform(step: Step): Promise<void> {
    const { faults } = this.#pair.shared;
    if (step.kind === 'commit') return this.#commit(step.configuration);
    if (step.kind === 'command') return this.#command(step.argv);
    if (step.kind === 'repair') return faults.clear();
    if (step.kind === 'fault') {
      const key = `${step.node}.${step.resource}.${step.action}`;
      const before = this.#lines().length;
      faults.set(key, step);
      if (step.action !== 'monitor') return;
      // A resource that is not monitored there never meets the fault, which must not strike in a later step.
      await this.#pair.within(8000, () => this.#lines().length > before);
      if (step.repeat === 'once') faults.delete(key);
    } else if (step.kind === 'start-service') await this.#join(step.node);
    else if (step.kind === 'stop-service') {
      if (!(await this.#pair.stop(step.node))) this.#trouble.push('the service did not stop');
    } else {
      this.#pair.cutPower(step.node);
      await this.#until('fencing', () => !this.#pair.withoutPower.has(step.node));
    }
  }

  async #join(...joining: NodeName[]): Promise<void> {
    await this.#pair.start(...joining);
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
    this.#pair.note(error);
    this.#trouble.push(`${argv[0]} exited with ${code}`);
  }

  /** Commands run on node2 while it is a member, because most stories harm node1. */
  #run(
    [name = '', ...argv]: readonly string[],
    on: NodeName = this.#pair.isUp('node2') ? 'node2' : 'node1',
  ): Promise<Run> {
    return pacemakerCommand(this.#pair, on, name, ...argv);
  }

  /** Waits until `crm_resource --wait` returns without a notable call meanwhile. */
  async #settle(): Promise<void> {
    const endMs = Date.now() + boundMs;
    while (Date.now() < endMs) {
      const before = this.#lines().length;
      await this.#pair.pass(quietMs);
      if (this.#lines().length > before) continue;
      const { code } = await this.#run(['crm_resource', '--wait', '--timeout', '15s']);
      // Waiting longer would hide a stuck plan that only a timeout ends.
      if (code !== 0) break;
      if (this.#lines().length === before) return;
    }
    this.#trouble.push('waited in vain for the end of the step');
  }

  async #until(what: string, holds: () => boolean | Promise<boolean>): Promise<void> {
    if (!(await this.#pair.within(boundMs, holds))) this.#trouble.push(`waited in vain for ${what}`);
  }

  #lines(): string[] {
    return notableLines(this.#pair.shared.log);
  }

  async #status(on?: NodeName): Promise<string[]> {
    return statusLines((await this.#run(['crm_mon', '-1', '--failcounts', '--output-as=xml'], on)).out);
  }
}
