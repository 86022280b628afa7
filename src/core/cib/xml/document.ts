/**
 * The codec between a whole CIB document and the typed model, which ../xml.ts uses to parse and print.
 *
 * It defines `<cib>`, `<configuration>`, nodes, fencing levels and tags, and takes the other sections from the
 * neighbouring files. The order of the slots is the order of the sections in a new document. ACLs and alerts are kept
 * as plain elements. codec.ts explains the tables.
 */
import type { Cib, Configuration, FencingLevel, NodeDefinition, Tag } from '../model.ts';
import { codec, type Slot } from './codec.ts';
import { constraintSlots } from './constraints.ts';
import { resourceSlots } from './resources.ts';
import { nvSets } from './rules.ts';
import { many, references, section, whole, wrapper } from './slots.ts';
import { statusCodec } from './status.ts';

const node = codec<NodeDefinition>('node', {
  attributes: { id: 'id', uname: 'uname', type: 'type', score: 'score', description: 'description' },
  required: ['id', 'uname'],
  slots: [nvSets('instance_attributes', 'attributes'), nvSets('utilization', 'utilization')],
});

const fencingLevel = codec<FencingLevel>('fencing-level', {
  attributes: {
    id: 'id',
    target: 'target',
    'target-pattern': 'targetPattern',
    'target-attribute': 'targetAttribute',
    'target-value': 'targetValue',
    index: 'index',
    devices: 'devices',
    description: 'description',
  },
  required: ['index', 'devices'],
  slots: [],
});

const tag = codec<Tag>('tag', {
  attributes: { id: 'id', description: 'description' },
  required: ['id'],
  slots: [references('obj_ref', 'references')],
});

/** Returns the slot of one section. With `always`, a new document has the section even when it is empty. */
function sectionSlot(name: string, slots: readonly Slot[], always = false): Slot {
  return wrapper(name, { attributes: {}, slots }, always);
}

const configuration = codec<Configuration>('configuration', {
  attributes: {},
  slots: [
    sectionSlot('crm_config', [nvSets('cluster_property_set', 'properties')], true),
    sectionSlot('nodes', [many('node', 'nodes', node)], true),
    sectionSlot('resources', resourceSlots, true),
    sectionSlot('constraints', constraintSlots, true),
    sectionSlot('fencing-topology', [many('fencing-level', 'fencingTopology', fencingLevel)]),
    sectionSlot('tags', [many('tag', 'tags', tag)]),
    sectionSlot('rsc_defaults', [nvSets('meta_attributes', 'resourceDefaults')]),
    sectionSlot('op_defaults', [nvSets('meta_attributes', 'operationDefaults')]),
    whole('acls', 'acls'),
    whole('alerts', 'alerts'),
  ],
});

export const cibCodec = codec<Cib>('cib', {
  attributes: {},
  others: { field: 'attributes', whole: true },
  slots: [section('configuration', 'configuration', configuration), section('status', 'status', statusCodec)],
});
