/** Saves what others have written during `pairbeat init`, before the undo removes it. */

import { cpSync, existsSync, lstatSync, mkdtempSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { allFiles, rejectedFile } from '../../../core/cib/store/file-layout.ts';
import { syncTree } from '../../../durable/files.ts';
import type { Directories } from '../../../protocol/directories.ts';
import { type InitRecord, textAt } from './record.ts';

/** The entries that init and a new daemon create. One that is missing here is only saved needlessly. */
const ownNames: ReadonlySet<string> = new Set([
  'disk-probe',
  'data-judged',
  ...['authkeys', 'witness', 'heartbeat.service', 'hb_generation', 'hb_uuid', 'pairbeat-identity', 'hostcache'],
  ...['delhostcache', 'crm', 'journal', 'alerts', 'fencing', 'fifo', 'reserve', 'spare', 'outbox', 'verdict'],
  ...[
    ...['peers', 'peer-contact', 'nodes', 'split', 'lease', 'failback', 'standby', 'last-drill', 'lost-commits'],
    ...[
      'failed-stops',
      'earlier-failures',
      'crm-failures',
      'fenced-peer',
      'fencing-rule',
      'stuck-at-peer',
      'requests',
      'taken-on-silence',
    ],
    ...[
      'unmanaged',
      'unmanaged-at-peer',
      'witness-addresses',
      'crm-configured',
      'unit-guard',
      'unit-records',
      'health-failover',
      'compared',
      'rehearsal-setting',
      'rehearsal-result',
      'data-folders',
    ],
  ].map((name) => `${name}.json`),
]);

function isOwn(path: string, { written, cib }: InitRecord): boolean {
  if (path in written) return textAt(path) === written[path];
  const name = basename(path).replace(/\.(previous|new)$/, '');
  if (name === rejectedFile) return cib !== undefined && textAt(path) === cib;
  if (!allFiles.includes(name)) return ownNames.has(name);
  return !/<cib\b[^>]*\s(epoch="(?![01]")|admin_epoch="(?!0"))/.test(textAt(path) ?? '');
}

/** Returns the private folder beside the state directory that has the copies, if any were needed. */
export function setAside(
  paths: readonly string[],
  record: InitRecord,
  { haDir, stateDir }: Pick<Directories, 'haDir' | 'stateDir'>,
): string | undefined {
  const foreign = new Set(paths.filter((path) => existsSync(path) && !isOwn(path, record)));
  if (foreign.size === 0) return undefined;
  const folder = mkdtempSync(`${stateDir}.kept-`);
  for (const path of foreign) {
    const copy = join(folder, relative(dirname(path.startsWith(haDir) ? haDir : stateDir), path));
    cpSync(path, copy, { recursive: true, preserveTimestamps: true, verbatimSymlinks: true, filter: hasContent });
  }
  syncTree(folder);
  return folder;
}

function hasContent(path: string): boolean {
  const entry = lstatSync(path);
  return !entry.isSocket() && !entry.isFIFO();
}
