/**
 * The scheduler's first stage: reads a CIB into a `ClusterState`. It reads the options, the nodes, the resources with
 * their histories, and the constraints, and then applies the rules that need all of these: lost tickets, nodes in
 * maintenance, and fencing without a device. The status commands use the result too, without running the later stages.
 */

import type { Cib } from '../../cib/model.ts';
import { upgradeOldOptions } from '../../cib/old-options.ts';
import {
  type ClusterState,
  type Environment,
  type Node,
  type Primitive,
  stopped,
  type TicketDependency,
} from '../model.ts';
import { hasLeft, primitivesOf } from '../resource-queries.ts';
import { CibReader, type Mutable } from './cib-reader.ts';
import { readConstraints } from './constraints.ts';
import { withInheritedParameters } from './inherited-parameters.ts';
import { canFenceWithoutCibDevice, markForFencing, type NodeDraft, readNodes, unavailableReason } from './nodes.ts';
import { pinReason } from './pins.ts';
import { ResourceTreeReader } from './resources.ts';
import { moveSurplusToEnd } from './surplus-instances.ts';

export function readClusterState(written: Cib, environment: Environment): ClusterState {
  // Old schemas spell some cluster options differently, or have cluster options that are now resource defaults.
  const cib = withInheritedParameters(upgradeOldOptions(written));
  const cibReader = new CibReader(cib, environment);
  const { options } = cibReader;
  const nodes = readNodes(cibReader);
  const tree = new ResourceTreeReader(cibReader, nodes).read();
  const constraints = readConstraints(cibReader, nodes, tree.resourceById);
  applyTicketLoss(constraints.tickets);
  for (const node of nodes) {
    const unavailable = unavailableReason(node);
    if (unavailable !== undefined) node.unavailable = unavailable;
  }

  const hasDevice = tree.primitives.some(({ fenceDevice }) => fenceDevice);
  const canFence = options.fencing && (hasDevice || options.haveWatchdog || canFenceWithoutCibDevice(cib));
  // With fencing enabled but impossible, any start could duplicate a resource. So only surplus clone instances (beyond
  // `clone-max`), which can only be stopped, stay managed.
  const lacksFenceDevice = options.fencing && !canFence;
  // `moveSurplusToEnd` sorts the clone's instances in place, and returns the primitives of those beyond `clone-max`.
  const surplus = tree.resources.flatMap((resource) =>
    resource.kind === 'clone' ? moveSurplusToEnd(resource, { options, ...constraints }, lacksFenceDevice) : [],
  );
  for (const primitive of tree.primitives)
    finishPrimitive(primitive, nodes, lacksFenceDevice && !surplus.includes(primitive));

  const quorum = /^(1|true|yes|y|on)$/i.test(cib.attributes['have-quorum'] ?? '1');
  return {
    cib,
    environment,
    options,
    quorum,
    nodes,
    ...tree,
    ...constraints,
    canFence,
    warnings: cibReader.warnings,
    ...(cibReader.recheckAtS === undefined ? {} : { recheckAtS: cibReader.recheckAtS }),
  };
}

/**
 * Applies `loss-policy=fence` and `freeze` to active resources whose ticket is not granted. Another site may be about
 * to start them, so this overrides all other settings. The placement stage handles `stop` and `demote`.
 */
function applyTicketLoss(tickets: readonly TicketDependency[]): void {
  for (const { ticket, resource, role = stopped, granted, onLoss } of tickets) {
    if (granted) continue;
    const why = { rule: 'ticket', by: ticket };
    for (const primitive of primitivesOf(resource) as readonly Mutable<Primitive>[])
      for (const presence of primitive.active) {
        // Roles are ordered numbers. A ticket for the promoted role does not affect an unpromoted instance.
        if (presence.role < role) continue;
        if (onLoss === 'fence') markForFencing(presence.node as NodeDraft, why);
        else if (onLoss === 'freeze') primitive.options = { ...primitive.options, unmanaged: why };
      }
  }
}

/**
 * Makes a primitive unmanaged if it runs on a node in maintenance, is pinned to a node that has left, or the cluster
 * lacks a fence device. Also drops its shutdown lock if it is active on a node that is to be fenced.
 */
function finishPrimitive(primitive: Mutable<Primitive>, nodes: readonly Node[], lacksFenceDevice: boolean): void {
  const { active, options } = primitive;
  // The source of a live migration does not count once the resource has `arrived` on the target.
  const runsOn = (node: Node): boolean =>
    active.some((presence) => presence.node === node && !presence.migrating?.arrived);
  const maintenanceNode = nodes.find((node) => node.maintenance && runsOn(node));
  if (options.unmanaged === undefined && maintenanceNode !== undefined)
    primitive.options = {
      ...options,
      maintenance: true,
      unmanaged: { rule: 'node-maintenance', by: maintenanceNode.name },
    };
  else if (options.unmanaged === undefined && lacksFenceDevice)
    primitive.options = { ...options, unmanaged: { rule: 'no-fence-device' } };
  for (const { node } of active) {
    const pin = hasLeft(node) ? pinReason(primitive, node, 'instance') : undefined;
    if (pin !== undefined) primitive.options = { ...primitive.options, unmanaged: pin };
  }
  // A node that is fenced has not shut down cleanly, so no resource waits for it.
  // `lockedTo` is the node for whose return the resource waits under `shutdown-lock`.
  if (active.some(({ node }) => node.fence !== undefined)) delete primitive.lockedTo;
}
