/** Tests that a returning node leaves its groups on a Heartbeat 3 peer until that has finished starting them. */
import { expect, it } from 'vitest';
import { messageOf } from '../../../../../../src/core/transport/codec/message.ts';
import { LoneNode, node2 } from '../../lone-node.ts';

function back(): { readonly node: LoneNode; readonly say: (type: string, fields?: Record<string, string>) => void } {
  const node = new LoneNode({}, 'node1').boot().heard();
  let sequence = 0;
  const say = (type: string, fields: Record<string, string> = {}): void =>
    void node.message(messageOf(type, { ...fields, seq: (++sequence).toString(16) }));
  say('status', { st: 'active', dt: '12c', protocol: '1' });
  say('repnodes', { dest: node2, nodelist: 'node1 node2 ', delnodelist: ' ' });
  say('resource', { rsc_hold: 'all', rtype: 'full', isstable: '1' });
  return { node, say };
}

const claims = (node: LoneNode): string[] =>
  node.effects.flatMap((effect) => {
    const fields =
      effect.type === 'send' ? new Map(effect.message.fields.map(({ name, value }) => [name, value])) : undefined;
    return fields?.get('t') === 'resource' ? [`${fields.get('rsc_hold')} ${fields.get('isstable')}`] : [];
  });

it('does not report itself as stable, and takes nothing, before the peer has finished', () => {
  const { node, say } = back();
  expect(claims(node).at(-1)).toBe('none 0');
  node.forget();
  say('ask_resources', { rsc_hold: 'foreign', info: 'me' });
  expect(node.sentMessages).toEqual([]);
  say('resource', { rsc_hold: 'foreign', info: 'mach_down' });
  expect(claims(node)).toEqual(['none 1']);
  say('ask_resources', { rsc_hold: 'foreign', info: 'me' });
  expect(node.sentMessages).toContain('ask_resources other');
});

it('does not wait forever for a mach_down that was sent before it returned', () => {
  const { node } = back();
  node.forget().pass(39_000);
  expect(claims(node)).toEqual([]);
  node.pass(2000);
  expect(claims(node)).toEqual(['none 1']);
});

it('becomes stable again a few times while the peer keeps its groups, since a busy Heartbeat does not fail back', () => {
  const { node, say } = back();
  say('resource', { rsc_hold: 'foreign', info: 'mach_down' });
  node.state.options = { ...node.state.options, autoFailback: true };
  node.forget().pass(9000);
  expect(claims(node)).toEqual([]);
  node.pass(2500);
  expect(claims(node)).toEqual(['none 0', 'none 1']);
  node.pass(600_000);
  expect(claims(node)).toHaveLength(8);
});

it('does not do that without auto_failback', () => {
  const { node, say } = back();
  say('resource', { rsc_hold: 'foreign', info: 'mach_down' });
  expect(claims(node.forget().pass(60_000))).toEqual([]);
});
