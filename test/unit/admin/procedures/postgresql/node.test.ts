import { randomBytes } from 'node:crypto';
import { expect, it } from 'vitest';
import { performStep } from '../../../../../src/admin/procedures/postgresql/node/perform.ts';
import {
  admitsRemoteClients,
  listeningEverywhere,
  withAccessRules,
} from '../../../../../src/admin/procedures/postgresql/node/settings-text.ts';
import { pack, unpack } from '../../../../../src/admin/procedures/runner/packing.ts';

it.each([
  ['local all all peer\nhost all all 127.0.0.1/32 md5\nhost all all ::1/128 md5', false],
  ['# host all all 10.0.0.0/8 md5\nhost replication all 10.0.0.0/8 md5', false],
  ['hostssl shop app 10.0.0.0 255.0.0.0 cert', true],
  ['include_dir rules', true],
])('tells whether %j admits remote clients', (hba, expected) => expect(admitsRemoteClients(hba)).toBe(expected));

it("puts replication before the administrator's rules and clients after them, once", () => {
  const access = { nodeAddresses: ['192.0.2.2'], clientNetworks: ['192.0.2.0/24'], setsListenAddresses: false };
  const edited = withAccessRules('host all all all reject', access, 17);
  expect(edited).toMatch(
    /^host replication \w+ 192.0.2.2\/32 .*\nhost all all all reject\nhostssl all "postgres" 192.0.2.0\/24 reject.*\nhostssl all all 192.0.2.0\/24 scram/s,
  );
  expect(withAccessRules(edited, access, 17)).toBe(edited);
});

it('admits the MD5 passwords that version 13 stores, but not for replication', () => {
  const access = { nodeAddresses: ['192.0.2.2'], clientNetworks: ['192.0.2.0/24'], setsListenAddresses: false };
  expect(withAccessRules('', access, 13).match(/md5|scram/g)).toEqual(['scram', 'scram', 'md5']);
});

it('sets listen_addresses after every include, once', () => {
  const edited = listeningEverywhere("listen_addresses = 'a'\ninclude_dir = 'conf.d'");
  expect(edited).toMatch(/^#listen_addresses = 'a'\ninclude_dir = 'conf.d'\nlisten_addresses = '\*'/);
  expect(listeningEverywhere(edited)).toBe(edited);
});

it('refuses settings that do not fit into a message', () => {
  expect(pack({ text: randomBytes(50_000).toString('hex') })).toMatchObject({
    problem: { code: 'postgresql-settings-too-large' },
  });
});

it('refuses under an agent host without the agent, and for an unreadable request', async () => {
  const context = { node: 'node2', runDir: '', stateDir: '', hasAgent: false };
  const empty = pack({});
  const survey = async (packed: string): Promise<unknown> => unpack(await performStep(context, 'survey', packed));
  expect(await survey(empty.ok ? empty.value : '')).toMatchObject({ problem: { code: 'postgresql-node-too-old' } });
  expect(await survey('AAAA')).toMatchObject({ problem: { code: 'postgresql-step-failed' } });
});
