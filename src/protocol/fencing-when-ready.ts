/** The cluster property with which `pairbeat init` marks its `stonith-enabled=false` as provisional. */
export const fencingWhenReady = { set: 'pairbeat-init', name: 'enable-fencing-when-ready' } as const;
