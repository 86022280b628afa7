/**
 * `crm resource move` in haresources mode: a handover of one group. The daemon gives the group to its peer (`standby`) or
 * fetches it (`takeover`), and the command waits until it runs there.
 */

import { unsafeMoves } from '../../../admin/replication.ts';
import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import type { Call } from '../context/command.ts';
import { confirmUnsafeMoves } from '../preview/replication.ts';
import { isOffline, otherNode, requireGroup, requirePairNode, runningOn } from './groups.ts';

export async function moveGroup(call: Call, status: StatusReport): Promise<number> {
  const move = moveOf(call, status);
  if (!move.ok) return call.refuse(move.problem);
  const { resource, from, node } = move.value;
  const { options, system } = call.context;
  const members = status.cluster?.resources.filter(({ key }) => key === resource) ?? [];
  if (!(await confirmUnsafeMoves(call, unsafeMoves(members)))) return exitCodes.error;
  if (options.dryRun)
    return call.answer(
      { resource, node, changed: false },
      `Would stop ${resource} on ${from}, and then start it on ${node}.\n`,
    );
  // The scope `all` allows the move whichever node the group prefers. The daemon limits each operation, so the request
  // needs no timeout.
  const verb = node === status.node ? 'takeover' : 'standby';
  const done = await ask(
    system.directories.runDir,
    verb,
    { scope: 'all', groups: [resource], wait: true },
    { timeoutMs: 0 },
  );
  return done.ok
    ? call.answer({ resource, node }, `${resource} was handed over to ${node}.\n`)
    : call.refuse(done.problem);
}

function moveOf(
  { words, options }: Call,
  status: StatusReport,
): Result<{ resource: string; from: string; node: string }> {
  const [name = '', nodeName, lifetime] = words;
  // These need a constraint, which only the CIB can hold.
  const [extra = lifetime] = options.keys();
  if (extra !== undefined) return failure('crm-haresources-mode', { command: `resource move ... ${extra}` });
  const group = requireGroup(status, name);
  if (!group.ok) return group;
  const resource = group.value.key;
  const [from] = runningOn(group.value);
  if (from === undefined) return failure('crm-runs-nowhere', { resource });
  const target = requirePairNode(status, nodeName ?? otherNode(status, from));
  if (!target.ok) return target;
  const node = target.value.name;
  if (node === from) return failure('crm-runs-there', { resource, node });
  if (isOffline(status, node)) return failure('peer-not-there', { peer: node });
  if (group.value.unmanaged !== undefined)
    return failure(from === status.node ? 'only-unmanaged' : 'unmanaged-at-peer', {
      peer: otherNode(status, status.node),
    });
  return success({ resource, from, node });
}
