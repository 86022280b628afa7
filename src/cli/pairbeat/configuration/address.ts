/**
 * `pairbeat add-address` and `remove-address`: edit one line of this node's haresources, and have the running daemon
 * reload it. If the daemon refuses, the old file is restored. The peer's file is not changed, so the command prints
 * what to run there.
 *
 * `succeed` and `fail` print a result or a problem as text or JSON, as the `invocation` says, and return the exit code.
 * `session.finish` sets it as that of the command.
 */

import { statSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { readSettingsText } from '../../../admin/input-text.ts';
import { replaceFile } from '../../../admin/replace-file.ts';
import { reasonOf } from '../../../client/bounded-input.ts';
import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { maskEmbeddedSecrets } from '../../../core/base/secret.ts';
import { addAddress, type HaresourcesEdit, removeAddress } from '../../../core/config/edit-haresources.ts';
import { copyDurably, renameDurably } from '../../../durable/files.ts';
import { reloadText } from '../../../protocol/reload-text.ts';
import { fail, succeed } from '../../common/report.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';
import { reloadTimeoutMs } from './reload.ts';

interface AddressOptions extends CommonOptions {
  readonly group?: string;
  readonly dryRun?: boolean;
}

type Edit = (text: string, address: string, group?: string) => Result<HaresourcesEdit>;

export function addAddressCommands(program: Command, session: Session): void {
  addEditCommand(program, session, 'add-address', 'add an address to a running group', addAddress);
  addEditCommand(program, session, 'remove-address', 'remove an address from a running group', removeAddress);
}

function addEditCommand(program: Command, session: Session, name: string, description: string, edit: Edit): void {
  const command = program
    .command(name)
    .argument('<address>', 'written as in haresources: 192.168.1.101/24/eth0')
    .description(description)
    .option('--group <key>', 'the group to change, if haresources has several')
    .option('--dry-run', 'print the new line, and change nothing');
  withCommonOptions(command).action(async (address: string, options: AddressOptions) => {
    const invocation = invocationOf(session, name, options);
    const { haDir, runDir } = directoriesOf(session, options);
    // Crm mode ignores haresources, so an edit of a file that is left over would seem to work and change nothing.
    const status = await ask(runDir, 'status', {});
    if (status.ok && status.value.resourceManager === 'crm')
      return session.finish(fail(invocation, { code: 'address-edit-in-crm-mode', fields: { command: name } }));
    const path = join(haDir, 'haresources');
    // A dry run first, so that an invalid edit is reported before the address is checked against this machine.
    const planned = editFile(path, (text) => edit(text, address, options.group), true);
    if (!planned.ok) return session.finish(fail(invocation, planned.problem));
    // `whyCannotStart` returns why the address could not be started on this machine, or undefined if it could.
    const reason = name === 'add-address' ? await session.services.whyCannotStart(haDir, address) : undefined;
    if (reason !== undefined)
      return session.finish(fail(invocation, { code: 'address-cannot-start-here', fields: { address, reason } }));
    const edited = editFile(path, (text) => edit(text, address, options.group), options.dryRun === true);
    if (!edited.ok) return session.finish(fail(invocation, edited.problem));
    const { group, line, backup } = edited.value;
    if (options.dryRun === true)
      return session.finish(
        succeed(invocation, { group, line }, () => `The line of ${group} in ${path} would be:\n  ${line}\n`),
      );
    const reloaded = await ask(runDir, 'reload', {}, { timeoutMs: reloadTimeoutMs });
    if (!reloaded.ok && reloaded.problem.code !== 'daemon-not-running') {
      // The daemon has applied nothing, so the file must match the active configuration again.
      renameDurably(backup, path);
      return session.finish(fail(invocation, reloaded.problem));
    }
    const peerCommand = `pairbeat ${name} ${address} --group ${group}`;
    const text = (): string =>
      `The line of ${group} in ${path} is now:\n  ${line}\n(previous file: ${backup})\n` +
      (reloaded.ok
        ? reloadText(reloaded.value)
        : 'heartbeat is not running here. The change takes effect at its next start.\n') +
      `Now run on the peer: ${peerCommand}\n`;
    const reload = reloaded.ok ? { reload: reloaded.value } : {};
    session.finish(succeed(invocation, { group, line, backup, onTheOtherNode: peerCommand, ...reload }, text));
  });
}

interface EditedFile {
  readonly group: string;
  /** The changed line, after the change and with its secrets masked. */
  readonly line: string;
  readonly backup: string;
}

/**
 * Replaces the file atomically, and keeps the previous version as `FILE.before`. With `dryRun`, it only computes the
 * result.
 */
function editFile(path: string, edit: (text: string) => Result<HaresourcesEdit>, dryRun: boolean): Result<EditedFile> {
  const backup = `${path}.before`;
  try {
    const before = readSettingsText(path);
    const edited = edit(before);
    if (!edited.ok) return edited;
    const { text, group } = edited.value;
    const old = before.split('\n');
    const line = text.split('\n').find((candidate, at) => candidate !== old[at]) ?? '';
    if (!dryRun) {
      copyDurably(path, backup);
      const replaced = replaceFile(path, text, statSync(path).mode & 0o777);
      if (!replaced.ok) return replaced;
    }
    return success({ group: maskEmbeddedSecrets(group), line: maskEmbeddedSecrets(line), backup });
  } catch (error) {
    return failure('file-not-writable', { path, error: reasonOf(error) });
  }
}
