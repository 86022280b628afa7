/**
 * The message catalogue: turns a `Problem` (a stable code with fields) into text that states what happened, what it
 * means and what to do.
 *
 * The daemon's log, the commands, JSON output and `pairbeat explain` all use it, so one failure has the same text
 * everywhere. The texts are in the other files of this folder, one file per area. A code without a text, which an older
 * command can receive from a newer daemon, is shown with its raw fields.
 */

import { durationText } from '../core/base/duration-text.ts';
import type { Problem } from '../core/base/result.ts';
import { promotedSuffix } from '../core/config/crm-configuration.ts';
import { administrationMessages } from './administration.ts';
import { agentTestMessages } from './agent-test.ts';
import { agentMessages } from './agents.ts';
import { alertAndWebSetupMessages } from './alert-and-web-setup.ts';
import { alertMessages } from './alerts.ts';
import { attributeMessages } from './attributes.ts';
import { backupMessages } from './backup.ts';
import { checkMessages } from './checks.ts';
import { cibMessages } from './cib.ts';
import { commandMessages } from './commands.ts';
import { configurationMessages } from './configuration.ts';
import { configurationStoreMessages } from './configuration-store.ts';
import { contactMessages } from './contact.ts';
import { containerMessages } from './container.ts';
import { controlMessages } from './control.ts';
import { crmMessages } from './crm.ts';
import { demoMessages } from './demo.ts';
import { diskFencingMessages } from './disk-fencing.ts';
import { drillMessages } from './drill.ts';
import { everydayMessages } from './everyday.ts';
import { fencingMessages } from './fencing.ts';
import { fencingCommandMessages } from './fencing-commands.ts';
import { healthMessages } from './health.ts';
import { importMessages } from './import.ts';
import { keepalivedImportMessages } from './import-keepalived.ts';
import { withLocalCommands } from './in-container.ts';
import { initMessages } from './init.ts';
import { journalMessages } from './journal.ts';
import { keptFileMessages } from './kept-files.ts';
import { keyMessages } from './keys.ts';
import { leaseEnforcementMessages } from './lease-enforcement.ts';
import { linkMessages } from './links.ts';
import { maintenanceMessages } from './maintenance.ts';
import { monitoringMessages } from './monitoring.ts';
import { nodeMessages } from './node.ts';
import { pacemakerMoveMessages } from './pacemaker-move.ts';
import { pageCommandMessages } from './page-commands.ts';
import { patchMessages } from './patch.ts';
import { pingMessages } from './ping.ts';
import { plainText } from './plain-text.ts';
import { postgresqlCommandMessages } from './postgresql-commands.ts';
import { procedureMessages } from './procedures.ts';
import { protectionMessages } from './protection.ts';
import { protectionLossMessages } from './protection-loss.ts';
import { proveMessages } from './prove.ts';
import { qnetdMessages } from './qnetd.ts';
import { quorumMessages } from './quorum.ts';
import { readinessMessages } from './readiness.ts';
import { reconfigurationMessages } from './reconfiguration.ts';
import { replaceMessages } from './replace.ts';
import { replicationMessages } from './replication.ts';
import { requestMessages } from './requests.ts';
import { withoutRepeatedName, withRoleNames } from './resource-names.ts';
import { resourceTaskMessages } from './resource-tasks.ts';
import { respawnMessages } from './respawn.ts';
import { restartMessages } from './restart.ts';
import { schedulerMessages } from './scheduler.ts';
import { shellMessages } from './shell.ts';
import { sickHostMessages } from './sick-hosts.ts';
import { simulateMessages } from './simulate.ts';
import { storageMessages } from './storage.ts';
import { switchMessages } from './switch.ts';
import type { MessageTemplate } from './template.ts';
import { unitGuardMessages } from './unit-guard.ts';
import { upgradeMessages } from './upgrade.ts';
import { volumeTaskMessages } from './volume-tasks.ts';
import { volumeMessages } from './volumes.ts';
import { watchdogTestMessages } from './watchdog-test.ts';
import { webServerMessages } from './web-server.ts';
import { witnessMessages } from './witness.ts';
import { witnessClientMessages } from './witness-client.ts';
import { witnessSetupMessages } from './witness-setup.ts';
import { witnessStatusMessages } from './witness-status.ts';

export interface Description {
  readonly what: string;
  /** The consequence for the user. It is empty if `what` needs no explanation. */
  readonly meaning: string;
  readonly advice: string;
  readonly commands?: readonly string[];
}

/** All message tables by area. The areas are the headings of docs/reference/problems.md, in this order. */
export const catalogue: Readonly<Record<string, Readonly<Record<string, MessageTemplate>>>> = {
  'Cluster health': healthMessages,
  'Nodes that have not met': contactMessages,
  'Nodes and failover': nodeMessages,
  'Protection states': protectionMessages,
  Fencing: fencingMessages,
  'Adding and removing fence devices': fencingCommandMessages,
  'SBD and storage fencing': diskFencingMessages,
  Quorum: quorumMessages,
  'Witness and lease': witnessMessages,
  'Setting up a witness': witnessSetupMessages,
  'The witness in the status': witnessStatusMessages,
  'Changes that lower the protection': protectionLossMessages,
  'Reaching the witness': witnessClientMessages,
  'A qnetd witness': qnetdMessages,
  'Links and packets': linkMessages,
  Keys: keyMessages,
  'Ping nodes, ipfail, pingd and dopd': pingMessages,
  'Checks and notify scripts': checkMessages,
  Replication: replicationMessages,
  'Node attributes': attributeMessages,
  'Resources and agents': agentMessages,
  'Writing resource agents': agentTestMessages,
  'Address lifetimes': leaseEnforcementMessages,
  'Respawn programs, watchdog and log': respawnMessages,
  'Setting up and promoting PostgreSQL': postgresqlCommandMessages,
  'Commands that change both hosts': procedureMessages,
  'Files that are kept equal': keptFileMessages,
  'Adding and removing resources': resourceTaskMessages,
  'Adding a volume': volumeMessages,
  'Growing and repairing a volume': volumeTaskMessages,
  'Replacing a host': replaceMessages,
  'Backup and restore': backupMessages,
  'Setting up alerts and the web page': alertAndWebSetupMessages,
  'Readiness checks': readinessMessages,
  'The unit guard': unitGuardMessages,
  'Sick hosts': sickHostMessages,
  'Testing the watchdog': watchdogTestMessages,
  Monitoring: monitoringMessages,
  Requests: requestMessages,
  'The web server and its accounts': webServerMessages,
  Alerts: alertMessages,
  Maintenance: maintenanceMessages,
  'Patching the hosts': patchMessages,
  'Finishing an upgrade': upgradeMessages,
  'Move and standby': everydayMessages,
  'Setting up a pair': initMessages,
  Drills: drillMessages,
  'Files and clock': storageMessages,
  Configuration: configurationMessages,
  'Changing the configuration': reconfigurationMessages,
  'Cluster configuration (CIB)': cibMessages,
  'Crm mode': crmMessages,
  'Importing haresources': importMessages,
  'Moving from and to Pacemaker': { ...pacemakerMoveMessages, ...switchMessages },
  'Importing keepalived': keepalivedImportMessages,
  'The crm shell': shellMessages,
  'Commands of the web page': pageCommandMessages,
  'Placement and transitions': schedulerMessages,
  Simulation: simulateMessages,
  'Proving a configuration': proveMessages,
  'The container image': containerMessages,
  'The demo': demoMessages,
  'Configuration versions': configurationStoreMessages,
  'Daemon and commands': controlMessages,
  'Administration and scripts': administrationMessages,
  'Daemon restart': restartMessages,
  'Journal and replay': journalMessages,
  Commands: commandMessages,
};

export function describe(problem: Problem): Description {
  const entry = templateOf(problem.code);
  if (entry === undefined) return describeUnknown(problem);
  const fields = withDisplayValues(problem.fields, entry.values ?? {});
  const fill = (template = '') =>
    withLocalCommands(withRoleNames(fillTemplate(withoutRepeatedName(template, fields), fields)));
  const isRole = String(fields['group']).endsWith(promotedSuffix);
  const what =
    isRole && entry.whatOfRole !== undefined
      ? fillTemplate(entry.whatOfRole, fields).replaceAll(promotedSuffix, '')
      : fill(entry.what);
  const commands = entry.commands?.map((command) => fillTemplate(command, fields));
  return { what, meaning: fill(entry.meaning), advice: fill(entry.advice), ...(commands && { commands }) };
}

/** Returns the event and its consequence on one line, without the advice. Logs and lists use this form. */
export function describeLine(problem: Problem): string {
  const { what, meaning } = describe(problem);
  return meaning === '' ? what : `${what} ${meaning}`;
}

/** Like `describeLine`, followed by the advice. */
export const describeWithAdvice = (problem: Problem): string =>
  `${describeLine(problem)} ${describe(problem).advice}`.trim();

export function templateOf(code: string): MessageTemplate | undefined {
  for (const area of Object.values(catalogue)) {
    if (Object.hasOwn(area, code)) return area[code];
  }
  return undefined;
}

function describeUnknown(problem: Problem): Description {
  const fields = Object.entries(problem.fields).map(([name, value]) => `${displayField(name)}=${displayField(value)}`);
  const list = fields.length > 0 ? ` (${fields.join(', ')})` : '';
  return {
    what: `${displayField(problem.code).replaceAll('-', ' ')}${list}.`,
    meaning: 'This version of Pairbeat has no text for that code.',
    advice: `Run "pairbeat explain ${displayField(problem.code)}" with the same version as the daemon.`,
  };
}

function withDisplayValues(
  fields: Problem['fields'],
  values: NonNullable<MessageTemplate['values']>,
): Problem['fields'] {
  const known = Object.entries(fields).map(([name, value]) => [name, values[name]?.[String(value)] ?? value]);
  return Object.fromEntries(known);
}

/**
 * Replaces each `{field}` with its value. A part in square brackets, such as `[: {reason}]`, is omitted if one of its
 * fields is missing or empty.
 */
function fillTemplate(template: string, fields: Problem['fields']): string {
  const present = (name: string) => Object.hasOwn(fields, name) && fields[name] !== '';
  return template
    .replace(/\[([^[\]]*)\]/g, (_whole, part: string) =>
      [...part.matchAll(/\{(\w+)\}/g)].every((match) => present(match[1] ?? '')) ? part : '',
    )
    .replace(/\{(\w+)\} ms\b/g, (whole, name: string) =>
      Number(fields[name]) >= 1000 ? durationText(Number(fields[name])) : whole,
    )
    .replace(/\{(\w+)\}(\.?)/g, (_whole, name: string, end: string) => {
      const value = present(name) ? displayField(fields[name] ?? '') : `(${name} not given)`;
      // An agent's output may already end with a full stop, which must not be doubled.
      return end !== '' && /[^.]\.$/.test(value) ? value : `${value}${end}`;
    });
}

/** A finding has up to this length, and ends with its advice. */
const fieldLengthMax = 500;

/**
 * Formats a field for display. Fields may contain text from the peer or an agent, so they are sanitized and truncated.
 */
function displayField(value: string | number | boolean): string {
  if (typeof value === 'number' && !Number.isInteger(value)) return value.toFixed(1);
  const text = plainText(String(value));
  return text.length > fieldLengthMax ? `${text.slice(0, fieldLengthMax)} ...` : text;
}
