/** The name of such a unit's RuntimeDirectory begins with this. */
export const runtimePrefix: string = 'pairbeat-compose-';

/** Returns whether the unit has the name of one that Pairbeat writes for a Compose project. */
export const mayBeGenerated = (unit: string): boolean => /^compose-[\w-]+\.service$/.test(unit);
