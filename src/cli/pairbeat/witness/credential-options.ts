/**
 * Reads the files and the password that the options of `pairbeat witness add` name. A password comes from a file or a
 * prompt, because other users can see a command line.
 */
import { inputBytesMax, readBounded, readBoundedStream, reasonOf } from '../../../client/bounded-input.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { CredentialName } from '../../../core/config/runtime/witness.ts';
import { readText } from '../../../core/config/syntax/decode-text.ts';
import { askSecret } from '../../common/secret-prompt.ts';
import type { Terminal } from '../../common/terminal.ts';

export interface CredentialFlags {
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly user?: string;
  readonly passwordFile?: string;
}

type Contents = { [Name in CredentialName]?: Uint8Array };

export async function readCredentialOptions(flags: CredentialFlags, terminal: Terminal): Promise<Result<Contents>> {
  const contents: Contents = {};
  for (const option of ['ca', 'cert', 'key'] as const) {
    const path = flags[option];
    if (path === undefined) continue;
    const bytes = await readFile(path, terminal);
    if (!bytes.ok) return bytes;
    contents[`${option}.pem`] = bytes.value;
  }
  const { user, passwordFile } = flags;
  if (user === undefined)
    return passwordFile === undefined ? success(contents) : usage('--password-file needs --user.');
  if (!/^[^\s:]+$/.test(user))
    return usage('--user takes only the name. Give the password at the prompt, or with --password-file.');
  const typed =
    passwordFile === undefined
      ? await prompt(`Password of ${user} in etcd: `, terminal)
      : await readFile(passwordFile, terminal);
  if (!typed.ok) return typed;
  const [password = ''] = readText(typed.value).split(/\r?\n/);
  if (password === '') return usage('The password is empty.');
  return success({ ...contents, user: Buffer.from(`${user}:${password}\n`) });
}

const usage = (reason: string): Result<never> => failure('usage', { reason });

async function readFile(path: string, { interrupted }: Terminal): Promise<Result<Uint8Array>> {
  try {
    if (path === '-') return success(await readBoundedStream(process.stdin, inputBytesMax.settings, interrupted));
    return success(readBounded(path, inputBytesMax.settings));
  } catch (error) {
    return failure('witness-file-unreadable', { path, error: reasonOf(error) });
  }
}

async function prompt(question: string, terminal: Terminal): Promise<Result<Uint8Array>> {
  if (!process.stdin.isTTY) return usage('Without a terminal, --user needs --password-file.');
  const typed = await askSecret(question, terminal);
  return typed === undefined ? failure('witness-interrupted') : success(Buffer.from(typed));
}
