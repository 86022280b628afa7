/** Runs the client program of a device. */
import { execa } from 'execa';
import { type Result, success } from '../../../../core/base/result.ts';
import { type Access, unusable } from './kind.ts';

export async function runClient(
  access: Access,
  [program, ...args]: readonly [string, ...string[]],
  environment: Readonly<Record<string, string>> = {},
): Promise<Result<string>> {
  const { failed, timedOut, stdout, stderr } = await execa(program, args, {
    // The daemon has neither the user's ssh agent nor their locale.
    extendEnv: false,
    env: { PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', LC_ALL: 'C', ...environment },
    stdin: 'ignore',
    timeout: 60_000,
    reject: false,
  });
  if (!failed) return success(stdout);
  const said = (stderr ?? '').trim().split(/\r?\n/).slice(-2).join(' ');
  return unusable(access, timedOut ? 'it did not answer within a minute' : said || `${program} failed`);
}
