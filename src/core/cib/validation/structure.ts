/**
 * The first pass of CIB validation (validate.ts): checks the element tree against the tables of schema.ts.
 *
 * It reports elements and attributes that are unknown, misplaced or missing, combinations that exclude each other, and
 * values of the wrong type. It also collects all IDs and references for the second pass, references.ts.
 */
import { nearestWord } from '../../config/syntax/nearest.ts';
import type { RawElement } from '../model.ts';
import { commentName } from '../xml/tree.ts';
import type { Findings, FindingTarget } from './findings.ts';
import { type ElementType, schema } from './schema.ts';
import { choicesOf, expectedOf, isOfType } from './values.ts';

export interface IdOccurrence {
  readonly element: RawElement;
  readonly attribute: string;
  readonly id: string;
  /** The ID of the nearest enclosing element that has one, by which a message locates this element. */
  readonly owner: string | undefined;
}

export interface IdUsage {
  /** The attributes that define an ID and those that refer to one, in document order. */
  readonly ids: IdOccurrence[];
  readonly references: IdOccurrence[];
}

/**
 * @param versioned - false for a new configuration, whose `<cib>` has no attributes until the store numbers it. The
 * required version attributes are then not reported as missing.
 */
export function checkStructure(root: RawElement, findings: Findings, versioned: boolean): IdUsage {
  const idUsage: IdUsage = { ids: [], references: [] };
  const context: Context = { findings, idUsage };
  if (versioned) visit(root, 'cib', undefined, context);
  else visitChildren(schema['cib']!, { element: root }, false, context);
  return idUsage;
}

interface Context {
  readonly findings: Findings;
  readonly idUsage: IdUsage;
}

function visit(element: RawElement, typeName: string, owner: string | undefined, context: Context): void {
  const type = schema[typeName]!;
  const subject: FindingTarget = { element, owner };
  // An element that is only an `id-ref` to another one needs none of the usual attributes and children.
  const reference = element.attributes['id-ref'] !== undefined && type.byReference !== undefined;
  checkAttributes(type, subject, reference, context);
  if (!reference) checkCombinations(type, subject, context.findings);
  visitChildren(type, subject, reference, context);
}

function checkAttributes(
  type: ElementType,
  subject: FindingTarget,
  reference: boolean,
  { findings, idUsage }: Context,
): void {
  const { element, owner } = subject;
  for (const attribute in element.attributes) {
    const value = element.attributes[attribute]!;
    const valueType = type.attributes[attribute];
    if (valueType === undefined) {
      // The attribute is kept, so this is only a warning. The final `true` records that Pacemaker would reject it.
      findings.warning(
        'cib-attribute-unknown',
        { ...subject, attribute },
        { attribute, ...nearestField(attribute, Object.keys(type.attributes)) },
        true,
      );
    } else if (reference && attribute !== 'id-ref' && !type.byReference!.includes(attribute)) {
      findings.error('cib-attribute-misplaced', { ...subject, attribute }, { attribute, where: 'id-ref' });
    } else if (!isOfType(valueType, value)) {
      const choices = choicesOf(valueType);
      findings.error(
        'cib-value-invalid',
        { ...subject, attribute },
        { attribute, value, expected: expectedOf(valueType), ...nearestField(value, choices) },
      );
    } else if (valueType === 'id' || valueType === 'idref') {
      (valueType === 'id' ? idUsage.ids : idUsage.references).push({ element, attribute, id: value.trim(), owner });
    }
  }
  if (reference) return;
  for (const attribute of type.required ?? []) {
    if (element.attributes[attribute] === undefined) findings.error('cib-attribute-missing', subject, { attribute });
  }
}

/** Checks the attributes and children that exclude or require each other. */
function checkCombinations(type: ElementType, subject: FindingTarget, findings: Findings): void {
  const { element } = subject;
  const has = (name: string) => isPresent(element, name);
  for (const alternatives of type.exactlyOne ?? []) {
    const used = alternatives.filter((names) => names.some(has));
    const wanted = alternatives.map((names) => names.join(' with ')).join(', or ');
    if (used.length === 0) findings.error('cib-alternative-missing', subject, { wanted });
    if (used.length > 1)
      findings.error('cib-alternatives-mixed', subject, {
        found: used.map((names) => names.filter(has).join(' with ')).join(' and '),
        wanted,
      });
    const only = used.length === 1 ? used[0]! : [];
    for (const attribute of only.filter((name) => !has(name)))
      findings.error('cib-attribute-missing', subject, { attribute, where: only.filter(has).join(' and ') });
  }
  for (const names of type.atMostOne ?? []) {
    const used = names.filter(has);
    if (used.length > 1)
      findings.error('cib-alternatives-mixed', subject, { found: used.join(' and '), wanted: names.join(', or ') });
  }
  for (const [attribute, companions] of Object.entries(type.onlyWith ?? {})) {
    if (has(attribute) && !companions.some(has))
      findings.error('cib-attribute-alone', { ...subject, attribute }, { attribute, without: companions.join(' or ') });
  }
  for (const { code, name, where } of type.customCheck?.(element) ?? []) {
    const child =
      code === 'cib-element-misplaced' ? element.children.find((candidate) => candidate.name === name) : undefined;
    const about = child === undefined ? subject : { element: child, owner: subject.owner };
    findings.error(code, about, { [code === 'cib-element-missing' ? 'wanted' : 'attribute']: name, where });
  }
}

function isPresent(element: RawElement, name: string): boolean {
  if (!name.startsWith('<')) return element.attributes[name] !== undefined;
  return element.children.some((child) => `<${child.name}>` === name);
}

function visitChildren(type: ElementType, subject: FindingTarget, reference: boolean, context: Context): void {
  const { element } = subject;
  const { findings } = context;
  const owner = element.attributes['id'] ?? subject.owner;
  const counts = new Map<string, number>();
  for (const child of element.children) {
    if (child.name === commentName) continue;
    // An entry is `[type, count]`. A child that may occur only once is reported at its second occurrence only.
    const known = type.children?.[child.name];
    if (known === undefined) {
      reportUnexpectedChild(child, element, type, owner, findings);
      continue;
    }
    const count = (counts.get(child.name) ?? 0) + 1;
    counts.set(child.name, count);
    if (reference) findings.error('cib-element-misplaced', { element: child, owner }, { where: 'id-ref' });
    else if (count === 2 && (known[1] === 'one' || known[1] === 'optional'))
      findings.error('cib-element-repeated', { element: child, owner }, { parent: element.name });
    // The status section is not configuration, so its contents are not validated.
    if (known[0] !== 'status') visit(child, known[0], owner, context);
  }
  if (!reference) checkCounts(type, subject, counts, findings);
}

function checkCounts(
  type: ElementType,
  subject: FindingTarget,
  counts: ReadonlyMap<string, number>,
  findings: Findings,
): void {
  for (const [name, [, count]] of Object.entries(type.children ?? {})) {
    if ((count === 'one' || count === 'some') && !counts.has(name))
      findings.error('cib-element-missing', subject, { wanted: `<${name}>` });
  }
  if (type.someOf !== undefined && !type.someOf.some((name) => counts.has(name))) {
    findings.error('cib-element-missing', subject, {
      wanted: `one of ${type.someOf.map((name) => `<${name}>`).join(', ')}`,
    });
  }
}

function reportUnexpectedChild(
  child: RawElement,
  parent: RawElement,
  type: ElementType,
  owner: string | undefined,
  findings: Findings,
): void {
  const known = Object.keys(type.children ?? {});
  const expected = known.length === 0 ? 'nothing' : known.map((name) => `<${name}>`).join(', ');
  // These are only warnings, because the element is kept. The final `true` records that Pacemaker would reject it.
  const code = allElementNames.has(child.name) ? 'cib-element-out-of-place' : 'cib-element-unknown';
  findings.warning(
    code,
    { element: child, owner },
    { parent: parent.name, expected, ...nearestField(child.name, known) },
    true,
  );
}

/** The names of all elements that the schema allows somewhere. */
const allElementNames = new Set(Object.values(schema).flatMap(({ children }) => Object.keys(children ?? {})));

function nearestField(text: string, known: readonly string[]): { readonly nearest?: string } {
  const nearest = nearestWord(text, known);
  return nearest === undefined || nearest === text ? {} : { nearest };
}
