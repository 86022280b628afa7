/** Asks Docker or podman about containers, images and Compose projects, with their own commands. */
import { hash } from 'node:crypto';
import { resolve } from 'node:path';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import type { InnerPorts } from '../../io/requests/trial.ts';
import type { Listener } from '../../io/system/listening-ports.ts';
import type { ProgramEnd } from '../program.ts';

/** Runs the engine's program, or Compose with the options that select one project. */
export type Engine = (args: readonly string[], timeoutMs?: number) => Promise<ProgramEnd>;

/** Its message is the end of what the engine has printed, which may quote private files. */
export class EngineError extends Error {}

export interface Container {
  readonly id: string;
  readonly name: string;
  /** The service of the Compose project. It is empty for a container of `docker compose run`. */
  readonly service: string;
  readonly folder: string;
  readonly image: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly state: string;
  /** A paused or restarting container counts too. */
  readonly isRunning: boolean;
  readonly exitCode: number;
  readonly isUnhealthy: boolean;
  /** In the form that `--restart` takes. */
  readonly policy: string;
  readonly published: readonly Listener[];
  readonly inner?: InnerPorts | undefined;
  /** The paths on the host of its writable bind mounts and volumes. */
  readonly writable: readonly string[];
  readonly readOnly?: readonly string[];
}

export type Identity = Pick<Container, 'name' | 'service' | 'image' | 'labels' | 'policy'>;

export interface ProjectService {
  readonly name: string;
  readonly image: string;
  /** The engine can pull or build the image at the start. */
  readonly isObtainable: boolean;
  readonly policy: string;
  /** An exit with 0 completes it. */
  readonly mayComplete: boolean;
}

export type Access = 'writable' | 'readOnly';

/** A bind mount has only a path. A named volume has one only if it binds that folder. */
export interface DeclaredMount {
  readonly path?: string | undefined;
  readonly volume?: string;
  readonly access: Access;
}

export interface Project {
  readonly name: string;
  readonly services: readonly ProjectService[];
  readonly mounts?: readonly DeclaredMount[];
}

export interface Image {
  readonly id: string;
  readonly bytes: number;
  /** A digest of its layers and its time. Unlike the ID and the size, it is the same in both of Docker's image stores. */
  readonly content?: string;
}

interface Inspected {
  readonly Id: string;
  readonly Name: string;
  readonly State: { Status: string; ExitCode: number; Pid?: number; Health?: { Status?: string } | null };
  readonly Config: { Image?: string; Labels?: Record<string, string> | null };
  readonly HostConfig: { RestartPolicy?: { Name?: string; MaximumRetryCount?: number } | null };
  readonly Mounts?: { Source?: string; RW?: boolean }[] | null;
  readonly NetworkSettings?: { Ports?: Record<string, { HostIp: string; HostPort: string }[] | null> | null };
}

interface ConfiguredService {
  readonly image?: string;
  readonly build?: { context?: string; dockerfile?: string; additional_contexts?: Record<string, string> };
  readonly pull_policy?: string;
  readonly restart?: string;
  readonly scale?: number;
  readonly deploy?: { replicas?: number; restart_policy?: { condition?: string } };
  readonly depends_on?: Record<string, { condition?: string }>;
  readonly ports?: unknown[];
  readonly healthcheck?: { disable?: boolean };
  readonly volumes?: { type?: string; source?: string; read_only?: boolean }[];
}

interface Configuration {
  readonly name: string;
  readonly services: Record<string, ConfiguredService>;
  readonly secrets?: Record<string, { file?: string } | null>;
  readonly configs?: Configuration['secrets'];
  readonly volumes?: Record<string, { name?: string; driver?: string; driver_opts?: Record<string, string> } | null>;
}

const parseInspected: JsonParser<Inspected[]> = jsonParser({
  type: 'array',
  items: { type: 'object', required: ['Id', 'Name', 'State', 'Config', 'HostConfig'] },
});
const parseConfiguration: JsonParser<Configuration> = jsonParser({
  type: 'object',
  required: ['name', 'services'],
  properties: { name: { type: 'string' }, services: { type: 'object', additionalProperties: { type: 'object' } } },
});

export const label: string = 'com.docker.compose';
export const projectFilter = (name: string): string => `label=${label}.project=${name}`;

export async function ask(engine: Engine, args: readonly string[], timeoutMs?: number): Promise<string> {
  const end = await engine(args, timeoutMs);
  if (end.kind === 'exited' && end.exitCode === 0) return end.output;
  if (end.kind === 'exited') throw new EngineError(end.errorOutput.trim().split('\n').slice(-2).join(' ').slice(-400));
  throw new Error(end.kind === 'timeout' ? 'the container engine does not answer' : `docker or podman: ${end.reason}`);
}

function containerOf({ Id, Name, State, Config, HostConfig, NetworkSettings, Mounts }: Inspected): Container {
  const labels = Config.Labels ?? {};
  const { Name: policy, MaximumRetryCount: retries } = HostConfig.RestartPolicy ?? {};
  const ports = Object.entries(NetworkSettings?.Ports ?? {}).flatMap(([port, on]) =>
    on ? Number.parseInt(port, 10) : [],
  );
  return {
    id: Id,
    name: Name.replace(/^\//, ''),
    service: labels[`${label}.oneoff`] === 'True' ? '' : (labels[`${label}.service`] ?? ''),
    folder: labels[`${label}.project.working_dir`] ?? '',
    image: Config.Image ?? '',
    labels,
    state: State.Status,
    isRunning: /^(running|paused|restarting|stopping)$/.test(State.Status),
    exitCode: State.ExitCode,
    isUnhealthy: State.Health?.Status === 'unhealthy',
    policy: (policy || 'no') + (retries ? `:${retries}` : ''),
    writable: (Mounts ?? []).flatMap(({ Source, RW }) => (RW && Source) || []),
    readOnly: (Mounts ?? []).flatMap(({ Source, RW }) => (!RW && Source) || []),
    inner: State.Pid ? { pid: Number(State.Pid), ports } : undefined,
    published: Object.entries(NetworkSettings?.Ports ?? {}).flatMap(([port, bindings]) =>
      (port.endsWith('/sctp') ? [] : (bindings ?? [])).map(({ HostIp, HostPort }) => ({
        protocol: port.endsWith('/udp') ? ('udp' as const) : ('tcp' as const),
        address: HostIp || '0.0.0.0',
        port: Number(HostPort),
      })),
    ),
  };
}

/** Reads the two files in which Docker stores a container. */
export function storedContainer(config: string, hostConfig: string): Identity | undefined {
  const parsed = parseInspected(`[{"Id":"","HostConfig":${hostConfig || '{}'},${config.slice(1)}]`);
  return parsed.ok ? containerOf(parsed.value[0]!) : undefined;
}

export async function listContainers(engine: Engine, filter: string, attempts: number = 3): Promise<Container[]> {
  const ids = (await ask(engine, ['ps', '--all', '--quiet', '--no-trunc', '--filter', filter])).match(/\w+/g);
  if (ids === null) return [];
  try {
    const parsed = parseInspected(await ask(engine, ['container', 'inspect', ...ids]));
    if (parsed.ok) return parsed.value.map(containerOf).sort((left, right) => (left.name < right.name ? -1 : 1));
    throw new Error('the answer of the container engine cannot be read');
  } catch (error) {
    // A container may have been removed between the two commands.
    if (error instanceof EngineError && attempts > 1) return listContainers(engine, filter, attempts - 1);
    throw error;
  }
}

/** Returns undefined only if the engine says that it lacks the image. */
export async function findImage(engine: Engine, name: string): Promise<Image | undefined> {
  try {
    const format = '{{.Id}} {{.Size}} {{.Created}} {{.RootFS.Layers}}';
    const [id = '', bytes, ...rest] = (await ask(engine, ['image', 'inspect', '--format', format, '--', name])).split(
      /\s/,
    );
    const content = hash('sha256', rest.join()).slice(0, 16);
    return { id: id.replace('sha256:', '').slice(0, 12), bytes: Number(bytes), content };
  } catch (error) {
    if (error instanceof EngineError && /no such image|image not known/i.test(error.message)) return undefined;
    throw error;
  }
}

/** Compose prefers `deploy.restart_policy`, whose conditions have other names. */
function policyOf({ restart = 'no', deploy }: ConfiguredService): string {
  const condition = deploy?.restart_policy && (deploy.restart_policy.condition ?? 'any');
  return condition === undefined ? restart : ({ any: 'always', none: 'no' }[condition] ?? condition);
}

/** Returns the Dockerfiles in the output of `config`, and the local build contexts. */
export function buildPaths(output: string): string[] {
  const parsed = parseConfiguration(output);
  return Object.values(parsed.ok ? parsed.value.services : {}).flatMap(({ build = {} }) => {
    const { context = '', dockerfile = 'Dockerfile', additional_contexts: others = {} } = build;
    const folders = [context, ...Object.values(others)].filter((folder) => folder.startsWith('/'));
    return [...(context.startsWith('/') ? [resolve(context, dockerfile)] : []), ...folders];
  });
}

/** A volume with another driver or other options has its data elsewhere, such as on an NFS server. */
const mountsOf = ({ services, volumes }: Configuration): DeclaredMount[] =>
  Object.values(services)
    .flatMap((service) => service.volumes ?? [])
    .flatMap(({ type, source, read_only }): DeclaredMount | [] => {
      if (!source) return [];
      const access = read_only ? 'readOnly' : 'writable';
      if (type !== 'volume') return type === 'bind' ? { path: source, access } : [];
      const { name = source, driver = 'local', driver_opts: { device, o = '' } = {} } = volumes?.[source] ?? {};
      return driver === 'local' && (!device || /\br?bind\b/.test(o)) ? { volume: name, path: device, access } : [];
    });

/** Compose applies the override file, `.env` and the profiles. It needs no engine for that. */
export async function readProject(compose: Engine): Promise<Project> {
  const parsed = parseConfiguration(await ask(compose, ['config', '--format', 'json']));
  if (!parsed.ok) throw new EngineError('"docker compose config" has printed no project');
  const all = Object.entries(parsed.value.services);
  const isAwaited = (name: string): boolean =>
    all.some(([, other]) => other.depends_on?.[name]?.condition === 'service_completed_successfully');
  const services = all
    .filter(([, { scale, deploy }]) => (scale ?? deploy?.replicas) !== 0)
    .map(([name, service]): ProjectService => {
      const { image = `${parsed.value.name}-${name}`, build, pull_policy, ports = [], healthcheck } = service;
      const policy = policyOf(service);
      // A server that receives SIGTERM also exits with 0.
      const isServer = /^(always|unless)/.test(policy) || ports.length > 0 || (healthcheck && !healthcheck.disable);
      const isObtainable = build !== undefined || pull_policy !== 'never';
      return { name, image, isObtainable, policy, mayComplete: isAwaited(name) || !isServer };
    });
  const { name, secrets = {}, configs = {} } = parsed.value;
  const files = [...Object.values(secrets), ...Object.values(configs)].flatMap((one) => one?.file ?? []);
  const mounts = [...mountsOf(parsed.value), ...files.map((path) => ({ path, access: 'readOnly' as const }))];
  return { name, services, mounts };
}

/** Returns a clause about the first container that should serve and does not. */
export function containerFault({ services }: Project, containers: readonly Container[]): string | undefined {
  for (const { name, mayComplete } of services) {
    const own = containers.filter(({ service }) => service === name);
    if (own.length === 0 && !mayComplete) return `the service ${name} has no container`;
    for (const one of own) {
      if (one.state === 'exited' && one.exitCode === 0 && mayComplete) continue;
      if (one.state === 'exited') return `the container ${one.name} has exited with ${one.exitCode}`;
      if (one.state !== 'running') return `the container ${one.name} has the state "${one.state}"`;
      if (one.isUnhealthy) return `the container ${one.name} is unhealthy`;
    }
  }
  return containers.some(({ isRunning }) => isRunning) ? undefined : 'none of its containers runs';
}
