/** Starts, watches and stops the containers of a generated unit. It throws what the engine refuses. */
import { spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { runtimePrefix } from '../../../core/base/compose-unit.ts';
import { hasMarker, unmanagedMarker } from '../../../io/agents/start-markers.ts';
import { readStart } from '../../../io/files/file-start.ts';
import { replacePlainFile } from '../../../io/files/plain-file.ts';
import { defaultDirectories } from '../../../protocol/directories.ts';
import { composeOf, docker } from '../../../readiness/containers/compose-file.ts';
import {
  ask,
  type Container,
  containerFault,
  type Engine,
  findImage,
  listContainers,
  projectFilter,
  readProject,
} from '../../../readiness/containers/engine.ts';
import { programEnvironment } from '../../../readiness/program.ts';
import { textOf } from '../../../readiness/units/unit-files.ts';

export interface Managed {
  readonly name: string;
  readonly docker: Engine;
  readonly compose: Engine;
  /** The unit's RuntimeDirectory, which exists from its start until its stop has ended. */
  readonly folder: string;
  /** Waits this long, or until the engine reports a change. */
  pause(ms: number): Promise<unknown>;
  hasEngineProcess(): boolean;
  isUnmanaged(): boolean;
}

export const runtimeName = (name: string): string => runtimePrefix + name;

const allPids = (): string[] => readdirSync('/proc').filter((name) => /^\d+$/.test(name));

export const managed = (name: string, file: string): Managed => ({
  name,
  docker: (args, timeoutMs = 20_000) => docker(args, timeoutMs),
  compose: composeOf(file, name),
  folder: join('/run', runtimeName(name)),
  pause: delay,
  hasEngineProcess: () => allPids().some((pid) => readStart(`/proc/${pid}/comm`, 16) === 'dockerd\n'),
  isUnmanaged: () => hasMarker(defaultDirectories.runDir, unmanagedMarker(`compose-${name}.service`)),
});

/** The cluster's timeout for the operation ends the wait long before. */
const longMs = 600_000;
const pollMs = 15_000;
const silentPollsMax = 4;
/** These override every `pull_policy`. */
const presentImages = ['--no-build', '--pull', 'never'];
const idsOf = (containers: readonly Container[]): string[] => containers.map(({ id }) => id);

export const containersOf = (project: Managed): Promise<Container[]> =>
  listContainers(project.docker, projectFilter(project.name));

/** Turns the restart policies off, and notes the IDs for a stop without the engine. */
export async function disarm(project: Managed): Promise<Container[]> {
  const containers = await containersOf(project);
  if (existsSync(project.folder))
    replacePlainFile(join(project.folder, 'containers'), idsOf(containers).join('\n'), 0o600);
  const armed = containers.filter(({ policy }) => policy !== 'no');
  if (armed.length > 0) await ask(project.docker, ['update', '--restart=no', ...idsOf(armed)], 30_000);
  return containers;
}

async function obtainMissingImages({ docker, compose }: Managed): Promise<void> {
  for (const { name, image, isObtainable } of (await readProject(compose)).services)
    for (const verb of isObtainable ? ['pull', 'build'] : [])
      if ((await findImage(docker, image)) === undefined) await compose([verb, name], longMs);
}

/**
 * Docker restarts only a container that has run before, so no power cut finds one with its policy in force. Unlike an
 * override file, this keeps Compose's own choice of files, and does not recreate a container that is running.
 */
export async function startContainers(project: Managed): Promise<void> {
  await disarm(project);
  const create = (): Promise<string> => ask(project.compose, ['up', '--no-start', ...presentImages], longMs);
  await create().catch(() => obtainMissingImages(project).then(create));
  await disarm(project);
  // With --wait, Compose would take a completed container for a failure.
  await ask(project.compose, ['up', '--detach', '--no-recreate', ...presentImages], longMs);
}

/** Returns the fault that ends the unit. */
export async function watchContainers(project: Managed): Promise<string> {
  const configured = await readProject((args) => project.compose(args, longMs));
  let [silentPolls, wasFaulty] = [0, false];
  for (;;) {
    while (project.isUnmanaged()) await project.pause(pollMs);
    const containers = await disarm(project).catch((error: Error) => error);
    silentPolls = containers instanceof Error ? silentPolls + 1 : 0;
    if (containers instanceof Error && silentPolls >= silentPollsMax) return containers.message;
    const fault = containers instanceof Error ? undefined : containerFault(configured, containers);
    // The second look spares a container that is just being replaced.
    if (fault !== undefined && wasFaulty) return fault;
    wasFaulty = fault !== undefined;
    await (wasFaulty ? delay(1000) : project.pause(pollMs));
  }
}

/** Returns a `pause` that an event of the project ends. If `docker events` fails, the polls remain. */
export function pauseUntilEvent(name: string): Managed['pause'] {
  const kinds = ['create', 'die', 'pause', 'update', 'health_status'].flatMap((kind) => ['--filter', `event=${kind}`]);
  const args = ['events', '--format', '.', '--filter', projectFilter(name), ...kinds];
  const child = spawn('docker', args, { env: programEnvironment, stdio: ['ignore', 'pipe', 'ignore'] });
  const events = new EventEmitter();
  let hasEvent = false;
  const note = (): void => {
    hasEvent = true;
    events.emit('change');
  };
  child.on('error', note).on('exit', note).stdout.on('data', note);
  return async (ms) => {
    if (!hasEvent) await once(events, 'change', { signal: AbortSignal.timeout(ms) }).catch(() => {});
    hasEvent = false;
  };
}

/** Only the file has the hooks. If it is broken or gone, Compose finds the containers and their order by their labels. */
export async function stopContainers(project: Managed): Promise<void> {
  const running = async (): Promise<Container[]> => (await disarm(project)).filter(({ isRunning }) => isRunning);
  if ((await running()).length === 0) return;
  await ask(project.compose, ['stop'], longMs).catch(() =>
    project.docker(['compose', '--project-name', project.name, 'stop'], longMs),
  );
  const left = await running();
  if (left.length === 0) return;
  await project.docker(['stop', ...idsOf(left)], longMs);
  const [stuck] = await running();
  if (stuck !== undefined) throw new Error(`the container ${stuck.name} does not stop`);
}

/** Containers outlive a crashed engine. The control group of each has its ID in its name. */
function processesOf({ folder }: Managed): number[] {
  const ids = textOf(join(folder, 'containers')).match(/[\da-f]{64}/g) ?? [];
  const isInside = (groups: string): boolean => ids.some((id) => groups.includes(id));
  return allPids()
    .filter((pid) => isInside(readStart(`/proc/${pid}/cgroup`, 4096)))
    .map(Number);
}

/** A failed unit would count as stopped, so this never gives up. The cluster's stop then times out. */
export async function stopForCertain(project: Managed, log: (line: string) => void): Promise<void> {
  if (existsSync(join(project.folder, 'released'))) return;
  for (;;) {
    const error = await stopContainers(project).catch((thrown: Error) => thrown);
    if (error === undefined) return;
    log(`The engine has not stopped the containers (${error.message}), so their processes are killed.`);
    for (const pid of processesOf(project))
      try {
        process.kill(pid, 'SIGKILL');
      } catch {
        // The process has ended.
      }
    await project.pause(1000);
    // An engine that only hangs may still complete an earlier start.
    if (!project.hasEngineProcess() && processesOf(project).length === 0) return;
  }
}

/** Lets the next stop of the unit leave the containers running. */
export function markReleased({ folder }: Managed): void {
  if (existsSync(folder)) replacePlainFile(join(folder, 'released'), '', 0o600);
}
