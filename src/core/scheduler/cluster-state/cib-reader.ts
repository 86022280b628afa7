/**
 * The shared context for reading one CIB, used by the scheduler and by the code that prepares a configuration for the
 * daemon. `CibReader` evaluates sets of name-value pairs with their rules, holds the cluster options, and collects
 * warnings and the next time at which a rule changes. `OptionReader` looks up typed options with their defaults. The
 * file also has small helpers that all readers of the cluster state share.
 */
import type { Cib, NvSet, Rule } from '../../cib/model.ts';
import { canonicalValue, namesOf, type OptionScope, optionNamed } from '../../cib/options.ts';
import { parseBoolean, parseDurationMs, parseInteger, parseScore } from '../../cib/values.ts';
import type { ClusterOptions, Environment, Reason, Warning } from '../model.ts';
import { addPairs, References } from './attribute-sets.ts';
import type { RuleContext } from './rules.ts';

export class CibReader {
  readonly cib: Cib;
  readonly environment: Environment;
  /** Finds the target of an `id-ref` anywhere in the configuration. */
  readonly references: References;
  readonly warnings: Warning[] = [];
  /** Caches parameter digests by their input, because many resources have the same parameters. */
  readonly digests = new Map<string, string>();
  recheckAtS: number | undefined;
  /** The context for rules that refer to no node, resource or operation. */
  readonly context: RuleContext;
  /** Reads any cluster option by name. `options` has the parsed values that the scheduler uses. */
  readonly clusterOptionReader: OptionReader;
  readonly options: ClusterOptions;

  constructor(cib: Cib, environment: Environment) {
    this.cib = cib;
    this.environment = environment;
    this.references = new References(cib);
    this.context = {
      nowS: environment.nowS,
      ...optional('utcOffsetS', environment.utcOffsetS),
      ruleById: { get: (id: string) => this.references.get<Rule>(id) },
      /**
       * A date rule calls this with each future time at which its result may change. The earliest is kept in
       * `recheckAtS`.
       */
      recheck: (atS) => this.recheck(atS),
    };
    const sets = cib.configuration.properties;
    // The set `cib-bootstrap-options` is read first, so that its values win.
    const first = sets.filter(({ id }) => id === 'cib-bootstrap-options');
    this.clusterOptionReader = new OptionReader('cluster', this.pairs(sets, {}, this.pairs(first)));
    this.options = clusterOptions(this.clusterOptionReader);
  }

  recheck(atS: number): void {
    if (atS > this.environment.nowS && atS < (this.recheckAtS ?? Number.POSITIVE_INFINITY)) this.recheckAtS = atS;
  }

  /**
   * Returns how long to wait for the time `atS` of a date rule. Timers do not follow a clock that is set, so the wait
   * ends after `cluster-recheck-interval` at the latest, or after a day if that is 0.
   */
  waitMsUntil(atS: number): number {
    const dayMs = 86_400_000;
    const intervalMs = Math.min(this.clusterOptionReader.durationMs('cluster-recheck-interval') || dayMs, dayMs);
    return Math.max(1000, Math.min((atS - this.environment.nowS) * 1000, intervalMs));
  }

  /**
   * Evaluates `sets` into `values`. `about` gives the node, agent or operation that their rules may test. The first
   * value for a name wins, also across calls with the same map.
   */
  pairs(
    sets: readonly NvSet[],
    about: Partial<RuleContext> = {},
    values = new Map<string, string>(),
  ): Map<string, string> {
    if (sets.length > 0) addPairs(values, sets, this.references, { ...this.context, ...about });
    return values;
  }
}

/**
 * Reads the options of one scope, under current or former names. A missing or invalid value gives the option's default.
 */
export class OptionReader {
  readonly #scope: OptionScope;
  readonly #values: ReadonlyMap<string, string>;

  constructor(scope: OptionScope, values: ReadonlyMap<string, string>) {
    this.#scope = scope;
    this.#values = values;
  }

  /**
   * Returns the configured value, or undefined if there is none. A choice is returned in its current spelling, so
   * `Master` becomes `Promoted`.
   */
  raw(name: string): string | undefined {
    if (this.#values.size === 0) return undefined;
    const option = optionNamed(this.#scope, name);
    if (option === undefined) return this.#values.get(name);
    for (const known of namesOf(option)) {
      const value = this.#values.get(known);
      if (value !== undefined) return canonicalValue(option, value);
    }
    return undefined;
  }

  read<Value>(name: string, parse: (text: string | undefined) => Value | undefined): Value | undefined {
    return parse(this.raw(name)) ?? parse(optionNamed(this.#scope, name)?.default);
  }

  flag = (name: string): boolean => this.read(name, parseBoolean) ?? false;
  score = (name: string): number => this.read(name, parseScore) ?? 0;
  count = (name: string): number => this.read(name, parseInteger) ?? 0;
  durationMs = (name: string): number => this.read(name, parseDurationMs) ?? 0;

  choice<Choice extends string>(name: string): Choice {
    const option = optionNamed(this.#scope, name);
    const value = this.raw(name);
    return (value !== undefined && option?.values?.includes(value) ? value : option?.default) as Choice;
  }
}

function clusterOptions(reader: OptionReader): ClusterOptions {
  const { flag, durationMs } = reader;
  return {
    noQuorumPolicy: reader.choice('no-quorum-policy'),
    symmetric: flag('symmetric-cluster'),
    maintenance: flag('maintenance-mode'),
    startupProbes: flag('enable-startup-probes'),
    fencing: flag('stonith-enabled'),
    fencingAction: reader.choice('stonith-action'),
    startupFencing: flag('startup-fencing'),
    haveWatchdog: flag('have-watchdog'),
    stopAll: flag('stop-all-resources'),
    stopRemovedResources: flag('stop-orphan-resources'),
    cancelRemovedActions: flag('stop-orphan-actions'),
    placementStrategy: reader.choice('placement-strategy'),
    healthStrategy: reader.choice('node-health-strategy'),
    shutdownLock: flag('shutdown-lock'),
    shutdownLockLimitS: durationMs('shutdown-lock-limit') / 1000,
  };
}

/** Builds a `Reason`: the name of the rule that applies, the ID of what is responsible, and values for the text. */
export function reason(rule: string, by?: string, fields?: Reason['fields']): Reason {
  return { rule, ...(by === undefined ? {} : { by }), ...(fields === undefined ? {} : { fields }) };
}

/** Returns `{ [key]: value }`, or `{}` if the value is undefined, for spreading into an object with optional fields. */
export function optional<Key extends string, Value>(key: Key, value: Value | undefined): { [Name in Key]?: Value } {
  return (value === undefined ? {} : { [key]: value }) as { [Name in Key]?: Value };
}

/** A writable view of a type, used only while the cluster state is being built. */
export type Mutable<Type> = { -readonly [Key in keyof Type]: Type[Key] };
