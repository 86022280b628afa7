import { expect, it } from 'vitest';
import { awaitsPeerCopy } from '../../../../src/core/node/recovery/complaint.ts';
import { publishDrbdReports } from '../../../../src/daemon/health/drbd-reports.ts';
import { procedureCapability } from '../../../../src/protocol/procedures.ts';
import { drbdState } from '../../../support/drbd-states.ts';

const call = (type: string) => ({ written: 'disk', kind: 'call', type, args: ['c'] });
const script = { written: 'drbddisk::r0', kind: 'script', type: 'drbddisk', args: ['r0'] };
const synchronous = 'state=synchronous role=primary';

const inSync = 'Connected Primary/Secondary UpToDate/UpToDate';

/** Publishes each of the states, 10 s after the previous one. */
function follow(
  resource: { kind: string },
  states: string[],
  capabilities: string = procedureCapability,
  own = new Map(),
) {
  const hidden = new Map<string, string>();
  const group = { ownership: 'running', isShared: resource.kind === 'call', configuration: { resources: [resource] } };
  const attributes = { own, hidden, peer: new Map(), peerHidden: new Map() };
  const node = { options: { peer: 'node2' }, groups: [group], peer: { presence: 'up' }, attributes };
  const waits = new Map();
  const command = ({ name, value }: { name: string; value?: string }) =>
    value === undefined ? hidden.delete(name) : hidden.set(name, value);
  const partsAt = (words: string, at: number) => ({
    engine: { node, transport: { peer: { capabilities } } },
    clock: { nowUs: () => at * 10e6 },
    directories: { runDir: '/nowhere' },
    crm: { calls: { c: { parameters: { minor: '7', drbd_resource: 'r0' } } } },
    driver: { command },
    drbd: {
      minorsOf: (name: string) => (name === 'r0' ? [7] : []),
      readDrbdState: (minor: number) => (minor === 7 ? drbdState(words) : undefined),
    },
  });
  const dueMs = states.map((words, at) => publishDrbdReports(partsAt(words, at) as never, waits)).at(-1);
  return { values: Object.fromEntries(hidden), dueMs, awaitsPeerCopy: awaitsPeerCopy(hidden, group as never) };
}

const published = (resource: { kind: string }, capabilities?: string) => follow(resource, [inSync], capabilities);

it('reports a volume, and the resources of the older recipe in both modes', () => {
  for (const type of ['ocf:pairbeat:Volume', 'ocf:linbit:drbd'])
    expect(published(call(type)).values).toEqual({ 'pairbeat-replication-disk': synchronous });
  expect(published(script).values).toEqual({ 'pairbeat-replication-drbddisk::r0': synchronous });
});

it('does not report a clone beside an earlier release, whose missing report would forbid a move', () => {
  expect(published(call('ocf:linbit:drbd'), 'history').values).toEqual({});
});

it('does not wake a node without DRBD', () => {
  expect(published(call('systemd:nginx'))).toMatchObject({ values: {}, dueMs: undefined });
});

it.each([call('ocf:pairbeat:Volume'), script])(
  'reports held writes of $type as an outage, until they continue',
  (resource) => {
    const [waiting, held] = [`${inSync} pe:1`, 'WFConnection Primary/Unknown UpToDate/DUnknown suspended'];
    const outcomeOf = (...states: string[]) => {
      const { values, awaitsPeerCopy } = follow(resource, states);
      return [values[`pairbeat-findings-${resource.written}`]?.split(',')[0], awaitsPeerCopy];
    };
    expect(outcomeOf(waiting)).toEqual([undefined, false]);
    expect(outcomeOf(waiting, waiting)).toEqual(['outage: All writes are held', false]);
    expect(outcomeOf(waiting, held)).toEqual(['outage: All writes are held', true]);
    expect(outcomeOf(waiting, held, 'WFConnection Primary/Unknown UpToDate/Outdated')).toEqual([undefined, false]);
  },
);

it('reports a damaged file system as an outage that does not wait for the peer', () => {
  const [own, alone] = [new Map([['pairbeat-damaged-disk', '1']]), 'WFConnection Primary/Unknown UpToDate/Outdated'];
  expect(follow(call('ocf:pairbeat:Volume'), [alone], undefined, own)).toMatchObject({
    values: { 'pairbeat-findings-disk': expect.stringMatching(/^outage: .*e2fsck/) },
    awaitsPeerCopy: false,
  });
});
