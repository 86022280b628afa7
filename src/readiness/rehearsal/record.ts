/** The files in the state directory that hold the setting of the rehearsal, its last result, and what was accepted. */
import { join } from 'node:path';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { replaceDurably } from '../../durable/files.ts';
import { readPlainFile } from '../../io/files/plain-file.ts';
import type { RehearsalStatus, RehearsedResource } from '../../protocol/rehearsal.ts';

export interface Records {
  /** Each change increases `serial`, and a host adopts the peer's newer setting. */
  readonly setting: { readonly serial: number; readonly isOn: boolean; readonly isDefault?: true };
  readonly result: {
    /** The starts of the last rehearsals by this host's clock, the latest first. */
    readonly startedMs: readonly number[];
    /** The resources that were running. Any other one needs a new rehearsal. */
    readonly covered: readonly string[];
    readonly resources: readonly RehearsedResource[];
    readonly passedMs: RehearsalStatus['passedMs'];
    /** A change of one of these paths outdates the result. */
    readonly watched: readonly string[];
    /** A command has changed a host, so that the findings block no move, and the next rehearsal is due. */
    readonly isOutdated?: true;
  };
  /** The state in which each item was accepted. */
  readonly accepted: Readonly<Record<string, string>>;
}

export const parseSetting: JsonParser<Records['setting']> = jsonParser({
  type: 'object',
  required: ['serial', 'isOn'],
  properties: { serial: { type: 'integer' }, isOn: { type: 'boolean' } },
});

const list = { type: 'array' } as const;
const parsers: { readonly [Name in keyof Records]: JsonParser<Records[Name]> } = {
  setting: parseSetting,
  result: jsonParser({
    type: 'object',
    required: ['startedMs', 'covered', 'resources', 'passedMs', 'watched'],
    properties: { startedMs: list, covered: list, resources: list, passedMs: { type: 'object' }, watched: list },
  }),
  accepted: jsonParser({ type: 'object', additionalProperties: { type: 'string' } }),
};

const initial: Records = {
  setting: { serial: 0, isOn: false },
  result: { startedMs: [], covered: [], resources: [], passedMs: {}, watched: [] },
  accepted: {},
};

/** `isDefault` marks the undo of a command that has turned the rehearsal on. */
export const isChosen = ({ serial, isDefault }: Records['setting']): boolean => serial > 0 && !isDefault;

const pathOf = (stateDir: string, name: keyof Records): string => join(stateDir, `rehearsal-${name}.json`);

/** A damaged record counts as none. The peer or the next rehearsal replaces it. */
export function readRehearsal<Name extends keyof Records>(stateDir: string, name: Name): Records[Name] {
  const record = parsers[name](readPlainFile(pathOf(stateDir, name), 4 << 20)?.toString() ?? '');
  return record.ok ? record.value : initial[name];
}

export const writeRehearsal = <Name extends keyof Records>(stateDir: string, name: Name, value: Records[Name]): void =>
  replaceDurably(pathOf(stateDir, name), JSON.stringify(value), 0o600);
