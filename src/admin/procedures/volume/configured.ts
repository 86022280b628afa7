/** Finds the volumes of a CIB. */
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Cib } from '../../../core/cib/model.ts';
import { settingsOf, type VolumeSettings } from '../../../core/volume/settings.ts';

export interface ConfiguredVolume extends VolumeSettings {
  readonly id: string;
  readonly clone: string;
}

export const volumesIn = ({ configuration }: Cib): ConfiguredVolume[] =>
  configuration.resources.flatMap((clone) => {
    if (clone.kind !== 'clone' || clone.child.kind !== 'primitive') return [];
    const { id, provider, type, params } = clone.child;
    if (provider !== 'pairbeat' || type !== 'Volume') return [];
    const values = params.flatMap(({ pairs }) => pairs).map(({ name, value }) => [name, value]);
    return [{ id, clone: clone.id, ...settingsOf(Object.fromEntries(values)) }];
  });

/** Fails if a commit would drop a volume. `after` is called only if there is one, because it may convert a large tree. */
export function checkVolumesKept(before: Cib, after: () => Cib): Result<void> {
  const volumes = volumesIn(before);
  const kept = volumes.length === 0 ? [] : volumesIn(after());
  const dropped = volumes.find((volume) => !kept.some(({ uuid }) => uuid === volume.uuid));
  return dropped ? failure('volume-dropped', { id: dropped.id, directory: dropped.directory }) : success(undefined);
}
