import { expect, it } from 'vitest';
import { findingReasons, verdictFindings } from '../../../../src/daemon/status/model-readiness.ts';
import type { ListedResource } from '../../../../src/daemon/status/model-resources.ts';

it.each([
  ['/var/lib/bind/lan.zone', ['readiness-data']],
  ['/etc/bind/lan.zone', ['readiness-data', 'readiness-difference']],
])('beside data in /var/lib/bind, a changed %s gives the reasons %j', (file, codes) => {
  const findings = [
    { resource: 'named', level: 'warning', text: 'It keeps data.', folder: '/var/lib/bind' },
    { resource: 'named', level: 'warning', text: 'It differs.', differences: [`the dynamic records of ${file}`] },
  ] as const;
  const named = { id: 'named', shouldRun: true } as ListedResource;
  const found = verdictFindings([named], [{ node: 'node1', checked: [], findings }]);
  expect(findingReasons(found, [], []).map(({ problem }) => problem.code)).toEqual(codes);
});
