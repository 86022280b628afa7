/**
 * Names the node attributes that the cluster derives from what it observes. Not even root may change them, because the
 * false value would stay, and placement and the status would rely on it. Root may write fail counts, because scripts
 * for Pacemaker and for release 1.0.0 do.
 */

import { traitsOf } from '../../agent-kit/traits.ts';
import { failure, type Problem } from '../../base/result.ts';
import { isInternalCheckAttribute, readCheckReport, stateAttribute } from '../../checks/report.ts';
import { awaitedAttribute } from '../../health/report.ts';
import type { NodeState } from '../state.ts';
import { type AttributeChange, scoredResourceOf } from './attributes-state.ts';

const internalNames =
  /^#(uname|id|kind|member|quorum|former-node|node-unfenced|passive-fence-devices|has-witness|has-fence-device)$/;
const internalPrefixes = /^#(pinned|kept-off|kept-on|no-carrier|withheld|host)-/;

const reserved = (name: string, source: 'check' | 'failures' | 'pingd' | 'cluster' | 'replication'): Problem =>
  failure('attribute-reserved', { name, source }).problem;

/** `nodes` has the transient attributes of each node. `check-NAME` is reserved only while a node has that check. */
export function reservationOf(
  name: string,
  nodes: readonly ReadonlyMap<string, string>[],
  isRoot = false,
): Problem | undefined {
  const hasCheck = (attributes: ReadonlyMap<string, string>): boolean =>
    [...(readCheckReport(attributes)?.checks.keys() ?? [])].some((check) => stateAttribute(check) === name);
  if (isInternalCheckAttribute(name) || (mayBelongToCheck(name) && nodes.some(hasCheck)))
    return reserved(name, 'check');
  if (/^(fail-count|last-failure)-/.test(name)) return isRoot ? undefined : reserved(name, 'failures');
  return name === awaitedAttribute || internalNames.test(name) || internalPrefixes.test(name)
    ? reserved(name, 'cluster')
    : undefined;
}

export const mayBelongToCheck = (name: string): boolean => name.startsWith(stateAttribute(''));

/** A false, delayed or private score would demote the primary, or prevent a failover, with no sign in the status. */
function isScoreOfReplicatedData(
  name: string,
  groups: NodeState['groups'],
  namesAtPeer: Readonly<Record<string, string>> = {},
): boolean {
  const resource = scoredResourceOf(name);
  return (
    resource !== undefined &&
    groups.some(
      ({
        key,
        configuration: {
          resources: [agent],
        },
      }) =>
        traitsOf(agent?.type ?? '').feature !== undefined && [key, agent?.written, namesAtPeer[key]].includes(resource),
    )
  );
}

export type RequestedChange = Pick<AttributeChange, 'name' | 'value'> & { readonly node?: string };

/** Returns why a command, a script or the peer may not make this change. */
export function attributeRefusal(
  { attributes: { own, hidden, peer, peerHidden }, options, groups, peer: { report } }: NodeState,
  { name, value, node = options.self }: RequestedChange,
  isRoot: boolean,
): Problem | undefined {
  // A ping resource may use the same name, and must not fail for that. pingd restores its own value.
  if (!isRoot && options.reach.pingd.some(({ attribute }) => attribute === name)) return reserved(name, 'pingd');
  if (!isRoot && isScoreOfReplicatedData(name, groups, report?.crm?.formerNames)) return reserved(name, 'replication');
  const [shown, unlisted] = node === options.self ? [own, hidden] : [peer, peerHidden];
  // Only checks store reserved names here. Any other was set before it was reserved, and must remain deletable.
  const isLeftover =
    (shown.has(name) || unlisted.has(name)) && reservationOf(name, [shown])?.fields['source'] !== 'check';
  return value === undefined && isLeftover ? undefined : reservationOf(name, [own, peer], isRoot);
}
