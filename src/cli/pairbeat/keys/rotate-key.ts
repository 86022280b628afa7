/**
 * `pairbeat rotate-key`: replaces the authkeys key of a running pair, without a moment in which the nodes reject each
 * other's packets. This file handles the options and the output, and rotate.ts performs the steps.
 *
 * Both nodes finish each step before the next begins: `add` accepts the new key, `sign` signs with it, and `remove`
 * drops the old key.
 */

import { type Command, InvalidArgumentError, Option } from 'commander';
import { keygenMethods } from '../../../admin/keygen.ts';
import type { RotationStep } from '../../../admin/keys/authkeys-text.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { fail, succeed } from '../../common/report.ts';
import { wrap } from '../../common/text.ts';
import { wholeNumber } from '../option-values.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';
import { type RotateOptions, rotate } from './rotate.ts';

interface RotateKeyOptions extends CommonOptions {
  readonly method?: string;
  readonly to?: number;
  readonly new?: boolean;
  /** It is `true` for `--step` without a name, which performs whichever step is next (`only: 'any'`). */
  readonly step?: RotationStep | true;
  readonly dryRun?: boolean;
  readonly wait: number;
  readonly peerFile?: string;
}

export function addRotateKey(program: Command, session: Session): void {
  const command = program
    .command('rotate-key')
    .description('replace the key of a running pair, step by step on both nodes')
    .addOption(
      new Option(
        '--method <method>',
        'method of the new key (default: aes256gcm, or the current one if it encrypts)',
      ).choices([...keygenMethods, 'sha1']),
    )
    .option('--step [step]', 'perform only the next step; optionally require it to be add, sign or remove', stepName)
    .option('--dry-run', 'print the next step, and change nothing')
    .option('--wait <seconds>', 'how long to wait for the peer', wholeNumber(0, 86_400), 60)
    .option('--peer-file <file>', 'write the authkeys for the peer to this file')
    .option('--to <n>', 'number of the new key, if authkeys does not record it', wholeNumber(0, 15))
    .option('--new', 'begin a new rotation after a completed one');
  withCommonOptions(command).action(async (options: RotateKeyOptions) => {
    const invocation = invocationOf(session, 'rotate-key', options);
    const { terminal } = session;
    const print = (text: string, commands: readonly string[] = []) => {
      if (invocation.json) return;
      terminal.out(wrap(text, terminal.columns, '   ', ''));
      // Commands are not wrapped, so that they can be copied.
      for (const line of commands) terminal.out(`     ${line}\n`);
    };
    const wanted: RotateOptions = {
      directories: directoriesOf(session, options),
      isNew: options.new === true,
      dryRun: options.dryRun === true,
      waitMs: options.wait * 1000,
      interrupted: terminal.interrupted,
      print,
      ...(options.method === undefined ? {} : { method: options.method }),
      ...(options.to === undefined ? {} : { to: options.to }),
      ...(options.step === undefined ? {} : { only: options.step === true ? 'any' : options.step }),
      ...(options.peerFile === undefined ? {} : { peerFile: options.peerFile }),
    };
    const rotated = await rotate(wanted);
    if (!rotated.ok) return session.finish(fail(invocation, rotated.problem));
    const { state } = rotated.value;
    // `waiting` means that the peer must perform its step before this node can continue.
    const code = state === 'waiting' ? exitCodes['not-yet-in-effect'] : exitCodes.ok;
    const text = () =>
      state === 'waiting' && options.step === undefined
        ? wrap(
            'The rotation is not complete. Run this command again after the step above.',
            terminal.columns,
            '   ',
            '',
          )
        : '';
    // `succeed` prints the result as JSON or text, and `finish` sets the exit code of the process.
    session.finish(succeed(invocation, { rotation: rotated.value }, text, code));
  });
}

function stepName(text: string): RotationStep {
  if (text === 'add' || text === 'sign' || text === 'remove') return text;
  throw new InvalidArgumentError('It must be add, sign or remove.');
}
