import { describe, expect, it } from 'vitest';
import { messageOf } from '../../../../../src/core/transport/codec/message.ts';
import { LoneNode } from '../lone-node.ts';

const ask = { verb: 'askClient', client: 'ipfail' } as const;
const said = (node: LoneNode) =>
  node
    .ofType('send')
    .map(({ message, dest }) =>
      [dest, ...message.fields.map(({ name, value }) => `${name}=${String(value)}`)].join(' '),
    );

describe('a query whether a client runs on the peer', () => {
  it("uses Heartbeat's message, and is answered from the peer's reply", () => {
    const node = LoneNode.settled().command(ask, 7);
    expect(said(node)).toEqual(['node2 t=query-cstatus cn=ipfail from_id=1']);
    expect(node.replies).toEqual([]);
    node.message(messageOf('respond-cstatus', { result: 'OK', cn: 'ipfail', to_id: '1', cs: 'online' }));
    expect(node.replies).toEqual(['7 ok final']);
    node.command(ask, 8).message(messageOf('respond-cstatus', { cn: 'ipfail', to_id: '2', cs: 'offline' }));
    expect(node.replies).toEqual(['7 ok final', '8 client-offline final']);
  });

  it('is answered once, and ignores duplicate and unsolicited replies', () => {
    const node = LoneNode.settled().command(ask);
    const answer = messageOf('respond-cstatus', { cn: 'ipfail', to_id: '1', cs: 'online' });
    node
      .message(messageOf('respond-cstatus', { cn: 'ipfail', to_id: '99', cs: 'online' }))
      .message(answer)
      .message(answer);
    expect(node.replies).toEqual(['1 ok final']);
  });

  it('fails at once when the peer is down', () => {
    const node = LoneNode.settled().silent().forget().command(ask);
    expect(node.replies).toEqual(['1 client-offline final']);
    expect(said(node)).toEqual([]);
  });

  it('keeps only a few unanswered queries', () => {
    const node = LoneNode.settled();
    for (let round = 0; round < 100; round++) node.command(ask, round);
    expect(node.state.questions.waiting.size).toBeLessThanOrEqual(16);
  });

  it('from a Heartbeat 3 peer is answered', () => {
    const query = (client: string) => messageOf('query-cstatus', { cn: client, from_id: '11550' });
    const node = LoneNode.settled({ clients: ['ipfail'] })
      .message(query('ipfail'))
      .message(query('cl_status'));
    expect(said(node)).toEqual([
      'node2 t=respond-cstatus result=OK cn=ipfail to_id=11550 cs=online',
      'node2 t=respond-cstatus result=OK cn=cl_status to_id=11550 cs=offline',
    ]);
  });
});
