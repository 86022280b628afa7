/** What a resource is expected to do according to its configuration, and what it means when it does not. */
import type { Attributes, NvSet } from '../../cib/model.ts';
import { addScores } from '../../cib/values.ts';
import type { Failures, OperationSetting, Primitive, Remedy, ResourceOptions, Rung } from '../model.ts';
import { promoted, started } from '../model.ts';
import type { NodeDraft } from './nodes.ts';
import { readOperations, usualRemedy } from './operations.ts';
import type { Reading } from './reading.ts';

/** A primitive as far as its history must know it. */
export interface Subject {
  readonly id: string;
  readonly name: string;
  readonly agent: Pick<Primitive, 'class' | 'provider' | 'type'>;
  readonly options: ResourceOptions;
  readonly operations: readonly OperationSetting[];
  readonly params: readonly NvSet[];
  readonly removed: boolean;
  readonly isCloned: boolean;
  readonly isUnique: boolean;
}

/** What the configuration says about the resource whose history is read. */
export class Expectations {
  /** Nobody but the monitor knows whether it runs. */
  readonly isUnmanaged: boolean;
  readonly hasFencing: boolean;
  readonly #subject: Subject;
  readonly #reading: Reading;
  readonly #perNode: boolean;
  readonly #digests = new Map<string, string>();

  constructor(subject: Subject, reading: Reading) {
    this.isUnmanaged = subject.options.unmanaged !== undefined;
    this.hasFencing = reading.options.fencing;
    this.#subject = subject;
    this.#reading = reading;
    this.#perNode = subject.params.some(({ rule, idRef }) => rule !== undefined || idRef !== undefined);
  }

  /** What is to happen when that operation fails there. */
  remedyOf(operation: string, intervalMs: number, rung: Rung): Remedy {
    const setting = this.#settingOf(operation, intervalMs, rung);
    const said = setting?.writtenOnFail === undefined ? this.#remedyOfDemote(operation) : setting.onFail;
    const remedy = said ?? usualRemedy(operation, this.#reading.options.fencing);
    // Whatever does not stop inside a container stops with it, unless something else was asked for.
    const isContained = operation === 'stop' && this.#subject.options.meta.has('container');
    const isUsual = (remedy === 'block' || remedy === 'fence') && remedy !== setting?.writtenOnFail;
    return isContained && isUsual ? 'restart-container' : remedy;
  }

  /** A failed demote is dealt with as the monitor of the promoted role says. */
  #remedyOfDemote(operation: string): Remedy | undefined {
    const watch = this.#subject.operations.find(({ name, role }) => name === 'monitor' && role === promoted);
    return operation === 'demote' && watch?.onFail !== 'demote' ? watch?.onFail : undefined;
  }

  /** They are forgotten all together, once the last of them is old enough. */
  failuresOn(node: NodeDraft): Failures | undefined {
    const tallies = node.failures.get(this.#subject.isUnique ? this.#subject.id : this.#subject.name);
    if (tallies === undefined) return undefined;
    const count = tallies.reduce((sum, tally) => addScores(sum, tally.count), 0);
    const lastS = Math.max(0, ...tallies.map((tally) => tally.lastS));
    const lasts = tallies.some(({ operation, intervalMs }) => this.#settingOf(operation, intervalMs, started)?.lasting);
    const expired = (!lasts || this.#subject.isCloned) && count > 0 && this.overdueS(lastS) > 0;
    const failCount = expired ? 0 : count;
    return { failCount, shownCount: failCount, expired, ...(lastS > 0 ? { lastFailureS: lastS } : {}) };
  }

  /** For how long the failure-timeout of something that happened then has been over; negative while it is not. */
  overdueS(atS: number): number {
    const { failureTimeoutMs } = this.#subject.options;
    return failureTimeoutMs > 0 && atS > 0 ? this.#reading.environment.nowS - atS - failureTimeoutMs / 1000 : -1;
  }

  #settingOf(operation: string, intervalMs: number, rung: Rung): OperationSetting | undefined {
    const same = this.#subject.operations.filter((each) => each.name === operation && each.intervalMs === intervalMs);
    const written = same.find(({ role }) => role === undefined || role === rung) ?? same[0];
    if (written !== undefined || this.#reading.cib.configuration.operationDefaults.length === 0) return written;
    // Defaults of operations hold for those that nobody configured too.
    const unwritten = { name: operation, interval: `${intervalMs}ms`, attributes: {}, meta: [], params: [] };
    return readOperations([unwritten], this.#reading)[0];
  }

  /**
   * Whether it was done with the present parameters. In a report passwords are masked; then only what is no secret
   * could tell, and nobody has changed that.
   */
  isCurrent(recorded: Attributes, node: NodeDraft, intervalMs: number, operation: string): boolean {
    if (recorded['op-digest'] === this.digestOf(node, intervalMs, operation)) return true;
    const isMasked = this.#subject.params.some(({ pairs }) => pairs.some(({ value }) => value === '****'));
    return isMasked && recorded['op-secure-digest'] !== undefined;
  }

  /** The digest that an operation with the present parameters would leave; of a recurring one its timeout is a part. */
  digestOf(node: Pick<NodeDraft, 'name' | 'attributes'>, intervalMs: number, operation: string, only?: string): string {
    const timeoutMs =
      intervalMs === 0
        ? undefined
        : (this.#subject.operations.find((each) => each.name === operation && each.intervalMs === intervalMs)
            ?.timeoutMs ?? 20_000);
    const key = `${this.#perNode ? node.name : ''} ${timeoutMs ?? ''} ${only ?? ''}`;
    const known = this.#digests.get(key);
    if (known !== undefined) return known;
    const values = this.#reading.pairs(this.#subject.params, { attributes: node.attributes });
    if (timeoutMs !== undefined) values.set('CRM_meta_timeout', String(timeoutMs));
    const wanted = only?.split(/\s+/);
    const names = [...values.keys()].filter((name) => wanted === undefined || wanted.includes(name)).sort();
    const text = names.map((name) => ` ${name}="${escaped(values.get(name)!)}"`).join('');
    const digest = this.#reading.digests.get(text) ?? this.#reading.environment.md5(` <parameters${text}/>\n`);
    this.#reading.digests.set(text, digest);
    this.#digests.set(key, digest);
    return digest;
  }
}

const entities: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
const escaped = (text: string): string => text.replace(/[&<>"]/g, (character) => entities[character]!);
