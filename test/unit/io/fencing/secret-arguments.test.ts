/** The agents here build their command lines as the stock ones do. The client records what it receives. */
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { callWithWrappers } from '../../../../src/io/fencing/secret-arguments.ts';
import { productFile } from '../../../../src/io/system/product-files.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { agentHead, openFenceBench } from './bench.ts';

vi.mock('../../../../src/io/system/product-files.ts', { spy: true });

const client = `#!/bin/sh
cd "\${0%/*}"
echo "$@" >arguments
printf '%s\\n' "$IPMI_PASSWORD" >password
printf %s "$IPMI_KGKEY" | od -An -tx1 >key
[ -z "$SNMPCONFPATH" ] || { cat "\${SNMPCONFPATH##*:}/snmp.conf"; stat -c %a "\${SNMPCONFPATH##*:}"; } >settings
`;

async function probe(tool: string, values: Record<string, string>, words: string) {
  const bench = openFenceBench();
  onTestFinished(() => bench.close());
  const path = join(bench.directory, 'client');
  writeFileSync(path, client, { mode: 0o755 });
  const script = `${agentHead('off status monitor', `${tool}_path`)}v() { sed -n "s/^$1=//p" $D/input; }
$(v ${tool}_path) ${words}`;
  const parameters = { form: 'named', values: { ...values, [`${tool}_path`]: path } } as const;
  bench.use({ ...bench.device('fence_any', 'a=b', script), parameters });
  expect(await bench.probe()).toMatchObject({ ok: true });
  return bench;
}

it.each([
  ['password', { password: "it's $secret" }],
  ['passwd', { passwd: `"it's $secret"` }],
  ['password', { password: 'overridden', password_script: `printf %s "it's "'$secret'`, use_sudo: '1' }],
])('gives ipmitool its %s in the environment: %o', async (name, values) => {
  const bench = await probe('ipmitool', values, `-U admin -P "$(v ${name})" chassis power status`);
  expect(bench.lines('arguments')).toEqual(['-U admin -E chassis power status']);
  expect(bench.lines('password')).toEqual(["it's $secret"]);
  expect(bench.lines('input').join()).not.toMatch(/secret'|sudo|overridden/);
  expect(bench.logged).toEqual([]);
});

const exposed = [{ level: 'warning', message: { code: 'fence-secret-in-arguments' } }];

it.each(['echo secret | cat', 'type secret'])(
  'leaves the script "%s" to the agent, and logs that once',
  async (script) => {
    const bench = await probe('ipmitool', { password_script: script }, '-P "$(v password_script)"');
    expect(bench.lines('arguments')).toEqual([`-P ${script}`]);
    await bench.probe();
    expect(bench.logged).toMatchObject(exposed);
  },
);

it.each([
  [{ password: 'secret' }, exposed],
  [{}, []],
])('runs the agent with %o while the wrappers are missing', async (values, logged) => {
  vi.mocked(productFile).mockReturnValue('/nonexistent');
  onTestFinished(() => void vi.mocked(productFile).mockReset());
  expect((await probe('ipmitool', values, '-P "$(v password)"')).logged).toMatchObject(logged);
});

const snmpCall = { file: 'fence_pdu', args: [], input: 'community=secret\n', clients: { snmpget: undefined } };

it('runs the agent and logs the exposed secret if snmp.conf cannot be written', async () => {
  const [call, log] = [vi.fn().mockResolvedValue({}), vi.fn()];
  await callWithWrappers(snmpCall, { toolsDir: join(temporaryDirectory(), 'missing'), log }, call);
  expect(call.mock.calls).toMatchObject([[{ input: snmpCall.input }]]);
  expect(log.mock.calls).toMatchObject([['warning', exposed[0]!.message]]);
});

it('does not repeat a call that has thrown', async () => {
  const call = vi.fn().mockRejectedValue(new Error('fault'));
  await expect(callWithWrappers(snmpCall, { toolsDir: temporaryDirectory() }, call)).rejects.toThrow('fault');
  expect(call.mock.calls).toMatchObject([[{ input: expect.not.stringContaining('secret') }]]);
});

it("gives ipmitool the BMC's key in the environment", async () => {
  const bench = await probe('ipmitool', { hexadecimal_kg: '0xff0a275c31' }, '-y "$(v hexadecimal_kg)"');
  expect([bench.lines('arguments'), bench.lines('key')]).toEqual([['-K'], ['ff 0a 27 5c 31']]);
});

it('leaves the arguments of a device without a password as they are', async () => {
  const bench = await probe('ipmitool', {}, '-P none -f file');
  expect(bench.lines('arguments')).toEqual(['-P none -f file']);
});

it('gives the SNMP programs their secrets in a private snmp.conf, and removes it', async () => {
  const values = { community: 'private1', password: 'a "b\\', 'snmp-priv-passwd': 'secret3' };
  const words = '-v 3 -c "$(v community)" -A "$(v password)" -X "$(v snmp.priv.passwd)" pdu';
  const bench = await probe('snmpget', values, words);
  expect(bench.lines('arguments')).toEqual(['-v 3 pdu']);
  expect(bench.lines('settings')).toEqual([
    'defCommunity "private1"',
    'defAuthPassphrase "a \\"b\\\\"',
    'defPrivPassphrase "secret3"',
    '700',
  ]);
  expect(readdirSync(bench.directory).filter((name) => name.startsWith('fence-'))).toEqual([]);
});

it.each([
  ['external/ipmi', 'passwd=secret', '$passwd_method', 'env'],
  ['external/ipmi', 'passwd=/root/file passwd_method=file', '$passwd_method', 'file'],
  ['external/rackpdu', 'community=secret', '$community $(command -v snmpset)', /^pairbeat-\S+ .*fence-tools/],
])('keeps the secret of %s with %s out of arguments', async (type, parameters, seen, expected) => {
  const bench = openFenceBench();
  onTestFinished(() => bench.close());
  bench.device(type, parameters, `echo ${seen} >$D/seen; echo node2`);
  await bench.probe();
  expect(bench.lines('seen')[0]).toMatch(expected);
});
