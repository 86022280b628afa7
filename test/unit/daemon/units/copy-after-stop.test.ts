import { writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { createRecovery } from '../../../../src/core/node/recovery/recovery-state.ts';
import { CopyAfterStop, copyMsMax } from '../../../../src/daemon/units/copy-after-stop.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { nodeWith } from '../../core/node/node-changes.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const unit = { kind: 'call', type: 'systemd:mosquitto', args: ['mosquitto'], written: 'mosquitto' };
const isOn = { '#host-failover': '1 on stored' };
const has = (stage: string) => ({ '#host-sickness': JSON.stringify({ kind: 'failedDisk', cause: 'it fails', stage }) });

function stop({
  node = {},
  own = {},
  theirs = {},
  failures = [] as object[],
  operation = {},
  outcome = 'done',
  hasPaths = true,
} = {}) {
  const haDir = temporaryDirectory();
  if (hasPaths) writeFileSync(`${haDir}/files.json`, '');
  const copies: { resolve(value: unknown): void; reject(error: Error): void }[] = [];
  const state = nodeWith({ groups: { mosquitto: { is: 'stopping' }, db: {} } }, node);
  state.attributes.incoming = { generation: state.peer.generation, upTo: 1 };
  state.recovery = createRecovery();
  state.attributes.peerHidden = new Map(Object.entries({ ...isOn, ...theirs }));
  for (const [name, value] of Object.entries({ ...isOn, ...own })) state.attributes.hidden.set(name, value);
  Object.assign(state.crm!, { failures });
  const part = new CopyAfterStop({
    node: () => state,
    directories: { haDir } as never,
    performStep: () => new Promise((resolve, reject) => copies.push({ resolve, reject })),
  });
  const deliver = vi.fn();
  const again = (): void => {
    part.beforeOperation({ id: 7, action: 'stop', group: 'mosquitto', resource: unit, ...operation } as never);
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
  ['the recovery from its failure', { failures: [{ resource: 'mosquitto', isPresent: true }] }],
  ['a lost peer', { node: { peer: { presence: 'silent' } } }],
  ['the rescue from a sick host', { own: has('sick'), theirs: { '#host-relief': 'move' } }],
])('copies nothing, and delays nothing, for %s', (_name, situation) => {
  const { copies, deliver } = stop(situation);
  expect([copies.length, deliver.mock.calls]).toEqual([0, [[false]]]);
});

it.each([
  ['another resource has failed', { failures: [{ resource: 'db', isPresent: true }] }],
  ['the unit has just recovered', { failures: [{ resource: 'mosquitto', lastUs: 1e9 }] }],
  ['this host is suspect', { own: has('suspect') }],
  ['the peer has just been sick', { theirs: has('recovering') }],
])('copies after a planned stop, although %s', (_name, situation) => {
  expect(stop(situation).copies).toHaveLength(1);
});
