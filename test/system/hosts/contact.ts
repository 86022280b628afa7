/**
 * `npm test -- contact [WORD...]`: nodes that cannot meet name the cause, and meet after the advised repair. The words
 * select faults by their names.
 */
import assert from 'node:assert/strict';
import { ask } from '../../../src/client/connection.ts';
import { type ContactCause, contactCauseOf } from '../../../src/protocol/contact.ts';
import { exitCode } from '../../support/results.ts';
import { must, waitUntil, within } from './commands.ts';
import { enterHosts } from './enter.ts';
import type { Host } from './host.ts';
import { reportRun } from './steps.ts';

const patienceMs = 60_000;
const unicast = 'ucast eth0 192.168.122.101\nucast eth0 192.168.122.102';
const multicast = 'mcast eth0 239.0.0.42 694 1 0';
const unwrapped = (text: string): string => text.replace(/\s+/g, ' ');
const quoted = (text: string): string[] => [...text.matchAll(/"(.*?)"/g)].map((match) => match[1] ?? '');
const statusOf = (host: Host) => ask(host.path('/run/heartbeat'), 'status', {});

function configure(host: Host, lines: string, nodes = 'node1 node2'): void {
  const timing = 'keepalive 500ms\ndeadtime 4\ninitdead 8\nrealtime off\nauto_failback off';
  host.write('/etc/ha.d/ha.cf', `logfile /var/log/ha-log\n${timing}\n${lines}\nnode ${nodes}\n`);
}

async function names(host: Host, code: string): Promise<ContactCause> {
  let cause: ContactCause | undefined;
  await within(
    patienceMs,
    async () => {
      const status = await statusOf(host);
      cause = status.ok ? contactCauseOf(status.value) : undefined;
      return cause?.code === `contact-${code}`;
    },
    300,
  );
  assert(cause?.code === `contact-${code}`, `${host.name} does not name ${code}, but: ${cause?.text}`);
  return cause;
}

/** The tab keeps the command in one argument. */
const crmMonOnTerminal = 'env TERM=xterm script -qc crm_mon\t-1 /dev/null';

async function showsEverywhere(host: Host, { text, advice }: ContactCause, more: readonly string[]): Promise<void> {
  const own = ['status', 'check', 'check --peer', 'link-test --seconds 1', 'check-health'].map(
    (one) => `pairbeat ${one}`,
  );
  for (const command of [...own, 'systemctl status -n0 heartbeat', 'cat /var/log/ha-log', ...more])
    await waitUntil(
      `${command} names the cause`,
      patienceMs,
      async () => {
        const { stdout, stderr } = await host.run(command.split(' '));
        return [text, advice].every((part) => unwrapped(stdout + stderr).includes(part.slice(0, -1)));
      },
      2000,
    );
}

const dropOnSwitch = (match: string): Promise<string> =>
  must(['nft', `table bridge cloud { chain f { type filter hook forward priority 0; ${match} drop; }; }`]);

await enterHosts(import.meta.url, { packages: ['firewalld', 'ufw', 'nftables'] }, async (site) => {
  const [node1, node2] = site.hosts;
  const start = async (lines1: string, lines2 = lines1): Promise<void> => {
    configure(node1, lines1);
    configure(node2, lines2);
    await site.both((host) => host.must(['systemctl', 'start', 'heartbeat']));
  };
  const reload = (host: Host, lines: string, command = ['pairbeat', 'reload']): Promise<string> => {
    configure(host, lines);
    return host.must(command);
  };
  const withoutBroadcasts = async (link: string, mode: string, commands: readonly string[]): Promise<void> => {
    await dropOnSwitch('ether type ip meta pkttype { broadcast, multicast }');
    await start(`${link}\n${mode}`);
    const cause = await names(node1, 'no-broadcast');
    await showsEverywhere(node1, cause, commands);
    const lines = [...quoted(cause.advice).slice(0, 2), mode].join('\n');
    await reload(node1, lines);
    await names(node2, 'one-way');
    await reload(node2, lines, ['heartbeat', '-r']);
  };
  const behindFirewall = async (link: string, named: string, seenByPeer: string): Promise<void> => {
    assert.match(unwrapped(await node1.must(['pairbeat', 'check'])), /blocks UDP port 694/);
    await start(link);
    const { text, advice } = await names(node1, 'firewall');
    assert(text.includes(named), text);
    await names(node2, seenByPeer);
    assert.match(advice, /--add-service=pairbeat|allow Pairbeat/);
    for (const command of quoted(advice)[0]?.split(' && ') ?? []) await node1.must(command.split(' '));
    // Another run directory makes the command ask the firewall, and not the daemon.
    assert.doesNotMatch(await node1.must(['pairbeat', 'check', '--run-dir', '/tmp']), /NO CONTACT/);
  };

  const faults: Readonly<Record<string, () => Promise<unknown>>> = {
    'no broadcasts': () => withoutBroadcasts('bcast eth0', '', ['crm status', 'crm doctor']),
    'no multicast, in crm mode': () =>
      withoutBroadcasts(multicast, 'crm on', ['crm status', crmMonOnTerminal, 'crm doctor']),
    async 'a peer that is not started'() {
      configure(node1, unicast);
      await node1.must(['systemctl', 'start', 'heartbeat']);
      await names(node1, 'not-running');
      await start(unicast);
    },
    async 'wrong ucast addresses'() {
      await start('ucast eth0 192.168.122.77');
      await site.both((host) => names(host, 'wrong-address'));
      await reload(node1, unicast);
      await names(node2, 'wrong-address');
      await reload(node2, unicast);
    },
    async 'another udpport'() {
      await start('bcast eth0', 'udpport 695\nbcast eth0');
      await site.both((host) => names(host, 'other-port'));
      await reload(node2, 'bcast eth0');
    },
    async 'another group'() {
      await start(multicast, multicast.replace('.42', '.43'));
      await site.both((host) => names(host, 'other-link'));
      await reload(node2, multicast);
    },
    async 'another key'() {
      node2.write('/etc/ha.d/authkeys', `auth 1\n1 aes256gcm ${'5a'.repeat(32)}\n`, 0o600);
      await start(unicast);
      await site.both((host) => names(host, 'other-key'));
      node2.write('/etc/ha.d/authkeys', node1.read('/etc/ha.d/authkeys'), 0o600);
      await reload(node2, unicast);
    },
    async 'a wrong node name'() {
      configure(node1, 'bcast eth0', 'node1 node3');
      await site.both((host) => host.must(['systemctl', 'start', 'heartbeat']));
      await names(node1, 'other-name');
      await names(node2, 'one-way');
      await reload(node1, 'bcast eth0\nbcast eth1', ['heartbeat', '-R']);
    },
    async 'an nftables rule'() {
      await node1.must([
        'nft',
        'table inet own { chain i { type filter hook input priority 0; udp dport 694 drop; }; }',
      ]);
      await start(unicast);
      await names(node1, 'dropped-here');
      await names(node2, 'one-way');
      await node1.must(['nft', 'delete table inet own']);
    },
    async firewalld() {
      await node1.must(['systemctl', 'start', 'firewalld']);
      await node1.must(['firewall-cmd', '--zone=work', '--change-interface=eth0']);
      await behindFirewall(unicast, 'firewalld, zone work', 'rejected-there');
    },
    async ufw() {
      await node1.must(['ufw', '--force', 'enable']);
      await behindFirewall('bcast eth0', 'ufw', 'one-way');
    },
  };

  const reset = async (): Promise<void> => {
    await must(['nft', 'table bridge cloud; delete table bridge cloud']);
    site.configure([]);
    for (const host of site.hosts) {
      await host.must(['systemctl', 'stop', 'heartbeat', 'firewalld']);
      await host.must(['systemctl', 'reset-failed']);
      await host.must(['rm', '-rf', '/var/lib/heartbeat', '/run/heartbeat', '/var/log/ha-log']);
      host.write('/etc/ha.d/haresources', 'node1 192.168.122.120/24/eth0\n');
      configure(host, 'bcast eth0\nbcast eth1');
    }
  };
  const hasMet = async (host: Host): Promise<boolean> => {
    const status = await statusOf(host);
    if (!status.ok || contactCauseOf(status.value) !== undefined) return false;
    const { nodes, resourceManager, cluster } = status.value;
    // The pair in crm mode has no configuration.
    const isReady = resourceManager === 'crm' || cluster?.verdict.canFailOver === true;
    return isReady && nodes.every((node) => node.status === 'active' && node.links.every(({ up }) => up));
  };

  await site.install();
  const words = process.argv.slice(2);
  for (const [name, run] of Object.entries(faults))
    if (words.length === 0 || words.some((word) => name.includes(word)))
      await reportRun(`${name}: the cause is named, and the nodes meet after the repair`, async () => {
        await reset();
        await run();
        for (const host of site.hosts)
          if (!(await within(patienceMs, () => hasMet(host), 200)))
            assert.fail(`${host.name} is not ready:\n${(await host.run(['pairbeat', 'status'])).stdout}`);
        return undefined;
      });
  return exitCode();
});
