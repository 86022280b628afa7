/**
 * The worker process that runs unit tests against mutants. It starts vitest once and keeps its cache. An environment
 * variable selects the active mutant for each run. Jobs and results have the same form as in `worker.ts`.
 */
import { join } from 'node:path';
import { createVitest } from 'vitest/node';
import { projectRoot as root } from '../../../support/project-root.ts';
import { awakeVariable } from './instrument.ts';
import type { JobResult } from './worker.ts';

export interface UnitJob {
  readonly awake: number;
  /** The test files, relative to the project root. */
  readonly tests: readonly string[];
  /** The full name of the only test to run. */
  readonly title: string | undefined;
  /** The source files to load again. */
  readonly stale: readonly string[];
}

const config = join(root, 'test/simulation/simulator/mutation/vitest.mutants.config.ts');
const vitest = await createVitest('test', { config, root, watch: false, bail: 1, pool: 'threads', reporters: [{}] });

process.on('disconnect', () => process.exit(0));
process.on('message', (job: UnitJob) => {
  perform(job).then(
    (result) => process.send?.(result),
    (error: unknown) => process.send?.({ objection: `vitest: ${String(error)}`, reached: [] }),
  );
});
process.send?.('ready');

/** vitest prints a full name with ` > ` between its parts, but matches it with spaces. */
function patternOf(title: string): RegExp {
  return new RegExp(`^ ?${title.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replaceAll(' > ', '(?: > | )')}$`);
}

async function perform({ awake, tests, title, stale }: UnitJob): Promise<JobResult> {
  process.env[awakeVariable] = String(awake);
  for (const file of stale) vitest.invalidateFile(join(root, file));
  vitest.setGlobalTestNamePattern(title === undefined ? '' : patternOf(title));
  vitest.state.filesMap.clear();
  const specifications = await vitest.getRelevantTestSpecifications(tests.map((test) => join(root, test)));
  if (specifications.length === 0) throw new Error(`no test file among ${tests.join(' ')}`);
  const objections: string[] = [];
  for (const specification of specifications) {
    const { testModules, unhandledErrors } = await vitest.runTestSpecifications([specification], true);
    for (const module of testModules) {
      if (module.ok() && [...module.children.allTests('passed')].length === 0) throw new Error('no test has run');
      if (module.ok()) continue;
      const [first] = module.children.allTests('failed');
      objections.push(`${module.relativeModuleId} > ${first?.fullName ?? 'cannot be loaded'}`);
    }
    if (unhandledErrors.length > 0) objections.push(`unhandled: ${String(unhandledErrors[0])}`);
    if (objections.length > 0) break;
  }
  return { ...(objections.length === 0 ? {} : { objection: objections.join('\n') }), reached: [] };
}
