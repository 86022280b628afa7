/** Runs `pairbeat replace`, with one ssh login whose questions appear on the terminal. */
import { keptLogin } from '../../../admin/procedures/replace/login.ts';
import { replaceTask } from '../../../admin/procedures/replace/task.ts';
import { failure, success } from '../../../core/base/result.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { askSecret } from '../../common/secret-prompt.ts';
import { performTask } from './perform-task.ts';
import type { TaskCall } from './task-command.ts';

export async function runReplace(call: TaskCall<{ readonly ignoreOldAddresses?: boolean }>): Promise<number> {
  const { terminal, json } = call.invocation;
  const askPassword = process.stdin.isTTY && !json ? (text: string) => askSecret(text, terminal) : undefined;
  const login = keptLogin({ ...terminal, askPassword });
  const host = call.operands[0]?.trim() ?? '';
  const request = /^\S+$/.test(host)
    ? success({ host })
    : failure('usage', { reason: 'Name the new host as HOST or USER@HOST.' });
  const task = replaceTask(login.withHost, call.flags.ignoreOldAddresses);
  let isComplete = true;
  const report: typeof task.report = async (...parts) => {
    const summary = await task.report(...parts);
    isComplete = 'isComplete' in summary.data && summary.data.isComplete === true;
    return summary;
  };
  const exitCode = await performTask(call, { ...task, report }, () => request).finally(login.close);
  return isComplete ? exitCode : exitCodes.degraded;
}
