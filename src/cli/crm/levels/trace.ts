/** `trace`, `untrace`: OCF agents write what their script does into /var/lib/heartbeat/trace_ra when trace_ra is set for an operation. */
import { failure, success } from '../../../core/base/result.ts';
import { findById, setAttribute } from '../../../core/cib/edit.ts';
import type { Primitive } from '../../../core/cib/model.ts';
import type { Command } from '../context/command.ts';
import { noSuchObject } from '../context/shell-context.ts';
import { commitChange } from './commit-change.ts';

export function traceCommand(keyword: 'trace' | 'untrace', summary: string): Command {
  const value = keyword === 'trace' ? '1' : undefined;
  return {
    keyword,
    usage: 'RESOURCE [OPERATION] [INTERVAL]',
    summary,
    examples: [`${keyword} web monitor`],
    run: (call) => {
      const [id, operation, interval] = call.words;
      if (id === undefined) return call.misuse('A resource is missing');
      return commitChange(call, (cib) => {
        const found = findById(cib, id);
        if (found?.kind !== 'primitive') return noSuchObject(id, 'primitive');
        const meant = (found.value as Primitive).operations.filter(
          (each) =>
            (operation === undefined || each.name === operation) &&
            (interval === undefined || each.interval === interval),
        );
        if (meant.length === 0)
          return failure('crm-no-such-operation', { resource: id, operation: operation ?? 'monitor' });
        const ids = meant.flatMap((each) => each.id ?? []);
        const changed = ids.reduce((before, each) => setAttribute(before, each, 'params', 'trace_ra', value), cib);
        const names = meant.map((each) => each.name).join(', ');
        const message =
          value === undefined ? `${id} (${names}) is no longer traced.\n` : `${id} (${names}) is traced.\n`;
        return success({ cib: changed, message });
      });
    },
  };
}
