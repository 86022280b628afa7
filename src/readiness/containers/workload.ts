/** Finds the containers that a unit runs. The engine is asked as the unit would ask it: with its program, user and settings. */
import { basename, dirname, join, resolve } from 'node:path';
import {
  type Listener,
  type ListeningSocket,
  mayRunContainers,
  unitListeners,
} from '../../io/system/listening-ports.ts';
import { type Inputs, runTrusted, untrustedInput } from '../trusted-run.ts';
import { propertyOf, showUnits, type UnitProperties } from '../unit-properties.ts';
import { accountOf, root } from '../units/account.ts';
import { type Command, commandsOf, environmentOf, scriptTextOf } from '../units/commands.ts';
import { isRunning } from '../units/unit.ts';
import { expandWildcards, startOf, statusOf, textOf } from '../units/unit-files.ts';
import { candidatesOf, claimsOf, ownedBy, projectOfRun } from './claims.ts';
import { composeOf, docker, hostEngine, namesFiles, projectFiles, unitProgram } from './compose-file.ts';
import { type Container, type Engine, listContainers, type Project, projectFilter, readProject } from './engine.ts';

export interface Workload {
  /** Pairbeat's own unit turns the restart policies off, and watches the containers. */
  readonly kind: 'generated' | 'compose' | 'run';
  readonly program: 'docker' | 'podman';
  readonly engine: Engine;
  /** The folders and files from which the project is read. */
  readonly paths: readonly string[];
  /** Why the unit's own program is not asked, so that only its containers are known. */
  readonly refusal?: string;
  project(): Promise<Project>;
  containers(project: string): Promise<Container[]>;
}

export function generatedWorkload(name: string, file: string): Workload {
  return {
    kind: 'generated',
    program: 'docker',
    engine: docker,
    paths: [dirname(file), file],
    project: () => readProject(composeOf(file, name)),
    containers: () => listContainers(docker, projectFilter(name)),
  };
}

/** Asks the host's own program, without any setting of the unit. */
function claimedWorkload(properties: UnitProperties, program: Workload['program'], refusal = ''): Workload {
  const [engine, claims] = [hostEngine(program), claimsOf(properties).filter((one) => one.program === program)];
  const containers = (): Promise<Container[]> =>
    candidatesOf(engine, claims).then((all) => all.filter(ownedBy(claims, all)));
  const project = async (): Promise<Project> => ({ name: '', services: [] });
  return { kind: 'run', program, engine, paths: [], refusal, project, containers };
}

/** Adds the files that a wrapper script or a Compose file names, as far as they are written out. */
function withNamedFiles(paths: readonly string[], cwd: string): string[] {
  const files = new Set(paths);
  for (const file of files) {
    const text = startOf(file, 2) === '#!' ? scriptTextOf({ program: file, args: [] }) : textOf(file);
    if (files.size > 1024 || text.includes('\0') || !(text.startsWith('#!') || namesFiles.test(text))) continue;
    for (const word of new Set(text.match(/[\w./@+-]+/g)))
      for (const path of [resolve(cwd, word), join(dirname(file), word)])
        if (statusOf(path)?.isFile() ?? /^\/(?!tmp|run|dev)\w+\/./.test(word)) files.add(path);
  }
  return [...files];
}

async function ownWorkload(properties: UnitProperties, command: Command): Promise<Workload | undefined> {
  const { program, args } = command;
  const account = await accountOf(properties);
  if (account.kind === 'missing') return undefined;
  const user = command.isPrivileged ? root : account.user;
  const folder = propertyOf(properties, 'WorkingDirectory').replace(/^[!-]/, '') || '/';
  const cwd = folder === '~' ? (account.user.home ?? '/') : folder;
  const env: Record<string, string> = { HOME: account.user.home ?? '/', PWD: cwd, ...environmentOf(properties) };
  const verbAt = args.findIndex((word) => /^(up|start|run)$/.test(word));
  const words = args.slice(0, verbAt).flatMap((word) => word.split('='));
  const valuesOf = (option: RegExp): string[] =>
    words.flatMap((word, at) => (option.test(words[at - 1] ?? '') ? resolve(cwd, word) : []));
  // The client runs the plugins and the helpers that its own folder names.
  const [client = env['DOCKER_CONFIG'] ?? `${env['HOME']}/.docker`] = valuesOf(/^--config$/);
  const own = ['config.json', 'cli-plugins', 'cli-plugins/*'].flatMap((name) =>
    expandWildcards(resolve(cwd, client, name)),
  );
  const inputsOf = (files: readonly string[], where: string): Inputs => {
    const paths = withNamedFiles([program, ...own, ...words.filter((word) => /^\.*\//.test(word)), ...files], cwd);
    return { command: [program], user, env, cwd: where, unit: properties, paths, trustsDocker: true };
  };
  const engineOf =
    (inputs: Inputs, ...first: string[]): Engine =>
    (rest, timeoutMs = 10_000) =>
      runTrusted({ ...inputs, command: [...first, ...rest], timeoutMs });
  const name = basename(program);
  const composeAt = name === 'docker' ? args.indexOf('compose') : -1;
  const upAt = args.findIndex((word) => word === 'up' || word === 'start');
  // The first version of docker-compose is a script, and cannot print JSON.
  if (upAt > composeAt && (composeAt >= 0 || (name === 'docker-compose' && !startOf(program, 64).includes('python')))) {
    const named = valuesOf(/^(-f|--file|--env-file|--project-directory)$/);
    const folders = [cwd, ...valuesOf(/^--project-directory$/), ...valuesOf(/^(-f|--file)$/).map(dirname)];
    const inputs = inputsOf([...named, ...folders.flatMap((one) => projectFiles.map((file) => join(one, file)))], cwd);
    const refusal = untrustedInput(inputs);
    if (refusal !== undefined) return claimedWorkload(properties, 'docker', refusal.reason);
    // The project's folder may be on a volume of the peer.
    const first = composeAt < 0 ? ['docker'] : [program, ...args.slice(0, composeAt)];
    const engine = engineOf({ ...inputs, cwd: '/', paths: own }, ...first);
    return {
      kind: 'compose',
      program: 'docker',
      engine,
      paths: [cwd, ...named],
      async project() {
        const project = await readProject(engineOf(inputs, program, ...args.slice(0, upAt)));
        const chosen = project.services.filter((service) => args.includes(service.name, upAt + 1));
        return chosen.length === 0 ? project : { ...project, services: chosen };
      },
      containers: (project) => listContainers(engine, projectFilter(project)),
    };
  }
  const runAt = args.indexOf('run');
  const project = runAt < 0 || composeAt >= 0 ? undefined : projectOfRun(args.slice(runAt + 1));
  // Rootless podman would leave a process behind, in the control group of the caller.
  if (project === undefined || (name !== 'docker' && (name !== 'podman' || user.uid !== root.uid))) return undefined;
  const inputs = inputsOf([], '/');
  const refusal = untrustedInput(inputs);
  if (refusal !== undefined) return claimedWorkload(properties, name, refusal.reason);
  const engine = engineOf(inputs, program, ...args.slice(0, runAt).filter((word) => word !== 'container'));
  const filter = `name=^/?${project.name.replaceAll('.', '\\.')}$`;
  return {
    kind: 'run',
    program: name,
    engine,
    paths: [],
    project: async () => project,
    containers: async () => (await listContainers(engine, filter)).map((one) => ({ ...one, service: '' })),
  };
}

/** A command inside a script or a shell is not recognized. */
export async function workloadOf(properties: UnitProperties): Promise<Workload | undefined> {
  if (!mayRunContainers(properties) || properties.has('RootDirectory') || properties.has('RootImage')) return undefined;
  for (const command of commandsOf(properties, 'ExecStart').filter(({ isExact }) => isExact)) {
    const { args } = command;
    if (args[0]?.endsWith(`/dist/bin/${unitProgram}`)) return generatedWorkload(args[2] ?? '', args[3] ?? '');
    const workload = await ownWorkload(properties, command);
    if (workload !== undefined) return workload;
  }
  return undefined;
}

/** A question would start a stopped Docker through its socket, and with it each container that has a restart policy. */
export async function isDockerStopped(show: typeof showUnits = showUnits): Promise<boolean> {
  const [unit] = await show(['docker.service']);
  return propertyOf(unit!, 'LoadState') === 'loaded' && !isRunning(unit!);
}

/** `project` names a Compose project that has no unit yet. */
export async function unitContainers(unit: string, project?: string): Promise<Container[]> {
  try {
    if (project !== undefined) return await listContainers(docker, projectFilter(project));
    const properties = (await showUnits([unit]))[0]!;
    // The claims include the containers that a script starts.
    const program = claimsOf(properties)[0]?.program as Workload['program'] | undefined;
    const workload = (await workloadOf(properties)) ?? (program && claimedWorkload(properties, program));
    if (workload === undefined || (workload.program === 'docker' && (await isDockerStopped()))) return [];
    return await workload.containers((await workload.project()).name);
  } catch {
    return [];
  }
}

/** Returns the published ports of the containers, and the ports of those that use the host's network. */
export function listenersIn(containers: readonly Container[], sockets: readonly ListeningSocket[]): Listener[] {
  const groups = sockets
    .map((one) => one.controlGroup)
    .filter((group) => containers.some(({ id }) => group.includes(id)));
  const own = [...new Set(groups)].flatMap((group) => unitListeners(sockets, new Map([['ControlGroup', [group]]])));
  // A port in the kernel's ephemeral range may have been chosen at random.
  const published = containers.flatMap((one) => one.published).filter(({ port }) => port < 32768 || port > 60999);
  return [...published.map((one) => ({ ...one, isPublished: true })), ...own].sort(
    (left, right) => left.port - right.port,
  );
}

export const containerListeners = async (unit: string, sockets: readonly ListeningSocket[]): Promise<Listener[]> =>
  listenersIn(await unitContainers(unit), sockets);
