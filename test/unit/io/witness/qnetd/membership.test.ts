/** Tests a membership against scripted messages, for the orders of events that a real server produces only by chance. */
import { setImmediate as settled } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { success } from '../../../../../src/core/base/result.ts';
import { type ServerMessage, votes } from '../../../../../src/io/witness/qnetd/codec.ts';
import type { Connection } from '../../../../../src/io/witness/qnetd/connection.ts';
import { memberOf, ringOf } from '../../../../../src/io/witness/qnetd/member.ts';
import { Membership } from '../../../../../src/io/witness/qnetd/membership.ts';

const member = memberOf('witness:5403', 'pair', { self: 'alpha', peer: 'beta' });
const staleRing = { ...ringOf(member), sequence: 0n };
const vote = (value: number, ring = ringOf(member)): ServerMessage => ({
  type: 'voteInfo',
  sequence: 1,
  vote: value,
  ring,
});

async function joined() {
  let sequence = 0;
  const connection = {
    ended: new Promise(() => undefined),
    onMessages: (_messages: readonly ServerMessage[]): void => undefined,
    send: () => ++sequence,
    setReplyTimeout: () => undefined,
    acknowledgeVote: () => undefined,
    end: () => undefined,
  };
  const membership = new Membership(
    member,
    Promise.resolve(success(connection as unknown as Connection)),
    0,
    () => undefined,
  );
  onTestFinished(() => membership.leave());
  await settled();
  connection.onMessages([{ type: 'initReply', error: 0 }]);
  const receive = (...messages: ServerMessage[]): void => connection.onMessages(messages);
  /** Makes a claim, and delivers the messages and then the reply to its echo. Returns the answer, if there is one. */
  const claimAfter = (messages: ServerMessage[], echoOffset = 0) => {
    const answer = membership.claim();
    receive(...messages, { type: 'echoReply', sequence: sequence + echoOffset });
    return Promise.race([answer, settled('unanswered')]);
  };
  return { membership, receive, claimAfter };
}

describe('a membership', () => {
  it('does not confirm the vote with the reply to an earlier echo', async () => {
    const { claimAfter } = await joined();
    expect(await claimAfter([vote(votes.ack)], -1)).toBe('unanswered');
    expect(await claimAfter([])).toMatchObject({ holder: 'self' });
  });

  it('ignores an ACK for another ring ID, and reports that the server has not decided', async () => {
    const { membership, claimAfter } = await joined();
    expect(await claimAfter([vote(votes.ack, staleRing)])).toBe('unanswered');
    expect(membership.delayProblem().code).toBe('qnetd-undecided');
  });

  it('obeys a NACK before the reply, whatever its ring ID', async () => {
    const { receive, claimAfter } = await joined();
    receive(vote(votes.ack));
    expect(await claimAfter([vote(votes.nack, staleRing)])).toMatchObject({ holder: 'peer' });
  });

  it('begins a new tenure after a NACK, but not after a repeated ACK', async () => {
    const { membership, receive } = await joined();
    receive(vote(votes.ack));
    const { tenure } = membership;
    receive(vote(votes.ack));
    expect(membership.tenure).toBe(tenure);
    receive(vote(votes.nack), vote(votes.ack));
    expect([tenure, undefined]).not.toContain(membership.tenure);
  });

  it('ends if the server does not keep the active partition', async () => {
    const { claimAfter } = await joined();
    expect(await claimAfter([{ type: 'setOptionReply' }, vote(votes.ack)])).toMatchObject({
      problem: { code: 'qnetd-too-old' },
    });
  });
});
