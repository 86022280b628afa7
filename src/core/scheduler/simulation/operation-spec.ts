/** An operation in one word, as `--op-inject` and `--op-fail` take it: `web_monitor_10000@node1=7`. */
import { failure, type Result, success } from '../../base/result.ts';

export interface OperationSpec {
  readonly resource: string;
  readonly task: string;
  readonly intervalMs: number;
  readonly node: string;
  readonly rc: number;
}

/** Both tasks and names of resources have underscores, so that the known tasks are looked for. */
const specPattern =
  /^(.+)_(monitor|start|stop|promote|demote|notify|migrate_to|migrate_from|reload|reload-agent)_(\d+)(?:ms)?@(.+)=(\d+)$/;

/** Problem code `simulate-operation-malformed`. */
export function parseOperationSpec(text: string): Result<OperationSpec> {
  const [, resource, task, interval, node, rc] = specPattern.exec(text) ?? [];
  if (resource === undefined || task === undefined || node === undefined)
    return failure('simulate-operation-malformed', { text });
  return success({ resource, task, intervalMs: Number(interval), node, rc: Number(rc) });
}
