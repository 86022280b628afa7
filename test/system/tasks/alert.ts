/** `npm test -- task-reports alert [STORY...]`: `pairbeat add alert` and `remove alert`, with OpenSMTPD on a third host. */
import assert from 'node:assert/strict';
import { readdirSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { Host } from '../hosts/host.ts';
import { clientAddress } from '../hosts/network.ts';
import type { Site } from '../hosts/site.ts';
import { issue, runStories, settingsOf, type, until } from './alert-and-web-lab.ts';
import { cutPower } from './interrupt.ts';
import { activeHost, isProtected, isServed } from './pair.ts';

const relayAddress = '192.168.122.103';
const password = `,+;"cb)4 Ew#HD6*$ä'`;
const inbox = '/home/ops/Maildir/new';
let relay: Host;

const adding = (server: string, ...more: string[]): string[] => [
  ...['add', 'alert', 'ops@example.com', '--smtp', server, '--smtp-user', 'ha@example.com'],
  ...['--password-file', '/mnt/shared/password', '--ca-file', '/mnt/shared/ca.pem', '--yes', ...more],
];
const removing = ['remove', 'alert', '--yes'];
const mails = (): string[] => readdirSync(relay.path(inbox)).map((name) => relay.read(join(inbox, name)));
const emptyInbox = (): Promise<string> => relay.must(['find', inbox, '-type', 'f', '-delete']);
const hasTests = (): Promise<unknown> =>
  until('a test of each node has arrived', () =>
    ['node1', 'node2'].every((node) => mails().some((mail) => mail.includes(`OK ${node}: This is a test`))),
  );

async function startRelay(site: Site): Promise<void> {
  relay = await site.bootThirdHost('relay');
  await issue(site, 'relay', `IP:${relayAddress}`);
  writeFileSync(join(site.shared, 'password'), `\ufeff${password}\r\n`);
  // OpenSMTPD does not start without this file.
  await relay.must(['install', '-D', '/mnt/shared/ca.pem', '/etc/ssl/certs/ca-certificates.crt']);
  await relay.must(['useradd', '-m', 'ops']);
  await relay.must(['runuser', '-u', 'ops', '--', 'mkdir', '-p', inbox]);
  await relay.must(['install', '-m', '600', '/mnt/shared/relay.key', '/mnt/shared/relay.pem', '/etc/']);
  const hash = (await relay.must(['openssl', 'passwd', '-6', '-stdin'], { input: `${password}\n` })).trim();
  const listeners = ['587 tls-require', '465 smtps', '2465 smtps'].map(
    (how) => `listen on ${relayAddress} port ${how} pki own auth <logins>\n`,
  );
  relay.write(
    '/etc/smtpd.conf',
    `pki own cert "/etc/relay.pem"
pki own key "/etc/relay.key"
table logins { "ha@example.com" = "${hash}" }
table users { "ops@example.com" = "ops" }
listen on ${relayAddress} port 25
${listeners.join('')}action inbox maildir virtual <users>
match from auth for domain "example.com" action inbox
`,
  );
  await relay.must(['systemctl', 'restart', 'opensmtpd']);
}

async function isUndone(site: Site, words: readonly string[], answer: RegExp, input?: string): Promise<void> {
  const before = await settingsOf(site);
  const output = await type(site.hosts[0], words, 69, input);
  assert.match(output, answer);
  assert.match(output, /The changes were undone/);
  assert.deepEqual(await settingsOf(site), before);
  for (const host of site.hosts)
    assert.doesNotMatch(
      await host.must(['pairbeat', 'reload', '--dry-run']),
      /alert_/,
      'the daemon has the former lines',
    );
}

async function survivesCut({ hosts }: Site): Promise<void> {
  const [node1] = hosts;
  const words = adding(relayAddress);
  await emptyInbox();
  await cutPower(node1, words, 2);
  await hasTests();
  await isProtected(node1);
  assert.match(await type(node1, [...words, '--json']), /"outcome": ?"unchanged"/);
  await cutPower(node1, removing, 2);
  for (const host of hosts) assert.equal(host.read('/etc/ha.d/alert-password'), '');
}

await runStories(
  import.meta.url,
  {
    failures: {
      'a wrong password is undone with the answer of the relay': (site) =>
        isUndone(site, adding(relayAddress, '--password-file', '-'), /from node1 .* 535 /, 'wrong password\n'),
      'a relay without TLS gets no password': (site) => isUndone(site, adding(`${relayAddress}:25`), /STARTTLS/),
      'an unknown authority is refused': (site) =>
        isUndone(site, adding(relayAddress).toSpliced(9, 2), /certificate.*--ca-file/),
      'a relay that wants a login refuses without one': (site) =>
        isUndone(
          site,
          ['add', 'alert', 'ops@example.com', '--smtp', relayAddress, '--smtp-tls', 'opportunistic', '--yes'],
          / 550 /,
        ),
      'a relay without TLS gets no mail': (site) =>
        isUndone(site, ['add', 'alert', 'ops@example.com', '--smtp', relayAddress, '--yes'], /STARTTLS/),
      'a host without a mail server is told of --smtp': (site) =>
        isUndone(site, ['add', 'alert', 'ops@example.com', '--yes'], /localhost:25.*--smtp/),
      async 'a relay that only one node reaches fails with the name of the other'(site) {
        const rule = 'add table ip t; add chain ip t in { type filter hook input priority 0; }; add rule ip t in';
        await relay.must(['nft', `${rule} ip saddr ${site.hosts[1].address} tcp dport 587 reject`]);
        await isUndone(site, adding(relayAddress), /from node2 .* failed/).finally(() =>
          relay.must(['nft', 'delete table ip t']),
        );
      },
    },
    relay: {
      async 'TLS from the start works on port 465 and on another port'({ hosts: [, node2] }) {
        for (const words of [adding(`${relayAddress}:465`), adding(`${relayAddress}:2465`, '--smtp-tls', 'implicit')]) {
          await emptyInbox();
          await type(node2, words);
          await hasTests();
        }
      },
      async 'STARTTLS works, and a second run changes nothing'(site) {
        await emptyInbox();
        await type(site.hosts[0], adding(`${relayAddress}:587`));
        await hasTests();
        const before = await settingsOf(site);
        assert.match(await type(site.hosts[1], adding(relayAddress, '--json')), /"outcome": ?"unchanged"/);
        assert.deepEqual(await settingsOf(site), before);
      },
      async 'a webhook from standard input gets a test of each node'({ hosts }) {
        const bodies: string[] = [];
        const server = createServer(async (request, response) =>
          response.end(String(bodies.push(await text(request)))),
        );
        server.listen(8080, clientAddress).unref();
        const url = `http://${clientAddress}:8080/hooks/secret-token-of-the-hook`;
        assert.doesNotMatch(
          await type(hosts[0], ['add', 'alert', '-', '--plain-http', '--yes'], 0, `${url}\n`),
          /secret-token/,
        );
        assert.equal(bodies.filter((body) => body.includes('"kind":"test"')).length, 2);
        for (const host of hosts) assert.equal(statSync(host.path('/etc/ha.d/pairbeat.conf')).mode & 0o777, 0o600);
      },
      async 'a power cut of either node sends a mail'(site) {
        for (const _ of site.hosts) {
          await isProtected(site.hosts[0]);
          await emptyInbox();
          const victim = activeHost(site);
          await victim.powerOff();
          const subject = new RegExp(`^Subject: .*PROBLEM.${site.peerOf(victim).name}`, 'm');
          await until('the mail has arrived', () => mails().some((mail) => subject.test(mail)));
          console.log(mails().find((mail) => subject.test(mail)));
          await isServed();
          await victim.powerOn();
          await isProtected(victim);
        }
      },
      async 'only its own file has the password'({ hosts }) {
        for (const host of hosts) {
          assert.equal(statSync(host.path('/etc/ha.d/alert-password')).mode & 0o777, 0o600);
          const collect =
            'pairbeat report --output r.tgz; tar xf r.tgz; pairbeat status --json >status; journalctl >journal';
          await host.must([
            'sh',
            '-c',
            `mkdir /root/seen && cd /root/seen && { ${collect}; } && test -s */pairbeat.conf`,
          ]);
          const found = await host.run([
            'grep',
            '-rlF',
            'Ew#HD6',
            '/root',
            '/var/log',
            '/var/lib/heartbeat',
            '/run/heartbeat',
            '/etc',
          ]);
          assert.equal(found.stdout, '/etc/ha.d/alert-password\n');
        }
      },
      async 'the removal leaves no password and no line'({ hosts }) {
        await type(hosts[0], ['remove', 'alert', clientAddress, '--yes']);
        await type(hosts[1], ['remove', 'alert', 'OPS@example.com', '--yes']);
        for (const host of hosts)
          assert.doesNotMatch((await host.must(['ls', '/etc/ha.d'])) + host.read('/etc/ha.d/pairbeat.conf'), /alert/);
        assert.match(await type(hosts[0], [...removing, '--json']), /"outcome": ?"unchanged"/);
      },
    },
    cut: { 'the command continues after a power cut while the peer is written': survivesCut },
  },
  startRelay,
);
