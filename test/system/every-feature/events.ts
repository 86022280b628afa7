/** What happens to the story's pair. An event checks its own effect, and ends with both hosts running. */
import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkAnswer } from '../../compatibility/contract/stories.ts';
import type { Host } from '../hosts/host.ts';
import { Database, queryWhenAdmitted } from '../postgresql/database.ts';
import { cutAllPower } from '../postgresql/faults.ts';
import { bothReturn } from '../tasks/database-pair.ts';
import { untilEnded } from '../tasks/interrupt.ts';
import { assertOneEvent, mailsOf, untilMail } from '../tasks/mail-sink.ts';
import { activeHost, isServed, serviceAddress } from '../tasks/pair.ts';
import { rebuildFromBackup } from '../tasks/rebuild.ts';
import { wipe } from '../tasks/replace-hosts.ts';
import { configuration, passiveHost, shopUrl, task } from '../tasks/services/shop.ts';
import { pairbeat, statusOn, systemctl, until } from '../units/pair.ts';
import { fencing } from './features.ts';
import { databaseOf, frozenTask, type Pair, type PairEvent } from './pair.ts';

const patience = { timeoutMs: 900_000 } as const;

const bootOf = (host: Host): Promise<string> => host.must(['cat', '/proc/sys/kernel/random/boot_id']);

/** Only the fence device powers the host on again. */
async function losePower(pair: Pair, victim: Host): Promise<void> {
  const { site, alerts } = pair;
  const [survivor, before] = [site.peerOf(victim), alerts.length];
  await databaseOf(pair).survivesLossOf(victim);
  await Promise.all([isServed(), isServed(shopUrl)]);
  assert.equal(activeHost(site).name, survivor.name);
  await until(`${survivor.name} has sent an alert about the fencing of ${victim.name}`, () =>
    alerts
      .slice(before)
      .some(
        ({ reportedBy, alert }) =>
          reportedBy === survivor.name && alert.kind === 'fencing' && alert.node === victim.name,
      ),
  );
  await until(`the fence device has powered ${victim.name} on`, () => victim.isUp);
  await bothReturn(site);
}

export const renewFencing: PairEvent = async (pair) => {
  const [node1] = pair.site.hosts;
  await frozenTask(node1, 'remove fencing');
  assert.match(await statusOn(node1), /UNPROTECTED/);
  await fencing.add(pair);
};

/** The lab's status lacks these fields. Others are left out, because they depend on the moment. */
const steadyFields: string[] = [
  ...['fencingGaps', 'losses', 'node', 'name', 'isAccepted', 'text', 'warning'],
  ...['rehearsal', 'lastMs', 'requests', 'unit', 'url', 'alertRecipients'],
];

export const readStatus: PairEvent = async ({ site }) => {
  const { stdout } = await site.hosts[0].run(['pairbeat', 'status', '--json']);
  checkAnswer('status', JSON.stringify(JSON.parse(stdout), steadyFields));
};

export const maskUnit: PairEvent = async ({ site }) => {
  const passive = passiveHost(site);
  await systemctl(passive, 'mask', 'nginx');
  const { code, stdout } = await passive.run(['pairbeat', 'readiness']);
  assert.match(stdout.replace(/\s+/g, ' '), /nginx.*masked.*systemctl unmask nginx/);
  assert.notEqual(code, 0);
  await until('the active host names the unit, and is not PROTECTED', async () => {
    const status = await statusOn(site.peerOf(passive));
    return /nginx.*masked/.test(status) && !status.startsWith('PROTECTED');
  });
  await systemctl(passive, 'unmask', 'nginx');
  await passive.run(['pairbeat', 'readiness']);
};

/** The start deletes a file that only the active host has. That file must survive the control. */
export const rehearseCrash: PairEvent = async ({ site }) => {
  const passive = passiveHost(site);
  const dropIn = '/etc/systemd/system/shop.service.d/licence.conf';
  await site.both(async (host) => {
    host.write(dropIn, "[Service]\nExecStartPost=/bin/sh -c 'rm /var/lib/licence'\n");
    await systemctl(host, 'daemon-reload');
  });
  site.peerOf(passive).write('/var/lib/licence', '');
  const failed = await passive.run(['pairbeat', 'rehearse']);
  assert.match(failed.stdout.replace(/\s+/g, ' '), /FAILED shop on .*does not start.*cannot remove '.var.lib.licence'/);
  assert.match(await statusOn(passive), /CANNOT FAIL OVER/);
  await site.peerOf(passive).must(['test', '-e', '/var/lib/licence']);
  await site.both(async (host) => {
    host.remove(dropIn);
    await systemctl(host, 'daemon-reload');
  });
  checkAnswer('rehearse', await pairbeat(passive, 'rehearse', '--json'));
};

export const cutPrimary: PairEvent = async (pair) => losePower(pair, (await databaseOf(pair).redundant()).primary);

export const cutBothAfterCommit: PairEvent = async ({ site }) => {
  await site.hosts[0].must(['crm', 'configure', 'primitive', 'last-commit', 'IPaddr2', 'params', 'ip=192.168.122.121']);
  await cutAllPower(site);
  await bothReturn(site);
  for (const host of site.hosts)
    assert.match(await configuration(host), /last-commit/, `${host.name} has lost the commit.`);
};

function hasNothingToMail(host: Host): boolean {
  const stored = (name: string): string => host.read(`/var/lib/heartbeat/${name}`);
  return (
    /^$|\nhealthy$/.test(stored('verdict')) && stored('planned-work') === '' && !stored('outbox').includes('"alert"')
  );
}

/** Returns the subjects of all mails that a task causes, until both daemons have forgotten it. */
async function mailsAbout({ site, mails }: Pair, task: () => Promise<unknown>): Promise<string[]> {
  const untilQuiet = (): Promise<unknown> =>
    until('both daemons have sent all their alerts', () => site.hosts.every(hasNothingToMail));
  await untilQuiet();
  return mailsOf(mails, () => task().then(untilQuiet), 0);
}

/** As dpkg does, it gives the new file an old time. It fails on a host that has got the file from its peer. */
const addSite: string = `test ! -e /etc/nginx/conf.d/patched.conf
echo 'server { listen 8082; return 200 patched; }' >/etc/nginx/conf.d/patched.conf
touch -d 2020-01-01 /etc/nginx/conf.d/patched.conf`;

/** The command's own host reboots too, which ends the command. The run at boot completes the task. */
export const patchWithReboot: PairEvent = async (pair) => {
  const { site } = pair;
  const [host, boots] = [activeHost(site), await site.both(bootOf)];
  const patch = ['patch', '--yes', '--watch', '1', '--reboot', '--', 'sh', '-ec', addSite];
  const subjects = await mailsAbout(pair, async () => {
    const { stdout, stderr } = await host.run(['pairbeat', ...patch], patience);
    assert.ok(stdout.includes(`Reboot ${host.name} ...`), stdout + stderr);
    await untilEnded(host);
  });
  assertOneEvent(subjects, 'patch', host.name);
  await isServed(`http://${serviceAddress}:8082/`);
  assert.match(await pairbeat(host, 'files'), /\/etc\/nginx is equal on both hosts/);
  assert.ok(
    (await site.both(bootOf)).every((id) => !boots.includes(id)),
    'A host has not rebooted.',
  );
};

/** These are the steps of docs/operate/replace-node.md. */
export const replaceNode2: PairEvent = async ({ site }) => {
  const [node1, node2] = site.hosts;
  await node2.must(['dpkg', '--purge', 'pairbeat-crm', 'pairbeat']);
  await wipe(node2);
  node2.write('/root/.ssh/authorized_keys', node1.read('/root/.ssh/id_ed25519.pub'));
  await systemctl(node2, 'start', 'ssh');
  await frozenTask(node1, 'replace', 'node2');
  await systemctl(node2, 'stop', 'ssh');
};

export const cutNode1InPatch: PairEvent = async (pair) => {
  const { site, mails } = pair;
  const [node1, node2] = site.hosts;
  const wait = 'touch /mnt/shared/patching; until [ -e /mnt/shared/go ]; do sleep 1; done';
  const running = node2.run(['pairbeat', 'patch', '--yes', '--watch', '0', '--', 'sh', '-c', wait], patience);
  await until('the command of the patch runs', () => existsSync(join(site.shared, 'patching')));
  mails.subjects.length = 0;
  await losePower(pair, node1);
  await untilMail(mails, /^PROBLEM node2: .*node1/);
  writeFileSync(join(site.shared, 'go'), '');
  const { code, stdout, stderr } = await running;
  assert.equal(code, 0, stdout + stderr);
};

/** The administrator saves the database and the copied folder, and restores them as the command says. */
export const rebuild: PairEvent = async (pair) => {
  const { site } = pair;
  const former = databaseOf(pair);
  const { primary } = await former.redundant();
  former.clients.stop();
  await rebuildFromBackup(site, { paths: ['/etc/nginx'], primary });
  assert.deepEqual(await former.missingOn(site.hosts[0]), []);
  await queryWhenAdmitted(site.hosts[0], 'truncate ledger');
  pair.database = new Database(site, undefined);
};

export const removeAll: PairEvent = ({ site }) => task(passiveHost(site), 'remove', '--all');
