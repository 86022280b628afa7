/** `crm cluster start`, `stop` and `restart`: which command reaches which node. This node is alpha. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { success } from '../../../../../src/core/base/result.ts';
import { startFakeDaemon } from '../../fake-daemon.ts';
import { healthy } from '../../fixtures.ts';
import { ShellFixture } from '../shell-fixture.ts';

let fixture: ShellFixture;
let overSsh: string[];
let sshCode: (command: string) => number;
const haCf = () => join(fixture.folder, 'home', 'ha.d', 'ha.cf');
const cluster = (line: string) => fixture.crm(['cluster', ...line.split(' ')]);

beforeEach(() => {
  fixture = new ShellFixture();
  fixture.hasSystemd = true;
  overSsh = [];
  sshCode = () => 0;
  fixture.programOutput = async (_program, words) => {
    const [host, command = ''] = words.slice(-2);
    if (command !== 'true') overSsh.push(`${host}: ${command.replaceAll("'", '')}`);
    return { code: sshCode(command), output: '' };
  };
  mkdirSync(join(fixture.folder, 'home', 'ha.d'), { recursive: true });
  writeFileSync(haCf(), 'node alpha beta\n');
});
afterEach(() => fixture.remove());

const verbs = ['start', 'stop', 'enable', 'disable'];
const commandsOf = (verb: string, prefix = '') =>
  [`systemctl ${verb} heartbeat`, ...(verb.endsWith('able') ? ['sync -f -- /etc /etc/systemd/system'] : [])].map(
    (command) => prefix + command,
  );

it.each(verbs)('%s acts on this node without arguments, or when it is named', async (verb) => {
  expect((await cluster(verb)).code).toBe(0);
  expect((await cluster(`${verb} ALPHA alpha`)).code).toBe(0);
  expect(fixture.started).toEqual([...commandsOf(verb), ...commandsOf(verb)]);
  expect(overSsh).toEqual([]);
});

it.each(verbs)('%s acts only on the peer when the peer is named', async (verb) => {
  expect((await cluster(`${verb} beta`)).code).toBe(0);
  expect(fixture.started).toEqual([]);
  expect(overSsh).toEqual(commandsOf(verb, 'beta: '));
});

it.each(verbs)('%s --all acts on both nodes', async (verb) => {
  expect((await cluster(`${verb} --all`)).code).toBe(0);
  expect(fixture.started).toEqual(commandsOf(verb));
  expect(overSsh).toEqual(commandsOf(verb, 'beta: '));
});

const isActive = 'systemctl is-active --quiet heartbeat';

it('restart replaces a running daemon in place, so that its resources keep running', async () => {
  expect((await cluster('restart --all')).code).toBe(0);
  expect(fixture.started).toEqual([isActive, 'heartbeat -R']);
  expect(overSsh).toEqual([`beta: ${isActive}`, 'beta: heartbeat -R']);
});

it('restart starts a stopped service through systemd, and only on the named node', async () => {
  sshCode = (command) => (command.includes('is-active') ? 3 : 0);
  expect((await cluster('restart beta')).code).toBe(0);
  expect(fixture.started).toEqual([]);
  expect(overSsh).toEqual([`beta: ${isActive}`, 'beta: systemctl restart heartbeat']);
});

it.each(['stop gamma', 'stop alpha gamma', 'stop --al', 'start -x', 'restart --all beta'])(
  '"%s" is refused and changes nothing',
  async (line) => {
    expect((await cluster(line)).code).toBe(64);
    expect([...fixture.started, ...overSsh]).toEqual([]);
  },
);

it('refuses --all when the peer is not known', async () => {
  rmSync(haCf());
  expect((await cluster('stop --all')).code).toBe(64);
  expect(fixture.started).toEqual([]);
});

it('changes neither node when ssh cannot reach the peer', async () => {
  sshCode = () => 255;
  expect(await cluster('stop --all')).toMatchObject({ code: 1, error: expect.stringContaining('ssh to beta failed') });
  expect([...fixture.started, ...overSsh]).toEqual([]);
});

it('fails and names the peer when the command fails there', async () => {
  sshCode = (command) => (command === 'true' ? 0 : 5);
  expect(await cluster('stop --all')).toMatchObject({
    code: 1,
    error: expect.stringContaining('did not stop on beta'),
  });
});

it('does not restart the second node when the first does not come back', async () => {
  fixture.programCode = 1;
  expect((await cluster('restart --all')).code).toBe(1);
  expect(overSsh).toEqual([]);
});

it('uses the heartbeat command where there is no systemd', async () => {
  fixture.hasSystemd = false;
  await cluster('stop --all');
  expect([...fixture.started, ...overSsh]).toEqual(['heartbeat -k', 'beta: heartbeat -k']);
});

it('names the nodes in a dry run, and changes nothing', async () => {
  expect((await cluster('stop --all --dry-run')).out).toBe('Would stop the cluster service on alpha and beta.\n');
  expect([...fixture.started, ...overSsh]).toEqual([]);
});

it.each([
  ['alpha', 'stopped here later'],
  ['beta', 'stopped here before'],
])('stop --all stops the standby node first when %s runs the resources', async (active, expected) => {
  const nodes = healthy.nodes.map((node) => ({ ...node, name: node.self ? 'alpha' : 'beta' }));
  const groups = [{ key: 'web', owner: active, resources: ['web'], holdings: { [active]: 'running' } }];
  const daemon = await startFakeDaemon({ status: success({ ...healthy, nodes, groups }) });
  fixture.runDir = daemon.runDir;
  let order = '';
  sshCode = (command) => {
    if (command !== 'true') order = fixture.started.length === 0 ? 'stopped here later' : 'stopped here before';
    return 0;
  };
  await cluster('stop --all');
  await daemon.end();
  expect(order).toBe(expected);
});

it('waits for the daemon of the peer with --wait, and fails if it does not answer', async () => {
  expect(await cluster('start beta --wait')).toMatchObject({ code: 0, out: 'Heartbeat runs on beta.\n' });
  expect(overSsh).toEqual(['beta: systemctl start heartbeat', 'beta: crm cluster wait_for_startup 60']);
  sshCode = (command) => (command.includes('wait_for_startup') ? 124 : 0);
  expect((await cluster('start beta --wait')).code).toBe(124);
});

it.each([0, 5])('prints one JSON document when the service command exits with %i', async (code) => {
  fixture.programCode = code;
  expect(JSON.parse((await cluster('start --all --json')).out)).toMatchObject({ status: { code } });
});
