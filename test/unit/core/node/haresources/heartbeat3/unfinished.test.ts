/** Tests that a failed stop during a handover to Heartbeat 3 does not block all later handovers. */
import { expect, it } from 'vitest';
import { messageOf } from '../../../../../../src/core/transport/codec/message.ts';
import { answering, LoneNode, node2 } from '../../lone-node.ts';

it("the peer's wait is ended by a `done` for a class that this node does not hold", () => {
  const node = new LoneNode({}, 'node1');
  node.answer = answering({ 'stop vip#1': 'failed' });
  node.boot().heard();
  let sequence = 0;
  const say = (type: string, fields: Record<string, string> = {}): void =>
    void node.message(messageOf(type, { ...fields, seq: (++sequence).toString(16) }));
  say('status', { st: 'active', dt: '12c', protocol: '1' });
  say('repnodes', { dest: node2, nodelist: 'node1 node2 ', delnodelist: ' ' });
  say('resource', { rsc_hold: 'local', rtype: 'full', isstable: '1' });
  expect(node.states).toBe('running stopped');
  node.command({ verb: 'standby', scope: 'all' });
  node.forget();
  say('ask_resources', { rsc_hold: 'all', info: 'other' });
  node.pass(1000);
  expect(node.states).toBe('stopFailed stopped');
  const dones = node.effects.flatMap((effect) =>
    effect.type === 'send' && effect.message.fields.some(({ value }) => value === 'done')
      ? [effect.message.fields.find(({ name }) => name === 'rsc_hold')?.value]
      : [],
  );
  // Never `all` or `local`, because the group whose stop failed may still run here.
  expect(dones).toEqual(['foreign']);
});
