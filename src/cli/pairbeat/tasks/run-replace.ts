/** Runs `pairbeat replace`, with one ssh login whose questions appear on the terminal. */
import { keptLogin } from '../../../admin/procedures/replace/login.ts';
import { replaceTask } from '../../../admin/procedures/replace/task.ts';
import { failure, success } from '../../../core/base/result.ts';
import { askSecret } from '../../common/secret-prompt.ts';
import { performTask } from './perform-task.ts';
import type { TaskCall } from './task-command.ts';

export function runReplace(call: TaskCall): Promise<number> {
  const { terminal, json } = call.invocation;
  const askPassword = process.stdin.isTTY && !json ? (text: string) => askSecret(text, terminal) : undefined;
  const login = keptLogin({ ...terminal, askPassword });
  const host = call.operands[0]?.trim() ?? '';
  const request = /^\S+$/.test(host)
    ? success({ host })
    : failure('usage', { reason: 'Name the new host as HOST or USER@HOST.' });
  return performTask(call, replaceTask(login.withHost), () => request).finally(login.close);
}
