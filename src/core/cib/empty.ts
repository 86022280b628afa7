/**
 * The XML text of an empty CIB: the mandatory sections, with version 0.0.0.
 *
 * A CIB file that does not exist yet, and a cluster without a configuration, are read as this text, so the first commit
 * needs no special case.
 */
import type { RawElement } from './model.ts';
import { featureSet } from './schema-version.ts';
import { newElement } from './xml/tree.ts';

/** Returns an empty CIB that names its schema, for a new file. */
export function emptyCib(schema: string, epoch: string): RawElement {
  const sections = ['crm_config', 'nodes', 'resources', 'constraints'].map((name) => newElement(name));
  const attributes = {
    crm_feature_set: featureSet,
    'validate-with': schema,
    epoch,
    num_updates: '0',
    admin_epoch: '0',
  };
  return newElement('cib', attributes, [newElement('configuration', {}, sections), newElement('status')]);
}

export const emptyCibText =
  '<cib admin_epoch="0" epoch="0" num_updates="0"><configuration><crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>\n';
