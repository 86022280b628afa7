/**
 * The findings of CIB validation, and the collector that the checks report them to.
 *
 * A finding is a `Problem` with a severity and a position. An error is something that Pacemaker would reject or that
 * would make the cluster misbehave. A warning is a setting that is kept, but has no effect or probably not the intended
 * one. The texts for the problem codes are in src/messages.
 */
import type { Problem } from '../../base/result.ts';
import type { RawElement } from '../model.ts';
import { attributeOffset, type LineIndex } from '../xml/positions.ts';
import { commentName, type XmlElement } from '../xml/tree.ts';

export interface CibFinding extends Problem {
  readonly severity: 'error' | 'warning';
  /** Whether Pacemaker's schema forbids this, so that Pacemaker's tools would reject the configuration. */
  readonly againstSchema: boolean;
  /** The position, if the CIB was parsed from a text. Both numbers are also in `fields`, for the message. */
  readonly line?: number;
  readonly column?: number;
  /** The ID of the element, or of the nearest enclosing element that has one. */
  readonly id?: string;
}

/** The limit on findings, so that the first ones are not buried under thousands of follow-up errors. */
export const maxCibFindings = 200;

export interface FindingTarget {
  readonly element: RawElement;
  readonly attribute?: string;
  /** The ID of the enclosing element, used if this element has none. */
  readonly owner?: string | undefined;
}

type Fields = Problem['fields'];

export class Findings {
  readonly list: CibFinding[] = [];
  private readonly lines: (() => LineIndex) | undefined;
  readonly keepsWarnings: boolean;

  constructor(lines: (() => LineIndex) | undefined, keepsWarnings = true) {
    this.keepsWarnings = keepsWarnings;
    this.lines = lines;
  }

  error(code: string, subject: FindingTarget, fields: Fields, againstSchema = true): void {
    this.add('error', code, subject, fields, againstSchema);
  }

  warning(code: string, subject: FindingTarget, fields: Fields, againstSchema = false): void {
    if (this.keepsWarnings) this.add('warning', code, subject, fields, againstSchema);
  }

  get full(): boolean {
    return this.list.length > maxCibFindings;
  }

  private add(
    severity: 'error' | 'warning',
    code: string,
    subject: FindingTarget,
    fields: Fields,
    againstSchema: boolean,
  ): void {
    if (this.full) return;
    if (this.list.length === maxCibFindings) {
      this.list.push({
        severity: 'warning',
        code: 'cib-too-many-findings',
        fields: { limit: maxCibFindings },
        againstSchema: false,
      });
      return;
    }
    const place = this.placeOf(subject);
    const id = subject.element.attributes['id'] ?? subject.owner;
    this.list.push({
      severity,
      code,
      fields: { element: shownElement(subject), ...fields, ...place },
      againstSchema,
      ...place,
      ...(id === undefined ? {} : { id }),
    });
  }

  /** Returns the element's line, or undefined if the CIB was not parsed from a text. */
  lineOf(element: RawElement): number | undefined {
    return this.placeOf({ element })?.line;
  }

  private placeOf({ element, attribute }: FindingTarget): { line: number; column: number } | undefined {
    const { offset } = element as Partial<XmlElement>;
    if (this.lines === undefined || offset === undefined || offset < 0) return undefined;
    const index = this.lines();
    return index.at(attribute === undefined ? offset : attributeOffset(index.text, offset, attribute));
  }
}

/** Names an element in a message: `<primitive id="vip">`, or `<op> of vip` if it has no ID. */
function shownElement({ element, owner }: FindingTarget): string {
  const { id, name } = { id: element.attributes['id'], name: element.name };
  if (name === commentName) return 'a comment';
  if (id !== undefined) return `<${name} id="${id}">`;
  return owner === undefined ? `<${name}>` : `<${name}> of ${owner}`;
}
