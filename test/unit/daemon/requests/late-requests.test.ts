/** A unit that was still starting gets its proper request later. */

import { expect, it } from 'vitest';
import { success } from '../../../../src/core/base/result.ts';
import type { ClientRequest } from '../../../../src/core/network/client-request.ts';
import { LateRequests } from '../../../../src/daemon/requests/late-requests.ts';
import { requestSetting } from '../../../../src/daemon/requests/setting.ts';
import { TestLink } from '../../../support/peer-channel.ts';

const unit = 'shop.service';
const tcp = { url: 'tcp://192.0.2.9:8080', accepts: 'any' } as const;
const http = { url: 'http://192.0.2.9:8080/', accepts: 'below500' } as const;
const unwell = { ...http, accepts: 'any' } as const;
const given = { unit, url: tcp.url, accepts: 'success' } as const;

async function boot(first: ClientRequest | undefined, awaited = [unit]) {
  const resources = [{ kind: 'script', type: 'systemd', args: ['shop'] }];
  const group = { key: 'shop', ownership: 'running', configuration: { resources } };
  const node = () => ({ groups: [group], options: {}, attributes: { peerHidden: new Map() } }) as never;
  const disk = { read: async () => success(undefined), write: async () => success(undefined) };
  const setting = requestSetting(new TestLink('node1', 'node2').channel, disk);
  await setting.load();
  await setting.change(first ? [{ unit, ...first }] : [], awaited);
  let nowMs = 0;
  const host = {
    setting,
    group,
    surveys: 0,
    propose: async (): Promise<ClientRequest | undefined> => first,
    async pass(seconds: number): Promise<void> {
      for (const endMs = nowMs + seconds * 1000; nowMs < endMs; nowMs += 5000) {
        late.update();
        await new Promise((resolve) => setImmediate(resolve));
      }
    },
  };
  const survey = async () => {
    host.surveys += 1;
    return success({ services: [{ proposal: await host.propose() }] } as never);
  };
  const late = new LateRequests({
    node,
    setting,
    nowMs: () => nowMs,
    programs: { survey },
    log: { write() {} } as never,
  });
  return host;
}

it.each([tcp, unwell, undefined])('replaces %j once the unit answers, and then stops trying', async (first) => {
  const host = await boot(first);
  await host.pass(45);
  host.propose = async () => http;
  await host.pass(20);
  expect(host.setting.current()).toEqual([{ unit, ...http }]);
  expect(host.setting.awaited).toEqual([]);
});

it('takes HTTP from a unit that answers 503, and keeps waiting for a good answer', async () => {
  const host = await boot(tcp);
  for (const [proposal, kept] of [
    [unwell, unwell],
    [tcp, unwell],
    [http, http],
  ] as const) {
    host.propose = async () => proposal;
    await host.pass(40);
    expect(host.setting.current()).toEqual([{ unit, ...kept }]);
  }
});

it('gives up after 10 minutes', async () => {
  const host = await boot(tcp);
  await host.pass(595);
  expect(host.setting.awaited).toEqual([unit]);
  await host.pass(600);
  expect([host.surveys, host.setting.awaited, host.setting.current()]).toEqual([11, [], [{ unit, ...tcp }]]);
});

it('takes a port without a known protocol only if it stays open', async () => {
  const host = await boot(undefined);
  host.propose = async () => (host.surveys === 2 ? undefined : tcp);
  await host.pass(35);
  expect(host.setting.current()).toEqual([]);
  await host.pass(15);
  expect(host.setting.current()).toEqual([{ unit, ...tcp }]);
});

it('keeps a URL that the administrator gives during an attempt', async () => {
  const host = await boot(tcp);
  host.propose = () => host.setting.change([given]).then(() => http);
  await host.pass(60);
  expect([host.surveys, host.setting.current()]).toEqual([1, [given]]);
});

it('examines neither a given URL, a request of an earlier release, nor a unit on the peer', async () => {
  const hosts = [await boot(given), await boot(tcp, []), await boot(tcp)];
  hosts[2]!.group.ownership = 'stopped';
  for (const host of hosts) await host.pass(60);
  expect(hosts.map(({ surveys }) => surveys)).toEqual([0, 0, 0]);
});
