/**
 * Tests the end of a partition in which each node declared the other dead. Heartbeat 3 then restarts itself after two
 * seconds.
 */
import { describe, expect, it } from 'vitest';
import { messageOf } from '../../../../../../src/core/transport/codec/message.ts';
import { LoneNode, node1 } from '../../lone-node.ts';

describe('a member that hears a Heartbeat 3 peer again', () => {
  it('does not send `starting` before the peer has had time to restart, which would trigger a failback first', () => {
    const node = new LoneNode().boot().heard();
    let sequence = 0;
    const say = (type: string, fields: Record<string, string> = {}): void =>
      void node.message(messageOf(type, { ...fields, seq: (++sequence).toString(16) }));
    say('status', { st: 'active', dt: '12c', protocol: '1' });
    say('repnodes', { dest: node1, nodelist: 'node1 node2 ', delnodelist: ' ' });
    say('resource', { rsc_hold: 'local', rtype: 'full', isstable: '1' });
    expect(node.stage).toBe('member');
    node.pass(60_000);
    node.silent().pass(5000);
    expect(node.states).toBe('running running');
    node.forget().heard(true);
    say('status', { st: 'active', dt: '12c', protocol: '1' });
    say('stonith', { node: node1, result: 'unneeded' });
    say('repnodes', { dest: node1, nodelist: 'node1 node2 ', delnodelist: ' ' });
    node.pass(3900);
    expect(node.sentMessages).not.toContain('starting');
    expect(node.states).toBe('running running');
  });
});
