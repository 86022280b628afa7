/** Tests that an acknowledged `commit-lost` stays acknowledged. */
import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { success } from '../../../../src/core/base/result.ts';
import { createLostCommits } from '../../../../src/daemon/state/lost-commits.ts';

const diverged = (digest: string) => ({
  code: 'configuration-diverged',
  fields: { lost: digest === 'a' ? '0.3.0' : '0.5.0', winner: '0.4.0', digest },
});

it('raises no alarm when the store reports an acknowledged version again, also during a start', async () => {
  let stored: Uint8Array = new Uint8Array();
  const disk = {
    read: async () => success(stored),
    async write(_name: string, bytes: Uint8Array) {
      stored = bytes;
      return success(undefined);
    },
  };
  const first = createLostCommits(() => 0);
  await first.open(disk, { write() {} });
  first.logged(diverged('a'));
  first.acknowledge();
  first.logged(diverged('a'));
  expect(first.alarms()).toEqual([]);
  await setImmediate();

  const second = createLostCommits(() => 0);
  for (const digest of ['a', 'b']) second.logged(diverged(digest));
  await second.open(disk, { write() {} });
  expect(second.alarms().map(({ problem }) => problem.fields)).toEqual([{ lost: '0.5.0', winner: '0.4.0' }]);
});
