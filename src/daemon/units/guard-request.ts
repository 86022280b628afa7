/** The files through which the daemon gives a request to the program `unit-guard`, and reads its result. */
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import type { ResourceConfiguration } from '../../core/config/configuration.ts';

/** Each command that changes the setting increases `serial`. */
export interface GuardSetting {
  readonly serial: number;
  readonly isOn: boolean;
}

export const initialSetting: GuardSetting = { serial: 0, isOn: false };

/** The setting with the higher rank replaces the other. After opposite commands without contact, the guard is on. */
export const rankOf = ({ serial, isOn }: GuardSetting): number => 2 * serial + Number(isOn);

export const newerSetting = (one: GuardSetting, other: GuardSetting): GuardSetting =>
  rankOf(other) > rankOf(one) ? other : one;

/** A resource that may turn out to be a unit. */
export interface UnitResource {
  readonly marker: string;
  readonly resource: ResourceConfiguration;
  /** It is an instance of a clone, which may run on both nodes. */
  readonly isShared: boolean;
  /** The markers of the next resources that start only after this one. */
  readonly before: readonly string[];
}

export interface GuardRequest {
  readonly haDir: string;
  readonly stateDir: string;
  readonly runDir: string;
  readonly setting: GuardSetting;
  /** They are `unknown` until there is a CIB. Only the setting is stored then, because an empty list frees every unit. */
  readonly resources: readonly UnitResource[] | 'unknown';
  /** Whether a resource has the agent `ocf:pairbeat:PostgreSQL`. */
  readonly hasDatabase: boolean;
}

/** A unit that must run on one node only. Any of its markers lets it start. */
export interface ExclusiveUnit {
  readonly unit: string;
  readonly markers: readonly string[];
  /** Its enabled sockets and path units outside the cluster. Refused starts make them fail, so a start revives them. */
  readonly triggers: readonly string[];
}

export interface GuardResult {
  readonly setting: GuardSetting;
  readonly units: readonly ExclusiveUnit[];
  /**
   * The markers of subunits that are resources too. The start of the `first` resource creates the marker `next`, because
   * a client may trigger that unit at once. Its own stop removes the marker, so that no client can undo the stop.
   */
  readonly earlyStarts: readonly { readonly first: string; readonly next: string }[];
  /** Managed units that require another one, which the cluster does not start first. */
  readonly unordered: readonly { readonly unit: string; readonly required: string }[];
}

const settingSchema = {
  type: 'object',
  properties: { serial: { type: 'integer', minimum: 0 }, isOn: { type: 'boolean' } },
  required: ['serial', 'isOn'],
} as const;

export const parseGuardSetting: JsonParser<GuardSetting> = jsonParser(settingSchema);

export const parseGuardRequest: JsonParser<GuardRequest> = jsonParser({
  type: 'object',
  properties: { setting: settingSchema, resources: { anyOf: [{ type: 'array' }, { const: 'unknown' }] } },
  required: ['haDir', 'stateDir', 'runDir', 'setting', 'resources'],
});

export const parseGuardResult: JsonParser<GuardResult> = jsonParser({
  type: 'object',
  properties: {
    setting: settingSchema,
    units: { type: 'array' },
    earlyStarts: { type: 'array' },
    unordered: { type: 'array' },
  },
  required: ['setting', 'units', 'earlyStarts', 'unordered'],
});
