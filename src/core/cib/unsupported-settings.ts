/**
 * Finds the settings of a CIB whose option is marked as unsupported in the tables of the folder `options`.
 *
 * Validation, `crm_verify` and `crm doctor` warn about all of them, and a commit about those that it adds. A commit
 * that adds an unsafe one is refused. They are never errors of validation, because a stored CIB that has one must still
 * load and stay editable.
 */
import { failure, type Problem, type Result, success } from '../base/result.ts';
import { aclOption, aclSectionOf, pairEnablingAcls } from './access-control.ts';
import type { RawElement } from './model.ts';
import type { OptionDefinition, Unsupported } from './options/option.ts';
import { canonicalValue, type OptionScope, optionNamed, scopeOfSet } from './options.ts';
import { parseBoolean, parseDurationMs } from './values.ts';

export interface UnsupportedSetting {
  readonly option: OptionDefinition;
  readonly mark: Unsupported;
  /** The name and the value as they are written. */
  readonly name: string;
  readonly value: string;
  /** The `<nvpair>`, or the `<op>` that has the setting as an attribute. */
  readonly element: RawElement;
  /** The ID of the resource. Cluster properties and defaults have none. */
  readonly owner: string | undefined;
  /** The problem code, if the setting has a warning of its own. */
  readonly code?: 'cib-acls-read-only' | 'cib-acls-ignored';
}

const resourceElements: ReadonlySet<string> = new Set(['primitive', 'template', 'group', 'clone', 'master', 'bundle']);

/** @param root - the `<cib>` element. */
export function unsupportedSettingsIn(root: RawElement): UnsupportedSetting[] {
  const found: UnsupportedSetting[] = [];
  const visit = (parent: RawElement, outerOwner: string | undefined): void => {
    const owner = resourceElements.has(parent.name) ? parent.attributes['id'] : outerOwner;
    const check = (scope: OptionScope, element: RawElement, name = '', value = ''): void => {
      if (name === aclOption) return;
      const option = optionNamed(scope, name);
      const mark = option && (unsupportedMarkOf(option, value) ?? markForAction(parent, option, value));
      if (option !== undefined && mark !== undefined) found.push({ option, mark, name, value, element, owner });
    };
    if (parent.name === 'op')
      for (const [name, value] of Object.entries(parent.attributes)) check('operation', parent, name, value);
    for (const child of parent.children) {
      const scope = isFenceParameters(child, parent) ? 'fencing' : scopeOfSet(child, parent);
      if (scope === undefined) visit(child, owner);
      else for (const pair of child.children) check(scope, pair, pair.attributes['name'], pair.attributes['value']);
    }
  };
  for (const section of root.children) if (section.name === 'configuration') visit(section, undefined);
  return [...found, ...aclSettingsIn(root)];
}

/** ACLs get a warning either way: with `enable-acl` they do more than they say, and without it nothing. */
function aclSettingsIn(root: RawElement): UnsupportedSetting[] {
  const pair = pairEnablingAcls(root);
  const element = pair ?? aclSectionOf(root);
  const option = optionNamed('cluster', aclOption);
  if (element === undefined || option?.mark.kind !== 'unsupported') return [];
  const code = pair === undefined ? 'cib-acls-ignored' : 'cib-acls-read-only';
  const value = pair?.attributes['value'] ?? 'false';
  return [{ option, mark: option.mark, name: aclOption, value, element, owner: undefined, code }];
}

/** A primitive without a class has that of its template, which may be a fence device. */
const isFenceParameters = (set: RawElement, { name, attributes }: RawElement): boolean =>
  set.name === 'instance_attributes' &&
  (name === 'primitive' || name === 'template') &&
  (attributes['class'] ?? 'stonith') === 'stonith';

function unsupportedMarkOf(option: OptionDefinition, value: string): Unsupported | undefined {
  const { mark } = option;
  // In Pacemaker, an empty value and `#default` mean that the option is not set.
  if (option.unsupportedValues?.values.includes(value.toLowerCase()) === true)
    return { kind: 'unsupported', consequence: option.unsupportedValues.consequence };
  if (mark.kind !== 'unsupported' || value === '' || value === '#default') return undefined;
  return mark.except !== undefined && meaningOf(option, value) === meaningOf(option, mark.except) ? undefined : mark;
}

/** The times of an `<op>` that work only for some actions. */
const actionsByTime: Readonly<Record<string, { readonly actions: readonly string[]; readonly consequence: string }>> = {
  interval: { actions: ['monitor'], consequence: 'Only the action monitor is repeated.' },
  'start-delay': {
    actions: ['monitor', 'start', 'promote'],
    consequence: 'Only starts, promotions and recurring monitors are delayed.',
  },
};

function markForAction(owner: RawElement, { name }: OptionDefinition, value: string): Unsupported | undefined {
  const rule = owner.name === 'op' ? actionsByTime[name] : undefined;
  if (rule === undefined || rule.actions.includes(owner.attributes['name'] ?? '')) return undefined;
  return (parseDurationMs(value) ?? 0) === 0 ? undefined : { kind: 'unsupported', consequence: rule.consequence };
}

/** Returns a value in a form in which its spellings are equal, such as `off` and `false`, or `0s` and `0`. */
function meaningOf(option: OptionDefinition, value: string): string | number | boolean | undefined {
  if (option.type === 'boolean') return parseBoolean(value);
  return option.type === 'duration' ? parseDurationMs(value) : canonicalValue(option, value);
}

const fieldsOf = ({ name, value, owner, mark }: UnsupportedSetting): Problem['fields'] => ({
  option: name,
  value,
  ...(owner === undefined ? {} : { owner }),
  consequence: mark.consequence,
});

export const warningAbout = (setting: UnsupportedSetting): Problem => ({
  code: setting.code ?? 'cib-option-unsupported',
  fields: fieldsOf(setting),
});

/** Returns the unsupported settings that are new in `after`, or have a new value. */
export function settingsAddedBy(before: RawElement, after: RawElement): UnsupportedSetting[] {
  const keyOf = ({ name, value, owner }: UnsupportedSetting): string => JSON.stringify([name, value, owner]);
  const known = new Set(unsupportedSettingsIn(before).map(keyOf));
  return unsupportedSettingsIn(after).filter((setting) => !known.has(keyOf(setting)));
}

/**
 * Fails if `after` sets an unsafe option more often than the stored CIB. Counting, instead of comparing, lets a user
 * rename a resource that has such an option already.
 *
 * @param readBefore - returns the stored CIB, if there is one. It is called only if `after` has an unsafe setting.
 */
export function checkUnsafeAdditions(readBefore: () => RawElement | undefined, after: RawElement): Result<undefined> {
  const unsafe = unsupportedSettingsIn(after).filter(({ mark }) => mark.isUnsafe);
  const before = unsafe.length === 0 ? undefined : readBefore();
  const stored = before === undefined ? [] : unsupportedSettingsIn(before);
  for (const option of new Set(unsafe.map((setting) => setting.option))) {
    const present = unsafe.filter((setting) => setting.option === option);
    const former = stored.filter((setting) => setting.option === option);
    if (present.length <= former.length) continue;
    const added = present.find(({ owner }) => !former.some((setting) => setting.owner === owner)) ?? present[0]!;
    return failure('crm-option-unsafe', fieldsOf(added));
  }
  return success(undefined);
}
