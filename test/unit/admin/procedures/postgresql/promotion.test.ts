import { expect, it } from 'vitest';
import { promoteCopy } from '../../../../../src/admin/postgresql-promotion.ts';
import { success } from '../../../../../src/core/base/result.ts';
import type { CopyStatus, ManagerStatus } from '../../../../../src/protocol/postgresql.ts';
import type { StatusReport } from '../../../../../src/protocol/status.ts';

const own: CopyStatus = {
  node: 'node1',
  role: 'replica',
  standing: 'replica',
  term: 1,
  hasData: true,
  eligible: false,
  timeline: 1,
  lsn: '0/FFFFFF00',
};
const peer: CopyStatus = { ...own, node: 'node2', lsn: '1/100' };

interface Case {
  readonly resource?: object;
  readonly manager?: Partial<ManagerStatus>;
  readonly afterQuestion?: Partial<ManagerStatus>;
  readonly answer?: boolean;
  readonly isDryRun?: boolean;
}

async function promote({ resource, manager, afterQuestion, answer = true, isDryRun = false }: Case) {
  const events: string[] = [];
  const result = await promoteCopy(undefined, {
    isDryRun,
    interrupted: new AbortController().signal,
    async status() {
      const servingOn = events.includes('force') ? ['node1'] : [];
      const database = {
        id: 'db',
        agent: 'ocf:pairbeat:PostgreSQL',
        shouldRun: true,
        managed: true,
        servingOn,
        on: { node1: { state: 'running' } },
        ...resource,
      };
      return success({
        node: 'node1',
        nodes: [{ name: 'node2' }],
        groups: [],
        resourceManager: 'crm',
        cluster: { resources: [database] },
      } as unknown as StatusReport);
    },
    async askManager(_, { type }) {
      if (type === 'force') events.push(type);
      return success({
        own,
        pgdata: '/data',
        sentence: '',
        ...manager,
        ...(events.includes('question') && afterQuestion),
      });
    },
    show: ({ loss }) => events.push(loss),
    confirm: async () => events.push('question') > 0 && answer,
    pause: async () => {},
  });
  return { code: result.ok ? 'ok' : result.problem.code, events };
}

it.each<[Case, RegExp]>([
  [{}, /0\/FFFFFF00.*write on node2 would be lost.*not known/],
  [{ resource: { on: { node1: { state: 'running' }, node2: { state: 'unknown' } } } }, /not known/],
  [{ manager: { peer } }, /512 bytes of WAL ahead/],
  [{ manager: { peer: { ...peer, timeline: 2 } } }, /timeline 2/],
])('says what would be lost, asks, and only then promotes (%#)', async (given, loss) => {
  expect(await promote(given)).toEqual({ code: 'ok', events: [expect.stringMatching(loss), 'question', 'force'] });
});

it.each<[string, Case, string]>([
  ['in a dry run', { isDryRun: true }, 'ok'],
  ['without a confirmation', { answer: false }, 'postgresql-not-confirmed'],
  ['beside a primary', { resource: { servingOn: ['node2'] } }, 'postgresql-peer-is-primary'],
  ['beside a lost peer', { resource: { on: { node2: { state: 'unknown' } } } }, 'postgresql-peer-may-be-primary'],
  ['if the manager objects', { manager: { refusal: 'No.' } }, 'postgresql-promotion-refused'],
  ['if the peer returns during the question', { afterQuestion: { peer } }, 'postgresql-promotion-refused'],
  ['under another agent', { resource: { agent: 'ocf:heartbeat:pgsql' } }, 'postgresql-no-such-resource'],
])('forces nothing %s', async (_, given, code) => {
  expect(await promote(given)).toEqual({ code, events: expect.not.arrayContaining(['force']) });
});
