/**
 * Commits the permanent attributes that scripts have handed to the daemon: all that are owed at a time in one commit, one commit after
 * the other. What is so already costs none, and what cannot be committed now is tried again.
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
  /** `undefined` until the store has been opened. */
  readonly state: () => Pick<StoreState, 'current' | 'unwritten'> | undefined;
  readonly commit: (candidate: Candidate) => Promise<Result<Committed>>;
  readonly nodes: readonly string[];
  /** Wall clock, for people. */
  readonly now: () => string;
  /** These are in force, or never will be. */
  readonly settled: (ids: readonly number[]) => void;
  readonly problem: (problem: Problem) => void;
  readonly retryAfterMs?: number;
}

const defaultRetryAfterMs = 1000;
/** Somebody else may commit at the same time. */
const roundsMax = 20;

export class AttributeWriter {
  readonly #options: AttributeWriterOptions;
  #pending: readonly PendingAttribute[] = [];
  /** The daemon may not have heard of it when it sent its last list. */
  readonly #settled = new Set<number>();
  #currentRun: Promise<void> | undefined;
  #retryTimer: NodeJS.Timeout | undefined;
  #lastReportedCode = '';

  constructor(options: AttributeWriterOptions) {
    this.#options = options;
  }

  /** All that is owed now. */
  setPending(pending: readonly PendingAttribute[]): void {
    this.#pending = pending;
    for (const id of this.#settled) if (!pending.some((attribute) => attribute.id === id)) this.#settled.delete(id);
    this.#startRun();
  }

  /** What was owed is in force, or has to wait: whoever reads then reads what scripts have been told. */
  async whenIdle(): Promise<void> {
    await this.#currentRun;
  }

  #startRun(): void {
    if (this.#currentRun !== undefined) return;
    clearTimeout(this.#retryTimer);
    // Not before this is known to be at work.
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

  async #run(): Promise<boolean> {
    for (let round = 0; round < roundsMax; round += 1) {
      const unsettled = this.#pending.filter(({ id }) => !this.#settled.has(id));
      if (unsettled.length === 0) return true;
      if (!(await this.#commit(unsettled))) return false;
    }
    return false;
  }

  /** False: this has to wait. */
  async #commit(pending: readonly PendingAttribute[]): Promise<boolean> {
    const { state, commit, nodes, now } = this.#options;
    const stored = state();
    const current = stored && activeVersion(stored);
    const parsed = current === undefined ? undefined : parseCib(new TextDecoder().decode(current.document));
    if (current === undefined || parsed?.ok !== true) return false;
    const cib = withNodes(parsed.value.cib, nodes);
    const root = toMutableTree(cibToTree(cib));
    const isChanged = pending.map((attribute) => applyAttribute(root, cib, attribute)).includes(true);
    if (!isChanged) return this.#settle(pending);
    const characters = checkCharacters(root);
    const read = characters.ok ? readDocument(writeXml(root)) : characters;
    if (!read.ok) return this.#commitSeparately(pending, read.problem);
    const committed = await commit({
      document: committedText(read.value),
      parent: current.entry.digest,
      who: 'root',
      when: now(),
      tool: 'crm_attribute',
    });
    if (committed.ok) return this.#settle(pending);
    const { code } = committed.problem;
    if (code === 'configuration-stale') return true;
    // Scripts wait, and only an administrator can mend it. Not at the first try: they have to see that it was taken.
    if (code === 'configuration-weak-key' && code === this.#lastReportedCode) return this.#settle(pending);
    if (code !== this.#lastReportedCode) this.#options.problem(committed.problem);
    this.#lastReportedCode = code;
    return false;
  }

  #settle(pending: readonly PendingAttribute[]): true {
    const ids = pending.map(({ id }) => id);
    for (const id of ids) this.#settled.add(id);
    this.#options.settled(ids);
    return true;
  }

  /** One that makes no valid configuration does not keep the others from it. */
  async #commitSeparately(pending: readonly PendingAttribute[], problem: Problem): Promise<boolean> {
    if (pending.length === 1) {
      this.#options.problem(problem);
      return this.#settle(pending);
    }
    for (const attribute of pending) if (!(await this.#commit([attribute]))) return false;
    return true;
  }
}

/** Whether there was anything to change. A node that is not configured any more has no attributes. */
function applyAttribute(root: MutableElement, cib: Cib, { node, set, name, value }: PendingAttribute): boolean {
  const nodeId = node === undefined ? undefined : nodeIdOf(cib, node);
  if (node !== undefined && nodeId === undefined) return false;
  const place: PairLocation = nodeId === undefined ? { scope: 'crm_config', set } : { scope: 'nodes', nodeId, set };
  const known = pairsIn(root, place).find(({ pair }) => pair.attributes['name'] === name);
  if (known?.pair.attributes['value'] === value) return false;
  setPair(root, place, name, value);
  return true;
}
