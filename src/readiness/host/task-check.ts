/** Reports a task, such as `pairbeat patch`, that was interrupted and that no command is continuing. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { isLocked } from '../../io/files/command-lock.ts';
import { orElse } from '../../io/health/kernel-files.ts';
import { handOverName, statusNote, taskFailureName, taskRecordName } from '../../protocol/procedures.ts';
import type { Check } from '../check.ts';

const parseRecord: JsonParser<{ task: string; notes: Record<string, string> }> = jsonParser({
  type: 'object',
  required: ['task', 'notes'],
  properties: { task: { type: 'string' }, notes: { type: 'object', additionalProperties: { type: 'string' } } },
});

/** The peer's command takes no lock on this host. */
const handOverMs = 120_000;

function textFor(path: string, self: string, isLeft: boolean): string {
  const record = parseRecord(readFileSync(path, 'utf8'));
  const { task, notes } = record.ok ? record.value : { task: '', notes: undefined };
  const isHandingOver = task === handOverName && Date.now() - statSync(path).mtimeMs < handOverMs;
  // An unattended run repeats its attempts, so its note holds during them too.
  if (notes?.[statusNote] || !isLeft || isHandingOver) return notes?.[statusNote] ?? '';
  return task === 'add postgresql'
    ? `"pairbeat add postgresql" has not finished. Start both hosts, and run "pairbeat resume" on ${self}. If the peer is lost for good, run "pairbeat resume --peer-lost" there`
    : `a command that changes both hosts has not finished. Run "pairbeat resume" on ${self} to see and continue it`;
}

export const taskCheck: Check = {
  name: 'task',
  async run({ self, directories: { stateDir, runDir } }) {
    const hasRecord = (): boolean => existsSync(join(stateDir, taskRecordName));
    // A command that ends meanwhile removes its record before it releases the lock.
    const isLeft = hasRecord() && !(await isLocked(runDir)) && hasRecord();
    const failed = `a command that continued after a boot has failed. On ${self}, "journalctl -u pairbeat-resume" shows why, and "pairbeat resume" clears this finding`;
    const text = orElse('', () => textFor(join(stateDir, taskRecordName), self, isLeft));
    const texts = text ? [text] : existsSync(join(stateDir, taskFailureName)) ? [failed] : [];
    return { checked: [], findings: texts.map((one) => ({ level: 'warning', text: one })) };
  },
};
