/**
 * The calls by which pcs learns about agents and options, and the options of `crm_resource` that run an agent. The
 * agents are shell scripts that report what they were given.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { cibFile } from '../../../../../src/admin/cib-file.ts';
import { agentsOfThisMachine } from '../../../../../src/bin/installed-agents.ts';
import { runCrmCommand } from '../../../../../src/cli/common/pacemaker/command.ts';
import { crmCommands } from '../../../../../src/cli/pacemaker/all-crm-commands.ts';
import { runCrmSimulate } from '../../../../../src/cli/pacemaker/crm-simulate/crm-simulate.ts';
import { success } from '../../../../../src/core/base/result.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { startFakeDaemon } from '../../fake-daemon.ts';
import { healthy } from '../../fixtures.ts';
import { run } from '../../run-command.ts';

const scratch = temporaryDirectory();
afterEach(() => vi.unstubAllEnvs());

function script(name: string, body: string): string {
  const path = join(scratch, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, `#!/bin/sh\n${body}\n`, { mode: 0o755 });
  return path;
}

const reporter = `echo "state=$HA_RSCTMP"
echo "$1 $OCF_RESOURCE_INSTANCE fake=$OCF_RESKEY_fake clones=$OCF_RESKEY_CRM_meta_clone_max"
[ "$OCF_RESKEY_fake" != bad ] || { echo 'ocf-exit-reason:fake is <bad>' >&2; exit 6; }`;
for (const type of ['Dummy', 'Stateful']) script(`resource.d/pacemaker/${type}`, reporter);
const fenceAgent = script('fence_test', `input=$(cat); echo $input; case $input in *ip=*) ;; *) exit 1 ;; esac`);
const initScript = script('init', '[ "$1" != status ] || exit 3');
script(
  'bin/systemctl',
  `case $* in *gone*) echo LoadState=not-found ;; *) echo LoadState=loaded; echo "Description=A & $4" ;; esac`,
);

/** This machine is the node beta. The node alpha runs `solo` and the promoted instance of `db`. */
const sample = readFileSync(join(import.meta.dirname, 'pacemaker3/cib.xml'), 'utf8').replaceAll(
  '"beta"',
  `"${hostname().toLowerCase()}"`,
);
const file = join(scratch, 'cib.xml');
const environment = { CIB_file: file, PAIRBEAT_RUN_DIR: scratch };

function call(line: string, cib = sample, own: object = {}) {
  const [name = '', ...argv] = line.split(' ');
  writeFileSync(file, cib);
  const agents = async () => ({ ...agentsOfThisMachine(scratch), ...own });
  return run((terminal) => runCrmCommand(name, crmCommands[name]!, argv, terminal), { environment, agents });
}

describe('the metadata of a systemd unit', () => {
  it.each([
    ['systemd:nginx', 'nginx.service'],
    ['systemd:data.mount', 'data.mount'],
    ['service:postgresql@17-main', 'postgresql@17-main.service'],
  ])('describes %s as an agent', async (agent, unit) => {
    vi.stubEnv('PATH', join(scratch, 'bin'));
    const { code, out } = await call(`crm_resource --show-metadata ${agent}`);
    expect(code).toBe(0);
    expect(out).toContain(`A &amp; ${unit}`);
    expect(out).toContain('<action name="monitor" timeout="100s" interval="60s"/>');
  });

  it('is refused for a unit that systemd does not know', async () => {
    vi.stubEnv('PATH', join(scratch, 'bin'));
    expect((await call('crm_resource --show-metadata systemd:gone')).code).toBe(105);
  });
});

describe('validation', () => {
  const validate = 'crm_resource --validate --output-as xml --class ocf --provider pacemaker --agent Dummy --option';
  it('passes parameters to an agent that no resource uses', async () => {
    expect(await call(`${validate} fake=a=b --option other=1`)).toMatchObject({
      code: 0,
      error: '',
      out: expect.stringContaining('validate-all test fake=a=b'),
    });
  });

  it("reports the agent's objection in XML", async () => {
    const { code, out } = await call(`${validate} fake=bad`);
    expect(code).toBe(6);
    expect(out).toContain('<output source="stderr">ocf-exit-reason:fake is &lt;bad&gt;');
  });

  const fencing = { fenceAgent: () => fenceAgent, metadata: () => '<parameter name="plug">' };
  it('gives a fence agent no other action, and no real target', async () => {
    const line = 'stonith_admin --validate --output-as xml -a fence_test -o action=off -o ip=a -o pcmk_host_list=alpha';
    const { code, out } = await call(line, sample, fencing);
    expect(code).toBe(0);
    expect(out).toContain('<output source="stdout">ip=a plug=validation.invalid action=validate-all<');
    expect((await call(`${line}\naction=off`, sample, fencing)).code).toBe(64);
  });

  it('fails if the fence agent objects or is missing', async () => {
    expect((await call('stonith_admin --validate -a fence_test', sample, fencing)).code).toBe(1);
    expect((await call('stonith_admin --validate -a fence_missing')).code).toBe(105);
  });
});

describe('a direct call of an agent', () => {
  it.each([
    ['--force-check -r derived', 'monitor derived fake=inherited clones=\n'],
    ['--force-check -r twice', 'fake=high'],
    ['-r solo --validate fake=own', 'fake=own'],
    ['--force-start -r db-clone', 'start db fake= clones=2'],
    ['--force-start -r left', 'start left'],
  ])('%s resolves the parameters', async (words, text) => {
    expect(await call(`crm_resource ${words}`)).toMatchObject({ code: 0, out: expect.stringContaining(text) });
  });

  const single = sample.replace('name="promotable" value="true"', 'name="clone-max" value="1"');
  it.each([
    ['--force-start -r solo', sample],
    ['--force-promote -r db', sample],
    ['--force-promote -r db-clone', sample],
    ['--force-promote -r db:1', sample],
    ['--force-start -r db', single],
  ])('%s is refused while the peer has that role', async (words, cib) => {
    expect(await call(`crm_resource ${words}`, cib)).toMatchObject({ code: 107, out: '' });
  });

  it("uses the cluster's directory for state files, so that it finds what the cluster has started", async () => {
    mkdirSync(join(scratch, 'agents'));
    expect((await call('crm_resource --force-check -r solo')).out).toContain(`state=${scratch}/agents\n`);
  });

  it('converts the status of an init script to an OCF code', async () => {
    const cib = sample.replace('id="free" class="ocf" provider="pacemaker"', 'id="free" class="lsb"');
    const own = { service: () => ({ file: initScript, isUnit: false }), metadata: () => '' };
    expect((await call('crm_resource --force-check -r free', cib, own)).code).toBe(7);
  });
});

it('lists each cluster property under all its names, and each choice in all its spellings', async () => {
  const { out } = await call('crm_attribute --list-options cluster --output-as xml');
  for (const text of [
    'name="stonith-enabled" advanced="0"',
    'name="fencing-enabled" advanced="1"',
    '<option value="fence"/>',
  ])
    expect(out).toContain(text);
  expect((await call('pacemaker-fenced metadata')).out).toContain('<parameter name="pcmk_host_list">');
});

it('warns when a running resource is deleted', async () => {
  expect((await call('crm_resource -D -t primitive -r web')).error).toContain('deleted while running on alpha');
  expect((await call('crm_resource -D -t primitive -r free')).error).toBe('');
});

it('cleans up only if the named operation has failed', async () => {
  const failed = sample.replace(/(operation_key="web_start_0".*rc-code=)"0"/, '$1"1"');
  await call('crm_resource -C -r web -n monitor -I 10s', failed);
  expect(readFileSync(file, 'utf8')).toContain('rc-code="1"');
  await call('crm_resource -C -r web -n start', failed);
  expect(readFileSync(file, 'utf8')).not.toContain('rc-code="1"');
});

describe('crm_mon', () => {
  it('reports the fencing timeout and maintenance of the CIB', async () => {
    const cib = sample.replace('name="rack" value="3"', 'name="maintenance" value="true"');
    const { out } = await call('crm_mon --output-as xml', cib);
    expect(out).toContain('stonith-timeout-ms="120000"');
    expect(out).toMatch(/<resource id="solo" .* maintenance="true"/);
    expect(out).not.toMatch(/<resource id="derived" .* maintenance="true"/);
  });

  it.each([
    ['--resource some', ['solo', 'tagged']],
    ['--resource left', ['left', 'left']],
    ['--resource db:0', ['db']],
    ['--resource derived --node alpha', []],
  ])('%s selects its resources', async (words, ids) => {
    const { out } = await call(`crm_mon -r --output-as xml ${words}`);
    expect([...out.matchAll(/<resource id="(\w+)"/g)].map(([, id]) => id)).toEqual(ids);
  });

  it("shows the history of a group's members", async () => {
    expect((await call('crm_mon --output-as xml --resource site')).out).toContain('<resource_history id="web"');
  });
});

it('crm_simulate -L works on CIB_file, also in place', async () => {
  writeFileSync(file, sample);
  expect((await run((terminal) => runCrmSimulate(['-L', '-X'], terminal, '0'), { environment })).code).toBe(0);
  expect(readFileSync(file, 'utf8')).toContain('free_start_0');
});

it('shows the fencing history until it is cleaned up, and later attempts again', async () => {
  const history = [{ ageMs: 600_000, device: 'pdu', action: 'reset', outcome: 'confirmed' }];
  const status = { ...healthy, fencing: { ...healthy.fencing, history } };
  const daemon = await startFakeDaemon({ status: async () => success(status) });
  writeFileSync(file, sample);
  const cluster = { ...cibFile(file), isLive: true };
  const output = async (name: string, ...argv: string[]) => {
    const options = { environment: { PAIRBEAT_RUN_DIR: daemon.runDir } };
    return (await run((terminal) => runCrmCommand(name, crmCommands[name]!, argv, { ...terminal, cluster }), options))
      .out;
  };
  try {
    expect(await output('crm_mon', '-1', '--fence-history=3')).toMatch(
      /Fencing History:\n.*reboot of node2 successful/,
    );
    await output('stonith_admin', '--history', '*', '--cleanup');
    expect(await output('crm_mon', '-1', '--fence-history=3')).not.toContain('Fencing History');
    history.unshift({ ageMs: 0, device: 'pdu', action: 'off', outcome: 'failed' });
    expect(await output('stonith_admin', '--history', '*')).toMatch(/^node1 was unable to turn off node node2 .*\n$/);
  } finally {
    await daemon.end();
  }
});
