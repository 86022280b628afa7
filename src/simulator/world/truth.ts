/**
 * The simulator's ground truth: which resource really runs on which node, regardless of what the nodes report. The
 * checkers compare the nodes' decisions with it. A resource counts as running from the beginning of its start until its
 * stop has succeeded, which is the worst case for an agent.
 */
import { promotedSuffix } from '../../core/config/crm-configuration.ts';
import type { StartEvidence } from '../../core/node/evidence.ts';

/** The reason why a start lacked true evidence that the peer does not run the resource. */
export type Excuse =
  | 'unprotected start'
  | 'unenforced lease'
  | 'added without contact'
  | 'false confirmation'
  | 'suspended machine'
  | 'started by hand';

export interface Instance {
  readonly group: string;
  /** The position of the resource in its group when it was started. */
  readonly index: number;
  /** The resource as it is written in the configuration. This identifies it across changes of its group. */
  readonly written: string;
  readonly isAddress: boolean;
  readonly sinceUs: number;
  /**
   * The reason that allowed the start, such as `peerFenced`. It is `undefined` for a resource that a scenario placed
   * directly.
   */
  readonly evidence: StartEvidence['kind'] | undefined;
  /** Why it may also run on the peer. The excuse ends when the nodes agree on its owner. */
  excuse: Excuse | undefined;
}

export class Truth {
  /** For each node (0 or 1), its running resources by `written`. */
  readonly #running: readonly [Map<string, Instance>, Map<string, Instance>] = [new Map(), new Map()];
  /**
   * The latest instance of each resource, even if it has stopped. A restart on the same node inherits its excuse.
   */
  readonly #last: readonly [Map<string, Instance>, Map<string, Instance>] = [new Map(), new Map()];
  /** Called at once for every start and stop. */
  onStarted: (node: number, instance: Instance) => void = () => {};
  onStopped: (node: number, instance: Instance) => void = () => {};

  start(node: number, instance: Instance): void {
    const key = instance.written;
    if (this.#running[node]!.has(key)) return;
    this.#running[node]!.set(key, instance);
    this.#last[node]!.set(key, instance);
    this.onStarted(node, instance);
  }

  stop(node: number, written: string): void {
    const instance = this.#running[node]!.get(written);
    if (instance === undefined) return;
    this.#running[node]!.delete(written);
    this.onStopped(node, instance);
    // A clone instance that stops loses its Promoted role, which is modelled as a resource with a suffix in its name.
    for (const { written: role } of this.ofGroup(node, `${instance.group}${promotedSuffix}`)) this.stop(node, role);
  }

  /** Moves the instances of a renamed group to its new name. */
  rename(node: number, from: string, group: string): void {
    for (const instances of [this.#running[node]!, this.#last[node]!])
      for (const [key, instance] of instances) if (instance.group === from) instances.set(key, { ...instance, group });
  }

  last(node: number, written: string): Instance | undefined {
    return this.#last[node]!.get(written);
  }

  /** Stops everything on a node that has lost power. */
  clear(node: number): void {
    for (const instance of [...this.#running[node]!.values()]) this.stop(node, instance.written);
  }

  find(node: number, written: string): Instance | undefined {
    return this.#running[node]!.get(written);
  }

  all(node: number): IterableIterator<Instance> {
    return this.#running[node]!.values();
  }

  ofGroup(node: number, group: string): Instance[] {
    return [...this.#running[node]!.values()].filter((instance) => instance.group === group);
  }
}
