import { expect, it } from 'vitest';
import { success } from '../../../../src/core/base/result.ts';
import type { Authentication, AuthenticationKey } from '../../../../src/core/config/configuration.ts';
import { type Message, messageOf } from '../../../../src/core/transport/codec/message.ts';
import { type RelayParts, SetupRelay } from '../../../../src/daemon/control/setup-relay.ts';
import type { SetupRequest } from '../../../../src/protocol/postgresql-setup.ts';

const request: SetupRequest = { step: 'survey', onPeer: true, packed: 'Confidential' };
const keyed = (method: AuthenticationKey['method'], secret: string) => (): Authentication => ({
  sendIndex: 1,
  keys: [{ index: 1, method, secret }],
  weaknesses: [],
});

function connected(differences: Partial<RelayParts> = {}) {
  const [sent, performed]: [Message[], object[]] = [[], []];
  const peer = { generation: 1, capabilities: ['history', 'pgsetup'] };
  const parts = (receiver: () => SetupRelay): RelayParts => ({
    peerName: 'node2',
    peer: () => ({ ...peer }),
    authentication: keyed('sha256', 'shared'),
    send: (message) => sent.push(message) && receiver().receive(message),
    perform: async (asked) => success({ packed: String(performed.push(asked)) }),
  });
  const here: SetupRelay = new SetupRelay({ ...parts(() => there), ...differences });
  const there: SetupRelay = new SetupRelay(parts(() => here));
  return { here, peer, sent, performed };
}

it('has the peer perform a step, and encrypts it', async () => {
  const { here, sent, performed } = connected();
  expect(await here.run(request)).toEqual(success({ packed: '1' }));
  expect([sent.length, performed]).toEqual([2, [request]]);
  const wire = sent.flatMap(({ fields }) => fields.map(({ value }) => Buffer.from(value as Uint8Array).toString()));
  expect(wire.join()).not.toContain(request.packed);
  expect(here.receive(messageOf('pbhistory', { have: '1' }))).toBe(false);
});

it.each<[string, Partial<RelayParts>]>([
  ['postgresql-node-too-old', { peer: () => ({ generation: 1, capabilities: ['history'] }) }],
  ['postgresql-node-unavailable', { peer: () => undefined }],
  ['postgresql-weak-key', { authentication: keyed('sha1', 'shared') }],
])('sends nothing, and answers %s', async (code, differences) => {
  const { here, sent } = connected(differences);
  expect([await here.run(request), sent]).toMatchObject([{ problem: { code } }, []]);
});

it.each<[string, Partial<RelayParts>, object]>([
  ['another key', { authentication: keyed('sha256', 'other') }, {}],
  ['an unknown step', {}, { step: 'constructor' }],
])('ignores a request with %s, whose sender gives up when the peer restarts', async (_, differences, change) => {
  const { here, peer, performed } = connected(differences);
  const answer = here.run({ ...request, ...change });
  peer.generation += 1;
  expect([await answer, performed]).toMatchObject([{ problem: { code: 'postgresql-node-unavailable' } }, []]);
});
