/** Runs `pairbeat backup` and `pairbeat restore`. */
import { hostname } from 'node:os';
import { readBackup } from '../../../admin/procedures/backup/backup-file.ts';
import { makeBackup } from '../../../admin/procedures/backup/make-backup.ts';
import { requestFor, restoreTask } from '../../../admin/procedures/backup/restore.ts';
import { keptLogin } from '../../../admin/procedures/replace/login.ts';
import { attemptOn } from '../../../admin/procedures/runner/node-steps.ts';
import { runTask } from '../../../admin/procedures/runner/run-task.ts';
import { failure, success } from '../../../core/base/result.ts';
import { defaultDirectories } from '../../../protocol/directories.ts';
import { conditionCodes } from '../../../protocol/exit-codes.ts';
import { fail, succeed } from '../../common/report.ts';
import { askSecret } from '../../common/secret-prompt.ts';
import { dialogueOf } from '../dialogue.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session } from '../session.ts';
import { paragraphs, printResult, taskPartsOf } from './perform-task.ts';
import type { TaskCall } from './task-command.ts';

export async function runBackup(session: Session, file: string, options: CommonOptions): Promise<number> {
  const invocation = invocationOf(session, 'backup', options);
  if (process.getuid?.() !== 0) return fail(invocation, { code: 'procedure-needs-root', fields: {} });
  const { warn } = dialogueOf(invocation, {});
  const made = await attemptOn(hostname(), () => makeBackup(directoriesOf(session, options), file, warn));
  if (!made.ok) return fail(invocation, made.problem);
  return succeed(invocation, made.value.data, () => paragraphs(made.value.lines, invocation.terminal.columns));
}

export async function runRestore(call: TaskCall<{ readonly peer?: string }>): Promise<number> {
  const { invocation, directories, operands, flags } = call;
  const { terminal, json } = invocation;
  if (process.getuid?.() !== 0) return printResult(call, failure('procedure-needs-root'));
  if ((['haDir', 'stateDir', 'runDir'] as const).some((name) => directories[name] !== defaultDirectories[name]))
    return printResult(call, failure('usage', { reason: 'A restore uses only the standard directories.' }));
  if (!/^\S+$/.test(flags.peer ?? 'absent'))
    return printResult(call, failure('usage', { reason: 'Name the peer as HOST or USER@HOST.' }));
  const backup = readBackup(operands[0] ?? '');
  const request = backup.ok ? requestFor(backup.value, hostname().toLowerCase(), flags.peer) : backup;
  if (!request.ok) return printResult(call, request);
  process.umask(0o022);
  const askPassword = process.stdin.isTTY && !json ? (text: string) => askSecret(text, terminal) : undefined;
  const [here, there] = [keptLogin(terminal), keptLogin({ ...terminal, askPassword })];
  const [{ node }, peer] = request.value.images;
  const noRecords = { read: () => success(undefined), write() {}, remove() {} };
  // A restore empties the run directory, so it holds no lock, and the daemon would report it as a killed command.
  const parts = { ...taskPartsOf(call, [node, peer.node], noRecords), work: undefined };
  const result = await runTask(restoreTask([here.withHost, there.withHost]), request.value, parts).finally(() =>
    Promise.all([here.close(), there.close()]),
  );
  const exitCode = printResult(call, result, undefined, 'The changes so far stay. Repeat the command to continue.');
  if (!result.ok || Reflect.get(result.value.data, 'isComplete') !== false) return exitCode;
  return conditionCodes[Reflect.get(result.value.data, 'isServing') ? 'degraded' : 'down'];
}
