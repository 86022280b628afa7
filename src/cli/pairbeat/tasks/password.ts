/** Reads a password from a prompt, a file or standard input, because other users can see a command line. */
import { inputBytesMax, readBounded, readBoundedStream, reasonOf } from '../../../client/bounded-input.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { readText } from '../../../core/config/syntax/decode-text.ts';
import { askSecret } from '../../common/secret-prompt.ts';
import type { Terminal } from '../../common/terminal.ts';

export interface PasswordQuestion {
  readonly prompt: string;
  /** The value of `--password-file`, in which `-` is standard input. */
  readonly file: string | undefined;
  /** A new password is typed twice, and has limits on its length. */
  readonly newLength?: { readonly min: number; readonly max: number };
}

type Refuse = (reason: string) => Result<never>;

const anyLength = { min: 1, max: 4096 } as const;
const asUsage: Refuse = (reason) => failure('usage', { reason: `The password cannot be used: ${reason}.` });

export async function readPassword(
  { prompt, file, newLength }: PasswordQuestion,
  terminal: Terminal,
  refuse: Refuse = asUsage,
): Promise<Result<string>> {
  const isTyped = process.stdin.isTTY && (file ?? '-') === '-';
  if (!isTyped && file === undefined) return refuse('there is no terminal to ask on, so add --password-file FILE');
  const password = isTyped ? await askSecret(prompt, terminal) : await firstLineOf(file ?? '-', terminal);
  if (password instanceof Error)
    return refuse(file === '-' ? reasonOf(password) : `its file cannot be read (${reasonOf(password)})`);
  if (password === undefined) return refuse('the prompt was interrupted');
  const { min, max } = newLength ?? anyLength;
  const { length } = [...password];
  if (length < min || length > max) return refuse(`it must have ${min} to ${max} characters`);
  if (isTyped && newLength !== undefined && (await askSecret('The same again: ', terminal)) !== password)
    return refuse('the two entries differ');
  return success(password);
}

async function firstLineOf(file: string, { interrupted }: Terminal): Promise<string | Error> {
  // The input may never end, as with `yes PASSWORD`.
  const isEnough = (bytes: Buffer): boolean => bytes.length > anyLength.max && bytes.includes('\n');
  try {
    const bytes =
      file === '-'
        ? await readBoundedStream(process.stdin, inputBytesMax.settings, interrupted, isEnough)
        : readBounded(file, inputBytesMax.settings);
    return readText(bytes).split(/\r?\n/)[0] ?? '';
  } catch (error) {
    return error as Error;
  }
}
