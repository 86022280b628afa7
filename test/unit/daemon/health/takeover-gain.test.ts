import { expect, it } from 'vitest';
import { worthTakingOver } from '../../../../src/daemon/health/takeover-gain.ts';
import type { ClusterResource } from '../../../../src/protocol/cluster-model.ts';

/** `!` marks a resource that node2 is not ready for, and `?` one that it may not run. */
const resourcesOf = (groups: string, mode: string) =>
  groups.split(', ').flatMap((group) =>
    group.split(' ').map((word) => ({
      key: mode === 'crm' ? word : group,
      group,
      shouldRun: true,
      ...(word === 'ip' && { address: '192.0.2.1' }),
      on: { node2: word.endsWith('!') ? { unready: 'it is masked' } : {} },
      survivesLossOf: { node1: { answer: /[!?]/.test(word) ? 'no' : 'yes' } },
    })),
  ) as unknown as ClusterResource[];

it.each([
  ['crm', 'ip web', ['ip', 'web']],
  ['crm', 'ip web worker!', ['web']],
  ['crm', 'ip web! worker', []],
  ['crm', 'ip web?', []],
  ['crm', 'ip, web!', []],
  ['crm', 'ip, backup?', ['ip']],
  ['haresources', 'ip web worker!', []],
  ['haresources', 'ip web, worker!', ['ip web']],
])('in %s mode, a takeover of "%s" brings back %j', (mode, groups, keys) =>
  expect(worthTakingOver(resourcesOf(groups, mode), 'node2', 'node1')).toEqual(keys),
);
