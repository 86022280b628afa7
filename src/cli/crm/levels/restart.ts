/** `restart`: stop, wait until it has stopped, start again. Interrupted in between, it starts it all the same. */

import { activeNodesOf } from '../../../admin/resource-locations.ts';
import { findById } from '../../../core/cib/edit.ts';
import type { Cib, NvSet } from '../../../core/cib/model.ts';
import type { Call } from '../context/command.ts';
import { printWarning } from '../context/output.ts';
import { withMeta } from './resource-meta.ts';
import { waitAfterCommit, waitUntilSettled } from './wait.ts';

export async function restart(call: Call): Promise<number> {
  const { context, words, request } = call;
  const ids = [...new Set(words)];
  if (ids.length === 0) return call.misuse('A resource is missing');
  const source = await context.source();
  if (!source.ok) return call.refuse(source.problem);
  if (!source.value.isLive)
    return call.refuse({ code: 'crm-nothing-runs-here', fields: { source: source.value.name } });
  const before = await context.read();
  if (!before.ok) return call.refuse(before.problem);
  let stopped = before.value.cib;
  for (const id of ids) {
    if (findById(stopped, id) === undefined)
      return call.refuse({ code: 'crm-no-such-object', fields: { id, kind: 'resource' } });
    if (activeNodesOf(before.value.cib, id).length === 0)
      return call.refuse({ code: 'crm-runs-nowhere', fields: { resource: id } });
    const next = withMeta(stopped, id, 'target-role', 'Stopped');
    if (!next.ok) return call.refuse(next.problem);
    stopped = next.value;
  }
  const stopping = await context.commit(before.value, stopped, request, { skipUndo: true });
  if (!stopping.ok) return call.refuse(stopping.problem);
  const [named, data] = [ids.join(', '), { resource: ids[0], resources: ids }];
  if (context.options.dryRun) return call.answer(data, `Would be stopped and started again: ${named}.\n`);
  printWarning(context, stopping.value.notice);
  const stop = await waitAfterCommit(call, stopping.value);
  const now = await context.read();
  if (!now.ok) return call.refuse(now.problem);
  const restored = ids.reduce((cib, id) => withFormerRole(before.value.cib, cib, id), now.value.cib);
  const starting = await context.commit(now.value, restored, request, { skipUndo: true });
  if (!starting.ok) return call.refuse(starting.problem);
  if (stop !== 0) return stop;
  const start = await waitUntilSettled(call);
  return start === 0 ? call.answer(data, `Restarted: ${named}.\n`) : start;
}

/** What stood there before; somebody who changes something else in the meantime is not in the way. */
function withFormerRole(before: Cib, now: Cib, id: string): Cib {
  const owner = findById(before, id)?.value as { readonly meta?: readonly NvSet[] } | undefined;
  const role = owner?.meta?.flatMap(({ pairs }) => pairs).find(({ name }) => name === 'target-role')?.value;
  const changed = withMeta(now, id, 'target-role', role);
  return changed.ok ? changed.value : now;
}
