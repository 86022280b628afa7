/**
 * The list of WAL files that a node must archive for another primary (docs/internals/postgresql.md). It is in pg_wal,
 * where the peer can read it, and where no backup includes it.
 */
import { join } from 'node:path';
import type { FromSchema } from 'json-schema-to-ts';
import { jsonParser } from '../../../core/base/json.ts';
import { runUtility } from '../programs.ts';
import type { Installation } from '../types.ts';
import { readText, replaceFile } from '../user-files.ts';

export const queuePath = 'pg_wal/pairbeat_archive';
/** With segments of 16 MB, this is a backlog of 160 GB. */
export const queueMax = 10_000;
/** The label of a rejoin's full copy, which is no backup. */
export const copyLabel = 'pairbeat rejoin';
export const walFilePattern = '^[0-9A-F]{8}([.]history|[0-9A-F]{16}([.]partial|[.][0-9A-F]{8}[.]backup)?)$';

const names = { type: 'array', items: { type: 'string', pattern: walFilePattern } } as const;
const schema = {
  type: 'object',
  properties: {
    /** The segment that the primary was writing when the replica last asked. Nothing is known about later ones. */
    from: { type: 'string', pattern: '^[0-9A-F]{24}$' },
    /** The files that the local archiver has not been given yet. */
    waiting: names,
    offered: names,
    /** The latest files that a working archive did not accept. */
    refused: names,
  },
  required: ['waiting', 'offered', 'refused'],
} as const;

export type Queue = FromSchema<typeof schema>;

const parse = jsonParser(schema);

export const isSegment = (name: string): boolean => name.length === 24;

export function parseQueue(text: string): Queue {
  const parsed = parse(text);
  return parsed.ok ? parsed.value : { waiting: [], offered: [], refused: [] };
}

export const readQueue = ({ user, pgdata }: Installation): Queue =>
  parseQueue(readText(user, join(pgdata, queuePath)) ?? '');

export function writeQueue({ user, pgdata }: Installation, queue: Queue): void {
  replaceFile(user, join(pgdata, queuePath), Buffer.from(JSON.stringify(queue)), { mode: 0o600, flush: true });
}

/** Other processes write, because a replica with a hung disk must still answer its peer's challenge. */
export async function writeReplicaQueue(installation: Installation, queue: Queue, signal: AbortSignal): Promise<void> {
  const [file, text] = [join(installation.pgdata, queuePath), JSON.stringify(queue)];
  if (readText(installation.user, file) === text) return;
  await runUtility(installation, 'dd', [`of=${file}.next`, 'conv=fsync'], signal, text);
  // After a power cut, a rejoin stores the queue again.
  await runUtility(installation, 'mv', ['-T', '--', `${file}.next`, file], signal);
}
