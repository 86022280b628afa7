/** The file in which a host notes each change of `pairbeat init` before making it, so that it can be undone after a crash. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import type { Result } from '../../../core/base/result.ts';
import { makeDirectoryDurably } from '../../../durable/files.ts';
import type { Argv } from '../../firewall.ts';
import { replaceFile } from '../../replace-file.ts';
import type { NewProject, Run, UnitFacts } from './host.ts';

export interface InitRecord extends Run {
  /** The device of the service address. */
  readonly device: string;
  /** The units that ran on the peer before the run. */
  readonly activeOnPeer?: readonly string[];
  /** The last step turns the automatic rehearsal on. */
  readonly rehearses?: boolean;
  /** The Compose projects for which the run writes a unit. */
  readonly projects?: readonly NewProject[];
  readonly wasDaemonEnabled: boolean;
  /** The entries of the state, CIB and run directories before the run, and the directories that existed. */
  readonly formerPaths: readonly string[];
  readonly newPaths: readonly string[];
  /** The texts of ha.cf and haresources by path, from which a later edit is recognized. */
  readonly written: Readonly<Record<string, string>>;
  /** The first CIB, of which the daemon keeps a copy when it commits it. */
  readonly cib?: string;
  readonly closeFirewall: readonly Argv[];
  /** The former state of the units that have been stopped and disabled. */
  readonly units: readonly UnitFacts[];
  readonly hasStarted: boolean;
}

const texts = { type: 'array', items: { type: 'string' } } as const;
const parseRecord: JsonParser<InitRecord> = jsonParser({
  type: 'object',
  required: ['id', 'stage', 'purpose', 'formerPaths', 'newPaths', 'written', 'closeFirewall', 'units'],
  properties: {
    stage: { enum: ['begun', 'tested', 'done'] },
    purpose: { type: 'object' },
    formerPaths: texts,
    newPaths: texts,
    activeOnPeer: texts,
    cib: { type: 'string' },
    written: { type: 'object', additionalProperties: { type: 'string' } },
    closeFirewall: { type: 'array', items: texts },
    units: { type: 'array', items: { type: 'object' } },
  },
});

export const recordPath = (stateDir: string): string => join(stateDir, 'init.json');
export const textAt = (path: string): string | undefined => (existsSync(path) ? readFileSync(path, 'utf8') : undefined);

export function readRecord(stateDir: string): InitRecord | undefined {
  const parsed = parseRecord(textAt(recordPath(stateDir)) ?? '');
  return parsed.ok ? parsed.value : undefined;
}

export function writeRecord(stateDir: string, record: InitRecord): Result<void> {
  makeDirectoryDurably(stateDir, 0o755);
  // It has no secret, and `pairbeat status` reads it for any user.
  return replaceFile(recordPath(stateDir), `${JSON.stringify(record)}\n`, 0o644);
}
