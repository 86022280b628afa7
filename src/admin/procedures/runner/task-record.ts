/** The file in which a task notes each step before it begins. It lies on the host on which the command was typed. */
import { existsSync, readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { removeDurably, replaceDurably } from '../../../durable/files.ts';
import { taskRecordName } from '../../../protocol/procedures.ts';

export interface TaskRecord {
  readonly task: string;
  readonly nodes: readonly [string, string];
  /** The name of the host that wrote the record, which need not be the name of its node. */
  readonly host?: string;
  /** A restore may give the file another time. Release 1.2.0 does not write it. */
  readonly writtenMs?: number;
  readonly request: unknown;
  readonly plan: unknown;
  /** The number of steps that have begun and have not been undone. */
  readonly begun: number;
  readonly direction: 'perform' | 'undo';
  readonly notes: Readonly<Record<string, string>>;
}

export interface TaskRecords {
  read(): Result<TaskRecord | undefined>;
  /** Throws if the disk refuses the record. */
  write(record: TaskRecord): void;
  remove(): void;
  /** Starts the process that continues the run if this one dies. */
  watch?(): Promise<unknown>;
}

const parseRecord: JsonParser<TaskRecord> = jsonParser({
  type: 'object',
  required: ['task', 'nodes', 'plan', 'begun', 'direction', 'notes'],
  properties: {
    task: { type: 'string' },
    host: { type: 'string' },
    writtenMs: { type: 'number' },
    nodes: { type: 'array', items: { type: 'string' }, minItems: 2, maxItems: 2 },
    begun: { type: 'integer', minimum: 0 },
    direction: { enum: ['perform', 'undo'] },
    notes: { type: 'object', additionalProperties: { type: 'string' } },
  },
});

export function taskRecordsIn(stateDir: string): TaskRecords {
  const path = join(stateDir, taskRecordName);
  return {
    read() {
      if (!existsSync(path)) return success(undefined);
      const parsed = parseRecord(readFileSync(path, 'utf8'));
      return parsed.ok ? parsed : failure('procedure-record-unusable');
    },
    write: (record) =>
      replaceDurably(path, `${JSON.stringify({ ...record, host: hostname(), writtenMs: Date.now() })}\n`, 0o600),
    remove: () => removeDurably(path),
  };
}
