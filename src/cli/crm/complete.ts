/** What may come next in a line, by name: from what the readers of statements and the usage of commands expect there. */
import type { RawElement } from '../../core/cib/model.ts';
import { namesOf, type OptionScope, optionNamed, vocabulary } from '../../core/cib/vocabulary.ts';
import { agentOf } from './configure/resources.ts';
import { sessionWords } from './configure/session.ts';
import { wordsOf } from './configure/words.ts';
import type { Workbench } from './configure/workbench.ts';
import type { Level } from './context/command.ts';
import type { ShellContext } from './context/shell-context.ts';
import { commandIn, configure, levelNamed, levels, root } from './levels.ts';

const moving = ['help', 'ls', 'cd', 'up', 'quit'];

/** @returns words that may stand in place of the last one, which has begun or is empty. */
export async function completionsFor(context: ShellContext, level: Level, line: string): Promise<readonly string[]> {
  const begun = /(\S*)$/.exec(line)?.[1] ?? '';
  const behind = line.slice(0, line.length - begun.length);
  const found = await wordsBehind(context, level, behind, begun);
  const words = [...new Set(found)];
  const exact = words.filter((word) => word.startsWith(begun));
  // "Du" is Dummy alone, though there is a dummypy.
  return exact.length > 0 ? exact : words.filter((word) => word.toLowerCase().startsWith(begun.toLowerCase()));
}

async function wordsBehind(
  context: ShellContext,
  level: Level,
  behind: string,
  begun: string,
): Promise<readonly string[]> {
  const words = wordsOf(behind)?.map(({ text }) => text) ?? [];
  const [first = '', ...rest] = words;
  if (first === '') return firstWords(level);
  const command = commandIn(level, first);
  const other = command === undefined ? levelNamed(first) : undefined;
  if (other !== undefined) return wordsBehind(context, other, behind.replace(/^\s*\S+\s*/, ''), begun);
  if (first === 'help') return [...firstWords(level), ...levels.map(({ name }) => name)];
  if (first === 'cd') return levels.map(({ name }) => name);
  const bench = await context.workbench();
  if (!bench.ok) return [];
  const expected =
    command === undefined ? bench.value.session.expectedBehind(behind) : expectedByUsage(command.usage, rest.length);
  return expected.flatMap((each) => namesFor(context, bench.value, each, words, begun));
}

function firstWords(level: Level): readonly string[] {
  const own = level.commands.map(({ keyword }) => keyword);
  if (level === configure) return [...sessionWords.map(({ keyword }) => keyword), ...own, ...moving];
  return [...own, ...(level === root ? levels.map(({ name }) => name) : []), ...moving];
}

/** `RESOURCE [NODE] on|off`: capitals are kinds of names, the rest stands as it is. Behind the last one comes more of the same. */
export function expectedByUsage(usage: string, at: number): readonly string[] {
  if (usage.includes(' | ')) return usage.split(' | ').flatMap((way) => expectedByUsage(way, at));
  const places = usage
    .replace(/[[\]]/g, '')
    .split(/\s+/)
    .filter((place) => place !== '' && place !== '...');
  const place = places[at] ?? (usage.includes('...') ? places.at(-1) : undefined);
  const options = places.filter((each) => each.startsWith('--')).flatMap((each) => each.split('|'));
  const words = place?.split('|').map((word) => (/^[A-Z]/.test(word) ? `<${word.toLowerCase()}>` : word)) ?? [];
  return [...words, ...options];
}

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

const optionNames = (scope: OptionScope): string[] => vocabulary[scope].flatMap(namesOf).map((name) => `${name}=`);

function namesFor(
  context: ShellContext,
  { session }: Workbench,
  expected: string,
  words: readonly string[],
  begun: string,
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
  const factsOf = () => {
    const { class: standard = '', provider = '', type = '' } = agentOf(words[2] ?? '');
    return askAgent(standard, provider, type);
  };
  switch (expected) {
    case '<node>':
      return idsOf(draft.in('nodes'));
    case '<node>:':
      return idsOf(draft.in('nodes')).map((name) => `${name}:`);
    case '<fence device>':
      return idsOf(draft.objects().filter(({ attributes }) => attributes['class'] === 'stonith'));
    case '<agent>':
      return agentNames(agents, begun);
    case '<parameter>=':
      return factsOf()?.parameters?.map(({ name }) => `${name}=`) ?? [];
    case '<operation>':
      return factsOf()?.actions?.map(({ name }) => name) ?? ['monitor', 'start', 'stop'];
    case '<operation attribute>=':
      return optionNames('operation').filter((name) => name !== 'interval-origin=');
    case '<meta attribute>=':
      return begun.includes('=') ? valuesFor('clone', begun) : optionNames('clone');
    case '<property>=':
      return begun.includes('=') ? valuesFor('cluster', begun) : optionNames('cluster');
    case '<property>':
      return vocabulary.cluster.flatMap(namesOf);
    default:
      return expected.includes('<') ? [] : [expected];
  }
}

/** `no-quorum-policy=`: the values that it can have. */
function valuesFor(scope: OptionScope, begun: string): readonly string[] {
  const name = begun.slice(0, begun.indexOf('='));
  const option = optionNamed(scope, name);
  const values = option?.type === 'boolean' ? ['true', 'false'] : (option?.values ?? []);
  return values.map((value) => `${name}=${value}`);
}

/** `ocf:heartbeat` needs not be said; `systemd:` is completed with the units there are. */
function agentNames(agents: ShellContext['system']['agents'], begun: string): readonly string[] {
  const [standard = '', provider] = begun.split(':');
  if (!begun.includes(':'))
    return [...agents.list('ocf', 'heartbeat'), 'ocf:', 'systemd:', 'lsb:', 'stonith:', 'service:'];
  if (standard !== 'ocf') return agents.list(standard).map((name) => `${standard}:${name}`);
  const providers = agents.list('ocf');
  if (provider === undefined || !providers.includes(provider)) return providers.map((name) => `ocf:${name}:`);
  return agents.list('ocf', provider).map((name) => `ocf:${provider}:${name}`);
}
