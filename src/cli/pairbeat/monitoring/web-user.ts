/**
 * `pairbeat web-user add|remove|list`: manages the accounts of this node's web page. A password comes from a prompt or
 * from standard input, because other users can see a command line.
 */
import { join } from 'node:path';
import { type Command, Option } from 'commander';
import { readAccounts, writeAccounts } from '../../../admin/web-users.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { operatorGroup } from '../../../protocol/sockets.ts';
import {
  type Account,
  accountNameOf,
  accountsFileName,
  accountsMax,
  createAccount,
  isAccountName,
  passwordLength,
  type Role,
  roles,
} from '../../../protocol/web-accounts.ts';
import { fail, succeed, warn } from '../../common/report.ts';
import type { Terminal } from '../../common/terminal.ts';
import { type Action, describeActions } from '../actions.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session } from '../session.ts';
import { readPassword } from '../tasks/password.ts';

interface Options extends CommonOptions {
  readonly users?: string;
  readonly role?: Role;
}

/** What an action has found. `isChanged` says that `accounts` must be written. */
interface Outcome {
  readonly accounts: readonly Account[];
  readonly isChanged: boolean;
  readonly text: string;
}

const actions: readonly Action[] = [
  {
    name: 'add',
    operands: '<name>',
    summary: 'add or replace an account; the password comes from a prompt or standard input',
    options: ['--role'],
    example: 'alice --role operator',
  },
  { name: 'remove', operands: '<name>', summary: 'remove an account from this node', example: 'alice' },
  { name: 'list', summary: 'list the accounts of this node, with their roles' },
];

export function addWebUser(program: Command, session: Session): void {
  const command = program
    .command('web-user')
    .argument('[action...]', '"add NAME", "remove NAME" or "list" (the default); add asks for the password or reads it')
    .description("add, remove or list the accounts of this node's web page")
    .addOption(
      new Option('--role <role>', 'add: a viewer (default) sees details, an operator also acts').choices(roles),
    )
    .option('--users <file>', 'file of accounts (web-users in the configuration directory)')
    .option('--ha-dir <dir>', 'configuration directory (PAIRBEAT_HA_DIR, /etc/ha.d)')
    .option('--json', 'print JSON: {path, users: [{name, role}]}')
    .action(async (words: readonly string[], options: Options) => {
      const invocation = invocationOf(session, 'web-user', options);
      const path = options.users ?? join(directoriesOf(session, options).haDir, accountsFileName);
      const outcome = await perform(words, path, options.role, session.terminal);
      if (!outcome.ok) return session.finish(fail(invocation, outcome.problem));
      const { accounts, isChanged, text } = outcome.value;
      if (isChanged) {
        const written = writeAccounts(path, accounts, await session.services.groupId?.(operatorGroup));
        if (!written.ok) return session.finish(fail(invocation, written.problem));
        if (!written.value)
          warn(invocation, `${path} could not be given to the group ${operatorGroup}, so only you can read it`);
      }
      const users = accounts.map(({ name, role }) => ({ name, role }));
      session.finish(succeed(invocation, { path, users }, () => text));
    });
  describeActions(command, actions);
}

async function perform(
  [verb = 'list', name, ...surplus]: readonly string[],
  path: string,
  role: Role | undefined,
  terminal: Terminal,
): Promise<Result<Outcome>> {
  if (role !== undefined && verb !== 'add') return failure('usage', { reason: '--role belongs to "add".' });
  if (verb === 'list' && name === undefined) return list(path);
  if (name !== undefined && surplus.length === 0) {
    if (verb === 'add') return add(path, accountNameOf(name), role, terminal);
    if (verb === 'remove') return remove(path, accountNameOf(name));
  }
  // The words are not repeated, because one of them may be a password.
  return failure('usage', { reason: 'Use "add NAME", "remove NAME" or "list". A password is never an argument.' });
}

async function add(path: string, name: string, role: Role | undefined, terminal: Terminal): Promise<Result<Outcome>> {
  if (!isAccountName(name))
    return failure('usage', { reason: `A name has up to 64 letters, digits and _ . @ -, unlike '${name}'.` });
  // A file that cannot be used is reported before the password is typed.
  const before = readAccounts(path);
  if (!before.ok) return before;
  const question = { prompt: `Password for ${name}: `, file: '-', newLength: passwordLength };
  const password = await readPassword(question, terminal, (reason) => failure('web-password-unusable', { reason }));
  if (!password.ok) return password;
  const old = before.value.find((account) => account.name === name);
  const account = await createAccount(name, role ?? old?.role ?? 'viewer', password.value);
  // The file is read again, so that a change made during the prompt is kept.
  const current = readAccounts(path);
  if (!current.ok) return current;
  const others = current.value.filter((other) => other.name !== name);
  if (others.length >= accountsMax) return failure('usage', { reason: `${path} has ${accountsMax} accounts already.` });
  const text = `${old === undefined ? 'Added' : 'Replaced'} the ${account.role} ${name} in ${path}. The peer has its own accounts.\n`;
  return success({ accounts: [...others, account], isChanged: true, text });
}

function remove(path: string, name: string): Result<Outcome> {
  const before = readAccounts(path);
  if (!before.ok) return before;
  const accounts = before.value.filter((account) => account.name !== name);
  if (accounts.length === before.value.length) return failure('web-user-unknown', { path, name });
  return success({ accounts, isChanged: true, text: `Removed ${name} from ${path}. The peer has its own accounts.\n` });
}

function list(path: string): Result<Outcome> {
  const accounts = readAccounts(path);
  if (!accounts.ok) return accounts;
  const width = Math.max(...accounts.value.map(({ name }) => name.length));
  const text = accounts.value.map(({ name, role }) => `${name.padEnd(width)}  ${role}\n`).join('');
  return success({ accounts: accounts.value, isChanged: false, text: text || `${path} has no accounts.\n` });
}
