/**
 * The traits of haresources mode, which the rules shared with crm mode read through `traitsOf`. manager-traits.ts explains each one. In
 * this mode each node reads its own haresources file, groups are independent of each other, and no resource outlives its daemon.
 */
import type { ManagerTraits } from '../manager-traits.ts';

export const haresourcesTraits: ManagerTraits = {
  renamesRunningResources: false,
  regroupsResources: true,
  restartsOnChangedParameters: false,
  probesAddedGroups: false,
  stopsProbedOrphans: false,
  replicatesConfiguration: false,
  ordersStartsByOffer: false,
  yieldsInStopOrder: false,
  batchesProbeReports: false,
  skipsReportOfAddressRelease: true,
  explainsIdleResources: false,
  hasStopOrder: () => false,
  probesOnCleanup: () => false,
  forwardsCleanup: () => false,
  isUnmanaged: () => false,
  wasLeftUnmanaged: () => false,
  unmanagedAtPeerStore: () => undefined,
  needsEveryMonitorResult: () => false,
  idleReason: () => undefined,
  completeSettings: (_state, settings) => settings,
  stopOrderAdopted: () => {},
  groupRenamed: () => {},
  invalidatePersisted: () => {},
};
