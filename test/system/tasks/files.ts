/**
 * `pairbeat add files` on whole hosts, with nginx under a real client. Arguments select stories.
 *
 *   node test/system/tasks/files.ts [certbot] [trouble] [request] [git] [restored] [cut] [large]
 */
import assert from 'node:assert/strict';
import { exitCode } from '../../support/results.ts';
import { run } from '../hosts/commands.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { reportRun, reportStory, type Story } from '../hosts/steps.ts';
import { canFailOver, pairbeat, statusOn, systemctl, until } from '../units/pair.ts';
import {
  activeHost,
  addStrip,
  basePackages,
  initPair,
  isProtected,
  isServed,
  printState,
  serviceAddress,
} from './pair.ts';

const domain = 'shop.example.com';
const live = `/etc/letsencrypt/live/${domain}`;
const siteFile = '/etc/nginx/conf.d/shop.conf';

const sh = (host: Host, script: string): Promise<string> => host.must(['sh', '-ec', script]);
const shown = async (host: Host, ...words: string[]): Promise<string> => {
  const { code, stdout, stderr } = await host.run(['pairbeat', ...words]);
  console.log(`${host.name}# pairbeat ${words.join(' ')}\n${stdout}${stderr}`);
  assert.equal(code, 0, stderr);
  return stdout;
};
const siteWith = (text: string, more = ''): string => `server { listen 8080; ${more} return 200 "${text}"; }\n`;
const answer = async (): Promise<string> =>
  (await run(['curl', '-s', '--noproxy', '*', '-m', '2', `http://${serviceAddress}:8080/`])).stdout;
const isAnswered = (text: string): Promise<unknown> =>
  until(`the client gets ${text}`, async () => (await answer()) === text);
const rolesOf = (site: Site): [active: Host, passive: Host] => [activeHost(site), site.peerOf(activeHost(site))];

/** `pairbeat readiness` only spares the wait for the next regular check. */
async function reports(host: Host, finding: RegExp): Promise<void> {
  await host.run(['pairbeat', 'readiness']);
  await until(`the status reports ${finding}`, async () => finding.test(await statusOn(host)));
  console.log((await host.run(['pairbeat', 'status'])).stdout);
}

async function timed(what: string, wait: Promise<unknown>): Promise<void> {
  const beganMs = performance.now();
  await wait;
  console.log(`${what}: ${((performance.now() - beganMs) / 1000).toFixed(1)} s`);
}

async function withSite(site: Site, text: string): Promise<void> {
  const [active] = rolesOf(site);
  await canFailOver(active);
  active.write(siteFile, siteWith(text));
  await systemctl(active, 'reload', 'nginx');
  await pairbeat(active, 'add', 'files', '/etc/nginx', '--from', active.name, '--yes');
}

async function startPebble(site: Site): Promise<string> {
  const ca = await site.bootThirdHost('ca');
  ca.write('/etc/hosts', `127.0.0.1 localhost\n${serviceAddress} ${domain}\n`);
  const pebble = {
    listenAddress: `${ca.address}:14000`,
    certificate: '/root/cert',
    privateKey: '/root/key',
    httpPort: 80,
    tlsPort: 443,
  };
  ca.write('/root/pebble.json', JSON.stringify({ pebble }));
  await sh(ca, 'openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ca -keyout /root/key -out /root/cert');
  const settings = ['VA_NOSLEEP=1', 'WFE_NONCEREJECT=0', 'AUTHZREUSE=100'].map((one) => `--setenv=PEBBLE_${one}`);
  await ca.must(['systemd-run', ...settings, 'pebble', '-config', '/root/pebble.json']);
  const url = `https://${ca.address}:14000/dir`;
  await isServed(url);
  return url;
}

function certbot(site: Site): Story {
  const served = async (): Promise<string> =>
    (
      await run([
        'curl',
        '-sk',
        '--noproxy',
        '*',
        '-m',
        '2',
        '-o',
        '/dev/null',
        '-w',
        '%{certs}',
        `https://${serviceAddress}/`,
      ])
    ).stdout;
  const leafOn = async (host: Host): Promise<string> => (await host.run(['cat', `${live}/cert.pem`])).stdout.trim();
  const isServing = (leaf: string): Promise<unknown> =>
    until('the client gets the certificate', async () => leaf !== '' && (await served()).includes(leaf));
  async function renew(host: Host): Promise<string> {
    const former = await leafOn(host);
    await sh(host, 'certbot renew --force-renewal --no-verify-ssl --no-random-sleep-on-renew');
    assert.notEqual(await leafOn(host), former);
    return leafOn(host);
  }
  let leaf = '';
  return {
    async 'a certificate and its site on one host only make the status name the command'() {
      const [active] = rolesOf(site);
      const account = `--server ${await startPebble(site)} --no-verify-ssl -n --agree-tos --register-unsafely-without-email`;
      const hook = "--deploy-hook 'systemctl try-reload-or-restart nginx'";
      await sh(active, `certbot certonly ${account} --webroot -w /var/www/html -d ${domain} ${hook}`);
      const tls = `ssl_certificate ${live}/fullchain.pem; ssl_certificate_key ${live}/privkey.pem;`;
      active.write('/etc/nginx/conf.d/tls.conf', `server { listen 443 ssl; ${tls} return 200; }\n`);
      await systemctl(active, 'reload', 'nginx');
      await reports(active, /pairbeat add files/);
    },
    async 'add files makes the hosts equal, and a second run changes nothing'() {
      const [active, passive] = rolesOf(site);
      const words = ['add', 'files', '/etc/nginx', '/etc/letsencrypt', '--yes'];
      await shown(active, ...words);
      const listing = "find /etc/letsencrypt /etc/nginx -printf '%p %y %u %g %m %l\\n' | sort";
      assert.equal(await sh(passive, listing), await sh(active, listing));
      assert.equal(JSON.parse(await pairbeat(passive, ...words, '--json')).outcome, 'unchanged');
      await isProtected(active);
    },
    async 'a renewal on the passive host reaches the client without a command'() {
      await timed('from the renewal to the client', isServing(await renew(rolesOf(site)[1])));
    },
    async 'a renewal on the active host reaches the passive one'() {
      const [active, passive] = rolesOf(site);
      leaf = await renew(active);
      await timed(
        'from the renewal to the peer',
        until('the peer has it', async () => (await leafOn(passive)) === leaf),
      );
      await until('the copy has ended', () => passive.read('/var/lib/heartbeat/files/undo.json') === '');
      await shown(active, 'files');
    },
    async 'after a power cut of both hosts, the peer serves the new certificate and renews it'() {
      const [active, passive] = rolesOf(site);
      await passive.powerOff();
      await passive.powerOn();
      await canFailOver(active);
      await active.powerOff();
      await isServing(leaf);
      leaf = await renew(passive);
      await active.powerOn();
      await until('the former active host has it', async () => (await leafOn(active)) === leaf);
      await isProtected(passive);
    },
  };
}

const trouble = (site: Site): Story => ({
  async 'a broken edit stays on its host'() {
    await withSite(site, 'one');
    const [active, passive] = rolesOf(site);
    passive.write(siteFile, 'server { lisen 8080; }\n');
    await passive.must(['chown', 'www-data', siteFile]);
    await reports(active, /www-data can write/);
    await passive.must(['chown', 'root', siteFile]);
    await reports(active, /are not copied, because "nginx -t" fails on/);
    assert.equal(active.read(siteFile), siteWith('one'));
  },
  async 'a host on which the new files fail goes back'() {
    const [active, passive] = rolesOf(site);
    passive.write('/srv/extra.conf', '');
    passive.write(siteFile, siteWith('two', 'include /srv/extra.conf;'));
    await reports(active, /has\s+gone\s+back\s+to\s+its\s+previous\s+files/);
    assert.equal(active.read(siteFile), siteWith('one'));
    assert.equal(await answer(), 'one');
    active.write('/srv/extra.conf', '');
    await shown(passive, 'files', 'sync', '--yes');
    await isAnswered('two');
  },
  async 'a conflict overwrites nothing, and one command chooses'() {
    const [active, passive] = rolesOf(site);
    for (const host of site.hosts) host.write(siteFile, siteWith(host.name));
    await reports(active, /Both hosts have changed \/etc\/nginx/);
    for (const host of site.hosts) assert.equal(host.read(siteFile), siteWith(host.name));
    await shown(passive, 'files');
    await shown(active, 'files', 'keep', passive.name, '--yes');
    await isAnswered(passive.name);
    await isProtected(active);
  },
  async 'revert brings the replaced files back on both hosts'() {
    const [active, passive] = rolesOf(site);
    await shown(passive, 'files', 'revert', '--yes');
    await isAnswered(active.name);
    assert.equal(passive.read(siteFile), siteWith(active.name));
    assert.equal(JSON.parse(await pairbeat(active, 'files', 'revert', '--json', '--yes')).outcome, 'unchanged');
  },
  async 'a planned move takes the latest change along'() {
    const [active] = rolesOf(site);
    active.write(siteFile, siteWith('latest'));
    await shown(active, 'move');
    assert.equal(await answer(), 'latest');
  },
  async 'a move by any command takes along what the service saves at its stop'() {
    const [active, passive] = rolesOf(site);
    const dropIn = '/etc/systemd/system/nginx.service.d/save.conf';
    active.write(dropIn, '[Service]\nExecStopPost=/bin/cp /etc/hostname /etc/nginx/saved\n');
    passive.write(dropIn, '[Service]\nExecStartPre=/bin/cp /etc/nginx/saved /run/loaded\n');
    await site.both((host) => host.must(['systemctl', 'daemon-reload']));
    await active.must(['crm', '--wait', 'resource', 'move', 'service', passive.name]);
    assert.equal(await passive.must(['cat', '/run/loaded']), await active.must(['cat', '/etc/hostname']));
    await active.must(['crm', 'resource', 'clear', 'service']);
    await site.both((host) => host.must(['rm', dropIn]).then(() => host.must(['systemctl', 'daemon-reload'])));
  },
  async 'remove files leaves the files and nothing else'() {
    await shown(rolesOf(site)[0], 'remove', 'files', '--yes');
    for (const host of site.hosts) {
      assert.notEqual(host.read(siteFile), '');
      assert.equal(host.read('/etc/ha.d/files.json') + host.read('/etc/systemd/system/pairbeat-files.service'), '');
    }
  },
});

const request = (site: Site): Story => {
  const denial = '/etc/nginx/conf.d/denial.conf';
  const versionsOn = (host: Host): Promise<string> => sh(host, 'ls /var/lib/heartbeat/files/previous');
  return {
    async 'a change that passes the test but fails the request is taken back without a command'() {
      await withSite(site, 'one');
      const [active, passive] = rolesOf(site);
      await pairbeat(active, 'request', 'add', 'nginx', '--url', `http://${serviceAddress}/`);
      const pid = await systemctl(active, 'show', '--property=MainPID', 'nginx');
      passive.write(denial, 'deny all;\n');
      await reports(active, /nginx.service\s+failed\s+with\s+them/);
      assert.equal(active.read(denial), '');
      await isServed();
      assert.equal(await systemctl(active, 'show', '--property=MainPID', 'nginx'), pid);
    },
    async 'it is not sent again until it changes'() {
      const [active, passive] = rolesOf(site);
      const versions = await versionsOn(active);
      assert.notEqual((await active.run(['pairbeat', 'files', 'sync', '--yes'])).code, 0);
      assert.equal(await versionsOn(active), versions);
      passive.write(denial, 'deny 192.0.2.1;\n');
      await passive.run(['pairbeat', 'readiness']);
      await until('the corrected file arrives', () => active.read(denial) !== '');
      await isProtected(active);
    },
  };
};

function git(site: Site): Story {
  const [node1, node2] = site.hosts;
  const commit = (text: string): Promise<string> =>
    sh(
      node1,
      `cd /mnt/shared/app; echo ${text} >page; git add .; git -c user.name=a -c user.email=a@b commit -qm ${text}`,
    );
  const listingOn = (host: Host): Promise<string> => sh(host, 'find /srv/app -type f | sort | xargs sha256sum');
  async function becomesEqual(): Promise<void> {
    await node1.run(['pairbeat', 'readiness']);
    await until('the folders are equal', async () => (await listingOn(node1)) === (await listingOn(node2)));
    for (const host of site.hosts) assert.equal(await sh(host, 'cd /srv/app; git fsck; git status --porcelain'), '');
    await isProtected(node1);
  }
  return {
    async 'the same pull on both hosts is no conflict'() {
      await sh(node1, 'git init -q /mnt/shared/app');
      await commit('one');
      await sh(node1, 'git clone -q file:///mnt/shared/app /srv/app');
      await pairbeat(node1, 'add', 'files', '/srv/app', '--yes');
      await commit('two');
      await site.both((host) => sh(host, 'git -C /srv/app pull -q'));
      await becomesEqual();
      assert.equal(node2.read('/srv/app/page'), 'two\n');
    },
    async 'different new files on each host reach both'() {
      await site.both((host) =>
        sh(host, `cd /srv/app; echo '*.local' >>.git/info/exclude; echo 1 >${host.name}.local`),
      );
      await becomesEqual();
      assert.equal(node1.read('/srv/app/node2.local') + node2.read('/srv/app/node1.local'), '1\n1\n');
    },
  };
}

const restored = (site: Site): Story => ({
  async 'a folder from a backup overwrites nothing'() {
    await withSite(site, 'old');
    const [active, passive] = rolesOf(site);
    await sh(passive, 'tar -C /etc -cf /root/nginx.tar nginx; sync /root/nginx.tar /root');
    await passive.powerOff();
    await passive.disk.saveSnapshot('old');
    await passive.powerOn();
    await withSite(site, 'new');
    await sh(passive, 'rm -r /etc/nginx; tar -C /etc -xf /root/nginx.tar');
    await reports(active, /changes with old times/);
    assert.equal(active.read(siteFile), siteWith('new'));
    await shown(active, 'files', 'keep', active.name, '--yes');
    assert.equal(passive.read(siteFile), siteWith('new'));
  },
  async 'a host from a snapshot gets the new files without a command'() {
    const [active, passive] = rolesOf(site);
    await passive.powerOff();
    await passive.disk.restoreSnapshot('old');
    assert.equal(passive.read(siteFile), siteWith('old'));
    await passive.powerOn();
    await until('the restored host has the new site', () => passive.read(siteFile) === siteWith('new'));
    assert.equal(active.read(siteFile), siteWith('new'));
  },
});

/** The test of the folder waits, so that the power fails while the new files are in place but not accepted. */
function cut(site: Site): Story {
  const gate =
    '#!/bin/sh\n[ -e /run/gate ] || exit 0\ntouch /run/waiting\nwhile [ -e /run/gate ]; do sleep 0.1; done\nexit 1\n';
  async function beginCopy(sender: Host, receiver: Host): Promise<void> {
    await sh(receiver, 'rm -f /run/waiting; touch /run/gate');
    sender.write(siteFile, siteWith('untested'));
    await sender.run(['pairbeat', 'readiness']);
    await until(
      'the receiver tests the files',
      async () => (await receiver.run(['test', '-e', '/run/waiting'])).code === 0,
    );
    assert.equal(receiver.read(siteFile), siteWith('untested'));
  }
  return {
    async 'a takeover during a copy waits for its end'() {
      await withSite(site, 'tested');
      const [active, passive] = rolesOf(site);
      for (const host of site.hosts) host.write('/usr/local/bin/gate', gate, 0o755);
      await pairbeat(active, 'add', 'files', '/etc/nginx', '--check', 'gate', '--check-on-host', '--yes');
      await beginCopy(active, passive);
      await active.powerOff();
      await until('the start of nginx waits', async () =>
        /nginx.service +start +waiting/.test(await systemctl(passive, 'list-jobs')),
      );
      await sh(passive, 'rm /run/gate');
      await isAnswered('tested');
      active.write(siteFile, siteWith('tested'));
      await active.powerOn();
      await canFailOver(passive);
      await pairbeat(passive, 'files', 'sync', '--yes');
    },
    async 'a host that loses power in a copy has its previous files before heartbeat starts'() {
      const [active, passive] = rolesOf(site);
      await beginCopy(active, passive);
      await passive.powerOff();
      assert.equal(passive.read(siteFile), siteWith('untested'));
      const witness = `[Service]\nExecStartPre=/bin/cp ${siteFile} /run/at-start\n`;
      passive.write('/etc/systemd/system/heartbeat.service.d/test.conf', witness);
      await passive.powerOn();
      await until('heartbeat has started', () => passive.read('/run/at-start') !== '');
      assert.equal(passive.read('/run/at-start'), siteWith('tested'));
      await until('the copy is repeated', () => passive.read(siteFile) === siteWith('untested'));
    },
  };
}

const large = (site: Site): Story => ({
  async 'a folder near the limits arrives with its owners by name, and no keepalive is late'() {
    const [active, passive] = rolesOf(site);
    await site.both((host) =>
      sh(host, `groupadd -g 200${host.number} shop; useradd -u 300${host.number} -g shop shop`),
    );
    const files =
      'head -c 7000000 /dev/urandom | split -b 5000 -a 3; ln -s xaaa link; chown -hR shop:shop .; chmod 640 x*';
    await sh(passive, `mkdir -p /srv/shop/conf; cd /srv/shop/conf; ${files}`);
    const logged = site.hosts.map((host) => host.read('/var/log/ha-log').length);
    await timed('7 MB in 1,400 files', shown(active, 'add', 'files', '/srv/shop/conf', '--yes'));
    const listing = "cd /srv/shop/conf; find . -printf '%p %u %g %m %l\\n' | sort | sha256sum; cat x* | sha256sum";
    assert.equal(await sh(active, listing), await sh(passive, listing));
    for (const [at, host] of site.hosts.entries())
      assert.doesNotMatch(host.read('/var/log/ha-log').slice(logged[at]), /\blate\b|is dead/i);
  },
  async 'a folder that outgrows them is a finding'() {
    const [active] = rolesOf(site);
    await sh(active, 'truncate -s 100G /srv/shop/conf/huge');
    await reports(active, /exceed 2000 entries/);
    await pairbeat(active, 'remove', 'files', '/srv/shop/conf', '--yes');
  },
});

const stories: Readonly<Record<string, (site: Site) => Story>> = {
  certbot,
  trouble,
  request,
  git,
  restored,
  cut,
  large,
};
const chosen = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(stories);

await enterHosts(
  import.meta.url,
  { packages: [...basePackages, 'certbot', 'pebble', 'openssl', 'git'] },
  async (site) => {
    const setUp = async (): Promise<undefined> => {
      await initPair(site);
      await addStrip(site);
      await site.syncSetUp();
    };
    if (!(await reportRun('a pair with nginx is set up', setUp))) return exitCode();
    for (const name of chosen) {
      if (await reportStory(name, stories[name]!(site))) continue;
      await printState(site);
      for (const host of site.hosts) console.log(await host.run(['pairbeat', 'files']));
    }
    return exitCode();
  },
);
