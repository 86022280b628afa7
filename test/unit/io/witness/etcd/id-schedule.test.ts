/** Tests when the pair's record in etcd gets a new ID. */
import { expect, it } from 'vitest';
import { IdSchedule } from '../../../../../src/io/witness/etcd/id-schedule.ts';

it.each([
  ['once an hour on a lasting connection', false, 2],
  ['five times in ten minutes if the server closes every connection', true, 60],
])('replaces the ID %s', (_how, reconnects, inTwoHours) => {
  const schedule = new IdSchedule();
  let count = 0;
  for (let nowMs = 0; nowMs < 7_200_000; nowMs += 2000) {
    if (reconnects) schedule.request();
    if (!schedule.isDue(nowMs)) continue;
    schedule.replaced(nowMs);
    count++;
  }
  expect(count).toBe(inTwoHours);
});
