/**
 * The schema of a CIB's `<resources>` section, as a table of element types.
 *
 * It lists the attributes and children of primitives, templates, groups, clones, operations and bundles. schema.ts
 * explains the fields of an entry, and structure.ts validates a document against the table.
 *
 * A child is `[type, count]`, where `any` is zero or more and `some` one or more. In `exactlyOne`, each inner list is
 * one alternative, and `<name>` is a child. The type `nvset` is a set of nvpairs (schema-sections.ts).
 *
 * An attribute of type `id` defines an ID, and one of type `idref` refers to one. `atMostOne` lists attributes that
 * exclude each other, and `onlyWith` allows an attribute only together with one of the listed ones.
 */
import type { RawElement } from '../model.ts';
import type { CustomViolation, ElementType } from './schema.ts';
import { roleType } from './schema-sections.ts';

const described = { id: 'id', description: 'text' } as const;
const sets = { meta_attributes: ['nvset', 'any'], instance_attributes: ['nvset', 'any'] } as const;
const agent = {
  class: { choices: ['ocf', 'stonith', 'systemd', 'lsb', 'service', 'heartbeat', 'upstart', 'nagios'] },
  provider: 'text',
  type: 'text',
} as const;
const agentParts = { ...sets, utilization: ['nvset', 'any'], operations: ['operations', 'optional'] } as const;

/** Checks that a provider is given for the class ocf, and for no other class. */
function provider({ attributes }: RawElement): readonly CustomViolation[] {
  const { class: agentClass } = attributes;
  const given = attributes['provider'] !== undefined;
  // The message quotes `where` as the circumstance that requires or forbids the attribute.
  const where = `class ${agentClass ?? 'is not given'}`;
  if (agentClass === 'ocf' && !given) return [{ code: 'cib-attribute-missing', name: 'provider', where }];
  if (agentClass !== 'ocf' && given) return [{ code: 'cib-attribute-misplaced', name: 'provider', where }];
  return [];
}

const cloneType: ElementType = {
  attributes: described,
  required: ['id'],
  exactlyOne: [[['<primitive>'], ['<group>']]],
  children: { ...sets, primitive: ['primitive', 'optional'], group: ['group', 'optional'] },
};

/** The `<docker>`, `<rkt>` or `<podman>` element of a bundle, which is a resource that runs in containers. */
const containerType: ElementType = {
  attributes: {
    image: 'text',
    replicas: 'integer',
    'replicas-per-host': 'integer',
    masters: 'integer',
    'promoted-max': 'integer',
    'run-command': 'text',
    network: 'text',
    options: 'text',
  },
  required: ['image'],
  atMostOne: [['masters', 'promoted-max']],
};

export const resourceTypes: Readonly<Record<string, ElementType>> = {
  resources: {
    attributes: {},
    children: {
      primitive: ['primitive', 'any'],
      template: ['template', 'any'],
      group: ['group', 'any'],
      clone: ['clone', 'any'],
      // `<master>` is the older notation for a promotable clone.
      master: ['clone', 'any'],
      bundle: ['bundle', 'any'],
    },
  },
  primitive: {
    attributes: { ...described, ...agent, template: 'idref' },
    required: ['id'],
    exactlyOne: [[['class', 'type'], ['template']]],
    children: agentParts,
    customCheck: provider,
  },
  template: {
    attributes: { ...described, ...agent },
    required: ['id', 'class', 'type'],
    children: agentParts,
    customCheck: provider,
  },
  group: { attributes: described, required: ['id'], children: { ...sets, primitive: ['primitive', 'some'] } },
  clone: cloneType,
  operations: { attributes: { id: 'id', 'id-ref': 'idref' }, children: { op: ['op', 'any'] } },
  op: {
    attributes: {
      ...described,
      name: 'text',
      interval: 'text',
      timeout: 'text',
      'start-delay': 'text',
      'interval-origin': 'text',
      enabled: 'boolean',
      'record-pending': 'boolean',
      role: roleType,
      'on-fail': { choices: ['ignore', 'block', 'demote', 'stop', 'restart', 'standby', 'fence', 'restart-container'] },
    },
    required: ['id', 'name', 'interval'],
    atMostOne: [['start-delay', 'interval-origin']],
    children: sets,
  },
  bundle: {
    attributes: described,
    required: ['id'],
    exactlyOne: [[['<docker>'], ['<rkt>'], ['<podman>']]],
    children: {
      ...sets,
      docker: ['container', 'optional'],
      rkt: ['container', 'optional'],
      podman: ['container', 'optional'],
      network: ['network', 'optional'],
      storage: ['storage', 'optional'],
      primitive: ['primitive', 'optional'],
    },
  },
  container: containerType,
  network: {
    attributes: {
      'ip-range-start': 'text',
      'control-port': 'integer',
      'host-interface': 'text',
      'host-netmask': 'integer',
      'add-host': 'boolean',
    },
    children: { 'port-mapping': ['port-mapping', 'any'] },
  },
  'port-mapping': {
    attributes: {
      id: 'id',
      port: 'integer',
      'internal-port': 'integer',
      range: { pattern: /^[0-9-]+$/, expected: 'a range such as 8080-8083' },
    },
    required: ['id'],
    exactlyOne: [[['port'], ['range']]],
    onlyWith: { 'internal-port': ['port'] },
  },
  storage: { attributes: {}, children: { 'storage-mapping': ['storage-mapping', 'any'] } },
  'storage-mapping': {
    attributes: { id: 'id', 'source-dir': 'text', 'source-dir-root': 'text', 'target-dir': 'text', options: 'text' },
    required: ['id', 'target-dir'],
    exactlyOne: [[['source-dir'], ['source-dir-root']]],
  },
};
