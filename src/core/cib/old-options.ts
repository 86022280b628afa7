/**
 * Converts cluster options of CIB schemas before 3.0 to their current form, as Pacemaker does when it loads such a CIB.
 * For example, `default-resource-stickiness` becomes a resource default. The scheduler and the planner's
 * `prepareConfiguration` both apply this to their input, so that they agree. The stored CIB is not changed.
 */
import type { Cib, NvPair, NvSet } from './model.ts';
import { compareVersions } from './values.ts';

/** Cluster options that have become resource defaults. */
const movedToResourceDefaults: Readonly<Record<string, (value: string) => NvPair | undefined>> = {
  'default-resource-stickiness': (value) => ({ name: 'resource-stickiness', value }),
  'is-managed-default': (value) => ({ name: 'is-managed', value }),
  // A failure stickiness of -INFINITY meant "move after one failure". Other values have no equivalent.
  'default-resource-failure-stickiness': (value) =>
    /^-inf/i.test(value) ? { name: 'migration-threshold', value: '1' } : undefined,
};

/** Returns the resource default that an old cluster option stands for, or undefined for any other option. */
export const asResourceDefault = ({ name, value }: NvPair): NvPair | undefined =>
  name === undefined || value === undefined || !Object.hasOwn(movedToResourceDefaults, name)
    ? undefined
    : movedToResourceDefaults[name]?.(value);

export function upgradeOldOptions(cib: Cib): Cib {
  const schemaName = cib.attributes['validate-with'];
  const schema = /^pacemaker-(\d.*)$/.exec(schemaName ?? '')?.[1];
  if (schema !== undefined && compareVersions(schema, '3.0') >= 0) return cib;
  const { configuration } = cib;
  // The CIB of a new cluster names no schema. There, `maintenance_mode` is a typing mistake and not an old spelling.
  const hasOldSpellings = schemaName !== undefined && schemaName !== 'pacemaker-next';
  const properties = hasOldSpellings ? configuration.properties.map(withDashes) : configuration.properties;
  const pairs = properties.flatMap((set) => set.pairs).flatMap((pair) => asResourceDefault(pair) ?? []);
  const resourceDefaults = [...configuration.resourceDefaults];
  if (pairs.length > 0) resourceDefaults.push({ pairs });
  return { ...cib, configuration: { ...configuration, properties, resourceDefaults } };
}

/** Replaces underscores in option names, so that `stonith_enabled` becomes `stonith-enabled`. */
function withDashes(set: NvSet): NvSet {
  const dashed = (pair: NvPair): NvPair => (pair.name ? { ...pair, name: pair.name.replaceAll('_', '-') } : pair);
  return { ...set, pairs: set.pairs.map(dashed) };
}
