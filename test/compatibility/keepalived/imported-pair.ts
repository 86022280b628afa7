/** Imports a sample with `pairbeat import keepalived`, and runs the result unchanged on the hosts of a lab. */
import { copyFileSync, existsSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { expectTrue } from '../../../src/demo/lab/expect.ts';
import type { Lab } from '../../../src/demo/lab/lab.ts';
import { Pair } from '../../../src/demo/lab/pair.ts';
import type { StatusReport } from '../../../src/protocol/status.ts';
import type { Remark } from './remarks.ts';
import { type NodeName, nodeNames, peerOf, type Sample } from './sample.ts';
import { type Product, waitFor } from './site.ts';

export type Import = { readonly remarks: readonly Remark[] } | { readonly refusal: string };

/** A check of an interface logs no runs, so the state must stay the same for longer than its interval. */
const steadyReadings = 3;

export class ImportedPair implements Product {
  readonly #pair: Pair;
  readonly #running = new Set<NodeName>();

  constructor(lab: Lab, binDirectory: string | undefined) {
    // The import replaces the files that have these timers.
    this.#pair = new Pair(lab, { keepaliveMs: 1000, deadtimeMs: 3000 }, binDirectory);
  }

  /** Imports on node1, copies the files to node2, and runs `pairbeat check` on both. */
  async import({ mainFiles }: Sample): Promise<Import> {
    const [node1, node2] = [this.#pair.lab.host('node1'), this.#pair.lab.host('node2')];
    const args = [...new Set(Object.values(mainFiles)), '--nodes', nodeNames.join(), '--replace', '--json'];
    const imported = await this.#pair.run(node1, 'pairbeat', 'import', 'keepalived', ...args);
    if (imported.code !== 0) {
      const code = /"code": ?"(keepalived-[\w-]+)"/.exec(imported.stdout + imported.stderr)?.[1];
      expectTrue(code !== undefined, 'the import succeeds, or refuses the file', imported);
      return { refusal: `by the import: ${/"what": ?"((?:[^"\\]|\\.)*)"/.exec(imported.stdout)?.[1] ?? code}` };
    }
    for (const name of ['ha.cf', 'haresources', 'pairbeat.conf', 'authkeys']) {
      const path = `/etc/ha.d/${name}`;
      copyFileSync(node1.path(existsSync(node1.path(`${path}.node2`)) ? `${path}.node2` : path), node2.path(path));
    }
    for (const host of [node1, node2]) {
      const checked = await this.#pair.run(host, 'pairbeat', 'check');
      if (checked.code === 0) continue;
      const error = /^.*\berror\b.*$/m.exec(checked.stdout + checked.stderr)?.[0];
      expectTrue(error !== undefined, 'pairbeat check succeeds, or names an error', checked);
      return { refusal: `by pairbeat check: ${error}` };
    }
    return JSON.parse(imported.stdout) as Import;
  }

  async boot(first: NodeName): Promise<void> {
    for (const node of [first, peerOf(first)]) await this.start(node);
  }

  async start(node: NodeName): Promise<void> {
    await this.#pair.start(this.#pair.lab.host(node));
    this.#running.add(node);
  }

  async stop(node: NodeName): Promise<void> {
    this.#running.delete(node);
    await this.#pair.stop(this.#pair.lab.host(node));
  }

  async settled(): Promise<void> {
    const read = (): Promise<string[][]> =>
      Promise.all(
        [...this.#running].map(async (node) => this.#statesIn(await this.#pair.status(this.#pair.lab.host(node)))),
      );
    let last: string[][] = [];
    let readings = 0;
    await waitFor('Pairbeat has the results of its checks, and no group is moving', read, (views) => {
      readings = isDeepStrictEqual(views, last) ? readings + 1 : 1;
      last = views;
      return (
        readings >= steadyReadings &&
        !views.flat().some((state) => /^(unknown|recovering|starting|stopping)$/.test(state))
      );
    });
  }

  /** Returns the states of the checks and groups on the running nodes. */
  #statesIn(report: StatusReport | undefined): string[] {
    return [...this.#running].flatMap((name) => {
      const node = report?.nodes.find((one) => one.name === name);
      if (report === undefined || node?.status !== 'active') return ['unknown'];
      return [
        ...Object.values(node.attributes ?? {}),
        ...report.groups.map(({ holdings }) => holdings[name] ?? 'unknown'),
      ];
    });
  }
}
