/** Builds the status section of a healthy cluster. */
import { createHash } from 'node:crypto';
import { type Element, el } from '../xml-tree.ts';

export type Role = 'stopped' | 'started' | 'promoted';

export const featureSet = '3.16.1';
const digest = (parameters: string): string => createHash('md5').update(` <parameters${parameters}/>\n`).digest('hex');
const plain = digest('');
const monitored = digest(' CRM_meta_timeout="20000"');

export interface Result {
  readonly task: string;
  readonly intervalMs: number;
  readonly rc: number;
  readonly expected: number;
}

export function result(
  id: string,
  xmlId: string,
  { task, intervalMs, rc, expected }: Result,
  call: number,
  atS: number,
): Element {
  const key = `${call}:1:${expected}:01234567-89ab-cdef-0123-456789abcdef`;
  return el('lrm_rsc_op', {
    id: xmlId,
    operation_key: `${id}_${task}_${intervalMs}`,
    operation: task,
    crm_feature_set: featureSet,
    'transition-key': key,
    'transition-magic': `0:${rc};${key}`,
    'call-id': call,
    'rc-code': rc,
    'op-status': 0,
    interval: intervalMs,
    'last-rc-change': atS,
    'exec-time': 12,
    'queue-time': 0,
    'op-digest': intervalMs > 0 ? monitored : plain,
  });
}

/** Returns the history of a primitive that has this role on a node. */
export function history(id: string, agent: Readonly<Record<string, string>>, role: Role, atS: number): Element {
  const one = (task: string, rc: number, expected: number): Element =>
    result(id, `${id}_last_0`, { task, intervalMs: 0, rc, expected }, 10, atS);
  const monitor = (intervalMs: number, rc: number): Element =>
    result(id, `${id}_monitor_${intervalMs}`, { task: 'monitor', intervalMs, rc, expected: rc }, 11, atS);
  const records =
    role === 'stopped'
      ? [one('monitor', 7, 7)]
      : role === 'promoted'
        ? [one('promote', 0, 0), monitor(11_000, 8)]
        : [one('start', 0, 0), ...(agent['class'] === 'stonith' ? [] : [monitor(10_000, 0)])];
  return el('lrm_resource', { id, ...agent }, records);
}
