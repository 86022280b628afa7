/** `npm test -- task-fencing agent [STORY...]`: `pairbeat add fencing AGENT` with the stock `fence_eps`, against a mock. `TASK_TRANSCRIPT=1` prints the output. */
import assert from 'node:assert/strict';
import { checkAnswer, keepStoredFiles } from '../../compatibility/contract/stories.ts';
import { devicePassword } from '../../support/fence-devices/mocks.ts';
import { StripMock } from '../../support/fence-devices/strip-mock.ts';
import { exitCode } from '../../support/results.ts';
import { plugCord, pullCord } from '../hosts/cord.ts';
import { enterHosts } from '../hosts/enter.ts';
import { clientAddress } from '../hosts/network.ts';
import type { Site } from '../hosts/site.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { pairbeat, statusOn, until } from '../units/pair.ts';
import { runToEnd, startStrip, stripAddresses, stripCommand, stripPackages } from './fencing/strip.ts';
import { activeHost, basePackages, initPair, isProtected, isServed, printState, serviceAddress } from './pair.ts';

function storiesOn(site: Site, strip: StripMock): Record<string, Story> {
  const [node1, node2] = site.hosts;
  const ip = `ip=${stripAddresses[0]}`;
  const configuration = (): Promise<string> => node1.must(['crm', 'configure', 'show']);
  const isOnline = (): Promise<unknown> =>
    until('both nodes are online', async () =>
      /Online: \[ node1 node2 \]/.test((await node1.run(['crm_mon', '-1'])).stdout),
    );

  async function type(argv: readonly string[]): Promise<string> {
    strip.switched.length = 0;
    const output = await runToEnd(node1, argv);
    if (process.env['TASK_TRANSCRIPT'] === '1') console.log(`# ${argv.join(' ')}\n${output}`);
    assert.ok(!output.includes(devicePassword));
    return output.replace(/\s+/g, ' ');
  }

  async function hasNoFencing(): Promise<void> {
    assert.doesNotMatch(await configuration(), /stonith:|stonith-enabled=true|fencing_topology/);
    for (const host of site.hosts) assert.doesNotMatch(await host.must(['ls', '/etc/ha.d']), /fencing/);
    await isServed();
  }

  async function refuses(argv: readonly string[], reason: RegExp, switched: readonly string[] = []): Promise<void> {
    assert.match(await type(argv), reason);
    assert.deepEqual(strip.switched, switched);
    await hasNoFencing();
  }

  async function failsOver(): Promise<void> {
    await isProtected(node1);
    const active = activeHost(site);
    let wasFenced = false;
    active.once('down', () => {
      wasFenced = true;
    });
    strip.switched.length = 0;
    active.freeze();
    await until('the peer has the address', () => site.peerOf(active).hasAddress(serviceAddress));
    assert.ok(wasFenced);
    await isOnline();
    await isServed();
  }

  async function removes(): Promise<void> {
    await pairbeat(node1, 'remove', 'fencing', '--yes');
    await hasNoFencing();
    assert.match(await statusOn(node1), /UNPROTECTED/);
  }

  const firstLevel = new StripMock();
  const twoStrips = [`ip=${stripAddresses.join(',')}`, 'node1:plug=01', 'node2:plug=02'];
  return {
    refusals: {
      'a missing agent names its package': () =>
        refuses(stripCommand().with(3, 'fence_apc_snmp'), /not installed on node1 and node2,.* fence-agents-apc-snmp /),
      'an outlet that the strip lacks is refused': () =>
        refuses(stripCommand([ip, 'node1:plug=01', 'node2:plug=09']), /existing physical plug/),
      'a wrong account is refused': () =>
        refuses(
          stripCommand().map((word) => word.replace('admin', 'nobody')),
          /cannot be used from node1/,
        ),
      'the reset is required': () =>
        refuses(
          stripCommand().filter((word) => word !== '--reset'),
          /repeat the command with --reset/,
        ),
    },
    swapped: {
      'the peer restores the power of the host that runs the command, which then names the right command': () =>
        refuses(
          stripCommand([ip, 'node1:plug=02', 'node2:plug=01']),
          /outlets are swapped.* run "pairbeat add fencing fence_eps \S+ node2:plug=02 node1:plug=01 username=admin --secret-param password@\/root\/strip-password --reset/,
          ['1/01 off', '1/01 on'],
        ),
      'the status points to the failure': async () => {
        await until('the status has the finding', async () => /pairbeat-resume/.test(await statusOn(node1)));
        await pairbeat(node1, 'resume');
      },
    },
    strip: {
      'each node is reset once': async () => {
        checkAnswer('add fencing AGENT --dry-run', await node1.must([...stripCommand(), '--dry-run', '--json']));
        const output = await keepStoredFiles('fencing-agent', site.hosts, () => type(stripCommand()));
        assert.match(output, /This host is reset now.* PROTECTED: /);
        assert.deepEqual(strip.switched, ['1/02 off', '1/02 on', '1/01 off', '1/01 on']);
      },
      'a repeated run changes nothing': async () => {
        assert.match(await type(stripCommand()), /already configured/);
        // The first run cannot answer, because it resets its own host.
        checkAnswer('add fencing AGENT', await node1.must([...stripCommand(), '--json']));
        assert.doesNotMatch((await node1.run(['crm', 'doctor'])).stdout, /fence-node/);
      },
      'only the files of root have the password': async () => {
        await node1.must(['sh', '-c', 'mkdir /root/r && cd /root/r && pairbeat report >/dev/null && tar xf *.gz']);
        const places = ['/etc/ha.d', '/var/lib/heartbeat', '/var/log', '/run/heartbeat', '/root/r'];
        for (const host of site.hosts) {
          const { stdout } = await host.run(['grep', '-rlaF', '-D', 'skip', devicePassword, ...places]);
          assert.equal(await host.must(['stat', '-c', '%a %U', ...stdout.trim().split('\n')]), '600 root\n600 root\n');
        }
      },
      'a hung node is fenced, and the service moves': failsOver,
      'the devices are removed': removes,
    },
    'second-level': {
      'the pair has a first level': async () => {
        await firstLevel.serve(1, clientAddress, 8083);
        firstLevel.wire({ '1/01': node1, '1/02': node2 });
        node1.write('/usr/local/bin/password', '#!/bin/sh\ncat /root/strip-password\n', 0o700);
        node2.write('/usr/local/bin/password', node1.read('/usr/local/bin/password'), 0o700);
        const login = `ip=${clientAddress}:8083 username=admin password_script=/usr/local/bin/password`;
        const lines = site.hosts.map(
          ({ name, number }) =>
            `primitive fence-${name} stonith:fence_eps params ${login} plug=0${number} pcmk_host_list=${name} pcmk_delay_max=5s\n`,
        );
        await node1.must(['crm', 'configure'], { input: `${lines.join('')}property stonith-enabled=true\ncommit\n` });
        await isProtected(node1);
      },
      'the test resets each node through the new device': async () => {
        await site.syncSetUp();
        assert.match(await type(stripCommand()), /as the first level: fence-node1, fence-node2.* PROTECTED: /);
        assert.deepEqual(strip.switched, ['1/02 off', '1/02 on', '1/01 off', '1/01 on']);
      },
      'a first level that is dead with its host is passed over': async () => {
        const active = activeHost(site);
        firstLevel.isSilent = true;
        await pullCord(active);
        await until('the peer has the address', () => site.peerOf(active).hasAddress(serviceAddress));
        if (process.env['TASK_TRANSCRIPT'] === '1') console.log(await pairbeat(site.peerOf(active), 'timeline'));
        const { fencing } = JSON.parse((await site.peerOf(active).run(['pairbeat', 'status', '--json'])).stdout);
        firstLevel.isSilent = false;
        await plugCord(active);
        await isOnline();
        assert.deepEqual(
          fencing.history.map(({ device }: { device: string }) => device),
          [`fence-${active.name}-power`],
        );
      },
      'both levels are removed': removes,
    },
    'two-supplies': {
      'a host that stays up on its second supply fails the test': async () => {
        strip.wire({ '1/01': node1, '2/01': node1, '1/02': node2, '2/02': node2 });
        await refuses(stripCommand(), /node2 kept running.*second power supply/, ['1/02 off', '1/02 on']);
      },
      'both outlets are off before either is switched on': async () => {
        assert.match(await type(stripCommand(twoStrips)), / PROTECTED: /);
        assert.deepEqual(strip.switched.slice(0, 4), ['1/02 off', '2/02 off', '1/02 on', '2/02 on']);
        await failsOver();
        assert.deepEqual(strip.switched, ['1/02 off', '2/02 off', '1/02 on', '2/02 on']);
      },
      'nothing is confirmed while one outlet stays on': async () => {
        await node1.must(['crm', 'configure', 'property', 'stonith-timeout=8s']);
        strip.outlets.get('2/02')!.isStuck = true;
        const { code } = await node1.run(['stonith_admin', '--reboot', 'node2']);
        strip.outlets.get('2/02')!.isStuck = false;
        assert.notEqual(code, 0);
        await until('the other outlet is on again', () => strip.outlets.get('1/02')!.isOn);
      },
      'the devices and their levels are removed': removes,
    },
  };
}

await enterHosts(import.meta.url, { packages: [...basePackages, ...stripPackages] }, async (site) => {
  const strip = await startStrip(site);
  await site.syncSetUp();
  await initPair(site);
  const stories = storiesOn(site, strip);
  for (const name of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(stories)) {
    strip.wire({ '1/01': site.hosts[0], '1/02': site.hosts[1] });
    if (await reportStory(name, stories[name] ?? assert.fail(`There is no story ${name}.`))) continue;
    await printState(site);
    await site.hosts[0].run(['pairbeat', 'remove', 'fencing', '--yes']);
  }
  return exitCode();
});
