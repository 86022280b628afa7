/**
 * The second pass of CIB validation (validate.ts): checks IDs and the references to them.
 *
 * Every ID must be unique, and every reference must name an element of the right kind. The IDs and references were
 * collected by structure.ts. This file also warns about unknown node names in location constraints and fencing levels,
 * and about unknown fence devices.
 */
import { nearestWord } from '../../config/syntax/nearest.ts';
import type { RawElement } from '../model.ts';
import type { Findings } from './findings.ts';
import type { IdOccurrence, IdUsage } from './structure.ts';

export function checkReferences(root: RawElement, idUsage: IdUsage, findings: Findings): void {
  const definitions = new Map<string, IdOccurrence>();
  for (const found of idUsage.ids) {
    const first = definitions.get(found.id);
    if (first === undefined) definitions.set(found.id, found);
    else reportRepeated(found, first.element, findings);
  }
  for (const reference of idUsage.references) {
    // Stop at the limit on the number of findings, because searching thousands of IDs for a suggestion is expensive.
    if (findings.full) return;
    checkReference(reference, definitions, findings);
  }
  checkNodes(root, findings);
}

function reportRepeated(found: IdOccurrence, first: RawElement, findings: Findings): void {
  const otherLine = findings.lineOf(first);
  const fields = { repeated: found.id, other: `<${first.name}>`, ...(otherLine === undefined ? {} : { otherLine }) };
  findings.error('cib-id-repeated', found, fields);
}

/**
 * The kinds of elements that a reference may name, by element and attribute. A reference that is not listed may name
 * any element.
 */
const allowedTargets: Readonly<Record<string, { readonly kinds: readonly string[]; readonly description: string }>> = {
  'primitive template': { kinds: ['template'], description: 'a template' },
  'role id': { kinds: ['acl_role'], description: 'an ACL role' },
  'nvpair id-ref': { kinds: ['nvpair'], description: 'a name-value pair' },
  'operations id-ref': { kinds: ['operations', 'primitive', 'template'], description: 'operations' },
  'rule id-ref': { kinds: ['rule'], description: 'a rule' },
  'resource_set id-ref': { kinds: ['resource_set'], description: 'a resource set' },
  'instance_attributes id-ref': { kinds: ['instance_attributes'], description: 'a set of that kind' },
  'meta_attributes id-ref': { kinds: ['meta_attributes'], description: 'a set of that kind' },
  'utilization id-ref': { kinds: ['utilization'], description: 'a set of that kind' },
  'cluster_property_set id-ref': { kinds: ['cluster_property_set'], description: 'a set of that kind' },
};

const resources = {
  kinds: ['primitive', 'group', 'clone', 'master', 'bundle', 'template', 'tag'],
  description: 'a resource, template or tag',
};

const resourceReferences = new Set([
  'rsc_location rsc',
  'rsc_colocation rsc',
  'rsc_colocation with-rsc',
  'rsc_order first',
  'rsc_order then',
  'rsc_ticket rsc',
  'resource_ref id',
]);

function checkReference(
  reference: IdOccurrence,
  definitions: ReadonlyMap<string, IdOccurrence>,
  findings: Findings,
): void {
  const { element, attribute, id } = reference;
  const place = `${element.name} ${attribute}`;
  const allowed = resourceReferences.has(place) ? resources : allowedTargets[place];
  const target = definitions.get(id)?.element;
  if (target !== undefined && (allowed === undefined || allowed.kinds.includes(target.name))) return;
  const fields = { attribute, target: id, wanted: allowed?.description ?? 'an element' };
  if (target !== undefined) {
    // `false`: Pacemaker's schema allows this, because it does not check the kind of the target.
    findings.error('cib-reference-to-other', reference, { ...fields, found: `<${target.name}>` }, false);
    return;
  }
  const candidates = [...definitions.values()].filter(
    (found) => allowed === undefined || allowed.kinds.includes(found.element.name),
  );
  const nearest = nearestWord(
    id,
    similarLength(
      id,
      candidates.map((found) => found.id),
    ),
  );
  findings.error('cib-reference-missing', reference, { ...fields, ...(nearest === undefined ? {} : { nearest }) });
}

/**
 * Returns the IDs whose length is close enough for a suggestion. This keeps the search among thousands of IDs cheap.
 */
function similarLength(text: string, known: readonly string[]): readonly string[] {
  const limit = Math.max(1, Math.floor(text.length / 3));
  return known.filter((candidate) => Math.abs(candidate.length - text.length) <= limit);
}

/** Warns about node names that are not in `<nodes>`. They are valid, but usually a typing error. */
function checkNodes(root: RawElement, findings: Findings): void {
  const configuration = childrenOf([root], 'configuration');
  const names = childrenOf(childrenOf(configuration, 'nodes'), 'node').map(
    ({ attributes }) => attributes['uname'] ?? '',
  );
  // Without any nodes, every name would be reported. The check of the fence devices is then skipped too.
  if (names.length === 0) return;
  const known = new Set(names.map((name) => name.toLowerCase()));
  const report = (element: RawElement, attribute: string) => {
    const name = element.attributes[attribute];
    if (name === undefined || known.has(name.toLowerCase())) return;
    const nearest = nearestWord(name, names);
    findings.warning(
      'cib-node-unknown',
      { element, attribute },
      { attribute, node: name, nodes: names.join(', '), ...(nearest === undefined ? {} : { nearest }) },
    );
  };
  for (const element of childrenOf(childrenOf(configuration, 'constraints'), 'rsc_location')) report(element, 'node');
  for (const element of childrenOf(childrenOf(configuration, 'fencing-topology'), 'fencing-level'))
    report(element, 'target');
  checkDevices(configuration, findings);
}

function checkDevices(configuration: readonly RawElement[], findings: Findings): void {
  const devices = new Set<string>();
  collectDevices(childrenOf(configuration, 'resources'), devices);
  for (const element of childrenOf(childrenOf(configuration, 'fencing-topology'), 'fencing-level')) {
    for (const device of (element.attributes['devices'] ?? '').split(',')) {
      if (device === '' || devices.has(device) || findings.full) continue;
      const nearest = nearestWord(device, [...devices]);
      findings.warning(
        'cib-device-unknown',
        { element, attribute: 'devices' },
        { device, ...(nearest === undefined ? {} : { nearest }) },
      );
    }
  }
}

/** Collects the IDs of fence devices, and of primitives that use a template, which may be fence devices. */
function collectDevices(elements: readonly RawElement[], devices: Set<string>): void {
  for (const { name, attributes, children } of elements) {
    const { class: agentClass, template, id } = attributes;
    if (name === 'primitive' && id !== undefined && (agentClass === 'stonith' || template !== undefined))
      devices.add(id);
    else collectDevices(children, devices);
  }
}

function childrenOf(elements: readonly RawElement[], name: string): readonly RawElement[] {
  return elements.flatMap(({ children }) => children.filter((child) => child.name === name));
}
