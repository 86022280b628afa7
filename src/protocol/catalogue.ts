/**
 * The words of every `Problem` code: what happened, what it means, what to do. The daemon's log, the terminal, JSON
 * and `pairbeat explain` all read from here, so the same failure reads the same everywhere. A code without
 * words (an older tool beside a newer daemon) is still shown, as plainly as can be.
 */
import type { Problem } from '../core/base/result.ts';
import { administrationWords } from './catalogue/administration.ts';
import { agentKitWords } from './catalogue/agent-kit.ts';
import { agentWords } from './catalogue/agents.ts';
import { attributeWords } from './catalogue/attributes.ts';
import { cibWords } from './catalogue/cib.ts';
import { conditionWords } from './catalogue/condition.ts';
import { configurationWords } from './catalogue/configuration.ts';
import { configurationStoreWords } from './catalogue/configuration-store.ts';
import { controlWords } from './catalogue/control.ts';
import { crmWords } from './catalogue/crm.ts';
import { fencingWords } from './catalogue/fencing.ts';
import { keyWords } from './catalogue/keys.ts';
import { linkWords } from './catalogue/links.ts';
import { maintenanceWords } from './catalogue/maintenance.ts';
import { migrationWords } from './catalogue/migration.ts';
import { monitoringWords } from './catalogue/monitoring.ts';
import { nodeWords } from './catalogue/node.ts';
import { pingWords } from './catalogue/ping.ts';
import { policyWords } from './catalogue/policy.ts';
import { protectionWords } from './catalogue/protection.ts';
import { proveWords } from './catalogue/prove.ts';
import { quorumWords } from './catalogue/quorum.ts';
import { reconfigurationWords } from './catalogue/reconfiguration.ts';
import { recordingWords } from './catalogue/recording.ts';
import { restartWords } from './catalogue/restart.ts';
import { serviceWords } from './catalogue/services.ts';
import { shellWords } from './catalogue/shell.ts';
import { simulateWords } from './catalogue/simulate.ts';
import { storageWords } from './catalogue/storage.ts';
import { toolWords } from './catalogue/tools.ts';
import type { ProblemWords } from './catalogue/words.ts';
import { plainText } from './plain-text.ts';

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
