/** The options of the web page's server, and the check that they can work together. */

import { X509Certificate } from 'node:crypto';
import { existsSync, fstatSync, statSync } from 'node:fs';
import { BlockList, isIPv6 } from 'node:net';
import { basename, join } from 'node:path';
import { createSecureContext } from 'node:tls';
import { inputBytesMax, readBounded } from '../../client/bounded-input.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { WebSettings } from '../../protocol/serve-options.ts';
import { type Account, accountNameOf, createAccount } from '../../protocol/web-accounts.ts';
import type { DemoView, SignIn } from '../../protocol/web-api.ts';
import { accountReader } from './account-file.ts';
import type { PageCommandOptions } from './commands/index.ts';

export interface DemoHook {
  view(): DemoView;
  press(button: string): Promise<Result<undefined>>;
  /** The run directories of both nodes. */
  readonly runDirs: readonly string[];
  /** An operator's account that exists only in memory. It switches the actions on. */
  readonly account?: SignIn;
}

export interface WebOptions extends WebSettings {
  readonly runDir: string;
  readonly demo?: DemoHook;
  /** The folder of the bundled page, and the programs of the commands. The defaults are those of this installation. */
  readonly pageDir?: string;
  readonly programOf?: PageCommandOptions['programOf'];
  /** The clock of sessions and of the limit on guessing, and how long a reader may be stuck. Only tests set them. */
  readonly nowMs?: () => number;
  readonly stuckMs?: number;
}

export interface Tls {
  readonly cert: Buffer;
  readonly key: Buffer;
  readonly certificate: X509Certificate;
}

const loopback = new BlockList();
loopback.addSubnet('127.0.0.0', 8);
loopback.addAddress('::1', 'ipv6');

export const isLoopback = (address: string): boolean => loopback.check(address, isIPv6(address) ? 'ipv6' : 'ipv4');

export interface Credentials {
  readonly tls: Tls | undefined;
  readonly demoAccount: Account | undefined;
}

/** Problem codes: web-tls-unusable. */
export async function loadCredentials(options: WebOptions): Promise<Result<Credentials>> {
  const tls = loadTls(options);
  if (!tls.ok) return tls;
  const given = options.demo?.account;
  const demoAccount = given && (await createAccount(accountNameOf(given.user), 'operator', given.password));
  return success({ tls: tls.value, demoAccount });
}

function loadTls({ tls: files, environment = process.env }: WebSettings): Result<Tls | undefined> {
  if (files === undefined) return success(undefined);
  try {
    const key = readKey(files.keyFile, environment['CREDENTIALS_DIRECTORY']);
    const pair = { cert: readBounded(files.certificateFile, inputBytesMax.settings), key };
    createSecureContext(pair);
    return success({ ...pair, certificate: new X509Certificate(pair.cert) });
  } catch (error) {
    return failure('web-tls-unusable', { ...files, reason: (error as Error).message });
  }
}

function isStandardInput(path: string): boolean {
  const [input, file] = [fstatSync(0), statSync(path)];
  return input.dev === file.dev && input.ino === file.ino;
}

/**
 * A key that only root may read is taken from the systemd credential of the same name, as pairbeat-web has one.
 * Credentials fail in some containers, so systemd may also have opened the key as standard input.
 */
function readKey(path: string, credentials: string | undefined): Buffer {
  try {
    return readBounded(path, inputBytesMax.settings);
  } catch (error) {
    const copy = credentials && join(credentials, basename(path));
    if ((error as NodeJS.ErrnoException).code === 'EACCES' && copy && existsSync(copy))
      return readBounded(copy, inputBytesMax.settings);
    if (isStandardInput(path)) return readBounded(0, inputBytesMax.settings);
    throw error;
  }
}

/** `address` is the one that the server has bound. */
export function checkSignIn({ users, hasActions, isPrivate, tls }: WebSettings, address: string): Result<void> {
  if (!hasActions && !isPrivate && !users?.isRequired) return success(undefined);
  const option = hasActions ? '--actions' : isPrivate ? '--private' : '--users';
  if (!isLoopback(address) && tls === undefined) return failure('web-option-needs-tls', { option, address });
  const accounts = accountReader(users?.file)();
  if (!accounts.ok) return accounts;
  if (accounts.value === undefined) return failure('web-option-needs-accounts', { option, path: users?.file ?? '' });
  return success(undefined);
}
