/**
 * `crm node delete`, which is also `crm cluster remove`. It removes a former node from the CIB: one that ha.cf no
 * longer names, for example after a machine was replaced. The two members of the pair cannot be removed.
 */
import { readMemberNames, removeFormerNode } from '../../../admin/nodes.ts';
import { success } from '../../../core/base/result.ts';
import type { Call, Command } from '../context/command.ts';
import { commitChange } from './commit-change.ts';

export const deleteNodeCommand = (keyword: string): Command => ({
  keyword,
  usage: 'NODE',
  // crmsh writes `cluster remove -y -c NODE`. This command never asks, so the confirmations need no effect.
  syntax: { forms: ['[-c|--cluster-node] NODE'], options: [{ names: ['--force', '-F', '--yes', '-y'] }] },
  summary: 'remove a node that ha.cf no longer names from the configuration',
  examples: [`${keyword} gamma`],
  run: deleteNode,
});

async function deleteNode(call: Call): Promise<number> {
  const { context, words } = call;
  const source = await context.source();
  if (!source.ok) return call.refuse(source.problem);
  // ha.cf applies to the running cluster's CIB and to the one stored on this node, but not to an arbitrary file.
  const isLocalCluster = source.value.isLive || source.value.isStored;
  const members = isLocalCluster ? await readMemberNames(context.system.directories) : undefined;
  return commitChange(call, (before) => {
    const removed = removeFormerNode(before, words.at(-1) ?? '', members);
    if (!removed.ok) return removed;
    const { cib, node, constraints } = removed.value;
    const hint = `These location constraints still name it: ${constraints.join(' ')}. Change or delete them with "crm configure".\n`;
    const message = `${node} was removed from the configuration.\n${constraints.length === 0 ? '' : hint}`;
    return success({ cib, message, data: { node, constraints } });
  });
}
