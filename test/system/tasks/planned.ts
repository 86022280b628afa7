/** `npm test -- task-reports planned [STORY...]`: counts the mails of planned work, and of faults in the middle of it. */
import assert from 'node:assert/strict';
import { exitCode } from '../../support/results.ts';
import { enterHosts } from '../hosts/enter.ts';
import { reportStory, type Story } from '../hosts/steps.ts';
import { serviceAddress as databaseAddress, fencing } from '../postgresql/pair.ts';
import { pairbeat, statusOn, until } from '../units/pair.ts';
import { untilEnded } from './interrupt.ts';
import { assertOneEvent, mailsOf, startSink, untilMail } from './mail-sink.ts';
import { activeHost, basePackages, isProtected, printState, serviceAddress } from './pair.ts';
import { installHosts, shell, wipe } from './replace-hosts.ts';

const unit = '[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n';
const slowPatch = ['pairbeat', 'patch', '--yes', '--watch', '0', 'sh', '-c', 'touch /run/patching; sleep 15'];

await enterHosts(import.meta.url, { packages: [...basePackages, 'postgresql', 'sudo-rs', 'ufw'] }, async (site) => {
  const [node1, node2] = site.hosts;
  const sink = startSink();
  const isHealthy = (): Promise<unknown> =>
    until('the pair is healthy', async () => (await statusOn(node1)).startsWith('PROTECTED'));
  const stories: Record<string, Story> = {
    add: {
      async 'a dry run sends nothing, and add service no PROBLEM'() {
        const words = ['add', 'service', 'worker', '--with', 'nginx'];
        assert.deepEqual(await mailsOf(sink, () => pairbeat(node1, ...words, '--dry-run'), 0), []);
        const subjects = await mailsOf(sink, () => pairbeat(node1, ...words, '--yes'), 25_000);
        assertOneEvent(subjects, 'add service', 'node1', true);
        const timeline = (await pairbeat(node1, 'timeline')).replace(/\s+/g, ' ');
        assert.match(timeline, /"pairbeat add service" has begun.*"pairbeat add service" has finished/);
        assert.doesNotMatch(timeline, /worker was found running/);
      },
    },
    database: {
      async 'add postgresql sends two mails'() {
        const add = () => pairbeat(node1, 'add', 'postgresql', '--address', databaseAddress, '--yes');
        assertOneEvent(await mailsOf(sink, add, 35_000), 'add postgresql', 'node1');
      },
    },
    patch: {
      async 'two reboots send two mails, and the webhook and the hooks get marked events'() {
        const patch = () =>
          node1.run('pairbeat patch --reboot --yes --watch 0'.split(' ')).then(() => untilEnded(node1));
        assertOneEvent(await mailsOf(sink, patch), 'patch', 'node1');
        const losses = sink.alerts.filter((alert) => alert.kind === 'node' && alert.state === 'lost');
        assert.deepEqual(losses.map(({ node, planned }) => `${node} ${planned}`).sort(), [
          'node1 patch',
          'node2 patch',
        ]);
        for (const host of site.hosts) assert.match(host.read('/var/tmp/hook'), /^dead patch$/m);
        const resumed = await node1.must(['journalctl', '-o', 'cat', '-u', 'pairbeat-resume']);
        assert.match(resumed, /continues after the reboot/);
        assert.doesNotMatch(resumed, /interrupted "pairbeat|Steps:/);
      },
    },
    faults: {
      async 'a killed patch sends a PROBLEM'() {
        const kill = async (): Promise<void> => {
          const running = node1.run(['sh', '-c', 'echo $$ >/run/task.pid; exec "$@"', 'sh', ...slowPatch]);
          await until(
            'the command runs',
            async () => (await site.peerOf(activeHost(site)).run(['rm', '/run/patching'])).code === 0,
          );
          await shell(node1, 'kill -KILL $(cat /run/task.pid)');
          await running;
          await untilMail(sink, /^PROBLEM node1: "pairbeat patch" has stopped without a result/);
        };
        await mailsOf(sink, kill, 0);
        await pairbeat(node1, 'resume', '--undo', '--yes');
        await site.both((host) =>
          until('the command has ended', async () => (await host.run(['pgrep', '-fx', 'sleep 15'])).code !== 0),
        );
      },
      async 'a power cut in the middle of a patch sends a PROBLEM'() {
        await isHealthy();
        const cut = async (): Promise<void> => {
          const running = node2.run(slowPatch);
          await until(
            'the command runs',
            async () => (await site.peerOf(activeHost(site)).run(['rm', '/run/patching'])).code === 0,
          );
          await node2.powerOff();
          await running;
          await untilMail(sink, /^PROBLEM node1: .*node2 is dead or has left/);
          await untilMail(sink, /^PROBLEM node1: "pairbeat patch" has stopped without a result/);
        };
        await mailsOf(sink, cut, 0);
      },
    },
    replace: {
      async 'a new host sends two mails'() {
        await node2.powerOff();
        await until('the loss is reported', () => /unprotected/.test(node1.read('/var/lib/heartbeat/verdict')));
        // The fence device would switch a host off that had booted earlier.
        await mailsOf(sink, () => wipe(node2), 8000);
        assertOneEvent(await mailsOf(sink, () => pairbeat(node1, 'replace', 'node2', '--yes')), 'replace', 'node1');
      },
    },
    remove: {
      async 'the last mail says that Pairbeat stops'() {
        const subjects = await mailsOf(sink, () => pairbeat(node1, 'remove', '--all', '--yes'), 5000);
        assertOneEvent(subjects, 'remove --all', 'node1');
        assert.match(subjects[1]!, /Pairbeat stops on node1/);
      },
    },
  };
  for (const host of site.hosts) host.write('/etc/systemd/system/worker.service', unit);
  await installHosts(site);
  for (const host of site.hosts)
    host.write('/etc/ha.d/rc.d/status.d/note', '#!/bin/sh\necho $HA_st $HA_PLANNED >>/var/tmp/hook\n', 0o755);
  await shell(node1, `pairbeat init --address ${serviceAddress} --service nginx --deadtime 10 --no-drill --yes node2`);
  await node1.must(['crm', 'configure', 'load', 'update', '-'], { input: fencing });
  await isProtected(node1);
  await pairbeat(node1, 'add', 'alert', ...sink.mail, '--yes');
  await pairbeat(node1, 'add', 'alert', sink.webhook, '--plain-http', '--yes');
  const named = process.argv.slice(2);
  for (const [name, story] of Object.entries(stories))
    if ((named.length === 0 || named.includes(name)) && !(await reportStory(name, story))) await printState(site);
  return exitCode();
});
