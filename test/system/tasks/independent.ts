/** `npm test -- task-services independent`: a service beside the group, a DNS server in a group of its own, and timers. */
import assert from 'node:assert/strict';
import { Resolver } from 'node:dns/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { pairbeat, statusOn, systemctl, until } from '../units/pair.ts';
import { addStrip, basePackages, initPair, isServed, printState, serviceAddress } from './pair.ts';

const dnsAddress = '192.168.122.121';
const unbound = `server:
  interface: 0.0.0.0
  access-control: 192.168.122.0/24 allow
  local-zone: "." static
  local-data: "shop.lan. A 192.0.2.7"
`;
const job = '[Service]\nType=oneshot\nExecStart=/usr/bin/mktemp /run/%N.XXXXXX\n';
const units = {
  'shop.service': `[Service]
ExecStart=/usr/bin/node -e "http.createServer((_, out) => out.writeHead(fs.existsSync('/run/starting') ? 503 : 200).end()).listen(8000)"
`,
  'invoice.service': job,
  'invoice.timer': '[Timer]\nOnCalendar=yearly\nPersistent=true\n',
  'sweep.service': job,
  'sweep.timer': '[Timer]\nOnBootSec=1\nOnUnitActiveSec=1h\nPersistent=true\n',
};

function resolves(): Promise<boolean> {
  const resolver = new Resolver({ timeout: 1000, tries: 1 });
  resolver.setServers([dnsAddress]);
  return resolver.resolve4('shop.lan').then(
    ([address]) => address === '192.0.2.7',
    () => false,
  );
}

function storyOn(site: Site): Story {
  const [node1, node2] = site.hosts;
  const add = (...words: string[]) => pairbeat(node1, 'add', 'service', ...words, '--yes');
  const shown = async (host: Host, name: string, unit: string) =>
    (await systemctl(host, 'show', '--value', '-p', name, unit)).trim();
  const findings = async () => (await node1.run(['pairbeat', 'readiness'])).stdout.replace(/\s+/g, ' ');
  const runs = async (host: Host, name: string) =>
    (await host.must(['ls', '/run'])).split('\n').filter((file) => file.startsWith(`${name}.`)).length;
  return {
    async 'a service that answers 503 while it starts gets its proper request later'() {
      await site.both(async (host) => {
        for (const [name, text] of Object.entries(units)) host.write(`/etc/systemd/system/${name}`, text);
        host.write('/etc/unbound/unbound.conf', unbound);
        host.write('/var/lib/systemd/timers/stamp-invoice.timer', '');
        await host.must(['touch', '-d', '2 years ago', '/var/lib/systemd/timers/stamp-invoice.timer']);
      });
      await initPair(site, '--deadtime', '10');
      await addStrip(site);
      await pairbeat(node1, 'rehearse', '--automatic', 'off');
      await node1.must(['touch', '/run/starting']);
      await add('shop', '--beside');
      const accepts = async () =>
        JSON.parse(await pairbeat(node1, 'request', 'show', 'shop', '--json')).requests[0].accepts;
      assert.equal(await accepts(), 'any');
      await node1.must(['rm', '/run/starting']);
      await until('the request fails on 503', async () => (await accepts()) === 'below500');
    },
    async 'the service beside the group keeps running while nginx is recovered'() {
      const [shop, nginx] = [await shown(node1, 'InvocationID', 'shop'), await shown(node1, 'InvocationID', 'nginx')];
      await systemctl(node1, 'kill', '--signal=KILL', 'nginx');
      await until('nginx is restarted', async () => ![nginx, ''].includes(await shown(node1, 'InvocationID', 'nginx')));
      await isServed();
      assert.equal(await shown(node1, 'InvocationID', 'shop'), shop);
    },
    async 'a DNS server that answers from the wrong address is named, until it is corrected'() {
      await add('unbound', '--address', dnsAddress);
      assert.equal(await resolves(), false);
      await until('it is named', async () => /answers DNS queries for .*interface-automatic/.test(await findings()));
      await site.both(async (host) =>
        host.write('/etc/unbound/unbound.conf', `${unbound}  interface-automatic: yes\n`),
      );
      await systemctl(node1, 'restart', 'unbound');
      await until('the client resolves', resolves);
      await until('the finding ends', async () => !(await findings()).includes('answers DNS queries'));
    },
    async 'a missed run is made up, and a timer that counts from its last run is named'() {
      for (const timer of ['invoice.timer', 'sweep.timer']) await add(timer, '--with', 'service');
      await until(
        'both jobs have run',
        async () => (await runs(node1, 'invoice')) + (await runs(node1, 'sweep')) === 2,
      );
      await until('it is named', async () => (await findings()).includes('sweep.timer may never run'));
      assert.doesNotMatch(await statusOn(node1), /invoice.timer (may never|runs)/);
    },
    async 'a move takes the service beside the group along, leaves the other group, and repeats no run'() {
      await pairbeat(node1, 'move', 'service');
      await isServed(`http://${serviceAddress}:8000/`);
      assert.deepEqual([node2.hasAddress(serviceAddress), node1.hasAddress(dnsAddress)], [true, true]);
      await delay(3000);
      assert.deepEqual([await shown(node2, 'SubState', 'invoice.timer'), await runs(node2, 'invoice')], ['waiting', 0]);
    },
    async 'the DNS server moves on its own'() {
      await pairbeat(node1, 'move', 'unbound-group');
      assert.ok(node2.hasAddress(dnsAddress));
      await until('the client resolves', resolves);
    },
    async 'the timer that was named has no next run'() {
      assert.deepEqual([await shown(node2, 'SubState', 'sweep.timer'), await runs(node2, 'sweep')], ['elapsed', 0]);
    },
  };
}

await enterHosts(import.meta.url, { packages: [...basePackages, 'unbound'] }, async (site) => {
  if (!(await reportStory('independent', storyOn(site)))) await printState(site);
  return exitCode();
});
