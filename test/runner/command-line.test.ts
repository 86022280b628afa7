import { execa } from 'execa';
import { expect, it } from 'vitest';
import { projectRoot } from '../support/project-root.ts';

it.each([
  ['an unknown suite', ['lba'], {}, 'There is no suite "lba"'],
  ['an unknown part', ['packages', 'dep'], {}, 'has no part "dep"'],
  ['its own option after the suite', ['lab', '--failed'], {}, 'must stand before'],
  ['a mistyped second file', ['runner/lock.test.ts', 'typo.test.ts'], {}, 'No test file matches "typo.test.ts"'],
  ['a time for a tier that has no record', ['--tier', 'ci', '--minutes', '5'], {}, '--minutes needs'],
  ['a time that is no number', ['--tier', 'rotation', '--minutes', '1h'], {}, '--minutes needs'],
  ['an option that npm has taken for itself', [], { npm_config_tier: 'ci' }, 'npm test -- --tier'],
])('the runner refuses %s', async (_what, args, env, message) => {
  // With --list, a runner that fails to refuse starts no test.
  const argv = ['test/runner/main.ts', '--list', ...args];
  const ended = await execa(process.execPath, argv, { cwd: projectRoot, env, reject: false });
  expect(ended).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(message) });
});
