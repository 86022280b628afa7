/**
 * Implements `crm_mon -E PROGRAM`, which runs the program once for each resource operation that has finished since the
 * last update. The operation is described in `CRM_notify_*` variables. This exists for old setups: the CIB's alerts are
 * immediate and miss no operation.
 */
// The agent gets its own session and is not awaited, so execa is not used.
import { spawn } from 'node:child_process';
import { ocfExitText } from '../../../core/scheduler/ocf-exit-text.ts';
import type { NodeHistory, ShownOperation } from '../../common/cluster-status/histories.ts';

export interface Notification {
  readonly node: string;
  readonly resource: string;
  readonly operation: ShownOperation;
}

/** The last known result of each operation, keyed by node, resource, action and interval. */
export type SeenOperations = ReadonlyMap<string, string>;

/** Returns the operations whose result differs from `seen` (`fresh`), and the record for the next round (`now`). */
export function newOperationsSince(
  seen: SeenOperations,
  histories: readonly NodeHistory[],
): { readonly now: SeenOperations; readonly fresh: Notification[] } {
  const now = new Map(seen);
  const fresh: Notification[] = [];
  for (const { node, resources } of histories)
    for (const { id, operations } of resources)
      for (const operation of operations) {
        const { task, intervalMs, call, rc, changed } = operation;
        const name = `${node} ${id} ${task} ${intervalMs}`;
        const end = `${call} ${rc} ${changed}`;
        if (now.get(name) !== end) fresh.push({ node, resource: id, operation });
        now.set(name, end);
      }
  return { now, fresh };
}

export function environmentOf({ node, resource, operation }: Notification, recipient: string): Record<string, string> {
  const { task, rc } = operation;
  // 0 is success, 8 running promoted, and 190 and 191 their degraded forms. Any other code gets status 4 (error).
  const isExpected = rc === 0 || rc === 8 || rc === 190 || rc === 191;
  return {
    CRM_notify_recipient: recipient,
    CRM_notify_node: node,
    CRM_notify_rsc: resource,
    CRM_notify_task: task === 'probe' ? 'monitor' : task,
    CRM_notify_desc: ocfExitText(rc),
    CRM_notify_rc: String(rc),
    CRM_notify_target_rc: String(isExpected ? rc : 0),
    CRM_notify_status: isExpected ? '0' : '4',
  };
}

/** Starts the program for each notification, without waiting for it. */
export function notifyAgent(program: string, recipient: string, fresh: readonly Notification[]): void {
  for (const notification of fresh) {
    const env = { ...process.env, ...environmentOf(notification, recipient) };
    const child = spawn(program, [], { env, stdio: 'ignore', detached: true });
    child.on('error', () => undefined);
    child.unref();
  }
}
