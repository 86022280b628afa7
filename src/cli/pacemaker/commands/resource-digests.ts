/**
 * `crm_resource --digests`: prints the hashes of a resource's parameters. The scheduler compares such a hash with the
 * one recorded at the last start, to decide whether a change needs a restart.
 */

import type { ClusterView } from '../../../admin/cluster-view.ts';
import { instancesOf } from '../../../admin/resource-locations.ts';
import type { Node } from '../../../core/scheduler/model.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';
import { diskDigest } from './cib-patch.ts';
import { requestedNode } from './resource-placement.ts';

export function printDigests(call: Call, cluster: ClusterView, id: string): number {
  const node = requestedNode(call, cluster);
  if (node === undefined) {
    call.printError(`${call.name}: Name the node with -N`);
    return exitCodes.usage;
  }
  const where = cluster.clusterState.nodes.find(({ name }) => name === node);
  if (where === undefined) {
    call.printError(`${call.name}: Node '${node}' not found`);
    call.printError('Error performing operation: No such object');
    return exitCodes['no-such-object'];
  }
  const parameters = element('parameters', parametersOf(call, cluster, id, where));
  const primitive = cluster.clusterState.primitives.find((candidate) => candidate.id === id);
  // The hash depends on the order of the parameters. Without overrides, the scheduler's own digest is therefore used.
  const isAsConfigured = call.options.words.length === 0 && primitive !== undefined;
  // `digestOf` takes the node, the interval and the operation. `diskDigest` is the MD5 hash of an XML element.
  const hash = isAsConfigured ? primitive.digestOf(where, 0, 'start') : diskDigest(parameters);
  // Private parameters, such as passwords, are not told apart here, so both digests are the same.
  const digests = ['all', 'nonprivate'].map((type) => element('digest', { type, hash }, [parameters]));
  call.print(
    `${hash} (all parameters)\n${hash} (non-private parameters)`,
    element('digests', { resource: id, node, task: 'start', interval: '0ms' }, digests),
  );
  return exitCodes.ok;
}

/** Returns the `NAME=VALUE` overrides from the command line, followed by the other configured parameters. */
function parametersOf({ options }: Call, cluster: ClusterView, id: string, node: Node): Record<string, string> {
  const overrides = options.words.flatMap((word) => {
    const match = /^([^=]+)=(.*)$/s.exec(word);
    return match === null ? [] : [[match[1]!, match[2]!] as const];
  });
  const [instance] = instancesOf(cluster.clusterState, id);
  const configured = [...(instance?.kind === 'primitive' ? instance.parametersOn(node) : [])].filter(
    ([name]) => !overrides.some(([other]) => other === name),
  );
  return Object.fromEntries([...sortedByName(overrides), ...sortedByName(configured)]);
}

const sortedByName = (pairs: readonly (readonly [string, string])[]) =>
  pairs.toSorted(([first], [other]) => (first < other ? -1 : 1));
