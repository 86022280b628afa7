/** The files in which a host records its kept paths, their agreements, a copy that is under way, and present trouble. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import type { Agreement } from '../../core/kept-files/direction.ts';
import type { Change, Entry } from '../../core/kept-files/entries.ts';
import { otherWriter } from '../files/path-writers.ts';
import { Obstacle } from './walk.ts';

export interface Folders {
  readonly haDir: string;
  readonly stateDir: string;
  readonly runDir: string;
}

/** The paths of one `pairbeat add files`. Its single files, such as a key and its certificate, are copied together. */
export interface PathSet {
  readonly paths: readonly string[];
  /** The program and the arguments of the administrator's test, or nothing. */
  readonly check: readonly string[];
  readonly reload: readonly string[];
  /** The users, and the groups after a `%`, who may write a configuration that root loads. */
  readonly trustedWriters?: readonly string[];
  /** The test runs outside the sandbox. */
  readonly checksOnHost?: boolean;
}

/** The files that a copy or a revert has replaced on this host. */
export interface Version {
  readonly name: string;
  readonly paths: readonly string[];
}

export interface Failure {
  readonly unit: string;
  readonly cause: string;
}

/** This host has taken back a copy of the peer's files, which had this digest. */
export type Refusal = Failure & { readonly digest: string };

/** The keys are paths. */
export type Agreements = Readonly<
  Record<string, (Agreement & { readonly stamp: string; readonly refused?: Refusal }) | undefined>
>;

/** A copy whose effect on the services is not known yet. */
export interface Trial {
  readonly version: string;
  readonly paths: readonly {
    readonly path: string;
    /** The installed entries, and the digest of the peer's. They differ if the copy has merged them with this host's. */
    readonly entries: readonly Entry[];
    readonly sends: string;
    /** The agreement from before the copy. */
    readonly former: Agreements[string];
  }[];
  /** The keys of the resources that worked before. */
  readonly services: readonly string[];
  /** Those for which an error counts even if their request tolerates it, because they had none before. */
  readonly strict?: readonly string[];
  /** Their fail counts, which tell a stop after a failure from a planned one. */
  readonly before?: readonly { readonly key: string; readonly unit: string; readonly failCount: number }[];
}

export interface KeptState {
  readonly agreed: Agreements;
  readonly proposed: Agreements;
  /** The latest comes first. */
  readonly versions: readonly Version[];
  /** The units that still have to be reloaded. */
  readonly unloaded: readonly string[];
  readonly trial?: Trial | undefined;
}

/** The copy has ended if the state lists its version. Otherwise it has to be undone. */
export interface Journal {
  readonly version: string;
  readonly paths: readonly { readonly path: string; readonly changes: readonly Change[] }[];
}

export interface Trouble {
  /** The nodes that report it as a finding. */
  readonly nodes: readonly string[];
  readonly text: string;
  /** The text without a program's output, because every user can read the status. */
  readonly finding: string;
  /** The output that operators may read in `text`, or ''. Release 1.2.0 lacks it, and quotes outputs in `finding`. */
  readonly output?: string;
  /** It is set if a copy was undone: the digests of its files, and the uptime of the deciding host in seconds. */
  readonly rejected?: { readonly digests: string; readonly at: number } | undefined;
  /** The paths whose changes have failed a test. */
  readonly failed?: readonly string[];
}

export const settingsFile = ({ haDir }: Folders): string => join(haDir, 'files.json');
export const keptFolder = ({ stateDir }: Pick<Folders, 'stateDir'>): string => join(stateDir, 'files');
export const stateFile = (folders: Pick<Folders, 'stateDir'>): string => join(keptFolder(folders), 'state.json');
export const journalFile = (folders: Pick<Folders, 'stateDir'>): string => join(keptFolder(folders), 'undo.json');
export const volatileFolder = ({ runDir }: Folders): string => join(runDir, 'files');
export const troubleFile = (folders: Folders): string => join(volatileFolder(folders), 'trouble.json');
/** This copy counts from a boot until the next attempt. The other one can also be written on a full disk. */
export const lastingTroubleFile = (folders: Folders): string => join(keptFolder(folders), 'trouble.json');

const texts = { type: 'array', items: { type: 'string' } } as const;
export const parseSettings: JsonParser<{ readonly sets: PathSet[] }> = jsonParser({
  type: 'object',
  required: ['sets'],
  properties: {
    sets: {
      type: 'array',
      items: {
        type: 'object',
        required: ['paths', 'check', 'reload'],
        properties: {
          paths: texts,
          check: texts,
          reload: texts,
          trustedWriters: texts,
          checksOnHost: { type: 'boolean' },
        },
      },
    },
  },
});
const parseState: JsonParser<KeptState> = jsonParser({
  type: 'object',
  required: ['agreed', 'proposed', 'versions', 'unloaded'],
});
const parseJournal: JsonParser<Journal> = jsonParser({ type: 'object', required: ['version', 'paths'] });
const parseTroubles: JsonParser<Trouble[]> = jsonParser({ type: 'array' });

function read<Value>(file: string, parse: JsonParser<Value>): Value | undefined {
  const parsed = existsSync(file) ? parse(readFileSync(file, 'utf8')) : undefined;
  return parsed?.ok ? parsed.value : undefined;
}

export function readSets(folders: Folders): PathSet[] {
  const file = settingsFile(folders);
  if (!existsSync(file)) return [];
  const writer = otherWriter(statSync(file));
  const settings = writer === undefined ? read(file, parseSettings) : undefined;
  if (settings === undefined)
    throw new Obstacle('kept-files-settings-unusable', { file, reason: writer ?? 'it is damaged' });
  return settings.sets;
}

export const pathsOf = (sets: readonly PathSet[]): string[] => sets.flatMap(({ paths }) => paths);

/** A host with a damaged state counts as one that has never agreed. */
export const readState = (folders: Pick<Folders, 'stateDir'>): KeptState =>
  read(stateFile(folders), parseState) ?? { agreed: {}, proposed: {}, versions: [], unloaded: [] };

export const readJournal = (folders: Pick<Folders, 'stateDir'>): Journal | undefined =>
  read(journalFile(folders), parseJournal);

export const readTroubles = (folders: Folders): Trouble[] =>
  read(troubleFile(folders), parseTroubles) ?? read(lastingTroubleFile(folders), parseTroubles) ?? [];

/** One node decides about all copies, so that two of them never cross. */
export const deciderOf = (nodes: readonly string[]): string => nodes.toSorted()[0]!;
