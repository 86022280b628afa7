/** A pair of lab hosts with a sample's files and scripts, on which one product goes through the sample's steps. */
import { writeFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { eventually, expectEqual, waitTimeoutMs } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import type { Lab } from '../../../src/demo/lab/lab.ts';
import type { NodeFacts, PairFacts } from './judge.ts';
import { networkFacts, scriptFacts } from './observe.ts';
import { callsOf, installRecorder, setResult, writeOn } from './recorder.ts';
import type { NodeName, Sample, Step, Subject, TrackerStep } from './sample.ts';
import { hostRoutes, nodeNames, statePath } from './sample.ts';

export interface Product {
  /** Starts both nodes. If the order matters, `first` has the addresses before its peer starts. */
  boot(first: NodeName): Promise<void>;
  start(node: NodeName): Promise<void>;
  stop(node: NodeName): Promise<void>;
  /** Waits until the running nodes have acted on what they know. */
  settled(): Promise<void>;
}

/** Polls less often than other lab tests do, because many labs run at the same time. */
export function waitFor<T>(sentence: string, read: () => Promise<T> | T, holds: (value: T) => boolean): Promise<T> {
  return eventually(sentence, read, holds, waitTimeoutMs, 1000);
}

export class Site {
  readonly #lab: Lab;
  readonly #sample: Sample;
  readonly #product: Product;
  readonly #untouched = new Map<Host, NodeFacts>();
  #stepNumber = 0;

  constructor(lab: Lab, sample: Sample, product: Product) {
    this.#lab = lab;
    this.#sample = sample;
    this.#product = product;
  }

  async install(): Promise<void> {
    const { files, scripts, trackers } = this.#sample;
    for (const host of this.#lab.hosts) {
      for (const [path, lines] of files) writeOn(host, path, lines.map(({ text }) => `${text}\n`).join(''));
      for (const { name } of scripts)
        installRecorder(
          host,
          name,
          trackers.some((tracker) => tracker.name === name && tracker.failsAtFirst),
        );
      for (const { kind, name } of trackers) if (kind === 'file') writeOn(host, statePath(name), '0\n');
      const input = hostRoutes.map((route) => `route add ${route}\n`).join('');
      expectEqual((await host.exec(['ip', '-batch', '-'], { input })).stderr, '', 'the host gets its own routes');
      this.#untouched.set(host, await networkFacts(host));
    }
  }

  async play(step: Step): Promise<void> {
    this.#stepNumber++;
    for (const host of this.#lab.hosts) {
      for (const { name, keyword } of this.#sample.scripts)
        if (keyword !== 'script') setResult(host, name, false, this.#stepNumber);
    }
    if ('tracker' in step) await this.#change(step);
    else await this.#product[step.action](step.node);
    if (step.action === 'boot') await this.#awaitFirstResults(nodeNames);
    if (step.action === 'start') await this.#awaitFirstResults([step.node]);
    await this.#product.settled();
  }

  /** Returns what differs from the untouched hosts. */
  async facts(): Promise<PairFacts> {
    return { node1: await this.#factsOf(this.#lab.host('node1')), node2: await this.#factsOf(this.#lab.host('node2')) };
  }

  async #factsOf(host: Host): Promise<NodeFacts> {
    const [before, now] = [this.#untouched.get(host), await networkFacts(host)];
    const changes = (Object.keys({ ...before, ...now }) as Subject[])
      .filter((subject) => !isDeepStrictEqual(before?.[subject], now[subject]))
      .map((subject) => [subject, now[subject] ?? { loss: "deleted the host's own" }]);
    return { ...Object.fromEntries(changes), ...scriptFacts(host, this.#sample.scripts, this.#stepNumber) };
  }

  async #awaitFirstResults(nodes: readonly NodeName[]): Promise<void> {
    const scripts = this.#sample.trackers.filter(({ kind }) => kind === 'script');
    const steps = nodes.flatMap((node) =>
      scripts.map((tracker): TrackerStep => ({ action: tracker.failsAtFirst ? 'fail' : 'pass', node, tracker })),
    );
    const started = this.#product.settled();
    await Promise.all([started, ...steps.map((step) => this.#change(step, started))]);
  }

  async #change({ action, node, tracker, runs }: TrackerStep, started?: Promise<void>): Promise<void> {
    const host = this.#lab.host(node);
    const { kind, name, settlingRuns } = tracker;
    if (kind === 'interface') return host.plug(name, action === 'pass');
    if (kind === 'file') return writeFileSync(host.path(statePath(name)), action === 'fail' ? '1\n' : '0\n');
    setResult(host, name, action === 'fail', this.#stepNumber, runs);
    await started;
    // A product may ignore a script. If only one does, the comparison shows it.
    if (callsOf(host, name).length === 0) return;
    await waitFor(
      `${name} keeps running on ${node}`,
      () => callsOf(host, name).filter(({ step }) => step === this.#stepNumber).length,
      (count) => count >= (runs ?? settlingRuns),
    );
  }
}
