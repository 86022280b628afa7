/**
 * Finds values that the schema accepts, but that cannot do what they say: a date or a range in a rule that cannot be
 * read, and an `on-fail` that its operation does not allow.
 *
 * The scheduler passes over them silently, so validation, commits and `crm doctor` warn of them. They are never errors,
 * because a stored CIB that has one must still load.
 */
import type { Problem } from '../base/result.ts';
import { parseDateRange, parseDateS, partsOfDate } from './dates.ts';
import type { RawElement } from './model.ts';
import { parseRole } from './values.ts';

export interface MistakenValue {
  readonly element: RawElement;
  readonly attribute: string;
  /** The ID of the resource, constraint or set of options that contains the value. */
  readonly owner: string;
  readonly problem: Problem;
}

const ownerElements = /^(primitive|template|group|clone|master|rsc_location|node|alert)$/;
const dateParts = Object.keys(partsOfDate(0));

/** @param root - the `<cib>` element. */
export function mistakenValuesIn(root: RawElement): MistakenValue[] {
  return root.children.filter(({ name }) => name === 'configuration').flatMap((section) => below(section, undefined));
}

function below(element: RawElement, outerOwner: string | undefined): MistakenValue[] {
  const { id } = element.attributes;
  const owner = ownerElements.test(element.name) ? id : (outerOwner ?? id);
  const own = Object.entries(element.attributes).flatMap(([attribute, value]) => {
    const problem = problemOf(element, attribute, value, owner ?? '');
    return problem === undefined ? [] : [{ element, attribute, owner: owner ?? '', problem }];
  });
  return [...own, ...element.children.flatMap((child) => below(child, owner))];
}

function problemOf(element: RawElement, part: string, value: string, owner: string): Problem | undefined {
  if (element.name === 'date_expression' && (part === 'start' || part === 'end'))
    return parseDateS(value) === undefined ? { code: 'cib-date-unreadable', fields: { value, owner } } : undefined;
  if (element.name === 'date_spec' && dateParts.includes(part)) {
    const range = parseDateRange(value);
    if (range === undefined) return { code: 'cib-date-range-unreadable', fields: { part, value, owner } };
    return range.low > range.high ? { code: 'cib-date-range-reversed', fields: { part, value, owner } } : undefined;
  }
  if (element.name !== 'op' || part !== 'on-fail') return undefined;
  const { name: operation = '', role } = element.attributes;
  // After a failed stop, `stop` and `standby` would need the very stop that has failed.
  const isAllowed =
    value === 'demote'
      ? operation === 'promote' || parseRole(role) === 'Promoted'
      : operation !== 'stop' || (value !== 'stop' && value !== 'standby');
  return isAllowed ? undefined : { code: 'on-fail-not-for-operation', fields: { resource: owner, operation, value } };
}
