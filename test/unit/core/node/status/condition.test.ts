/** Tests the health that the first line of the status shows. */
import { describe, expect, it } from 'vitest';
import { groupKey } from '../../../../../src/core/base/types.ts';
import { resourceId } from '../../../../../src/core/node/groups/resource-lists.ts';
import { conditionProblems } from '../../../../../src/core/node/status/condition.ts';
import { describe as describeProblem } from '../../../../../src/messages/catalogue.ts';
import { answering, LoneNode, nodeOptions, vip, web } from '../lone-node.ts';

const say = (node: LoneNode): string[] =>
  conditionProblems(node.state).map(({ state, problem }) => `${state} ${problem.code}`);

describe('the condition', () => {
  it('of a pair in which everything runs is healthy', () => {
    expect(say(LoneNode.settled())).toEqual([]);
  });

  it('is not healthy when the peer is gone, even after a takeover', () => {
    expect(say(LoneNode.settled().silent())).toEqual(['degraded condition-peer-dead']);
  });

  it.each(['node1', 'node2'] as const)('is not "down" on %s while a group serves under its former name', (self) => {
    const node = LoneNode.settled({}, self);
    const ids = (resources: typeof vip.resources) => resources.map((one) => ({ id: resourceId(one), reserved: false }));
    const there = (ownership: 'running' | 'stopped') =>
      [vip, web].map(({ key, owner, resources }) => ({
        ...{ key, owner, takenUnfenced: false, resources: ids(resources) },
        ownership: key === 'web' ? (self === 'node1' ? ('running' as const) : ('stopped' as const)) : ownership,
      }));
    const says = () =>
      node.peerReports({}, { groups: there(self === 'node1' ? 'stopped' : 'running'), lists: '0123456789abcdef' });
    says();
    const groups = [{ ...vip, key: groupKey('10.0.0.1/24') }, web];
    node.dispatch({ type: 'reconfigure', settings: nodeOptions(self, { groups }) });
    says();
    expect(say(node)).toEqual(['degraded condition-other-name']);
    expect(conditionProblems(node.state)[0]!.problem.fields).toEqual({ group: '10.0.0.1/24', former: 'vip' });
  });

  it('is "down" from the first stop that fails on, on both nodes', () => {
    const node = LoneNode.settled();
    node.answer = answering({ 'stop vip#0': 'failed' });
    node.command({ verb: 'standby', scope: 'all' }).asks('other', 'vip');
    expect(node.states).toBe('stopping stopped');
    expect(conditionProblems(node.state)[0]).toMatchObject({
      state: 'down',
      problem: { code: 'condition-stop-fails', fields: { group: 'vip', node: 'node1', attempts: 1, attemptsMax: 2 } },
    });
    node.pass(1000);
    expect(say(node)).toEqual(['down condition-stop-failed']);
    const peer = LoneNode.settled({}, 'node2');
    expect(say(peer.peerReports({ vip: 'stopping' }))).toEqual(['down condition-stopping']);
    expect(say(peer.peerReports({ vip: 'stopFailed' }))).toEqual(['down condition-stop-failed']);
  });

  it('does not call a group that is being probed "stopping"', () => {
    expect(say(LoneNode.settled({}, 'node2').peerReports({ vip: 'unknown' }))).toEqual(['down condition-checking']);
  });

  it('gives one line with the reason for a resource of crm mode that runs nowhere, whatever role it should have', () => {
    const instance = { ...vip, key: groupKey('db') };
    const role = { ...vip, key: groupKey('db#promoted'), index: 1, roleOf: instance.key };
    const resources = ['db', 'db#promoted'].map((id) => ({
      ...{ id, agent: '', call: id, startTimeoutMs: 1000, stopTimeoutMs: 1000 },
    }));
    const crm = { digest: '0123456789abcdef', resources, requiresFencing: false, isStartFailureFatal: true };
    const node = new LoneNode({ crm, groups: [instance, role] }).boot().heard().peerReports();
    const asking = { code: 'condition-nowhere', fields: { group: 'db', reason: '', advice: '', toExplain: 'db' } };
    expect(conditionProblems(node.state).map(({ problem }) => problem)).toEqual([asking]);
    expect(describeProblem(asking).advice).toContain('"crm explain db"');
    node.state.crm!.idle = [{ resource: 'db:0', why: 'db cannot run: its start failed on both nodes.' }];
    expect(conditionProblems(node.state).map(({ problem }) => problem)).toEqual([
      { ...asking, fields: { ...asking.fields, reason: 'db cannot run: its start failed on both nodes' } },
    ]);
  });

  it('ignores a crm-mode resource that was stopped on purpose', () => {
    const resource = { id: 'web', agent: '', call: 'web', startTimeoutMs: 1000, stopTimeoutMs: 1000 };
    const conditionOf = (more: { readonly isDisabled?: true }): string[] => {
      const resources = [{ ...resource, ...more }];
      const crm = { digest: '0123456789abcdef', resources, requiresFencing: false, isStartFailureFatal: true };
      return say(new LoneNode({ crm, groups: [{ ...vip, key: groupKey('web') }] }).boot().heard().peerReports());
    };
    expect(conditionOf({})).toEqual(['down condition-nowhere']);
    expect(conditionOf({ isDisabled: true })).toEqual([]);
  });

  it('is "down" when a group has failed on both nodes, and when it is unreachable', () => {
    const node = LoneNode.settled();
    node.answer = answering({ 'start web#0': 'failed' });
    expect(say(node.peerReports({ web: 'startFailed' }))).toEqual(['down condition-nowhere']);
    const advice = () => describeProblem(conditionProblems(node.state)[0]!.problem).advice;
    expect(advice()).toBe('Fix the cause, then run "pairbeat cleanup web".');
    node.state.groups.find(({ key }) => key === 'web')!.lastFailure = undefined;
    expect(advice()).toBe('The log of node1 or node2 has the reason.');
    const unreachable = LoneNode.settled();
    unreachable.state.alarms.set('address-unreachable vip', { problem: { code: '', fields: {} }, sinceUs: 0 });
    expect(say(unreachable)).toEqual(['down condition-unreachable']);
  });
});
