/** Runs Compose as root for the file that `pairbeat add service` or `init` was given. */
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { findLocalUser } from '../../io/system/users.ts';
import { throughLinks } from '../links.ts';
import { type ProgramEnd, runProgram } from '../program.ts';
import { untrustedInput } from '../trusted-run.ts';
import { statusOf, textOf } from '../units/unit-files.ts';
import { buildPaths, type Engine, EngineError, type Project, readProject } from './engine.ts';

/** The main process of a generated unit. Its arguments are a verb, the project's name and the file. */
export const unitProgram: string = 'compose-unit.js';

/** In the order in which Compose searches for them. */
const defaultNames = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const companions = ['.env', ...defaultNames.map((name) => name.replace('.', '.override.'))];
/** Compose reads these from its working directory, although no command names them. */
export const projectFiles: readonly string[] = [...defaultNames, ...companions];

export const hostEngine =
  (program: string, defaultMs: number = 10_000): Engine =>
  (args, timeout = defaultMs) =>
    runProgram(program, args, { timeout });
export const docker: Engine = hostEngine('docker');

export const untrustedPath = (paths: readonly string[], trustsDockerLists: boolean = false): string | undefined =>
  untrustedInput({ paths, trustsDocker: true, trustsDockerLists })?.path;

/** A container may own the source of its mount, but no other user may be able to replace it by a link. */
export const untrustedSource = ({ mounts = [] }: Project): string | undefined =>
  untrustedPath(mounts.flatMap(({ path }) => (path ? throughLinks(path).map(dirname) : [])));

export const rootRisk = (path: string): string =>
  `a user outside the group docker can change ${path}, and could become root that way`;

function refuse(untrusted: string | undefined): void {
  if (untrusted !== undefined) throw new EngineError(rootRisk(untrusted));
}

/** The units of earlier releases lack this line. They still start, so that an upgrade stops no service. */
export const sourcesRule: string = '# It does not start while another user can replace the source of a mount.';
export const isExempt = (name: string | undefined): boolean => {
  const text = textOf(`/etc/systemd/system/compose-${name}.service`);
  return text !== '' && !text.includes(sourcesRule);
};

/** A build follows no link in its context. */
const filesIn = (path: string): string[] =>
  (statusOf(path)?.isDirectory() ? readdirSync(path, { recursive: true, withFileTypes: true }) : []).flatMap((entry) =>
    entry.isSymbolicLink() ? [] : join(entry.parentPath, entry.name),
  );

export const namesFiles: RegExp = /\b(include|extends|env_file|label_file)["']?\s*:|COMPOSE_(FILE|ENV_FILES)/;
const strace = ['strace', '-f', '-qq', '-xx', '--seccomp-bpf', '--trace=%file', '--signal=none'];

/** Compose parses an included file before that is known to be trusted, so it gets root's right to read, and no other. */
const asReader = [
  ...['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups', '--no-new-privs'],
  ...['--inh-caps=+dac_read_search', '--ambient-caps=+dac_read_search'],
];

/** Compose reports no included file. Unlike fanotify, strace also shows the links and the optional files that are missing. */
function tracedPaths(end: ProgramEnd, cwd: string): string[] {
  if (end.kind === 'timeout') throw new Error('"docker compose config" does not answer');
  const calls = end.kind === 'exited' ? [...end.errorOutput.matchAll(/\w\((?:AT_FDCWD, )?"((?:\\x\w\w)+)"/g)] : [];
  const paths = calls.map(([, hex = '']) => resolve(cwd, Buffer.from(hex.replaceAll('\\x', ''), 'hex').toString()));
  // The earlier paths are the program's own.
  const first = paths.findIndex((path) => dirname(path) === cwd);
  if (paths.length === 0)
    throw new EngineError('it names other files, and their check needs a working strace on this host');
  return paths.slice(Math.max(first, 0)).filter((path) => !/^\/(proc\/|sys\/|dev\/null$)/.test(path));
}

/** With `--file`, Compose would ignore the override file. Without the file, it would search the parent folders. */
export const composeOf =
  (file: string, name?: string): Engine =>
  async (args, timeout = 10_000) => {
    if (!existsSync(file)) throw new EngineError(`${file} does not exist`);
    const cwd = dirname(file);
    const paths = [file, ...companions.map((one) => join(cwd, one))];
    const isEarlier = isExempt(name);
    refuse(untrustedPath(paths, isEarlier));
    const isDefault = defaultNames.find((one) => existsSync(join(cwd, one))) === basename(file);
    const options = isDefault ? [] : ['--file', file];
    // A file may use `~`. With `--project-name`, a stop would not read the file, and so run no hooks.
    const env = { PWD: cwd, HOME: findLocalUser('root')?.home, COMPOSE_PROJECT_NAME: name };
    const run = ([program, ...first]: readonly string[], last: readonly string[]): Promise<ProgramEnd> =>
      runProgram(program!, [...first, 'compose', ...options, ...last], { cwd, env, timeout });
    const text = paths.map(textOf).join('\n');
    const isTraced = namesFiles.test(text);
    if (isTraced || text.includes('build')) {
      const configure = async (prefix: readonly string[]): Promise<ProgramEnd> => {
        const end = await run([...prefix, 'docker'], ['config', '--format', 'json']);
        if (isTraced) refuse(untrustedPath(tracedPaths(end, cwd), isEarlier));
        return end;
      };
      const first = await configure(isTraced ? [...strace, ...asReader] : []);
      // Only root can store a remote file that the project includes.
      const end = isTraced && first.kind === 'exited' && first.exitCode !== 0 ? await configure(strace) : first;
      // The trace is no message for a user, so the command itself reports a broken project.
      if (end.kind !== 'exited') return end;
      const builds = buildPaths(end.output);
      refuse(untrustedPath(builds.concat(args[0] === 'build' && !isEarlier ? builds.flatMap(filesIn) : []), isEarlier));
    }
    // A project without a name is about to be added.
    if ((args[0] === 'up' || name === undefined) && !isEarlier)
      refuse(untrustedSource(await readProject((words) => run(['docker'], words))));
    return run(['docker'], args);
  };
