/** Runs Compose as root for the file that `pairbeat add service` or `init` was given. */
import { existsSync, lstatSync, realpathSync, type Stats } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { throughLinks } from '../links.ts';
import { type ProgramEnd, runProgram } from '../program.ts';
import { textOf } from '../units/unit-files.ts';
import { buildPaths, type Engine, EngineError } from './engine.ts';

/** The main process of a generated unit. Its arguments are a verb, the project's name and the file. */
export const unitProgram: string = 'compose-unit.js';

/** In the order in which Compose searches for them. */
const defaultNames = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const companions = ['.env', ...defaultNames.map((name) => name.replace('.', '.override.'))];
/** Compose reads these from its working directory, although no command names them. */
export const projectFiles: readonly string[] = [...defaultNames, ...companions];

export const docker: Engine = (args, timeout = 10_000) => runProgram('docker', args, { timeout });

const withParents = (path: string): string[] => (path === '/' ? [path] : [path, ...withParents(dirname(path))]);

const nearest = (path: string): string => withParents(path).find(existsSync)!;

/** Judges the file, its companions and the `named` paths. A member of the group docker can become root in any case. */
export function untrustedPath(file: string, named: readonly string[] = []): string | undefined {
  const rows = (name: string): string[][] =>
    textOf(join('/etc', name))
      .split('\n')
      .map((line) => line.split(':'));
  const groups = rows('group');
  const [, , dockerGid, members = ''] = groups.find(([name]) => name === 'docker') ?? [];
  const users = rows('passwd').filter(([name = '']) => members.split(',').includes(name));
  const uids = [0, process.getuid!(), ...users.map(([, , uid]) => Number(uid))];
  const ownGroups = groups.filter(([name, , , others]) => !others && users.some(([user]) => user === name));
  // The group's bits also show an access control list, so those of root's group are not trusted.
  const gids = [Number(dockerGid), ...ownGroups.map(([, , gid]) => Number(gid))];
  const paths = [file, ...companions.map((name) => join(dirname(file), name)), ...named].flatMap((path) =>
    throughLinks(path),
  );
  const folders = paths.filter((path) => !existsSync(`${path}/`)).map((path) => realpathSync(nearest(dirname(path))));
  const isOpen = (path: string, status: Stats): boolean => {
    // The sticky bit protects the entries of a parent, but lets anyone add an override file to the folder itself.
    const isProtected =
      status.isSymbolicLink() || ((status.mode & 0o1000) !== 0 && !folders.includes(realpathSync(path)));
    return !isProtected && (status.mode & (gids.includes(status.gid) ? 0o002 : 0o022)) !== 0;
  };
  return [...new Set(paths.map(nearest))]
    .flatMap((path) => [...withParents(path), ...withParents(realpathSync(path))])
    .find((path) => !uids.includes(lstatSync(path).uid) || isOpen(path, lstatSync(path)));
}

function trust(file: string, named?: readonly string[]): void {
  const untrusted = untrustedPath(file, named);
  if (untrusted !== undefined)
    throw new EngineError(`a user outside the group docker can change ${untrusted}, and could become root that way`);
}

const namesFiles = /\b(include|extends|env_file|label_file)["']?\s*:|COMPOSE_(FILE|ENV_FILES)/;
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
    trust(file);
    const cwd = dirname(file);
    const isDefault = defaultNames.find((one) => existsSync(join(cwd, one))) === basename(file);
    const options = isDefault ? [] : ['--file', file];
    const run = ([program, ...first]: readonly string[], last: readonly string[]): Promise<ProgramEnd> =>
      runProgram(program!, [...first, 'compose', ...options, ...last], {
        cwd,
        timeout,
        // With `--project-name`, a stop would not read the file, and so run no hooks.
        env: { PWD: cwd, HOME: rootHome(), COMPOSE_PROJECT_NAME: name },
      });
    const text = [file, ...companions.map((one) => join(cwd, one))].map((path) => textOf(path)).join('\n');
    const isTraced = namesFiles.test(text);
    if (isTraced || text.includes('build')) {
      const configure = async (prefix: readonly string[]): Promise<ProgramEnd> => {
        const end = await run([...prefix, 'docker'], ['config', '--format', 'json']);
        if (isTraced) trust(file, tracedPaths(end, cwd));
        return end;
      };
      const first = await configure(isTraced ? [...strace, ...asReader] : []);
      // Only root can store a remote file that the project includes.
      const end = isTraced && first.kind === 'exited' && first.exitCode !== 0 ? await configure(strace) : first;
      // The trace is no message for a user, so the command itself reports a broken project.
      if (end.kind === 'exited') trust(file, buildPaths(end.output));
      else return end;
    }
    return run(['docker'], args);
  };

/** A file may use `~`, and the registries' logins are there too. */
const rootHome = (): string | undefined => /^root(?::[^:]*){4}:([^:]*)/m.exec(textOf('/etc/passwd'))?.[1];
