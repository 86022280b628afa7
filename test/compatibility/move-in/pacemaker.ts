/** A case of `npm test -- move-in`: a Pacemaker pair moves to Pairbeat, with an interruption midway, and then back. */
import { setTimeout as sleep } from 'node:timers/promises';
import { reportCheck } from '../../support/results.ts';
import { monitorRoundMs, ours, playOnPacemakerPair } from './pacemaker-move.ts';

await playOnPacemakerPair(import.meta.url, async ({ site, pairbeat, killSwitchAt, checkManager }) => {
  const [node1, node2] = site.hosts;
  await pairbeat('import', 'pacemaker');
  await killSwitchAt('install');
  const switchAgain = async (): Promise<string> =>
    (await node2.run(['pairbeat', 'import', 'pacemaker', '--switch'])).stderr;
  reportCheck('the peer names the node of the unfinished switch', (await switchAgain()).includes('began on node1'));
  reportCheck(
    'so does its status',
    (await node2.run(['pairbeat', 'status'])).stderr.replace(/\s+/g, ' ').includes('began on node1'),
  );
  await pairbeat('import', 'pacemaker', '--switch');
  reportCheck('a second switch has nothing to do', (await switchAgain()).includes('already runs Pairbeat'));
  await sleep(monitorRoundMs);
  await checkManager('heartbeat', ours, 'pacemaker');
  const status = await node1.run(['pairbeat', 'status']);
  console.log(status.stdout);
  reportCheck('Pairbeat is healthy and protected', status.code === 0 && /(?<!UN)PROTECTED/.test(status.stdout));
  reportCheck(
    'Pacemaker cannot be started beside it',
    (await node2.run(['systemctl', 'start', '--job-mode=ignore-dependencies', 'pacemaker'])).code !== 0,
  );
  await node2.must([`${ours}/crm_attribute`, '--node', 'node2', '--name', 'room', '--update', 'cellar']);

  await pairbeat('export', 'pacemaker', '--switch');
  await sleep(monitorRoundMs);
  await checkManager('pacemaker', '/usr/sbin', 'heartbeat');
  const monitor = await node1.must(['crm_mon', '-1rA']);
  console.log(monitor);
  reportCheck(
    'Pacemaker has the change made under Pairbeat, and no failure',
    monitor.includes('cellar') && !monitor.includes('Failed'),
  );
  reportCheck(
    'systemd leaves the unit to Pacemaker',
    (await node2.must(['systemctl', 'show', '-p', 'Before', 'web'])).includes('pacemaker.service'),
  );
});
