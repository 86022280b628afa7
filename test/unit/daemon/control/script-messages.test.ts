import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { failure, type Problem, success } from '../../../../src/core/base/result.ts';
import { reservationOf } from '../../../../src/core/node/attributes/reserved-attributes.ts';
import type { PermanentChange } from '../../../../src/core/node/clients/script-messages.ts';
import type { NodeCommand } from '../../../../src/core/node/events.ts';
import { createScriptMessages } from '../../../../src/daemon/control/script-messages.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function messages(problem?: Problem) {
  const commands: NodeCommand[] = [];
  const logged: Problem[] = [];
  const kept: PermanentChange[] = [];
  const receipts: string[] = [];
  let nowMs = 1000;
  const administration = {
    setNode: vi.fn(() => Promise.resolve(success(undefined))),
    addNodes: vi.fn(() => failure('third-node', { node: 'node3', self: 'node1', peer: 'node2' })),
    deleteNodes: vi.fn(() => success(undefined)),
  };
  const made = createScriptMessages({
    file: '/fifo',
    driver: {
      command: (command) => {
        commands.push(command);
        return { accepted: Promise.resolve(problem), finished: Promise.resolve(problem) };
      },
    },
    administration,
    attributeRefusal: ({ name }) => reservationOf(name, []),
    keepPermanent: (request) => kept.push(request) > 0,
    received: (receipt) => void receipts.push(receipt),
    log: { write: (_level, message) => void logged.push(message) },
    nowMs: () => nowMs,
  });
  const say = async (text: string): Promise<void> => {
    made.data(Buffer.from(text));
    await vi.advanceTimersByTimeAsync(0);
  };
  const pass = (durationMs: number): void => {
    nowMs += durationMs;
  };
  return { say, pass, commands, logged, kept, receipts, administration };
}

describe('a message in the FIFO', () => {
  it.each([
    [undefined, ['7-1.5']],
    [{ code: 'attribute-name-invalid', fields: { name: 'a' } }, []],
  ])('with the problem %j has the receipts %j', async (problem, wanted) => {
    const { say, receipts } = messages(problem);
    await say('>>>\nt=pbattribute\nname=a\nvalue=1\nreceipt=7-1.5\n<<<\n');
    expect(receipts).toEqual(wanted);
  });

  it('in the format of hb_standby becomes a command', async () => {
    const { say, commands, logged } = messages();
    await say('>>>\nt=ask_resources\nrsc_hold=all\ninfo=me\n<<<\n');
    expect(commands).toEqual([{ verb: 'standby', scope: 'all' }]);
    expect(logged).toEqual([]);
  });

  it("that is refused is logged with the command's reason", async () => {
    const { say, logged } = messages(failure('peer-not-there', { peer: 'node2' }).problem);
    await say('>>>\nt=hb_takeover\nrsc_hold=all\n<<<\n');
    expect(logged).toMatchObject([{ code: 'fifo-command-refused', fields: { verb: 'takeover' } }]);
    expect(String(logged[0]?.fields['reason'])).toContain('node2 is dead');
  });

  it('about nodes goes to the node administration', async () => {
    const { say, administration, logged } = messages();
    await say('>>>\nt=setweight\nnode=node2\nweight=5\n<<<\n>>>\nt=delnode\nnodelist=node2 \n<<<\n');
    expect(administration.setNode).toHaveBeenCalledWith(
      expect.objectContaining({ node: 'node2', weight: '5' }),
      expect.anything(),
    );
    expect(administration.deleteNodes).toHaveBeenCalledWith(['node2'], expect.anything());
    await say('>>>\nt=addnode\nnodelist=node3\n<<<\n');
    expect(logged).toMatchObject([{ code: 'fifo-command-refused', fields: { verb: 'addNode' } }]);
  });

  it('with a permanent attribute goes to the CIB', async () => {
    const { say, kept, commands, logged } = messages();
    await say('>>>\nt=pbpermanent\nname=db-status\nnode=node1\nvalue=LATEST\n<<<\n');
    expect(kept).toEqual([{ node: 'node1', name: 'db-status', value: 'LATEST' }]);
    await say('>>>\nt=pbpermanent\nname=db-status\n<<<\n');
    expect(kept).toHaveLength(1);
    expect(logged).toMatchObject([{ code: 'script-message-refused', fields: { reason: 'attribute' } }]);
    expect(commands).toEqual([]);
  });

  it('that is malformed or forges a protocol message is dropped', async () => {
    const { say, commands, logged } = messages();
    await say('>>>\nt=status\nst=dead\n<<<\n>>>\nt=shutdone\n<<<\nnonsense\n');
    expect(commands).toEqual([]);
    expect(logged.map(({ code }) => code)).toEqual([
      'script-message-refused',
      'script-message-refused',
      'fifo-text-refused',
    ]);
  });

  it('that stays incomplete is abandoned after five seconds', async () => {
    const { say, logged, commands } = messages();
    await say('>>>\nt=hel');
    await vi.advanceTimersByTimeAsync(4999);
    expect(logged).toEqual([]);
    await vi.advanceTimersByTimeAsync(1);
    expect(logged).toMatchObject([{ code: 'fifo-text-refused', fields: { reason: 'silent' } }]);
    await say('>>>\nt=hello\n<<<\n');
    expect(commands).toHaveLength(1);
  });

  it('beyond fifty per second is dropped and counted', async () => {
    const { say, pass, commands, logged } = messages();
    await say('>>>\nt=hello\n<<<\n'.repeat(70));
    expect(commands).toHaveLength(50);
    pass(1000);
    await say('>>>\nt=hello\n<<<\n');
    expect(commands).toHaveLength(51);
    expect(logged).toMatchObject([{ code: 'fifo-flood', fields: { dropped: 20 } }]);
  });
});

it.each(['pbattribute', 'pbpermanent'])('refuses a reserved attribute in a %s message', async (type) => {
  const { say, commands, kept, logged, receipts } = messages();
  await say(`>>>\nt=${type}\nnode=node1\nname=#checks\nvalue=1\nreceipt=1\n<<<\n`);
  expect([commands, kept, receipts]).toEqual([[], [], []]);
  expect(logged).toMatchObject([{ code: 'attribute-reserved' }]);
});
