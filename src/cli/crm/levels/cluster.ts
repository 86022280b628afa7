/** The `cluster` level: commands that control the cluster service and that set up a pair. */

import { success } from '../../../core/base/result.ts';
import { setProperty } from '../../../core/cib/edit.ts';
import type { Level } from '../context/command.ts';
import { bothNodes } from './both-nodes.ts';
import { clusterServiceCommands, waitForStart } from './cluster-service.ts';
import { initCluster, joinCluster } from './cluster-setup.ts';
import { commitChange } from './commit-change.ts';
import { crashTest } from './crash-test.ts';
import { delegated } from './delegated.ts';
import { deleteNode } from './delete-node.ts';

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
      run: (call) => {
        const seconds = Number(call.words[0] ?? '10');
        return seconds > 0 ? waitForStart(call, seconds * 1000) : call.misuse('It takes a number of seconds');
      },
    },
    {
      keyword: 'init',
      usage: '-N PEER [-i INTERFACE ...] [--force]',
      summary: 'makes this machine the first node of a pair: writes ha.cf and a key',
      examples: ['init -N beta', 'init -N beta -i eth0 -i eth1'],
      run: initCluster,
    },
    {
      keyword: 'join',
      usage: '-c NODE [--force]',
      summary: 'makes this machine the second node: fetches ha.cf and the key from the first, over ssh',
      examples: ['join -c alpha'],
      run: joinCluster,
    },
    {
      keyword: 'remove',
      aliases: ['delete'],
      usage: 'NODE',
      summary: 'remove a node that ha.cf no longer names from the configuration',
      examples: ['remove gamma'],
      run: deleteNode,
    },
    delegated({ keyword: 'health', summary: 'whether anything is wrong, for monitoring', argv: ['check-health'] }),
    ...bothNodes,
    {
      keyword: 'rename',
      usage: 'NAME',
      summary: 'another name for the cluster, which status and alerts show',
      examples: ['rename web-pair'],
      run: (call) => {
        const [name] = call.words;
        if (name === undefined) return call.misuse('A name is missing');
        return commitChange(call, (cib) =>
          success({ cib: setProperty(cib, 'cluster-name', name), message: `The cluster is called ${name} now.\n` }),
        );
      },
    },
    crashTest,
  ],
};
