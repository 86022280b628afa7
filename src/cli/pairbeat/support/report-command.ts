/**
 * `pairbeat report`: writes one archive for a support request, built by src/admin/local/report-archive.ts. With
 * `--peer`, it runs the same command on the peer over ssh, and includes that archive.
 */

import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import { execaSync } from 'execa';
import { ask } from '../../../client/connection.ts';
import { createDurably } from '../../../durable/files.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { fail, succeed, warn } from '../../common/report.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

interface ReportOptions extends CommonOptions {
  readonly hours: string;
  readonly output?: string;
  readonly peer?: string;
}

export function addReport(program: Command, session: Session): void {
  const command = program
    .command('report')
    .description('archive the configuration, status, logs and journal, without keys and passwords')
    .option('--hours <number>', 'how many hours of the journal to include', '24')
    .option('--peer <host>', "also fetch the peer's report, over ssh")
    .option('--output <file>', 'the file to write, or - for standard output (default: pairbeat-report.tar.gz)');
  withCommonOptions(command).action(async (options: ReportOptions) => {
    const invocation = invocationOf(session, 'report', options);
    const hours = Number(options.hours);
    const file = options.output ?? 'pairbeat-report.tar.gz';
    if (!(hours > 0 && Number.isFinite(hours))) {
      const reason = `--hours takes a number, not '${options.hours}'.`;
      return session.finish(fail(invocation, { code: 'usage', fields: { reason } }));
    }
    if (file !== '-' && existsSync(file))
      return session.finish(fail(invocation, { code: 'export-exists', fields: { path: file } }));
    const directories = directoriesOf(session, options);
    const status = await ask(directories.runDir, 'status', {});
    const shown = JSON.stringify(status.ok ? status.value : status.problem, null, 2);
    const theirs = options.peer === undefined ? undefined : fetchFrom(options.peer, hours);
    let check = '';
    await session.services.check({ directory: directories.haDir, asHeartbeat: false, json: false }, (text) => {
      check += text;
    });
    const report = await session.services.collectReport({
      directories,
      hours,
      status: shown,
      check,
      peer: theirs?.archive,
    });
    if (!report.ok) return session.finish(fail(invocation, report.problem));
    const { bytes, files, warning } = report.value;
    if (warning !== undefined) warn(invocation, warning);
    // Without the peer's part the archive is still written, but it is not what was asked for.
    const code = theirs?.reason === undefined ? exitCodes.ok : exitCodes.error;
    if (theirs?.reason !== undefined)
      warn(
        invocation,
        `the archive lacks the peer's report: ${theirs.reason.replace(/\.$/, '')}. It needs ssh as root without a prompt (docs/start/init.md). Or run "pairbeat report" there.`,
      );
    if (file === '-') {
      if (invocation.json) warn(invocation, '--json has no effect with --output -');
      process.stdout.write(bytes);
      return session.finish(code);
    }
    try {
      createDurably(file, bytes, 0o600);
    } catch (error) {
      const fields = { path: file, error: (error as NodeJS.ErrnoException).code ?? String(error) };
      return session.finish(fail(invocation, { code: 'file-not-writable', fields }));
    }
    const text = () => `${file} written: ${files.join(', ')}.\nReview the archive before you send it.\n`;
    session.finish(succeed(invocation, { file, files, bytes: bytes.length }, text, code));
  });
}

function fetchFrom(host: string, hours: number): { readonly archive?: Buffer; readonly reason?: string } {
  const options = ['-o', 'BatchMode=yes', '-o', 'ConnectTimeout=10', '--', host];
  const command = `pairbeat report --hours ${hours} --output -`;
  const ssh = execaSync('ssh', [...options, command], {
    encoding: 'buffer',
    stripFinalNewline: false,
    maxBuffer: 1 << 30,
    timeout: 120_000,
    reject: false,
  });
  if (!ssh.failed && ssh.stdout.length > 0) return { archive: Buffer.from(ssh.stdout) };
  if (ssh.exitCode === undefined) return { reason: ssh.originalMessage || `ended by ${ssh.signal}` };
  return { reason: Buffer.from(ssh.stderr).toString().trim().split('\n').at(-1) || `exit ${ssh.exitCode}` };
}
