/**
 * Computes how large a part of a CIB is once each `id-ref` stands for its target, without expanding anything. Each
 * element is visited once. The tree need not be valid.
 */
import type { RawElement } from '../model.ts';
import { optionNamed } from '../options.ts';
import { targetsById } from '../resolve-references.ts';

/** A reference adds a level, so this leaves room above the 64 levels of XML. */
export const nestingMax = 128;

export interface ExpandedSize {
  readonly elements: number;
  /** It is infinite for references that form a cycle. */
  readonly depth: number;
  /** The bytes of all values that may become variables of an agent, and of the longest one with its name. */
  readonly bytes: number;
  readonly longest: number;
}

/** What a variable costs besides its name and value: the prefix `OCF_RESKEY_CRM_meta_`, two separators and a pointer. */
export const variableOverhead = 30;
/** Comparing a long text costs as much as several short ones. */
const charactersPerElement = 1024;
const endless: ExpandedSize = { elements: 1, depth: Number.POSITIVE_INFINITY, bytes: 0, longest: 0 };

export class ExpandedSizes {
  readonly #root: RawElement;
  readonly #known = new Map<RawElement, ExpandedSize>();
  #targets: ReadonlyMap<string, RawElement> | undefined;

  /** @param root - the `<cib>` element. */
  constructor(root: RawElement) {
    this.#root = root;
  }

  withId(id: string | undefined): RawElement | undefined {
    if (id === undefined) return undefined;
    this.#targets ??= targetsById(this.#root);
    return this.#targets.get(id);
  }

  /** Returns the target of the element's `id-ref`, or else the element. */
  resolved(element: RawElement): RawElement {
    return this.withId(element.attributes['id-ref']) ?? element;
  }

  of(element: RawElement, level = 0): ExpandedSize {
    const known = this.#known.get(element);
    if (known !== undefined) return known;
    if (level > nestingMax) return endless;
    this.#known.set(element, endless);
    let { elements, depth, bytes, longest } = ownSize(element);
    const target = this.withId(element.attributes['id-ref']);
    // A pair may give the value of its target another name.
    const renamed = target !== undefined && element.name === 'nvpair' ? longest : 0;
    for (const part of target === undefined ? element.children : [target, ...element.children]) {
      const size = this.of(part, level + 1);
      elements += size.elements;
      depth = Math.max(depth, size.depth + 1);
      if (element.name !== 'meta_attributes' || !isForScheduler(part.attributes['name'] ?? '')) bytes += size.bytes;
      longest = Math.max(longest, renamed + size.longest);
    }
    const size = { elements, depth, bytes, longest };
    this.#known.set(element, size);
    return size;
  }
}

/** Agents do not get the meta attributes that are options of the scheduler, such as `target-role`. */
export const isForScheduler = (name: string): boolean =>
  (optionNamed('clone', name) ?? optionNamed('group', name)) !== undefined;

function ownSize(element: RawElement): ExpandedSize {
  const characters = Object.values(element.attributes).reduce((sum, value) => sum + value.length, 0);
  const lengths = variablesOf(element).map(escapedBytes);
  return {
    elements: 1 + Math.floor(characters / charactersPerElement),
    depth: 1,
    bytes: lengths.reduce((sum, length) => sum + length + variableOverhead, 0),
    longest: Math.max(0, ...lengths),
  };
}

function variablesOf({ name, attributes }: RawElement): string[] {
  const joined = (...names: string[]): string[] => [names.map((key) => attributes[key] ?? '').join('')];
  if (name === 'nvpair' || name === 'recipient') return joined('name', 'value');
  if (name === 'primitive' || name === 'template') return joined('id', 'class', 'provider', 'type');
  if (name !== 'op') return [];
  return Object.entries(attributes).flatMap(([key, value]) => (key === 'id' ? [] : key + value));
}

/** Returns the length in UTF-8. Values reach the agent host as JSON, so a character that needs an escape counts twice. */
function escapedBytes(text: string): number {
  return /[^ !#-[\]-~]/.test(text) ? new TextEncoder().encode(JSON.stringify(text)).length - 2 : text.length;
}
