/** Finds the containers that a unit runs. The engine is asked as the unit would ask it: with its program, user and settings. */
import { basename, dirname, resolve } from 'node:path';
import {
  type Listener,
  type ListeningSocket,
  mayRunContainers,
  unitListeners,
} from '../../io/system/listening-ports.ts';
import { runAs } from '../program.ts';
import { propertyOf, showUnits, type UnitProperties } from '../unit-properties.ts';
import { accountOf, root } from '../units/account.ts';
import { type Command, commandsOf, environmentOf } from '../units/commands.ts';
import { isRunning } from '../units/unit.ts';
import { startOf } from '../units/unit-files.ts';
import { composeOf, docker, unitProgram } from './compose-file.ts';
import { type Container, type Engine, listContainers, type Project, projectFilter, readProject } from './engine.ts';

export interface Workload {
  /** Pairbeat's own unit turns the restart policies off, and watches the containers. */
  readonly kind: 'generated' | 'compose' | 'run';
  readonly program: 'docker' | 'podman';
  readonly engine: Engine;
  /** The folders and files from which the project is read. */
  readonly paths: readonly string[];
  project(): Promise<Project>;
  containers(project: string): Promise<Container[]>;
}

/** The options of `docker run` and `podman run` that take no value. */
const runSwitch =
  /^-[ditPq]+$|^--(detach|disable-content-trust|env-host|http-proxy|init|interactive|no-healthcheck|no-hostname|no-hosts|oom-kill-disable|passwd|privileged|publish-all|quiet|read-only|read-only-tmpfs|replace|rm|rmi|sig-proxy|tls-verify|tty|unsetenv-all|use-api-socket)$/;

/** Reads the arguments after `run` as a project with one service. Its name is empty without `--name`. */
export function projectOfRun(args: readonly string[]): Project | undefined {
  const options = new Map<string, string | undefined>();
  let at = 0;
  for (; args[at]?.startsWith('-'); at += 1) {
    const [option = '', value] = args[at]!.split(/=(.*)/s);
    const isComplete = value !== undefined || runSwitch.test(option) || /^-[^-]./.test(option);
    options.set(option, isComplete ? value : args[++at]);
  }
  const image = args[at] ?? '';
  if (options.has('--rootfs') || !/^\w[\w./:@-]*$/.test(image)) return undefined;
  const isObtainable = options.get('--pull') !== 'never' && !image.startsWith('localhost/');
  const service = { name: '', image, isObtainable, policy: options.get('--restart') ?? 'no', mayComplete: false };
  return { name: options.get('--name') ?? '', services: [service] };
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

async function ownWorkload(properties: UnitProperties, command: Command): Promise<Workload | undefined> {
  const { program, args } = command;
  const account = await accountOf(properties);
  if (account.kind === 'missing') return undefined;
  const user = command.isPrivileged ? root : account.user;
  const folder = propertyOf(properties, 'WorkingDirectory').replace(/^[!-]/, '') || '/';
  const cwd = folder === '~' ? (account.user.home ?? '/') : folder;
  const env = { HOME: account.user.home, PWD: cwd, ...environmentOf(properties) };
  const engineOf =
    (file: string, first: readonly string[], where = '/'): Engine =>
    (rest, timeout = 10_000) =>
      runAs(user, file, [...first, ...rest], { cwd: where, env, timeout });
  const name = basename(program);
  const composeAt = name === 'docker' ? args.indexOf('compose') : -1;
  const upAt = args.findIndex((word) => word === 'up' || word === 'start');
  // The first version of docker-compose is a script, and cannot print JSON.
  if (upAt > composeAt && (composeAt >= 0 || (name === 'docker-compose' && !startOf(program, 64).includes('python')))) {
    const engine = composeAt < 0 ? engineOf('docker', []) : engineOf(program, args.slice(0, composeAt));
    const words = args.slice(0, upAt).flatMap((word) => word.split('='));
    const named = words.filter((_, at) => /^(-f|--file|--env-file|--project-directory)$/.test(words[at - 1] ?? ''));
    return {
      kind: 'compose',
      program: 'docker',
      engine,
      paths: [cwd, ...named.map((path) => resolve(cwd, path))],
      async project() {
        const project = await readProject(engineOf(program, args.slice(0, upAt), cwd));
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
  const engine = engineOf(
    program,
    args.slice(0, runAt).filter((word) => word !== 'container'),
  );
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
    const workload = await workloadOf((await showUnits([unit]))[0]!);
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
