/** Classifies a data directory, and keeps the durable marker that exists while a rewind or copy changes it. */

import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { realFileOperations as files, makeDirectory } from '../../io/files/file-operations.ts';
import { readControlData } from './control-data.ts';
import { holdsDatabase } from './layout.ts';
import { attempt, errorCode, ServerError, unwrap } from './outcome.ts';
import { findPostmaster } from './processes.ts';
import type { ControlData, DataState, Installation, ServerOptions } from './types.ts';
import { listDirectory } from './user-files.ts';
import { areasOf, lostTablespace, rememberTablespaces, rememberVolumes, requireVolumes } from './volumes.ts';

const steps = ['rewind', 'set-aside', 'install'] as const;

export interface Marker {
  readonly step: (typeof steps)[number];
  readonly systemIdentifier: string;
  /** The name under which a full copy keeps the former directory. */
  readonly keptName?: string | undefined;
}

/** Where a copy is received if the data directory is a mount point. Backups skip names with this prefix. */
export const innerStagingName = 'pgsql_tmp.pairbeat';

const markerFile = ({ stateDirectory }: ServerOptions): string => join(stateDirectory, 'unfinished-rejoin');

export async function readMarker(options: ServerOptions): Promise<Marker | undefined> {
  try {
    const [step, systemIdentifier = '', keptName] = (await readFile(markerFile(options), 'utf8')).trim().split(' ');
    return { step: steps.find((known) => known === step) ?? 'rewind', systemIdentifier, keptName };
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw error;
  }
}

export async function writeMarker(options: ServerOptions, marker: Marker): Promise<void> {
  const file = markerFile(options);
  const text = `${marker.step} ${marker.systemIdentifier} ${marker.keptName ?? ''}\n`;
  await makeDirectory(options.stateDirectory, 0o700);
  await files.writeSynced(`${file}.new`, Buffer.from(text));
  await files.rename(`${file}.new`, file);
  await files.syncDirectory(options.stateDirectory);
  await files.syncDirectory(dirname(options.stateDirectory));
}

export async function removeMarker(options: ServerOptions): Promise<void> {
  await files.remove(markerFile(options));
  await files.syncDirectory(options.stateDirectory);
}

export function dataEntries({ user }: Installation, directory: string): string[] {
  return listDirectory(user, directory).filter((name) => name !== 'lost+found' && name !== innerStagingName);
}

export const requireMounted = (options: ServerOptions): Promise<void> =>
  requireVolumes(options, areasOf(options.installation));

export async function inspectData(options: ServerOptions): Promise<DataState> {
  const { installation } = options;
  const state = await attempt(async (): Promise<DataState> => {
    await requireMounted(options);
    const marker = await readMarker(options);
    if (marker !== undefined) return { kind: 'unfinished', systemIdentifier: marker.systemIdentifier };
    if (!holdsDatabase(installation)) return { kind: 'empty' };
    const control = unwrap(await readControlData(installation));
    const lost = await lostTablespace(options);
    // A running server may just be dropping the tablespace.
    if (lost !== undefined && findPostmaster(installation) === undefined)
      return {
        kind: 'unreadable',
        reason: `The tablespace in ${lost} has no files. Mount its volume, or restore them.`,
      };
    // A full disk must not make the data unusable.
    await attempt(() => rememberVolumes(options));
    await attempt(() => rememberTablespaces(options));
    return { kind: 'present', control };
  });
  return state.ok ? state.value : { kind: 'unreadable', reason: state.problem.message };
}

export function unfinishedError(options: ServerOptions): ServerError {
  return new ServerError(
    'unfinished-data',
    `A rewind or copy of ${options.installation.pgdata} was interrupted, so the directory is unusable until it is copied from the primary. If you have restored it from a backup, remove ${markerFile(options)}.`,
  );
}

export async function requireUsableData(options: ServerOptions): Promise<ControlData> {
  const data = await inspectData(options);
  if (data.kind === 'present') return data.control;
  if (data.kind === 'unfinished') throw unfinishedError(options);
  if (data.kind === 'unreadable') throw new ServerError('damaged-data', data.reason);
  throw new ServerError('no-data', `${options.installation.pgdata} holds no database yet.`);
}
