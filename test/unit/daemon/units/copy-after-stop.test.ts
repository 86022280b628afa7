import { writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { CopyAfterStop, copyMsMax } from '../../../../src/daemon/units/copy-after-stop.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const unit = { kind: 'call', type: 'systemd:mosquitto', args: ['mosquitto'], written: 'mosquitto' };
const sickness = JSON.stringify({ kind: 'hungDisk', cause: 'The disk hangs', stage: 'sick' });

function stop({ node = {}, attributes = {}, operation = {}, outcome = 'done', hasPaths = true } = {}) {
  const haDir = temporaryDirectory();
  if (hasPaths) writeFileSync(`${haDir}/files.json`, '');
  const copies: { resolve(value: unknown): void; reject(error: Error): void }[] = [];
  const state = {
    nowUs: 1e9,
    options: { peer: 'node2' },
    crm: { failures: [{ lastUs: 0 }] },
    peer: { presence: 'up' },
    attributes: { own: new Map(), hidden: new Map(), peerHidden: new Map(), ...attributes },
    ...node,
  };
  const part = new CopyAfterStop({
    node: () => state as never,
    directories: { haDir } as never,
    performStep: () => new Promise((resolve, reject) => copies.push({ resolve, reject })),
  });
  const deliver = vi.fn();
  const again = (): void => {
    part.beforeOperation({ id: 7, action: 'stop', resource: unit, ...operation } as never);
    part.afterResult({ id: 7, outcome } as never, deliver);
  };
  again();
  return { copies, deliver, again };
}

it.each(['resolve', 'reject'] as const)('reports the stop of a unit once, when the copy ends (%s)', async (end) => {
  const { copies, deliver } = stop();
  await vi.advanceTimersByTimeAsync(copyMsMax - 1);
  expect(deliver).not.toHaveBeenCalled();
  copies[0]![end](new Error('The peer is lost'));
  await vi.advanceTimersByTimeAsync(0);
  expect(deliver).toHaveBeenCalledOnce();
  await vi.runAllTimersAsync();
  expect(deliver).toHaveBeenCalledOnce();
});

it('waits only once for a copy that hangs', async () => {
  const { copies, deliver, again } = stop();
  await vi.advanceTimersByTimeAsync(copyMsMax);
  again();
  expect(deliver.mock.calls).toEqual([[true], [false]]);
  copies[0]!.resolve({});
  await vi.advanceTimersByTimeAsync(0);
  again();
  expect(copies).toHaveLength(2);
});

it.each([
  ['a pair without copied files', { hasPaths: false }],
  ['a failed stop', { outcome: 'failed' }],
  ['a start', { operation: { action: 'start' } }],
  ['a deleted resource', { operation: { isDeleted: true } }],
  ['an address', { operation: { resource: { ...unit, type: 'ocf:heartbeat:IPaddr2' } } }],
  ['the recovery from a failure', { node: { crm: { failures: [{ lastUs: 1e9 - 1 }] } } }],
  ['a lost peer', { node: { peer: { presence: 'dead' } } }],
  ['a sick host', { attributes: { hidden: new Map([['#host-sickness', sickness]]) } }],
  ['a sick peer', { attributes: { peerHidden: new Map([['#host-sickness', sickness]]) } }],
  [
    'a failing check',
    {
      attributes: {
        own: new Map([
          ['#checks', '[web]'],
          ['#check-web', '{"state":"failing","weight":0}'],
        ]),
      },
    },
  ],
  ['haresources mode', { node: { crm: undefined } }],
])('copies nothing, and delays nothing, for %s', (_name, situation) => {
  const { copies, deliver } = stop(situation);
  expect([copies.length, deliver.mock.calls]).toEqual([0, [[false]]]);
});
