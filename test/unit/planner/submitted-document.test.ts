/** Tests the limits on a commit, and that a stored CIB which exceeds them still works and can be repaired. */
import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import type { Result } from '../../../src/core/base/result.ts';
import { pairEnablingAcls } from '../../../src/core/cib/access-control.ts';
import type { Cib } from '../../../src/core/cib/model.ts';
import { cibToTree } from '../../../src/core/cib/xml.ts';
import { groupsMax } from '../../../src/core/node/ownership/report.ts';
import { readClusterState } from '../../../src/core/scheduler/cluster-state/read-cluster-state.ts';
import { readDocument } from '../../../src/planner/configuration-file.ts';
import { prepareConfiguration } from '../../../src/planner/prepare-configuration.ts';
import { readFromOperator, readFromRoot, readPlacedFile } from '../../../src/planner/submitted-document.ts';
import {
  cibWith,
  doublingRules,
  longPairs,
  members,
  meta,
  pair,
  primitive,
  primitives,
  times,
} from '../../support/limits/documents.ts';
import { environment } from './cluster.ts';

const verdict = (result: Result<Cib>): unknown =>
  result.ok ? 'ok' : (result.problem.fields['measure'] ?? result.problem.code);
const byRoot = (text: string, stored = cibWith('')): unknown => verdict(readFromRoot(text, stored));
const byOperator = (text: string, stored: string): unknown => verdict(readFromOperator(text, stored, []));

function opened(text: string): Cib {
  const read = readDocument(text);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

const params = (content: string): string => `<instance_attributes id="params">${content}</instance_attributes>`;
const withMeta = (content: string): string => cibWith(primitive('r0', meta(content)));
const withSection = (section: string): string => cibWith(primitives(1), '', section);
const inClone = (content: string): string => cibWith(`<clone id="c">${content}${primitives(1)}</clone>`);
const withOperation = (rest: string): string =>
  cibWith(primitive('r0', `<operations><op id="op" name="stop" interval="0"${rest}</op></operations>`));
const later = '<rule id="later" score="0"><date_expression id="date" operation="gt" start="2090-01-01"/></rule>';

describe('the variables of an agent', () => {
  it.each<readonly [string, (pairs: string) => string]>([
    ['meta attributes', withMeta],
    ['parameters', (pairs) => cibWith(primitive('r0', params(pairs)))],
    ['a set that applies later', (pairs) => withMeta(later + pairs)],
    ['a group', (pairs) => cibWith(`<group id="g">${meta(pairs)}${primitives(1)}</group>`)],
    ['a clone', (pairs) => inClone(params(pairs))],
    ['an operation', (pairs) => withOperation(`>${meta(pairs)}`)],
    [
      'a template',
      (pairs) =>
        cibWith(`<template id="t" class="lsb" type="a">${meta(pairs)}</template><primitive id="r" template="t"/>`),
    ],
    ['resource defaults', (pairs) => withSection(`<rsc_defaults>${meta(pairs)}</rsc_defaults>`)],
    ['operation defaults', (pairs) => withSection(`<op_defaults>${meta(pairs)}</op_defaults>`)],
    ['an alert', (pairs) => withSection(`<alerts><alert id="a" path="/bin/true">${params(pairs)}</alert></alerts>`)],
  ])('are limited in %s, singly and together', (_, build) => {
    const sizes = [longPairs(2, 100_000), longPairs(1, 140_000), longPairs(60, 10_000)];
    expect(sizes.map((pairs) => byRoot(build(pairs)))).toEqual(['ok', 'value', 'environment']);
  });

  it('count with their names, in bytes, and once for each reference', () => {
    expect(byRoot(withMeta(`<nvpair id="a" name="${'n'.repeat(140_000)}" value="1"/>`))).toBe('value');
    expect(byRoot(withMeta(pair('note', '€'.repeat(50_000))))).toBe('value');
    expect(byRoot(withOperation(` description="${'x'.repeat(140_000)}">`))).toBe('value');
    const aliases = times(9, (at) => `<nvpair id-ref="p-note0" name="alias${at}"/>`);
    expect(byRoot(withMeta(longPairs(1, 100_000) + aliases))).toBe('environment');
  });

  it('are limited for an operator, without revealing the length of a secret', () => {
    const cib = (secret: string, notes = ''): string =>
      cibWith(primitive('r0', params(pair('password', secret)) + meta(notes)));
    for (const stored of [cib('short'), cib('s'.repeat(100_000))]) {
      expect(byOperator(cib('********', longPairs(5, 100_000)), stored)).toBe('ok');
      expect(byOperator(cib('********', longPairs(1, 140_000, 'token')), stored)).toBe('value');
    }
  });
});

describe('a commit', () => {
  it('may have 512 resources with ordinary settings, in an order and all apart', () => {
    const operations = (at: number): string =>
      times(4, (nth) => `<op id="op${at}-${nth}" name="monitor" interval="${nth + 1}0s" timeout="60s"/>`);
    const resources = times(groupsMax, (at) =>
      primitive(`r${at}`, `${meta(longPairs(20, 100, `n${at}-`), `m${at}`)}<operations>${operations(at)}</operations>`),
    );
    const set = `<resource_set id="s">${members('resource_ref', groupsMax)}</resource_set>`;
    const constraints = `<rsc_order id="o">${set}</rsc_order><rsc_colocation id="c" score="-1"><resource_set id-ref="s"/></rsc_colocation>`;
    expect(byRoot(cibWith(resources, constraints))).toBe('ok');
  });

  it('cannot hide too many instances behind a date', () => {
    const options = pair('clone-max', 300) + pair('globally-unique', 'true') + pair('promotable', 'true');
    expect(byOperator(inClone(meta(later + options)), inClone(''))).toBe('crm-configuration-too-many');
  });

  it('cannot hide a cycle of rules behind a date', () => {
    expect(byRoot(withMeta(later.replace('</rule>', '<rule id-ref="later"/></rule>')))).toBe('nesting');
  });

  it('cannot hide an error behind many warnings, unless the stored CIB does', () => {
    const warned = times(300, (at) => `<rsc_location id="l${at}" rsc="r0" node="unknown" score="1"/>`);
    const text = cibWith(
      primitives(1),
      warned + doublingRules(1).replace('"l0"', '"last"').replace('score=', 'role="wrong" score='),
    );
    expect([byRoot(text), byRoot(text, text)]).toEqual(['crm-configuration-invalid', 'ok']);
  });
});

describe('a stored CIB beyond the limits', () => {
  const notes = longPairs(1, 140_000, 'long') + longPairs(30, 100_000);
  const stored = withMeta(notes + pair('short', 1));

  it('gives the agent only as much as a program can start with', () => {
    const { calls } = prepareConfiguration(opened(stored), '', 'node1', { ...environment, nameCall: () => '' });
    const env = { ...Object.values(calls)[0]?.metaAttributes };
    expect(env['short']).toBe('1');
    expect(spawnSync('/bin/true', { env }).status).toBe(0);
  });

  it.each([byRoot, byOperator])('lets a resource stop and its values shrink, but not grow (%#)', (commit) => {
    expect(commit(withMeta(notes + pair('short', 1) + pair('target-role', 'Stopped')), stored)).toBe('ok');
    expect(commit(withMeta(longPairs(20, 100_000)), stored)).toBe('ok');
    expect(commit(withMeta(notes + longPairs(1, 100_000, 'more')), stored)).toBe('environment');
  });

  it('can be restored into an empty store, but not over a CIB within the limits', () => {
    expect(verdict(readPlacedFile(Buffer.from(stored), undefined))).toBe('ok');
    expect(verdict(readPlacedFile(Buffer.from(stored), Buffer.from(cibWith(''))))).toBe('value');
  });

  it('is evaluated although its references multiply, and root can shorten them', () => {
    const properties = `<crm_config><cluster_property_set id="set"><rule id-ref="rule49"/></cluster_property_set></crm_config>`;
    const text = cibWith(primitives(1), doublingRules(50)).replace('<crm_config/>', properties);
    expect(readClusterState(opened(text), environment).locations).toHaveLength(50);
    expect(pairEnablingAcls(cibToTree(opened(text)))).toBeUndefined();
    expect(byRoot(cibWith(primitives(1), doublingRules(40)), text)).toBe('ok');
  });
});
