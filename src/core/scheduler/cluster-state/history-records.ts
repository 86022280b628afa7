/**
 * Indexes the resource histories of the CIB's status section by resource name, for `resources.ts`. It also estimates
 * whether a history leaves its resource running. That estimate is needed to match anonymous clone instances to nodes,
 * before `history.ts` can read their histories in full. Finally, it finds the resources that may run on Pacemaker
 * Remote nodes, which the caller makes unmanaged.
 */
import { parseInteger } from '../../cib/values.ts';
import { append } from '../collections.ts';
import type { CibReader } from './cib-reader.ts';
import type { HistoryRecord } from './history.ts';
import { isRemote, type NodeDraft } from './nodes.ts';

/**
 * Returns the non-empty histories by resource name; `web:1` is filed under `web`, with the number 1. A `NodeDraft` is a
 * node that is still being read, and its `state` is its `<node_state>` element.
 */
export function historyRecordsByResource(nodes: readonly NodeDraft[]): Map<string, HistoryRecord[]> {
  const records = new Map<string, HistoryRecord[]>();
  for (const node of nodes)
    for (const history of node.state?.history ?? []) {
      if (history.operations.length === 0) continue;
      const [, name = history.id, number] = /^(.+):(\d+)$/.exec(history.id) ?? [];
      append(records, name, { node, history, ...(number === undefined ? {} : { number: Number(number) }) });
    }
  return records;
}

/**
 * Returns the Pacemaker Remote node of each resource that may run on one, and warns that Pairbeat does not support such
 * nodes.
 */
export function resourcesOnRemoteNodes(cibReader: CibReader): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const state of cibReader.cib.status.nodes) {
    if (!isRemote(state)) continue;
    cibReader.warnings.push({ code: 'remote-node-not-run', fields: { node: state.uname ?? state.id } });
    for (const history of state.history) if (mayBeRunning({ history })) found.set(history.id, state.uname ?? state.id);
  }
  return found;
}

/** Returns whether the latest recorded operation leaves the resource running, without regard to its configuration. */
export function mayBeRunning({ history: { operations } }: Pick<HistoryRecord, 'history'>): boolean {
  let running = false;
  let latest = -1;
  for (const { attributes } of operations) {
    const call = parseInteger(attributes['call-id']) ?? 0;
    const operation = attributes['operation'];
    const code = attributes['rc-code'];
    const isProbe = operation === 'monitor' && (attributes['interval'] ?? '0') === '0';
    // Call ID -1 marks a pending operation, which is the latest. A pending probe (`op-status` -1) shows nothing.
    if ((call !== -1 && call < latest) || (isProbe && attributes['op-status'] === '-1')) continue;
    latest = call === -1 ? Number.MAX_SAFE_INTEGER : call;
    // A probe shows a stopped resource with 7 (not running), 5 (not installed) or 2 (invalid parameter).
    if (operation === 'stop') running = code !== '0';
    else if (isProbe) running = code !== '7' && code !== '5' && code !== '2';
    else if (operation !== 'notify') running = true;
  }
  return running;
}
