/** When the parameters of a running resource change, its agent reloads them, or it is restarted with its dependents. */
import { describe, expect, it } from 'vitest';
import { setDampenedAttribute } from '../../../../../src/core/node/attributes/attributes.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { answering } from '../lone-node.ts';
import { type Name, other, Pair } from './pair.ts';

const parameters = (value: string): string =>
  `<instance_attributes id="p"><nvpair id="p1" name="level" value="${value}"/></instance_attributes>`;
const order =
  '<rsc_order id="o" first="web" then="behind"/><rsc_colocation id="c" rsc="behind" with-rsc="web" score="INFINITY"/>';
const cib = (value: string) => cibOf(`${dummy('web', parameters(value))}${dummy('behind')}`, {}, order);

function running(): { readonly pair: Pair; readonly home: Name } {
  const pair = new Pair(cib('1'));
  const home = pair.held.node1.includes('web') ? 'node1' : 'node2';
  expect(pair.held[home]).toEqual(['web', 'behind']);
  pair.nodes[home].forget();
  return { pair, home };
}

const reload = (pair: Pair, home: Name, value: string): Pair => {
  const next = cib(value);
  return pair.reload(home, next).reload(other(home), next).rounds(30);
};

describe('a changed parameter', () => {
  it('is reloaded by an agent that supports that, and nothing else happens', () => {
    const { pair, home } = running();
    pair.nodes[home].answer = answering({ 'reload-agent web#0': 'done' });
    reload(pair, home, '2');
    expect(pair.nodes[home].changes).toEqual(['reload-agent web#0']);
    expect(pair.nodes[home].logged).toContain('parameters-taken-in');
    expect(pair.held[home]).toEqual(['web', 'behind']);
  });

  it('restarts a resource that cannot reload, in order', () => {
    const { pair, home } = running();
    reload(pair, home, '2');
    expect(pair.nodes[home].changes.slice(0, 5)).toEqual([
      'reload-agent web#0',
      'stop behind#0',
      'stop web#0',
      'start web#0',
      'start behind#0',
    ]);
  });

  it('causes no plan while the reload is in flight', () => {
    const { pair, home } = running();
    const node = pair.nodes[home];
    node.answer = answering({ 'reload-agent web#0': 'hold' });
    reload(pair, home, '2');
    expect(node.changes).toEqual(['reload-agent web#0']);
    node.result(node.held[0]!, 'done');
    expect(pair.rounds(10).nodes[home].changes).toEqual(['reload-agent web#0']);
  });

  it('that changes again during the reload is reloaded too', () => {
    const { pair, home } = running();
    const node = pair.nodes[home];
    node.answer = answering({ 'reload-agent web#0': 'hold' });
    reload(pair, home, '2');
    const [first] = node.held;
    reload(pair, home, '3');
    node.result(first!, 'done');
    pair.rounds(10);
    expect(node.changes).toEqual(['reload-agent web#0', 'reload-agent web#0']);
    expect(node.held[0]?.resource.args).not.toEqual(first!.resource.args);
  });
});

it('one reload applies to an instance and its role', () => {
  const clone = (value: string) =>
    cibOf(`<clone id="all"><meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/></meta_attributes>
      ${dummy('db', parameters(value))}</clone>`);
  const pair = new Pair(clone('1'));
  for (const node of Object.values(pair.nodes)) node.answer = answering({ 'reload-agent db#0': 'done' });
  setDampenedAttribute(pair.nodes.node1.state, 'master-db', '10', 0);
  pair.nodes.node1.heard();
  expect(pair.rounds(14).held.node1).toContain('db#promoted');
  const next = clone('2');
  for (const node of Object.values(pair.nodes)) node.forget();
  pair.reload('node1', next).reload('node2', next).rounds(30);
  for (const node of Object.values(pair.nodes)) expect(node.changes).toEqual(['reload-agent db#0']);
});
