/**
 * The crm shell's `maintenance` level. It puts the whole cluster or single resources into maintenance, where the
 * cluster does not start, stop or monitor them. `action` calls a resource's agent directly in the meantime.
 */

import { withAttributeChanges } from '../../../admin/attributes.ts';
import { selectedCibFile } from '../../../admin/shadows.ts';
import { success } from '../../../core/base/result.ts';
import type { Call, Level } from '../context/command.ts';
import { commitChange, refuseWithoutCluster } from './commit-change.ts';
import { changeMaintenance } from './resource-state.ts';

export const maintenance: Level = {
  name: 'maintenance',
  summary: 'keep the cluster from acting on resources while you work on them',
  commands: [
    {
      keyword: 'on',
      usage: '[RESOURCE ...]',
      summary: 'start maintenance of the named resources, or of the whole cluster',
      examples: ['on', 'on web'],
      run: (call) => switchMaintenance(call, true),
    },
    {
      keyword: 'off',
      usage: '[RESOURCE ...]',
      summary: 'end maintenance of the named resources, or of the whole cluster',
      examples: ['off'],
      run: (call) => switchMaintenance(call, false),
    },
    {
      keyword: 'action',
      usage: 'RESOURCE monitor|start|stop|promote|demote',
      summary: "call a resource's agent on this node; a start is refused if the peer may run it",
      examples: ['action web monitor'],
      hasNoDryRun: true,
      run: callAgent,
    },
  ],
};

function switchMaintenance(call: Call, isOn: boolean): Promise<number> {
  // The last argument builds the command that a warning suggests if only some members of a group are named.
  if (call.words.length > 0) return changeMaintenance(call, call.words, isOn, (group) => `crm maintenance on ${group}`);
  const change = {
    location: { scope: 'crm_config' },
    name: 'maintenance-mode',
    value: isOn ? 'true' : undefined,
  } as const;
  const message = isOn
    ? 'The cluster is in maintenance mode: no resource is started, stopped, monitored or taken over.\n'
    : 'Maintenance mode has ended.\n';
  return commitChange(call, (cib) => success({ cib: withAttributeChanges(cib, [change]), message }));
}

function callAgent(call: Call): number | Promise<number> {
  const {
    context,
    words: [id = '', action],
  } = call;
  const { terminal, runProgram } = context.system;
  // `crm_resource` sees `CIB_file` and `CIB_shadow`, but neither `-c` nor `cib use`. It would take the parameters from the wrong CIB.
  const file = context.file;
  if (file !== selectedCibFile(terminal.environment))
    return refuseWithoutCluster(call, { name: file ?? `the shadow ${terminal.environment['CIB_shadow']}` });
  return runProgram('crm_resource', [action === 'monitor' ? '--force-check' : `--force-${action}`, '-r', id]);
}
