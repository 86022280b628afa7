/** `npm test -- task-new-hosts restore`: a pair with many features is backed up, wiped and restored, and real clients judge it. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { exitCode } from '../../support/results.ts';
import { packages } from '../every-feature/pair.ts';
import { installProject, onlyWriter, projectFile } from '../every-feature/project.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Host } from '../hosts/host.ts';
import { clientAddress } from '../hosts/network.ts';
import type { Site } from '../hosts/site.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { schema } from '../postgresql/clients.ts';
import { createCluster, serviceAddress as databaseAddress, sql } from '../postgresql/pair.ts';
import { Session } from '../postgresql/session.ts';
import { pairbeat, runningOn, starts, systemctl, until } from '../units/pair.ts';
import { addPostgresql } from './database-pair.ts';
import { pressCtrlC } from './interrupt.ts';
import { activeHost, addStrip, initPair, isProtected, isServed, printState, serviceAddress } from './pair.ts';
import { backupFile, rebuildFromBackup, saveInstalledHosts } from './rebuild.ts';
import { shell } from './replace-hosts.ts';
import { configuration, isRefused, passiveHost, task } from './services/shop.ts';
import { password, signIn, signInAtBoth } from './web-client.ts';

const restore = ['restore', backupFile];
const shopUnit = '[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n';
const mails: string[] = [];

async function receiveMails(): Promise<void> {
  const server = createServer((socket) => {
    let mail: string | undefined;
    socket.on('error', () => {}).write('220 ready\r\n');
    createInterface({ input: socket })
      .on('error', () => {})
      .on('line', (line) => {
        if (mail !== undefined && line !== '.') {
          mail += `${line}\n`;
          return;
        }
        if (mail !== undefined) mails.push(mail);
        mail = line === 'DATA' ? '' : undefined;
        socket.write(line === 'DATA' ? '354 go on\r\n' : line === 'QUIT' ? '221 bye\r\n' : '250 ok\r\n');
      });
  });
  await once(server.listen(2525, clientAddress).unref(), 'listening');
}

/** Returns the files of a host that a restore must bring back unchanged. */
const choicesOf = (host: Host): Promise<string> =>
  shell(
    host,
    `cd /etc/ha.d; find . -type f ! -name pairbeat.conf -printf '%m %u:%g ' -exec md5sum {} ';' | sort
    cd /var/lib/heartbeat; md5sum unit-guard.json health-failover.json requests.json
    grep -o '"ignored":.*' compared.json`,
  );

async function queryAsClient(query: string): Promise<string | undefined> {
  const session = new Session(databaseAddress, 2000);
  const rows = (await session.logIn('client')) ? await session.query(query) : undefined;
  session.close();
  return rows?.[0];
}

function story(site: Site, node1: Host, node2: Host): Story {
  let [choices, constraints]: [string[], string[]] = [[], []];
  const constraintsNow = async (): Promise<string[]> =>
    (await configuration(node1)).match(/^(colocation|order|location) .*/gm)!.toSorted();
  return {
    'a pair gets fencing, copied files, an alert, the page, an acceptance, a Compose project and a database':
      async () => {
        await Promise.all([site.install(), receiveMails()]);
        await site.both(async (host) => {
          host.write('/etc/systemd/system/shop.service', shopUnit);
          await systemctl(host, 'enable', 'nginx');
          await createCluster(host);
          await installProject(host);
        });
        await saveInstalledHosts(site);
        await sql(node1, schema, 'insert into ledger values (7)');
        node1.write('/etc/nginx/conf.d/own.conf', 'server { listen 8081; return 200 "own"; }\n');
        writeFileSync(join(site.shared, 'password'), `${password}\n`);
        await initPair(site);
        await addStrip(site);
        await task(node1, 'add', 'files', '/etc/nginx');
        await task(
          node1,
          'add',
          'alert',
          'ops@example.com',
          '--smtp',
          `${clientAddress}:2525`,
          '--smtp-tls',
          'opportunistic',
        );
        await task(node1, 'add', 'web', '--password-file', '/mnt/shared/password');
        await task(node1, 'add', 'service', projectFile);
        await node1.must(addPostgresql);
        await task(node1, 'add', 'service', 'shop', '--with', 'postgresql');
        await node1.run(['pairbeat', 'readiness', 'accept', '--always', '/etc/motd']);
        node2.write('/etc/ha.d/only-here', 'node2\n', 0o600);
        await signInAtBoth(site);
        [choices, constraints] = [[...(await site.both(choicesOf))], await constraintsNow()];
        assert.match(choices[1]!, /"\/etc\/motd"/);
      },
    'a restore is refused while the pair exists': async () => {
      console.log(await pairbeat(node1, 'backup', backupFile));
      await systemctl(node2, 'start', 'ssh');
      await isRefused(node1, restore, 'restore-configured');
      await pairbeat(node1, 'maintenance', 'on');
    },
    'both hosts are wiped, and one command restores the pair without its database': () =>
      rebuildFromBackup(site, {
        paths: ['/etc/nginx'],
        primary: site.hosts.find((host) => host.hasAddress(databaseAddress))!,
        async prepare() {
          await shell(node2, `ip address add ${serviceAddress}/24 dev eth0`);
          await isRefused(node1, restore, 'restore-address-in-use');
          await shell(node2, `ip address del ${serviceAddress}/24 dev eth0`);
          assert.equal(node1.read('/etc/ha.d/authkeys'), '');
          assert.match((await pressCtrlC(node1, [...restore, '--yes'], 2)).stderr, /changes so far stay/);
        },
        async inspect() {
          // On a fast machine, the edit precedes the first comparison in the background.
          passiveHost(site).write('/etc/nginx/conf.d/early.conf', 'server { listen 8082; return 200 "early"; }\n');
          await isServed(`http://${serviceAddress}:8081/`);
          assert.doesNotMatch(mails.join(), /without a result/);
          assert.deepEqual((await site.both((host) => runningOn(host, ['shop']))).flat(), []);
          assert.ok(!site.hosts.some((host) => host.hasAddress(databaseAddress)), 'The empty database is served.');
        },
      }),
    'the site, the project, the page and the database serve, and the passive host does not start nginx': async () => {
      await isProtected(node1);
      assert.equal(await starts(passiveHost(site), 'nginx'), false);
      assert.equal(await onlyWriter(site), activeHost(site));
      // The client still trusts only the certificate from before the wipe.
      await site.both((host) => signIn(site, host.address));
      assert.equal(await queryAsClient('select max(number) from ledger'), '7');
      await until('shop runs', async () => (await runningOn(node1, ['shop'])).length === 1);
    },
    'an edit directly after the restore is copied': () => isServed(`http://${serviceAddress}:8082/`),
    'each host has its own files and settings again, and the printed commands have restored the constraints':
      async () => {
        assert.deepEqual(await site.both(choicesOf), choices);
        assert.deepEqual(await constraintsNow(), constraints);
      },
    'after a power cut, the peer serves and sends a mail': async () => {
      mails.length = 0;
      await node1.powerOff();
      await until(
        'the database is served',
        async () => (await queryAsClient('select max(number) from ledger')) === '7',
      );
      await isServed(`http://${serviceAddress}:8081/`);
      await until('a mail has arrived', () => mails.some((mail) => /^Subject:.*node2/m.test(mail)));
    },
  };
}

await enterHosts(import.meta.url, { packages }, async (site) => {
  if (!(await reportStory('restore', story(site, ...site.hosts)))) await printState(site);
  return exitCode();
});
