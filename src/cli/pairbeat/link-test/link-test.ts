/**
 * `pairbeat link-test`: measures loss and delay on every link, in both directions. A running daemon sends the probes.
 * Without one, or with `--port`, the command sends them itself, and must run on both nodes at once. It exits with 1 if
 * any link is unreliable.
 */

import type { Command } from 'commander';
import { ask } from '../../../client/connection.ts';
import type { Result } from '../../../core/base/result.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { LinkTestReport } from '../../../protocol/link-test.ts';
import { askContactCause, contactCauseText } from '../../common/contact-cause.ts';
import { fail, type Invocation, succeed } from '../../common/report.ts';
import { wholeNumber } from '../option-values.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';
import { judgeLinks, linkTestText } from './link-test-text.ts';

interface Options extends CommonOptions {
  readonly seconds: number;
  readonly port?: number;
}

/** The UDP port for a test without the daemon. */
const defaultSidePort = 6940;
const answerTimeoutMs = 60_000;

export function addLinkTest(program: Command, session: Session): void {
  const command = program
    .command('link-test')
    .description('measure loss and delay on every link, in both directions')
    .option('--seconds <n>', 'how long to probe', wholeNumber(1, 120), 10)
    .option(
      '--port <n>',
      `test without the daemon, on this UDP port (default if none runs: ${defaultSidePort})`,
      wholeNumber(1, 65_535),
    );
  withCommonOptions(command).action(async (options: Options) => {
    const invocation = invocationOf(session, 'link-test', options);
    const report = await run(session, invocation, options);
    if (!report.ok) return session.finish(fail(invocation, report.problem));
    const verdicts = judgeLinks(report.value);
    // `carries` means that the link alone is reliable enough to keep the pair connected.
    const code = verdicts.length > 0 && verdicts.every(({ carries }) => carries) ? exitCodes.ok : exitCodes.error;
    const hasDaemonFailed = code !== exitCodes.ok && report.value.sidePort === undefined;
    const noContact = hasDaemonFailed ? await askContactCause(directoriesOf(session, options).runDir) : undefined;
    const text = (): string =>
      linkTestText(session.terminal, report.value) + contactCauseText(noContact, session.terminal.columns);
    session.finish(succeed(invocation, { linkTest: report.value, verdicts, noContact }, text, code));
  });
}

async function run(session: Session, invocation: Invocation, options: Options): Promise<Result<LinkTestReport>> {
  const { terminal, services } = session;
  const { runDir, haDir } = directoriesOf(session, options);
  const printProgress = (text: string): void => {
    if (terminal.interactive && !invocation.json) terminal.error(`${text}\n`);
  };
  if (options.port === undefined) {
    printProgress(`Probing for ${options.seconds} s; the resources are not affected ...`);
    const timeoutMs = options.seconds * 1000 + 10_000;
    const answer = await ask(runDir, 'linkTest', { seconds: options.seconds }, { timeoutMs });
    if (answer.ok || answer.problem.code !== 'daemon-not-running') return answer;
  }
  const port = options.port ?? defaultSidePort;
  printProgress(`Testing without the daemon: waiting for "pairbeat link-test" on the peer, UDP port ${port} ...`);
  const { seconds } = options;
  return services.testLinksAlone(haDir, {
    durationMs: seconds * 1000,
    port,
    peerWaitMs: answerTimeoutMs,
    signal: terminal.interrupted,
  });
}
