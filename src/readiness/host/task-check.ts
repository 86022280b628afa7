/** Reports a task, such as `pairbeat patch`, that was interrupted and that no command is continuing. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isLocked } from '../../io/files/command-lock.ts';
import { taskFailureName, taskRecordName } from '../../protocol/procedures.ts';
import type { Check } from '../check.ts';

export const taskCheck: Check = {
  name: 'task',
  async run({ self, directories: { stateDir, runDir } }) {
    const hasRecord = (): boolean => existsSync(join(stateDir, taskRecordName));
    // A command that ends meanwhile removes its record before it releases the lock.
    const isLeft = hasRecord() && !(await isLocked(runDir)) && hasRecord();
    const text = `a command that changes both hosts has not finished. Run "pairbeat resume" on ${self} to see and continue it`;
    const failed = `a command that continued after a boot has failed. On ${self}, "journalctl -u pairbeat-resume" shows why, and "pairbeat resume" clears this finding`;
    const texts = isLeft ? [text] : existsSync(join(stateDir, taskFailureName)) ? [failed] : [];
    return { checked: [], findings: texts.map((one) => ({ level: 'warning', text: one })) };
  },
};
