/** Gives the verdict one reason for a sick host, in place of the troubles that follow from it. */

import type { Problem } from '../../core/base/result.ts';
import { isHealthFailoverOn, type Sickness, sicknessOf } from '../../core/health/report.ts';
import type { NodeState } from '../../core/node/state.ts';
import type { VerdictFinding } from './model-readiness.ts';
import type { ListedResource } from './model-resources.ts';

export function sicknessOn({ options, attributes }: NodeState, name: string): Sickness | undefined {
  const sickness = sicknessOf(name === options.self ? attributes.hidden : attributes.peerHidden);
  return sickness?.stage === 'sick' ? sickness : undefined;
}

/** A running service needs neither systemd nor a new process, and an address needs no disk. */
export const isAffectedOn = (node: NodeState, name: string, { servingOn, address }: ListedResource): boolean =>
  address === undefined &&
  servingOn.join() === name &&
  ![undefined, 'systemd', 'processes'].includes(sicknessOn(node, name)?.kind);

export function sickHostProblem(
  node: NodeState,
  name: string,
  resources: readonly ListedResource[] = [],
): Problem | undefined {
  const cause = sicknessOn(node, name)?.cause;
  if (cause === undefined) return undefined;
  const nodes = namesOf(node).filter((other) => sicknessOn(node, other)?.cause === cause);
  const setting = isHealthFailoverOn(node.attributes.hidden) ? 'on' : 'off';
  const affected = resources.filter((one) => nodes.some((each) => isAffectedOn(node, each, one))).map(({ id }) => id);
  return { code: 'host-sick', fields: { nodes: nodes.join(' and '), cause, setting, affected: affected.join(', ') } };
}

/** These make a planned move refuse a sick host. */
export const sicknessBlockers = (node: NodeState): VerdictFinding[] =>
  namesOf(node).flatMap((name) => {
    const cause = sicknessOn(node, name)?.cause;
    return cause ? [{ node: name, code: 'host-sick', level: 'blocker', text: `On that host, ${cause}.` }] : [];
  });

/** Returns whether a node's alarm or trouble probably follows from its sickness. */
export const followsFromSickness = (node: NodeState, name: string, { code }: { readonly code: string }): boolean =>
  sicknessOn(node, name) !== undefined &&
  /^(disk-(failed|read-only|busy)|unit-guard-failed|fence-device-failing|survival-no-(planner|script))$/.test(code);

const namesOf = ({ options }: NodeState): string[] => [options.self, options.peer].sort();
