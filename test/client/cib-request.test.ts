/** What a tool hears of a commit that is on one node only. */
import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { plannerCibSource } from '../../src/client/cib-request.ts';
import { success } from '../../src/core/base/result.ts';

async function heldUp(why: string): Promise<boolean | undefined> {
  const notice = { code: 'configuration-committed-here', fields: { why } };
  const source = plannerCibSource('the cluster', true, async () => {
    const input = new PassThrough();
    const output = new PassThrough();
    output.once('data', () => input.write(`${JSON.stringify({ ok: true, value: { version: '0.2.0', notice } })}\n`));
    return success({ input, output, close: () => input.destroy() });
  });
  const committed = await source.commit('<cib/>', '', 'test');
  return committed.ok ? committed.value.isHeldUp : undefined;
}

it('tells a node that is alone, and goes by what it has, from one whose other node is up without it', async () => {
  expect([await heldUp('alone'), await heldUp('gone')]).toEqual([undefined, undefined]);
  expect([await heldUp('slow'), await heldUp('silent')]).toEqual([true, true]);
});

it('lets a tool wait for a change that the peer could not write, because the peer runs by it all the same', async () => {
  expect(await heldUp('refused')).toBeUndefined();
});
