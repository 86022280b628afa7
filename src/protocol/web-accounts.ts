/**
 * The format of the web page's accounts (`/etc/ha.d/web-users`), which `pairbeat web-user` writes and `pairbeat serve`
 * reads. Each line is `NAME:ROLE:scrypt:SALT:KEY`, with the salt and the key in hexadecimal.
 */
import { randomBytes, scrypt, timingSafeEqual } from 'node:crypto';
import { failure, type Result, success } from '../core/base/result.ts';

export const accountsFileName = 'web-users';

/** A viewer sees the details. An operator may also run actions. */
export const roles = ['viewer', 'operator'] as const;
export type Role = (typeof roles)[number];

export interface Account {
  readonly name: string;
  readonly role: Role;
  readonly salt: string;
  readonly key: string;
}

export const accountsMax = 1000;
export const passwordLength = { min: 8, max: 256 } as const;

/** The cost is one that OWASP recommends: 32 MiB, three times over. Another cost needs another name than `scrypt`. */
const cost = { N: 2 ** 15, r: 8, p: 3, maxmem: 64 * 1024 * 1024 };

export const isAccountName = (name: string): boolean => /^[a-z0-9_][a-z0-9_.@-]{0,63}$/.test(name);

/** Names are compared without capitals and outer spaces, which the keyboard of a phone adds unasked. */
export const accountNameOf = (typed: string): string => typed.trim().toLowerCase();

/** Problem codes: web-users-malformed. */
export function parseAccounts(text: string, path: string): Result<readonly Account[]> {
  const accounts: Account[] = [];
  for (const [index, written] of text.split('\n').entries()) {
    const line = written.trim();
    if (line === '' || line.startsWith('#')) continue;
    const [, name = '', role, salt = '', key = ''] =
      /^([^:]+):(viewer|operator):scrypt:([0-9a-f]{32}):([0-9a-f]{64})$/.exec(line) ?? [];
    if (!isAccountName(name) || accounts.length === accountsMax || accounts.some((other) => other.name === name))
      return failure('web-users-malformed', { path, line: index + 1 });
    accounts.push({ name, role: role as Role, salt, key });
  }
  return success(accounts);
}

export function accountsText(accounts: readonly Account[]): string {
  const lines = accounts.map(({ name, role, salt, key }) => `${name}:${role}:scrypt:${salt}:${key}\n`);
  return `# The accounts of the web page. Change them with "pairbeat web-user".\n${lines.join('')}`;
}

export async function createAccount(name: string, role: Role, password: string): Promise<Account> {
  const salt = randomBytes(16).toString('hex');
  return { name, role, salt, key: (await deriveKey(password, salt)).toString('hex') };
}

/** Takes as long without an account, so that the time does not tell which names exist. */
export async function isPasswordOf(account: Account | undefined, password: string): Promise<boolean> {
  const key = await deriveKey(password, account?.salt ?? '00'.repeat(16));
  return account !== undefined && timingSafeEqual(key, Buffer.from(account.key, 'hex'));
}

/** The password is normalized, because a terminal and a browser may encode an accented letter differently. */
function deriveKey(password: string, salt: string): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    scrypt(password.normalize('NFKC'), Buffer.from(salt, 'hex'), 32, cost, (error, key) =>
      error === null ? resolve(key) : reject(error),
    );
  });
}
