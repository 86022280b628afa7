/** Tests the built-in portblock agent on a fake packet filter. */
import { expect, it } from 'vitest';
import { portblock } from '../../../resource-agents/portblock.ts';
import { fakeMachine } from './fake-machine.ts';
import { fakeContext, fakeNetwork } from './fake-network.ts';

const network = fakeNetwork([], []);
const isClosed = (): boolean => network.rules.at(-1)?.includes(' drop') === true;

function resource(parameters: Record<string, string>) {
  const machine = fakeMachine().tools;
  const all = { protocol: 'tcp', portno: '80', ...parameters };
  return async (action: 'start' | 'stop' | 'monitor') =>
    (await portblock[action](fakeContext(network, all, { machine }).context)).exitCode;
}

it('blocks clients while a group starts and stops, and reports both resources as running in between', async () => {
  const first = resource({ action: 'block' });
  const last = resource({ action: 'unblock' });
  expect([await first('start'), isClosed(), await first('monitor')]).toEqual([0, true, 0]);
  expect([await last('start'), isClosed()]).toEqual([0, false]);
  expect([await first('monitor'), await last('monitor')]).toEqual([0, 0]);
  expect([await last('stop'), isClosed(), await last('monitor')]).toEqual([0, true, 7]);
  expect([await first('stop'), isClosed(), await first('monitor')]).toEqual([0, false, 7]);
});

it('accepts a range in iptables syntax', async () => {
  const ports = resource({ action: 'block', portno: '53,1024:2048' });
  expect(await ports('start')).toBe(0);
  expect(network.rules.at(-1)).toContain('tcp dport { 53, 1024-2048 } drop');
});
