/** `npm test -- scheduler-cases --mutated N`: development cases changed from seeds, answered by Pairbeat and `crm_simulate`. */
import type { SchedulerCase } from './cases.ts';
import { mutate } from './mutate.ts';
import { oracleVersion } from './oracle.ts';
import { judgeSeeds, type Subject } from './seeds.ts';
import { show, shrinkAndShow } from './show.ts';
import { summary } from './statistics.ts';

export interface MutatedOptions {
  /** How many, as written on the command line; undefined where one seed is asked for. */
  mutated: string | undefined;
  first: string;
  jobs: string;
  seed: string | undefined;
  show: boolean;
  shrink: boolean;
  list: boolean;
  strict: boolean;
}

export async function runMutated(cases: readonly SchedulerCase[], options: MutatedOptions): Promise<void> {
  const version = oracleVersion();
  if (version === undefined) {
    console.log('crm_simulate is not here (Debian: pacemaker-cli-utils): nothing compared');
    return;
  }
  const subject = (seed: number): Subject => ({ ...mutate(cases, seed), features: [] });
  const { strict, list } = options;
  if (options.seed !== undefined) {
    const one = subject(Number(options.seed));
    await (options.shrink ? shrinkAndShow(one, strict) : show(one));
    return;
  }
  const first = Number(options.first);
  const count = Number(options.mutated);
  const resolutions = await judgeSeeds(subject, { first, count, jobs: Number(options.jobs), list, strict });
  console.log(`development cases changed from seeds ${first} to ${first + count - 1} against ${version}`);
  console.log(summary(resolutions));
}
