import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { TwoNodes } from '../two-nodes.ts';

const dopd = { clients: ['dopd'] };

function settled(changes: Parameters<typeof TwoNodes.settled>[0] = dopd): TwoNodes {
  return TwoNodes.settled(changes);
}

const ask = (pair: TwoNodes, resource = 'data0', timeoutMs = 1000): TwoNodes =>
  pair.command('node1', { verb: 'outdatePeer', resource, timeoutMs });

describe('dopd', () => {
  it('outdates the resource on the peer and reports success', () => {
    const pair = ask(settled()).run(100);
    expect(pair.operations).toEqual(['node2 drbdadm outdate data0']);
    expect(pair.members.node1.replies).toEqual(['1 ok final']);
  });

  it("replies like Heartbeat's dopd for every observed exit code of drbdadm", () => {
    const text = readFileSync(
      join(import.meta.dirname, '../../../../support/data/heartbeat-3.0.6/ipfail.json'),
      'utf8',
    );
    const { said } = JSON.parse(text) as { said: { when: string; fields: Record<string, string> }[] };
    const observed = said.filter(({ fields }) => fields['t'] === 'outdate_rc');
    expect(observed.length).toBeGreaterThan(5);
    for (const { when, fields } of observed) {
      const exitCode = Number(when.split(' ').at(-1));
      const pair = settled();
      pair.drbdadm = () => exitCode;
      ask(pair).run(100);
      const replies = pair.members.node1.problems.map((problem) => String(problem.fields['code']));
      expect([exitCode, replies.at(-1) ?? '4']).toEqual([exitCode, fields['dop_value']]);
    }
  });

  it('fails when drbdadm did not finish', () => {
    const pair = settled();
    pair.drbdadm = () => undefined;
    ask(pair).run(100);
    expect(pair.members.node1.problems.map(({ code, fields }) => [code, fields['code']])).toEqual([
      ['dopd-answer', 20],
    ]);
  });

  it('fails without running anything when the peer has dopd disabled', () => {
    const pair = settled();
    (pair.members.node2.engine.node.options as { clients?: readonly string[] }).clients = [];
    ask(pair).run(100);
    expect(pair.operations).toEqual([]);
    expect(pair.members.node1.problems.at(-1)?.fields['code']).toBe(20);
  });

  it('is refused when dopd is disabled on this node', () => {
    const pair = ask(settled({})).run(100);
    expect(pair.members.node1.replies).toEqual(['1 dopd-off final']);
  });

  it.each(['-v', '--help', 'a b', 'a;b', '../x', '', '$(x)', 'a'.repeat(129)])(
    'sends no request for %j',
    (resource) => {
      const pair = ask(settled(), resource).run(100);
      expect(pair.members.node1.replies).toEqual(['1 dopd-resource final']);
      expect(pair.operations).toEqual([]);
    },
  );

  it('runs nothing for a name of the peer that could be an option', () => {
    const pair = settled();
    const { node } = pair.members.node2.engine;
    for (const resource of ['--all', 'x/y', '']) {
      pair.sendEvent('node2', {
        type: 'message',
        from: node.options.peer,
        generation: node.peer.generation,
        linkViewVersion: node.peer.linkViewVersion,
        message: {
          fields: [
            { name: 't', value: 'start_outdate' },
            { name: 'dop_res', value: resource },
          ],
        },
      });
    }
    pair.run(100);
    expect(pair.operations).toEqual([]);
    expect(pair.members.node2.log.filter((code) => code === 'dopd-refused')).toHaveLength(3);
  });

  it('reports a peer that is down as unreachable', () => {
    const pair = settled().crash('node2').run(1000);
    ask(pair).run(1);
    expect(pair.members.node1.problems.at(-1)?.fields['code']).toBe(5);
  });

  it('reports the peer as unreachable as soon as it is declared dead after the request', () => {
    const pair = ask(settled().crash('node2'), 'data0', 60_000).run(1000);
    expect(pair.members.node1.problems.at(-1)?.fields['code']).toBe(5);
  });

  it('reports a peer that has been silent since the request as unreachable, even before its deadtime', () => {
    const pair = ask(settled().crash('node2'), 'data0', 150).run(200);
    expect(pair.members.node1.problems.at(-1)?.fields['code']).toBe(5);
  });

  it('fails when a live peer does not reply in time', () => {
    const pair = settled();
    pair.drbdadm = () => 'never';
    ask(pair, 'data0', 700).run(1000);
    expect(pair.members.node1.problems.at(-1)?.fields['code']).toBe(20);
  });

  it('reports a failure to the peer when the agent host is lost during the operation', () => {
    const pair = settled();
    pair.drbdadm = () => 'never';
    ask(pair, 'data0', 60_000).run(50);
    pair.sendEvent('node2', { type: 'hostLost', reason: 'test' }).run(50);
    expect(pair.members.node1.problems.at(-1)?.fields['code']).toBe(20);
  });
});
