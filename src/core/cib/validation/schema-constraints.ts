/**
 * The schema of a CIB's `<constraints>` section, as a table of element types.
 *
 * It lists the attributes and children of location, colocation, order and ticket constraints, and of resource sets.
 * schema.ts explains the fields of an entry, and structure.ts validates a document against the table.
 *
 * A child is `[type, count]`, where `any` is zero or more and `some` one or more. In `exactlyOne`, each inner list is
 * one alternative, and `<name>` is a child. `byReference` allows the element to be only an `id-ref`.
 */
import type { ElementType, ValueType } from './schema.ts';
import { roleType } from './schema-sections.ts';

const actionType: ValueType = { choices: ['start', 'promote', 'demote', 'stop'] };
const orderKindType: ValueType = { choices: ['Optional', 'Mandatory', 'Serialize'] };

export const constraintTypes: Readonly<Record<string, ElementType>> = {
  constraints: {
    attributes: {},
    children: {
      rsc_location: ['rsc_location', 'any'],
      rsc_colocation: ['rsc_colocation', 'any'],
      rsc_order: ['rsc_order', 'any'],
      rsc_ticket: ['rsc_ticket', 'any'],
    },
  },
  rsc_location: {
    attributes: {
      id: 'id',
      rsc: 'idref',
      'rsc-pattern': 'text',
      role: roleType,
      score: 'score',
      node: 'text',
      'resource-discovery': { choices: ['always', 'never', 'exclusive'] },
    },
    required: ['id'],
    exactlyOne: [
      [['rsc'], ['rsc-pattern'], ['<resource_set>']],
      [['score', 'node'], ['<rule>']],
    ],
    onlyWith: { role: ['rsc', 'rsc-pattern'] },
    children: { resource_set: ['resource_set', 'any'], rule: ['rule', 'any'], lifetime: ['lifetime', 'optional'] },
  },
  rsc_colocation: {
    attributes: {
      id: 'id',
      score: 'score',
      influence: 'text',
      rsc: 'idref',
      'with-rsc': 'idref',
      'node-attribute': 'text',
      'rsc-role': roleType,
      'with-rsc-role': roleType,
    },
    required: ['id'],
    exactlyOne: [[['rsc', 'with-rsc'], ['<resource_set>']]],
    onlyWith: { 'node-attribute': ['rsc'], 'rsc-role': ['rsc'], 'with-rsc-role': ['rsc'] },
    children: { resource_set: ['resource_set', 'any'], lifetime: ['lifetime', 'optional'] },
  },
  rsc_order: {
    attributes: {
      id: 'id',
      symmetrical: 'boolean',
      'require-all': 'boolean',
      score: 'score',
      kind: orderKindType,
      first: 'idref',
      then: 'idref',
      'first-action': actionType,
      'then-action': actionType,
    },
    required: ['id'],
    exactlyOne: [[['first', 'then'], ['<resource_set>']]],
    atMostOne: [['score', 'kind']],
    onlyWith: { 'first-action': ['first'], 'then-action': ['first'] },
    children: { resource_set: ['resource_set', 'any'], lifetime: ['lifetime', 'optional'] },
  },
  rsc_ticket: {
    attributes: {
      id: 'id',
      rsc: 'idref',
      'rsc-role': roleType,
      ticket: 'text',
      'loss-policy': { choices: ['stop', 'demote', 'fence', 'freeze'] },
    },
    required: ['id', 'ticket'],
    exactlyOne: [[['rsc'], ['<resource_set>']]],
    onlyWith: { 'rsc-role': ['rsc'] },
    children: { resource_set: ['resource_set', 'any'] },
  },
  resource_set: {
    attributes: {
      id: 'id',
      'id-ref': 'idref',
      sequential: 'boolean',
      'require-all': 'boolean',
      ordering: { choices: ['group', 'listed'] },
      action: actionType,
      role: roleType,
      score: 'score',
      kind: orderKindType,
    },
    required: ['id'],
    byReference: [],
    atMostOne: [['score', 'kind']],
    children: { resource_ref: ['resource_ref', 'some'] },
  },
  resource_ref: { attributes: { id: 'idref' }, required: ['id'] },
  lifetime: { attributes: {}, children: { rule: ['rule', 'some'] } },
};
