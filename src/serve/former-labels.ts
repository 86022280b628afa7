/**
 * The series of the resources with the labels of release 0.1, for `--metric-labels 0.1`. They follow the keys of the
 * status instead of the CIB: each primitive is its own group, and a promoted role is a resource too.
 * They replace the present series, because a sum over both would count each resource twice.
 */
import type { GroupReport, StatusReport } from '../protocol/status.ts';
import { type Labels, type Row, statusRows } from './metric-family.ts';

export function formerResourceRows({ groups, nodes }: StatusReport): Row[] {
  return groups.flatMap((group) => nodes.flatMap(({ name }) => rowsOn(group, name)));
}

function rowsOn({ key, resources, holdings, unmanaged }: GroupReport, node: string): Row[] {
  const state = holdings[node];
  const active = state === 'running';
  const blocked = state === 'stop-failed';
  return resources.flatMap((written) => {
    const [agent = '', ...rest] = written.split('::');
    const identity = { resource: [agent, ...rest.slice(0, 1)].join('::'), agent, node, group: key, clone: '' };
    return statusRows(
      { ...identity, managed: String(unmanaged === undefined), role: active ? 'started' : 'stopped' },
      { active, orphaned: false, blocked, failed: blocked || state === 'start-failed', failure_ignored: false },
    );
  });
}

/** Repeats each series of a promotable instance under the key of its promoted role. */
export function withRoleSeries<Value>(
  series: readonly (readonly [Labels, Value])[],
  { groups }: StatusReport,
): (readonly [Labels, Value])[] {
  const roles = new Map(groups.flatMap(({ key, roleOf }) => (roleOf === undefined ? [] : [[roleOf, key] as const])));
  return series.flatMap((one) => {
    const [labels, value] = one;
    const resource = roles.get(labels['resource'] ?? '');
    return resource === undefined ? [one] : [one, [{ ...labels, resource }, value] as const];
  });
}
