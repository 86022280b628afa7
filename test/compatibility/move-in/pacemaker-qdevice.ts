/**
 * A case of `npm test -- move-in`: the quorum device of a Pacemaker pair becomes a witness, and then a quorum device
 * again. The switch back must wait for an unconfirmed commit, and report the node that has lost its certificates.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { reportCheck } from '../../support/results.ts';
import { within } from '../../system/hosts/commands.ts';
import { monitorRoundMs, ours, playOnPacemakerPair } from './pacemaker-move.ts';

const certificates = '/etc/corosync/qdevice/net/nssdb';

await playOnPacemakerPair(
  import.meta.url,
  async ({ site, pairbeat, checkManager }) => {
    const [node1, node2] = site.hosts;
    const haveThreeVotes = (): Promise<boolean> =>
      within(
        120_000,
        async () => {
          const reports = await site.both((host) => host.run(['corosync-quorumtool', '-s']));
          return reports.every(({ stdout }) => /^Total votes:\s+3$/m.test(stdout));
        },
        1000,
      );
    reportCheck('the quorum device votes', await haveThreeVotes());

    await pairbeat('import', 'pacemaker', '--switch');
    await sleep(monitorRoundMs);
    await checkManager('heartbeat', ours, 'pacemaker');
    await checkManager('heartbeat', ours, 'corosync-qdevice');
    reportCheck(
      'the same server is the witness',
      (await pairbeat('witness', 'status')).includes('192.168.122.103:5403'),
    );
    reportCheck('Pairbeat is healthy and protected', /(?<!UN)PROTECTED/.test(await pairbeat('status')));
    reportCheck('the files cause no warning about two_node', !(await pairbeat('check')).includes('two_node'));

    await node2.must([`${ours}/crm`, 'configure'], { input: 'property cluster-delay=61s\ncommit --confirm 1h\n' });
    const refused = await node1.run(['pairbeat', 'export', 'pacemaker', '--switch', '--json']);
    reportCheck(
      'an unconfirmed commit prevents the switch',
      refused.code !== 0 && refused.stdout.includes('switch-unconfirmed'),
    );
    await node1.must([`${ours}/crm`, 'confirm']);

    await node2.must(['mv', certificates, '/root/nssdb']);
    const output = await pairbeat('export', 'pacemaker', '--switch');
    reportCheck(
      'only the node without certificates is reported',
      output.includes('node2 is not connected') && !output.includes('node1 is not connected'),
    );
    reportCheck(
      'the other node starts its client at boot',
      (await node1.run(['systemctl', 'is-enabled', 'corosync-qdevice'])).code === 0,
    );
    await node2.must(['mv', '/root/nssdb', certificates]);
    await node2.must(['systemctl', 'enable', '--now', 'corosync-qdevice']);
    reportCheck('the quorum device votes again', await haveThreeVotes());
    await sleep(monitorRoundMs);
    await checkManager('pacemaker', '/usr/sbin', 'heartbeat');
  },
  { hasQdevice: true },
);
