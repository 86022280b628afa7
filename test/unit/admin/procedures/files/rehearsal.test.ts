import { writeFileSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { rehearse } from '../../../../../src/admin/procedures/rehearsal/rehearse.ts';
import { success } from '../../../../../src/core/base/result.ts';
import { settingsFile } from '../../../../../src/io/kept-files/records.ts';
import { outcomeOf } from '../../../../../src/protocol/rehearsal.ts';
import { TwoHosts } from './two-hosts.ts';

vi.mock('../../../../../src/admin/procedures/rehearsal/host-steps.ts', () => ({
  isAtRest: () => true,
  rehearsalSteps: {},
}));
vi.mock('../../../../../src/admin/procedures/rolling/ready.ts', () => ({
  readModel: async () => ({ ok: true, value: { resources: [] } }),
  servedOnlyBy: (_: unknown, node: string) => (node === 'node1' ? ['web'] : []),
}));

it.each([
  ['/etc/copied', 'passed'],
  ['/etc/other', 'failed'],
])('leaves a difference in a copied path to the copy: with %s, the rehearsal has %s', async (folder, outcome) => {
  const hosts = new TwoHosts();
  writeFileSync(
    settingsFile(hosts.pair.directories),
    JSON.stringify({ sets: [{ paths: [folder], check: [], reload: [] }] }),
  );
  const observations = [{ resource: 'web', kind: 'start', subject: 'web.service', result: 'runs', isGood: true }];
  const on = (node: string) => ({
    plan: async () => success({ doubts: {}, known: [], units: [{ resource: 'web' }] }),
    async perform() {
      const files = { '/etc/copied/web.conf': { digests: [node], openedBy: 'web' } };
      return success({ kind: 'done', value: { observations, files } });
    },
    store: async () => success(undefined),
    storePasses: async () => success(undefined),
  });
  const rehearsed = await rehearse({ ...hosts.pair, on } as never);
  expect(rehearsed.ok && outcomeOf(rehearsed.value)).toBe(outcome);
});
