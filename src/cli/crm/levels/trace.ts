/**
 * `crm resource trace` and `untrace`. They set or delete the parameter `trace_ra` on the configured operations of a
 * primitive. With it, an OCF shell agent logs every line that it executes to a file in /var/lib/heartbeat/trace_ra.
 */
import { deleteOption, setOption } from '../../../admin/resource-options.ts';
import { findDefinition, noSuchObject } from '../../../admin/resources.ts';
import { failure, success } from '../../../core/base/result.ts';
import { parseDurationMs } from '../../../core/cib/values.ts';
import type { Call, Command } from '../context/command.ts';
import { commitChange } from './commit-change.ts';

export function traceCommand(keyword: 'trace' | 'untrace', summary: string): Command {
  return {
    keyword,
    usage: 'RESOURCE [OPERATION] [INTERVAL]',
    summary,
    examples: [`${keyword} web monitor`],
    run: (call) => setTracing(call, keyword === 'trace'),
  };
}

function setTracing(call: Call, isOn: boolean): number | Promise<number> {
  const [id = '', operationName, interval] = call.words;
  const intervalMs = parseDurationMs(interval);
  if (interval !== undefined && intervalMs === undefined) return call.misuse(`"${interval}" is not an interval`);
  return commitChange(call, (cib) => {
    const resource = findDefinition(cib, id);
    if (resource?.kind !== 'primitive') return noSuchObject(id, 'primitive');
    const operations = resource.operations
      .filter(({ name }) => operationName === undefined || name === operationName)
      .filter((operation) => interval === undefined || parseDurationMs(operation.interval ?? '0') === intervalMs);
    if (operations.length === 0)
      return failure('crm-no-such-operation', { resource: id, operation: operationName ?? 'monitor' });
    let changed = cib;
    for (const owner of operations.flatMap((operation) => operation.id ?? [])) {
      // The parameter belongs to the operation with the ID `owner`, so that only this operation is traced.
      const address = { owner, kind: 'params', name: 'trace_ra' } as const;
      changed = isOn ? setOption(changed, address, '1') : deleteOption(changed, address);
    }
    const names = operations.map(({ name }) => name).join(', ');
    return success({ cib: changed, message: `${id} (${names}) is ${isOn ? 'traced' : 'no longer traced'}.\n` });
  });
}
