import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { Supervisor } from '../../../src/container/supervisor.ts';
import { until } from '../../support/soon.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

function supervise(script: string) {
  const file = join(temporaryDirectory(), 'started');
  const stop = new AbortController();
  const ends: unknown[] = [];
  const exitCode = new Supervisor({
    daemon: { args: ['-e', `const file = process.argv[1]; ${script}`, file] },
    web: undefined,
    stopped: stop.signal,
    daemonAnswers: async () => true,
    warn: ({ fields }) => ends.push(fields['end']),
  }).run();
  return { file, stop, ends, exitCode };
}

it.each([0, 4, 6])('restarts a crashed daemon, but not one that exits with %i', async (code) => {
  const { ends, exitCode } = supervise(
    `if (fs.existsSync(file)) process.exit(${code}); fs.writeFileSync(file, ''); process.exit(1)`,
  );
  expect([await exitCode, ends]).toEqual([code, ['exit code 1']]);
});

it('passes a stop on, and waits for the exit code of the daemon', async () => {
  const { file, stop, ends, exitCode } = supervise(
    "process.on('SIGTERM', () => process.exit(9)); fs.writeFileSync(file, ''); setTimeout(() => {}, 300000)",
  );
  await until(() => existsSync(file));
  stop.abort();
  expect([await exitCode, ends]).toEqual([9, []]);
});
