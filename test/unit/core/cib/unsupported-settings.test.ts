/** Which settings count as unsupported, and which changes are warned of or refused. */
import { expect, it } from 'vitest';
import { checkUnsafeAdditions, unsupportedSettingsIn } from '../../../../src/core/cib/unsupported-settings.ts';
import { validateCib } from '../../../../src/core/cib/validate.ts';
import { cibToTree } from '../../../../src/core/cib/xml.ts';
import { cibOf, dummy } from '../../planner/cluster.ts';

const pair = (set: string, name: string, value: string): string =>
  `<${set} id="set"><nvpair id="pair" name="${name}" value="${value}"/></${set}>`;
const found = (resources: string, properties: Record<string, string> = {}): string[] =>
  unsupportedSettingsIn(cibToTree(cibOf(resources, properties))).map(({ name, owner }) => `${name} ${owner ?? '-'}`);

it.each<[string, string, boolean]>([
  ['transition-delay', '5s', true],
  ['crmd-transition-delay', '5s', true],
  ['transition-delay', '0s', false],
  ['transition-delay', '#default', false],
  ['enable-acl', 'Yes', true],
  ['enable-acl', 'off', false],
  ['fencing-watchdog-timeout', '-1', false],
  ['default-action-timeout', '60s', true],
  ['election-timeout', '1min', false],
  ['batch-limit', '1', false],
])('the property %s=%s is unsupported: %s', (name, value, isUnsupported) => {
  expect(found('', { [name]: value })).toEqual(isUnsupported ? [`${name} -`] : []);
});

it('finds meta attributes, single values, and the attributes of operations and fence devices', () => {
  expect(found(dummy('a', pair('meta_attributes', 'remote-port', '1')))).toEqual(['remote-port a']);
  expect(found(dummy('a', pair('meta_attributes', 'requires', 'Unfencing')))).toEqual([]);
  expect(found(dummy('a', pair('meta_attributes', 'requires', 'fencing')))).toEqual([]);
  const operation = '<operations><op id="o" name="start" interval="0" requires="nothing"/></operations>';
  expect(found(dummy('a', operation))).toEqual(['requires a']);
  const retries = pair('instance_attributes', 'pcmk_list_retries', '3');
  expect(found(`<primitive id="f" class="stonith" type="x">${retries}</primitive>`)).toEqual(['pcmk_list_retries f']);
  expect(found(dummy('a', retries))).toEqual([]);
});

it.each([
  ['name="backup" interval="1h"', ['interval a']],
  ['name="stop" interval="0s" start-delay="5s"', ['start-delay a']],
  ['name="start" interval="0" start-delay="5s"', []],
  ['name="monitor" interval="10s" start-delay="5s"', []],
])('an operation with %s has the unsupported settings %j', (attributes, expected) => {
  expect(found(dummy('a', `<operations><op id="o" ${attributes}/></operations>`))).toEqual(expected);
});

it('is only a warning of validation, even if it is unsafe', () => {
  expect(validateCib(cibOf(dummy('a', pair('meta_attributes', 'remote-node', 'guest'))))).toMatchObject([
    { severity: 'warning', code: 'cib-option-unsupported', againstSchema: false },
  ]);
});

it.each<[Record<string, string>, Record<string, string>, boolean]>([
  [{}, { 'transition-delay': '5s' }, true],
  [{ 'enable-acl': 'false' }, { 'enable-acl': 'true' }, true],
])('a change from %o to %o is permitted: %s', (before, after, isPermitted) => {
  expect(checkUnsafeAdditions(() => cibToTree(cibOf('', before)), cibToTree(cibOf('', after))).ok).toBe(isPermitted);
});

const acls = '<acls><acl_role id="r"><acl_permission id="p" kind="read" xpath="/cib"/></acl_role></acls>';

it.each<[Record<string, string>, string, string[]]>([
  [{ 'enable-acl': 'true' }, acls, ['cib-acls-read-only']],
  [{ 'enable-acl': 'on' }, '', ['cib-acls-read-only']],
  [{ 'enable-acl': 'false' }, acls, ['cib-acls-ignored']],
  [{}, acls, ['cib-acls-ignored']],
  [{}, '<acls/>', []],
])('warns of ACLs with the properties %o and the section %s', (properties, section, codes) => {
  expect(validateCib(cibOf('', properties, '', section)).map(({ code }) => code)).toEqual(codes);
});
