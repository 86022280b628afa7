/**
 * Two hosts for the tasks of kept paths, with real files. Both have the same paths, so each step runs while its host's
 * folder is moved to the common place. Steps on the peer pass through the packing of the relay.
 */
import * as fs from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { type AddRequest, addFiles } from '../../../../../src/admin/procedures/files/add.ts';
import { syncHere } from '../../../../../src/admin/procedures/files/sync.ts';
import {
  type NodeContext,
  performNodeStep,
  stepsThrough,
} from '../../../../../src/admin/procedures/runner/node-steps.ts';
import { pack, packResult, unpack } from '../../../../../src/admin/procedures/runner/packing.ts';
import type { RunningPair } from '../../../../../src/admin/procedures/runner/running-pair.ts';
import { failure, type Problem, success } from '../../../../../src/core/base/result.ts';
import { TaskRuns } from '../../../../support/task-runs.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';

export type Node = 'node1' | 'node2';

export class TwoHosts {
  readonly top: string = fs.realpathSync(temporaryDirectory());
  /** The folder below which both hosts see their own files. */
  readonly root: string = join(this.top, 'mounted');
  readonly site: string = join(this.root, 'site');
  active: Node = 'node1';
  /** The number of messages that the peer still answers. */
  answersLeft: number = Number.POSITIVE_INFINITY;
  #queue: Promise<unknown> = Promise.resolve();

  readonly pair: RunningPair = {
    nodes: ['node1', 'node2'],
    directories: this.context('node1'),
    on: (node, table) =>
      stepsThrough(async (step, input) => {
        const perform = (given: object): ReturnType<typeof performNodeStep> =>
          this.as(node as Node, () => performNodeStep(table, this.context(node as Node), step, given));
        if (node === 'node1') return perform(input);
        if (this.answersLeft-- <= 0) return failure('procedure-node-unavailable', { node, state: 'offline' });
        const packed = pack(input, 'procedure-too-large');
        return packed.ok ? unpack(packResult(await perform(unpack(packed.value)!), 'procedure-too-large'))! : packed;
      }),
    status: async () => {
      const nodes = this.pair.nodes.map((name) => ({ name, online: true }));
      return success({ cluster: { nodes, resources: [{ id: 'shop', servingOn: [this.active] }] } } as never);
    },
    readCib: async () => failure('unused'),
    changeCib: async () => failure('unused'),
    pause: async () => {},
  };
  readonly runs: TaskRuns = new TaskRuns(this.pair);

  constructor() {
    for (const node of ['node1', 'node2'] as const)
      for (const folder of ['files', 'ha.d', 'state', 'run/heartbeat'])
        fs.mkdirSync(join(this.top, node, folder), { recursive: true });
  }

  context(node: Node): NodeContext {
    const under = (name: string): string => join(this.top, node, name);
    return {
      node,
      haDir: under('ha.d'),
      stateDir: under('state'),
      runDir: under('run/heartbeat'),
      logDir: under('log'),
    };
  }

  as<Value>(node: Node, work: () => Value | Promise<Value>): Promise<Value> {
    const done = this.#queue.then(async () => {
      fs.renameSync(this.path(node, ''), this.root);
      try {
        return await work();
      } finally {
        fs.renameSync(this.root, this.path(node, ''));
      }
    });
    this.#queue = done.catch(() => {});
    return done;
  }

  /** The place of a host's file between steps. */
  path(node: Node, name: string): string {
    return join(this.top, node, 'files', name);
  }

  write(node: Node, files: Readonly<Record<string, string | Buffer>>): void {
    for (const [name, content] of Object.entries(files)) {
      fs.mkdirSync(dirname(this.path(node, name)), { recursive: true });
      fs.writeFileSync(this.path(node, name), content);
    }
  }

  /** Returns the text of each file, and the target of each link. */
  read(node: Node, folder = ''): Record<string, string> {
    const found = fs.readdirSync(this.path(node, folder), { withFileTypes: true }).flatMap((entry) => {
      const name = join(folder, entry.name);
      if (entry.isDirectory()) return Object.entries(this.read(node, name));
      const path = this.path(node, name);
      return [
        [
          name,
          entry.isFile()
            ? fs.readFileSync(path, 'latin1')
            : entry.isSymbolicLink()
              ? `-> ${fs.readlinkSync(path)}`
              : 'special',
        ],
      ];
    });
    return Object.fromEntries(found);
  }

  request(changes: Partial<AddRequest> = {}): AddRequest {
    return { paths: [this.site], check: [], reload: [], ...changes };
  }

  /** Returns the outcome, or the code of the problem. */
  async add(changes: Partial<AddRequest> = {}): Promise<string> {
    const result = await this.runs.run(addFiles, this.request(changes));
    await delay(30);
    return result.ok ? result.value.outcome : result.problem.code;
  }

  /** Runs the copying in the background once. */
  async problemsOfSync(): Promise<Problem[]> {
    const result = await syncHere(this.pair, { choices: [], quietMs: 30, cause: { kind: 'background' } });
    // The kernel's clock for files is coarse, and the next edit needs a later time.
    await delay(30);
    return (result.ok ? result.value : [result]).map(({ problem }) => problem);
  }

  /** Does the same, and returns each problem as a few words. */
  async sync(): Promise<string[]> {
    return (await this.problemsOfSync()).map(({ code, fields }) =>
      [code.replace('kept-files-', ''), fields['doubt'] ?? fields['reason'], fields['node'], fields['peerDoubt']]
        .filter((word) => word !== undefined)
        .join(' '),
    );
  }
}
