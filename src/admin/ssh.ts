/**
 * Runs a command on the peer over ssh, for `pairbeat push-config` and `pairbeat witness`. ssh runs with the
 * administrator's own configuration, and never prompts.
 */
import { execa } from 'execa';
import { failure, type Result, success } from '../core/base/result.ts';

interface Answer {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
  /** Standard output and standard error together. */
  readonly output: string;
}

const answerTimeoutMs = 60_000;
const outputMax = 16 << 20;

/**
 * Runs a shell command on the peer. The caller must quote its paths. An exit code outside `allowed` is a failure, and
 * so is ssh's own 255.
 */
export async function ssh(
  { host }: { readonly host: string },
  command: string,
  input = '',
  allowed: readonly number[] | 'any' = [0],
): Promise<Result<Answer>> {
  const result = await execa('ssh', ['-o', 'BatchMode=yes', '-o', 'ConnectTimeout=10', '--', host, command], {
    input,
    all: true,
    stripFinalNewline: false,
    maxBuffer: outputMax,
    timeout: answerTimeoutMs,
    reject: false,
  });
  const { exitCode: code, stdout, stderr, all: output = '' } = result;
  if (code !== undefined && code !== 255 && (allowed === 'any' || allowed.includes(code)))
    return success({ code, stdout, stderr, output });
  return failure('ssh-failed', {
    host,
    reason: lastLines(output) || result.originalMessage || `exit ${code ?? result.signal}`,
  });
}

export const lastLines = (text: string): string => text.trim().split('\n').slice(-3).join(' / ').slice(0, 400);
