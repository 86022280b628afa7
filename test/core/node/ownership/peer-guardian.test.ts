import { describe, expect, it } from 'vitest';
import type { GuardianHold } from '../../../../src/core/transport/liveness/guardian-state.ts';
import { holdOf } from '../../../../src/core/transport/liveness/guardian-state.ts';
import { LoneNode } from '../lone-node.ts';

/** The daemon of node1 has died, and its guardian says this of its groups. */
function told(node: LoneNode, holds: readonly GuardianHold[], certain = true): LoneNode {
  node.give({
    type: 'guardianSaid',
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
  const node = LoneNode.settled({}, 'node2').says({ vip: 'running' }).forget();
  return node;
};
const stopping: GuardianHold = holdOf('vip', 'stopping');

describe('beside a dead daemon whose guardian speaks, a node', () => {
  it('waits while it is still stopping, however long, and starts at once what has stopped', () => {
    const node = told(standby(), [stopping]).silent();
    for (let times = 0; times < 50; times++) told(node.pass(200), [stopping]);
    expect(node.changes).toEqual([]);
    expect(node.alarms).toContain('peer-still-stopping');
    told(node, []);
    expect(node.evidence[0]).toBe('vip#0 guardianStopped');
    expect(node.state.groups[0]?.takenUnfenced).toBe(false);
    expect(node.alarms).not.toContain('peer-still-stopping');
  });

  it('starts what has stopped while another group is still being stopped', () => {
    const node = told(standby(), [holdOf('other', 'stopping')]).silent();
    expect(node.evidence[0]).toBe('vip#0 guardianStopped');
  });

  it('goes by the silence when no word comes any more', () => {
    const node = told(standby(), [stopping]).silent().pass(299);
    expect(node.changes).toEqual([]);
    expect(node.pass(1).evidence[0]).toBe('vip#0 unprotected');
  });

  it('starts nothing that could not be stopped there, before an operator has spoken (S9)', () => {
    const node = told(standby(), [holdOf('vip', 'stopFailed')])
      .silent()
      .pass(60_000);
    expect(node.changes).toEqual([]);
    expect(node.persisted('stuck-at-peer.json')).toEqual(['{"groups":["vip"]}']);
    expect(node.command({ verb: 'cleanup', group: 'vip' }).evidence[0]).toBe('vip#0 operator');
    told(node, [holdOf('vip', 'stopFailed')]);
    expect(node.state.groups[0]?.stopFailedAtPeer).toBe(false);
  });

  it('that was restarted since is only made to wait by it', () => {
    const node = new LoneNode({}, 'node2').boot();
    for (let times = 0; times < 10; times++) told(node.pass(200), [stopping], false);
    expect(node.changes).toEqual([]);
    expect(node.pass(300).evidence[0]).toBe('vip#0 unprotected');
  });

  it('believes a newer incarnation, and forgets the word', () => {
    const node = told(standby(), [stopping]).silent();
    node.peerGeneration++;
    node.heard().says({ vip: 'stopped' });
    expect(node.state.peer.guardian).toBeUndefined();
  });
});
