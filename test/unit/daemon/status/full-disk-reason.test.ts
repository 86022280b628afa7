import { expect, it } from 'vitest';
import { verdictFindings } from '../../../../src/daemon/status/model-readiness.ts';
import type { ListedResource } from '../../../../src/daemon/status/model-resources.ts';

it.each([
  ['node1', '/srv', 1],
  ['node1', '/', 2],
  ['node2', '/srv', 2],
])('counts a full /srv on node1 and, on %s, a full %s as %i', (node, mount, count) => {
  const ofAgent = { node: 'node1', level: 'blocker', text: 'The file system /srv with /srv/db/pg_wal is full.' };
  const database = { id: 'db', shouldRun: true, findings: [ofAgent] } as unknown as ListedResource;
  const finding = { code: 'disk', subject: mount, level: 'warning', text: 'Any words.' } as const;
  const found = verdictFindings([database], [{ node, checked: [], findings: [finding] }]);
  expect(found).toHaveLength(count);
  expect(found[0]).toMatchObject(ofAgent);
});
