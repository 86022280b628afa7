/** The file with a node's durable record. It lies outside the data directory, so that no rewind or copy carries it over. */

import type { FromSchema } from 'json-schema-to-ts';
import { jsonParser } from '../../core/base/json.ts';
import { createDurableFiles } from '../../io/files/durable-file.ts';
import { makeDirectory } from '../../io/files/file-operations.ts';
import { createSpares, withSpares } from '../../io/files/spare-files.ts';

const schema = {
  type: 'object',
  properties: {
    term: { type: 'integer', minimum: 0 },
    standing: { enum: ['alone', 'shared', 'replica'] },
    period: { type: 'string' },
    systemId: { type: 'string' },
    /** The creation time of the data directory's files, which a restore changes. */
    created: { type: 'string' },
    /** A checkpoint that the copy has reached. A snapshot from before it is out of date. */
    checkpoint: { type: 'string', pattern: '^[0-9]{1,20}$' },
  },
  required: ['term', 'standing', 'systemId', 'created', 'checkpoint'],
} as const;

export type StoredRecord = FromSchema<typeof schema>;

export interface RecordFile {
  readonly directory: string;
  /** A damaged record counts as none, because its previous version may claim too much. */
  read(): Promise<StoredRecord | undefined>;
  /** Returns whether the record is on disk. This works on a full disk too. */
  write(record: StoredRecord): Promise<boolean>;
}

const parse = jsonParser(schema);
const name = 'record.json';

export async function openRecordFile(directory: string): Promise<RecordFile> {
  let damages = 0;
  const onDamage = (): void => {
    damages += 1;
  };
  const disk = createDurableFiles(directory, { files: withSpares(), onDamage });
  // A directory that cannot be created makes the write fail, which the status reports.
  const prepare = (): Promise<void> => makeDirectory(directory, 0o700).catch(() => undefined);
  await prepare();
  await createSpares(directory, [name]);
  return {
    directory,
    async read() {
      const before = damages;
      const bytes = await disk.read(name);
      const record = parse(bytes.ok && damages === before ? Buffer.from(bytes.value ?? []).toString() : '');
      return record.ok ? record.value : undefined;
    },
    async write(record) {
      await prepare();
      const store = async (): Promise<boolean> => (await disk.write(name, Buffer.from(JSON.stringify(record)))).ok;
      // A missing file is read from its previous version, so a second write removes an outdated `alone` from there.
      return (await store()) && (record.standing === 'alone' || store());
    },
  };
}
