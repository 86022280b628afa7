/** Tests that the fallback for announcements reports the ones that it could not send. */
import { expect, it } from 'vitest';
import { failure, success } from '../../../../src/core/base/result.ts';
import { createArping } from '../../../../src/io/netlink/arping.ts';

const link = { index: 2, name: 'eth0', hardware: new Uint8Array(6), up: true, loopback: false, ethernet: true };

it.each([
  ['Command failed with ENOENT: arping', false],
  ['arping: socket: Operation not permitted', false],
  ['Command failed with exit code 1: arping', true],
])('takes "%s" for sent: %s', async (reason, ok) => {
  const announce = createArping(async () => failure('command-failed', { reason }));
  expect(await announce(link, 'ipv4', new Uint8Array(4))).toMatchObject({ ok });
});

it('fails for IPv6', async () => {
  expect(await createArping(async () => success(''))(link, 'ipv6', new Uint8Array(16))).toMatchObject({ ok: false });
});
