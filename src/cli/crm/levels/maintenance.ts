/** `maintenance`: hands off everything, or one resource, and agents called by hand meanwhile. */
import { success } from '../../../core/base/result.ts';
import { setProperty } from '../../../core/cib/edit.ts';
import type { Call, Level } from '../context/command.ts';
import { partlyUnmanagedWarnings } from '../preview/partly-unmanaged.ts';
import { commitChange } from './commit-change.ts';
import { withMeta } from './resource-meta.ts';

const handActions: Readonly<Record<string, string>> = {
  monitor: '--force-check',
  start: '--force-start',
  stop: '--force-stop',
  promote: '--force-promote',
  demote: '--force-demote',
};

export const maintenance: Level = {
  name: 'maintenance',
  summary: 'hands off the services while somebody works on them',
  commands: [
    {
      keyword: 'on',
      usage: '[RESOURCE]',
      summary: 'nothing is started, stopped or watched',
      examples: ['on', 'on web'],
      run: (call) => set(call, 'true'),
    },
    {
      keyword: 'off',
      usage: '[RESOURCE]',
      summary: 'the cluster looks after it again',
      examples: ['off'],
      run: (call) => set(call, undefined),
    },
    {
      keyword: 'action',
      usage: 'RESOURCE monitor|start|stop|promote|demote',
      summary: 'calls the agent of a resource by hand, on this node; refused where another node has it',
      examples: ['action web monitor'],
      run: ({ context, words: [id, action = 'monitor'], misuse }) => {
        const option = handActions[action];
        return id === undefined || option === undefined
          ? misuse(`It takes a resource, and ${Object.keys(handActions).join(', ')}`)
          : context.system.runProgram('crm_resource', [option, '-r', id]);
      },
    },
  ],
};

function set(call: Call, value: string | undefined): Promise<number> {
  const [id] = call.words;
  return commitChange(call, (cib) => {
    const what = id ?? 'everything';
    const message =
      value === undefined
        ? `${what} is looked after again.\n`
        : `Hands off ${what}: it is neither restarted nor taken over.\n`;
    if (id === undefined) return success({ cib: setProperty(cib, 'maintenance-mode', value), message });
    const changed = withMeta(cib, id, 'maintenance', value);
    const warnings =
      value === undefined ? [] : partlyUnmanagedWarnings(cib, [id], (group) => `crm maintenance on ${group}`);
    return changed.ok ? success({ cib: changed.value, message, warnings }) : changed;
  });
}
