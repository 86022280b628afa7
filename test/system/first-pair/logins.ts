/** The ways in which init reaches the peer, and the commands of the README and the manual. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { instructionsOf } from '../../compatibility/peers/guide.ts';
import { projectRoot } from '../../support/project-root.ts';
import type { Site } from '../hosts/site.ts';
import { follow } from '../manual/follow.ts';
import { type Case, initCommand, isRefused, settledOwner, succeeds, survivesPowerCut } from './checks.ts';
import { serviceAddress } from './client.ts';
import { adminPassword } from './hosts.ts';
import { openTerminal } from './terminal.ts';

export const loginCases: readonly Case[] = [
  ["the README's command works with sudo, passwords and an unknown host key", readmeCommand],
  ['the commands of the manual work as written', manualPage],
  ['a terminal is asked for the missing arguments', questions],
  ['the pair is set up without ssh', withoutSsh],
];

const read = (page: string): string => readFileSync(join(projectRoot, page), 'utf8');

async function readmeCommand(site: Site): Promise<void> {
  const [node1] = site.hosts;
  const line =
    /^sudo pairbeat init .*$/m.exec(read('README.md'))?.[0] ?? assert.fail('The README has no init command.');
  for (const name of ['id_ed25519', 'known_hosts']) node1.remove(`/root/.ssh/${name}`);
  const terminal = await openTerminal(node1, `runuser -u admin -- ${line}`);
  await terminal.answer(/password for admin:/, adminPassword);
  await terminal.answer(/continue connecting/, 'yes');
  await terminal.answer(/admin@node2's password:/, adminPassword);
  await terminal.answer(/Password for sudo/, adminPassword);
  await terminal.answer(/\[y\/N\]/, 'y');
  assert.ok(!(await terminal.succeeds()).includes(adminPassword), 'The terminal shows the password.');
  await survivesPowerCut(site);
}

async function manualPage(site: Site): Promise<void> {
  const instructions = ['docs/start/first-pair.md', 'docs/operate/remove.md'].map(read).flatMap(instructionsOf);
  assert.notEqual(instructions.length, 0);
  await site.both((host) => host.must(['cp', site.share(site.packageFile), '/root/']));
  for (const instruction of instructions) await follow(site.hosts[instruction.node === 'node1' ? 0 : 1], instruction);
  await succeeds(site, [...initCommand(), '--no-drill']);
  await settledOwner(site);
}

async function questions(site: Site): Promise<void> {
  const terminal = await openTerminal(site.hosts[0], 'pairbeat init --no-drill');
  await terminal.answer(/other host.*: /i, 'node2');
  await terminal.answer(/address.*: /i, serviceAddress);
  await terminal.answer(/unit.*: /i, 'nginx');
  await terminal.answer(/\[y\/N\]/, 'y');
  await terminal.succeeds();
  await settledOwner(site);
}

async function withoutSsh(site: Site): Promise<void> {
  const [node1, node2] = site.hosts;
  await site.both((host) => host.must(['systemctl', 'stop', 'ssh']));
  await isRefused(site, initCommand(), /Connection refused.*--no-ssh/);
  const first = await openTerminal(node1, [...initCommand(), '--no-ssh'].join(' '));
  const second = await openTerminal(node2, await first.shows(/pairbeat init --join \S+(?=\s)/));
  await second.answer(/The code/, await first.shows(/(\w{4}-){5}\w{4}/));
  await Promise.all([first.succeeds(), second.succeeds()]);
  await survivesPowerCut(site);
}
