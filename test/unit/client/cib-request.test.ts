/** What a command learns about a commit that is stored on one node only. */
import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { plannerCibSource } from '../../../src/client/cib-request.ts';
import { failure, success } from '../../../src/core/base/result.ts';

/** Commits once. The planner answers each question about the peer with the next of `copies`, or else as an earlier release does. */
async function commit(why: string, copies: string[] = []) {
  const notice = { code: 'configuration-committed-here', fields: { why } };
  const answerTo = (line: string): object => {
    if (JSON.parse(line).ask === 'commit') return success({ version: '0.2.0', notice });
    return copies.length > 0 ? success({ peer: copies.shift() }) : failure('frame-malformed');
  };
  const source = plannerCibSource('the cluster', true, async () => {
    const input = new PassThrough();
    const output = new PassThrough();
    output.once('data', (line) => input.write(`${JSON.stringify(answerTo(`${line}`))}\n`));
    return success({ input, output, close: () => input.destroy() });
  });
  return source.commit('<cib/>', '', 'test');
}

async function heldUp(why: string): Promise<boolean | undefined> {
  const committed = await commit(why);
  return committed.ok ? committed.value.isHeldUp : undefined;
}

it('distinguishes a node that is alone from one whose peer is up but lacks the commit', async () => {
  expect([await heldUp('alone'), await heldUp('gone')]).toEqual([undefined, undefined]);
  expect([await heldUp('slow'), await heldUp('silent')]).toEqual([true, true]);
});

it('lets a command wait for a commit that the peer could not write, because the peer still uses it', async () => {
  expect(await heldUp('refused')).toBeUndefined();
});

it('waits for a peer that is slow to store the commit, and then gives no warning', async () => {
  expect(await commit('slow', ['lacking', 'lacking', 'stored'])).toEqual(success({ version: '0.2.0' }));
});

it('keeps the warning if the slow peer falls silent', async () => {
  const copies = ['lacking', 'unfenced', 'stored'];
  expect(await commit('slow', copies)).toMatchObject({ value: { notice: expect.stringContaining('this node only') } });
  expect(copies).toEqual(['stored']);
});
