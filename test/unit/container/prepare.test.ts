import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { replaceAuthkeys } from '../../../src/admin/keys/authkeys-file.ts';
import { prepare } from '../../../src/container/prepare.ts';
import type { Environment } from '../../../src/container/variables.ts';
import type { NetworkView } from '../../../src/core/network/view.ts';
import { loadConfiguration } from '../../../src/daemon/configuration/load-configuration.ts';
import { describeWithAdvice } from '../../../src/messages/catalogue.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';

const secret = 'T3BlbiBzZXNhbWUgYW5kIG1vcmU/+=';
const network: NetworkView = {
  devices: [{ index: 2, name: 'ens3', kind: '', loopback: false, carrier: true }],
  addresses: [
    { index: 2, address: '10.0.0.2', prefixLength: 24 },
    { index: 2, address: 'fd00::2', prefixLength: 64 },
  ],
  routes: [],
};

function container(key = `${secret}\r\n`) {
  const home = temporaryDirectory();
  const [haDir, runDir] = [join(home, 'ha.d'), join(home, 'run')];
  mkdirSync(haDir);
  writeFileSync(join(home, 'key'), key);
  const usual = {
    PAIRBEAT_HA_DIR: haDir,
    PAIRBEAT_RUN_DIR: runDir,
    PAIRBEAT_KEY_FILE: join(home, 'key'),
    PAIRBEAT_NODES: 'a=10.0.0.1, B=10.0.0.2',
    PAIRBEAT_ADDRESSES: '10.0.0.100/24 FD00:0::100/64/ens3',
  };
  return {
    haDir,
    runDir,
    read: (name: string): string => readFileSync(join(haDir, name), 'utf8'),
    /** Resolves with the warnings and the error. */
    async start(variables: Environment = {}): Promise<string> {
      const lines: string[] = [];
      const result = await prepare({ ...usual, ...variables }, network, (problem) =>
        lines.push(describeWithAdvice(problem)),
      );
      return [...lines, ...(result.ok ? [] : [describeWithAdvice(result.problem)])].join('\n');
    },
  };
}

afterEach(() => void vi.unstubAllEnvs());

describe('the start of a container', () => {
  it.each([
    [{}, 'b'],
    [{ PAIRBEAT_NODES: 'fd00::1 FD00::2', PAIRBEAT_CHECK: 'fall=3 dns://[::1]/pi.hole' }, 'ip-fd00--2'],
    [{ PAIRBEAT_NODES: '10.0.0.2 10.9.0.1', PAIRBEAT_CHECK: 'interface=ens3', PAIRBEAT_DEADTIME: '' }, 'ip-10-0-0-2'],
    [{ PAIRBEAT_DEADTIME: '600s', PAIRBEAT_CHECK: "/bin/sh -c 'exit 0'" }, 'b'],
  ])('writes files without a warning from %o', async (variables, node) => {
    vi.stubEnv('PAIRBEAT_CONTAINER', 'pairbeat');
    const { haDir, start, read } = container();
    expect(await start(variables)).toBe('');
    expect(read('nodeinfo').split('\n')[0]).toBe(node);
    expect(statSync(join(haDir, 'authkeys')).mode & 0o777).toBe(0o600);
    const { findings, configuration } = await loadConfiguration({ haDir }, { node });
    expect(findings.filter(({ severity }) => ['error', 'warning'].includes(severity))).toEqual([]);
    expect(configuration?.groups[0]?.resources).toHaveLength(2);
  });

  it.each([
    ['NODES', '', 'is not set'],
    ['NODES', '10.0.0.2', 'two hosts, not 1'],
    ['NODES', 'a b', '"a" is neither'],
    ['NODES', 'a=10.0.0.1 a=10.0.0.2', 'twice'],
    ['NODES', 'fd00::1 10.0.0.2', 'mixes'],
    ['NODES', '10.1.0.1 10.1.0.2', '--network host'],
    ['ADDRESSES', ' ', 'is not set'],
    ['ADDRESSES', '10.0.0.100/33', 'is not ADDRESS'],
    ['ADDRESSES', '10.0.0.100 nginx', '"nginx" is not'],
    ['ADDRESSES', '10.0.0.1/24', 'own address'],
    ['ADDRESSES', '10.0.0.9 10.0.0.9/24', 'twice'],
    ['ADDRESSES', '10.0.0.9/24/eth0', 'no device eth0'],
    ['ADDRESSES', '192.168.1.100/24', 'on no network'],
    ['DEADTIME', '2', 'below 3s'],
    ['DEADTIME', '3000', 'from 3s to 600s'],
    ['DEADTIME', 'soon', 'must be a time'],
    ['FAILBACK', 'maybe', 'on or off'],
    ['PORT', '65536', '1 to 65535'],
    ['CHECK', 'curl localhost', 'full path'],
    ['CHECK', 'tcp://127.0.0.1', 'tcp://HOST:PORT'],
    ['CHECK', '/bin/true\ndetour off', 'one line'],
    ['KEY_FILE', '/', 'is a directory'],
    ['KEY_FILE', secret, 'full path'],
  ])('refuses PAIRBEAT_%s=%j, and writes nothing', async (name, value, text) => {
    const { haDir, start } = container();
    const message = await start({ [`PAIRBEAT_${name}`]: value });
    for (const part of [text, name]) expect(message).toContain(part);
    expect(message).not.toContain(secret);
    expect(readdirSync(haDir)).toEqual([]);
  });

  it('takes a whole authkeys as the key, but no short or binary one', async () => {
    const whole = container(`# mine\nauth 2\n2 aes256gcm ${secret}\n`);
    await whole.start();
    expect(whole.read('authkeys')).toMatch(/^# mine\nauth 2\n/);
    expect(await container('short').start()).toContain('fewer than 16');
    expect(await container(`${secret}\0`).start()).toContain('printable');
  });

  it('warns of an unknown variable without its value', async () => {
    const message = await container().start({ PAIRBEAT_KEY: secret });
    expect(message).toContain('PAIRBEAT_KEY is unknown');
    expect(message).not.toContain(secret);
  });

  it('replaces its own files, and empties the run directory', async () => {
    const { start, read, runDir } = container();
    await start({ PAIRBEAT_CHECK: '/bin/true' });
    writeFileSync(join(runDir, 'heartbeat.pid'), '8\n');
    await start({ PAIRBEAT_DEADTIME: '4.5s', PAIRBEAT_FAILBACK: 'true', PAIRBEAT_PORT: '700' });
    expect(read('ha.cf')).toMatch(/udpport 700\nucast ens3 10.0.0.1\n.*deadtime 4500ms\nauto_failback on/s);
    expect(read('pairbeat.conf')).not.toContain('check');
    expect(readdirSync(runDir)).toEqual([]);
  });

  it.each([
    ['PAIRBEAT_STATE_DIR', ''],
    ['PAIRBEAT_HA_DIR', 'ha.d'],
    ['PAIRBEAT_LOG_DIR', 'log'],
    ['PAIRBEAT_KEY_FILE', 'kept'],
  ])('does not empty a run directory that contains %s', async (name, path) => {
    const { start, runDir } = container();
    mkdirSync(runDir);
    writeFileSync(join(runDir, 'kept'), secret);
    const message = await start({ [name]: join(runDir, path) });
    expect(readdirSync(runDir)).toEqual(['kept']);
    expect(message).toContain('PAIRBEAT_RUN_DIR cannot be used');
  });

  it('keeps mounted files, and says which variables have no effect', async () => {
    const { start, read, haDir } = container();
    const haCf = 'node a b\nucast eth0 10.7.0.1\ncrm respawn\n';
    writeFileSync(join(haDir, 'ha.cf'), haCf);
    writeFileSync(join(haDir, 'nodeinfo'), 'a\n');
    expect(await start()).toMatch(/NODES has no effect, because ha.cf is mounted.*ADDRESSES has no.*--network host/s);
    expect([read('ha.cf'), readdirSync(haDir)]).toEqual([haCf, ['authkeys', 'ha.cf', 'nodeinfo']]);
  });
});

describe('in a container', () => {
  it('a deadtime that is too short for address lifetimes is an error', async () => {
    const { start, read, haDir } = container();
    await start();
    writeFileSync(join(haDir, 'ha.cf'), read('ha.cf').replace('deadtime 3', 'deadtime 2'));
    const errors = async () =>
      (await loadConfiguration({ haDir }, { node: 'a' })).findings.filter(({ severity }) => severity === 'error');
    expect(await errors()).toEqual([]);
    vi.stubEnv('PAIRBEAT_CONTAINER', 'pairbeat');
    expect(await errors()).toMatchObject([{ code: 'deadtime-too-small-for-container', fields: { smallest: '3' } }]);
  });

  it('a key rotation that the next start would undo is refused', async () => {
    const { start, read, haDir } = container();
    await start();
    const replaced = replaceAuthkeys({ path: join(haDir, 'authkeys'), text: read('authkeys') }, '');
    expect(replaced).toMatchObject({ problem: { code: 'container-key-generated' } });
  });

  it("remedies name the engine's commands", () => {
    const remedy = (): string => describeWithAdvice({ code: 'daemon-not-running', fields: {} });
    expect(remedy()).toContain('"systemctl start heartbeat"');
    vi.stubEnv('PAIRBEAT_CONTAINER', 'vip');
    vi.stubEnv('container', 'podman');
    expect(remedy()).toContain('"podman start vip"');
  });
});
