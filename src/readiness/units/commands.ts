/** The command lines and the environment with which systemd would start a unit. Both may contain secrets. */
import { basename } from 'node:path';
import type { UnitProperties } from '../unit-properties.ts';
import { directivesOf, expandWildcards, listOf, literalPattern, splitWords, startOf, textOf } from './unit-files.ts';

export interface Command {
  /** An absolute path, or a name for which systemd searches. */
  readonly program: string;
  readonly args: readonly string[];
  readonly ignoresFailure: boolean;
  /** The prefix `+` or `!` makes it run as root despite `User=`. */
  readonly isPrivileged: boolean;
  /** It is false if the quoting is unknown, or if an argument has a variable that systemd sets at the start. */
  readonly isExact: boolean;
}

export const environmentFilesOf = (properties: UnitProperties): { path: string; isOptional: boolean }[] =>
  (properties.get('EnvironmentFiles') ?? []).map((line) => ({
    path: line.replace(/ \(ignore_errors=\w+\)$/, ''),
    isOptional: line.endsWith('=yes)'),
  }));

/** A pattern is included, because its folder can get another match. */
export const environmentPathsOf = (properties: UnitProperties): string[] =>
  environmentFilesOf(properties).flatMap(({ path }) => [path, ...expandWildcards(path)]);

export function environmentOf(properties: UnitProperties): Record<string, string> {
  const environment: Record<string, string> = {};
  for (const word of listOf(properties, 'Environment'))
    environment[word.split('=', 1)[0]!] = word.slice(word.indexOf('=') + 1);
  const assignment = /^[ \t]*(\w+)[ \t]*=[ \t]*(?:'([^']*)'|"((?:\\.|[^"\\])*)")?((?:\\.|[^\n\\])*)/gms;
  for (const file of environmentFilesOf(properties).flatMap(({ path }) => expandWildcards(path)))
    for (const [, name = '', single = '', double = '', rest = ''] of textOf(file).matchAll(assignment))
      environment[name] =
        single + double.replace(/\\(?:\n|(["\\`$]))/g, '$1') + rest.trim().replace(/\\(?:\n|(.))/g, '$1');
  for (const name of listOf(properties, 'UnsetEnvironment')) delete environment[name];
  return environment;
}

/** `setting` is a name such as `ExecStart` or `ExecStartPre`. */
export function commandsOf(properties: UnitProperties, setting: string): Command[] {
  const lines = properties.get(`${setting}Ex`) ?? properties.get(setting);
  if (lines === undefined) return [];
  const environment = environmentOf(properties);
  const written = directivesOf(properties, `${setting}=`);
  // The file may be on a mount of the cluster, or be written just before the start.
  const lacksFile = environmentFilesOf(properties).some(
    ({ path, isOptional }) => !(isOptional && path.startsWith('/etc/')) && textOf(path) === '',
  );
  return lines.flatMap((line, index) => {
    const [, program, shown = '', flags = ''] =
      /^\{ path=(.*?) ; argv\[\]=(.*) ; (?:flags|ignore_errors)=([^;]*)/.exec(line) ?? [];
    if (program === undefined) return [];
    const quoted = splitAsWritten(shown, written[index]?.value ?? '');
    const all = quoted ?? shown.split(' ');
    // A unit that Pairbeat has written starts Node.js through env.
    const isWrapped = program === '/usr/bin/env' && all[1] === process.execPath;
    const words = all.slice(isWrapped ? 2 : 1);
    const variables = [
      ...shown.matchAll(lacksFile ? /\$\{?(\w+)/g : /\$\{?(\w+_DIRECTORY|HOME|USER|LOGNAME|PIDFILE|MAINPID)\b/g),
    ];
    return {
      program: isWrapped ? process.execPath : program,
      args: flags.includes('no-env-expand') ? words : words.flatMap((word) => expandVariables(word, environment)),
      ignoresFailure: /yes|ignore-failure/.test(flags),
      isPrivileged: /privileged|no-setuid/.test(flags),
      isExact: quoted !== undefined && variables.every(([, name = '']) => name in environment),
    };
  });
}

/** systemctl joins the arguments with spaces, so only the line in the unit's file shows where each one ends. */
function splitAsWritten(shown: string, line: string): string[] | undefined {
  const words = splitWords(line.replace(/^[-@:+!]+/, '')).slice(/^[-:+!]*@/.test(line) ? 1 : 0);
  const patterns = words.map((word) => `(${literalPattern(word).replace(/%[%\w]/g, '\\S*')})`);
  return new RegExp(`^${patterns.join(' ')}$`).exec(shown)?.slice(1);
}

function expandVariables(word: string, environment: Readonly<Record<string, string>>): string[] {
  if (/^\$\w+$/.test(word)) return splitWords(environment[word.slice(1)] ?? '');
  return [
    word.replace(/\$\$|\$\{(\w+)\}/g, (_, name?: string) => (name === undefined ? '$' : (environment[name] ?? ''))),
  ];
}

/** Returns the file that an interpreter is told to run. After an unknown option, the next word may be something else. */
export function scriptOf({ program, args }: Pick<Command, 'program' | 'args'>): string | undefined {
  const name = basename(program);
  if (name === 'java') return args.includes('-jar') ? args[args.indexOf('-jar') + 1] : undefined;
  if (!/^((ba|da|z)?sh|python|perl|ruby|php|node(js)?|lua)[\d.]*$/.test(name)) return undefined;
  const flag = name.endsWith('sh') ? /^-[eux]+$/ : name.startsWith('python') ? /^-[uBOEIsS]+$/ : /^-[wT]$|^--[\w-]+=/;
  const script = args.find((word) => !flag.test(word));
  // Node.js completes a name that has no extension.
  return script?.startsWith('-') || (name.startsWith('node') && !/\.[cm]?[jt]s$/.test(script ?? ''))
    ? undefined
    : script;
}

/** Returns the command's script without comments, or an empty text for a compiled program. */
export function scriptTextOf(command: Pick<Command, 'program' | 'args'>): string {
  const file = scriptOf(command) ?? command.program;
  return startOf(file, 64).includes('\0') ? '' : textOf(file).replace(/^[ \t]*#(?!!).*/gm, '');
}
