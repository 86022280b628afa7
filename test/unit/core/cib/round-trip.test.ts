/** Tests that parsing and printing loses nothing, for generated CIBs both valid and invalid. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { findById, idsOf, removeById } from '../../../../src/core/cib/edit.ts';
import { completeIds } from '../../../../src/core/cib/ids.ts';
import type { RawElement } from '../../../../src/core/cib/model.ts';
import { validateCib } from '../../../../src/core/cib/validate.ts';
import { schema } from '../../../../src/core/cib/validation/schema.ts';
import { readXml } from '../../../../src/core/cib/xml/read.ts';
import { writeXml } from '../../../../src/core/cib/xml/write.ts';
import { parseCib, printCib } from '../../../../src/core/cib/xml.ts';
import { casesFolder, loadCases } from '../../../compatibility/scheduler/cases.ts';
import { generate } from '../../../compatibility/scheduler/random-cib/generate.ts';
import { everything } from './cibs.ts';

/** Returns an element without its offset and with sorted attributes, for comparison. */
function comparable({ name, attributes, children, text }: RawElement): object {
  return {
    name,
    attributes: Object.fromEntries(Object.entries(attributes).sort()),
    children: children.map(comparable),
    text,
  };
}

function treeOf(text: string): object {
  const result = readXml(text);
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return comparable(result.value.root);
}

function printedOf(text: string): string {
  const result = parseCib(text);
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return printCib(result.value.cib);
}

const elementNames = [...new Set(Object.values(schema).flatMap(({ children }) => Object.keys(children ?? {})))];
const statusNames = [
  'node_state',
  'lrm',
  'lrm_resources',
  'lrm_resource',
  'lrm_rsc_op',
  'transient_attributes',
  'tickets',
  'ticket_state',
];
const attributeNames = [...new Set(Object.values(schema).flatMap(({ attributes }) => Object.keys(attributes)))];

const names = fc.oneof(fc.constantFrom(...elementNames, ...statusNames), fc.constant('unknown'));
const attributes = fc.dictionary(
  fc.oneof(fc.constantFrom('id', 'name', 'uname', 'id-ref', ...attributeNames), fc.constant('unknown')),
  fc.oneof(fc.constantFrom('a', 'b', 'c', '', '1', 'INFINITY', ' x "<&>\n'), fc.string({ maxLength: 5 })),
  { maxKeys: 5 },
);

const comment: RawElement = { name: '#comment', attributes: {}, children: [], text: ' a note ' };

/** Generates any element at any position. The model must keep those that it cannot interpret. */
function anything(depth: number): fc.Arbitrary<RawElement> {
  const children = depth === 0 ? fc.constant([]) : fc.array(anything(depth - 1), { maxLength: 3 });
  const element = fc.record({ name: names, attributes, children });
  return fc.oneof({ weight: 9, arbitrary: element }, { weight: 1, arbitrary: fc.constant(comment) });
}

const stranger = anything(2);

/** Generates elements mostly at valid positions, so that the deep parts of the model are reached. */
function fitting(type: string, depth: number): fc.Arbitrary<RawElement['children']> {
  const children = Object.entries(schema[type]?.children ?? {}).filter(([, [child]]) => schema[child] !== undefined);
  if (depth === 0 || children.length === 0) return fc.constant([]);
  const known = fc
    .constantFrom(...children)
    .chain(([name, [child]]) =>
      fc.record({ name: fc.constant(name), attributes, children: fitting(child, depth - 1) }),
    );
  return fc.array(fc.oneof({ weight: 8, arbitrary: known }, { weight: 1, arbitrary: stranger }), {
    maxLength: 4,
  });
}

const cib = fc
  .oneof(fc.array(stranger, { maxLength: 4 }), fitting('cib', 6))
  .map((children): RawElement => ({ name: 'cib', attributes: { epoch: '1' }, children }));

describe('the round trip of any tree', () => {
  it('keeps every element, attribute, comment and order, and is stable from the first print on', async () => {
    await fc.assert(
      fc.property(cib, (root) => {
        const text = writeXml(root);
        const printed = printedOf(text);
        expect(treeOf(printed)).toEqual(comparable(root));
        expect(printedOf(printed)).toBe(printed);
      }),
      { numRuns: 150 },
    );
  });

  it('yields findings with positions inside the text, and the same findings without the text', async () => {
    await fc.assert(
      fc.property(cib, (root) => {
        const text = writeXml(root);
        const result = parseCib(text);
        if (!result.ok) throw new Error('unreadable');
        const lines = text.split('\n').length;
        const findings = validateCib(result.value.cib, result.value.positions);
        expect(findings.filter(({ line }) => line !== undefined && line > lines)).toEqual([]);
        const bare = validateCib(result.value.cib);
        if (findings.length < 200)
          expect(bare.map(({ code }) => code).sort()).toEqual(findings.map(({ code }) => code).sort());
      }),
      { numRuns: 60 },
    );
  });

  it('can find and remove every ID', async () => {
    await fc.assert(
      fc.property(cib, (root) => {
        const result = parseCib(writeXml(root));
        if (!result.ok) throw new Error('unreadable');
        const { cib: read } = result.value;
        for (const id of idsOf(read)) {
          expect(findById(read, id)?.id).toBe(id);
          expect(findById(removeById(read, id), id)).toBeUndefined();
        }
        const completed = completeIds(read);
        expect(completeIds(completed)).toBe(completed);
      }),
      { numRuns: 60 },
    );
  });

  it('has a comparison that detects a loss', () => {
    const lost = printedOf(everything.replace('<thing/>', ''));
    expect(treeOf(lost)).not.toEqual(treeOf(everything));
    expect(treeOf(everything.replace(' unheard-of="yes"', ''))).not.toEqual(treeOf(everything));
  });
});

/** Returns the committed sample, generated CIBs, and the external scheduler cases where they exist. */
function developmentCases(): { name: string; xml: string }[] {
  const sample = join(import.meta.dirname, '../../../compatibility/scheduler/sample');
  const files = readdirSync(sample).filter((name) => name.endsWith('.xml'));
  const folder = casesFolder();
  return [
    ...files.map((name) => ({ name, xml: readFileSync(join(sample, name), 'utf8') })),
    ...Array.from({ length: 250 }, (_, seed) => ({ name: `seed ${seed}`, xml: generate(seed).xml })),
    ...(folder === undefined ? [] : loadCases(folder)),
  ];
}

describe('the round trip of the development cases', () => {
  it('loses nothing of any case', () => {
    const cases = developmentCases();
    expect(cases.length).toBeGreaterThan(300);
    const changed = cases.filter(({ xml }) => {
      const printed = printedOf(xml);
      return JSON.stringify(treeOf(printed)) !== JSON.stringify(treeOf(xml)) || printedOf(printed) !== printed;
    });
    expect(changed.map(({ name }) => name)).toEqual([]);
  });
});
