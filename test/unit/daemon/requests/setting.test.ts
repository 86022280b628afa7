/** The list of requests takes effect when it is stored, reaches the peer's disk, and the newer list wins. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { failure, success } from '../../../../src/core/base/result.ts';
import type { UnitRequest } from '../../../../src/core/network/client-request.ts';
import { requestSetting } from '../../../../src/daemon/requests/setting.ts';
import { linkedPair, TestLink } from '../../../support/peer-channel.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());
const pass = (seconds: number) => vi.advanceTimersByTimeAsync(seconds * 1000);

const requests = [{ unit: 'web.service', url: 'http://192.0.2.9/', accepts: 'any' }] as const;
const others = [{ ...requests[0], unit: 'xmpp.service' }] as const;

function boot(link = new TestLink('node1', 'node2'), file?: string) {
  const disk = { file, isFull: false, hang: Promise.resolve() };
  const setting = requestSetting(link.channel, {
    read: async () => success(disk.file === undefined ? undefined : Buffer.from(disk.file)),
    async write(_, bytes) {
      await disk.hang;
      if (!disk.isFull) disk.file = Buffer.from(bytes).toString();
      return disk.isFull ? failure('disk-full') : success(undefined);
    },
  });
  void setting.load();
  setInterval(() => setting.update(), 500);
  const change = async (list: readonly UnitRequest[]) => (await Promise.all([setting.change(list), pass(50)]))[0];
  return { setting, link, disk, change };
}

function pair() {
  const [one, two] = linkedPair('requests');
  return [boot(one), boot(two)] as const;
}

it('is adopted by a node that joins later, survives its restart, and does not return after a removal', async () => {
  const [first, second] = [boot(), boot()];
  expect(await first.change(requests)).toEqual(success({ requests, isOnPeer: false }));
  second.link.other = first.link;
  await pass(1);
  const restarted = boot(undefined, second.disk.file);
  await pass(1);
  expect(restarted.setting.current()).toEqual(requests);
  await restarted.change([]);
  restarted.link.other = first.link;
  await pass(1);
  expect(restarted.setting.current()).toEqual([]);
});

it('stores and announces the text of release 1.2.0, which that release compares with its own', async () => {
  const [one, two] = pair();
  expect(await one.change(requests)).toEqual(success({ requests, isOnPeer: true }));
  const text = '{"serial":1,"requests":[{"unit":"web.service","url":"http://192.0.2.9/","accepts":"any"}]}';
  for (const { disk, link } of [one, two]) expect([disk.file, link.hidden.get('#host-requests')]).toEqual([text, text]);
});

it('changes nothing if the disk is full', async () => {
  const [one, two] = pair();
  one.disk.isFull = true;
  expect(await one.change(requests)).toEqual(failure('disk-full'));
  one.disk.isFull = false;
  await pass(60);
  expect([one.setting.current(), two.setting.current()]).toEqual([[], []]);
});

it('changes nothing if the write ends only after the command has failed', async () => {
  const [one, two] = pair();
  await one.change(requests);
  one.disk.hang = new Promise((resolve) => setTimeout(resolve, 100_000));
  for (const _attempt of [1, 2])
    expect(await one.change([])).toMatchObject({ problem: { code: 'requests-unconfirmed' } });
  await pass(60);
  expect([one.setting.current(), two.setting.current(), one.disk.file]).toEqual([requests, requests, two.disk.file]);
  // The file of the unit guard takes only a higher serial than that of the late write.
  expect(JSON.parse(one.disk.file!).serial).toBe(3);
});

it('takes effect on a full peer only when a later write succeeds', async () => {
  const [one, two] = pair();
  two.disk.isFull = true;
  expect(await one.change(requests)).toEqual(failure('change-not-stored', { node: 'node2', reason: 'timeout' }));
  expect(two.setting.current()).toEqual([]);
  two.disk.isFull = false;
  await pass(6);
  expect([two.setting.current(), two.disk.file]).toEqual([requests, one.disk.file]);
});

it('fails the command that loses against a simultaneous one on the peer', async () => {
  const [one, two] = pair();
  await pass(1);
  expect(await Promise.all([one.setting.change(requests), two.change(others)])).toMatchObject([
    { ok: false },
    { ok: true },
  ]);
  expect([one.setting.current(), two.setting.current()]).toEqual([others, others]);
});
