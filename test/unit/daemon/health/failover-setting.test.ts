import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { failure, success } from '../../../../src/core/base/result.ts';
import { failoverSetting } from '../../../../src/daemon/health/failover-setting.ts';
import { TestLink } from '../../../support/peer-channel.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

interface Host {
  file?: Uint8Array;
  published?: string;
  isBroken?: boolean;
  absence?: 'offline' | 'outdated';
}

function start(own: Host, other: Host) {
  const link = new TestLink('here', 'there', other.absence === 'outdated' ? '' : 'health');
  if (other.absence === 'offline') link.peer.presence = 'silent';
  link.channel.publish = (_, published) => void (published && Object.assign(own, { published }));
  link.channel.publishedByPeer = () => other.published;
  const setting = failoverSetting(link.channel, {
    read: async () => success(own.file),
    write: async (_, file) => (own.isBroken ? failure('disk-failed') : success(void Object.assign(own, { file }))),
  });
  void setting.load();
  setInterval(() => setting.update(), 500);
  return async (isOn: boolean) => (await Promise.all([setting.change(isOn), vi.advanceTimersByTimeAsync(31_000)]))[0];
}

test('either node changes the setting of both, and a restart keeps it', async () => {
  const [one, two]: [Host, Host] = [{}, {}];
  const [first, second] = [start(one, two), start(two, one)];
  await vi.advanceTimersByTimeAsync(1000);
  expect([one, two]).toEqual([{}, {}]);
  expect(await first(true)).toEqual(success({ isOn: true, changed: true, peer: { name: 'there', state: 'applied' } }));
  const restarted: Host = { file: two.file! };
  start(restarted, { absence: 'offline' });
  await second(false);
  expect([one.published, restarted.published]).toEqual(['2 off stored', '1 on stored']);
});

test.each(['offline', 'outdated'] as const)('a peer that was %s adopts the setting later', async (absence) => {
  const [one, two]: [Host, Host] = [{}, { absence }];
  expect(await start(one, two)(true)).toMatchObject({ value: { peer: { state: absence } } });
  start(two, one);
  await vi.advanceTimersByTimeAsync(1000);
  expect(two.published).toBe('1 on stored');
});

test('a host with a failed disk follows the setting that its peer has stored, and stores it later', async () => {
  const [one, two]: [Host, Host] = [{}, { isBroken: true }];
  start(two, one);
  expect(await start(one, two)(true)).toEqual(failure('health-failover-unconfirmed', { node: 'there' }));
  expect(two.published).toBe('1 on pending');
  two.isBroken = false;
  await vi.advanceTimersByTimeAsync(5000);
  expect(two.published).toBe('1 on stored');
});

test('a command that cannot store the setting changes nothing, also when the disk returns', async () => {
  const [one, two]: [Host, Host] = [{ isBroken: true }, {}];
  start(two, one);
  expect(await start(one, two)(true)).toEqual(failure('health-failover-unconfirmed', { node: 'here' }));
  one.isBroken = false;
  await vi.advanceTimersByTimeAsync(60_000);
  expect([one, two]).toEqual([{ isBroken: false }, {}]);
});
