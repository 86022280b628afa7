/** `crm cluster init` and `join`. The local node is alpha. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { firewallHere } from '../../../../../src/admin/firewall.ts';
import { replaceFile } from '../../../../../src/admin/replace-file.ts';
import { failure, success } from '../../../../../src/core/base/result.ts';
import { TestCluster } from '../../../admin/front-ends.ts';

vi.mock('../../../../../src/admin/firewall.ts');
vi.mock('../../../../../src/admin/replace-file.ts', { spy: true });

let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster();
});
afterEach(() => cluster.close());

const haCf = (): string => readFileSync(join(cluster.shell.folder, 'home', 'ha.d', 'ha.cf'), 'utf8');

it('init stores the cluster name, and recognizes the local node in any case', async () => {
  expect((await cluster.run('crm cluster init --name=web -N ALPHA -N root@Beta')).code).toBe(0);
  expect(haCf()).toMatch(/^node alpha beta$/m);
  expect(cluster.changesSince()).toEqual(['+ cluster cluster_property_set cluster-name=web']);
});

it('join finds the local node in an ha.cf that spells it in capitals', async () => {
  cluster.shell.programOutput = async () => ({ code: 0, output: 'node BETA ALPHA\r\n' });
  expect((await cluster.run('crm cluster join -c beta')).code).toBe(0);
  expect(haCf()).toContain('node BETA ALPHA');
});

it('join limits the time to connect, and gives ssh none of its own input', async () => {
  const ssh = vi.fn(async () => ({ code: 255, output: '' }));
  cluster.shell.programOutput = ssh;
  expect((await cluster.run('crm cluster join -c beta')).code).not.toBe(0);
  expect(ssh).toHaveBeenCalledWith('ssh', ['-o', 'ConnectTimeout=10', '--', 'beta', 'cat /etc/ha.d/ha.cf'], '');
});

it('init keeps its broadcasts and its deadtime, and names the option for a cloud network', async () => {
  expect((await cluster.run('crm cluster init -N beta')).out).toContain('--unicast');
  expect(haCf()).toMatch(/^bcast eth0$[\s\S]*^deadtime 10$/m);
});

it('init --unicast writes the links that pairbeat init finds', async () => {
  const calls: string[] = [];
  cluster.shell.programOutput = async (_program, argv) => {
    calls.push(argv.join(' '));
    return { code: 0, output: JSON.stringify({ lines: ['ucast ens3 192.0.2.1', 'ucast eth1 192.0.2.2'] }) };
  };
  expect((await cluster.run('crm cluster init -N admin@beta -u -i eth1')).out).toContain('communicate over eth1.');
  expect(calls).toEqual(['init --print-links --json --interface eth1 -- admin@beta']);
  expect(haCf().match(/^.cast .*/gm)).toEqual(['ucast ens3 192.0.2.1', 'ucast eth1 192.0.2.2']);
});

it('init --unicast writes nothing without an address of the peer', async () => {
  const problem = { code: 'init-peer-address-unknown', fields: { host: 'beta' } };
  cluster.shell.programOutput = async () => ({ code: 68, output: JSON.stringify({ problem }) });
  expect((await cluster.run('crm cluster init -N beta --unicast')).code).toBe(68);
  expect(haCf).toThrow('ENOENT');
});

it.each(['init', 'join'])('%s --help prints the help', async (verb) => {
  expect(await cluster.run(`crm cluster ${verb} --help`)).toMatchObject({
    code: 0,
    out: expect.stringContaining('[--force]'),
  });
});

function firstNodeHas(text: string): void {
  const lines = ['ucast ens3 192.0.2.1', 'ucast eth0 192.0.2.2'];
  cluster.shell.programOutput = async (program) => ({
    code: 0,
    output: program === 'ssh' ? text : JSON.stringify({ lines }),
  });
}

it.each([
  ['# Written by "crm cluster init".', 'eth0'],
  ['# Written by hand.', 'ens3'],
])('join corrects only a device name that init had to guess: %s', async (header, device) => {
  firstNodeHas(`${header}\nnode beta alpha\nucast ens3 192.0.2.2\nucast ens3 192.0.2.1\n`);
  const { out } = await cluster.run('crm cluster join -c beta');
  expect(haCf().match(/^ucast .*/gm)).toEqual([`ucast ${device} 192.0.2.2`, 'ucast ens3 192.0.2.1']);
  expect(out.includes('pairbeat push-config')).toBe(device === 'eth0');
});

it.each(['init -N beta', 'join -c beta'])('%s names a blocking firewall, and pairbeat init', async (line) => {
  firstNodeHas('node beta alpha\nudpport 695\nbcast eth0\n');
  vi.mocked(firewallHere).mockResolvedValueOnce({ firewall: 'ufw', zone: '', port: 694, command: 'ufw allow 694/udp' });
  const { code, out, error } = await cluster.run(`crm cluster ${line}`);
  expect([code, error, out]).toEqual([
    0,
    expect.stringMatching(/ufw\s+allow/),
    expect.stringContaining('pairbeat init'),
  ]);
  expect(firewallHere).toHaveBeenLastCalledWith([{ device: 'eth0', port: line.startsWith('join') ? 695 : 694 }]);
});

it.each(['init -N beta', 'join -c beta'])('%s leaves no ha.cf if the key cannot be written', async (line) => {
  firstNodeHas('node beta alpha\n');
  vi.mocked(replaceFile).mockImplementation((path, text) =>
    path.endsWith('authkeys')
      ? failure('file-not-writable', { path, error: 'ENOSPC' })
      : success(writeFileSync(path, text)),
  );
  onTestFinished(() => void vi.mocked(replaceFile).mockReset());
  expect((await cluster.run(`crm cluster ${line}`)).code).not.toBe(0);
  expect(haCf).toThrow('ENOENT');
});
