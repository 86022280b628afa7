/** Tests probes in crm mode: their timeout, `resource-discovery`, and the monitors of the Stopped role. */

import { expect, it } from 'vitest';
import { nonEmpty } from '../../../../../src/core/base/non-empty.ts';
import { groupKey } from '../../../../../src/core/base/types.ts';
import type { GroupConfiguration } from '../../../../../src/core/config/configuration.ts';
import { type CrmResource, promotedRole } from '../../../../../src/core/config/crm-configuration.ts';
import { LoneNode, node1 } from '../lone-node.ts';

const db = {
  key: groupKey('db'),
  index: 0,
  owner: node1,
  resources: nonEmpty([{ written: 'db', kind: 'call' as const, type: '', args: ['db'] }]),
};

/** Returns a node on which `db` is stopped, and whose agent no longer answers by itself. */
function member(more: Partial<CrmResource> = {}, others: readonly GroupConfiguration[] = []): LoneNode {
  const crm = {
    digest: '0123456789abcdef',
    resources: [{ id: 'db', agent: '', call: 'db', startTimeoutMs: 1000, stopTimeoutMs: 1000, ...more }],
    defaultTimeoutMs: 20_000,
    requiresFencing: false,
    isStartFailureFatal: true,
  };
  const node = new LoneNode({ crm, groups: [db, ...others] });
  node.boot().heard().peerReports();
  node.answer = () => 'hold';
  return node;
}

const probing = (more?: Partial<CrmResource>): LoneNode => member(more).command({ verb: 'cleanup', reprobe: true });

it('has the timeout of its resource, or else the default of the CIB', () => {
  expect(probing({ timeoutsMs: { status: 77_000 } }).held).toMatchObject([{ action: 'status', timeoutMs: 77_000 }]);
  expect(probing().held).toMatchObject([{ action: 'status', timeoutMs: 20_000 }]);
});

it('does not count as "stopped" if it times out', () => {
  const node = probing();
  node.result(node.held[0]!, 'timeout');
  expect(node.state.groups[0]!.ownership).not.toBe('stopped');
});

it('is followed by a stop if it times out, because nobody has asked for a start', () => {
  const node = probing();
  node.result(node.held[0]!, 'timeout');
  expect(node.held).toMatchObject([{ action: 'stop' }]);
});

it('stops no unmanaged resource if it times out', () => {
  const node = probing({ isUnmanaged: true });
  node.result(node.held[0]!, 'timeout');
  expect(node.held.filter(({ action }) => action !== 'status')).toEqual([]);
});

it('holds a Promoted role until it is demoted if it times out', () => {
  const key = groupKey('db#promoted');
  const resources = nonEmpty([{ written: key, kind: 'call' as const, type: '', args: ['db', promotedRole] }]);
  const node = member({}, [{ ...db, key, index: 1, resources, roleOf: db.key }]);
  node.command({ verb: 'cleanup', reprobe: true });
  for (const probe of [...node.held]) node.result(probe, probe.group === key ? 'timeout' : 'not-running');
  expect(node.held).toMatchObject([{ group: key, action: 'stop' }]);
  expect(node.state.groups[1]!.ownership).toBe('stopping');
});

it.each([
  ['running', 'running'],
  ['not-running', 'stopped'],
] as const)('holds an unmanaged Promoted role that times out, untouched, until it answers %s', (outcome, ownership) => {
  const key = groupKey('db#promoted');
  const resources = nonEmpty([{ written: key, kind: 'call' as const, type: '', args: ['db', promotedRole] }]);
  const node = member({ isUnmanaged: true }, [{ ...db, key, index: 1, resources, roleOf: db.key }]);
  const { options } = node.state;
  const [instance] = options.crm!.resources;
  const crm = { ...options.crm!, resources: [instance!, { ...instance!, id: key, roleOf: db.key }] };
  node.state.options = { ...options, crm };
  node.peerReports().command({ verb: 'cleanup', reprobe: true });
  const answer = (ofRole: 'timeout' | typeof outcome): void => {
    for (const probe of [...node.held]) node.result(probe, probe.group === key ? ofRole : 'running');
  };
  for (const ofRole of ['timeout', 'timeout', outcome] as const) {
    expect(node.state.groups[1]!.ownership).toBe('unknown');
    answer(ofRole);
    node.pass(5000).peerReports();
  }
  expect(node.state.groups[1]!.ownership).toBe(ownership);
  expect(node.changes).toEqual([]);
});

it('calls no agent where resource-discovery forbids it, unless the resource is unmanaged', () => {
  const node = probing({ skipsProbe: true });
  expect(node.effects.filter(({ type }) => type === 'operation')).toEqual([]);
  expect(node.state.groups[0]!.ownership).toBe('stopped');
  const unmanaged = member({ skipsProbe: true, isUnmanaged: true });
  expect(unmanaged.effects).toContainEqual(expect.objectContaining({ type: 'operation' }));
});

/** Returns a node whose monitor of the Stopped role is in flight while the peer reports `atPeer`. */
function checking(atPeer: 'running' | 'migrating'): LoneNode {
  const node = member({ stoppedMonitor: { intervalMs: 500, timeoutMs: 7000 } });
  return node.peerReports({ db: atPeer }).pass(500);
}

it('repeats a monitor of the Stopped role without changing the state of the resource', () => {
  const node = checking('running');
  expect(node.held).toMatchObject([{ action: 'status', intervalMs: 500, timeoutMs: 7000 }]);
  expect(node.state.groups[0]!.ownership).toBe('stopped');
  node.result(node.held[0]!, 'not-running');
  expect(node.held).toEqual([]);
  expect(node.pass(500).held).toMatchObject([{ action: 'status', intervalMs: 500 }]);
});

it('stops a second copy that a monitor of the Stopped role finds', () => {
  const node = checking('running');
  node.result(node.held[0]!, 'running');
  node.result(node.held[0]!, 'running');
  expect(node.held).toMatchObject([{ action: 'stop' }]);
});

it('runs no monitor of the Stopped role during a migration', () => {
  expect(checking('migrating').held.filter(({ action }) => action === 'status')).toEqual([]);
});
