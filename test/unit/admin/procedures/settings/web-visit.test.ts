import { once } from 'node:events';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { makeKeyPair } from '../../../../../src/admin/procedures/web/certificate.ts';
import { visit } from '../../../../../src/admin/procedures/web/visit.ts';

const complete = { own: { status: {} }, peer: { status: {} } };
const late = { own: { status: {} }, peer: { problem: { text: 'no answer within 2000 ms' } } };

/** Visits a server whose event stream has these views, and then stays open. */
async function visitWith(views: readonly object[], intervalMs = 1000): Promise<void> {
  const timed = views.map((view, at) => ({ ...view, nowMs: at * intervalMs }));
  const { chain, key } = makeKeyPair(['127.0.0.1'], Date.now());
  const server = createServer({ cert: chain, key }, (request, response) => {
    if (request.url !== '/api/events') response.end();
    else for (const view of timed) response.write(`data: ${JSON.stringify(view)}\n\n`);
  });
  onTestFinished(() => void server.close().closeAllConnections());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  await visit({ origin: `https://127.0.0.1:${(server.address() as AddressInfo).port}`, certificate: chain });
}

it('accepts a page whose busy peer has missed an answer', async () => {
  await expect(visitWith([late, late, complete])).resolves.toBeUndefined();
});

it('waits as long when changes in the cluster send further views', async () => {
  await expect(visitWith([...Array(30).fill(late), complete], 100)).resolves.toBeUndefined();
});

it("gives the page's reason if the peer keeps failing", async () => {
  await expect(visitWith([...Array(10).fill(late), complete])).rejects.toThrow('no answer within 2000 ms');
});
