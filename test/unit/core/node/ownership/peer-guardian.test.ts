import { describe, expect, it } from 'vitest';
import type { GuardianHold } from '../../../../../src/core/transport/liveness/guardian-state.ts';
import { holdOf } from '../../../../../src/core/transport/liveness/guardian-state.ts';
import { LoneNode } from '../lone-node.ts';

/** Delivers a report of the guardian of node1, whose daemon has died. */
function guardianReports(node: LoneNode, holds: readonly GuardianHold[], certain = true): LoneNode {
  node.dispatch({
    type: 'guardianReport',
    node: node.state.options.peer,
    generation: node.peerGeneration,
    incarnation: 'a',
    number: 1,
    certain,
    holds,
  });
  return node;
}

const standby = (): LoneNode => {
  const node = LoneNode.settled({}, 'node2').peerReports({ vip: 'running' }).forget();
  return node;
};
const stopping: GuardianHold = holdOf('vip', 'stopping');

describe('a node that receives reports from the guardian of its peer', () => {
  it('waits while a group is still stopping, however long, and starts it as soon as it has stopped', () => {
    const node = guardianReports(standby(), [stopping]).silent();
    for (let times = 0; times < 50; times++) guardianReports(node.pass(200), [stopping]);
    expect(node.changes).toEqual([]);
    expect(node.alarms).toContain('peer-still-stopping');
    guardianReports(node, []);
    expect(node.evidence[0]).toBe('vip#0 guardianStopped');
    expect(node.state.groups[0]?.takenUnfenced).toBe(false);
    expect(node.alarms).not.toContain('peer-still-stopping');
  });

  it('starts a stopped group while another one is still being stopped', () => {
    const node = guardianReports(standby(), [holdOf('other', 'stopping')]).silent();
    expect(node.evidence[0]).toBe('vip#0 guardianStopped');
  });

  it('treats the peer as silent when the reports cease', () => {
    const node = guardianReports(standby(), [stopping]).silent().pass(299);
    expect(node.changes).toEqual([]);
    expect(node.pass(1).evidence[0]).toBe('vip#0 unprotected');
  });

  it('does not start a group whose stop failed there before an administrator confirms it (S9)', () => {
    const node = guardianReports(standby(), [holdOf('vip', 'stopFailed')])
      .silent()
      .pass(60_000);
    expect(node.changes).toEqual([]);
    expect(node.persisted('stuck-at-peer.json')).toEqual(['{"groups":["vip"]}']);
    expect(node.command({ verb: 'cleanup', group: 'vip' }).evidence[0]).toBe('vip#0 operator');
    guardianReports(node, [holdOf('vip', 'stopFailed')]);
    expect(node.state.groups[0]?.stopFailedAtPeer).toBe(false);
  });

  it('only waits for them if it has restarted since', () => {
    const node = new LoneNode({}, 'node2').boot();
    for (let times = 0; times < 10; times++) guardianReports(node.pass(200), [stopping], false);
    expect(node.changes).toEqual([]);
    expect(node.pass(300).evidence[0]).toBe('vip#0 unprotected');
  });

  it('discards them when it accepts a newer incarnation', () => {
    const node = guardianReports(standby(), [stopping]).silent();
    node.peerGeneration++;
    node.heard().peerReports({ vip: 'stopped' });
    expect(node.state.peer.guardian).toBeUndefined();
  });
});
