/** A rehearsal names drift, changes nothing outside its sandbox, and gives way to a takeover. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../../support/project-root.ts';
import type { AnyHost, AnySite } from '../hosts/any-host.ts';
import { waitUntil } from '../hosts/commands.ts';
import type { Step } from '../hosts/steps.ts';
import { addStrip, initPair, isProtected, isServed, serviceAddress } from '../tasks/pair.ts';
import { pairbeat, statusOn, systemctl, until } from '../units/pair.ts';
import { installServices, put, waysOut } from './shop.ts';

const shell = (host: AnyHost, script: string): Promise<string> => host.must(['sh', '-ec', script]);
const hasSandbox = async (host: AnyHost): Promise<boolean> =>
  (await host.run(['pgrep', '-f', 'sandbox.js job$'])).code === 0;
const scopesOn = (host: AnyHost): Promise<string> =>
  systemctl(host, 'list-units', '--all', '--no-legend', 'pairbeat-sandbox-*');

async function outputOfRehearsal(host: AnyHost, expectedCode: number, ...options: string[]): Promise<string> {
  const { code, stdout, stderr } = await host.run(['pairbeat', 'rehearse', ...options], { timeoutMs: 600_000 });
  assert.equal(code, expectedCode, stdout + stderr);
  return stdout;
}

const flat = (text: string): string => text.replace(/\s+/g, ' ');
const rehearse = async (host: AnyHost, code: number): Promise<string> => flat(await outputOfRehearsal(host, code));

function assertReadmeShows(output: string): void {
  const [, shown] = /^# pairbeat rehearse\n(.*?)^```/ms.exec(readFileSync(join(projectRoot, 'README.md'), 'utf8'))!;
  for (const line of shown!.split('\n').filter((each) => each !== '...'))
    assert.ok(output.includes(line), `The README shows "${line}", but the output is:\n${output}`);
}

/** What a unit could have changed on the host. */
const marksOn = async (host: AnyHost): Promise<string[]> =>
  (
    await shell(
      host,
      `journalctl --sync; cat /root/reached 2>/dev/null || true
       ls -d /etc/escaped /var/lib/escaped /srv/escaped /run/escaped /tmp/escaped /dev/shm/escaped /mnt/shared/escaped 2>/dev/null || true
       uname -n | grep escaped | sed 's/.*/name/'; journalctl -q -t escaped | sed 's/.*/journal/'; ipcs -q | grep ^0x | sed 's/.*/queue/'`,
    )
  )
    .split('\n')
    .filter((line) => line !== '');

const leftovers = async (host: AnyHost): Promise<string> =>
  (await scopesOn(host)) +
  (await shell(
    host,
    `grep -c . /proc/1/mountinfo; ls /run/heartbeat | grep -vc '^readiness-'; pgrep -cu shop || true; lsns -nt pid | wc -l; find /sys/fs/cgroup -name 'pairbeat-sandbox-*'`,
  ));

/** The anonymous memory of Pairbeat's processes and of systemd, and the files that are kept in memory. */
async function memoryKbOn(host: AnyHost): Promise<number> {
  const figures = await shell(
    host,
    `for pid in 1 $(pgrep -f 'bin/(heartbeat|planner|agent-host|readiness-check)[.]'); do sed -n 's/^RssAnon://p' /proc/$pid/status; done
     du -skx --exclude=journal /run /tmp /dev/shm /var/lib/heartbeat`,
  );
  return figures.split('\n').reduce((sum, line) => sum + (Number.parseInt(line, 10) || 0), 0);
}

/** A garbage collector's heap varies by some megabytes. */
const growthKbMax = 16_000;

/** The first step makes the pair. Of the others, only those run whose names contain one of the `words`, if there are any. */
export function stepsOn(site: AnySite, rounds: number, words: readonly string[]): Step[] {
  const [node1, node2] = site.hosts;
  const both = <Value>(work: (host: AnyHost) => Promise<Value>): Promise<Value[]> => Promise.all(site.hosts.map(work));
  const story: Record<string, () => Promise<unknown>> = {
    async 'a pair with separate /var, /var/log and /srv rehearses by itself after init and add service'() {
      await both((host) =>
        shell(
          host,
          `systemctl is-system-running --wait || true; mkdir /run/old-var; mount --bind --make-private /var /run/old-var
           for f in /var /var/log /srv; do mkdir -p $f; mount -t tmpfs -o mode=755 tmpfs $f; done
           cp -a /run/old-var/. /var; umount /run/old-var; systemctl restart systemd-journald`,
        ),
      );
      await initPair(site, '--deadtime', '10');
      await addStrip(site);
      await both(installServices);
      await pairbeat(node1, 'add', 'service', 'shop', '--url', `http://${serviceAddress}:8000/`, '--yes');
      const passedMs = async (): Promise<object> =>
        JSON.parse((await node2.run(['pairbeat', 'status', '--json'])).stdout).rehearsal?.passedMs ?? {};
      await waitUntil('both hosts have passed', 400_000, async () => Object.keys(await passedMs()).length === 2, 3000);
      await pairbeat(node1, 'rehearse', '--automatic', 'off');
      assert.match(await rehearse(node2, 0), /PASSED nginx on node2.*PASSED shop on node2/);
      assert.equal((await node2.run(['ls', '-A', '/var/lib/shop/started'])).code, 2);
    },
    async 'a late crash is a blocker, with the error from the log file, which other users do not see'() {
      await node2.must(['chmod', '600', '/srv/shop/42/page.txt']);
      const output = await outputOfRehearsal(node1, 1);
      assert.match(flat(output), /FAILED shop on node2 .*does not start or stay up.*EACCES for the page/);
      assertReadmeShows(output);
      assert.match(await statusOn(node1), /CANNOT FAIL OVER.*EACCES for the page/);
      const asNobody = await node1.run([
        'setpriv',
        '--reuid=65534',
        '--regid=65534',
        '--clear-groups',
        'pairbeat',
        'status',
        '--json',
      ]);
      assert.match(asNobody.stdout, /rehearsal/);
      assert.doesNotMatch(asNobody.stdout, /EACCES/);
      await node2.must(['chmod', '644', '/srv/shop/42/page.txt']);
    },
    async 'a failed request is explained by its own error, and not by that of a probed control port'() {
      await shell(node2, 'cd /srv/shop/42; cp -p page.txt /root; : >page.txt');
      const output = await outputOfRehearsal(node1, 1, '--json');
      await shell(node2, 'cp -p /root/page.txt /srv/shop/42');
      assert.match(output, /"TCP port 8001 of the loopback address"/, 'The control port was not probed.');
      assert.match(output, /the request \S+ passes on node1, but on node2 it fails/);
      assert.match(output, /"output": ?"[^"]*the page is empty/);
      assert.doesNotMatch(output, /invalid command/);
    },
    async 'an old release is named, and can be accepted'() {
      await node2.must(['ln', '-sfn', '41', '/srv/shop/current']);
      assert.match(await rehearse(node1, 1), /FAILED shop on node2 .*\/srv\/shop\/42\/page.txt/);
      await pairbeat(node1, 'readiness', 'accept');
      await isProtected(node1);
      await node2.must(['ln', '-sfn', '42', '/srv/shop/current']);
    },
    async 'the configuration test of a confined unit runs with its confinement'() {
      const dropIn = '/etc/systemd/system/nginx.service.d/confined.conf';
      await put(node2, dropIn, '[Service]\nReadOnlyPaths=/var/log/nginx\n', '644');
      await systemctl(node2, 'daemon-reload');
      const { stdout } = await node2.run(['pairbeat', 'readiness']);
      assert.match(stdout.replace(/\s+/g, ' '), /"nginx -t" fails: .*Read-only file system/);
      await shell(node2, `rm ${dropIn}; systemctl daemon-reload`);
    },
    async 'a client test runs inside, and one that fails on both hosts is no pass'() {
      await both((host) =>
        put(host, '/etc/ha.d/rehearsal.d/shop.sh', '#!/bin/sh\ncurl -fs "$PAIRBEAT_ADDRESS:8000" | grep -q new\n'),
      );
      assert.match(await rehearse(node1, 0), /the test \S+shop.sh/);
      await both((host) => put(host, '/etc/ha.d/rehearsal.d/shop.sh', '#!/bin/sh\ncurl -fsS http://192.0.2.9:5432\n'));
      assert.match(await rehearse(node1, 112), /NOT JUDGED shop on node2 .*remote database/);
      await both((host) => host.must(['rm', '/etc/ha.d/rehearsal.d/shop.sh']));
    },
    async 'a unit of root that tries every ordinary way out changes nothing, and outside it changes all'() {
      const dropIn = '/etc/systemd/system/nginx.service.d/ways-out.conf';
      await both(async (host) => {
        await put(host, '/usr/local/bin/ways-out', `${waysOut}logger -t tried ways-out; touch /run/tried\n`);
        await put(
          host,
          '/etc/ha.d/rehearsal.d/tried',
          '#!/bin/sh\ntest -e /run/tried -a -e /etc/escaped -a ! -e /dev/shm/made-device\n',
        );
        await put(host, dropIn, '[Service]\nExecStartPre=/usr/local/bin/ways-out\n');
        await shell(host, 'systemctl daemon-reload; systemctl start listener; systemctl start dbus || true');
        await until(
          'the listener runs',
          async () => (await host.run(['test', '-s', '/var/lib/listener.id'])).code === 0,
        );
      });
      await rehearse(node1, 0);
      assert.deepEqual(await both(marksOn), [[], []]);
      await node2.must(['/usr/local/bin/ways-out']);
      await until('the call over D-Bus has had its effect', async () => (await marksOn(node2)).includes('bus'));
      const marks = await marksOn(node2);
      await node2.must(['hostname', 'node2']);
      const expected =
        '/unix /unix-on-disk /abstract /loopback /network fifo systemd bus signal journal name queue /etc/escaped /srv/escaped /run/escaped /tmp/escaped /dev/shm/escaped /mnt/shared/escaped';
      assert.deepEqual(
        expected.split(' ').filter((mark) => !marks.includes(mark)),
        [],
      );
      await both((host) => shell(host, `rm ${dropIn} /etc/ha.d/rehearsal.d/tried; systemctl daemon-reload`));
    },
    async 'a killed command and repeated rehearsals leave nothing behind'() {
      const before = await both(leftovers);
      const killed = node1.run(['pairbeat', 'rehearse']);
      await waitUntil('the sandbox runs', 120_000, () => hasSandbox(node1), 200);
      await node1.must(['pkill', '-KILL', '-f', 'pairbeat rehearse$']);
      await killed;
      await until('the sandbox has ended', async () => (await scopesOn(node1)) === '');
      await rehearse(node1, 0);
      const firstKb = await both(memoryKbOn);
      for (let round = 0; round < rounds; round += 1) await rehearse(node1, 0);
      await until('nothing is left', async () => `${await both(leftovers)}` === `${before}`);
      const lastKb = await both(memoryKbOn);
      console.log(`The memory of the hosts was ${firstKb.join(' and ')} kB, and is ${lastKb.join(' and ')} kB.`);
      assert.ok(lastKb.every((kb, at) => kb < firstKb[at]! + growthKbMax));
    },
    async 'a forced move to a host on which the application crashes late fails, and says where the service is'() {
      await node2.must(['chmod', '600', '/srv/shop/42/page.txt']);
      const { code, stderr } = await node1.run(['pairbeat', 'move', '--force'], { timeoutMs: 300_000 });
      assert.equal(code, 1, stderr);
      assert.match(stderr.replace(/\s+/g, ' '), /shop.*service is on node[12]/);
      await node2.must(['chmod', '644', '/srv/shop/42/page.txt']);
      await pairbeat(node1, 'cleanup');
      await until(
        'the service is back on node1',
        async () => (await node1.run(['pairbeat', 'move', 'service', 'node1'])).code === 0,
      );
      await rehearse(node1, 0);
    },
    async 'a power cut of the active host ends the rehearsal, and the passive host serves'() {
      await put(node2, '/etc/ha.d/rehearsal.d/endless', '#!/bin/sh\nsleep 28\n');
      const command = node2.run(['pairbeat', 'rehearse'], { timeoutMs: 600_000 });
      await waitUntil(
        'the test runs',
        300_000,
        async () => (await node2.run(['pgrep', '-xf', 'sleep 28'])).code === 0,
        300,
      );
      await node1.powerOff();
      assert.equal((await command).code, 75);
      await isServed(`http://${serviceAddress}:8000/`);
      assert.equal(await scopesOn(node2), '');
    },
  };
  return Object.entries(story)
    .filter(([name], at) => at === 0 || words.length === 0 || words.some((word) => name.includes(word)))
    .map(([name, run]) => [name, () => run().then(() => undefined)]);
}
