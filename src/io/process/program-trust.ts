/**
 * Decides whether a check, notify script, hook or alert agent may run as a user (docs/reference/security.md). It
 * examines the program, its interpreter and the scripts among its arguments, each with its whole path.
 *
 * A path that no other user can change is run by its name. Otherwise the file that was examined is run through its
 * descriptor, so that it cannot be exchanged in between.
 */
import { closeSync, constants, existsSync, openSync, readlinkSync } from 'node:fs';
import { readStart } from '../files/file-start.ts';
import { descriptorPath, type OpenedPath, openPath, otherWriter } from '../files/path-writers.ts';
import {
  type Command,
  commandDirectories,
  firstLineBytes,
  innerCommands,
  interpreterCommand,
  scriptOf,
  searchedCommand,
} from './command-forms.ts';
import { type Launch, readingDescriptor } from './script-launch.ts';

export interface Refusal {
  readonly kind: 'missing' | 'refused';
  readonly reason: string;
}

export interface Approval {
  readonly kind: 'approved';
  /** How another user could get code run through this program. */
  readonly risk: string | undefined;
  /** The examined paths that lead to a file on which no other user has had an influence. */
  readonly soundFiles: readonly string[];
}

export interface Runner {
  /** Absent for the user of this process. */
  readonly uid?: number | undefined;
  /** The program's PATH. */
  readonly searchPath?: string | undefined;
  /**
   * Returns whether an earlier approval has listed the path in `soundFiles`. Another user's script argument, interpreter
   * or link is refused only then, because a pair may have relied on it since a release that did not examine those.
   */
  readonly wasSound?: (path: string) => boolean;
}

/** The limit on the commands that are followed from one program. */
const commandsMax = 32;

/** Judges the command, and calls `start` if it may run. The launch is valid only during that call. */
export function judgeProgram(
  command: Command,
  runner: Runner = {},
  start?: (launch: Launch) => void,
): Approval | Refusal {
  const files = new ExaminedFiles(runner);
  try {
    const refusal = refusalOfFile(files.open(command.file), runner.uid);
    if (refusal !== undefined) return refusal;
    const launch = files.follow(command);
    const soundFiles: string[] = [];
    const risks: string[] = [];
    for (const [path, file] of files.byPath) {
      // Another user could create a missing script just before its interpreter looks for it.
      const absence = file.exposure && `${path} is missing, and ${file.exposure}`;
      const influence = isRegular(file) ? file.influence : absence;
      if (influence !== undefined && runner.wasSound?.(path)) return { kind: 'refused', reason: influence };
      if (influence !== undefined) risks.unshift(influence);
      else if (isRegular(file)) soundFiles.push(path);
      if (file.exposure !== undefined) risks.push(file.exposure);
    }
    const isExposed = [...files.byPath.values()].some(({ exposure }) => exposure !== undefined);
    if (start !== undefined) {
      const prepared = isExposed ? files.prepare(launch) : command;
      if ('reason' in prepared) return prepared;
      start(prepared);
    }
    return { kind: 'approved', risk: risks[0], soundFiles };
  } finally {
    files.close();
  }
}

/** Returns the program, its interpreters and the scripts among its arguments. */
export function examinedFiles(command: Command, searchPath?: string): string[] {
  const files = new ExaminedFiles({ searchPath });
  files.follow(located(command, { searchPath }) ?? command);
  files.close();
  return [...files.byPath.keys()];
}

const isRegular = (file: OpenedPath): file is OpenedPath & { readonly descriptor: number } =>
  'status' in file && file.status.isFile();

function refusalOfFile(file: OpenedPath, uid: number | undefined): Refusal | undefined {
  if ('error' in file)
    return ['ENOENT', 'ENOTDIR'].includes(file.error)
      ? { kind: 'missing', reason: 'there is no such executable' }
      : { kind: 'refused', reason: `it cannot be accessed (${file.error})` };
  if (!file.status.isFile() || (file.status.mode & 0o111) === 0)
    return { kind: 'missing', reason: 'it is not an executable file' };
  const reason = otherWriter(file.status, uid);
  return reason === undefined ? undefined : { kind: 'refused', reason };
}

/** Opens each path once, so that a script is judged and run as the same file. */
class ExaminedFiles {
  readonly byPath = new Map<string, OpenedPath>();
  readonly #runner: Runner;
  readonly #descriptors: number[] = [];
  #commands = 0;

  constructor(runner: Runner) {
    this.#runner = runner;
  }

  open(path: string): OpenedPath {
    const known = this.byPath.get(path);
    if (known !== undefined) return known;
    const file = openPath(path, this.#runner.uid);
    this.byPath.set(path, file);
    if ('descriptor' in file) this.#descriptors.push(file.descriptor);
    return file;
  }

  /** Opens the files that the command runs. Returns it as the call of a binary program, without `#!` lines and `env`. */
  follow(command: Command): Command {
    if (++this.#commands > commandsMax) return command;
    const file = this.open(command.file);
    if (!isRegular(file)) return command;
    const script = command.args[scriptOf(command)?.at ?? -1];
    if (script !== undefined) this.open(script);
    const start = readStart(descriptorPath(file.descriptor), firstLineBytes);
    const locate = (named: Command | undefined): Command | undefined => named && located(named, this.#runner);
    const next =
      interpreterCommand(command, Buffer.from(start, 'latin1').toString()) ?? locate(searchedCommand(command));
    if (next !== undefined) return this.follow(next);
    for (const inner of script === undefined ? innerCommands(command).map(locate) : [])
      if (inner !== undefined) this.follow(inner);
    return command;
  }

  /** Replaces the names that another user could redirect by descriptors. */
  prepare(command: Command): Launch | Refusal {
    const program = this.open(command.file);
    if (!isRegular(program)) return command;
    const path = descriptorPath(program.descriptor);
    const launch = program.exposure === undefined ? command : { file: path, args: command.args, argv0: command.file };
    const form = scriptOf(command);
    if (form === undefined || form.language === 'other') return launch;
    const file = this.open(command.args[form.at] ?? '');
    if (!isRegular(file) || file.exposure === undefined) return launch;
    try {
      const script = openSync(descriptorPath(file.descriptor), constants.O_RDONLY | constants.O_NONBLOCK);
      this.#descriptors.push(script);
      // On some systems /bin/sh is bash, and its scripts use BASH_SOURCE.
      const language = readlinkSync(path).endsWith('/bash') ? 'bash' : form.language;
      return { ...launch, ...readingDescriptor(language, command.args, form.at), script };
    } catch (error) {
      return { kind: 'refused', reason: `it cannot be read (${(error as NodeJS.ErrnoException).code})` };
    }
  }

  close(): void {
    for (const descriptor of this.#descriptors) closeSync(descriptor);
  }
}

/** Returns the command with the full path of its program, if that exists. */
function located({ file: name, args }: Command, { searchPath }: Runner): Command | undefined {
  const directories = searchPath?.split(':') ?? commandDirectories;
  const places = name.startsWith('/') ? [name] : directories.map((directory) => `${directory}/${name}`);
  const file = places.find((place) => existsSync(place));
  return file === undefined ? undefined : { file, args };
}
