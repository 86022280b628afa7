/** On a running node, the planner's answer to a query must be exactly what the full program prints. */
import { type ChildProcess, spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { chmodSync, cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ask } from '../../../src/client/connection.ts';
import { otherUsers, publicNode } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { soon } from '../../support/soon.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { dist, installCommands, type Printed, perl, runLine } from './query-client.ts';

const agent = 'class="ocf" provider="heartbeat" type="Dummy"';
const cib = `<!-- before --><cib epoch="1" admin_epoch="0" num_updates="0"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="7" uname="node1"/><node id="5" uname="node2"/></nodes>
<resources><!-- a comment -->
  <primitive id="db" ${agent} description="Zürich &amp; &lt;Genève&gt;&#10;"><instance_attributes id="db-a">
    <nvpair id="db-p" name="password" value="top-secret"/></instance_attributes></primitive>
  <group id="site"><meta_attributes id="m"><nvpair id="m1" name="target-role" value="Stopped"/></meta_attributes>
    <primitive id="web" ${agent}/></group>
  <clone id="copies"><primitive id="copy" ${agent}/></clone>
  <primitive id="broken" class="ocf" provider="heartbeat" type="Missing"/>
</resources>
<constraints><rsc_location id="ban" rsc="db" node="node2" score="-INFINITY"/></constraints></configuration></cib>`;

needs(perl);

const folder = temporaryDirectory(0o755);
const runDir = join(folder, 'run');
let daemon: ChildProcess;

beforeAll(async () => {
  const socket = createSocket('udp4').bind(0, '127.0.0.1');
  await once(socket, 'listening');
  const { port } = socket.address();
  socket.close();
  // Another user may be unable to read the checkout, so the programs run from a copy.
  for (const part of ['bin', 'commands', 'native', '../package.json'])
    cpSync(join(dist, part), join(folder, 'dist', part), { recursive: true });
  installCommands(folder, join(folder, 'dist'));
  const files = {
    'ha.d/ha.cf': `crm respawn\nkeepalive 100ms\ndeadtime 2\ninitdead 2\nrealtime off\nudpport ${port}
mcast lo 225.0.0.79 ${port} 0 1\nnode node1 node2\napiauth crm_node uid=root\n`,
    'ha.d/nodeinfo': 'node1\n',
    'ha.d/authkeys': 'auth 1\n1 sha256 a-secret-of-some-length-4711\n',
    'state/crm/cib.xml': cib,
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(join(folder, name, '..'), { recursive: true, mode: 0o700 });
    writeFileSync(join(folder, name), text, { mode: 0o600 });
  }
  const places = ['--ha-dir', join(folder, 'ha.d'), '--state-dir', join(folder, 'state'), '--run-dir', runDir];
  const env = { PATH: process.env['PATH'] };
  daemon = spawn(process.execPath, [join(folder, 'dist/bin/heartbeat.js'), '-f', ...places], { stdio: 'ignore', env });
  await soon(async () => {
    const { out } = await run('bin', 'crm_mon -1');
    expect(out).toMatch(/db.*Started node1/);
    expect(out).toContain('Started: [ node1 ]');
    expect(out).toContain('No script was found');
    expect(out).not.toMatch(/broken.*node1\n/);
  });
});

afterAll(async () => {
  const gone = once(daemon, 'exit');
  daemon.kill('SIGTERM');
  await gone;
});

/** With `bin`, the fake of Node.js shows if the planner did not answer. */
async function run(commands: 'bin' | 'full', line: string, user = {}): Promise<Printed> {
  const env = {
    PATH: `${folder}/${commands}:/usr/bin:/bin`,
    PAIRBEAT_RUN_DIR: runDir,
    PAIRBEAT_NODE: `${folder}/node`,
  };
  const { out, ...rest } = await runLine(line, { env, ...user });
  // Both runs print the present time, or times that are computed from it.
  const time = /\w{3} \w{3} +\d+ [\d:]{8} \d{4}|\d{4}-\d\d-\d\d [\d:]{8}|\b\d{10}\b/g;
  return { out: out.replace(time, 'TIME'), ...rest };
}

async function expectSameAnswer(line: string, user = {}): Promise<Printed> {
  let full: Printed | undefined;
  // A query is declined if the machine is so busy that the client's time runs out.
  await soon(async () => {
    full = await run('full', line, user);
    expect(await run('bin', line, user)).toEqual(full);
  });
  return full!;
}

describe('the planner and the full program', () => {
  it.each([
    'crm_mon',
    'crm_mon -s',
    'crm_mon -1 -X',
    'crm_mon -1rnfAotcLRbD',
    'crm_mon --one-shot --inactive --output-as xml',
    'crm_mon --one-shot --inactive --show-detail --show-node-attributes --failcounts --fence-history=3',
    'crm_mon -1 --output-as=json --resource db',
    'crm_mon --help-all',
    'TZ=UTC crm_mon -1 -r',
    'TZ=Pacific/Chatham COLUMNS=40 crm_mon -1rot --output-as=html',
    'OCF_RESOURCE_INSTANCE=db CIB_file=<(cibadmin -Q) crm_mon -1 --output-as=xml',
    'cibadmin --local --query',
    'cibadmin -l -Q -o resources',
    `cibadmin -Q --xpath "//primitive[@id='db']"`,
    'COLUMNS=40 cibadmin -Q --xpath //nothing',
    'crm_resource --locate --resource db',
    'crm_resource -W -r copies --output-as=xml',
    'crm_resource -W -r web',
    'crm_resource -W -r äö',
    'crm_resource -Q -r db -g password',
    'crm_resource --resource site --meta --get-parameter target-role',
    'crm_resource -r db -q',
    'crm_resource --list-operations -N node1',
    'crm_resource',
    'crm_node -n',
    'crm_node -i',
    'crm_node -l',
    'crm_node --partition',
    'crm_node -q --output-as=xml',
    'crm_node -N 5',
  ])('agree on %s', async (line) => {
    const { out, error } = await expectSameAnswer(line);
    expect(out + error).not.toBe('');
  });

  const nobody = { uid: 65534, gid: 65534 };

  it('give other users the same rights', async () => {
    needs(otherUsers, publicNode);
    expect(await run('bin', 'cibadmin -Q', nobody)).toMatchObject({ out: 'full cibadmin.js -Q\n' });
    // The test machine need not have the group haclient.
    for (const name of ['cib.sock', 'query.sock']) chmodSync(join(runDir, name), 0o666);
    for (const line of ['cibadmin -Q', 'crm_resource -r db -g password', 'crm_resource -r db -q']) {
      expect((await expectSameAnswer(line, nobody)).out).not.toContain('top-secret');
      expect((await run('bin', line)).out).toContain('top-secret');
    }
    // `apiauth` refuses this command, and the full program reports that.
    expect(await run('bin', 'crm_node -n', nobody)).toMatchObject({ out: 'full crm_node.js -n\n' });
    expect(await run('full', 'crm_node -n', nobody)).toMatchObject({ out: '', code: 102 });
  });

  it('both see a change at once', async () => {
    await run('bin', 'crm_mon -1A');
    expect((await ask(runDir, 'attribute', { name: 'rack', value: 'left' })).ok).toBe(true);
    expect((await run('full', 'crm_resource -r db -p fake -v new')).code).toBe(0);
    const { out } = await run('bin', `PAIRBEAT_NODE='${process.execPath}' cibadmin -Q`);
    expect(out).toContain('name="rack" value="left"');
    expect(out).toContain('name="fake" value="new"');
  });
});

it('has the same membership as the status', async () => {
  const [status, membership] = [await ask(runDir, 'status', {}), await ask(runDir, 'membership', {})];
  expect(membership).toMatchObject({ value: { node: 'node1', nodes: [{ name: 'node1' }, { name: 'node2' }] } });
  expect(status).toMatchObject(membership);
});
