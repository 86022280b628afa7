/** When a peer behind a one-way link is due to be fenced, and how long a fencing that has not helped is remembered. */
import { expect, it } from 'vitest';
import { settleUnresponsiveFencing } from '../../../../src/core/node/unresponsive-fencing.ts';
import {
  after,
  type Change,
  dbIs,
  leased,
  nodeWith,
  notFresh,
  nowUs,
  proven,
  silent,
  stalePeer,
} from './node-changes.ts';

const due: Change = { fencing: { unresponsivePeer: 'due' } };
const fenced: Change = { fencing: { unresponsivePeer: 'fenced' } };
const oneWay: Change = { peer: { notReceivingSinceUs: 1, notReceivingForUs: nowUs } };
const stoppedOnPurpose: Change = {
  crm: { resources: nodeWith().options.crm!.resources.map((each) => ({ ...each, isDisabled: true })) },
};

it.each<[string | undefined, string, Change[]]>([
  ['due', 'the peer blocks a start', [oneWay]],
  [undefined, 'the peer responds', []],
  [undefined, 'a watchdog has ended its lease', [oneWay, leased({ peerEndedBy: 'watchdog' })]],
  [undefined, 'a rejected incarnation is alive', [oneWay, stalePeer]],
  [undefined, 'everything runs here', [oneWay, dbIs('running')]],
  [undefined, 'the stopped resource is unmanaged', [oneWay, dbIs('stopped', { isUnmanaged: true })]],
  [undefined, 'the stopped resource is disabled', [oneWay, stoppedOnPurpose]],
  [undefined, 'the peer responds before it is fenced', [due]],
  ['due', 'the peer falls silent before the device confirms', [due, silent]],
  ['fenced', 'the device confirms', [due, proven()]],
  [undefined, 'the peer was fenced for another reason', [proven()]],
  ['fenced', 'the peer returns behind the same fault', [fenced, oneWay]],
  ['fenced', 'the peer returns with an outdated report', [fenced, notFresh]],
  ['fenced', 'the peer is silent again', [fenced, silent]],
  [undefined, 'the peer returns and responds', [fenced]],
  [undefined, 'the fencing has let everything start', [fenced, oneWay, dbIs('running')]],
])('the demand is %s if %s', (demand, _why, changes) => {
  const common = [leased({ peerEndedBy: 'none' }), { peer: { lastHeardUs: nowUs } }];
  expect(after(settleUnresponsiveFencing, ...common, ...changes).fencing.unresponsivePeer).toBe(demand);
});
