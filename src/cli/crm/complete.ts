/**
 * Tab completion at the interactive prompt of the crm shell, used by interactive.ts.
 *
 * It first finds out which kinds of words may follow, such as `<node>` or `<parameter>=`: from the parser for a
 * `configure` statement, and from the usage text for other commands. It then replaces each kind with the names in the
 * draft, the installed agents or the known options. Completion in bash, zsh and fish is in completion-script.ts.
 *
 * The draft is the configuration with the changes that `configure` has not yet committed.
 */
import type { RawElement } from '../../core/cib/model.ts';
import { namesOf, type OptionScope, optionNamed, optionsByScope } from '../../core/cib/options.ts';
import { parseAgentName } from './configure/resources.ts';
import { sessionCommands } from './configure/session.ts';
import { splitWords } from './configure/tokenize.ts';
import type { WorkingCopy } from './configure/working-copy.ts';
import type { Level } from './context/command.ts';
import type { ShellContext } from './context/shell-context.ts';
import { commandIn, configure, levelNamed, levels, root } from './levels.ts';

const navigationCommands = ['help', 'ls', 'cd', 'up', 'quit'];

/** Returns the completions of the last word of the line, which may be empty. */
export async function completionsFor(context: ShellContext, level: Level, line: string): Promise<readonly string[]> {
  const partial = /(\S*)$/.exec(line)?.[1] ?? '';
  const preceding = line.slice(0, line.length - partial.length);
  const found = await candidatesAfter(context, level, preceding, partial);
  const words = [...new Set(found)];
  const exact = words.filter((word) => word.startsWith(partial));
  // Case is ignored only if nothing matches exactly, so "Du" completes to Dummy even if there is a dummypy.
  return exact.length > 0 ? exact : words.filter((word) => word.toLowerCase().startsWith(partial.toLowerCase()));
}

async function candidatesAfter(
  context: ShellContext,
  level: Level,
  preceding: string,
  partial: string,
): Promise<readonly string[]> {
  const words = splitWords(preceding)?.map(({ text }) => text) ?? [];
  const [first = '', ...rest] = words;
  if (first === '') return firstWords(level);
  const command = commandIn(level, first);
  // A level is a submenu of the shell, such as `resource`. After its name, the rest of the line is completed there.
  const other = command === undefined ? levelNamed(first) : undefined;
  if (other !== undefined) return candidatesAfter(context, other, preceding.replace(/^\s*\S+\s*/, ''), partial);
  if (first === 'help') return [...firstWords(level), ...levels.map(({ name }) => name)];
  if (first === 'cd') return levels.map(({ name }) => name);
  const workingCopy = await context.workingCopy();
  if (!workingCopy.ok) return [];
  // A first word that is no command of the level is taken as a `configure` statement, and its parser is asked.
  const expected =
    command === undefined
      ? workingCopy.value.session.expectedAfter(preceding)
      : expectedByUsage(command.usage, rest.length);
  return expected.flatMap((item) => namesFor(context, workingCopy.value, item, words, partial));
}

function firstWords(level: Level): readonly string[] {
  const own = level.commands.map(({ keyword }) => keyword);
  if (level === configure) return [...sessionCommands.map(({ keyword }) => keyword), ...own, ...navigationCommands];
  return [...own, ...(level === root ? levels.map(({ name }) => name) : []), ...navigationCommands];
}

/**
 * Returns the words that a usage text such as `RESOURCE [NODE] on|off` allows as argument number `at`, from 0. A
 * placeholder becomes a kind such as `<resource>`. With `...`, the last argument repeats.
 */
export function expectedByUsage(usage: string, at: number): readonly string[] {
  if (usage.includes(' | ')) return usage.split(' | ').flatMap((form) => expectedByUsage(form, at));
  const places = usage
    .replace('[CLASS:[PROVIDER:]]TYPE', 'AGENT')
    .replace(/[[\]]/g, '')
    .split(/\s+/)
    .filter((place) => place !== '' && place !== '...');
  const place = places[at] ?? (usage.includes('...') ? places.at(-1) : undefined);
  const options = places.filter((item) => item.startsWith('--')).flatMap((item) => item.split('|'));
  const words = place?.split('|').map((word) => (/^[A-Z]/.test(word) ? `<${word.toLowerCase()}>` : word)) ?? [];
  return [...words, ...options];
}

/** For each kind of name, the CIB elements whose IDs it offers, as a pattern for the element's name. */
const kinds: Readonly<Record<string, RegExp>> = {
  '<resource>': /^(primitive|group|clone|master|bundle)$/,
  '<primitive>': /^primitive$/,
  '<member>': /^primitive$/,
  '<group>': /^group$/,
  '@<template>': /^template$/,
  '<role>': /^acl_role$/,
  '<object>': /./,
  '<id>': /./,
};

const optionNames = (scope: OptionScope): string[] => optionsByScope[scope].flatMap(namesOf).map((name) => `${name}=`);

/** Returns the candidates for one expected word: the names of that kind, or the word itself if it is a literal. */
function namesFor(
  context: ShellContext,
  { session }: WorkingCopy,
  expected: string,
  words: readonly string[],
  partial: string,
): readonly string[] {
  const { draft } = session;
  const { agents, askAgent } = context.system;
  const idsOf = (objects: readonly RawElement[]): string[] =>
    objects.flatMap(({ attributes }) => attributes['uname'] ?? attributes['id'] ?? []);
  const kind = kinds[expected];
  if (kind !== undefined) {
    const ids = idsOf(draft.objects().filter(({ name }) => kind.test(name)));
    return expected.startsWith('@') ? ids.map((id) => `@${id}`) : ids;
  }
  // The agent is the third word, as in `primitive ID AGENT`.
  const factsOf = () => {
    const { class: agentClass = '', provider = '', type = '' } = parseAgentName(words[2] ?? '');
    return askAgent(agentClass, provider, type);
  };
  switch (expected) {
    case '<node>':
      return idsOf(draft.childrenOf('nodes'));
    case '<node>:':
      return idsOf(draft.childrenOf('nodes')).map((name) => `${name}:`);
    case '<fence device>':
      return idsOf(draft.objects().filter(({ attributes }) => attributes['class'] === 'stonith'));
    case '<agent>':
      return agentNames(agents, partial);
    case '<parameter>=':
      return factsOf()?.parameters?.map(({ name }) => `${name}=`) ?? [];
    case '<operation>':
      return factsOf()?.actions?.map(({ name }) => name) ?? ['monitor', 'start', 'stop'];
    case '<operation attribute>=':
      // Pairbeat accepts `interval-origin` but ignores it, so it is not offered.
      return optionNames('operation').filter((name) => name !== 'interval-origin=');
    case '<meta attribute>=':
      // The table of clone options includes the meta attributes of all resources.
      return partial.includes('=') ? valuesFor('clone', partial) : optionNames('clone');
    case '<property>=':
      return partial.includes('=') ? valuesFor('cluster', partial) : optionNames('cluster');
    case '<property>':
      return optionsByScope.cluster.flatMap(namesOf);
    default:
      return expected.includes('<') ? [] : [expected];
  }
}

/** Completes the value after `NAME=` for an option with a fixed list of values. */
function valuesFor(scope: OptionScope, partial: string): readonly string[] {
  const name = partial.slice(0, partial.indexOf('='));
  const option = optionNamed(scope, name);
  const values = option?.type === 'boolean' ? ['true', 'false'] : (option?.values ?? []);
  return values.map((value) => `${name}=${value}`);
}

/**
 * Completes an agent name. Without a colon, it offers the classes and the agents of `ocf:heartbeat`, which is the
 * default.
 */
export function agentNames(agents: ShellContext['system']['agents'], partial: string): readonly string[] {
  const [agentClass = '', provider] = partial.split(':');
  if (!partial.includes(':'))
    return [...agents.list('ocf', 'heartbeat'), 'ocf:', 'systemd:', 'lsb:', 'stonith:', 'service:'];
  if (agentClass !== 'ocf') return agents.list(agentClass).map((name) => `${agentClass}:${name}`);
  const providers = agents.list('ocf');
  if (provider === undefined || !providers.includes(provider)) return providers.map((name) => `ocf:${name}:`);
  return agents.list('ocf', provider).map((name) => `ocf:${provider}:${name}`);
}
