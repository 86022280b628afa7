/**
 * Reads whether a CIB asks for access control. Pairbeat does not evaluate Pacemaker's ACLs. So that nobody can change
 * more than the lists allow, `enable-acl=true` makes all users but root read-only, on cib.sock and the control sockets.
 */
import type { RawElement } from './model.ts';
import { targetsById } from './resolve-references.ts';
import { parseBoolean } from './values.ts';

export const aclOption = 'enable-acl';

/**
 * Returns the pair that turns access control on, given the `<cib>` element. Rules and scores are not evaluated: if any
 * set turns it on, it is on at all times.
 */
export function pairEnablingAcls(root: RawElement): RawElement | undefined {
  let targets: ReadonlyMap<string, RawElement> | undefined;
  const reached = new Set(sectionsOf(root, 'crm_config'));
  // The loop also visits the elements that it adds, and each of them only once.
  for (const element of reached) {
    const reference = element.attributes['id-ref'];
    if (reference !== undefined) targets ??= targetsById(root);
    const target = reference === undefined ? undefined : targets?.get(reference);
    const attributes = { ...target?.attributes, ...element.attributes };
    if (attributes['name'] === aclOption && parseBoolean(attributes['value']) === true)
      return { ...element, attributes };
    if (target !== undefined && target.name !== 'nvpair') reached.add(target);
    for (const child of element.children) reached.add(child);
  }
  return undefined;
}

/** Returns the `<acls>` section, if it defines anything. */
export const aclSectionOf = (root: RawElement): RawElement | undefined =>
  sectionsOf(root, 'acls').find(({ children }) => children.some(({ name }) => name !== '#comment'));

const sectionsOf = (root: RawElement, section: string): RawElement[] =>
  root.children
    .flatMap(({ name, children }) => (name === 'configuration' ? children : []))
    .filter(({ name }) => name === section);
