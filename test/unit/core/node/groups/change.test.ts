/** A change in place stops and starts part of a running group, and does not touch the rest. */
import { describe, expect, it } from 'vitest';
import { changeGroup } from '../../../../../src/core/node/groups/group-driver.ts';
import { answering, LoneNode, resourceOf, vip } from '../lone-node.ts';

const [address, apache] = vip.resources as [(typeof vip.resources)[0], (typeof vip.resources)[0]];
const second = resourceOf('10.0.0.2');

/** Begins a change directly, and answers its operations as an agent host would. */
function changed(
  node: LoneNode,
  ...change: Parameters<typeof changeGroup> extends [unknown, unknown, ...infer R] ? R : never
) {
  const [group] = node.state.groups;
  node.state.effects = [];
  const [, resources] = change;
  if (resources !== undefined) group!.wanted = { ...group!.configuration, resources };
  changeGroup(node.state, group!, ...change);
  node.execute(node.state.effects);
  return group!;
}

describe('a change of a running group', () => {
  it('starts only the added resource, at its position, with the evidence heldHere', () => {
    const node = LoneNode.settled();
    const group = changed(node, { stops: [], starts: [1], optional: [1] }, [address, second, apache]);
    expect(node.operations).toEqual(['start vip#1']);
    expect(node.evidence).toEqual(['vip#1 heldHere']);
    expect(node.ofType('operation')[0]?.operation).toMatchObject({ resource: second, careful: true });
    expect(node.states).toBe('running stopped');
    expect(node.logged).toContain('group-changed');
    expect(group.configuration.resources).toEqual([address, second, apache]);
    expect(group.snapshot.context.size).toBe(3);
  });

  it('leaves out a resource that fails to start, and reports that', () => {
    const node = LoneNode.settled();
    node.answer = answering({ 'start vip#1': 'failed' });
    const group = changed(node, { stops: [], starts: [1], optional: [1] }, [address, second, apache]);
    expect(node.operations).toEqual(['start vip#1', 'stop vip#1']);
    expect(node.states).toBe('running stopped');
    expect(group.leftOut).toEqual(['10.0.0.2']);
    expect(node.alarms).toEqual(['resource-left-out vip 10.0.0.2']);
    expect(group.lastFailure).toContain('start of 10.0.0.2');
    node.answer = () => 'done';
    node.command({ verb: 'cleanup' });
    expect([node.alarms, group.lastFailure]).toEqual([[], undefined]);
  });

  it('starts nothing to the right of a failed resource, whether it is new or ran before', () => {
    const node = LoneNode.settled();
    node.answer = answering({ 'start vip#1': 'failed' });
    const [store, db] = [resourceOf('store'), resourceOf('db')];
    const group = changed(node, { stops: [3], starts: [1, 2, 3], optional: [1, 2] }, [address, store, db, apache]);
    expect(node.operations).toEqual(['stop vip#3', 'start vip#1', 'stop vip#1']);
    expect(group.configuration.resources).toEqual([address]);
    expect(group.leftOut).toEqual(['store', 'db', 'apache']);
    expect(group.stoppedDependents).toEqual(['apache']);
    expect(
      node.ofType('log').find(({ message }) => message.code === 'resource-left-out')?.message.fields,
    ).toMatchObject({ resource: 'store', behind: 'db apache', down: 'apache' });
  });

  it('restarts part of the group, and gives up the group if that fails', () => {
    const node = LoneNode.settled();
    changed(node, { stops: [1], starts: [1], optional: [] });
    expect(node.operations).toEqual(['stop vip#1', 'start vip#1']);
    expect(node.states).toBe('running stopped');
    node.forget().answer = answering({ 'start vip#1': 'failed' });
    changed(node, { stops: [1], starts: [1], optional: [] });
    expect(node.operations).toEqual(['stop vip#1', 'start vip#1', 'stop vip#1', 'stop vip#0']);
    expect(node.states).toBe('startFailed stopped');
  });
});
