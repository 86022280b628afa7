/**
 * `npm test -- manual [PACKAGE]`: types the commands of the tutorials and the task pages, as written, on two
 * hosts with systemd, and compares their output with the pages. `MANUAL_TRANSCRIPT=1` prints all output.
 */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { type Instruction, instructionsOf } from '../../compatibility/peers/guide.ts';
import { projectRoot } from '../../support/project-root.ts';
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../hosts/enter.ts';
import { packageFilesOf } from '../hosts/packages.ts';
import type { Site } from '../hosts/site.ts';
import { reportSteps, type Step } from '../hosts/steps.ts';
import { follow } from './follow.ts';

/** Each story begins and ends without a pair. Its later pages continue with the pair of its first. */
const stories: readonly (readonly string[])[] = [
  ['docs/migrate/tutorial-haresources.md'],
  ['docs/migrate/tutorial-crm.md'],
  [
    'docs/start/first-pair.md',
    'docs/configure/fencing.md',
    'docs/operate/status.md',
    'docs/operate/maintenance.md',
    'docs/operate/replace-node.md',
    'docs/operate/backup-and-restore.md',
    'docs/operate/remove.md',
  ],
];
const siteAddress = '192.168.122.120';

const packages = ['nginx-light', 'curl', 'openssh-server', 'openssh-client'];
await enterHosts(import.meta.url, { packageFile: process.argv[2], packages }, async (site) => {
  await provideThePrerequisites(site);
  let hadTwoOwners = false;
  const observer = setInterval(() => {
    hadTwoOwners ||= site.hosts.every((host) => host.hasAddress(siteAddress));
  }, 20);
  const steps = stories.flatMap(stepsOf).map(
    ({ page, instruction }): Step => [
      `${basename(page)}:${instruction.line} ${instruction.node}# ${instruction.command.split('\n')[0]}`,
      async (): Promise<undefined> => {
        await site.syncSetUp();
        await follow(site.hosts[instruction.node === 'node1' ? 0 : 1], instruction);
        if (hadTwoOwners) throw new Error(`Both hosts had ${siteAddress} at the same time.`);
      },
    ],
  );
  if (!(await reportSteps(steps)))
    for (const host of site.hosts) console.log(host.read('/var/log/ha-log').split('\n').slice(-25).join('\n'));
  clearInterval(observer);
  return exitCode();
});

function stepsOf(pages: readonly string[]): { page: string; instruction: Instruction }[] {
  return pages.flatMap((page) => {
    const instructions = instructionsOf(readFileSync(join(projectRoot, page), 'utf8'));
    if (instructions.length === 0) throw new Error(`${page} has no commands.`);
    return instructions.map((instruction) => ({ page, instruction }));
  });
}

/** Sets up what the tutorials list under "Before you begin". The hosts have no package mirror, so apt gets no sources. */
async function provideThePrerequisites(site: Site): Promise<void> {
  const [node1, node2] = site.hosts;
  const shared = packageFilesOf(site.packageFile).map((file) => site.share(file));
  await site.both(async (host) => {
    await host.must(['cp', ...shared, '/root/']);
    await host.must(['find', '/etc/apt', '(', '-name', '*.list', '-o', '-name', '*.sources', ')', '-delete']);
    host.write(
      '/usr/sbin/fence_ipmilan',
      readFileSync(join(projectRoot, 'test/system/manual/fence_ipmilan'), 'utf8'),
      0o755,
    );
  });
  node1.write('/root/.ssh/config', 'StrictHostKeyChecking accept-new\n', 0o600);
  await node1.must(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', '/root/.ssh/id_ed25519']);
  node2.write('/root/.ssh/authorized_keys', node1.read('/root/.ssh/id_ed25519.pub'), 0o600);
  await node2.must(['systemctl', 'enable', '--now', 'ssh']);
}
