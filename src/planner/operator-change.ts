/**
 * What members of the operators' group see and may change. They start, stop, move and pause, and must not become root by it: so
 * agents, parameters, operations and options are the administrator's, and passwords are shown to nobody else.
 */
import { canonicalText } from '../core/cib/digest.ts';
import type { Cib, RawElement } from '../core/cib/model.ts';
import { isSecretName } from '../core/cib/secret.ts';
import { cibFromTree, cibToTree } from '../core/cib/xml.ts';
import { fencingAttribute } from '../core/node/attributes/attributes-state.ts';

const mask = '********';

export function maskSecrets(cib: Cib): Cib {
  const hide = (element: RawElement): RawElement =>
    isSecret(element) ? { ...element, attributes: { ...element.attributes, value: mask } } : element;
  return cibFromTree(mapTree(cibToTree(cib), hide), cib);
}

/** The configuration as it is to be, with its passwords; `undefined`: this takes root. */
export function checkOperatorChange(current: Cib, submitted: Cib): Cib | undefined {
  const before = cibToTree(current);
  const secrets = new Map<string, string>();
  mapTree(before, (element) => {
    const { id, value } = element.attributes;
    if (isSecret(element) && id !== undefined && value !== undefined) secrets.set(id, value);
    return element;
  });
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

/** Everything in `<configuration>` but meta attributes of resources, attributes of nodes, and where resources may run. */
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

function without(element: RawElement, omittedName: string): RawElement {
  // An operation says there what follows from its failure.
  const isOperation = element.name === 'op';
  const children = element.children.filter(({ name }) => (isOperation || name !== omittedName) && name !== '#comment');
  return { ...element, children: children.map((child) => without(child, omittedName)) };
}
