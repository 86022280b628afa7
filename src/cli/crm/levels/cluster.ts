/**
 * The command table of the crm shell's `cluster` level. Its commands set up a pair, start and stop the cluster service,
 * work on both nodes over ssh, and test a failover. Most of them are defined in the neighbouring files.
 *
 * A `delegated` command runs the program `pairbeat` with `argv`. `bothNodes` holds `run`, `copy` and `diff`, and
 * `setupCommands` holds `init` and `join`. `commitChange` applies an edit to the current CIB, and commits it.
 */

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
      summary: "show the daemon's view of the pair: nodes, links and protection",
      argv: ['status'],
    }),
    ...clusterServiceCommands,
    {
      keyword: 'wait_for_startup',
      aliases: ['wait-for-startup'],
      usage: '[SECONDS]',
      summary: 'wait until the daemon on this node answers; exit with 124 if it does not in time',
      examples: ['wait_for_startup 30'],
      run: (call) => waitForStart(call, Number(call.words[0] ?? '10') * 1000),
    },
    ...setupCommands,
    { ...deleteNodeCommand('remove'), aliases: ['delete'] },
    delegated({
      keyword: 'health',
      summary: 'check the health of the pair, for a monitoring system',
      argv: ['check-health'],
    }),
    ...bothNodes,
    {
      keyword: 'rename',
      usage: 'NAME',
      summary: 'change the cluster name that status output and alerts show',
      examples: ['rename web-pair'],
      run: (call) => {
        const [name = ''] = call.words;
        return commitChange(call, (cib) =>
          success({ cib: withClusterName(cib, name), message: `The cluster is now named ${name}.\n` }),
        );
      },
    },
    crashTest,
  ],
};
