/** A real Heartbeat ignores handover requests while it is busy with a handover of its own. */
import { describe, expect, it } from 'vitest';
import { messageOf } from '../../../../../../src/core/transport/codec/message.ts';
import { LoneNode, node2 } from '../../lone-node.ts';

type Say = (type: string, fields?: Record<string, string>) => void;

/** Each node runs its own group. */
function mixedPair(): { node: LoneNode; say: Say } {
  const node = new LoneNode({}, 'node1').boot().heard();
  let sequence = 0;
  const say: Say = (type, fields = {}) =>
    void node.message(messageOf(type, { ...fields, seq: (++sequence).toString(16) }));
  say('status', { st: 'active', dt: '12c', protocol: '1' });
  say('repnodes', { dest: node2, nodelist: 'node1 node2 ', delnodelist: ' ' });
  say('resource', { rsc_hold: 'local', rtype: 'full', isstable: '1' });
  expect(node.states).toBe('running stopped');
  node.forget();
  return { node, say };
}

const asksToGiveBack = (say: Say): void => say('ask_resources', { rsc_hold: 'foreign', info: 'me' });

function givesBack(say: Say): void {
  say('resource', { rsc_hold: 'local', rtype: 'full', isstable: '0', info: 'standby' });
  say('ask_resources', { rsc_hold: 'foreign', info: 'done' });
}

const isStableAgain = (say: Say): void => say('resource', { rsc_hold: 'local', rtype: 'full', isstable: '1' });
const handshake = (node: LoneNode): string[] => node.sentMessages.filter((words) => words.startsWith('ask_resources'));
const finalReplies = (node: LoneNode) => node.ofType('reply').filter(({ final }) => final);

describe('a Heartbeat that gives back what already runs here', () => {
  it('gets the whole handshake, and no resource is touched', () => {
    const { node, say } = mixedPair();
    asksToGiveBack(say);
    expect(handshake(node)).toEqual(['ask_resources other']);
    givesBack(say);
    isStableAgain(say);
    expect(handshake(node)).toEqual(['ask_resources other', 'ask_resources done']);
    expect(node.operations).toEqual([]);
    expect(node.states).toBe('running stopped');
  });

  it.each(['before', 'after'])("delays an operator's standby that comes just %s its request", (when) => {
    const { node, say } = mixedPair();
    if (when === 'after') asksToGiveBack(say);
    node.command({ verb: 'standby', scope: 'all' });
    if (when === 'before') asksToGiveBack(say);
    givesBack(say);
    expect(finalReplies(node)).toEqual([]);
    node.forget();
    isStableAgain(say);
    expect(handshake(node)).toEqual(['ask_resources me']);
    say('ask_resources', { rsc_hold: 'all', info: 'other' });
    expect(node.states).toBe('offered stopped');
  });

  it('and never finishes has the delayed standby refused', () => {
    const { node, say } = mixedPair();
    asksToGiveBack(say);
    say('resource', { rsc_hold: 'local', rtype: 'full', isstable: '0', info: 'standby' });
    node.command({ verb: 'standby', scope: 'all' });
    expect(finalReplies(node.pass(15_000))).toMatchObject([{ ok: false, problem: { code: 'handover-in-progress' } }]);
  });
});

it('a request that Heartbeat ignores is repeated every two seconds, logged once, and fails after a minute', () => {
  const { node } = mixedPair();
  node.command({ verb: 'standby', scope: 'all' });
  expect(handshake(node.pass(4100))).toEqual(['ask_resources me', 'ask_resources me', 'ask_resources me']);
  expect(finalReplies(node.pass(56_000))).toMatchObject([{ ok: false, problem: { code: 'handover-timeout' } }]);
  expect(node.logged.filter((code) => code === 'handover-ignored')).toHaveLength(1);
});
