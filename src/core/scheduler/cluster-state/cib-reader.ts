/** What every part of reading a configuration needs, and how an option is found under whichever of its names. */
import type { Cib, NvSet, Rule } from '../../cib/model.ts';
import { canonicalValue, namesOf, type OptionScope, optionNamed } from '../../cib/options.ts';
import { parseBoolean, parseDurationMs, parseInteger, parseScore } from '../../cib/values.ts';
import type { ClusterOptions, Environment, Reason, Warning } from '../model.ts';
import { addPairs, References } from './attribute-sets.ts';
import type { RuleContext } from './rules.ts';

export class CibReader {
  readonly cib: Cib;
  readonly environment: Environment;
  readonly references: References;
  readonly warnings: Warning[] = [];
  /** By the text that was digested: many resources have the same parameters. */
  readonly digests = new Map<string, string>();
  recheckAtS: number | undefined;
  /** A rule without a node, a resource or an operation. */
  readonly context: RuleContext;
  /** The options of the cluster, as they were written and as they are understood. */
  readonly clusterOptionReader: OptionReader;
  readonly options: ClusterOptions;

  constructor(cib: Cib, environment: Environment) {
    this.cib = cib;
    this.environment = environment;
    this.references = new References(cib);
    this.context = {
      nowS: environment.nowS,
      ruleById: { get: (id: string) => this.references.get<Rule>(id) },
      recheck: (atS) => this.recheck(atS),
    };
    const sets = cib.configuration.properties;
    const first = sets.filter(({ id }) => id === 'cib-bootstrap-options');
    this.clusterOptionReader = new OptionReader('cluster', this.pairs(sets, {}, this.pairs(first)));
    this.options = clusterOptions(this.clusterOptionReader);
  }

  recheck(atS: number): void {
    if (atS > this.environment.nowS && atS < (this.recheckAtS ?? Number.POSITIVE_INFINITY)) this.recheckAtS = atS;
  }

  /** The first set that says something about a name wins, within one call and over calls with the same `values`. */
  pairs(
    sets: readonly NvSet[],
    about: Partial<RuleContext> = {},
    values = new Map<string, string>(),
  ): Map<string, string> {
    if (sets.length > 0) addPairs(values, sets, this.references, { ...this.context, ...about });
    return values;
  }
}

/** Options of one scope, with the defaults of the vocabulary where nothing or nonsense is said. */
export class OptionReader {
  readonly #scope: OptionScope;
  readonly #values: ReadonlyMap<string, string>;

  constructor(scope: OptionScope, values: ReadonlyMap<string, string>) {
    this.#scope = scope;
    this.#values = values;
  }

  /** What was written; undefined when nothing was. */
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

export function reason(rule: string, by?: string, fields?: Reason['fields']): Reason {
  return { rule, ...(by === undefined ? {} : { by }), ...(fields === undefined ? {} : { fields }) };
}

/** A field only where there is a value. */
export function optional<Key extends string, Value>(key: Key, value: Value | undefined): { [Name in Key]?: Value } {
  return (value === undefined ? {} : { [key]: value }) as { [Name in Key]?: Value };
}

/** Facts are put together piece by piece and read-only for everybody else. */
export type Mutable<Type> = { -readonly [Key in keyof Type]: Type[Key] };
