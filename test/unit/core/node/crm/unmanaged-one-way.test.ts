/** A peer that does not hear this node still reports the unmanaged resources that will outlive its daemon. */
import { expect, it } from 'vitest';
import { nodeName } from '../../../../../src/core/base/types.ts';
import { factsFor } from '../../../../../src/core/node/ownership/facts.ts';
import { evidenceFor } from '../../../../../src/core/node/ownership/gate.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { LoneNode } from '../lone-node.ts';
import { Pair } from './pair.ts';

const stopped = { key: 'web', owner: nodeName('node1'), ownership: 'stopped', takenUnfenced: false } as const;
const unmanaged = { ...stopped, ownership: 'running', staysRunning: true } as const;
const unaddressed = { pbto: 0, ackGeneration: 0 };

function mayStartAfter(...reports: Parameters<LoneNode['peerReports']>[1][]) {
  const node = new LoneNode(new Pair(cibOf(dummy('web'))).nodes.node1.state.options).boot().heard();
  for (const report of reports) node.peerReports({}, report);
  const { state } = node.silent().pass(10_000);
  return evidenceFor(factsFor(state, state.groups[0]!)).ok;
}

it('does not start a resource that a peer behind a one-way link has left running', () => {
  expect(mayStartAfter({ ...unaddressed, groups: [stopped] })).toBe(true);
  expect(mayStartAfter({ ...unaddressed, groups: [unmanaged] })).toBe(false);
});

it('frees the resource only after a report that is addressed to this node', () => {
  const before = [{ groups: [stopped] }, { ...unaddressed, groups: [unmanaged] }];
  expect(mayStartAfter(...before, { ...unaddressed, groups: [stopped] })).toBe(false);
  expect(mayStartAfter(...before, { groups: [stopped] })).toBe(true);
});

it('does not free the resource after an older report that was delayed', () => {
  const older = { version: 50, groups: [stopped] };
  const reordered = [older, { ...unaddressed, version: 51, groups: [unmanaged] }, older];
  expect(mayStartAfter(...reordered)).toBe(false);
  expect(mayStartAfter(...reordered, { ...older, version: 52 })).toBe(true);
});
