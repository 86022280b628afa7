/** `pairbeat import pacemaker` and `pairbeat export pacemaker` on files. test/compatibility/move-in runs them on a real pair. */
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
// The commands load these on first use, which must not count against a test's time.
import '../../../../src/admin/procedures/switch/read-pacemaker.ts';
import '../../../../src/admin/procedures/switch/read-pairbeat.ts';
import '../../../../src/cli/pairbeat/configuration/export.ts';
import '../../../../src/cli/pairbeat/configuration/import.ts';
import '../../../../src/cli/pairbeat/configuration/pacemaker-move.ts';
import { runPairbeat } from '../../../../src/cli/pairbeat/pairbeat.ts';
import type { PairbeatServices } from '../../../../src/cli/pairbeat/session.ts';
import { parseConfiguration } from '../../../../src/core/config/parse-configuration.ts';
import { withOwnDevices } from '../../../../src/core/migration/pacemaker/interfaces.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';
import { type Run, run } from '../run-command.ts';

let folder = '';
beforeEach(() => {
  folder = temporaryDirectory();
});

const pairbeat = (...words: string[]): Promise<Run> =>
  run((terminal) => runPairbeat(words, terminal, { version: '0' } as PairbeatServices), { columns: 400 });
const written = (name: string): string => readFileSync(join(folder, 'out', name), 'utf8');

const node = (name: string, id: number): string =>
  `node {\nname: ${name}\nnodeid: ${id}\nring0_addr: 192.0.2.${id}\nring1_addr: 2001:db8::${id}\n}\n`;
const corosyncOf = ({
  totem = 'token: 5000',
  nodes = node('left', 3) + node('right', 4),
  quorum = 'two_node: 1',
} = {}): string =>
  `# a comment\ntotem {\nversion: 2\n${totem}\n}\n${nodes && `nodelist {\n${nodes}}\n`}quorum {\nprovider: corosync_votequorum\n${quorum}\n}\n`;
const set = (name: string, id: string, pairs: Record<string, string>): string =>
  `<${name} id="${id}">${Object.entries(pairs)
    .map(([key, value]) => `<nvpair id="${id}-${key}" name="${key}" value="${value}"/>`)
    .join('')}</${name}>`;
const primitive = (agent: string, parameters: Record<string, string> = {}): string => {
  const parts = agent.split(':');
  const provider = parts.length === 3 ? ` provider="${parts[1]}"` : '';
  return `<primitive id="r" class="${parts[0]}"${provider} type="${parts.at(-1)}">${set('instance_attributes', 'p', parameters)}</primitive>`;
};
const cibOf = ({
  properties = {},
  resources = primitive('stonith:fence_ipmilan'),
  constraints = '',
  left = 'left',
} = {}): string =>
  `<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="7" num_updates="3" dc-uuid="3"><configuration><crm_config>${set('cluster_property_set', 'o', { 'dc-version': '3', ...properties })}</crm_config>` +
  `<nodes><node id="3" uname="${left}">${set('instance_attributes', 'n', { 'master-db': '1001' })}</node><node id="4" uname="right"/></nodes>` +
  `<resources>${resources}</resources><constraints>${constraints}</constraints></configuration><status><node_state id="3"/></status></cib>`;

function importing(corosync: string | Buffer, cib = cibOf(), ...more: string[]): Promise<Run> {
  writeFileSync(join(folder, 'corosync.conf'), corosync);
  writeFileSync(join(folder, 'cib.xml'), cib);
  return pairbeat('import', 'pacemaker', folder, '--output', join(folder, 'out'), ...more);
}

function expectUsableFiles(): void {
  const texts = { haCf: written('ha.cf'), authkeys: written('authkeys'), pairbeatConf: written('pairbeat.conf') };
  const { findings } = parseConfiguration(texts, { nodeName: 'left', directory: folder, sha256: () => '0'.repeat(64) });
  expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
}

describe('the import', () => {
  it('translates two knet links, and keeps node IDs and scores', async () => {
    const { code, out } = await importing(
      corosyncOf({ totem: 'token: 5000\ncrypto_cipher: aes256\nlink_mode: passive' }),
      cibOf(),
      '--devices',
      'a0,b0',
    );
    expect(code).toBe(0);
    expect(written('ha.cf')).toContain(
      'node left right\ncrm on\nkeepalive 1000ms\ndeadtime 5000ms\nudpport 5405\nucast a0 192.0.2.3\nucast a0 192.0.2.4\nucast6 b0 2001:db8::3\n',
    );
    expect(written('pairbeat.conf')).toContain('two_node on\nwait_for_all on\n');
    expect(written('authkeys')).toContain('1 aes256gcm ');
    expect(statSync(join(folder, 'out/authkeys')).mode & 0o777).toBe(0o600);
    expect(written('cib.xml')).toMatch(/<node id="3" uname="left">.*name="master-db" value="1001"/s);
    expect(written('cib.xml')).not.toMatch(/node_state|dc-version|dc-uuid/);
    expect(out).toContain('Ring 1 uses UDP port 5405 instead of 5406');
    expect(out).toContain('totem.link_mode in line 6');
    expectUsableFiles();
  });

  it.each([
    ['mcastaddr: 239.1.1.1\nmcastport: 5409\nttl: 9', 'mcast eth0 239.1.1.1 5409 4 0\n'],
    ['broadcast: yes', 'udpport 5405\nbcast eth0\n'],
    ['member {\nmemberaddr: 192.0.2.3\n}\nmember {\nmemberaddr: 192.0.2.4\n}', 'ucast eth0 192.0.2.4\n'],
  ])('translates a ring without a node list: %j', async (ring, line) => {
    const { out } = await importing(
      corosyncOf({ totem: `interface {\nbindnetaddr: 192.0.2.0\n${ring}\n}`, nodes: '' }),
    );
    expect(written('ha.cf')).toContain(line);
    expect(out).toContain('device of ring 0 is not known');
    expectUsableFiles();
  });

  it('reads UTF-16 with CRLF, quotes and no-break spaces as it reads the clean file', async () => {
    await importing(corosyncOf());
    const clean = written('ha.cf');
    const odd = `\ufeff${corosyncOf({ totem: 'Token:\u00a0“5000” # ms' }).replaceAll('\n', '\r\n')}`;
    expect((await importing(Buffer.from(odd, 'utf16le'), cibOf(), '--replace')).code).toBe(0);
    expect(written('ha.cf')).toBe(clean);
  });

  it('makes a witness with a watchdog of a quorum device with diskless SBD, and gives a lone node no quorum until then', async () => {
    writeFileSync(join(folder, 'sbd'), '#SBD_WATCHDOG_DEV=/dev/old\nSBD_WATCHDOG_DEV="/dev/watchdog1"\n');
    const cib = cibOf({ properties: { 'stonith-watchdog-timeout': '10s' }, resources: '' });
    const { out } = await importing(corosyncOf({ quorum: 'device {\nmodel: net\nnet {\nhost: arbiter\n}\n}' }), cib);
    expect(out).toContain('pairbeat witness add qnetd arbiter:5403 --watchdog /dev/watchdog1');
    expect(written('pairbeat.conf')).toContain('\ntwo_node off\n');
    expectUsableFiles();
  });

  it('writes a node name in lower case wherever it names the node', async () => {
    const resources = primitive('stonith:fence_ipmilan', { pcmk_host_map: 'Left:Left;right:2' });
    const constraints = '<rsc_location id="l" rsc="r" node="Left" score="1"/>';
    await importing(
      corosyncOf({ nodes: node('Left', 3) + node('right', 4) }),
      cibOf({ left: 'Left', resources, constraints }),
    );
    expect(written('cib.xml')).toMatch(/uname="left".*"left:Left;right:2".*node="left"/s);
  });

  it.each([
    [
      'exactly two nodes. corosync.conf has 3',
      corosyncOf({ nodes: node('left', 3) + node('right', 4) + node('c', 5) }),
      cibOf(),
    ],
    ['but the CIB has left, right', corosyncOf({ nodes: node('a', 1) + node('b', 2) }), cibOf()],
    ['line 1: the section totem is not closed', 'totem {\n', cibOf()],
    ['invalid value for token', corosyncOf({ totem: 'token: soon' }), cibOf()],
    ['lock manager', corosyncOf(), cibOf({ resources: primitive('ocf:pacemaker:controld') })],
    ['lock manager', corosyncOf(), cibOf({ resources: primitive('ocf:heartbeat:Filesystem', { fstype: 'gfs2' }) })],
    ['remote or guest node', corosyncOf(), cibOf({ resources: primitive('ocf:pacemaker:remote') })],
    ['has no key', corosyncOf(), cibOf({ resources: primitive('stonith:fence_scsi') })],
    ['has no quorum device', corosyncOf(), cibOf({ properties: { 'stonith-watchdog-timeout': '10' }, resources: '' })],
  ])('refuses with "%s", and writes nothing', async (cause, corosync, cib) => {
    const { code, error } = await importing(corosync, cib);
    expect(code).not.toBe(0);
    expect(error).toContain(cause);
    expect(existsSync(join(folder, 'out'))).toBe(false);
  });

  it('keeps existing files', async () => {
    await importing(corosyncOf());
    const key = written('authkeys');
    expect((await importing(corosyncOf())).code).toBe(108);
    expect(written('authkeys')).toBe(key);
  });

  it("gives a node its own names for the links' devices", () => {
    const own = [{ device: 'enp1', address: '192.0.2.4', prefixLength: 24 }];
    expect(withOwnDevices('ucast eth0 192.0.2.3\nucast eth0 192.0.2.4\n', own)).toBe(
      'ucast enp1 192.0.2.3\nucast enp1 192.0.2.4\n',
    );
  });
});

describe('the export', () => {
  function exporting(haCf: string, resources: string, pairbeatConf = ''): Promise<Run> {
    const haDir = join(folder, 'ha.d');
    mkdirSync(haDir);
    writeFileSync(
      join(haDir, 'ha.cf'),
      `node left right\ndeadtime 4\nucast eth0 192.0.2.3\nucast eth0 192.0.2.4\n${haCf}\n`,
    );
    writeFileSync(join(haDir, 'pairbeat.conf'), pairbeatConf);
    const isCrm = haCf.includes('crm on');
    writeFileSync(join(haDir, isCrm ? 'cib.xml' : 'haresources'), isCrm ? cibOf({ resources }) : resources);
    return pairbeat(
      'export',
      'pacemaker',
      '--ha-dir',
      haDir,
      '--output',
      join(folder, 'out'),
      ...(isCrm ? ['--cib', join(haDir, 'cib.xml')] : []),
    );
  }

  it('writes the node IDs of the CIB, stock agents, and the fence devices of ha.cf', async () => {
    const haCf = 'crm on\nserial /dev/ttyS0\nstonith_host left fence_ipmilan ip=192.0.2.9';
    const { code, out } = await exporting(haCf, primitive('ocf:pairbeat:IPaddr', { ip: '192.0.2.50' }));
    expect(code).toBe(0);
    expect(written('corosync.conf')).toMatch(
      /token: 4000.*name: left\s+nodeid: 3\s+ring0_addr: 192.0.2.3.*two_node: 1/s,
    );
    expect(written('authkey')).toHaveLength(256);
    expect(written('cib.xml')).toMatch(/provider="heartbeat" type="IPaddr2".*class="stonith" type="fence_ipmilan"/s);
    expect(out).toContain('The directive serial has no equivalent');
  });

  it('gives a lone node no quorum if a witness was its only protection', async () => {
    await exporting('crm on', '', 'witness etcd https://192.0.2.9 name=pair\n');
    expect(written('corosync.conf')).not.toContain('two_node');
  });

  it('refuses an agent that Pacemaker lacks', async () => {
    expect((await exporting('crm on', primitive('ocf:pairbeat:process'))).error).toContain(
      'r uses ocf:pairbeat:process',
    );
  });

  it('converts haresources', async () => {
    expect((await exporting('', 'left 192.0.2.50/24/eth0\n')).out).toContain('converted from haresources');
    expect(written('cib.xml')).toContain('value="192.0.2.50"');
  });
});

it('mentions an unfinished switch in the status of a node without a daemon', async () => {
  const status = (): Promise<Run> =>
    run((terminal) => runPairbeat(['status'], terminal, { version: '0' } as PairbeatServices), {
      columns: 400,
      environment: { PAIRBEAT_RUN_DIR: folder, PAIRBEAT_STATE_DIR: folder },
    });
  const before = await status();
  writeFileSync(join(folder, 'switch-begun-on'), 'left\n');
  const after = await status();
  expect(before.error).not.toContain('unfinished');
  expect(after.error).toContain('A switch of the cluster manager that began on left is unfinished');
  expect(after.code).toBe(before.code);
});
