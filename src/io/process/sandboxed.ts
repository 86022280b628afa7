/** Recognizes the processes of a sandbox, which a search for the host's services must not count. */
import { sandboxScope } from '../../core/base/sandbox-scope.ts';
import { readStart } from '../files/file-start.ts';

export const isSandboxed = (pid: string): boolean => readStart(`/proc/${pid}/cgroup`, 4096).includes(sandboxScope);
