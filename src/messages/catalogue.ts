/**
 * The words of every `Problem` code: what happened, what it means, what to do. The daemon's log, the terminal, JSON
 * and `pairbeat explain` all read from here, so the same failure reads the same everywhere. A code without
 * words (an older tool beside a newer daemon) is still shown, as plainly as can be.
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
  /** Empty where `what` says it all. */
  readonly meaning: string;
  readonly advice: string;
}

/** Area of the product to its codes; the order is that of docs/reference/problems.md. */
export const catalogue: Readonly<Record<string, Readonly<Record<string, ProblemWords>>>> = {
  'How the pair is': conditionWords,
  'Nodes and failover': nodeWords,
  'What status begins with': protectionWords,
  Fencing: fencingWords,
  Quorum: quorumWords,
  'Links and packets': linkWords,
  Keys: keyWords,
  'Ping nodes and their helpers': pingWords,
  'Attributes of nodes': attributeWords,
  'Resources and agents': agentWords,
  'Writing resource agents': agentKitWords,
  'Programs, watchdog and log': serviceWords,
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
  'Versions of the configuration': configurationStoreWords,
  'Daemon and tools': controlWords,
  'Administration and scripts': administrationWords,
  'Restart of the daemon': restartWords,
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

/** For logs and for lists: what and why on one line. */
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
    meaning: 'This version has no words for that code.',
    advice: `"pairbeat explain ${shown(problem.code)}" of the version that the daemon runs knows more.`,
  };
}

function translated(fields: Problem['fields'], values: NonNullable<ProblemWords['values']>): Problem['fields'] {
  const known = Object.entries(fields).map(([name, value]) => [name, values[name]?.[String(value)] ?? value]);
  return Object.fromEntries(known);
}

/** `{field}` is replaced by its value; `[text {field}]` is left out as a whole where the field is absent or empty. */
function fillTemplate(template: string, fields: Problem['fields']): string {
  const present = (name: string) => Object.hasOwn(fields, name) && fields[name] !== '';
  return template
    .replace(/\[([^[\]]*)\]/g, (_whole, part: string) =>
      [...part.matchAll(/\{(\w+)\}/g)].every((match) => present(match[1] ?? '')) ? part : '',
    )
    .replace(/\{(\w+)\}(\.?)/g, (_whole, name: string, end: string) => {
      const value = present(name) ? shown(fields[name] ?? '') : `(${name} not given)`;
      // What an agent said may be a whole sentence.
      return end !== '' && /[^.]\.$/.test(value) ? value : `${value}${end}`;
    });
}

const longestField = 400;

/** Fields may hold what a peer or an agent said. */
function shown(value: string | number | boolean): string {
  if (typeof value === 'number' && !Number.isInteger(value)) return value.toFixed(1);
  const text = plainText(String(value));
  return text.length > longestField ? `${text.slice(0, longestField)} ...` : text;
}
