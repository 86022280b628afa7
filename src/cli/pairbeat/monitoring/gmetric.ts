/**
 * `pairbeat gmetric`: sends the pair's metrics to Ganglia through its `gmetric` program, either once (for cron) or
 * repeatedly with `--every`.
 */

import type { Command } from 'commander';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { MetricSettings } from '../../../protocol/serve-options.ts';
import { pause } from '../../common/pause.ts';
import { fail, printProblem, succeed } from '../../common/report.ts';
import { metricLabelsOption } from '../metric-labels-option.ts';
import { wholeNumber } from '../option-values.ts';
import { type CommonOptions, directoriesOf, invocationOf, type Session, withCommonOptions } from '../session.ts';

interface Options extends CommonOptions, MetricSettings {
  readonly every?: number;
  readonly program: string;
  readonly conf?: string;
}

/** The interval assumed without `--every`, where cron usually runs the command every minute. */
const defaultIntervalSeconds = 60;

export function addGmetric(program: Command, session: Session): void {
  const command = program
    .command('gmetric')
    .description("send the pair's metrics to Ganglia; needs no privileges")
    .option('--every <seconds>', 'repeat at this interval until Ctrl-C', wholeNumber(1, 86_400))
    .option('--program <file>', 'path of the gmetric program', 'gmetric')
    .option('--conf <file>', 'path of gmond.conf')
    .addOption(metricLabelsOption());
  withCommonOptions(command).action(async (options: Options) => {
    const invocation = invocationOf(session, 'gmetric', options);
    const { interrupted } = session.terminal;
    const { runDir } = directoriesOf(session, options);
    const { program: file, conf, every } = options;
    const request = {
      runDir,
      program: file,
      metricLabels: options.metricLabels,
      everySeconds: every ?? defaultIntervalSeconds,
      ...(conf === undefined ? {} : { conf }),
    };
    for (;;) {
      const sent = await session.services.sendToGanglia(request);
      // With `--every`, a failed send is retried in the next round, because the collector may be restarting.
      const isTemporary = every !== undefined && !sent.ok && sent.problem.code === 'gmetric-failed';
      if (isTemporary) printProblem(session.terminal, invocation.request, sent.problem);
      else if (!sent.ok) return session.finish(fail(invocation, sent.problem));
      else if (every === undefined) {
        const figures = sent.value;
        return session.finish(succeed(invocation, { figures }, () => `Sent ${figures} metrics to gmetric.\n`));
      }
      await pause((every ?? defaultIntervalSeconds) * 1000, interrupted);
      if (interrupted.aborted) return session.finish(exitCodes.ok);
    }
  });
}
