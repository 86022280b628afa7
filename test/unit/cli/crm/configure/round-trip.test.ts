/**
 * Tests that `load replace` recreates what `show` prints, for generated configurations and for one from another tool.
 */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { load } from '../../../../../src/cli/crm/configure/load.ts';
import { ConfigureSession } from '../../../../../src/cli/crm/configure/session.ts';
import { configurationText } from '../../../../../src/cli/crm/configure/show.ts';
import { emptyConfiguration } from '../../../../../src/cli/crm/configure/working-copy.ts';
import type { RawElement } from '../../../../../src/core/cib/model.ts';
import { parseCib } from '../../../../../src/core/cib/xml.ts';

const value = fc.oneof(
  fc.constantFrom('10s', 'true', 'a b', 'say "hi"', "it's", 'C:\\temp\\', '\\', '=x', '#1', '<&>', 'ä', ''),
  fc.string({ minLength: 1, maxLength: 12 }).filter((text) => !/[\n\r\t]/.test(text) && text.trim() !== ''),
);
const quote = (text: string): string => `"${text.replace(/\\(?=[\\"]|$)|"/g, '\\$&')}"`;
const pairs = (names: readonly string[]) =>
  fc
    .subarray([...names], { minLength: 1 })
    .chain((some) => fc.tuple(...some.map((name) => value.map((text) => `${name}=${quote(text)}`))))
    .map((all) => all.join(' '));

const score = fc.constantFrom('inf', '-inf', '0', '100', '-20', '+5', 'INFINITY');
const rule = fc.constantFrom(
  'rule 100: #uname eq alpha',
  'rule $role=Master -inf: not_defined pingd or pingd number:lte 0',
  'rule pingd: defined pingd',
  'rule 5: date spec hours=9-17 weekdays=1-5 and #uname ne beta',
  'rule date in start=2030-01-01 end=2031-01-01',
  'rule date lt 2030-01-01',
);
const parts = fc.tuple(
  fc.option(
    pairs(['fake', 'state']).map((text) => ` params ${text}`),
    { nil: '' },
  ),
  fc.option(
    pairs(['priority', 'resource-stickiness']).map((text) => ` meta ${text}`),
    { nil: '' },
  ),
  fc.constantFrom(
    '',
    ' op monitor interval=10s timeout=5s',
    ' op monitor interval=20s OCF_CHECK_LEVEL=10 op start',
    ' utilization cpu=2',
    ' meta 2: rule date spec hours=1-4 priority=1',
  ),
  fc.option(
    value.map((text) => ` description=${quote(text)}`),
    { nil: '' },
  ),
);

/**
 * Generates lines about the primitives a to d. Refused lines are skipped, and accepted ones must survive the round
 * trip.
 */
const lines = fc.array(
  fc.oneof(
    parts.map((some) => `primitive x Dummy${some.join('')}`),
    fc
      .tuple(fc.constantFrom('group g a b', 'group g c', 'clone k a', 'clone k d', 'ms m b'), parts)
      .map(([head, [, meta]]) => head + meta),
    fc
      .tuple(
        fc.constantFrom('a', 'b', 'g', 'k', '/x.*/', '{ a b }'),
        score,
        fc.constantFrom('', ' resource-discovery=never'),
      )
      .map(([who, points, more]) => `location l ${who}${more} ${points}: alpha`),
    fc.tuple(fc.constantFrom('a', 'g'), rule).map(([who, text]) => `location r ${who} ${text}`),
    fc
      .tuple(
        score,
        fc.constantFrom(
          'a b',
          'a b c',
          '( a b ) c',
          '[ a b ] c',
          'a b:Master',
          'a ( b c ) d',
          '[ a b sequential=true ] c',
          '_rsc_set_ a b',
          '( a ) b',
        ),
      )
      .map(([points, who]) => `colocation co ${points}: ${who}`),
    fc
      .tuple(
        fc.constantFrom('', 'Mandatory: ', 'Optional: ', '0: '),
        fc.constantFrom('a b', 'a:start b:stop', 'a ( b c ) d', 'a b c', '[ a b ] c'),
        fc.constantFrom('', ' symmetrical=false'),
      )
      .map((all) => `order o ${all.join('')}`),
    pairs(['cluster-name', 'maintenance-mode']).map((text) => `property ${text}`),
    pairs(['resource-stickiness']).map((text) => `rsc_defaults second: rule #uname eq alpha ${text}`),
    fc.constantFrom(
      'tag t a b',
      'rsc_ticket tk ticketA: a b loss-policy=stop',
      'fencing_topology alpha: a b beta: c',
      'fencing_topology a,b c',
    ),
    fc.constantFrom(
      'role v write tag:primitive ref:a attribute:id',
      'role w write meta:a:target-role read cib',
      'acl_target olga w',
      'bundle bu docker image=x network port-mapping port=80',
    ),
    value.map(
      (text) =>
        `alert al ${quote(text)} attributes a=1 select attributes { x } fencing to ${quote(text)} meta timeout=3s`,
    ),
    fc.constantFrom(
      'primitive s Dummy params $id=shared fake=1',
      'primitive s2 Dummy params $id-ref=shared',
      'primitive s3 Dummy params $pair:fake=1',
      'primitive s4 Dummy params @pair',
    ),
  ),
  { maxLength: 12 },
);

const begun = [
  'node 1: alpha',
  'node 2: beta utilization cpu=4',
  ...['a', 'b', 'c', 'd'].map((id) => `primitive ${id} Dummy`),
];

it('is read back unchanged, and printed identically', async () => {
  let taken = 0;
  await fc.assert(
    fc.property(lines, (drawn) => {
      const session = new ConfigureSession(emptyConfiguration());
      for (const line of [...begun, ...drawn]) taken += Number(session.run(line).error === undefined);
      const before = session.draft.root;
      const text = configurationText(session.draft);
      expect(load(session, 'replace', text).faults).toEqual([]);
      expect(configurationText(session.draft)).toBe(text);
      expect(canonical(session.draft.root)).toEqual(canonical(before));
    }),
    { numRuns: 300 },
  );
  // Enough lines must be accepted, or the test proves nothing.
  expect(taken).toBeGreaterThan(300 * begun.length + 500);
});

it('can be loaded into an empty configuration, with the IDs that references need', () => {
  const session = new ConfigureSession(emptyConfiguration());
  for (const line of [
    ...begun,
    'primitive s Dummy params $id=shared password=geheim',
    'primitive t Dummy params $id-ref=shared',
  ])
    expect(session.run(line).error).toBeUndefined();
  const other = new ConfigureSession(emptyConfiguration());
  const text = configurationText(session.draft, { reveal: true, isWhole: true });
  expect(load(other, 'replace', text).faults).toEqual([]);
  expect(canonical(other.draft.root)).toEqual(canonical(session.draft.root));
});

it('prints as XML what no statement can express', () => {
  const written = `<cib><configuration><crm_config/><nodes/><resources>
    <primitive id="a" class="ocf" provider="heartbeat" type="Dummy"><operations><op id="a-x" name="monitor" interval="5s" special="yes"/></operations></primitive>
    </resources><constraints><rsc_order id="o" first="a" then="a" require-all="false"/></constraints>
    <rsc_defaults><meta_attributes id="m"><rule id="r" score="INFINITY"><rsc_expression id="e" type="IPaddr2"/></rule><nvpair id="n" name="priority" value="1"/></meta_attributes></rsc_defaults>
    </configuration><status/></cib>`;
  const parsed = parseCib(written);
  const configuration = parsed.ok ? parsed.value.positions.root.children[0]! : emptyConfiguration();
  const session = new ConfigureSession(configuration);
  const before = session.draft.root;
  const text = configurationText(session.draft);
  expect(text).toMatch(/^xml <primitive id="a"/m);
  expect(load(session, 'replace', text).faults).toEqual([]);
  expect(canonical(session.draft.root)).toEqual(canonical(before));
});

function sessionWith(inNode: string, inProperties: string): ConfigureSession {
  const parsed = parseCib(`<cib><configuration>
    <crm_config><cluster_property_set id="p">${inProperties}</cluster_property_set></crm_config>
    <nodes><node id="1" uname="a">${inNode}</node></nodes><resources/><constraints/></configuration></cib>`);
  if (!parsed.ok) throw new Error(parsed.problem.code);
  return new ConfigureSession(parsed.value.positions.root.children[0]!);
}

it.each([10, 13, 0x7f, 0x85, 0x9b, 0x2028, 0x202e])('escapes the character %i, and reads it back', (code) => {
  const pair = (id: string): string => `<nvpair id="${id}" name="note" value="a&#${code};b"/>`;
  const session = sessionWith(`<instance_attributes id="s">${pair('x')}</instance_attributes>`, pair('y'));
  const before = session.draft.root;
  const text = configurationText(session.draft);
  expect(text.split(`a&#${code};b`)).toHaveLength(3);
  for (const how of ['replace', 'update'] as const) {
    expect(load(session, how, text).faults).toEqual([]);
    expect(canonical(session.draft.root)).toEqual(canonical(before));
  }
});

it.each(['# a\nprimitive added Dummy', 'primitive added Dummy', '# a \\'])('keeps %j a comment', (text) => {
  const session = sessionWith(`<!--${text}-->`, `<!--${text}--><nvpair id="y" name="note" value="1"/>`);
  expect(load(session, 'replace', configurationText(session.draft)).faults).toEqual([]);
  expect(session.draft.objects().map(({ name }) => name)).toEqual(['node']);
});

it('escapes a control character in a fencing level', () => {
  const session = sessionWith('', '<nvpair id="y" name="note" value="1"/>');
  for (const line of ['primitive f stonith:fence_x', 'fencing_topology attr:rack=a\u009bb f']) session.run(line);
  const text = configurationText(session.draft);
  expect(text).toContain('a&#155;b');
  expect(load(session, 'replace', text).faults).toEqual([]);
  expect(configurationText(session.draft)).toBe(text);
});

/** Returns the tree with sibling objects sorted, because `show` does not keep their order. */
function canonical({ name, attributes, children }: RawElement, depth = 0): unknown {
  const inside = children.map((child) => canonical(child, depth + 1));
  const isSorted = depth <= 1 && name !== 'fencing-topology';
  const keys = Object.entries(attributes).sort(([one], [other]) => (one < other ? -1 : 1));
  return [name, keys, isSorted ? inside.map((each) => JSON.stringify(each)).sort() : inside];
}
