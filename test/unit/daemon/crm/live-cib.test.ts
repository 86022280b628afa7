/** Tests the built commands against the CIB of a running and of a stopped cluster, with one node on loopback. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { appendFileSync, chmodSync, existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { openCib } from '../../../../src/admin/open-cib.ts';
import type { CibSource } from '../../../../src/client/cib-source.ts';
import { storedCib } from '../../../../src/client/cluster-cib.ts';
import { ask } from '../../../../src/client/connection.ts';
import type { Result } from '../../../../src/core/base/result.ts';
import { findDaemon } from '../../../../src/daemon/pid-files.ts';
import { otherUsers } from '../../../support/abilities.ts';
import { needs } from '../../../support/needs.ts';
import { soon, until } from '../../../support/soon.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

const bin = join(import.meta.dirname, '../../../../dist/bin');
let directory: string;
let runDir: string;
let stateDir: string;
let daemon: ChildProcess | undefined;

beforeEach(async () => {
  directory = temporaryDirectory(0o755);
  runDir = join(directory, 'run');
  stateDir = join(directory, 'state');
  const port = await freePort();
  mkdirSync(join(directory, 'ha.d'));
  const haCf = `crm respawn\nkeepalive 100ms\ndeadtime 2\ninitdead 2\nrealtime off\nudpport ${port}\nmcast lo 225.0.0.78 ${port} 0 1\nnode node1 node2\n`;
  writeFileSync(join(directory, 'ha.d/ha.cf'), haCf);
  writeFileSync(join(directory, 'ha.d/nodeinfo'), 'node1\n');
  writeFileSync(join(directory, 'ha.d/authkeys'), 'auth 1\n1 sha256 a-secret-of-some-length-4711\n', { mode: 0o600 });
});

afterEach(async () => {
  await end();
});

async function freePort(): Promise<number> {
  const socket = createSocket('udp4');
  socket.bind(0, '127.0.0.1');
  await once(socket, 'listening');
  const { port } = socket.address();
  socket.close();
  return port;
}

async function begin(): Promise<void> {
  const places = ['--ha-dir', join(directory, 'ha.d'), '--state-dir', stateDir, '--run-dir', runDir];
  const env = { ...process.env, PAIRBEAT_RUN_DIR: runDir, NODE_OPTIONS: '' };
  daemon = spawn(process.execPath, [join(bin, 'heartbeat.js'), '-f', ...places], { stdio: 'ignore', env });
  await until(async () => (await ask(runDir, 'status', {})).ok);
}

async function end(): Promise<void> {
  const found = findDaemon(runDir);
  const child = daemon;
  daemon = undefined;
  if (child === undefined || child.exitCode !== null) return;
  const gone = once(child, 'exit');
  if (found.state === 'running') process.kill(found.pid, 'SIGTERM');
  else child.kill('SIGKILL');
  await gone;
}

const open = async (): Promise<CibSource> =>
  valueIn(await openCib({ environment: {}, directories: { runDir, stateDir } }));

function valueIn<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

it('changes the configuration of a running cluster, with immediate effect', async () => {
  await begin();
  const cib = await open();
  expect(cib).toMatchObject({ name: 'the cluster', isLive: true });
  expect(statSync(join(runDir, 'cib.sock')).mode & 0o777).toBe(0o660);
  const { text, base } = valueIn(await cib.read());
  expect(text).toMatch(/<node_state .*uname="node1"/);
  const web = '<resources><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></resources>';
  expect(await cib.commit(text.replace('<resources/>', web), base, 'test')).toMatchObject({
    ok: true,
    value: { version: '0.2.0', notice: expect.stringContaining('on this node only') },
  });
  await until(async () => {
    const status = await ask(runDir, 'status', {});
    return status.ok && status.value.groups.some(({ key }) => key === 'web');
  });
});

it('reads and changes the stored configuration of a stopped cluster, which then starts with it', async () => {
  const stored = storedCib(stateDir, join(bin, 'planner.js'));
  expect(stored.isLive).toBe(false);
  const { text, base } = valueIn(await stored.read());
  const web = '<resources><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></resources>';
  valueIn(await stored.commit(text.replace('<resources/>', web), base, 'test'));
  expect(await stored.commit(text, base, 'test')).toMatchObject({ problem: { code: 'configuration-stale' } });
  await begin();
  const status = valueIn(await ask(runDir, 'status', {}));
  expect(status.groups.map(({ key }) => key)).toEqual(['web']);
});

it('removes the socket at a clean stop, so that commands do not wait for a planner', async () => {
  await begin();
  await until(() => existsSync(join(runDir, 'cib.sock')));
  await end();
  expect(existsSync(join(runDir, 'cib.sock'))).toBe(false);
});

it('shows an attribute that a script has just set, through every command', async () => {
  const stored = storedCib(stateDir, join(bin, 'planner.js'));
  const { text: first, base } = valueIn(await stored.read());
  valueIn(await stored.commit(first, base, 'test'));
  await begin();
  await until(() => existsSync(join(runDir, 'known/forever/node1')));
  const call = (program: string, ...argv: string[]): string => {
    const env = { ...process.env, PAIRBEAT_RUN_DIR: runDir, PAIRBEAT_STATE_DIR: stateDir, NODE_OPTIONS: '' };
    const { stdout, stderr, status } = spawnSync(program, argv, { env, encoding: 'utf8' });
    return `${stdout}${stderr}${status}`;
  };
  const attribute = join(bin, '../commands/crm_attribute');
  const wanted = ['-N', 'node1', '-l', 'forever', '-n', 'db-status'];
  // The peer of this node never starts.
  const committedHereOnly = /^crm_attribute: warning: Committed on this node only, not on node2\b.*\n0$/;
  for (const value of ['DISCONNECT', 'STREAMING|ASYNC', 'LATEST']) {
    expect(call(attribute, ...wanted, '-v', value)).toMatch(committedHereOnly);
    expect(call(attribute, ...wanted, '-G', '-q')).toBe(`${value}\n0`);
  }
  // This command queries the planner.
  expect(call(process.execPath, join(bin, 'crm_attribute.js'), ...wanted, '-G', '-q')).toBe('LATEST\n0');
  const { text } = valueIn(await (await open()).read());
  expect(text).toContain('name="db-status" value="LATEST"');
  const versionIn = (document: string): string | undefined => / epoch="(\d+)"/.exec(document)?.[1];
  expect(call(process.execPath, join(bin, 'crm_attribute.js'), ...wanted, '-v', 'LATEST')).toBe('0');
  expect(versionIn(valueIn(await (await open()).read()).text)).toBe(versionIn(text));
});

/** Sends one request as the user nobody, and returns all that the socket answers. */
function askAsNobody(socket: string, request: object): string {
  // The test machine need not have the group haclient.
  chmodSync(join(runDir, socket), 0o666);
  const program = `require('net').connect(process.argv[1]).end(process.argv[2] + '\\n').pipe(process.stdout)`;
  const args = ['-e', `process.setuid(65534); ${program}`, join(runDir, socket), JSON.stringify(request)];
  return spawnSync(process.execPath, args, { encoding: 'utf8', env: {} }).stdout;
}

it('lets only root change anything with enable-acl, and logs the commits', async () => {
  needs(otherUsers);
  const log = join(directory, 'log');
  appendFileSync(join(directory, 'ha.d/ha.cf'), `logfile ${log}\n`);
  chmodSync(directory, 0o755);
  await begin();
  const setAttribute = () =>
    askAsNobody('oper.sock', { v: 1, id: 1, verb: 'attribute', client: 'test', args: { name: 'a', value: '1' } });
  expect(setAttribute()).toContain('"ok":true');
  const cib = await open();
  const { text, base } = valueIn(await cib.read());
  const option =
    '<cluster_property_set id="o"><nvpair id="acl" name="enable-acl" value="true"/></cluster_property_set>';
  valueIn(await cib.commit(text.replace('<crm_config/>', `<crm_config>${option}</crm_config>`), base, 'test'));
  await soon(() => expect(setAttribute()).toContain('cib-read-only'));
  expect(askAsNobody('cib.sock', { ask: 'commit', client: 'test', tool: 'test', text, base })).toContain(
    'cib-read-only',
  );
  await soon(() => expect(readFileSync(log, 'utf8')).toContain('by user nobody was refused with cib-read-only'));
  expect(readFileSync(log, 'utf8')).toContain('User root committed version 0.2.0');
});
