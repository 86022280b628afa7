/**
 * Provides the configuration that is needed to interpret one primitive's history: the `on-fail` of each operation, the
 * expiry of failures (`failure-timeout`), and the digest of the current parameters. `history.ts` uses it while
 * replaying the recorded operations. Each operation records a digest of its parameters, so a different digest shows
 * that they have changed since.
 */
import type { Attributes, NvSet } from '../../cib/model.ts';
import { addScores } from '../../cib/values.ts';
import type { FailCount, OnFail, OperationSetting, Primitive, ResourceOptions, Role } from '../model.ts';
import { promoted, started } from '../model.ts';
import type { CibReader } from './cib-reader.ts';
import type { NodeDraft } from './nodes.ts';
import { defaultOnFail, readOperations } from './operations.ts';

/** The parts of a primitive's configuration that affect how its history is read. */
export interface PrimitiveConfiguration {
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

export class HistoryRules {
  /** An unmanaged resource may be stopped by an administrator, which is no failure. */
  readonly isUnmanaged: boolean;
  readonly hasFencing: boolean;
  readonly #primitive: PrimitiveConfiguration;
  readonly #cibReader: CibReader;
  /** Whether the parameters can differ between nodes, so that a digest must be cached for each node. */
  readonly #perNode: boolean;
  readonly #digests = new Map<string, string>();

  constructor(primitive: PrimitiveConfiguration, cibReader: CibReader) {
    this.isUnmanaged = primitive.options.unmanaged !== undefined;
    this.hasFencing = cibReader.options.fencing;
    this.#primitive = primitive;
    this.#cibReader = cibReader;
    this.#perNode = primitive.params.some(({ rule, idRef }) => rule !== undefined || idRef !== undefined);
  }

  /** Returns the reaction to a failure of this operation in this role. */
  onFailOf(operation: string, intervalMs: number, currentRole: Role): OnFail {
    const setting = this.#settingOf(operation, intervalMs, currentRole);
    // `writtenOnFail` is the configured text, and `setting.onFail` is that value corrected to one that is possible.
    const configured = setting?.writtenOnFail === undefined ? this.#onFailOfDemote(operation) : setting.onFail;
    const onFail = configured ?? defaultOnFail(operation, this.#cibReader.options.fencing);
    // By default, a resource that fails to stop inside a container is stopped by restarting the container.
    const isContained = operation === 'stop' && this.#primitive.options.meta.has('container');
    // `block` or `fence` counts as the default unless the administrator wrote that very value.
    const isDefault = (onFail === 'block' || onFail === 'fence') && onFail !== setting?.writtenOnFail;
    return isContained && isDefault ? 'restart-container' : onFail;
  }

  /**
   * A demote without an `on-fail` of its own uses that of the promoted role's monitor. `on-fail=demote` is not
   * inherited, because the demotion is what has failed.
   */
  #onFailOfDemote(operation: string): OnFail | undefined {
    const promotedMonitor = this.#primitive.operations.find(
      ({ name, role }) => name === 'monitor' && role === promoted,
    );
    return operation === 'demote' && promotedMonitor?.onFail !== 'demote' ? promotedMonitor?.onFail : undefined;
  }

  /**
   * Returns the fail count on `node`. All failures there expire together, when the last one is older than
   * `failure-timeout`.
   */
  failuresOn(node: NodeDraft): FailCount | undefined {
    // `id` includes the instance number and `name` does not. Anonymous instances share their counters.
    const counters = node.failures.get(this.#primitive.isUnique ? this.#primitive.id : this.#primitive.name);
    if (counters === undefined) return undefined;
    const count = counters.reduce((sum, counter) => addScores(sum, counter.count), 0);
    const lastS = Math.max(0, ...counters.map((counter) => counter.lastS));
    // An operation with `on-fail=block` keeps its failures for ever, except in a clone.
    const neverExpires = counters.some(
      ({ operation, intervalMs }) => this.#settingOf(operation, intervalMs, started)?.failuresNeverExpire,
    );
    const expired = (!neverExpires || this.#primitive.isCloned) && count > 0 && this.overdueS(lastS) > 0;
    const failCount = expired ? 0 : count;
    // `shownCount` is for the status commands. It differs later, if changed parameters reset `failCount`.
    return { failCount, shownCount: failCount, expired, ...(lastS > 0 ? { lastFailureS: lastS } : {}) };
  }

  /**
   * Returns how many seconds ago a failure at time `atS` expired. The result is negative if it has not expired, or
   * never does.
   */
  overdueS(atS: number): number {
    const { failureTimeoutMs } = this.#primitive.options;
    return failureTimeoutMs > 0 && atS > 0 ? this.#cibReader.environment.nowS - atS - failureTimeoutMs / 1000 : -1;
  }

  #settingOf(operation: string, intervalMs: number, currentRole: Role): OperationSetting | undefined {
    const candidates = this.#primitive.operations.filter(
      (setting) => setting.name === operation && setting.intervalMs === intervalMs,
    );
    const written = candidates.find(({ role }) => role === undefined || role === currentRole) ?? candidates[0];
    if (written !== undefined || this.#cibReader.cib.configuration.operationDefaults.length === 0) return written;
    // `op_defaults` also apply to operations that are not configured.
    const implicit = { name: operation, interval: `${intervalMs}ms`, attributes: {}, meta: [], params: [] };
    return readOperations([implicit], this.#cibReader, this.#primitive.agent)[0];
  }

  /**
   * Returns whether a recorded operation used the current parameters. In a CIB from a support report, passwords are
   * masked, so the digest cannot match. The parameters then count as unchanged if the record has a secure digest.
   */
  isCurrent(recorded: Attributes, node: NodeDraft, intervalMs: number, operation: string): boolean {
    if (recorded['op-digest'] === this.digestOf(node, intervalMs, operation)) return true;
    const isMasked = this.#primitive.params.some(({ pairs }) => pairs.some(({ value }) => value === '****'));
    return isMasked && recorded['op-secure-digest'] !== undefined;
  }

  /**
   * Returns the digest that an operation with the current parameters would record. For a recurring operation, it
   * includes the timeout, by default Pacemaker's 20 s. `onlyNames` limits it to a space-separated list of parameters.
   */
  digestOf(
    node: Pick<NodeDraft, 'name' | 'attributes'>,
    intervalMs: number,
    operation: string,
    onlyNames?: string,
  ): string {
    const timeoutMs =
      intervalMs === 0
        ? undefined
        : (this.#primitive.operations.find((setting) => setting.name === operation && setting.intervalMs === intervalMs)
            ?.timeoutMs ?? 20_000);
    const key = `${this.#perNode ? node.name : ''} ${timeoutMs ?? ''} ${onlyNames ?? ''}`;
    const known = this.#digests.get(key);
    if (known !== undefined) return known;
    const values = this.#cibReader.pairs(this.#primitive.params, { attributes: node.attributes });
    if (timeoutMs !== undefined) values.set('CRM_meta_timeout', String(timeoutMs));
    const wanted = onlyNames?.split(/\s+/);
    const names = [...values.keys()].filter((name) => wanted === undefined || wanted.includes(name)).sort();
    const text = names.map((name) => ` ${name}="${escaped(values.get(name)!)}"`).join('');
    // This is the exact text that Pacemaker hashes, so that its recorded digests match.
    const digest = this.#cibReader.digests.get(text) ?? this.#cibReader.environment.md5(` <parameters${text}/>\n`);
    this.#cibReader.digests.set(text, digest);
    this.#digests.set(key, digest);
    return digest;
  }

  parametersOn(node: Pick<NodeDraft, 'attributes'> | undefined): ReadonlyMap<string, string> {
    return this.#cibReader.pairs(this.#primitive.params, { attributes: node?.attributes ?? new Map() });
  }
}

const entities: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
const escaped = (text: string): string => text.replace(/[&<>"]/g, (character) => entities[character]!);
