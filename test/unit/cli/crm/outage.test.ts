/** Tests the outage that `crm what-if` estimates for each resource. */
import { expect, it } from 'vitest';
import { type Preview, previewCluster } from '../../../../src/admin/preview/preview.ts';
import { ConfigureSession } from '../../../../src/cli/crm/configure/session.ts';
import { emptyConfiguration } from '../../../../src/cli/crm/configure/working-copy.ts';
import { outagesOf, outageText } from '../../../../src/cli/crm/preview/outage.ts';
import type { Result } from '../../../../src/core/base/result.ts';
import { writeXml } from '../../../../src/core/cib/xml/write.ts';
import { parseCib } from '../../../../src/core/cib/xml.ts';

const lines = [
  'node 1: alpha',
  'node 2: beta',
  'property stonith-timeout=30s',
  'primitive power stonith:fence_ipmilan params ip=198.51.100.1 username=a password=b',
  'primitive fs Dummy op start timeout=60s op stop timeout=100s',
  'primitive web Dummy op start timeout=15s op stop timeout=7s',
  'group site fs web',
  'location site-home site 10: alpha',
  'location power-home power 10: alpha',
];

function simulationOf(preview: Result<Preview>): Preview['simulation'] {
  if (!preview.ok) throw new Error(preview.problem.code);
  return preview.value.simulation;
}

it('adds the fencing and the earlier starts after a lost node, but no stop, and leaves out the fence device', () => {
  const session = new ConfigureSession(emptyConfiguration());
  for (const line of lines) expect(session.run(line).error?.message, line).toBeUndefined();
  const parsed = parseCib(writeXml({ name: 'cib', attributes: {}, children: [session.draft.root] }));
  if (!parsed.ok) throw new Error(parsed.problem.code);
  const running = simulationOf(previewCluster(parsed.value.cib)).applied.cib;
  const { decision, report } = simulationOf(
    previewCluster(running, { injections: [{ kind: 'node', node: 'alpha', state: 'failed' }] }),
  );
  expect(outagesOf(decision, report.actions).map(outageText)).toEqual([
    'fs is down for the deadtime and then 90 s at most',
    'web is down for the deadtime and then 105 s at most',
  ]);
});
