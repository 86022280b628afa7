/** The folders in which Docker and podman keep their volumes. */

/** Returns the name of the engine's volume whose data this folder holds. */
export const engineVolumeAt = (folder: string): string | undefined => /\/volumes\/([^/]+)\/_data$/.exec(folder)?.[1];

/** The engine of each host invents its own name for such a volume, so the peer's container would not use this folder. */
export const isAnonymousVolume = (folder: string): boolean => /^[\da-f]{64}$/.test(engineVolumeAt(folder) ?? '');

export const dockerVolumeFolder = (root: string, name: string): string => `${root}/volumes/${name}/_data`;
