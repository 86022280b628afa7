/**
 * `npm test -- repository`: runs `npm run release` with a temporary key in a copy of the checkout, and serves the result
 * in the lab. The hosts type the commands of that copy's pages. `PAIRBEAT_TEST_REPOSITORY` names a folder in which the
 * copy is kept for the next run.
 */
import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { withKey } from '../../../packaging/repository/key.ts';
import { filesBelow, write } from '../../../packaging/tools.ts';
import { exitCode } from '../../support/results.ts';
import { addressChangesDuring, startClient } from '../hosts/address-watch.ts';
import { arm64Files } from '../hosts/arm64-files.ts';
import { must, waitUntil } from '../hosts/commands.ts';
import { earlierPackage, enterHosts } from '../hosts/enter.ts';
import type { Host } from '../hosts/host.ts';
import { clientAddress } from '../hosts/network.ts';
import type { Site } from '../hosts/site.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { codeOf } from '../recipes/page.ts';
import { address, prepareCheckout, runRelease, runSigning, server, tag, version } from './checkout.ts';
import { createKey, leakedLines } from './keys.ts';
import { type ReleaseServer, serveReleases } from './release-server.ts';

const timeoutMs: number = 120_000;
const serviceAddress: string = '192.168.122.100';
const earlier: string = earlierPackage(undefined);
const checkout: string = process.env['PAIRBEAT_TEST_REPOSITORY'] || temporaryCheckout();
const upload: string = join(checkout, 'release/upload');
if (!existsSync(upload)) buildRelease();

function temporaryCheckout(): string {
  const folder = mkdtempSync('/var/tmp/pairbeat-repository-');
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  process.env['PAIRBEAT_TEST_REPOSITORY'] = folder;
  return folder;
}

/** The key has a passphrase, a signing subkey and CRLF. */
function buildRelease(): void {
  // The installed Node.js may lack its licence, which is the same for both architectures.
  const [arm64, x64] = [join(arm64Files(), 'root'), mkdtempSync('/var/tmp/pairbeat-node-')];
  process.on('exit', () => rmSync(x64, { recursive: true, force: true }));
  cpSync(process.execPath, join(x64, 'bin/node'));
  cpSync(join(arm64, 'LICENSE'), join(x64, 'LICENSE'));
  const passphrase = "a test's passphrase";
  const key = createKey({ passphrase, hasSigningSubkey: true });
  mkdirSync(checkout, { recursive: true });
  prepareCheckout(checkout);
  console.error('Building the release (npm run release).');
  const built = runRelease(checkout, [tag, arm64, x64], {});
  assert.equal(built.status, 0, built.stderr);
  const { status, stdout, stderr } = runSigning(checkout, {
    PAIRBEAT_SIGNING_KEY: key.replaceAll('\n', '\r\n'),
    PAIRBEAT_SIGNING_PASSPHRASE: `${passphrase}\r\n`,
  });
  console.error(stderr, stdout);
  assert.equal(status, 0);
  const files = filesBelow(upload).filter((file) => !/\.(deb|rpm|gz)$/.test(file));
  const texts = [stdout, stderr, ...files.map((file) => readFileSync(join(upload, file), 'utf8'))].join('\n');
  // The first lines of a secret key hold its public part.
  assert.deepEqual(leakedLines(key.split('\n').slice(12, 30).join('\n'), texts), []);
  assert.ok(!texts.includes(passphrase) && !texts.includes('PRIVATE KEY'));
}

/** Returns the two lines of a page that add a repository and install from it. */
function commandsOf(page: string, tool: 'apt' | 'dnf'): string[] {
  const blocks = codeOf(readFileSync(join(checkout, page), 'utf8'));
  const block = blocks.find((code) => code.includes(address) && code.includes(`${tool} install`));
  return (block ?? assert.fail(`${page} has no download for ${tool}.`)).split('\n');
}

const shell = (line: string): string[] => ['bash', '-ec', `exec 2>&1; ${line}`];
/** Answers every question with yes. */
const type = (host: Host, line: string): Promise<string> => host.must(shell(line), { input: 'y\n'.repeat(5) });

async function isRefused(host: Host, line: string, reason: RegExp): Promise<void> {
  const { code, stdout } = await host.run(shell(line), { input: 'y\n'.repeat(5) });
  assert.notEqual(code, 0, stdout);
  assert.match(stdout, reason);
  assert.ok(!existsSync(host.path('/usr/lib/pairbeat')), 'Pairbeat was installed.');
}

/** Changes one bit, so that only a checksum can show it. */
function flipBit(bytes: Buffer): Buffer {
  bytes[bytes.length >> 1]! ^= 1;
  return bytes;
}

/** The lab has no mirror, so apt keeps Debian's lists only for simulations. */
function prepareHost(host: Host): void {
  host.write('/etc/hosts', `${host.read('/etc/hosts')}${clientAddress} ${server}\n${host.address} ${host.name}\n`);
  host.write('/srv/debian.list', host.read('/etc/apt/sources.list'));
  host.remove('/etc/apt/sources.list');
  host.write('/etc/apt/apt.conf.d/90lab', 'APT::Get::List-Cleanup "false";\nAPT::List-Cleanup "false";\n');
}

function aptStory(host: Host, releases: ReleaseServer): Story {
  const [add = '', install = ''] = commandsOf('README.md', 'apt');
  const refuses = (name: RegExp, change: (bytes: Buffer) => Buffer | string, reason: RegExp): Promise<void> =>
    releases.withChanged(name, change, async () => {
      await type(host, `rm -f /var/lib/apt/lists/${server}* /var/lib/apt/lists/partial/*; ${add}`);
      await isRefused(host, install, reason);
    });
  return {
    'an index with the signature of another key is refused': () =>
      refuses(/InRelease/, signedByAnotherKey, /Missing key|NO_PUBKEY/),
    'a changed InRelease is refused': () =>
      refuses(/InRelease/, (bytes) => `${bytes}`.replace('Label: P', 'Label: Q'), /is not signed/),
    'a changed list of packages is refused': () => refuses(/Packages/, flipBit, /Hash Sum mismatch/),
    'a changed package is refused': () => refuses(/amd64\.deb/, flipBit, /amd64\.deb.*Hash Sum mismatch/s),
    "the README's commands install Pairbeat without a warning": async () => {
      assert.deepEqual(commandsOf('docs/start/install.md', 'apt'), [add, install]);
      const output = await type(host, `${add}\n${install}`);
      assert.doesNotMatch(output, /^(W|E|N|Warning|Error|Notice):/m);
      assert.ok((await host.must(['pairbeat', '--version'])).includes(version));
    },
    'no other package brings in pairbeat-crm': async () => {
      const simulate = ['apt-get', '-o', 'Dir::Etc::SourceList=/srv/debian.list', '--simulate', 'install'];
      for (const name of ['pairbeat', 'pcs', 'pacemaker', 'crmsh', 'resource-agents-paf', 'corosync-qdevice'])
        assert.doesNotMatch(await host.must([...simulate, name]), /^Inst pairbeat-crm/m, name);
      assert.match(await host.must([...simulate, 'pairbeat-crm']), /^Inst pairbeat-crm/m);
    },
    'the index has the package for arm64, and stays usable after a newer release': async () => {
      releases.latest = 'v99.0.0';
      const download = 'apt-get -o APT::Architectures::=arm64 download pairbeat:arm64';
      const field = await type(host, `cd /tmp; ${download}; dpkg-deb --field pairbeat_*.deb Architecture`).finally(
        () => {
          releases.latest = tag;
        },
      );
      assert.match(field, /^arm64$/m);
    },
    'the signed checksums cover every file': async () => {
      const names = readdirSync(join(upload, tag));
      for (const name of names) await type(host, `cd /srv; curl -fsSLO ${address}/releases/latest/download/${name}`);
      await type(host, 'cd /srv; sqv --keyring pairbeat.asc --signature-file SHA256SUMS.asc SHA256SUMS');
      const checked = await type(host, 'cd /srv; sha256sum --check SHA256SUMS; rm *.deb *.rpm *.gz');
      assert.equal(checked.match(/: OK$/gm)?.length, names.length - 2);
    },
  };
}

function signedByAnotherKey(inRelease: Buffer): string {
  return withKey({ armored: createKey(), passphrase: '' }, ({ home, gpg }) => {
    write(join(home, 'Release'), /\n\n(.*?)-----BEGIN PGP SIGNATURE/s.exec(`${inRelease}`)![1]!);
    return `${gpg('--output', '-', '--clearsign', 'Release')}\n`;
  });
}

function dnfStory(site: Site, host: Host, releases: ReleaseServer): Story {
  const [add = '', install = ''] = commandsOf('docs/start/install.md', 'dnf');
  const refuses = (name: RegExp, change: (bytes: Buffer) => Buffer | string, reason: RegExp): Promise<void> =>
    releases.withChanged(name, change, () => isRefused(host, `${add}; dnf clean all; ${install}`, reason));
  return {
    // The RPM database of a Debian host is empty, so one package stands for the base system.
    'the host has a base system': async () => {
      await host.must(['dpkg', '--purge', 'pairbeat']);
      const provides = 'glibc = 2.41, /bin/sh, nftables, libstdc++.so.6()(64bit), libgcc_s.so.1()(64bit)';
      const spec = `Name: base\nVersion: 1\nRelease: 1\nSummary: -\nLicense: MIT\nBuildArch: noarch\nProvides: ${provides}\n%description\n%files\n`;
      const top = join(site.shared, 'rpm');
      write(join(top, 'base.spec'), spec);
      const macros = ['--define', `_topdir ${top}`, '--define', `_dbpath ${top}/database`];
      await must(['rpmbuild', '-bb', ...macros, join(top, 'base.spec')]);
      await host.must(['rpm', '-i', '/mnt/shared/rpm/RPMS/noarch/base-1-1.noarch.rpm']);
      host.write('/etc/dnf/vars/releasever', '1\n');
      // dnf accepts the answer about a key only from a terminal.
      host.write('/etc/dnf/dnf.conf', '[main]\nassumeyes=1\n');
      mkdirSync(host.path('/etc/yum.repos.d'), { recursive: true });
    },
    'a changed index is refused': () =>
      refuses(/repomd\.xml$/, (bytes) => `${bytes}`.replace('<revision>', '<revision>1'), /Bad (GPG|PGP) signature/),
    'a changed package is refused': () => refuses(/x86_64\.rpm/, flipBit, /checksum/i),
    "the manual's commands install the signed RPM": async () => {
      await type(host, `dnf clean all\n${add}\n${install}`);
      assert.ok((await host.must(['pairbeat', '--version'])).includes(version));
      assert.match(await type(host, 'dnf -y --forcearch aarch64 repoquery --available pairbeat'), /\.aarch64$/m);
    },
    'the index and the RPM are signed with the primary key': async () => {
      const listing = (...args: string[]): Promise<string> => must(['gpg', '--homedir', site.shared, ...args]);
      const keys = await listing('--with-colons', '--show-keys', join(upload, tag, 'pairbeat.asc'));
      const primary = new RegExp(keys.split(':')[4]!, 'i');
      assert.match(keys, /^sub:/m);
      assert.match(await listing('--list-packets', join(upload, 'repodata/repomd.xml.asc')), primary);
      assert.match(await host.must(['rpm', '-qi', 'pairbeat']), primary);
    },
  };
}

function upgradeStory(site: Site): Story {
  const [node1, node2] = site.hosts;
  const installed = (host: Host): Promise<string> => host.must(['dpkg-query', '--show', 'pairbeat*']);
  const isServing = async (): Promise<boolean> =>
    node1.hasAddress(serviceAddress) && /Online: \[ node1 node2/.test((await node1.run(['crm_mon', '-1'])).stdout);
  return {
    'a pair runs the previous release, with pairbeat-crm on one node': async () => {
      site.configure(['crm respawn', 'keepalive 500ms', 'deadtime 10', 'initdead 120']);
      await site.install(earlier, [node1]);
      await node2.must(['dpkg', '-i', site.share(earlier)]);
      const isOnline = async (): Promise<boolean> => /node1 node2/.test((await node1.run(['crm_mon', '-1'])).stdout);
      await waitUntil('both nodes are online', timeoutMs, isOnline, 1000);
      const input = `property stonith-enabled=false
primitive address IPaddr2 params ip=${serviceAddress} cidr_netmask=24 nic=eth0 op monitor interval=2s timeout=120s
location prefer address 100: node1
commit
`;
      await node1.must(['crm', 'configure'], { input });
      await waitUntil('node1 has the address', timeoutMs, isServing, 1000);
    },
    'unattended-upgrades does not install the release': async () => {
      await site.both((host) => type(host, `${commandsOf('README.md', 'apt')[0]}; apt update`));
      assert.match(await type(node1, 'apt list --upgradable'), /^pairbeat\//m);
      const before = await installed(node1);
      await node1.must(['unattended-upgrade']);
      assert.equal(await installed(node1), before);
    },
    '"apt upgrade" on both nodes at once replaces the daemons, and moves nothing': async () => {
      const answerers = await startClient(serviceAddress);
      const changes = await addressChangesDuring(node1, async () => {
        for (const output of await site.both((host) => type(host, 'sudo apt upgrade')))
          assert.match(output, /the resources kept running here|no resource ran here/);
        for (const host of site.hosts) {
          const pid = (await host.must(['systemctl', 'show', '--value', '-p', 'MainPID', 'heartbeat'])).trim();
          assert.equal(await host.must(['readlink', `/proc/${pid}/exe`]), '/usr/lib/pairbeat/runtime/libexec/node\n');
        }
        await waitUntil('both nodes are online', timeoutMs, isServing, 1000);
      });
      assert.ok(!changes.includes(serviceAddress), changes);
      assert.equal(answerers.size, 1);
      const upgraded = async (host: Host): Promise<string[]> =>
        (await installed(host))
          .split('\n')
          .flatMap((line) => (line.includes(`\t${version}-1.`) ? line.split('\t', 1) : []));
      assert.deepEqual(await site.both(upgraded), [['pairbeat', 'pairbeat-crm'], ['pairbeat']]);
    },
  };
}

const packages: readonly string[] = ['curl', 'dnf', 'rpm', 'sudo', 'unattended-upgrades'];
await enterHosts(import.meta.url, { packages, packageFile: earlier }, async (site: Site): Promise<number> => {
  const releases = await serveReleases(upload, address, clientAddress, tag);
  const fresh = await site.bootThirdHost('fresh');
  for (const host of [fresh, ...site.hosts]) prepareHost(host);
  await reportStory('apt', aptStory(fresh, releases));
  await reportStory('dnf', dnfStory(site, fresh, releases));
  await reportStory('upgrade', upgradeStory(site));
  return exitCode();
});
