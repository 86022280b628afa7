/**
 * The traits of haresources mode, which the rules shared with crm mode read through `traitsOf`. A trait is a
 * named difference between the two modes. In this mode each node reads its own haresources file, groups (its lines) are
 * independent of each other, and no resource outlives its daemon.
 */
import { derived } from '../../base/derived.ts';
import type { ManagerTraits } from '../manager-traits.ts';
import type { NodeOptions } from '../settings.ts';
import { isInStandby } from '../standby-state.ts';

export const haresourcesTraits: ManagerTraits = {
  services: derived(({ groups }: NodeOptions) =>
    groups.map(({ key }) => ({
      id: key,
      keys: [key],
      names: [key],
      isDefault: true,
      isRole: false,
      together: [key],
      ledgerKey: key,
    })),
  ),
  /** Unlike in crm mode, a running resource does not simply continue under a new name. */
  renamesRunningResources: false,
  /** A reload can move a resource from one line of haresources to another. */
  regroupsResources: true,
  runsGroupsInPart: true,
  /** A resource with changed arguments is a different resource, which the shared rules put in place of the old one. */
  restartsOnChangedParameters: false,
  /** A line that a reload adds is probed only if its services are new, and only once the peer has it too. */
  probesAddedGroups: false,
  /** A running resource that is no longer configured is not stopped merely because a probe found it. */
  stopsProbedOrphans: false,
  replicatesConfiguration: false,
  /** The peer starts its groups by itself. An offer, the permission to start a group, follows only a stop here. */
  ordersStartsByOffer: false,
  /** After a split brain, the groups that this node gives up stop all at once. */
  yieldsInStopOrder: false,
  /** Each probe result is sent to the peer at once. */
  batchesProbeReports: false,
  /** Releasing an address takes under a millisecond, so only its end is reported to the peer. */
  skipsReportOfAddressRelease: true,
  /** There is no scheduler that could say why a resource runs nowhere. */
  explainsIdleResources: false,
  storesOwnStandby: true,
  hasStopOrder: () => false,
  /** A cleanup repeats a failed stop without a probe, and applies to this node only. */
  probesOnCleanup: () => false,
  forwardsCleanup: () => false,
  /** haresources cannot mark a resource as unmanaged, so none is left running on either node. */
  isUnmanaged: () => false,
  wasLeftUnmanaged: () => false,
  unmanagedAtPeerStore: () => undefined,
  /** A monitor that succeeds again needs no action. */
  needsEveryMonitorResult: () => false,
  /** A failed monitor is acted on at once. */
  awaitsRecovery: () => false,
  idleReason: () => undefined,
  obstacleToServing(state) {
    if (isInStandby(state)) return { reason: 'placement' };
    return state.groups.every(({ ownership }) => ownership === 'startFailed') ? { reason: 'failures' } : undefined;
  },
  placementInput: (state) => (isInStandby(state) ? 'standby' : ''),
  /** Reloaded settings are used as they are. The next two callbacks maintain records that only crm mode has. */
  completeSettings: (_state, settings) => settings,
  stopOrderAdopted: () => {},
  groupRenamed: () => {},
  invalidatePersisted({ persisted }) {
    // No list of keys is a single space, so the file is written again.
    if (persisted.awaitingFailback !== undefined) persisted.awaitingFailback = ' ';
  },
};
