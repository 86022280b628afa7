import { expect, it } from 'vitest';
import { complaintAttribute } from '../../../../src/core/health/report.ts';
import { fitnessIn, worthTakingOver } from '../../../../src/daemon/health/fitness.ts';
import type { ClusterResource } from '../../../../src/protocol/cluster-model.ts';
import { nodeWith } from '../../core/node/node-changes.ts';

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

it.each<[string, Record<string, object>, string]>([
  ['another group is not ready', { other: { unready: 'typo' } }, 'restart move'],
  ['its configuration has an error', { web: { unready: 'typo' } }, 'move'],
  ['a member of its group is not ready', { worker: { unready: 'typo' } }, 'move'],
  ['one more failure bans it', { web: { failCount: 2, failureThreshold: 3 } }, 'move'],
  ['its monitor has on-fail=stop', { outline: { hasOtherOnFail: true } }, 'move'],
  ['the peer is not ready', { peer: { unready: 'typo' } }, 'restart'],
])('knows which recoveries of a unit are possible when %s', (_, given, expected) => {
  const node = nodeWith({ groups: { web: { is: 'running' } } });
  node.attributes.hidden.set(complaintAttribute('web'), '{"cause":"it fails","restart":"now"}');
  const resources = ['web', 'worker', 'other'].map((key) => ({
    key,
    group: key[0],
    on: { node1: given[key], node2: given['peer'] },
  }));
  const parts = { modelOf: () => ({ resources }), crm: { outline: { resources: { web: given['outline'] } } } };
  const { restarts, moves } = fitnessIn(node, parts as never, false)!;
  expect([...restarts.map(() => 'restart'), ...moves.map(() => 'move')].join(' ')).toBe(expected);
});
