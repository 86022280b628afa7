/**
 * Writes the names of the nodes into /etc/corosync/corosync.conf for pcs, unless that is a real Corosync's file. The
 * Debian package `pairbeat-crm` runs it when it is installed, and from `pairbeat-corosync-conf.service`.
 */
import { readMemberNames } from '../admin/nodes.ts';
import { updateCorosyncConf } from '../cli/pacemaker/corosync/corosync-conf.ts';
import { describeLine } from '../messages/catalogue.ts';
import { directoriesFrom } from '../protocol/directories.ts';

const path = '/etc/corosync/corosync.conf';
const update = updateCorosyncConf(path, await readMemberNames(directoriesFrom({}, process.env)));
if (!update.ok) {
  process.stderr.write(`pairbeat-crm: ${describeLine(update.problem)}\n`);
  process.exitCode = 1;
} else if (update.value === 'not-ours') {
  const advice = 'If it does not name both nodes, move it away, and Pairbeat generates one from ha.cf.';
  process.stdout.write(`pairbeat-crm: ${path} was kept. pcs takes the names of the nodes from it. ${advice}\n`);
}
