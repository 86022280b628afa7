import { describe, expect, it } from 'vitest';
import { protectionOf } from '../../../../../src/core/node/status/protection.ts';
import { templateOf } from '../../../../../src/messages/catalogue.ts';
import { answering, LoneNode } from '../lone-node.ts';

const shutdone = { fields: [{ name: 't', value: 'shutdone' }] };
const stopFails = answering({ 'stop vip#1': 'failed' });
const startFails = answering({ 'start vip#0': 'failed' });

function behaving(answer: LoneNode['answer'], act: (node: LoneNode) => LoneNode): LoneNode {
  const node = new LoneNode();
  node.answer = answer;
  return act(node.boot().heard().peerReports());
}

describe('protection', () => {
  it.each<[string, string, () => LoneNode]>([
    ['CANNOT FAIL OVER', 'protection-peer-never-seen', () => new LoneNode().boot().pass(1000)],
    ['CANNOT FAIL OVER', 'protection-joining', () => new LoneNode().boot().heard()],
    ['CANNOT FAIL OVER', 'protection-leaving', () => LoneNode.settled().peerReports({}, { stage: 'leaving' })],
    ['CANNOT FAIL OVER', 'protection-paused', () => LoneNode.settled().peerReports({}, { stage: 'paused' })],
    [
      'CANNOT FAIL OVER',
      'protection-stop-failed',
      () => LoneNode.settled().peerReports({ web: 'stopFailed' }, { stage: 'leaving' }),
    ],
    [
      'CANNOT FAIL OVER',
      'protection-stuck-at-peer',
      () => LoneNode.settled().peerReports({ web: 'stopFailed' }).silent(),
    ],
    ['CANNOT FAIL OVER', 'protection-peer-left', () => LoneNode.settled().message(shutdone)],
    ['CANNOT FAIL OVER', 'protection-peer-silent', () => silentWithNothingTaken()],
    ['UNPROTECTED', 'protection-took-over-on-silence', () => LoneNode.settled().silent()],
    [
      'CANNOT FAIL OVER',
      'protection-peer-deaf',
      () => LoneNode.settled().peerReports({}, { fields: { pbsees: 'dead' } }),
    ],
    ['CANNOT FAIL OVER', 'protection-stop-failed', () => LoneNode.settled().peerReports({ web: 'stopFailed' })],
    [
      'CANNOT FAIL OVER',
      'protection-stop-failed',
      () =>
        behaving(stopFails, (node) =>
          node.command({ verb: 'standby', scope: 'all' }).asks('other', 'vip').pass(500).peerReports(),
        ),
    ],
    ['CANNOT FAIL OVER', 'protection-start-failed', () => LoneNode.settled().peerReports({ web: 'startFailed*' })],
    ['CANNOT FAIL OVER', 'protection-start-failed', () => behaving(startFails, (node) => node.peerReports())],
    ['UNPROTECTED', 'protection-none', () => LoneNode.settled()],
  ])('%s %s', (state, code, make) => {
    const view = protectionOf(make().state);
    expect(view).toMatchObject({ state, code, fields: { peer: 'node2' } });
    expect(templateOf(code)).toBeDefined();
  });

  it('names the groups that were taken over without fencing', () => {
    expect(protectionOf(LoneNode.settled().silent().state).fields['groups']).toBe('web');
  });
});

/** Returns a node that took nothing over, because the silent peer's only group cannot start here. */
function silentWithNothingTaken(): LoneNode {
  const node = LoneNode.settled();
  node.answer = answering({ 'start web#0': 'failed' });
  return node.silent();
}
