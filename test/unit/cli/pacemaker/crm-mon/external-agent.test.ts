/** The notifications of `crm_mon -E`: their variables, and that none is sent twice. */
import { chmodSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { NodeHistory, ShownOperation } from '../../../../../src/cli/common/cluster-status/histories.ts';
import {
  environmentOf,
  newOperationsSince,
  notifyAgent,
} from '../../../../../src/cli/pacemaker/crm-mon/external-agent.ts';
import { soon } from '../../../../support/soon.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';

const operation = (task: string, more: Partial<ShownOperation> = {}): ShownOperation => ({
  call: '1',
  task,
  rc: 0,
  intervalMs: 0,
  changed: 'Mon Jan  1 00:00:00 2024',
  execMs: '1ms',
  queueMs: '0ms',
  ...more,
});

const history = (...operations: ShownOperation[]): readonly NodeHistory[] => [
  {
    node: 'alpha',
    resources: [{ id: 'web', orphan: false, threshold: 3, failCount: undefined, lastFailure: undefined, operations }],
  },
];

it('reports each operation once, and again when it is repeated', () => {
  const start = operation('start');
  const first = newOperationsSince(new Map(), history(start));
  expect(first.fresh).toEqual([{ node: 'alpha', resource: 'web', operation: start }]);
  expect(newOperationsSince(first.now, history(start)).fresh).toEqual([]);
  const failed = operation('monitor', { call: '2', rc: 7, intervalMs: 10_000 });
  expect(newOperationsSince(first.now, history(start, failed)).fresh.map((each) => each.operation)).toEqual([failed]);
  expect(newOperationsSince(first.now, history({ ...start, call: '3' })).fresh).toHaveLength(1);
});

it('describes the operation in the variables of Pacemaker', async () => {
  const failed = { node: 'alpha', resource: 'web', operation: operation('monitor', { rc: 7, intervalMs: 10_000 }) };
  expect(environmentOf(failed, 'ops@example.org')).toEqual({
    CRM_notify_recipient: 'ops@example.org',
    CRM_notify_node: 'alpha',
    CRM_notify_rsc: 'web',
    CRM_notify_task: 'monitor',
    CRM_notify_desc: 'not running',
    CRM_notify_rc: '7',
    CRM_notify_target_rc: '0',
    CRM_notify_status: '4',
  });
  const folder = temporaryDirectory();
  const [program, notified] = [join(folder, 'agent'), join(folder, 'told')];
  writeFileSync(program, `#!/bin/sh\necho "$CRM_notify_rsc $CRM_notify_task $CRM_notify_recipient" > '${notified}'\n`);
  chmodSync(program, 0o755);
  notifyAgent(program, 'a $(touch b)', [failed]);
  await soon(() =>
    expect(existsSync(notified) ? readFileSync(notified, 'utf8') : '').toBe('web monitor a $(touch b)\n'),
  );
});

it('tolerates a missing program', () => {
  notifyAgent('/nonexistent/agent', '', [{ node: 'alpha', resource: 'web', operation: operation('start') }]);
});
