/**
 * The schema (`validate-with`) and the feature set (`crm_feature_set`) that a CIB names in its root element. Clients
 * such as pcs choose their syntax by them, and refuse a CIB without them.
 *
 * A stored CIB need not name either. The planner adds them for its readers (`withSchemaNamed`), and removes them from a
 * commit that hands them back (`withStoredSchema`). So reading and committing never changes how the scheduler
 * interprets a configuration. Only `upgradeSchema` does, and it converts the options concerned.
 */
import { newId } from './ids.ts';
import type { Cib, NvPair, NvSet } from './model.ts';
import { toMutableTree, walk } from './mutable-tree.ts';
import { asResourceDefault, upgradeOldOptions } from './old-options.ts';
import { compareVersions } from './values.ts';
import { cibToTree } from './xml.ts';

/** The newest schema and the feature set of Pacemaker 2.1.5, the version that Pairbeat's commands report. */
export const latestSchema = 'pacemaker-3.9';
export const featureSet = '3.16.1';
/** The last schema in which cluster options such as `default-resource-stickiness` have an effect. */
const schemaWithOldOptions = 'pacemaker-2.10';

const schemaNumber = ({ attributes }: Cib): string | undefined =>
  /^pacemaker-(\d+\.\d+)$/.exec(attributes['validate-with'] ?? '')?.[1];

/** Returns the attributes that readers get in place of the stored ones. */
function addedAttributes(cib: Cib): Record<string, string> {
  const hasFeatureSet = cib.attributes['crm_feature_set'] !== undefined;
  // Pacemaker always writes a feature set. Without one, 3.0 is what `pairbeat import` has written.
  const isNamed = schemaNumber(cib) !== undefined && (hasFeatureSet || schemaNumber(cib) !== '3.0');
  const schema = (): string => (reliesOnOldOptions(cib) ? schemaWithOldOptions : latestSchema);
  return {
    ...(hasFeatureSet ? {} : { crm_feature_set: featureSet }),
    ...(isNamed ? {} : { 'validate-with': schema() }),
  };
}

function reliesOnOldOptions(cib: Cib): boolean {
  const options = ({ configuration }: Cib): string =>
    JSON.stringify([configuration.properties, configuration.resourceDefaults]);
  return options(upgradeOldOptions(cib)) !== options(cib);
}

export const withSchemaNamed = (cib: Cib): Cib => ({
  ...cib,
  attributes: { ...cib.attributes, ...addedAttributes(cib) },
});

/** Undoes `withSchemaNamed(stored)` in a CIB that a client has submitted, unless the client names something else. */
export function withStoredSchema(submitted: Cib, stored: Cib): Cib {
  const added = Object.entries(addedAttributes(stored));
  if (added.some(([name, value]) => submitted.attributes[name] !== value)) return submitted;
  const attributes = { ...submitted.attributes };
  for (const [name] of added) {
    const value = stored.attributes[name];
    if (value === undefined) delete attributes[name];
    else attributes[name] = value;
  }
  return { ...submitted, attributes };
}

/** Converts a CIB to the latest schema with the same behaviour. Returns undefined if it has that or a later one. */
export function upgradeSchema(cib: Cib): Cib | undefined {
  const number = schemaNumber(cib);
  if (number !== undefined && compareVersions(number, latestSchema.replace('pacemaker-', '')) >= 0) return undefined;
  const attributes = { crm_feature_set: featureSet, ...cib.attributes, 'validate-with': latestSchema };
  const converted = upgradeOldOptions(cib);
  if (converted === cib) return { ...cib, attributes };
  const taken = new Set([...walk(toMutableTree(cibToTree(cib)))].map(({ at }) => at.attributes['id'] ?? ''));
  const withId = <Part extends NvSet | NvPair>(part: Part, base: string): Part => {
    const id = newId(taken, base);
    taken.add(id);
    return { ...part, id };
  };
  const { configuration } = converted;
  const properties = configuration.properties.map((set) => ({
    ...set,
    pairs: set.pairs.filter((pair) => asResourceDefault(pair) === undefined),
  }));
  const resourceDefaults = configuration.resourceDefaults.map((set, index) => {
    if (index < cib.configuration.resourceDefaults.length) return set;
    const pairs = set.pairs.map((pair) => withId(pair, `rsc-options-${pair.name}`));
    return withId({ ...set, pairs }, 'rsc-options');
  });
  return { ...cib, attributes, configuration: { ...configuration, properties, resourceDefaults } };
}
