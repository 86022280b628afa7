/** The `cluster` level: commands that control the cluster service and that set up a pair. */

import { success } from '../../../core/base/result.ts';
import type { Level } from '../context/command.ts';
import { bothNodes } from './both-nodes.ts';
import { clusterServiceCommands, waitForStart } from './cluster-service.ts';
import { setupCommands, withClusterName } from './cluster-setup.ts';
import { commitChange } from './commit-change.ts';
import { crashTest } from './crash-test.ts';
import { delegated } from './delegated.ts';
import { deleteNodeCommand } from './delete-node.ts';

export const cluster: Level = {
  name: 'cluster',
  summary: 'start, stop and set up the cluster service',
  commands: [
    delegated({
      keyword: 'status',
      summary: 'the pair as heartbeat sees it: nodes, links, protection',
      argv: ['status'],
    }),
    ...clusterServiceCommands,
    {
      keyword: 'wait_for_startup',
      aliases: ['wait-for-startup'],
      usage: '[SECONDS]',
      summary: 'ends when heartbeat answers on this node, with 124 if it does not in time',
      examples: ['wait_for_startup 30'],
      run: (call) => waitForStart(call, Number(call.words[0] ?? '10') * 1000),
    },
    ...setupCommands,
    { ...deleteNodeCommand('remove'), aliases: ['delete'] },
    delegated({ keyword: 'health', summary: 'whether anything is wrong, for monitoring', argv: ['check-health'] }),
    ...bothNodes,
    {
      keyword: 'rename',
      usage: 'NAME',
      summary: 'another name for the cluster, which status and alerts show',
      examples: ['rename web-pair'],
      run: (call) => {
        const [name = ''] = call.words;
        return commitChange(call, (cib) =>
          success({ cib: withClusterName(cib, name), message: `The cluster is called ${name} now.\n` }),
        );
      },
    },
    crashTest,
  ],
};
