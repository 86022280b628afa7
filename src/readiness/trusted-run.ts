/**
 * Runs the programs that a unit, a Compose project or a setting names, unless another user could change what they do.
 * No check or procedure runs such a program in another way (docs/reference/security.md).
 */
import { closeSync } from 'node:fs';
import { resolve } from 'node:path';
import { openPath, otherWriter, type Writable } from '../io/files/path-writers.ts';
import { examinedFiles, judgeProgram } from '../io/process/program-trust.ts';
import { linesOf, type User } from '../io/system/users.ts';
import { type ProgramEnd, programEnvironment, runAs } from './program.ts';
import type { Surroundings } from './sandbox/order.ts';
import { runInSandbox, type SandboxEnd, type SandboxHost } from './sandbox/sandbox.ts';
import type { UnitProperties } from './unit-properties.ts';
import { root } from './units/account.ts';
import { environmentPathsOf, scriptTextOf } from './units/commands.ts';
import { expandWildcards, unitFilesOf } from './units/unit-files.ts';

export interface Inputs {
  readonly command?: readonly string[];
  /** The default is root. */
  readonly user?: User;
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** The unit from which the command, the user or the variables are taken. */
  readonly unit?: UnitProperties;
  /** The other files and folders that decide what the program does. */
  readonly paths?: readonly string[];
  /** The group docker and its members do not count, because they can become root through the engine. */
  readonly trustsDocker?: boolean;
  /** An access control list does not count on a path whose group is trusted for that reason. */
  readonly trustsDockerLists?: boolean;
  /** The names of `--trust-writer`. */
  readonly acceptedWriters?: readonly string[];
  readonly isAccepted?: (path: string) => boolean;
}

export interface Refusal {
  readonly kind: 'refused';
  readonly input: string;
  /** The input, or a folder on the way to it. */
  readonly path: string;
  /** A user, a `%group` or `ALL`, as in sudoers. */
  readonly writer: string;
  readonly reason: string;
}

const searchPaths = /^(|LD_LIBRARY_|GCONV_|CLASS|PYTHON|NODE_)PATH$|^(PERL5|RUBY)LIB$/;
const codeVariables =
  /^(LD_|GIT_|XDG_CONFIG|COMPOSE_.*FILE)|^(|PYTHON|JAVA_)HOME$|CONF|^(BASH_)?ENV$|_(OPTIONS|ENVVARS|HTTPD)$/;
const calledPath = /(?:^|[;&|])[ \t]*(?:(?:exec|source|\.|then|else|do|\w*sh) +)*"?(\/[\w./@+-]+\w)(?=[\s";]|$)/gm;

function pathsOfVariable([name, value]: [string, string]): string[] {
  const paths = value.match(/[^\s:,=]+/g) ?? [];
  if (!searchPaths.test(name)) return codeVariables.test(name) ? paths : [];
  const own = paths.filter((folder) => !programEnvironment['PATH']!.split(':').includes(folder));
  return own.flatMap((folder) => [folder, ...expandWildcards(`${folder}/*`)]);
}

/** Returns the first input that someone other than root and the program's user can change. */
export function untrustedInput(inputs: Inputs): Refusal | undefined {
  const { command: [file, ...args] = [], user = root, cwd = '/', env = {}, unit = new Map(), paths = [] } = inputs;
  const { trustsDocker, acceptedWriters = [], isAccepted } = inputs;
  if (acceptedWriters.includes('ALL')) return undefined;
  const [users, groups] = [linesOf('/etc/passwd'), linesOf('/etc/group')];
  const nameOf = (rows: string[][], id: number): string => rows.find((row) => row[2] === `${id}`)?.[0] ?? `${id}`;
  const membersOf = (group: string): string[] => groups.find(([name]) => name === group)?.[3]?.match(/[^,]+/g) ?? [];
  const withOwnGroup = (name: string): string[] => (membersOf(name).length > 0 ? [name] : [name, `%${name}`]);
  const likeRoot = trustsDocker ? ['%docker', ...membersOf('docker').flatMap(withOwnGroup)] : [];
  const writersOf = ({ uid, gid, mode, hasAccessList }: Writable): (string | false)[] => [
    otherWriter({ uid, gid, mode: 0 }) !== undefined && nameOf(users, uid),
    (mode & 0o002) !== 0 && 'ALL',
    otherWriter({ uid: 0, gid, mode }) !== undefined && `%${nameOf(groups, gid)}`,
    hasAccessList && !(inputs.trustsDockerLists && likeRoot.includes(`%${nameOf(groups, gid)}`)) && 'ALL',
  ];
  const unitFiles = unitFilesOf(unit);
  const script = inputs.unit && file ? scriptTextOf({ program: file, args }) : '';
  const others = [
    ...(file === undefined ? [] : examinedFiles({ file, args }, env['PATH'])),
    ...Array.from(script.matchAll(calledPath), ([, path]) => path!),
    ...environmentPathsOf(unit),
    ...Object.entries(env).flatMap(pathsOfVariable),
  ];
  for (const input of new Set([...unitFiles, ...paths, ...others, cwd])) {
    // A unit's file chooses the user, so that user must not be able to change it either.
    const trusted = [...likeRoot, ...(unitFiles.includes(input) ? [] : withOwnGroup(nameOf(users, user.uid)))];
    const opened = openPath(input.startsWith('/') ? input : `${cwd}/${input}`);
    if ('descriptor' in opened) closeSync(opened.descriptor);
    for (const place of isAccepted?.(resolve(cwd, input)) ? [] : opened.writable) {
      const writer = writersOf(place).find((name) => name && !trusted.includes(name));
      if (!writer || acceptedWriters.includes(writer)) continue;
      const who =
        writer === 'ALL' ? 'other users' : `the ${writer.replace(/^%?/, (sign) => (sign ? 'group ' : 'user '))}`;
      return { kind: 'refused', input, path: place.path, writer, reason: `${who} can change ${place.path}` };
    }
  }
  return undefined;
}

/** Returns why root cannot or must not run a program that the administrator has named. */
export function obstacleToProgram([file = '', ...args]: readonly string[]): string | undefined {
  const verdict = judgeProgram({ file, args });
  return verdict.kind === 'approved' ? untrustedInput({ command: [file, ...args] })?.reason : verdict.reason;
}

export type Job = Inputs & { readonly command: readonly string[]; readonly timeoutMs?: number };

/** A refused program ends as one that cannot be started. */
export async function runTrusted(job: Job): Promise<ProgramEnd> {
  const { command, user = root, cwd = '/', env = {}, timeoutMs: timeout = 10_000 } = job;
  const reason = untrustedInput(job)?.reason;
  return reason ? { kind: 'failed', reason } : runAs(user, command[0]!, command.slice(1), { cwd, env, timeout });
}

/** A sandbox is no reason to skip the check, because root can read every secret there. */
export async function runTrustedInSandbox(
  host: SandboxHost,
  job: Job,
  { hasSystemd = false, logs = [] }: Partial<Surroundings> = {},
): Promise<SandboxEnd<ProgramEnd> | Refusal> {
  const { command, user = root, cwd: workingDirectory = '/', env: environment = {}, timeoutMs = 10_000 } = job;
  const order = { kind: 'program', user, command, environment, workingDirectory, timeoutMs };
  const limits = { timeoutMs: timeoutMs + 3000 };
  return untrustedInput(job) ?? runInSandbox<ProgramEnd>(host, { hasSystemd, network: 'host', logs }, order, limits);
}
