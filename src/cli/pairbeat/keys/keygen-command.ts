/**
 * `pairbeat keygen`: prints an authkeys file with a random key, or installs it with `--write`. src/admin/keygen.ts
 * generates and writes the file.
 */

import { type Command, Option } from 'commander';
import { authkeysText, type KeygenOptions, keygenMethods, writeAuthkeys } from '../../../admin/keygen.ts';
import { fail, succeed } from '../../common/report.ts';
import { wholeNumber } from '../option-values.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

export function addKeygen(program: Command, session: Session): void {
  const command = program
    .command('keygen')
    .description('generate an authkeys file with a random key')
    .addOption(
      new Option('--method <method>', 'how packets are signed or encrypted')
        .choices(keygenMethods)
        .default('aes256gcm'),
    )
    .option('--index <n>', 'number of the key', wholeNumber(1, 15), 1)
    .option('--write', 'write <ha-dir>/authkeys (mode 0600) instead of printing; never overwrites');
  withCommonOptions(command).action((options: CommonOptions & KeygenOptions & { readonly write?: boolean }) => {
    const invocation = invocationOf(session, 'keygen', options);
    const text = authkeysText(options);
    const { method, index } = options;
    if (!options.write) return session.finish(succeed(invocation, { method, index, authkeys: text }, () => text));
    const written = writeAuthkeys(directoriesOf(session, options).haDir, text);
    if (!written.ok) return session.finish(fail(invocation, written.problem));
    const path = written.value;
    // The key is not printed, because terminals may be logged.
    session.finish(
      succeed(
        invocation,
        { method, index, path },
        () => `${path} written. Copy it to the peer, with mode 0600 and owner root.\n`,
      ),
    );
  });
}
