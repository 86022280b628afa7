/**
 * Commits the permanent attributes that scripts have handed to the daemon: all that are owed at a time in one commit, one commit after
 * the other. What is so already costs none, and what cannot be committed now is tried again.
 */
import type { Problem, Result } from '../core/base/result.ts';
import type { Cib } from '../core/cib/model.ts';
import { type MutableElement, toMutableTree } from '../core/cib/mutable-tree.ts';
import { nodeIdOf, type PairLocation, pairsIn, setPair } from '../core/cib/nvpairs.ts';
import { activeVersion, type Candidate, type Committed, type StoreState } from '../core/cib/store/state.ts';
import { writeXml } from '../core/cib/xml/write.ts';
import { cibToTree, parseCib } from '../core/cib/xml.ts';
import type { OwedAttribute } from '../ports/planner.ts';
import { committedText, readDocument } from './configuration-file.ts';
import { withNodes } from './named-nodes.ts';

export interface ClerkParts {
  /** `undefined` until the store has been opened. */
  readonly state: () => Pick<StoreState, 'current' | 'unwritten'> | undefined;
  readonly commit: (candidate: Candidate) => Promise<Result<Committed>>;
  readonly nodes: readonly string[];
  /** Wall clock, for people. */
  readonly now: () => string;
  /** These are in force, or never will be. */
  readonly settled: (ids: readonly number[]) => void;
  readonly problem: (problem: Problem) => void;
  readonly againAfterMs?: number;
}

const usualAgainAfterMs = 1000;
/** Somebody else may commit at the same time. */
const roundsMax = 20;

export class AttributeClerk {
  readonly #parts: ClerkParts;
  #owed: readonly OwedAttribute[] = [];
  /** The daemon may not have heard of it when it sent its last list. */
  readonly #settled = new Set<number>();
  #work: Promise<void> | undefined;
  #again: NodeJS.Timeout | undefined;
  #reported = '';

  constructor(parts: ClerkParts) {
    this.#parts = parts;
  }

  /** All that is owed now. */
  take(owed: readonly OwedAttribute[]): void {
    this.#owed = owed;
    for (const id of this.#settled) if (!owed.some((each) => each.id === id)) this.#settled.delete(id);
    this.#begin();
  }

  /** What was owed is in force, or has to wait: whoever reads then reads what scripts have been told. */
  async done(): Promise<void> {
    await this.#work;
  }

  #begin(): void {
    if (this.#work !== undefined) return;
    clearTimeout(this.#again);
    // Not before this is known to be at work.
    const run = Promise.resolve().then(() => this.#run());
    this.#work = run.then((isDone) => {
      this.#work = undefined;
      if (isDone) this.#reported = '';
      else this.#again = setTimeout(() => this.#begin(), this.#parts.againAfterMs ?? usualAgainAfterMs).unref();
    });
  }

  async #run(): Promise<boolean> {
    for (let round = 0; round < roundsMax; round += 1) {
      const open = this.#owed.filter(({ id }) => !this.#settled.has(id));
      if (open.length === 0) return true;
      if (!(await this.#commit(open))) return false;
    }
    return false;
  }

  /** False: this has to wait. */
  async #commit(owed: readonly OwedAttribute[]): Promise<boolean> {
    const { state, commit, nodes, now } = this.#parts;
    const stored = state();
    const current = stored && activeVersion(stored);
    const parsed = current === undefined ? undefined : parseCib(new TextDecoder().decode(current.document));
    if (current === undefined || parsed?.ok !== true) return false;
    const cib = withNodes(parsed.value.cib, nodes);
    const root = toMutableTree(cibToTree(cib));
    const isChanged = owed.map((each) => change(root, cib, each)).includes(true);
    if (!isChanged) return this.#settle(owed);
    const read = readDocument(writeXml(root));
    if (!read.ok) return this.#refuse(owed, read.problem);
    const committed = await commit({
      document: committedText(read.value),
      parent: current.entry.digest,
      who: 'root',
      when: now(),
      tool: 'crm_attribute',
    });
    if (committed.ok) return this.#settle(owed);
    const { code } = committed.problem;
    if (code === 'configuration-stale') return true;
    // Scripts wait, and only an administrator can mend it. Not at the first try: they have to see that it was taken.
    if (code === 'configuration-weak-key' && code === this.#reported) return this.#settle(owed);
    if (code !== this.#reported) this.#parts.problem(committed.problem);
    this.#reported = code;
    return false;
  }

  #settle(owed: readonly OwedAttribute[]): true {
    const ids = owed.map(({ id }) => id);
    for (const id of ids) this.#settled.add(id);
    this.#parts.settled(ids);
    return true;
  }

  /** One that makes no valid configuration does not keep the others from it. */
  async #refuse(owed: readonly OwedAttribute[], problem: Problem): Promise<boolean> {
    if (owed.length === 1) {
      this.#parts.problem(problem);
      return this.#settle(owed);
    }
    for (const each of owed) if (!(await this.#commit([each]))) return false;
    return true;
  }
}

/** Whether there was anything to change. A node that is not configured any more has no attributes. */
function change(root: MutableElement, cib: Cib, { node, set, name, value }: OwedAttribute): boolean {
  const nodeId = node === undefined ? undefined : nodeIdOf(cib, node);
  if (node !== undefined && nodeId === undefined) return false;
  const place: PairLocation = nodeId === undefined ? { scope: 'crm_config', set } : { scope: 'nodes', nodeId, set };
  const known = pairsIn(root, place).find(({ pair }) => pair.attributes['name'] === name);
  if (known?.pair.attributes['value'] === value) return false;
  setPair(root, place, name, value);
  return true;
}
