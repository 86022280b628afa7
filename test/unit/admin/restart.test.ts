/** The commits of a restart that is interrupted. */
import { expect, it } from 'vitest';
import { parseSnapshot } from '../../../src/admin/cib-session.ts';
import { type RestartSteps, restartResources } from '../../../src/admin/restart.ts';
import { success } from '../../../src/core/base/result.ts';
import { printCib } from '../../../src/core/cib/xml.ts';
import { cibOf, dummy } from '../planner/cluster.ts';

it.each([
  ['before the stop commits nothing', true, []],
  ['during the stop starts the resource again', false, ['stop begins', 'start ends']],
])('an interruption %s', async (_, isEarly, expected) => {
  const interruption = new AbortController();
  if (isEarly) interruption.abort();
  let text = printCib(cibOf(dummy('web')));
  const commits: string[] = [];
  const steps: RestartSteps = {
    source: {},
    interrupted: interruption.signal,
    read: async () => parseSnapshot({ text, base: '' }),
    async commit(_before, after, options) {
      text = printCib(after);
      commits.push(`${text.includes('"Stopped"') ? 'stop' : 'start'} ${Object.keys(options?.temporaryStep ?? {})}`);
      return success({ version: '1' });
    },
    async wait() {
      interruption.abort();
      return 1;
    },
  };
  const before = await steps.read();
  if (!before.ok) throw new Error(before.problem.code);
  expect(await restartResources(steps, before.value, ['web'])).not.toEqual(success(0));
  expect(commits).toEqual(expected);
});
