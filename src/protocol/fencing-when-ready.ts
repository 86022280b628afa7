/**
 * The cluster property with which `pairbeat init` marks its `stonith-enabled=false` as provisional. `firstDevice` is set
 * while the node whose name sorts first has a working fence device.
 */
export const fencingWhenReady = {
  option: 'stonith-enabled',
  set: 'pairbeat-init',
  name: 'enable-fencing-when-ready',
  firstDevice: 'first-device-works',
} as const;
