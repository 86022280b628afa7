/**
 * Limits what members of the operators' group can read and change in the CIB; `cib-service.ts` applies it to every user
 * but root. Operators may start, stop, move and unmanage resources, but must not gain root access through an agent. So
 * they can change only meta attributes, node attributes and location constraints, and see passwords masked.
 */

import { isSecretName } from '../core/base/secret.ts';
import { canonicalText } from '../core/cib/digest.ts';
import type { Cib, RawElement } from '../core/cib/model.ts';
import { cibFromTree, cibToTree } from '../core/cib/xml.ts';
import { fencingAttribute } from '../core/node/attributes/attributes-state.ts';

const mask = '********';

export function maskSecrets(cib: Cib): Cib {
  const hide = (element: RawElement): RawElement =>
    isSecret(element) ? { ...element, attributes: { ...element.attributes, value: mask } } : element;
  // The second argument supplies the XML comments around the root element, which the tree does not contain.
  return cibFromTree(mapTree(cibToTree(cib), hide), cib);
}

/** Returns the submitted configuration with its masked passwords restored, or undefined if the change needs root. */
export function checkOperatorChange(current: Cib, submitted: Cib): Cib | undefined {
  const before = cibToTree(current);
  const secrets = new Map<string, string>();
  mapTree(before, (element) => {
    const { id, value } = element.attributes;
    if (isSecret(element) && id !== undefined && value !== undefined) secrets.set(id, value);
    return element;
  });
  // An operator submits what they have read, so the mask in place of a known password means "unchanged".
  const after = mapTree(cibToTree(submitted), (element) => {
    const secret = secrets.get(element.attributes['id'] ?? '');
    if (secret === undefined || element.attributes['value'] !== mask || !isSecret(element)) return element;
    return { ...element, attributes: { ...element.attributes, value: secret } };
  });
  return rootOnlyText(before) === rootOnlyText(after) ? cibFromTree(after, submitted) : undefined;
}

function isSecret({ name, attributes }: RawElement): boolean {
  return name === 'nvpair' && attributes['value'] !== undefined && isSecretName(attributes['name'] ?? '');
}

function mapTree(element: RawElement, change: (element: RawElement) => RawElement): RawElement {
  return change({ ...element, children: element.children.map((child) => mapTree(child, change)) });
}

/**
 * Returns a canonical text of everything that only root may change. That includes the node attribute that requests
 * fencing.
 */
function rootOnlyText(root: RawElement): string {
  const configuration = root.children.find(({ name }) => name === 'configuration');
  const fixed = configuration?.children.map((section) => {
    if (section.name === 'resources') return without(section, 'meta_attributes');
    if (section.name === 'nodes') return without(section, 'instance_attributes');
    return section.name === 'constraints' ? without(section, 'rsc_location') : section;
  });
  const nodes = configuration?.children.find(({ name }) => name === 'nodes')?.children ?? [];
  const fenceRequests = nodes.flatMap((node) => fenceRequestsIn(node, node.attributes['uname']));
  return [...(fixed ?? []).map(canonicalText), ...fenceRequests].join('\n');
}

function fenceRequestsIn({ attributes, children }: RawElement, node: string | undefined): readonly string[] {
  const own = attributes['name'] === fencingAttribute ? [`${node} ${attributes['value']}`] : [];
  return [...own, ...children.flatMap((child) => fenceRequestsIn(child, node))];
}

/** Removes the elements named `omittedName` at any depth, and all XML comments, which an operator may change too. */
function without(element: RawElement, omittedName: string): RawElement {
  // The meta attributes of an operation can set `on-fail`, so they remain root's.
  const isOperation = element.name === 'op';
  const children = element.children.filter(({ name }) => (isOperation || name !== omittedName) && name !== '#comment');
  return { ...element, children: children.map((child) => without(child, omittedName)) };
}
