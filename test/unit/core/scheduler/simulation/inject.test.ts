/** Tests injecting node, quorum, ticket and operation events into a CIB. */
import { describe, expect, it } from 'vitest';
import type { Cib } from '../../../../../src/core/cib/model.ts';
import { parseCib } from '../../../../../src/core/cib/xml.ts';
import { type Injection, inject } from '../../../../../src/core/scheduler/simulation/inject.ts';
import { parseOperationSpec } from '../../../../../src/core/scheduler/simulation/operation-spec.ts';
import { StatusEditor } from '../../../../../src/core/scheduler/simulation/status-editor.ts';

const parsed = parseCib(
  `<cib have-quorum="1"><configuration><crm_config/><nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes><resources><primitive id="web_1" class="ocf" provider="heartbeat" type="apache"/><clone id="c"><primitive id="each" class="lsb" type="x"/></clone></resources><constraints/></configuration><status><node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources><lrm_resource id="web_1" class="ocf" provider="heartbeat" type="apache"><lrm_rsc_op id="web_1_last_0" operation="start" call-id="7" rc-code="0"/></lrm_resource></lrm_resources></lrm></node_state></status></cib>`,
);
if (!parsed.ok) throw new Error(parsed.problem.code);
const { cib } = parsed.value;

function changedBy(...injections: Injection[]): Cib {
  const done = inject(cib, injections, 1000);
  if (!done.ok) throw new Error(done.problem.code);
  return done.value;
}
const operation = (text: string): Injection => {
  const spec = parseOperationSpec(text);
  if (!spec.ok) throw new Error(spec.problem.code);
  return { kind: 'operation', operation: spec.value };
};
const node = (state: Cib, name: string) => state.status.nodes.find(({ uname }) => uname === name);

describe('an operation specification', () => {
  it.each([
    ['web_1_monitor_10000@node1=7', 'web_1', 'monitor', 10_000],
    ['web_1_migrate_to_0ms@node1=0', 'web_1', 'migrate_to', 0],
    ['a:0_start_0@n=1', 'a:0', 'start', 0],
  ])('%s', (text, resource, task, intervalMs) => {
    expect(parseOperationSpec(text)).toMatchObject({ ok: true, value: { resource, task, intervalMs } });
  });

  it.each(['web', 'web_monitor@node1', 'web_monitor_0=7', ''])('%j is rejected', (text) => {
    expect(parseOperationSpec(text)).toMatchObject({ ok: false, problem: { code: 'simulate-operation-malformed' } });
  });
});

describe('injecting into a CIB', () => {
  it('a failure is recorded after the existing history, and counted', () => {
    const state = node(changedBy(operation('web_1_monitor_10000@node1=1')), 'node1');
    const failure = state?.history[0]?.operations.at(-1);
    expect(failure?.id).toBe('web_1_last_failure_0');
    expect(failure?.attributes).toMatchObject({ 'call-id': '8', 'rc-code': '1', interval: '10000' });
    const pairs = state?.transientAttributes.flatMap((set) => set.pairs.map(({ name, value }) => [name, value]));
    expect(pairs).toContainEqual(['fail-count-web_1#monitor_10000', '1']);
  });

  it('a probe that finds nothing running is no failure', () => {
    expect(node(changedBy(operation('web_1_monitor_0@node2=7')), 'node2')?.transientAttributes).toEqual([]);
  });

  it('an instance of an anonymous clone is known without its number', () => {
    expect(node(changedBy(operation('each:1_start_0@node2=0')), 'node2')?.history[0]?.id).toBe('each');
  });

  it('a node that left loses its history, and a failed one keeps it', () => {
    expect(node(changedBy({ kind: 'node', node: 'node1', state: 'down' }), 'node1')).toMatchObject({ history: [] });
    expect(node(changedBy({ kind: 'node', node: 'node1', state: 'failed' }), 'node1')?.history).toHaveLength(1);
    expect(node(changedBy({ kind: 'node', node: 'node2', state: 'up' }), 'node2')?.attributes).toMatchObject({
      join: 'member',
    });
  });

  it('quorum and tickets', () => {
    const ticket = { kind: 'ticket', ticket: 't', attributes: { granted: 'true' } } as const;
    const changed = changedBy({ kind: 'quorum', have: false }, ticket, { ...ticket, attributes: { standby: 'true' } });
    expect(changed.attributes['have-quorum']).toBe('0');
    expect(changed.status.tickets).toEqual([{ id: 't', attributes: { granted: 'true', standby: 'true' } }]);
  });

  it('an unknown node or resource is named in the problem', () => {
    const codeOf = (injection: Injection): string | undefined => {
      const done = inject(cib, [injection], 0);
      return done.ok ? undefined : done.problem.code;
    };
    expect(codeOf({ kind: 'node', node: 'node9', state: 'up' })).toBe('simulate-no-such-node');
    expect(codeOf(operation('nix_start_0@node1=0'))).toBe('simulate-no-such-resource');
    expect(codeOf(operation('c_start_0@node1=0'))).toBe('simulate-no-such-resource');
  });
});

it('a cleanup removes the counts and the last failure, and shares the unchanged objects', () => {
  const failed = changedBy(operation('web_1_monitor_10000@node1=1'), { kind: 'node', node: 'node2', state: 'up' });
  const draft = new StatusEditor(failed, 2000);
  draft.clearFailures('node1', 'web_1');
  const clean = draft.finish();
  expect(node(clean, 'node1')?.transientAttributes.flatMap(({ pairs }) => pairs)).toEqual([]);
  expect(node(clean, 'node1')?.history[0]?.operations.map(({ id }) => id)).toEqual(['web_1_last_0']);
  expect(node(clean, 'node2')).toBe(node(failed, 'node2'));
});
