/**
 * Message texts about transient node attributes: the name-value pairs that pingd, agents and scripts set on a node, for
 * example with `attrd_updater`. Each key is a problem code; `catalogue.ts` fills in the placeholders.
 */
import type { MessageTable } from './template.ts';

export const attributeMessages: MessageTable = {
  'attribute-changed': {
    what: 'The attribute {name} of this node is now {value}[ (it was {former})].',
    values: { value: { '': 'deleted' } },
  },
  'attribute-unusable': {
    what: 'The attribute {name} was not changed: its {reason} is not valid.',
    values: { reason: { name: 'name', value: 'value' } },
    advice: 'A name has up to 128 printable characters without spaces or quotes. A value has up to 8192 characters.',
  },
  'attribute-reserved': {
    what: 'The attribute {name} was not changed: the cluster derives it from {source}.',
    values: {
      source: {
        check: 'a check',
        failures: 'the failures of a resource',
        pingd: 'the ping nodes',
        cluster: 'its own state',
        replication: 'the replication of the database',
      },
    },
    advice:
      'Use another name for your own attribute. To change a fail count, use "crm resource failcount" or "crm resource cleanup".',
  },
  'attributes-full': {
    what: 'The attribute {name} was not set: this node has reached the limit of 4096 attributes or one megabyte of values.',
    advice:
      'A script or agent may be creating new names in a loop. "pairbeat attributes" lists the attributes, and "attrd_updater -D -n NAME" deletes one.',
  },
  'attribute-node-not-there': {
    what: 'The attribute {name} of {node} was not changed: that node is offline.',
    meaning: 'Each node stores its own transient attributes, and they are deleted when it leaves.',
  },
  'attribute-files-unwritable': {
    what: 'The cache of node attributes cannot be written in {directory} ({error}).',
    meaning: 'attrd_updater and crm_attribute query the daemon instead, which makes the agents that call them slower.',
  },
};
