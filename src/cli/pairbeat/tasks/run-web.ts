/** Turns the arguments of `pairbeat add web` and `remove web` into requests, and runs them. */
import { isIP } from 'node:net';
import { join } from 'node:path';
import { domainToASCII } from 'node:url';
import type { TaskParts } from '../../../admin/procedures/runner/run-task.ts';
import { unquoted } from '../../../admin/procedures/settings/pasted.ts';
import { readKeyPair } from '../../../admin/procedures/web/certificate.ts';
import type { AddWebRequest } from '../../../admin/procedures/web/prepare.ts';
import { addWebTask, removeWebTask } from '../../../admin/procedures/web/tasks.ts';
import { readAccounts } from '../../../admin/web-users.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import {
  accountNameOf,
  accountsFileName,
  isAccountName,
  passwordLength,
  type Role,
} from '../../../protocol/web-accounts.ts';
import { readPassword } from './password.ts';
import { performTask } from './perform-task.ts';
import type { TaskCall } from './task-command.ts';

export interface WebFlags {
  readonly user?: string;
  readonly role?: Role;
  readonly passwordFile?: string;
  readonly host?: readonly string[];
  readonly port?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly selfSigned?: boolean;
  readonly replaceHttp?: boolean;
}

export interface RemoveWebFlags {
  readonly user?: string;
  readonly page?: boolean;
}

const hostsMax = 20;
const misuse = (reason: string): Result<never> => failure('usage', { reason });

/** Also accepts a URL from the address bar. The result is empty if the text names no host. */
function hostOf(typed: string): string {
  const text = unquoted(typed)
    .replace(/^https?:\/\//i, '')
    .replace(/\/+$/, '');
  const bare = isIP(text) === 0 ? text.replace(/:\d+$/, '').replace(/^\[(.*)\]$|\.$/, '$1') : text;
  if (/[/%?#\\]/.test(bare)) return '';
  if (isIP(bare) !== 0) return bare.toLowerCase();
  return /^(?!.{254})\w[\w-]*(\.\w[\w-]*)*$/.exec(domainToASCII(bare))?.[0] ?? '';
}

async function accountOf(
  { flags, invocation, directories }: TaskCall<WebFlags>,
  { records }: Pick<TaskParts, 'records'>,
): Promise<Result<AddWebRequest['account']>> {
  const [accounts, record] = [readAccounts(join(directories.haDir, accountsFileName)), records.read()];
  if (!accounts.ok) return accounts;
  // An interrupted run may have written the first account already.
  const isRepeated = record.ok && (record.value?.request as AddWebRequest | undefined)?.account?.user === 'admin';
  const isAsked = (flags.user ?? flags.role ?? flags.passwordFile) !== undefined;
  if (!isAsked && !isRepeated && accounts.value.length > 0) return success(undefined);
  const isAdminMeant = accounts.value.some(({ name, role }) => name === 'admin' && role === (flags.role ?? role));
  if (flags.user === undefined && accounts.value.length > 0 && !isAdminMeant)
    return misuse('The page has accounts already, so --role and --password-file need --user.');
  const user = accountNameOf(unquoted(flags.user ?? 'admin'));
  if (!isAccountName(user)) return misuse('--user takes a name of up to 64 letters, digits and _ . @ -.');
  const question = {
    prompt: `Password for ${user} on the web page: `,
    file: flags.passwordFile,
    newLength: passwordLength,
  };
  const isNeeded = !flags.dryRun || flags.passwordFile !== undefined;
  const password = isNeeded ? await readPassword(question, invocation.terminal) : success('');
  return password.ok ? success({ user, password: password.value, ...(flags.role && { role: flags.role }) }) : password;
}

export async function readAddRequest(
  call: TaskCall<WebFlags>,
  parts: Pick<TaskParts, 'records'>,
): Promise<Result<AddWebRequest>> {
  const { host = [], cert, key, selfSigned, replaceHttp } = call.flags;
  const hosts = host.flatMap((list) => list.split(',')).map(hostOf);
  if (hosts.includes('') || hosts.length > hostsMax)
    return misuse(`--host takes up to ${hostsMax} names or addresses, such as ha.example.com.`);
  const port = call.flags.port === undefined ? undefined : Number(/^\d{4,5}$/.exec(unquoted(call.flags.port))?.[0]);
  if (port !== undefined && !(port >= 1024 && port <= 65_535))
    return misuse('--port takes a number from 1024 to 65535, because the server runs without privileges.');
  if (key !== undefined && cert === undefined) return misuse('--key needs --cert.');
  const pair = cert === undefined ? undefined : readKeyPair(cert, key ?? cert, Date.now());
  if (pair?.ok === false) return pair;
  const account = await accountOf(call, parts);
  if (!account.ok) return account;
  const certificate = selfSigned ? 'self-signed' : pair?.value;
  return success({
    hosts,
    ...(port !== undefined && { port }),
    ...(certificate && { certificate }),
    ...(account.value && { account: account.value }),
    ...(replaceHttp && { replacesHttp: true }),
  });
}

export const runAddWeb = (call: TaskCall<WebFlags>): Promise<number> =>
  performTask(call, addWebTask, (parts) => readAddRequest(call, parts));

export function runRemoveWeb(call: TaskCall<RemoveWebFlags>): Promise<number> {
  const { user, page } = call.flags;
  return performTask(call, removeWebTask, () =>
    success(user === undefined ? { isPage: page === true } : { user: accountNameOf(unquoted(user)) }),
  );
}
