/** `npm test -- task-fencing devices [STORY...]`: `pairbeat add fencing` with the stock agents, on whole hosts. `TASK_TRANSCRIPT=1` prints the output. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { devicePassword } from '../../support/fence-devices/mocks.ts';
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Host } from '../hosts/host.ts';
import { clientAddress } from '../hosts/network.ts';
import type { Site } from '../hosts/site.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { pairbeat, statusOn, until } from '../units/pair.ts';
import {
  bmcOf,
  devicePackages,
  giveFirmware,
  guestConfigs,
  ipmiPassword,
  redfishOf,
  showUuid,
  startBmcs,
  startLibvirt,
  startMocks,
} from './fencing/devices.ts';
import { cutPower } from './interrupt.ts';
import { activeHost, basePackages, initPair, isProtected, isServed, printState, serviceAddress } from './pair.ts';

/** Runs a command on a terminal. The further arguments are prompts, each with its answer. */
const typist = `import pexpect, sys
child = pexpect.spawn(sys.argv[1], encoding='utf8', timeout=120)
child.logfile_read = sys.stdout
child.delaybeforesend = 1
for prompt, answer in zip(sys.argv[2::2], sys.argv[3::2]):
    child.expect_exact(prompt)
    child.send(answer + '\\r')
child.expect(pexpect.EOF)
`;

function storiesOn(site: Site, third: Host): Record<string, Story> {
  const [node1, node2] = site.hosts;
  const words = (kind: string, user: string, ...rest: string[]): string[] => [
    ...['add', 'fencing', kind, ...rest, '--user', user, '--yes'],
    ...(rest.includes('--ssh-key')
      ? []
      : ['--password-file', kind === 'ipmi' ? '/root/ipmi-password' : '/root/password']),
  ];
  const [bmcs, swappedBmcs] = [site.hosts, [node2, node1]].map((hosts) =>
    hosts.map((host, at) => `node${at + 1}=${bmcOf(host)}`),
  ) as [string[], string[]];
  const redfish = site.hosts.map((host) => `${host.name}=${redfishOf(host)}`);
  const boots = (): Promise<string[]> => site.both((host) => host.must(['cat', '/proc/sys/kernel/random/boot_id']));
  const configuration = (): Promise<string> => node1.must(['crm', 'configure', 'show']);
  const isOnline = (): Promise<unknown> =>
    until('both nodes are online', async () =>
      /Online: \[ node1 node2 \]/.test((await node1.run(['crm_mon', '-1'])).stdout),
    );

  // A failed disk also shows no record, so the host itself must answer.
  const idle = 'test ! -e /var/lib/heartbeat/procedure.json && ! systemctl is-active pairbeat-resume';
  const hasEnded = (): Promise<unknown> =>
    until('the task has ended', async () => (await node1.run(['sh', '-c', idle])).code === 0);

  async function type(argv: readonly string[]): Promise<string> {
    const { stdout, stderr } = await node1.run(['pairbeat', ...argv]);
    if (process.env['TASK_TRANSCRIPT'] === '1') console.log(`# pairbeat ${argv.join(' ')}\n${stdout}${stderr}`);
    return `${stdout}${stderr}`.replace(/\s+/g, ' ');
  }

  async function hasNoFencing(): Promise<void> {
    assert.doesNotMatch(await configuration(), /stonith:|stonith-enabled=true/);
    for (const host of site.hosts) assert.doesNotMatch(await host.must(['ls', '/etc/ha.d']), /fencing/);
  }

  const refuses = (argv: readonly string[], reason: RegExp) => async (): Promise<void> => {
    const before = await boots();
    assert.match(await type(argv), reason);
    assert.deepEqual(await boots(), before);
    await hasNoFencing();
  };

  const provesByReset = (argv: readonly string[]) => async (): Promise<void> => {
    const before = await boots();
    const output = await type([...argv, '--reset']);
    assert.match(output, /This host is reset now/);
    await hasEnded();
    const journal = await node1.must(['journalctl', '-o', 'cat', '-u', 'pairbeat-resume', '-n', '25']);
    if (process.env['TASK_TRANSCRIPT'] === '1') console.log(journal);
    assert.equal((await configuration()).match(/Proved by a reset/g)?.length, 2, journal);
    assert.ok((await boots()).every((id) => !before.includes(id)));
    await isProtected(node1);
    await isServed();
    assert.match(await type([...argv, '--reset']), /already configured/);
  };

  /** A frozen host keeps its address until its power is cut. */
  async function failsOver(): Promise<void> {
    await isProtected(node1);
    const active = activeHost(site);
    let wasFenced = false;
    active.once('down', () => {
      wasFenced = true;
    });
    active.freeze();
    await until('the peer has the address', () => site.peerOf(active).hasAddress(serviceAddress));
    assert.ok(wasFenced);
    await isServed();
    await isOnline();
    await isProtected(node1);
  }

  async function removes(): Promise<void> {
    await type(['remove', 'fencing', '--yes']);
    await hasNoFencing();
    assert.match(await statusOn(node1), /UNPROTECTED/);
    await isServed();
  }

  const withReset = words('redfish', 'admin', ...redfish, '--insecure', '--reset');
  return {
    'ipmi-refusals': {
      'swapped BMCs are refused': refuses(words('ipmi', 'admin', ...swappedBmcs, '--reset'), /is that of node/),
      'a read-only account is refused': refuses(words('ipmi', 'viewer', ...bmcs), /but not switch its power/),
      'an unknown account is refused': refuses(words('ipmi', 'nobody', ...bmcs), /192.168.122.20. cannot be used/),
      'the host that lacks the agent is named': async () => {
        await node2.must(['chmod', '-x', '/usr/sbin/fence_ipmilan']);
        await refuses(words('ipmi', 'admin', ...bmcs), /not installed on node2,.* fence-agents-ipmilan/)();
        await node2.must(['chmod', '+x', '/usr/sbin/fence_ipmilan']);
      },
      'a dry run changes nothing': refuses(
        words('ipmi', 'admin', ...bmcs, '--dry-run', '--reset'),
        /which has its UUID.*dry run/,
      ),
      'the reset finds BMCs that answer but do not switch': async () => {
        third.write('/etc/bmc-read-only', '');
        const refusal = refuses(words('ipmi', 'admin', ...bmcs, '--reset'), /could not reset node2.*as it was before/);
        await refusal().finally(() => third.remove('/etc/bmc-read-only'));
      },
    },
    terminal: {
      'the passwords are not echoed, and the reset has its own question': async () => {
        const answers = [
          '201: ',
          ipmiPassword,
          '202: ',
          ipmiPassword,
          'this host too',
          'y',
          'Add the fence devices',
          'n',
        ];
        const command = `pairbeat add fencing ipmi ${bmcs.join(' ')} --user admin`;
        const screen = await node1.must(['python3', '-c', typist, command, ...answers]);
        assert.match(screen, /EACH NODE IS RESET.*not confirmed/s);
        assert.ok(!screen.includes(ipmiPassword));
        await hasNoFencing();
      },
    },
    ipmi: {
      '--yes resets nothing, and says what is unproved': async () => {
        const before = await boots();
        assert.match(
          await type(words('ipmi', 'admin', ...bmcs)),
          / PROTECTED: .*Not covered: if a node loses its power.*witness.*Not proved/,
        );
        assert.deepEqual(await boots(), before);
        const added = await configuration();
        assert.match(await type(words('ipmi', 'admin', ...bmcs)), /already configured/);
        assert.equal(await configuration(), added);
        assert.doesNotMatch((await node1.run(['crm', 'doctor'])).stdout, /fence-node/);
      },
      'each node is reset, also the one that runs the command': provesByReset(words('ipmi', 'admin', ...bmcs)),
      'only the files of root have the password': async () => {
        await node1.must(['sh', '-c', 'mkdir /root/r && cd /root/r && pairbeat report >/dev/null && tar xf *.gz']);
        const places = ['/etc/ha.d', '/var/lib/heartbeat', '/var/log', '/run/heartbeat', '/root/r'];
        for (const host of site.hosts) {
          const found = (await host.run(['grep', '-rlaF', '-D', 'skip', 'Kx9-', ...places])).stdout.trim().split('\n');
          assert.equal(found.length, 2, found.join());
          assert.equal(await host.must(['stat', '-c', '%a %U', ...found]), '600 root\n600 root\n');
        }
      },
      'a hung node is fenced, and the service moves': failsOver,
      'the devices are removed': removes,
    },
    split: {
      'only the passive node is fenced': async () => {
        await pairbeat(node1, ...words('ipmi', 'admin', ...bmcs));
        const active = activeHost(site);
        const before = site.strip.orders.length;
        const fenced = once(site.peerOf(active), 'down', { signal: AbortSignal.timeout(180_000) });
        await site.network.block();
        await fenced.finally(() => site.network.unblock());
        await isOnline();
        assert.ok(site.strip.orders.slice(before).every(({ target }) => target !== active.name));
      },
      'the devices are removed': removes,
    },
    swapped: {
      'without a UUID, the command needs the reset': async () => {
        await site.both((host) => showUuid(host, false));
        await refuses(words('ipmi', 'admin', ...bmcs), /repeat the command with --reset/)();
      },
      'the reset finds swapped BMCs, and leaves both hosts on': async () => {
        assert.match(await type(words('ipmi', 'admin', ...swappedBmcs, '--reset')), /machines are swapped/);
        assert.ok(node1.hasPower && node2.hasPower);
        await hasNoFencing();
        await isServed();
        await site.both((host) => showUuid(host, true));
      },
    },
    unidentified: {
      'the hosts have no UUID': () => site.both((host) => showUuid(host, false)),
      'the reset confirms the right BMCs': provesByReset(words('ipmi', 'admin', ...bmcs)),
      'the devices are removed': () => site.both((host) => showUuid(host, true)).then(removes),
    },
    libvirt: {
      'the guests run': () => startLibvirt(site, third),
      "a guest with the peer's name is refused": refuses(
        words('libvirt', 'admin', third.address, '--guest', 'node2=node2'),
        /is that of node1/,
      ),
      'a guest outside the pair is refused': refuses(
        words('libvirt', 'admin', third.address, '--guest', 'node2=mail'),
        /power off another machine/,
      ),
      'a read-only account is refused': refuses(words('libvirt', 'viewer', third.address), /but not switch its power/),
      'a user other than root finds the guests by their MAC addresses': async () => {
        await site.both((host) => showUuid(host, false));
        const output = await type(words('libvirt', 'admin', third.address));
        await site.both((host) => showUuid(host, true));
        assert.match(output, /node1 is the guest node2 .* MAC address.* PROTECTED: /);
      },
      'a key replaces the password, and each node is reset': provesByReset(
        words('libvirt', 'root', third.address, '--ssh-key', '/root/fencing-key'),
      ),
      'a hung node is fenced, and the service moves': failsOver,
      'a renamed guest ends the protection': async () => {
        await isProtected(node1);
        await third.must(['mv', '/etc/libvirt/hooks/qemu', '/root/hook']);
        third.write('/etc/libvirt/hooks/qemu', '#!/bin/sh\n', 0o755);
        await third.must(['virsh', 'destroy web-b; domrename web-b web-c; start web-c']);
        assert.match(await type(['fence-status']), /does not list web-b/);
      },
      'the devices are removed': removes,
    },
    'redfish-mock': {
      'an unknown certificate is refused': refuses(
        words('redfish', 'admin', ...redfish),
        /certificate .* cannot be verified/,
      ),
      'a read-only account is refused': refuses(words('redfish', 'viewer', ...redfish, '--insecure'), /but not switch/),
      'so is one that cannot read its role': refuses(
        words('redfish', 'hidden', ...redfish, '--insecure'),
        /but not switch/,
      ),
      'each node is reset': provesByReset(words('redfish', 'admin', ...redfish, '--insecure')),
      'a hung node is fenced, and the service moves': failsOver,
      'the devices are removed': removes,
    },
    'proxmox-mock': {
      'swapped guests are refused': refuses(
        words('proxmox', 'admin@pve', clientAddress, '--insecure', '--guest', 'node1=102'),
        /is that of node2/,
      ),
      'a read-only account is refused': refuses(
        words('proxmox', 'viewer@pve', clientAddress, '--insecure'),
        /but not switch/,
      ),
      'each node is reset': provesByReset(
        words('proxmox', 'admin@pve', `https://${clientAddress}:8006/`, '--insecure'),
      ),
      'a hung node is fenced, and the service moves': failsOver,
      'the devices are removed': removes,
    },
    'proxmox-locks': {
      'the devices are added': async () => {
        await pairbeat(node1, ...words('proxmox', 'admin@pve', clientAddress, '--insecure', '--no-reset'));
      },
      'a hibernated guest is neither started nor taken over until its memory is deleted': async () => {
        await isProtected(node1);
        const active = activeHost(site);
        const [peer, config] = [site.peerOf(active), guestConfigs[active.name]!];
        Object.assign(config, { lock: 'suspended', vmstate: 'local:state' });
        await active.powerOff();
        await until('the status names the remedy', async () => /--delete\s+vmstate/.test(await statusOn(peer)));
        if (process.env['TASK_TRANSCRIPT'] === '1') console.log(await statusOn(peer));
        assert.deepEqual([active.hasPower, await peer.hasAddress(serviceAddress)], [false, false]);
        Object.assign(config, { lock: undefined, vmstate: undefined });
        await until('the peer has the address', () => peer.hasAddress(serviceAddress));
        assert.equal(active.hasPower, false, 'A guest that was not running has been started.');
        await active.powerOn();
        await isOnline();
      },
      'a hung guest is fenced when its lock ends': async () => {
        await isProtected(node1);
        const config = guestConfigs[activeHost(site).name]!;
        config.lock = 'backup';
        setTimeout(() => Object.assign(config, { lock: undefined }), 20_000);
        await failsOver();
      },
      'the devices are removed': removes,
    },
    'both-off': {
      'a peer that is off when this host loses power is powered on again': async () => {
        const cut = once(node2, 'down').then(() => node1.powerOff());
        await Promise.all([type(withReset), cut]);
        await node1.powerOn();
        await hasEnded();
        await isProtected(node1);
        await removes();
      },
    },
    'power-cut': {
      'remove continues after a cut at each step': async () => {
        for (const step of [1, 2]) {
          await pairbeat(node1, ...withReset.filter((word) => word !== '--reset'));
          await cutPower(node1, ['remove', 'fencing', '--yes'], step);
          await isOnline();
          await hasNoFencing();
          await isServed();
        }
      },
    },
  };
}

await enterHosts(import.meta.url, { packages: [...basePackages, ...devicePackages] }, async (site) => {
  const third = await site.bootThirdHost('kvm');
  await site.both(async (host) => {
    host.write('/root/ipmi-password', `${ipmiPassword}\r\n`, 0o600);
    host.write('/root/password', `${devicePassword}\n`, 0o600);
    await giveFirmware(host);
  });
  await site.syncSetUp();
  await Promise.all([startBmcs(site, third), startMocks(site), initPair(site)]);
  // A device that does not switch is given up after this time.
  await site.hosts[0].must(['crm', 'configure', 'property', 'stonith-timeout=25s']);
  const stories = storiesOn(site, third);
  for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(stories)) {
    const story = stories[name] ?? assert.fail(`There is no story ${name}.`);
    if (await reportStory(name, story)) continue;
    await printState(site);
    await site.both((host) => showUuid(host, true));
    await site.hosts[0].run(['pairbeat', 'remove', 'fencing', '--yes']);
  }
  return exitCode();
});
