/** The answer to a command waits for the disks. The nodes have the real writers, and disks that the test completes. */

import { setTimeout as pause } from 'node:timers/promises';
import { afterEach, expect, it, vi } from 'vitest';
import { failure, type Result, success } from '../../../../src/core/base/result.ts';
import { messageOf, textOf } from '../../../../src/core/transport/codec/message.ts';
import type { RequestHandler } from '../../../../src/daemon/control/control-server.ts';
import { DurableAnswers } from '../../../../src/daemon/control/durable-answers.ts';
import { CoalescingWriter } from '../../../../src/daemon/state/coalescing-writer.ts';
import { PendingWrites } from '../../../../src/daemon/state/pending-writes.ts';
import type { Verb } from '../../../../src/protocol/verbs.ts';
import { TestLink } from '../../../support/peer-channel.ts';

const done = success({ state: 'done' as const });

class TestNode {
  readonly answers: DurableAnswers;
  readonly link: TestLink;
  awaitsMessages: boolean = false;
  readonly #unfinished: ((result: Result<void>) => void)[] = [];
  readonly #writer: CoalescingWriter;

  constructor(self: string, peer: string) {
    const writes = new PendingWrites();
    this.#writer = new CoalescingWriter((name, _bytes, end) => {
      void writes.note(name, new Promise((resolve) => this.#unfinished.push(resolve))).then(end);
    });
    this.link = new TestLink(self, peer, 'sync');
    this.answers = new DurableAnswers({
      channel: this.link.channel,
      writes,
      awaitsMessages: () => this.awaitsMessages,
    });
  }

  write(name: string): void {
    this.#writer.write(name, new Uint8Array(), () => {});
  }

  finish(result: Result<void> = success(undefined)): void {
    this.#unfinished.shift()!(result);
  }

  async command(verb: Verb, args: object = {}): Promise<unknown> {
    return this.answers.wrap(async () => done)(...([verb, args, {}] as Parameters<RequestHandler>));
  }
}

function pair(): [TestNode, TestNode] {
  // The timeouts expire only when a test advances them.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const [a, b] = [new TestNode('a', 'b'), new TestNode('b', 'a')];
  [a.link.other, b.link.other] = [b.link, a.link];
  return [a, b];
}
afterEach(() => void vi.useRealTimers());

const expectWaiting = async (answer: Promise<unknown>): Promise<void> =>
  expect(await Promise.race([answer, pause(40, 'waiting')])).toBe('waiting');

it.each([
  ['setStandby', 'standby.json'],
  ['setNode', 'hostcache'],
  ['deleteNode', 'hostcache'],
  ['acknowledgeSplit', 'split.json'],
  ['acknowledgeSplit', 'lost-commits.json'],
  ['cleanup', 'stuck-at-peer.json'],
  ['confirmOff', 'lease.json'],
] as const)('%s waits for %s, also behind an older write', async (verb, file) => {
  const [a] = pair();
  for (const name of [file, file, 'unrelated']) a.write(name);
  const answer = a.command(verb);
  for (const _write of ['older', 'unrelated', 'own']) {
    await expectWaiting(answer);
    a.finish();
  }
  expect(await answer).toEqual(done);
});

it("waits for the peer's disk, also if the question overtakes a lost command", async () => {
  const [a, b] = pair();
  b.awaitsMessages = true;
  const answer = a.command('setStandby', { onPeer: true });
  await expectWaiting(answer);
  b.write('standby.json');
  b.awaitsMessages = false;
  await expectWaiting(answer);
  b.finish();
  expect(await answer).toEqual(done);
});

it('names the node whose disk is full', async () => {
  const [a, b] = pair();
  b.write('hostcache');
  b.finish(failure('disk-full'));
  expect(await a.command('setNode')).toEqual(failure('change-not-stored', { node: 'b', reason: 'disk-full' }));
  const sync = textOf(a.link.sent[0]!, 'sync')!;
  expect([...a.link.sent, ...b.link.sent]).toEqual([
    messageOf('pbhistory', { sync, verb: 'setNode' }),
    messageOf('pbhistory', { sync, outcome: 'disk-full' }),
  ]);
});

it('ends the wait for a hung disk before the client gives up, and still permits a repair', async () => {
  const [a] = pair();
  for (const name of ['standby.json', 'lease.json']) a.write(name);
  const answers = Promise.all([a.command('setStandby'), a.command('confirmOff')]);
  await vi.advanceTimersByTimeAsync(4500);
  expect(await answers).toEqual([failure('change-not-stored', { node: 'a', reason: 'timeout' }), done]);
});

it('does not wait for a peer of an earlier release', async () => {
  const [a] = pair();
  a.link.capabilities = 'history';
  expect(await a.command('setStandby', { onPeer: true })).toEqual(done);
});
