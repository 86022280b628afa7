/** Node attributes: what pingd, agents and scripts keep about each node. */
import type { WordTable } from './words.ts';

export const attributeWords: WordTable = {
  'attribute-changed': {
    what: 'The attribute {name} of this node is now {value}[, it was {former}].',
    values: { value: { '': 'gone' } },
  },
  'attribute-unusable': {
    what: 'The attribute {name} was not changed: its {reason} cannot be kept.',
    values: { reason: { name: 'name', value: 'value' } },
    advice: 'A name has up to 128 printable characters without blanks and quotes, a value up to 8192 characters.',
  },
  'attributes-full': {
    what: 'The attribute {name} was not taken: this node keeps 4096 attributes and a megabyte of values already.',
    advice:
      'Something makes new names again and again. "pairbeat attributes" shows them; attrd_updater -D -n NAME removes one.',
  },
  'attribute-node-not-there': {
    what: 'The attribute {name} of {node} was not changed: that node is not there.',
    meaning: 'Each node keeps its own attributes, and they go with it.',
  },
  'attribute-files-unwritable': {
    what: 'What is known of the nodes cannot be written below {directory} ({error}).',
    meaning: 'Agents that call attrd_updater or crm_attribute wait until a program has asked the daemon instead.',
  },
};
