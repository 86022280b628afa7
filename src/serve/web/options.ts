/** The options of the web page's server, and the check that they can work together. */
import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { BlockList, isIPv6 } from 'node:net';
import { createSecureContext } from 'node:tls';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { WebSettings } from '../../protocol/serve-options.ts';
import type { DemoView } from '../../protocol/web-api.ts';
import { accountReader } from './account-file.ts';

export interface DemoHook {
  view(): DemoView;
  press(button: string): Promise<Result<undefined>>;
  /** The run directories of both nodes. */
  readonly runDirs: readonly string[];
}

export interface WebOptions extends WebSettings {
  readonly runDir: string;
  readonly demo?: DemoHook;
  /** The folder of the bundled page, and the programs of the commands. The defaults are those of this installation. */
  readonly pageDir?: string;
  readonly programOf?: (name: string) => readonly [file: string, ...args: string[]];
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

/** Problem codes: web-tls-unusable. */
export function loadTls(files: WebSettings['tls']): Result<Tls | undefined> {
  if (files === undefined) return success(undefined);
  try {
    const pair = { cert: readFileSync(files.certificateFile), key: readFileSync(files.keyFile) };
    createSecureContext(pair);
    return success({ ...pair, certificate: new X509Certificate(pair.cert) });
  } catch (error) {
    return failure('web-tls-unusable', { ...files, reason: (error as Error).message });
  }
}

/** `address` is the one that the server has bound. */
export function checkSignIn({ users, hasActions, tls }: WebSettings, address: string): Result<void> {
  if (hasActions !== true && users?.isRequired !== true) return success(undefined);
  const option = hasActions === true ? '--actions' : '--users';
  if (!isLoopback(address) && tls === undefined) return failure('web-option-needs-tls', { option, address });
  const accounts = accountReader(users?.file)();
  if (!accounts.ok) return accounts;
  if (accounts.value === undefined) return failure('web-option-needs-accounts', { option, path: users?.file ?? '' });
  return success(undefined);
}
