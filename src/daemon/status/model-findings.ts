/** Adds the agents' findings to the resources of the cluster's model. */
import type { Problem } from '../../core/base/result.ts';
import { compareText } from '../../core/base/types.ts';
import {
  findingsAttribute,
  isFindingsAttribute,
  parseFindings,
  startingAttribute,
} from '../../core/findings/report.ts';
import type { NodeState } from '../../core/node/state.ts';
import { isReplicationAttribute } from '../../core/replication/report.ts';
import { startingCode } from '../../protocol/cluster-model.ts';
import { isActive, reportOn } from './agent-reports.ts';
import type { Mask } from './model-replication.ts';
import type { ListedResource } from './model-resources.ts';

export const startingUnits = (node: NodeState, resources: readonly ListedResource[]): Problem[] =>
  resources.flatMap((resource) =>
    resource.servingOn
      .filter((name) => reportOn(node, resource, name, startingAttribute) !== undefined)
      .map((name) => ({ code: startingCode, fields: { resource: resource.id, node: name } })),
  );

export function withFindings(
  node: NodeState,
  resources: readonly ListedResource[],
  mask?: Mask,
): readonly ListedResource[] {
  const { hidden, peerHidden } = node.attributes;
  if (
    ![...hidden.keys(), ...peerHidden.keys()].some((name) => isFindingsAttribute(name) || isReplicationAttribute(name))
  )
    return resources;
  return resources.map((resource) => {
    const findings = Object.entries(resource.on)
      .filter(([, there]) => isActive(there))
      .sort(([left], [right]) => compareText(left, right))
      .flatMap(([name]) =>
        parseFindings(reportOn(node, resource, name, findingsAttribute) ?? '', mask).map((finding) => ({
          node: name,
          ...finding,
        })),
      );
    return findings.length === 0 ? resource : { ...resource, findings };
  });
}
