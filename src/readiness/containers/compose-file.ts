/** Runs Compose as root for the file that `pairbeat add service` or `init` was given. */
import { existsSync, lstatSync, realpathSync, type Stats } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { runProgram } from '../program.ts';
import { textOf } from '../units/unit-files.ts';
import { type Engine, EngineError } from './engine.ts';

/** The main process of a generated unit. Its arguments are a verb, the project's name and the file. */
export const unitProgram: string = 'compose-unit.js';

/** In the order in which Compose searches for them. */
const defaultNames = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const companions = ['.env', ...defaultNames.map((name) => name.replace('.', '.override.'))];
/** Compose reads these from its working directory, although no command names them. */
export const projectFiles: readonly string[] = [...defaultNames, ...companions];

export const docker: Engine = (args, timeout = 10_000) => runProgram('docker', args, { timeout });

const withParents = (path: string): string[] => (path === '/' ? [path] : [path, ...withParents(dirname(path))]);

/** A member of the group docker can become root in any case. */
export function untrustedPath(file: string): string | undefined {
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
  const folder = dirname(file);
  const isOpen = (path: string, status: Stats): boolean => {
    // The sticky bit protects the entries of a parent, but lets anyone add an override file to the folder itself.
    const isProtected = status.isSymbolicLink() || ((status.mode & 0o1000) !== 0 && path !== folder);
    return !isProtected && (status.mode & (gids.includes(status.gid) ? 0o002 : 0o022)) !== 0;
  };
  return [file, ...companions.map((name) => join(folder, name))]
    .filter(existsSync)
    .flatMap((path) => [...withParents(path), ...withParents(realpathSync(path))])
    .find((path) => !uids.includes(lstatSync(path).uid) || isOpen(path, lstatSync(path)));
}

/** With `--file`, Compose would ignore the override file. Without the file, it would search the parent folders. */
export const composeOf =
  (file: string, name?: string): Engine =>
  async (args, timeout = 10_000) => {
    if (!existsSync(file)) throw new EngineError(`${file} does not exist`);
    const untrusted = untrustedPath(file);
    if (untrusted !== undefined)
      throw new EngineError(`a user outside the group docker can change ${untrusted}, and could become root that way`);
    const cwd = dirname(file);
    const isDefault = defaultNames.find((one) => existsSync(join(cwd, one))) === basename(file);
    const options = [...(name === undefined ? [] : ['--project-name', name]), ...(isDefault ? [] : ['--file', file])];
    return runProgram('docker', ['compose', ...options, ...args], {
      cwd,
      timeout,
      env: { PWD: cwd, HOME: rootHome() },
    });
  };

/** A file may use `~`, and the registries' logins are there too. */
const rootHome = (): string | undefined => /^root(?::[^:]*){4}:([^:]*)/m.exec(textOf('/etc/passwd'))?.[1];
