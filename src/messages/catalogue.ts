/**
 * The message catalogue: turns a `Problem` (a stable code with fields) into text that states what happened, what it
 * means and what to do.
 *
 * The daemon's log, the commands, JSON output and `pairbeat explain` all use it, so one failure has the same text
 * everywhere. The texts are in the other files of this folder, one file per area. A code without a text, which an older
 * command can receive from a newer daemon, is shown with its raw fields.
 */
import type { Problem } from '../core/base/result.ts';
import { administrationWords } from './administration.ts';
import { agentKitWords } from './agent-kit.ts';
import { agentWords } from './agents.ts';
import { attributeWords } from './attributes.ts';
import { cibWords } from './cib.ts';
import { conditionWords } from './condition.ts';
import { configurationWords } from './configuration.ts';
import { configurationStoreWords } from './configuration-store.ts';
import { controlWords } from './control.ts';
import { crmWords } from './crm.ts';
import { fencingWords } from './fencing.ts';
import { keyWords } from './keys.ts';
import { linkWords } from './links.ts';
import { maintenanceWords } from './maintenance.ts';
import { migrationWords } from './migration.ts';
import { monitoringWords } from './monitoring.ts';
import { nodeWords } from './node.ts';
import { pingWords } from './ping.ts';
import { plainText } from './plain-text.ts';
import { policyWords } from './policy.ts';
import { protectionWords } from './protection.ts';
import { proveWords } from './prove.ts';
import { quorumWords } from './quorum.ts';
import { reconfigurationWords } from './reconfiguration.ts';
import { recordingWords } from './recording.ts';
import { restartWords } from './restart.ts';
import { serviceWords } from './services.ts';
import { shellWords } from './shell.ts';
import { simulateWords } from './simulate.ts';
import { storageWords } from './storage.ts';
import { toolWords } from './tools.ts';
import type { ProblemWords } from './words.ts';

export interface Description {
  readonly what: string;
  /** The consequence for the user. It is empty if `what` needs no explanation. */
  readonly meaning: string;
  readonly advice: string;
}

/** All message tables by area. The areas are the headings of docs/reference/problems.md, in this order. */
export const catalogue: Readonly<Record<string, Readonly<Record<string, ProblemWords>>>> = {
  'Cluster health': conditionWords,
  'Nodes and failover': nodeWords,
  'Protection states': protectionWords,
  Fencing: fencingWords,
  Quorum: quorumWords,
  'Links and packets': linkWords,
  Keys: keyWords,
  'Ping nodes, ipfail, pingd and dopd': pingWords,
  'Node attributes': attributeWords,
  'Resources and agents': agentWords,
  'Writing resource agents': agentKitWords,
  'Respawn programs, watchdog and log': serviceWords,
  Monitoring: monitoringWords,
  Maintenance: maintenanceWords,
  'Files and clock': storageWords,
  Configuration: configurationWords,
  'Changing the configuration': reconfigurationWords,
  'Cluster configuration (CIB)': cibWords,
  'Crm mode': crmWords,
  'Importing haresources': migrationWords,
  'The crm shell': shellWords,
  'Placement and transitions': policyWords,
  Simulation: simulateWords,
  'Proving a configuration': proveWords,
  'Configuration versions': configurationStoreWords,
  'Daemon and commands': controlWords,
  'Administration and scripts': administrationWords,
  'Daemon restart': restartWords,
  'Journal and replay': recordingWords,
  Commands: toolWords,
};

export function describe(problem: Problem): Description {
  const words = wordsOf(problem.code);
  if (words === undefined) return describeUnknown(problem);
  const fields = translated(problem.fields, words.values ?? {});
  const fill = (template: string | undefined) => fillTemplate(template ?? '', fields);
  return { what: fill(words.what), meaning: fill(words.meaning), advice: fill(words.advice) };
}

/** Returns the event and its consequence on one line, without the advice. Logs and lists use this form. */
export function describeLine(problem: Problem): string {
  const { what, meaning } = describe(problem);
  return meaning === '' ? what : `${what} ${meaning}`;
}

export function wordsOf(code: string): ProblemWords | undefined {
  for (const area of Object.values(catalogue)) {
    if (Object.hasOwn(area, code)) return area[code];
  }
  return undefined;
}

function describeUnknown(problem: Problem): Description {
  const fields = Object.entries(problem.fields).map(([name, value]) => `${shown(name)}=${shown(value)}`);
  const list = fields.length > 0 ? ` (${fields.join(', ')})` : '';
  return {
    what: `${shown(problem.code).replaceAll('-', ' ')}${list}.`,
    meaning: 'This version of Pairbeat has no text for that code.',
    advice: `Run "pairbeat explain ${shown(problem.code)}" with the same version as the daemon.`,
  };
}

function translated(fields: Problem['fields'], values: NonNullable<ProblemWords['values']>): Problem['fields'] {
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
    .replace(/\{(\w+)\}(\.?)/g, (_whole, name: string, end: string) => {
      const value = present(name) ? shown(fields[name] ?? '') : `(${name} not given)`;
      // An agent's output may already end with a full stop, which must not be doubled.
      return end !== '' && /[^.]\.$/.test(value) ? value : `${value}${end}`;
    });
}

const longestField = 400;

/**
 * Formats a field for display. Fields may contain text from the peer or an agent, so they are sanitized and truncated.
 */
function shown(value: string | number | boolean): string {
  if (typeof value === 'number' && !Number.isInteger(value)) return value.toFixed(1);
  const text = plainText(String(value));
  return text.length > longestField ? `${text.slice(0, longestField)} ...` : text;
}
