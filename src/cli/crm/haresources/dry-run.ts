/**
 * Describes for `crm --dry-run` what the equivalent of a command would do in haresources mode, or returns the refusal
 * that the daemon would give. The lines hold no ages, so that the same state always gives the same text.
 */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { GroupReport, StatusReport } from '../../../protocol/status.ts';
import { cleanupLines } from '../preview/cleanup-assurance.ts';
import { isOffline, otherNode, requireGroup } from './groups.ts';

export function dryRunLines(
  status: StatusReport,
  [program, verb = '', name]: readonly string[],
): Result<readonly string[]> {
  if (program !== 'pairbeat') return handoverLines(status, program === 'hb_standby', verb);
  if (verb === 'online') return success([`The standby of ${name} would end.`]);
  const named = name === undefined ? undefined : requireGroup(status, name);
  if (named?.ok === false) return named;
  if (verb !== 'cleanup' && named !== undefined) return managementLines(status, named.value, verb === 'manage');
  const { node } = status;
  const scope = `This clears the failures of ${named?.value.key ?? 'all groups'} on ${node}, and not on its peer.`;
  return success([scope, ...cleanupLines(named === undefined ? status.groups : [named.value], [node])]);
}

/** The scope is `all`, `local` (the groups that prefer this node) or `foreign`. */
function handoverLines(status: StatusReport, gives: boolean, scope: string): Result<readonly string[]> {
  const peer = otherNode(status, status.node);
  if (isOffline(status, peer)) return failure('peer-not-there', { peer });
  const [from, to] = gives ? [status.node, peer] : [peer, status.node];
  if (status.cluster?.nodes.some(({ name, standby }) => name === to && standby))
    return failure('node-in-standby', { node: to });
  const groups = status.groups.filter(
    ({ owner, holdings }) =>
      holdings[from] === 'running' && (scope === 'all' || (scope === 'local') === (owner === status.node)),
  );
  if (groups.length === 0) return success(['No group would move.']);
  const lineOf = ({ key, unmanaged, holdings }: GroupReport): string => {
    if (unmanaged !== undefined) return `  ${key} stays on ${from}, because it is unmanaged`;
    return `  ${key} moves from ${from} to ${to}${holdings[to] === 'start-failed' ? ', unless its failure there prevents that' : ''}`;
  };
  const caveat = `In haresources mode this is a single handover: ${from} still takes over if ${to} fails.`;
  return success(['This would follow:', ...groups.map(lineOf), caveat]);
}

function managementLines(status: StatusReport, group: GroupReport, isManaged: boolean): Result<readonly string[]> {
  const { node } = status;
  const { key, holdings, unmanaged } = group;
  const fields = { group: key, peer: otherNode(status, node) };
  if (isManaged) {
    if (unmanaged === undefined) return failure('not-unmanaged', fields);
    if (unmanaged.node !== node) return failure('manage-at-peer', fields);
    return success([`The resources of ${key} would be probed, and those that have stopped would be started.`]);
  }
  if (holdings[node] !== 'running')
    return failure(holdings[fields.peer] === 'running' ? 'unmanage-at-peer' : 'unmanage-not-running', fields);
  return success([
    `${key} would not be monitored, restarted or handed over.`,
    `It would still move if ${node} died, was stopped or lost a split brain.`,
  ]);
}
