/**
 * A case of `npm test -- move-in`: a switch to Pairbeat is killed and undone. The second one stays, and the package
 * pairbeat-crm then removes Pacemaker under the running resources.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { reportCheck } from '../../support/results.ts';
import { monitorRoundMs, playOnPacemakerPair } from './pacemaker-move.ts';

await playOnPacemakerPair(import.meta.url, async ({ site, pairbeat, killSwitchAt, checkManager }) => {
  await killSwitchAt('probe');
  await pairbeat('import', 'pacemaker', '--back');
  await checkManager('pacemaker', '/usr/sbin', 'heartbeat');

  await pairbeat('import', 'pacemaker', '--switch');
  const crmPackage = site.share(site.packageFile.replace(/pairbeat(_[^/]+)_\w+\.deb$/, 'pairbeat-crm$1_all.deb'));
  await site.both((host) => host.must(['apt-get', 'install', '--yes', '--no-install-recommends', crmPackage]));
  reportCheck('Corosync has been removed', (await site.hosts[0].run(['test', '-e', '/usr/sbin/corosync'])).code === 1);
  await sleep(monitorRoundMs);
  await checkManager('heartbeat', '/usr/sbin', 'pacemaker');
  reportCheck('Pairbeat is healthy', (await site.hosts[0].run(['pairbeat', 'status'])).code === 0);
});
