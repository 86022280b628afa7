/**
 * Parses the argument of `--op-inject` and `--op-fail`, which has the form `RESOURCE_TASK_INTERVAL@NODE=EXITCODE`. For
 * example, `web_monitor_10000@node1=7` is the 10-second monitor of `web` returning "not running" on node1.
 */
import { failure, type Result, success } from '../../base/result.ts';

export interface OperationSpec {
  readonly resource: string;
  readonly task: string;
  readonly intervalMs: number;
  readonly node: string;
  readonly rc: number;
}

/** Both task names and resource IDs can contain underscores, so the pattern lists the known tasks. */
const specPattern =
  /^(.+)_(monitor|start|stop|promote|demote|notify|migrate_to|migrate_from|reload|reload-agent)_(\d+)(?:ms)?@(.+)=(\d+)$/;

/** Returns the parsed operation, or the problem `simulate-operation-malformed`. */
export function parseOperationSpec(text: string): Result<OperationSpec> {
  const [, resource, task, interval, node, rc] = specPattern.exec(text) ?? [];
  if (resource === undefined || task === undefined || node === undefined)
    return failure('simulate-operation-malformed', { text });
  return success({ resource, task, intervalMs: Number(interval), node, rc: Number(rc) });
}
