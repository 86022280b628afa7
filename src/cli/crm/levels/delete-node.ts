/** `node delete` and `cluster remove`. */

import { readMemberNames, removeFormerNode } from '../../../admin/nodes.ts';
import { success } from '../../../core/base/result.ts';
import type { Call } from '../context/command.ts';
import { commitChange } from './commit-change.ts';

export async function deleteNode(call: Call): Promise<number> {
  const { context } = call;
  // crmsh writes "cluster remove -c NODE".
  const [name, ...more] = call.words.filter(
    (word) => !['-c', '--cluster-node', '-y', '--yes', '-F', '--force'].includes(word),
  );
  if (name === undefined || name.startsWith('-') || more.length > 0)
    return call.misuse('It takes the name of one node');
  const source = await context.source();
  if (!source.ok) return call.refuse(source.problem);
  // The ha.cf of this machine says nothing about a CIB in a file.
  const named =
    source.value.isLive || source.value.isStored ? await readMemberNames(context.system.directories) : undefined;
  return commitChange(call, (before) => {
    const removed = removeFormerNode(before, name, named);
    if (!removed.ok) return removed;
    const { cib, node, constraints } = removed.value;
    const left = `These location constraints still name it: ${constraints.join(' ')}. Change or delete them with "crm configure".\n`;
    const message = `${node} was removed from the configuration.\n${constraints.length === 0 ? '' : left}`;
    return success({ cib, message, data: { node, constraints } });
  });
}
