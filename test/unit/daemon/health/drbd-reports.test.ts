import { expect, it } from 'vitest';
import { publishDrbdReports } from '../../../../src/daemon/health/drbd-reports.ts';
import { procedureCapability } from '../../../../src/protocol/procedures.ts';
import { drbdState } from '../../../support/drbd-states.ts';

const call = (type: string) => ({ written: 'disk', kind: 'call', type, args: ['c'] });
const script = { written: 'drbddisk::r0', kind: 'script', type: 'drbddisk', args: ['r0'] };
const synchronous = 'state=synchronous role=primary';

function published(resource: { kind: string }, capabilities: string = procedureCapability) {
  const values: Record<string, string> = {};
  const group = { ownership: 'running', isShared: resource.kind === 'call', configuration: { resources: [resource] } };
  const node = { groups: [group], peer: { presence: 'up' }, attributes: { hidden: new Map() } };
  const dueMs = publishDrbdReports({
    engine: { node, transport: { peer: { capabilities } } },
    directories: { runDir: '/nowhere' },
    crm: { calls: { c: { parameters: { minor: '7', drbd_resource: 'r0' } } } },
    driver: { command: ({ name, value }: { name: string; value: string }) => Object.assign(values, { [name]: value }) },
    drbd: {
      minorsOf: (name: string) => (name === 'r0' ? [7] : []),
      readDrbdState: (minor: number) =>
        minor === 7 ? drbdState('Connected Primary/Secondary UpToDate/UpToDate') : undefined,
    },
  } as never);
  return { values, dueMs };
}

it('reports a volume, and the resources of the older recipe in both modes', () => {
  for (const type of ['ocf:pairbeat:Volume', 'ocf:linbit:drbd'])
    expect(published(call(type)).values).toEqual({ 'pairbeat-replication-disk': synchronous });
  expect(published(script).values).toEqual({ 'pairbeat-replication-drbddisk::r0': synchronous });
});

it('does not report a clone beside an earlier release, whose missing report would forbid a move', () => {
  expect(published(call('ocf:linbit:drbd'), 'history').values).toEqual({});
});

it('does not wake a node without DRBD', () => {
  expect(published(call('systemd:nginx'))).toEqual({ values: {}, dueMs: undefined });
});
