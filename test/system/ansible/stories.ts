/** The stories of the role. The steps of each build on each other. */
import assert from 'node:assert/strict';
import { readdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { must, waitUntil } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import { packageFilesOf } from '../hosts/packages.ts';
import { releaseFiles } from '../hosts/release.ts';
import type { Site } from '../hosts/site.ts';
import type { Story } from '../hosts/steps.ts';
import type { Controller, Variables } from './controller.ts';
import { activeOf, address, crm, erase, unchanged, undisturbed, versionOn } from './observe.ts';

export interface Scene {
  readonly site: Site;
  readonly ansible: Controller;
  /** The package of the previous release. */
  readonly earlier: string;
}

type Mode = 'crm' | 'haresources';

function firstRun({ site, ansible }: Scene, variables: Variables): Story {
  ansible.variables = { ...ansible.variables, ...variables };
  return { 'the first run starts the service on one host': () => ansible.apply().then(() => activeOf(site)) };
}

function secondRun({ site, ansible }: Scene): Story {
  const repeat = async (): Promise<void> => assert.deepEqual((await ansible.apply()).changed, []);
  return { 'a second run changes nothing': () => undisturbed(site, () => unchanged(site, repeat)) };
}

function setUp(scene: Scene, mode: Mode): Story {
  const { site, ansible } = scene;
  return {
    'check mode leaves new hosts empty': () =>
      unchanged(site, async () => assert.ok((await ansible.apply({}, '--check')).changed.length > 0)),
    ...firstRun(scene, { pairbeat_mode: mode }),
    ...secondRun(scene),
    'a reinstalled first host gets the key of its peer': async () => {
      const [node1, node2] = site.hosts;
      const key = node2.read('/etc/ha.d/authkeys');
      await node1.must(['systemctl', 'stop', 'heartbeat']);
      await waitUntil('node2 serves', 120_000, () => activeOf(site).then(Boolean, () => false));
      await undisturbed(site, () => erase(node1).then(() => ansible.apply()));
      for (const host of site.hosts) assert.equal(host.read('/etc/ha.d/authkeys'), key);
    },
  };
}

/** These runs name no package, which makes them faster. */
function onInstalledHosts(scene: Scene, mode: Mode): Story {
  return {
    'the package is installed by hand': () => scene.site.installBesidePacemaker(),
    ...firstRun(scene, { pairbeat_mode: mode, pairbeat_packages: [] }),
  };
}

function change(scene: Scene, mode: Mode): Story {
  const { site, ansible } = scene;
  const changed: Variables = {
    pairbeat_deadtime: 12,
    pairbeat_ha_cf: 'realtime off',
    pairbeat_links: ['192.168.122.10{{ inventory_hostname[-1] }}', '10.9.9.{{ inventory_hostname[-1] }}'],
    pairbeat_services: ['nginx', 'idle@a.service'],
  };
  for (const host of site.hosts)
    host.write('/etc/systemd/system/idle@.service', '[Service]\nExecStart=sleep infinity\n');
  return {
    ...onInstalledHosts(scene, mode),
    'check mode shows a change without making it': () =>
      unchanged(site, async () => assert.match((await ansible.apply(changed, '--check')).output, /^\+ucast eth1/m)),
    'new timings, a new link and a new service move nothing': () =>
      undisturbed(site, async (active) => {
        await ansible.apply(changed);
        await waitUntil(
          'the new service runs',
          120_000,
          async () => (await active.run(['systemctl', 'is-active', 'idle@a'])).code === 0,
        );
        for (const host of site.hosts)
          assert.match((await host.run(['pairbeat', 'status', '--json'])).stdout, /"deadtimeMs": 12000.*ucast\/eth1/s);
      }),
    'a permitted outage changes the address': async () => {
      await ansible.apply({ ...changed, pairbeat_address: '192.168.122.99/24', pairbeat_allow_outage: true });
      await waitUntil('the new address is up', 120_000, () =>
        site.hosts.some((host) => host.hasAddress('192.168.122.99')),
      );
      assert.equal(site.hosts.filter((host) => host.hasAddress('192.168.122.99')).length, 1);
      assert.ok(!site.hosts.some((host) => host.hasAddress(address)));
    },
  };
}

function mistakes(scene: Scene, mode: Mode): Story {
  const { site, ansible } = scene;
  const refused =
    (reason: RegExp, variables: Variables, ...options: string[]) =>
    (): Promise<void> =>
      undisturbed(site, () => unchanged(site, () => ansible.refuse(reason, variables, ...options)));
  const onNode2 = "{{ 'no_such_directive 1' if inventory_hostname == 'node2' else 'debug 1' }}";
  return {
    ...onInstalledHosts(scene, mode),
    'one host alone is refused': refused(/exactly the two hosts/, {}, '--limit', 'node1'),
    'the other mode is refused': refused(/does not convert/, { pairbeat_mode: mode === 'crm' ? 'haresources' : 'crm' }),
    'a mistake for one host changes neither': refused(/no_such_directive/, { pairbeat_ha_cf: onNode2 }),
    'a missing unit is refused': refused(/absent/, { pairbeat_services: ['nginx', 'absent'] }),
    'an invalid address is refused': refused(/300/, {
      pairbeat_address: '192.168.122.300/24',
      pairbeat_allow_outage: true,
    }),
    'an outage needs permission': refused(/pairbeat_allow_outage/, { pairbeat_address: '192.168.122.99/24' }),
    'a forgotten service keeps running': refused(/nginx/, { pairbeat_services: [] }),
  };
}

function manualChanges(scene: Scene): Story {
  const { site, ansible } = scene;
  const [node1] = site.hosts;
  return {
    ...onInstalledHosts(scene, 'crm'),
    'a stopped service stays stopped, and fencing stays on': async () => {
      await crm(node1, '-w', 'resource', 'stop', 'service');
      await crm(node1, '-w', '-F', 'configure', 'property', 'stonith-enabled=true');
      await unchanged(site, async () => assert.deepEqual((await ansible.apply()).changed, []));
      await unchanged(site, () => ansible.refuse(/would end a stop/, { pairbeat_address: '192.168.122.99/24' }));
    },
    'a witness and foreign files are not overwritten': async () => {
      node1.write('/etc/ha.d/pairbeat.conf', 'witness qnetd 127.0.0.1 name=pair\n');
      node1.write('/etc/ha.d/ha.cf', node1.read('/etc/ha.d/ha.cf').replace(/^#.*/, ''));
      await unchanged(site, () => ansible.refuse(/pairbeat_adopt.*lose its witness/));
    },
    'an adoption prints no line of a private file, and keeps its mode': async () => {
      node1.write('/etc/ha.d/pairbeat.conf', '# planted-line\n');
      await node1.must(['chmod', '600', '/etc/ha.d/pairbeat.conf']);
      assert.doesNotMatch((await ansible.apply({ pairbeat_adopt: true })).output, /planted-line/);
      assert.equal(statSync(node1.path('/etc/ha.d/pairbeat.conf')).mode & 0o777, 0o600);
    },
  };
}

function blockedPort(scene: Scene): Story {
  const { site, ansible } = scene;
  return {
    'nodes that cannot meet get no resources, however often the role runs': async () => {
      await site.network.dropUdp(true);
      for (let run = 0; run < 2; run++) await ansible.refuse(/Allow UDP port 694/, { pairbeat_timeout: 2 });
      for (const host of site.hosts) assert.ok(!host.read('/etc/ha.d/haresources').includes(address));
      await site.network.dropUdp(false);
    },
    ...firstRun(scene, { pairbeat_mode: 'haresources' }),
  };
}

function upgrade(scene: Scene): Story {
  const { site, ansible, earlier } = scene;
  const optional = join(dirname(site.packageFile), 'optional');
  const current = [site.packageFile, ...readdirSync(optional).map((name) => join(optional, name))];
  const previous: Variables = { pairbeat_packages: packageFilesOf(earlier).map((path) => site.share(path)) };
  const installedAt = (host: Host): number => statSync(host.path('/usr/lib/pairbeat/package.json')).ctimeMs;
  return {
    ...firstRun(scene, previous),
    'a standby that keeps its old daemon ends the upgrade': () =>
      undisturbed(site, async (active, standby) => {
        const before = await versionOn(active);
        ansible.variables = { ...ansible.variables, pairbeat_packages: current.map((path) => site.share(path)) };
        // The daemon refuses its restart while a file has an error, but apt succeeds.
        standby.write('/etc/apt/apt.conf.d/fault', 'DPkg::Pre-Invoke {"echo mistake >>/etc/ha.d/ha.cf";};\n');
        await ansible.refuse(/Restart the daemon/).finally(() => standby.remove('/etc/apt/apt.conf.d/fault'));
        assert.notEqual(await versionOn(standby), before);
        assert.equal(await versionOn(active), before);
      }),
    'the next run completes it, and moves nothing': () =>
      undisturbed(site, async (active, standby) => {
        await ansible.apply();
        assert.equal(await versionOn(active), await versionOn(standby));
        for (const host of site.hosts) {
          const { uptimeMs } = JSON.parse((await host.run(['pairbeat', 'status', '--json'])).stdout) as {
            uptimeMs: number;
          };
          assert.ok(uptimeMs < Date.now() - installedAt(host), `${host.name} runs its old daemon`);
        }
      }),
    ...secondRun(scene),
    'a downgrade is refused': () => unchanged(site, () => ansible.refuse(/downgrade/, previous)),
  };
}

function rpmWithIpv6(scene: Scene): Story {
  const { site } = scene;
  return {
    "rpm's database is told of Debian's libraries": async () => {
      const spec = join(site.shared, 'system.spec');
      const provides = 'Provides: /bin/sh, nftables, glibc = 2.41, libgcc_s.so.1()(64bit), libstdc++.so.6()(64bit)';
      const tags = 'Name: system\nVersion: 1\nRelease: 1\nSummary: Debian\nLicense: MIT\nBuildArch: noarch';
      writeFileSync(spec, `${tags}\n${provides}\n%description\n%files\n`);
      await must(['rpmbuild', '-bb', '--define', `_topdir ${site.shared}`, spec]);
      await site.both(async (host) => {
        await host.must(['rpm', '--install', '/mnt/shared/RPMS/noarch/system-1-1.noarch.rpm']);
        await host.must(['ip', 'address', 'add', `fd00::${host.number}/64`, 'dev', 'eth1', 'nodad']);
      });
    },
    ...firstRun(scene, {
      pairbeat_packages: [site.share(releaseFiles().rpm)],
      pairbeat_links: ['fd00::{{ inventory_hostname[-1] }}'],
    }),
    ...secondRun(scene),
  };
}

export const stories: Readonly<Record<string, (scene: Scene) => Story>> = {
  lint: ({ ansible }) => ({ 'ansible-lint finds nothing': () => ansible.lint() }),
  crm: (scene) => setUp(scene, 'crm'),
  haresources: (scene) => setUp(scene, 'haresources'),
  'crm-change': (scene) => change(scene, 'crm'),
  'haresources-change': (scene) => change(scene, 'haresources'),
  'crm-mistakes': (scene) => mistakes(scene, 'crm'),
  'haresources-mistakes': (scene) => mistakes(scene, 'haresources'),
  'manual-changes': manualChanges,
  'blocked-port': blockedPort,
  upgrade,
  // This one is the last, because `erase` removes only Debian packages.
  rpm: rpmWithIpv6,
};
