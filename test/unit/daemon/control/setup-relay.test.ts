import { expect, it, onTestFinished, vi } from 'vitest';
import { success } from '../../../../src/core/base/result.ts';
import type { Authentication, AuthenticationKey } from '../../../../src/core/config/configuration.ts';
import { wrapStoreMessage } from '../../../../src/core/transport/auth/store-messages.ts';
import { messageOf } from '../../../../src/core/transport/codec/message.ts';
import { SetupRelay } from '../../../../src/daemon/control/setup-relay.ts';
import { nodeHashes } from '../../../../src/io/system/hashes.ts';
import type { SetupRequest } from '../../../../src/protocol/postgresql-setup.ts';
import { linkedPair, type TestLink } from '../../../support/peer-channel.ts';

const request: SetupRequest = { step: 'survey', onPeer: true, packed: 'Confidential' };
const keyed = (method: AuthenticationKey['method'], secret: string) => (): Authentication => ({
  sendIndex: 1,
  keys: [{ index: 1, method, secret }],
  weaknesses: [],
});

function connected(change: (link: TestLink) => unknown = () => {}) {
  const performed: object[] = [];
  const [here, there] = linkedPair('history,pgsetup,stepserial');
  change(here);
  const start = ({ channel }: TestLink): SetupRelay =>
    new SetupRelay({
      channel,
      ownGeneration: () => here.peer.generation,
      perform: async (asked) => success({ packed: String(performed.push(asked)) }),
    });
  start(there);
  return { relay: start(here), here, there, start, peer: here.peer, sent: here.sent, performed };
}
type Change = Parameters<typeof connected>[0];

it('has the peer perform a step, and encrypts it', async () => {
  const { relay, here, there, performed } = connected();
  expect(await relay.run(request)).toEqual(success({ packed: '1' }));
  const sent = [...here.sent, ...there.sent];
  expect([sent.length, performed]).toEqual([2, [request]]);
  for (const { fields } of sent) expect(fields.map(({ name }) => name)).toEqual(['t', 'pgsetup', 'data']);
  const wire = sent.flatMap(({ fields }) => fields.map(({ value }) => Buffer.from(value as Uint8Array).toString()));
  expect(wire.join()).not.toContain(request.packed);
});

it.each<[string, Change]>([
  ['postgresql-node-too-old', (link) => (link.capabilities = 'history')],
  ['postgresql-node-unavailable', (link) => (link.peer.presence = 'silent')],
  ['postgresql-weak-key', (link) => (link.key.method = 'sha1')],
])('sends nothing, and answers %s', async (code, differences) => {
  const { relay, sent } = connected(differences);
  expect([await relay.run(request), sent]).toMatchObject([{ problem: { code } }, []]);
});

it.each<[string, Change, object]>([
  ['another key', (link) => (link.key.secret = 'other'), {}],
  ['an unknown step', undefined, { step: 'constructor' }],
])('ignores a request with %s, whose sender gives up when the peer restarts', async (_, differences, change) => {
  const { relay, peer, performed } = connected(differences);
  const answer = relay.run({ ...request, ...change });
  peer.generation += 1;
  expect([await answer, performed]).toMatchObject([{ problem: { code: 'postgresql-node-unavailable' } }, []]);
});

it('performs a recorded step neither again, nor on its sender, nor after a restart', async () => {
  const { relay, here, there, start, peer, sent, performed } = connected();
  await relay.run(request);
  there.receive(sent[0]!);
  here.receive(sent[0]!);
  peer.generation += 1;
  start(there);
  there.receive(sent[0]!);
  expect(performed).toHaveLength(1);
});

it('refuses a recorded step after many others, and accepts steps that arrive out of order', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { relay, here, sent: held, there, performed } = connected((link) => (link.deliver = () => {}));
  for (let count = 0; count < 300; count += 1) {
    void relay.run(request);
    if (count !== 150) continue;
    // A short loss of contact ends the waiting calls, whose number is limited.
    here.peer.presence = 'silent';
    await vi.advanceTimersByTimeAsync(500);
    here.peer.presence = 'up';
  }
  for (const message of [held[1]!, held[0]!, ...held, ...held]) there.receive(message);
  expect(performed).toHaveLength(300);
});

it('performs a step in the form of release 1.2.0 once, and only for a peer of that release', () => {
  const { there, performed } = connected();
  const body = Buffer.from(JSON.stringify({ id: 'one', request }));
  const wrapped = wrapStoreMessage(body, keyed('sha256', 'shared')(), nodeHashes, {
    salt: Buffer.alloc(16),
    counter: 0,
  });
  const message = { fields: [...messageOf('pbhistory', { pgsetup: '1' }).fields, wrapped!.fields[1]!] };
  there.receive(message);
  expect(performed).toEqual([]);
  there.capabilities = 'history,pgsetup';
  there.receive(message);
  there.receive(message);
  expect(performed).toEqual([request]);
});
