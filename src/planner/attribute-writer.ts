/**
 * Commits permanent attributes that resource agents have set, for example with `crm_attribute`. The daemon accepts such
 * a change at once and queues it, so that the agent need not wait. This class, in the planner (the process that stores
 * the CIB), writes all queued changes in one commit, and runs one commit at a time. A change that alters nothing costs
 * no commit, and a failed commit is retried.
 */

import type { Problem, Result } from '../core/base/result.ts';
import { checkCharacters } from '../core/cib/characters.ts';
import type { Cib } from '../core/cib/model.ts';
import { type MutableElement, toMutableTree } from '../core/cib/mutable-tree.ts';
import { nodeIdOf, type PairLocation, pairsIn, setPair } from '../core/cib/nvpairs.ts';
import { activeVersion, type Candidate, type Committed, type StoreState } from '../core/cib/store/state.ts';
import { writeXml } from '../core/cib/xml/write.ts';
import { cibToTree, parseCib } from '../core/cib/xml.ts';
import type { PendingAttribute } from '../ports/planner.ts';
import { withNodes } from './cib-nodes.ts';
import { committedText, readDocument } from './configuration-file.ts';

export interface AttributeWriterOptions {
  /** Returns the store's state, or undefined until the store has been opened. */
  readonly state: () => Pick<StoreState, 'current' | 'unwritten'> | undefined;
  readonly commit: (candidate: Candidate) => Promise<Result<Committed>>;
  readonly nodes: readonly string[];
  /** Returns the wall-clock time, for the configuration history. */
  readonly now: () => string;
  /** Reports the attributes that have been committed, or finally rejected. */
  readonly settled: (ids: readonly number[]) => void;
  readonly problem: (problem: Problem) => void;
  readonly retryAfterMs?: number;
}

const defaultRetryAfterMs = 1000;
/** The limit on consecutive commits. A commit is repeated if another one came first. */
const roundsMax = 20;

export class AttributeWriter {
  readonly #options: AttributeWriterOptions;
  #pending: readonly PendingAttribute[] = [];
  /** The IDs already reported as settled. A list from the daemon may still contain them. */
  readonly #settled = new Set<number>();
  #currentRun: Promise<void> | undefined;
  #retryTimer: NodeJS.Timeout | undefined;
  #lastReportedCode = '';

  constructor(options: AttributeWriterOptions) {
    this.#options = options;
  }

  /** Replaces the list of queued attributes, and starts committing them. */
  setPending(pending: readonly PendingAttribute[]): void {
    this.#pending = pending;
    for (const id of this.#settled) if (!pending.some((attribute) => attribute.id === id)) this.#settled.delete(id);
    this.#startRun();
  }

  /**
   * Resolves when the queued attributes are committed, or must wait for a retry. Readers wait for this to see the
   * agents' changes.
   */
  async whenIdle(): Promise<void> {
    await this.#currentRun;
  }

  #startRun(): void {
    if (this.#currentRun !== undefined) return;
    clearTimeout(this.#retryTimer);
    // The run is deferred, so that `#currentRun` is set before it begins.
    const run = Promise.resolve().then(() => this.#run());
    this.#currentRun = run.then((isDone) => {
      this.#currentRun = undefined;
      if (isDone) this.#lastReportedCode = '';
      else
        this.#retryTimer = setTimeout(
          () => this.#startRun(),
          this.#options.retryAfterMs ?? defaultRetryAfterMs,
        ).unref();
    });
  }

  /** Commits until the queue is empty. Returns false if attributes are left for a later retry. */
  async #run(): Promise<boolean> {
    for (let round = 0; round < roundsMax; round += 1) {
      const unsettled = this.#pending.filter(({ id }) => !this.#settled.has(id));
      if (unsettled.length === 0) return true;
      if (!(await this.#commit(unsettled))) return false;
    }
    return false;
  }

  /** Returns false if the attributes must wait for a retry. */
  async #commit(pending: readonly PendingAttribute[]): Promise<boolean> {
    const { state, commit, nodes, now } = this.#options;
    // The active version is the newest on disk (`current`), or a newer one from the peer that could not be written
    // (`unwritten`).
    const stored = state();
    const current = stored && activeVersion(stored);
    const parsed = current === undefined ? undefined : parseCib(new TextDecoder().decode(current.document));
    if (current === undefined || parsed?.ok !== true) return false;
    // The CIB may not list both nodes yet, and a node attribute needs the node's entry, so missing ones are added.
    const cib = withNodes(parsed.value.cib, nodes);
    const root = toMutableTree(cibToTree(cib));
    const isChanged = pending.map((attribute) => applyAttribute(root, cib, attribute)).includes(true);
    if (!isChanged) return this.#settle(pending);
    // An agent's value may contain characters that XML cannot hold. `readDocument` then validates the whole CIB.
    const characters = checkCharacters(root);
    const read = characters.ok ? readDocument(writeXml(root)) : characters;
    if (!read.ok) return this.#commitSeparately(pending, read.problem);
    const committed = await commit({
      document: committedText(read.value),
      // The store refuses the commit as stale if `parent` is no longer the active version.
      parent: current.entry.digest,
      who: 'root',
      when: now(),
      tool: 'crm_attribute',
    });
    if (committed.ok) return this.#settle(pending);
    const { code } = committed.problem;
    // Another commit came first. The next round applies the attributes to the new version.
    if (code === 'configuration-stale') return true;
    if (code === 'configuration-masked-secret') return this.#commitSeparately(pending, committed.problem);
    // The store refuses every commit while the peer is up and the key in authkeys is too weak to exchange a
    // configuration. Only an administrator can fix that, and until then agents would read queued values that are never
    // stored. So the first refusal is reported and retried, and the second drops the attributes.
    if (code === 'configuration-weak-key' && code === this.#lastReportedCode) return this.#settle(pending);
    if (code !== this.#lastReportedCode) this.#options.problem(committed.problem);
    this.#lastReportedCode = code;
    return false;
  }

  /** Reports the attributes as finished, committed or not, so that the daemon removes them from its queue. */
  #settle(pending: readonly PendingAttribute[]): true {
    const ids = pending.map(({ id }) => id);
    for (const id of ids) this.#settled.add(id);
    this.#options.settled(ids);
    return true;
  }

  /** Commits the attributes one by one, so that one that makes the CIB invalid does not hold up the others. */
  async #commitSeparately(pending: readonly PendingAttribute[], problem: Problem): Promise<boolean> {
    if (pending.length === 1) {
      this.#options.problem(problem);
      return this.#settle(pending);
    }
    for (const attribute of pending) if (!(await this.#commit([attribute]))) return false;
    return true;
  }
}

/**
 * Sets one attribute, and returns whether that changed anything. An attribute of a node that is no longer configured is
 * skipped. An attribute without `node` is a cluster option, and `set` is the ID of the attribute set, if the agent
 * named one.
 */
function applyAttribute(root: MutableElement, cib: Cib, { node, set, name, value }: PendingAttribute): boolean {
  const nodeId = node === undefined ? undefined : nodeIdOf(cib, node);
  if (node !== undefined && nodeId === undefined) return false;
  const place: PairLocation = nodeId === undefined ? { scope: 'crm_config', set } : { scope: 'nodes', nodeId, set };
  const known = pairsIn(root, place).find(({ pair }) => pair.attributes['name'] === name);
  if (known?.pair.attributes['value'] === value) return false;
  setPair(root, place, name, value);
  return true;
}
