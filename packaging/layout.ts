/**
 * Lists the folders in which the Debian package installs each program: the one that administrators use, and every path
 * that scripts, drbd.conf and haresources have used since Heartbeat 2.
 *
 * A program whose name another Debian package also owns is installed only in a folder of its own, so that both packages
 * can be installed. The second package, `pairbeat-crm`, links Pacemaker's commands to their usual places (`crmPathOf`).
 */
import { privateNodeFile } from '../src/io/system/installed-node.ts';

export const productFolder = '/usr/lib/pairbeat';
export const privateBinFolder = `${productFolder}/bin`;
export const privateNode: string = `${productFolder}/${privateNodeFile}`;

/** The folders of Heartbeat's scripts, which differed by release and distribution. */
const shared = ['/usr/share/heartbeat', '/usr/lib/heartbeat'];
const libraries = ['/usr/lib/heartbeat', '/usr/libexec/heartbeat'];

export const foldersOf: Readonly<Record<string, readonly string[]>> = {
  heartbeat: ['/usr/sbin', ...libraries],
  pairbeat: ['/usr/bin'],
  cl_status: ['/usr/bin'],
  cl_respawn: ['/usr/bin'],
  hb_standby: ['/usr/sbin', ...shared],
  hb_takeover: ['/usr/sbin', ...shared],
  hb_addnode: ['/usr/sbin', ...shared],
  hb_delnode: ['/usr/sbin', ...shared],
  hb_setweight: ['/usr/sbin', ...shared],
  hb_setsite: ['/usr/sbin', ...shared],
  ResourceManager: ['/usr/sbin', ...shared],
  req_resource: ['/usr/sbin', ...shared],
  mach_down: ['/usr/sbin', ...shared],
  'drbd-peer-outdater': ['/usr/sbin', ...libraries],
  // cluster-glue, which resource-agents needs, has /usr/sbin/ha_logger.
  ha_logger: [privateBinFolder, '/usr/lib/heartbeat'],
  // The packages crmsh and pacemaker-cli-utils own the following names.
  crm: [privateBinFolder],
  crm_simulate: [privateBinFolder],
  attrd_updater: [privateBinFolder],
  cibadmin: [privateBinFolder],
  crm_attribute: [privateBinFolder],
  crm_diff: [privateBinFolder],
  crm_error: [privateBinFolder],
  crm_failcount: [privateBinFolder],
  crm_master: [privateBinFolder],
  crm_mon: [privateBinFolder],
  crm_node: [privateBinFolder],
  crm_resource: [privateBinFolder],
  crm_shadow: [privateBinFolder],
  crm_standby: [privateBinFolder],
  crm_verify: [privateBinFolder],
  crmadmin: [privateBinFolder],
  crm_rule: [privateBinFolder],
  crm_ticket: [privateBinFolder],
  iso8601: [privateBinFolder],
  'pacemaker-fenced': [privateBinFolder],
  pacemakerd: [privateBinFolder],
  stonith_admin: [privateBinFolder],
};

/** The commands that are installed as a script, which lets a running planner answer queries (src/commands/query.sh). */
export const queryCommands: readonly string[] = ['cibadmin', 'crm_mon', 'crm_node', 'crm_resource'];

/** Returns that script. It names the folder `dist`, because following a link to find it would cost another process. */
export const queryScript = (name: string, dist = `${productFolder}/dist`): string =>
  `#!/bin/sh\nset -- '${dist}' ${name} "$@"\n. "$1/commands/query.sh"\n`;

/** The programs that Debian's Pacemaker does not keep in /usr/sbin. pcs calls them by these paths. */
const otherCrmFolders: Readonly<Record<string, string>> = { 'pacemaker-fenced': '/usr/lib/pacemaker' };

/** Returns the path at which `pairbeat-crm` installs a program, or undefined if that package does not contain it. */
export function crmPathOf(name: string): string | undefined {
  const isOnlyPrivate = foldersOf[name]?.every((folder) => folder === privateBinFolder) ?? false;
  return isOnlyPrivate ? `${otherCrmFolders[name] ?? '/usr/sbin'}/${name}` : undefined;
}

/** The firewalld service and the ufw profile: the path in the npm package, and the path at which the firewall reads it. */
export const firewallFiles: Readonly<Record<string, string>> = {
  'firewall/pairbeat.xml': '/usr/lib/firewalld/services/pairbeat.xml',
  'firewall/pairbeat.ufw': '/etc/ufw/applications.d/pairbeat',
};
