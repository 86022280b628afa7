/**
 * Reads whether a CIB asks for access control. Pairbeat does not evaluate Pacemaker's ACLs. So that nobody can change
 * more than the lists allow, `enable-acl=true` makes all users but root read-only, on cib.sock and the control sockets.
 */
import type { RawElement } from './model.ts';
import { elementsIn, resolveReferences } from './resolve-references.ts';
import { parseBoolean } from './values.ts';

export const aclOption = 'enable-acl';

/**
 * Returns the pair that turns access control on, given the `<cib>` element. Rules and scores are not evaluated: if any
 * set turns it on, it is on at all times.
 */
export function pairEnablingAcls(root: RawElement): RawElement | undefined {
  const propertiesIn = (cib: RawElement): RawElement[] => sectionsOf(cib, 'crm_config').flatMap(elementsIn);
  const written = propertiesIn(root);
  const hasReference = written.some(({ attributes }) => attributes['id-ref'] !== undefined);
  return (hasReference ? propertiesIn(resolveReferences(root)) : written).find(
    ({ attributes: { name, value } }) => name === aclOption && parseBoolean(value) === true,
  );
}

/** Returns the `<acls>` section, if it defines anything. */
export const aclSectionOf = (root: RawElement): RawElement | undefined =>
  sectionsOf(root, 'acls').find(({ children }) => children.some(({ name }) => name !== '#comment'));

const sectionsOf = (root: RawElement, section: string): RawElement[] =>
  root.children
    .flatMap(({ name, children }) => (name === 'configuration' ? children : []))
    .filter(({ name }) => name === section);
