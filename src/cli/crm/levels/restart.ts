/** `restart`: stop, wait until it has stopped, start again. Interrupted in between, it starts it all the same. */

import { findById } from '../../../core/cib/edit.ts';
import type { Cib, NvSet } from '../../../core/cib/model.ts';
import type { Call } from '../desk/command.ts';
import { sayNotice } from '../desk/tell.ts';
import { runsOn } from '../outlook/places.ts';
import { withMeta } from './resource-meta.ts';
import { settle, settleAfter } from './settle.ts';

export async function restart(call: Call): Promise<number> {
  const { desk, words, request } = call;
  const ids = [...new Set(words)];
  if (ids.length === 0) return call.misuse('A resource is missing');
  const source = await desk.source();
  if (!source.ok) return call.refuse(source.problem);
  if (!source.value.isLive)
    return call.refuse({ code: 'crm-nothing-runs-here', fields: { source: source.value.name } });
  const before = await desk.read();
  if (!before.ok) return call.refuse(before.problem);
  let stopped = before.value.cib;
  for (const id of ids) {
    if (findById(stopped, id) === undefined)
      return call.refuse({ code: 'crm-no-such-object', fields: { id, kind: 'resource' } });
    if (runsOn(before.value.cib, id).length === 0)
      return call.refuse({ code: 'crm-runs-nowhere', fields: { resource: id } });
    const next = withMeta(stopped, id, 'target-role', 'Stopped');
    if (!next.ok) return call.refuse(next.problem);
    stopped = next.value;
  }
  const stopping = await desk.commit(before.value, stopped, request, { isPassing: true });
  if (!stopping.ok) return call.refuse(stopping.problem);
  const [named, data] = [ids.join(', '), { resource: ids[0], resources: ids }];
  if (desk.options.dryRun) return call.answer(data, `Would be stopped and started again: ${named}.\n`);
  sayNotice(desk, stopping.value.notice);
  const stop = await settleAfter(call, stopping.value);
  const now = await desk.read();
  if (!now.ok) return call.refuse(now.problem);
  const restored = ids.reduce((cib, id) => withFormerRole(before.value.cib, cib, id), now.value.cib);
  const starting = await desk.commit(now.value, restored, request, { isPassing: true });
  if (!starting.ok) return call.refuse(starting.problem);
  if (stop !== 0) return stop;
  const start = await settle(call);
  return start === 0 ? call.answer(data, `Restarted: ${named}.\n`) : start;
}

/** What stood there before; somebody who changes something else in the meantime is not in the way. */
function withFormerRole(before: Cib, now: Cib, id: string): Cib {
  const owner = findById(before, id)?.value as { readonly meta?: readonly NvSet[] } | undefined;
  const role = owner?.meta?.flatMap(({ pairs }) => pairs).find(({ name }) => name === 'target-role')?.value;
  const changed = withMeta(now, id, 'target-role', role);
  return changed.ok ? changed.value : now;
}
