/** The file in the state directory that remembers what the hosts last agreed on, and what the administrator has accepted. */
import { join } from 'node:path';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { replaceDurably } from '../../durable/files.ts';
import { readPlainFile } from '../../io/files/plain-file.ts';
import { type Acceptance, isNamedBy } from '../../protocol/readiness.ts';

/** This host's digests by the items' names. They have no key, so that they outlast a rotation. An absent item has ''. */
export type DigestTable = Readonly<Record<string, string>>;

export interface ResourceRecord {
  /** The state at the first comparison, and after that the last one that was equal or accepted. */
  readonly agreed: DigestTable;
  readonly accepted: DigestTable;
}

export interface ComparisonRecord {
  readonly resources: Readonly<Record<string, ResourceRecord>>;
  /** The names that were accepted with `--always`. */
  readonly ignored: readonly string[];
}

const table = { type: 'object', additionalProperties: { type: 'string' } } as const;
export const parseRecord: JsonParser<ComparisonRecord> = jsonParser({
  type: 'object',
  required: ['resources', 'ignored'],
  properties: {
    resources: {
      type: 'object',
      additionalProperties: {
        type: 'object',
        required: ['agreed', 'accepted'],
        properties: { agreed: table, accepted: table },
      },
    },
    ignored: { type: 'array', items: { type: 'string' } },
  },
});

const pathOf = (stateDir: string): string => join(stateDir, 'compared.json');

/** A damaged record counts as none, so the accepted differences are reported again. */
export function readRecord(stateDir: string): ComparisonRecord {
  const record = parseRecord(readPlainFile(pathOf(stateDir), 16 << 20)?.toString() ?? '');
  return record.ok ? record.value : { resources: {}, ignored: [] };
}

export const writeRecord = (stateDir: string, record: ComparisonRecord): void =>
  replaceDurably(pathOf(stateDir), JSON.stringify(record), 0o600);

export function ignoredAfter(acceptance: Acceptance | undefined, ignored: readonly string[]): readonly string[] {
  if (acceptance?.scope === 'always') return [...new Set([...ignored, ...acceptance.names])];
  if (acceptance?.scope !== 'none') return ignored;
  return ignored.filter(
    (item) => acceptance.names.length > 0 && !acceptance.names.some((name) => isNamedBy(name, item)),
  );
}
