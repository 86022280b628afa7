/**
 * Reads the facts that need no running pair from a built release: commands, flags, exit codes, message codes, socket
 * verbs, directives, options of the CIB and parameters of agents. The same code reads every release, so it knows where
 * the earlier ones kept their tables.
 */
import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { OptionTable } from '../../../src/cli/common/options.ts';
import type { CommandHelp } from '../../../src/cli/crm/configure/statements.ts';
import type { PairbeatServices } from '../../../src/cli/pairbeat/session.ts';
import { run } from '../../unit/cli/run-command.ts';
import { type Fact, factsOf } from './facts.ts';

export interface Checkout {
  readonly root: string;
  /** Returns the file of a module such as `protocol/verbs`. */
  readonly fileOf: (module: string) => string;
}

/** The programs whose flags are known only from their help. */
const helpOf: Readonly<Record<string, string>> = {
  heartbeat: '-h',
  cl_status: '--help',
  hb_standby: '--help',
  hb_takeover: '--help',
  hb_addnode: '--help',
  hb_delnode: '--help',
  hb_setweight: '--help',
  hb_setsite: '--help',
  ResourceManager: '--help',
  req_resource: '--help',
  mach_down: '--help',
  'drbd-peer-outdater': '-h',
  cl_respawn: '-h',
  ha_logger: '-h',
  crm: '--help',
  crm_simulate: '--help',
};

export async function readTables(checkout: Checkout): Promise<Set<Fact>> {
  const readers = [
    programs,
    pairbeatCommands,
    crmLevels,
    pacemakerCommands,
    codes,
    socketVerbs,
    directives,
    referencePages,
  ];
  const facts: Fact[][] = [];
  for (const read of readers) facts.push(await read(checkout));
  return new Set(facts.flat());
}

/** Imports the first of the modules that the release has. */
async function load<Module>({ fileOf }: Checkout, ...modules: string[]): Promise<Partial<Module>> {
  const file = modules.map(fileOf).find((path) => existsSync(path));
  return file === undefined ? {} : import(file);
}

const captures = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map((match) => match[1]!);

async function programs({ root }: Checkout): Promise<Fact[]> {
  const { bin } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { bin: Record<string, string> };
  const facts = factsOf('programs', Object.keys(bin));
  for (const [name, flag] of Object.entries(helpOf).filter(([name]) => name in bin)) {
    const help = await new Promise<string>((resolve) =>
      execFile(process.execPath, [join(root, bin[name]!), flag], (_, out, error) => resolve(out + error)),
    );
    const listed = captures(help, /^((?:usage:| ).*)/gim).join('\n');
    const flags = captures(listed, /(?<=[ [|])(--[a-z][a-z-]*|-[a-zA-Z$])(?![\w-])/g);
    const subcommands = captures(help, /^ {2}([a-z]+)(?: [-A-Z[<]\S*)*(?: {2}|$)/gm);
    facts.push(...factsOf(`command ${name}`, [...flags, ...subcommands]));
  }
  return facts;
}

/** A flag that takes a value ends in `=`. One whose value is optional is there in both forms. */
const formsOf = (flag: string, value: 'none' | 'required' | 'optional'): string[] =>
  ({ none: [flag], required: [`${flag}=`], optional: [flag, `${flag}=`] })[value];

async function pairbeatCommands(checkout: Checkout): Promise<Fact[]> {
  type Module = typeof import('../../../src/cli/pairbeat/pairbeat.ts');
  const { runPairbeat } = await load<Module>(checkout, 'cli/pairbeat/pairbeat', 'tools/pairbeat/pairbeat');
  const services = { version: '0' } as PairbeatServices;
  const output = async (...argv: string[]): Promise<string> =>
    (await run((terminal) => runPairbeat!(argv, terminal, services), { columns: 1000 })).out;
  const help = (...words: string[]): Promise<string> => output(...words, '--help');
  const flagsIn = (text: string): string[] =>
    [...text.matchAll(/^ {2}(?:(-\w), )?(--[\w-]+)(?: ([<[]))?(.*)/gm)].flatMap(
      ([, short, long = '', mark, rest = '']) => [
        ...formsOf(long, mark === undefined ? 'none' : mark === '<' ? 'required' : 'optional'),
        ...(short === undefined ? [] : [short]),
        ...captures(/\(choices: (.*?)(, default|\))/.exec(rest)?.[1] ?? '', /"(.*?)"/g).map(
          (word) => `${long}=${word}`,
        ),
      ],
    );
  // Up to release 1.2, `--help` listed every subcommand.
  const short = await help();
  const overview = short.includes('help --all') ? await output('help', '--all') : short;
  const names = captures(overview, /^ {2}([a-z][a-z-]+) (?:\[options\]| )/gm);
  const facts = factsOf('command pairbeat', [...names, ...flagsIn(overview)]);
  for (const name of names) facts.push(...factsOf(`command pairbeat ${name}`, flagsIn(await help(name))));
  return facts;
}

async function crmLevels(checkout: Checkout): Promise<Fact[]> {
  const shell = await load<typeof import('../../../src/cli/crm/levels.ts')>(checkout, 'cli/crm/levels', 'shell/levels');
  if (shell.root === undefined || shell.levels === undefined) return [];
  type Session = Record<'sessionCommands' | 'sessionWords', readonly CommandHelp[]>;
  const session = await load<Session>(checkout, 'cli/crm/configure/session', 'shell/configure/session');
  const namesOf = ({ keyword, aliases = [] }: CommandHelp): string[] => [keyword, ...aliases];
  return [
    ...factsOf(
      'command crm',
      shell.levels.flatMap(({ name, aliases = [] }) => [name, ...aliases]),
    ),
    ...factsOf('command crm configure', (session.sessionCommands ?? session.sessionWords ?? []).flatMap(namesOf)),
    ...[shell.root, ...shell.levels].flatMap((level) => {
      const subject = level === shell.root ? 'command crm' : `command crm ${level.name}`;
      return level.commands.flatMap((command) => {
        const declared = (command.syntax?.options ?? []).flatMap(({ names }) => names);
        const shown = captures(command.usage, /(?<![\w-])(--?[a-zA-Z][\w-]*)/g);
        return [
          ...factsOf(subject, namesOf(command)),
          ...factsOf(`${subject} ${command.keyword}`, [...declared, ...shown]),
        ];
      });
    }),
  ];
}

async function pacemakerCommands(checkout: Checkout): Promise<Fact[]> {
  type Module = { crmCommands: Record<string, { optionTable?: OptionTable; grammar?: OptionTable }> };
  const { crmCommands = {} } = await load<Module>(checkout, 'cli/pacemaker/all-crm-commands', 'tools/all-crm-commands');
  type Common = { commonOptions: OptionTable };
  const { commonOptions = [] } = await load<Common>(
    checkout,
    'cli/common/pacemaker/command',
    'tools/crm-commands/command',
  );
  const flagsIn = (table: OptionTable): string[] =>
    table.flatMap(({ long, aliases = [], short = '', value, valueIsOptional }) => {
      const longs = [long, ...aliases].map((name) => `--${name}`);
      const kind = value === undefined ? 'none' : valueIsOptional ? 'optional' : 'required';
      // A letter must keep its meaning too.
      const letters = [...short].flatMap((letter) => longs.map((name) => `-${letter}:${name}`));
      return [...longs.flatMap((name) => formsOf(name, kind)), ...letters];
    });
  return [
    ...factsOf("Pacemaker's commands", flagsIn(commonOptions)),
    ...Object.entries(crmCommands).flatMap(([name, { optionTable, grammar }]) =>
      factsOf(`command ${name}`, flagsIn(optionTable ?? grammar ?? [])),
    ),
  ];
}

async function codes(checkout: Checkout): Promise<Fact[]> {
  const exits = await load<typeof import('../../../src/protocol/exit-codes.ts')>(checkout, 'protocol/exit-codes');
  type Messages = typeof import('../../../src/messages/catalogue.ts');
  const { catalogue = {} } = await load<Messages>(checkout, 'messages/catalogue', 'protocol/catalogue');
  const findingModules = ['core/config/messages/finding-texts', 'core/config/finding-texts'];
  const { findingCodes = [] } = await load<{ findingCodes: string[] }>(checkout, ...findingModules);
  const families = ['exitCodes', 'lsb', 'lsbStatus', 'clStatus', 'conditionCodes'] as const;
  return [
    ...families.flatMap((family) =>
      factsOf(
        `exit codes ${family}`,
        Object.entries(exits[family] ?? {}).map((entry) => entry.join('=')),
      ),
    ),
    ...Object.values(catalogue)
      .flatMap((area) => Object.keys(area))
      .flatMap((code) => factsOf(`messages with exit code ${exits.exitCodeOf!({ code, fields: {} })}`, [code])),
    ...factsOf('findings', findingCodes),
  ];
}

interface ArgumentSchema {
  readonly properties: Readonly<Record<string, { readonly type?: string; readonly enum?: readonly string[] }>>;
  readonly required?: readonly string[];
}

async function socketVerbs(checkout: Checkout): Promise<Fact[]> {
  const { verbs = {}, protocolVersion } = await load<{
    verbs: Record<string, { rights: string }>;
    protocolVersion: { min: number };
  }>(checkout, 'protocol/verbs');
  const { argumentSchemas } = await load<{ argumentSchemas: Record<string, ArgumentSchema> }>(
    checkout,
    'protocol/schemas',
  );
  const ofVerbs = Object.entries(verbs).flatMap(([verb, { rights }]) => {
    const { properties, required = [] } = argumentSchemas![verb]!;
    const parameters = Object.entries(properties).flatMap(
      ([name, schema]) => schema.enum?.map((word) => `${name}=${word}`) ?? [`${name}:${schema.type}`],
    );
    // The required arguments are one item, because a further one would break every client.
    return factsOf(`verb ${verb}`, [`rights(${rights})`, `requires(${[...required].sort()})`, ...parameters]);
  });
  return [...factsOf('socket protocol', [`oldest-version=${protocolVersion?.min}`]), ...ofVerbs];
}

async function directives(checkout: Checkout): Promise<Fact[]> {
  const table = await load<typeof import('../../../src/core/config/directives.ts')>(checkout, 'core/config/directives');
  return (table.directives ?? [])
    .filter(({ status }) => status !== 'refused')
    .flatMap(({ file, name, shape, status, default: preset }) =>
      factsOf(`directive ${file} ${name}`, [
        'accepted',
        ...(status === 'active' ? [shape.kind] : []),
        ...(shape.kind === 'choice' ? shape.choices.map((word) => `=${word}`) : []),
        // A default of several words is a description.
        ...(status === 'active' && preset !== undefined && /^\S+$/.test(preset) ? [`default=${preset}`] : []),
      ]),
    );
}

/** The build generates these two pages from the tables. */
function referencePages({ root }: Checkout): Fact[] {
  const page = (name: string): string => {
    const file = join(root, 'docs/reference', name);
    return existsSync(file) ? readFileSync(file, 'utf8') : '';
  };
  const agents = page('agents.md').split(/^## /m).slice(1);
  return [
    ...factsOf('options of the CIB', captures(page('cluster-options.md'), /^### ([\w-]+):/gm)),
    ...agents.flatMap((text) =>
      factsOf(`agent ${text.split('\n')[0]}`, ['exists', ...captures(text, /^\| `(\w+)`/gm)]),
    ),
  ];
}
