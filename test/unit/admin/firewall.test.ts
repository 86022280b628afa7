import { expect, it } from 'vitest';
import { findFirewallBlocks } from '../../../src/admin/firewall.ts';
import { withEsp } from '../../../src/admin/firewall-rules.ts';

async function commands(answers: Record<string, string>, which: 'open' | 'undo' = 'open'): Promise<string[]> {
  const links = [{ device: 'eth0', port: 694, from: '10.0.0.2' }];
  const blocks = await findFirewallBlocks([...links, ...links], async (argv) => answers[argv.slice(1).join(' ')]);
  return blocks.flatMap((block) => block[which].map((argv) => argv.join(' ')));
}

const firewalld = (line: string, trusted = ''): Record<string, string> => ({
  '--state': 'running',
  '--get-default-zone': 'public\n',
  '--list-all-zones': `public (default, active)\n  target: default\n  ${line}\n\ntrusted\n  target: ACCEPT\n  ${trusted}\n`,
  '--info-service=own': 'own\n  ports: 22/tcp 694/udp\n',
});
const ufw = (rules: string): Record<string, string> => ({
  'status verbose': `Status: active\nDefault: deny (incoming), allow (outgoing)\n\n${rules}\n`,
  'app info Pairbeat': 'Profile: Pairbeat',
});

it.each([
  {},
  { 'status verbose': 'Status: inactive' },
  firewalld('ports: 690-699/udp'),
  firewalld('services: ssh own'),
  firewalld('', 'interfaces: eth0'),
  firewalld('', 'sources: 10.0.0.0/24'),
  firewalld('rule family="ipv4" source address="10.0.0.2" port port="694" protocol="udp" accept'),
  ufw('694/udp (Pairbeat)   ALLOW IN   Anywhere'),
  ufw('Anywhere on eth0   ALLOW IN   10.0.0.0/24'),
])('finds no block in %j', async (answers) => expect(await commands(answers)).toEqual([]));

it.each([
  firewalld('ports: 694/tcp 6940/udp'),
  firewalld('source-ports: 694/udp', 'sources: 10.1.0.0/24'),
  firewalld('rule family="ipv4" source address="10.0.0.3" accept', 'interfaces: eth1'),
])('opens the port now and permanently in %j', async (answers) => {
  expect(await commands(answers)).toEqual([
    'firewall-cmd --zone=public --add-port=694/udp',
    'firewall-cmd --permanent --zone=public --add-port=694/udp',
  ]);
});

it("does not undo the user's own permanent rule", async () => {
  const answers = {
    ...firewalld(''),
    '--info-service=pairbeat': 'pairbeat',
    '--permanent --zone=public --query-service=pairbeat': 'yes',
  };
  expect(await commands(answers, 'undo')).toEqual(['firewall-cmd --zone=public --remove-service=pairbeat']);
});

it.each([
  ['22/tcp   ALLOW IN   Anywhere', 'ufw allow Pairbeat'],
  ['694/udp on eth1   ALLOW IN   Anywhere', 'ufw allow Pairbeat'],
  ['694   ALLOW IN   10.0.0.3', 'ufw allow Pairbeat'],
  ['694   DENY IN   Anywhere\n694/udp   ALLOW IN   Anywhere', 'ufw prepend allow in on eth0 to any port 694 proto udp'],
])('after the ufw rules %j it advises %s', async (rules, command) =>
  expect(await commands(ufw(rules))).toEqual([command]),
);

it.each([
  [ufw('9664/udp   ALLOW IN   Anywhere'), ['ufw allow 9664/tcp']],
  [ufw('9664/tcp   ALLOW IN   Anywhere'), []],
  [
    firewalld('protocols: udp'),
    ['', '--permanent '].map((scope) => `firewall-cmd ${scope}--zone=public --add-port=9664/tcp`),
  ],
  [firewalld('ports: 9000-9999/tcp'), []],
])('judges a TCP port by the rules for TCP in %j', async (answers, expected) => {
  const server = { device: 'eth0', port: 9664, protocol: 'tcp' } as const;
  const blocks = await findFirewallBlocks([server], async (argv) => answers[argv.slice(1).join(' ')]);
  expect(blocks.flatMap(({ open }) => open.map((argv) => argv.join(' ')))).toEqual(expected);
});

it.each([
  [
    firewalld('ports: 7790/tcp'),
    ['firewall-cmd --zone=public --add-protocol=esp', 'firewall-cmd --permanent --zone=public --add-protocol=esp'],
  ],
  [firewalld('ports: 7790/tcp\n  protocols: esp'), []],
  [ufw('7790/tcp   ALLOW IN   Anywhere'), ['ufw prepend allow from 10.0.0.2 proto esp']],
  [ufw('7790/tcp   ALLOW IN   Anywhere\nAnywhere/esp   ALLOW IN   10.0.0.2/esp'), []],
])('admits ESP for an encrypted link in %j', async (answers, expected) => {
  const links = withEsp({ device: 'eth0', port: 7790, protocol: 'tcp', from: '10.0.0.2' }, true);
  const blocks = await findFirewallBlocks(links, async (argv) => answers[argv.slice(1).join(' ')]);
  expect(blocks.flatMap(({ open }) => open.map((argv) => argv.join(' ')))).toEqual(expected);
});
