/**
 * Parses and prints the access control statements of `crm configure`: `role`, `acl_target` and `acl_group`.
 *
 * A role is a list of permissions, for example `role operator write meta:web:target-role read cib`. A target or group
 * assigns roles to a user or a group of users. Pairbeat stores and prints ACLs, but does not evaluate them
 * (`core/cib/access-control.ts`).
 * statements.ts registers these functions.
 *
 * A `Cursor` reads the words of one statement. `take` consumes the next word, and `match` and `takeKeyword` do so only
 * if it fits. `end` throws a syntax error if a word is left. `expect`, and the trailing arguments of `take`, `match`
 * and `failAtPrevious`, only record acceptable words for error hints and tab completion.
 */
import type { RawElement } from '../../../core/cib/model.ts';
import { descriptionText, lineBreak } from './attribute-sets.ts';
import type { Cursor } from './cursor.ts';
import { element, idOf } from './elements.ts';
import { readId } from './resources.ts';
import { quoted } from './tokenize.ts';

/**
 * The XPath that each of crmsh's shortcuts stands for. `meta:web:target-role` calls `meta` with `web` and
 * `target-role`.
 */
const shortcuts: Readonly<Record<string, (a: string, b: string) => string>> = {
  meta: (a, b) => `//primitive[@id='${a}']/meta_attributes${b === '' ? '' : `/nvpair[@name='${b}']`}`,
  params: (a, b) => `//primitive[@id='${a}']/instance_attributes${b === '' ? '' : `/nvpair[@name='${b}']`}`,
  utilization: (a) => `//primitive[@id='${a}']/utilization`,
  location: (a) => `//rsc_location[@id='cli-prefer-${a}' and @rsc='${a}']`,
  property: (a) => `//crm_config/cluster_property_set${a === '' ? '' : `/nvpair[@name='${a}']`}`,
  node: (a) => `//nodes/node${a === '' ? '' : `[@uname='${a}']`}`,
  nodeattr: (a) => `//nodes/node/instance_attributes${a === '' ? '' : `/nvpair[@name='${a}']`}`,
  nodeutil: (a) => `//nodes/node${a === '' ? '' : `[@uname='${a}']`}/utilization`,
  status: () => '/cib/status',
  cib: () => '/cib',
};

export function readRole(cursor: Cursor): RawElement {
  cursor.requireArguments(2);
  const id = readId(cursor);
  const description = cursor.match(/^description=([\s\S]*)$/, 'description=')?.[1];
  const permissions: RawElement[] = [];
  const next = () => cursor.takeKeyword('read', 'write', 'deny');
  for (let kind = next(); kind !== undefined; kind = next()) permissions.push(...readPermissions(cursor, kind));
  cursor.end();
  if (permissions.length === 0) cursor.fail('Expected read, write or deny');
  return element('acl_role', { id, description }, permissions);
}

/**
 * Parses one permission. `type:TYPE ref:ID` yields two elements, because an `<acl_permission>` can select by type or by
 * ID, but not both.
 */
function readPermissions(cursor: Cursor, kind: string): RawElement[] {
  const description = cursor.match(/^description=([\s\S]*)$/)?.[1];
  // `attr:NAME` may stand before or after `type:`.
  const before = readAttribute(cursor);
  const prefixes = ['xpath:', 'ref:', 'type:', ...Object.keys(shortcuts)];
  const word = cursor.take('xpath, ref, type or a shortcut', ...prefixes);
  const [head = '', first = '', second = ''] = word.split(':');
  const rest = word.slice(head.length + 1);
  const permission = (attributes: Readonly<Record<string, string | undefined>>) =>
    element('acl_permission', { kind, description, ...attributes });
  if (before !== undefined && head !== 'type' && head !== 'tag')
    cursor.failAtPrevious('attribute is only valid in combination with tag/object-type', 'type:');
  if (head === 'xpath') return [permission({ xpath: rest })];
  if (head === 'ref') return [permission({ reference: rest })];
  // `tag:` is the older spelling of `type:`.
  if (head === 'type' || head === 'tag') {
    const reference = cursor.match(/^ref:(.+)$/, 'ref:')?.[1];
    const attribute = before ?? readAttribute(cursor);
    return [
      ...(reference === undefined ? [] : [permission({ reference })]),
      permission({ 'object-type': rest, attribute }),
    ];
  }
  const path = shortcuts[head];
  if (path === undefined) cursor.failAtPrevious(`Unknown access "${word}"`, ...prefixes);
  // `length` is the number of parameters of the shortcut's function, which is how many names it accepts.
  if (word.split(':').length - 1 > path!.length) cursor.failAtPrevious(`Too many names in "${word}"`);
  return [permission({ xpath: path!(first, second) })];
}

const readAttribute = (cursor: Cursor): string | undefined => cursor.match(/^attr(?:ibute)?:(.+)$/, 'attr:')?.[1];

export const roleText = ({ attributes, children }: RawElement): string =>
  `${attributes['id']}${descriptionText(attributes)}${children.map((child) => lineBreak + permissionText(child)).join('')}`;

function permissionText({ attributes }: RawElement): string {
  const { kind = '', description, xpath, reference, attribute, 'object-type': type } = attributes;
  const parts = [
    ...(description === undefined ? [] : [`description=${quoted(description)}`]),
    ...(xpath === undefined ? [] : [shortcutOf(xpath) ?? `xpath:${quoted(xpath)}`]),
    ...(reference === undefined ? [] : [`ref:${reference}`]),
    ...(attribute === undefined ? [] : [`attr:${attribute}`]),
    ...(type === undefined ? [] : [`type:${type}`]),
  ];
  return [kind, ...parts].join(' ');
}

/**
 * Returns the shortcut that expands to `xpath`, if there is one. Each shortcut is tried with the names that are quoted
 * in the path.
 */
function shortcutOf(xpath: string): string | undefined {
  const names = [...new Set([...xpath.matchAll(/'([^']+)'/g)].map((match) => match[1]!.replace(/^cli-prefer-/, '')))];
  const [first = '', second = ''] = names;
  const word = Object.entries(shortcuts).find(([, path]) => path(first, second) === xpath)?.[0];
  return word === undefined ? undefined : [word, ...names].join(':');
}

export function readAclTarget(cursor: Cursor): RawElement {
  cursor.requireArguments(2);
  const id = readId(cursor);
  const roles: RawElement[] = [];
  for (;;) {
    cursor.expect('<role>');
    if (cursor.isAtEnd) break;
    roles.push(element('role', { id: cursor.take('role').replace(/^role:/, '') }));
  }
  return element(cursor.keyword, { id }, roles);
}

export const aclTargetText = ({ attributes, children }: RawElement): string =>
  `${attributes['id']}${children.map((child) => lineBreak + idOf(child)).join('')}`;
