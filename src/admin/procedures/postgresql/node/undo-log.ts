/** The file in which a node notes each change before making it, so that it can be undone even after a crash. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type JsonParser, jsonParser } from '../../../../core/base/json.ts';
import { removeDurably } from '../../../../durable/files.ts';
import { describe } from '../../../../messages/catalogue.ts';
import { ServerError } from '../../../../postgresql/server/outcome.ts';
import { recordDirectory } from '../../../../protocol/postgresql.ts';
import { replaceFile } from '../../../replace-file.ts';
import { textAt } from '../../init/record.ts';
import type { Location } from './steps.ts';

export type Change =
  | {
      readonly kind: 'file';
      readonly path: string;
      readonly former?: { readonly text: string; readonly mode: number } | undefined;
    }
  | { readonly kind: 'directory'; readonly path: string }
  | { readonly kind: 'moved'; readonly path: string; readonly to: string }
  | { readonly kind: 'disabled'; readonly unit: string }
  | { readonly kind: 'started' | 'stopped'; readonly location: Location; readonly unit: string | undefined }
  | { readonly kind: 'role' | 'cluster' | 'slots'; readonly location: Location };

export interface UndoLog {
  readonly resource: string;
  readonly location: Location;
  readonly changes: readonly Change[];
}

const parseLog: JsonParser<UndoLog> = jsonParser({
  type: 'object',
  required: ['resource', 'location', 'changes'],
  properties: {
    resource: { type: 'string' },
    location: { type: 'object' },
    changes: { type: 'array', items: { type: 'object' } },
  },
});

export const logPath = (stateDir: string): string => join(stateDir, 'postgresql-setup.json');

export function readLog(stateDir: string): UndoLog | undefined {
  const parsed = parseLog(textAt(logPath(stateDir)) ?? '');
  return parsed.ok ? parsed.value : undefined;
}

export function writeLog(stateDir: string, log: UndoLog): void {
  const written = replaceFile(logPath(stateDir), JSON.stringify(log), 0o600);
  if (!written.ok) throw new ServerError('system-error', describe(written.problem).what);
}

export const removeLog = (stateDir: string): void => removeDurably(logPath(stateDir));

export function noteChange(stateDir: string, change: Change): void {
  const log = readLog(stateDir);
  if (log === undefined) throw new ServerError('system-error', 'No set-up has begun on this node.');
  writeLog(stateDir, { ...log, changes: [...log.changes, change] });
}

/** Once the agent has run, either node may have the newest data, and a later command must not undo the set-up. */
export function unfinishedResource(stateDir: string): string | undefined {
  const log = readLog(stateDir);
  return log === undefined || existsSync(recordDirectory(stateDir, log.location.pgdata)) ? undefined : log.resource;
}

/** The agent's record of an earlier resource would prevent the choice of the first primary. */
export const removeAgentRecord = (stateDir: string, { pgdata }: Pick<Location, 'pgdata'>): void =>
  removeDurably(recordDirectory(stateDir, pgdata), { recursive: true });
