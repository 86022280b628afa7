/** `pairbeat gmetric`: the figures of the pair for Ganglia, once (from cron) or again and again. */

import type { Command } from 'commander';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { pause } from '../../common/pause.ts';
import { fail, printProblem, succeed } from '../../common/report.ts';
import { wholeNumber } from '../option-values.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

interface Options extends CommonOptions {
  readonly every?: number;
  readonly program: string;
  readonly conf?: string;
}

/** As cron calls it. */
const defaultIntervalSeconds = 60;

export function addGmetric(program: Command, session: Session): void {
  const command = program
    .command('gmetric')
    .description("hand the figures of this pair to Ganglia's gmetric, once; needs no rights")
    .option('--every <seconds>', 'again and again, until Ctrl-C', wholeNumber(1, 86_400))
    .option('--program <file>', 'gmetric, if it is elsewhere', 'gmetric')
    .option('--conf <file>', 'gmond.conf, if it is elsewhere');
  withCommonOptions(command).action(async (options: Options) => {
    const invocation = invocationOf(session, 'gmetric', options);
    const { interrupted } = session.terminal;
    const { runDir } = directoriesOf(session, options);
    const { program: file, conf, every } = options;
    const request = {
      runDir,
      program: file,
      everySeconds: every ?? defaultIntervalSeconds,
      ...(conf === undefined ? {} : { conf }),
    };
    for (;;) {
      const sent = await session.services.tellGanglia(request);
      // A collector that is started again is told the next time.
      const isTemporary = every !== undefined && !sent.ok && sent.problem.code === 'gmetric-failed';
      if (isTemporary) printProblem(session.terminal, invocation.request, sent.problem);
      else if (!sent.ok) return session.finish(fail(invocation, sent.problem));
      else if (every === undefined) {
        const figures = sent.value;
        return session.finish(succeed(invocation, { figures }, () => `${figures} figures were handed to gmetric.\n`));
      }
      await pause((every ?? defaultIntervalSeconds) * 1000, interrupted);
      if (interrupted.aborted) return session.finish(exitCodes.ok);
    }
  });
}
