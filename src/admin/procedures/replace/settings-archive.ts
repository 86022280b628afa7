/** Carries /etc/ha.d to the new host. tar keeps modes and links, and maps owners and groups by their names. */
import { execa } from 'execa';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { makeDirectoryDurably, syncTree } from '../../../durable/files.ts';
import { lastLines } from '../../ssh.ts';

/** In base64, this fits into one line of the connection. */
const megabytesMax = 5;
const timeout = 60_000;

export async function packSettings(haDir: string): Promise<Result<string>> {
  const { failed, isMaxBuffer, stdout, stderr } = await execa('tar', ['-czf', '-', '-C', haDir, '.'], {
    encoding: 'buffer',
    maxBuffer: megabytesMax << 20,
    reject: false,
    timeout,
  });
  if (isMaxBuffer) return failure('replace-settings-too-large', { folder: haDir, megabytesMax });
  const reason = lastLines(Buffer.from(stderr).toString());
  return failed ? failure('procedure-step-failed', { reason }) : success(Buffer.from(stdout).toString('base64'));
}

/** Throws if tar fails. */
export async function unpackSettings(haDir: string, archive: string): Promise<void> {
  makeDirectoryDurably(haDir, 0o755);
  await execa('tar', ['-xzpf', '-', '--same-owner', '-C', haDir], { input: Buffer.from(archive, 'base64'), timeout });
  syncTree(haDir);
}
