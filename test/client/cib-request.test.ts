/** What a command learns about a commit that is stored on one node only. */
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

it('distinguishes a node that is alone from one whose peer is up but lacks the commit', async () => {
  expect([await heldUp('alone'), await heldUp('gone')]).toEqual([undefined, undefined]);
  expect([await heldUp('slow'), await heldUp('silent')]).toEqual([true, true]);
});

it('lets a command wait for a commit that the peer could not write, because the peer still uses it', async () => {
  expect(await heldUp('refused')).toBeUndefined();
});
