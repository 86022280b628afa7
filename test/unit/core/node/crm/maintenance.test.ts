/**
 * Maintenance with a peer of an older release and after renames, and what the planner derives from the configuration.
 */
import { expect, it } from 'vitest';
import { factsFor } from '../../../../../src/core/node/ownership/facts.ts';
import { evidenceFor } from '../../../../../src/core/node/ownership/gate.ts';
import { decodeReport } from '../../../../../src/core/node/ownership/report.ts';
import { type Message, textOf } from '../../../../../src/core/transport/codec/message.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import type { LoneNode } from '../lone-node.ts';
import { Pair } from './pair.ts';

const inMaintenance = { 'maintenance-mode': 'true' };
const notManaged = '<meta_attributes id="m"><nvpair id="m1" name="is-managed" value="false"/></meta_attributes>';
const chain = (last = ''): string =>
  `<group id="all">${dummy('disk')}${dummy('database')}${dummy('website', last)}</group>`;
const onNode1 = (id: string): string => `<rsc_location id="l" rsc="${id}" node="node1" score="9"/>`;

function pairWith(before: ReturnType<typeof cibOf>, after: ReturnType<typeof cibOf>): Pair {
  const pair = new Pair(before);
  pair.nodes.node1.answer = ({ action }) => (action === 'status' ? 'running' : 'done');
  return pair.rounds(10).reload('node1', after).reload('node2', after).rounds(5);
}

function shutdoneOf(node: LoneNode): Message {
  const sent = node.ofType('send').map(({ message }) => message);
  return sent.find((message) => textOf(message, 't') === 'shutdone')!;
}

/** Node1 leaves in maintenance mode, and node2 receives only its `shutdone`. */
function afterShutdone(): Pair {
  const pair = pairWith(cibOf(dummy('web'), {}, onNode1('web')), cibOf(dummy('web'), inMaintenance, onNode1('web')));
  pair.nodes.node1.dispatch({ type: 'stopRequested' });
  pair.off.add('node1');
  pair.nodes.node2.message(shutdoneOf(pair.nodes.node1));
  return pair;
}

it('an older peer, which ignores the new field, reads a resource that was left running as a failed stop', () => {
  const shutdone = shutdoneOf(afterShutdone().nodes.node1);
  const asRead = (message: Message) => decodeReport(message)?.groups.map(({ ownership }) => ownership);
  expect(asRead({ fields: shutdone.fields.filter(({ name }) => name !== 'pbunm') })).toEqual(['stopFailed']);
  expect(asRead(shutdone)).toEqual(['running']);
});

it('a cleanup does not free a resource that the absent peer left running', () => {
  const pair = afterShutdone().reload('node2', cibOf(dummy('web')));
  pair.nodes.node2.command({ verb: 'cleanup' });
  expect(pair.rounds(10).held.node2).toEqual([]);
});

it('a resource is not started under a new name while the absent peer may run it under the old one', () => {
  const pair = afterShutdone().reload('node2', cibOf(dummy('site')));
  const { state } = pair.rounds(10).nodes.node2;
  const site = state.groups.find(({ key }) => key === 'site')!;
  expect(pair.held.node2).toEqual([]);
  expect(evidenceFor(factsFor(state, site))).toMatchObject({ problem: { code: 'start-refused-unmanaged-at-peer' } });
});

it('a new resource is started while the absent peer runs another one', () => {
  const pair = afterShutdone().reload(
    'node2',
    cibOf(
      dummy('web') +
        dummy('mail', '<instance_attributes id="p"><nvpair id="p1" name="state" value="/x"/></instance_attributes>'),
    ),
  );
  expect(pair.rounds(10).held.node2).toEqual(['mail']);
});

it('a resource that is deleted in maintenance mode is stopped only when maintenance ends', () => {
  const pair = pairWith(cibOf(dummy('web'), {}, onNode1('web')), cibOf('', inMaintenance));
  expect(pair.held.node1).toEqual(['web']);
  const ended = cibOf('');
  expect(pair.reload('node1', ended).reload('node2', ended).rounds(5).held.node1).toEqual([]);
});

it('an older peer that leaves in maintenance mode is ordered to stop each chain from its end, as it expects', () => {
  const pair = pairWith(cibOf(chain(), {}, onNode1('all')), cibOf(chain(), inMaintenance, onNode1('all')));
  const { node1, node2 } = pair.nodes;
  const { crm } = node1.state.options;
  const resources = crm!.resources.map(({ isUnmanaged: _, ...resource }) => resource);
  node1.state.options = { ...node1.state.options, crm: { ...crm!, resources } };
  node1.answer = () => 'hold';
  node1.dispatch({ type: 'stopRequested' });
  pair.rounds(8);
  expect(node1.held.map(({ group, action }) => `${action} ${group}`)).toEqual(['stop website']);
  expect(node2.changes.filter((change) => change.startsWith('start'))).toEqual([]);
});

it('a leaving node ignores an older coordinator that orders an unmanaged resource stopped, and stops the rest', () => {
  const websiteFirst = (meta: string) =>
    cibOf(`<group id="all">${dummy('website', meta)}${dummy('disk')}${dummy('database')}</group>`, {}, onNode1('all'));
  const pair = pairWith(websiteFirst(''), websiteFirst(notManaged));
  const { node1, node2 } = pair.nodes;
  node1.forget().dispatch({ type: 'stopRequested' });
  const { fields } = node2.ofType('advertise').at(-1)!;
  const order = fields.map((field) => {
    if (field.name === 'pbcrm') return { ...field, value: `${String(field.value).replace(/^\S+/, 'node2')} website` };
    return field;
  });
  node1.message({ fields: [{ name: 't', value: 'resource' }, { name: 'pbto', value: '64' }, ...order] }).pass(50);
  expect(node1.changes).toEqual(['stop database#0', 'stop disk#0']);
  expect(node1.stage).toBe('left');
});
