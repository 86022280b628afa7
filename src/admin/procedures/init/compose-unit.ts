/** Writes and removes the unit of a Compose project on this host. From there on, the project is a unit like any other. */
import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { mayBeGenerated } from '../../../core/base/compose-unit.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { removeDurably, replaceDurably } from '../../../durable/files.ts';
import { hasSystemd } from '../../../io/agents/unit-drop-in.ts';
import { productFile } from '../../../io/system/product-files.ts';
import {
  composeOf,
  rootRisk,
  sourcesRule,
  unitProgram,
  untrustedSource,
} from '../../../readiness/containers/compose-file.ts';
import { ask, type Container, findImage, type Project, readProject } from '../../../readiness/containers/engine.ts';
import { engineHost, stopStrays } from '../../../readiness/containers/strays.ts';
import { isDockerStopped } from '../../../readiness/containers/workload.ts';
import { entriesOf, expandWildcards, textOf } from '../../../readiness/units/unit-files.ts';
import { escaped } from '../../local/unit-file.ts';
import {
  containersOf,
  disarm,
  type Managed,
  managed,
  markReleased,
  runtimeName,
  stopContainers,
} from '../compose/containers.ts';
import type { NewProject, UnitFacts } from './host.ts';
import { type RunProgram, readUnit, runEach } from './systemd.ts';

const done = success(undefined);
const reload = ['systemctl', 'daemon-reload'] as const;
export const unitNameOf = (name: string): string => `compose-${name}.service`;

function unitText({ name, file, isExempt }: NewProject): string {
  const command = (verb: string): string =>
    [process.execPath, productFile(`dist/bin/${unitProgram}`), verb, name, file].map(escaped).join(' ');
  return `# Written by Pairbeat for the Compose project ${name} in ${file}
${isExempt ? '' : sourcesRule}
[Unit]
Description=Compose project ${name}
Requires=docker.service
After=docker.service

[Service]
Type=exec
WorkingDirectory=-${dirname(file).replaceAll('%', '%%')}
RuntimeDirectory=${runtimeName(name)}
# Under SELinux, Node.js cannot run if systemd starts it directly.
ExecStartPre=/usr/bin/env ${command('start')}
ExecStart=/usr/bin/env ${command('watch')}
# A failed unit counts as stopped. So once there are containers, this repeats a stop that has crashed or cannot run.
ExecStopPost=/bin/sh -c 'until "$$@" || test ! -e "$$RUNTIME_DIRECTORY/containers"; do sleep 1; done' sh ${command('stop')}
TimeoutSec=infinity

[Install]
WantedBy=multi-user.target
`;
}

export function generated(unitDir: string, unit: string): Omit<NewProject, 'former'> | undefined {
  const text = mayBeGenerated(unit) ? textOf(join(unitDir, unit)) : '';
  const [, name, file] = /^# Written by Pairbeat for the Compose project (\S+) in (.+)/.exec(text) ?? [];
  return name === undefined || file === undefined ? undefined : { name, file, isExempt: !text.includes(sourcesRule) };
}

async function attempt<Value>(file: string, action: () => Promise<Result<Value>>): Promise<Result<Value>> {
  try {
    return await action();
  } catch (error) {
    return failure('compose-unusable', { file, reason: (error as Error).message.replace(/\.$/, '') });
  }
}

async function surveyProject(run: RunProgram, unitDir: string, file: string): Promise<Result<UnitFacts>> {
  const { name, services } = await readProject((args) => composeOf(file)(args, 60_000));
  const unit = await readUnit(run, unitNameOf(name));
  if (!unit.ok) return unit;
  if (unit.value.load !== 'not-found') throw new Error(`the unit ${unit.value.id} exists, and runs something else`);
  const starter = expandWildcards(`${unitDir}/*.wants/*.service`).find((path) => {
    const text = textOf(path);
    return /^ExecStart=.*compose\b/m.test(text) && text.split(/[\s="]/).some((word) => isIn(dirname(file), word));
  });
  if (starter !== undefined) throw new Error(`${starter} starts the project at boot, so disable that unit first`);
  if (await isDockerStopped()) throw new Error('docker.service is not running');
  const project = managed(name, file);
  const containers = await containersOf(project);
  const foreign = containers.find(({ folder }) => !existsSync(folder) || !isIn(dirname(file), realpathSync(folder)));
  if (foreign !== undefined) throw new Error(`the project in ${foreign.folder} also has the name ${name}`);
  const warnings: string[] = [];
  for (const { image, isObtainable } of services) {
    if ((await findImage(project.docker, image)) !== undefined) continue;
    if (!isObtainable) throw new Error(`its image ${image} is missing`);
    warnings.push(`A host lacks the image ${image}. Pull or build it on both hosts first, or a start may time out.`);
  }
  const former = containers.map(({ name, policy, isRunning }) => ({ name, policy, isRunning }));
  const isActive = former.some(({ isRunning }) => isRunning);
  return success({ ...unit.value, load: 'loaded', isActive, warnings, project: { name, file, former } });
}

const isIn = (folder: string, path: string): boolean =>
  [folder, existsSync(folder) ? realpathSync(folder) : folder].some((one) => [path, dirname(path)].includes(one));

/** `name` is a unit, or the absolute path of a Compose file. For a file, the facts are those of its future unit. */
export async function surveyUnit(run: RunProgram, unitDir: string, name: string): Promise<Result<UnitFacts>> {
  if (name.startsWith('/')) {
    const written = entriesOf(unitDir).find((unit) => generated(unitDir, unit)?.file === name);
    return written ? readUnit(run, written) : attempt(name, () => surveyProject(run, unitDir, name));
  }
  return readUnit(run, name);
}

export async function surveyUnits(
  run: RunProgram,
  unitDir: string,
  names: readonly string[],
): Promise<Result<UnitFacts[]>> {
  const units = await Promise.all(names.map((name) => surveyUnit(run, unitDir, name)));
  return units.find((unit) => !unit.ok) ?? success(units.flatMap((unit) => (unit.ok ? unit.value : [])));
}

/** The containers keep running, but none of them starts at boot any more. */
export const writeUnit = (run: RunProgram, unitDir: string, project: NewProject): Promise<Result<void>> =>
  attempt(project.file, async () => {
    replaceDurably(join(unitDir, unitNameOf(project.name)), unitText(project), 0o644);
    await disarm(managed(project.name, project.file));
    return runEach(run, [reload]);
  });

const generatedIn = (unitDir: string): Omit<NewProject, 'former'>[] =>
  entriesOf(unitDir).flatMap((unit) => generated(unitDir, unit) ?? []);

/** Reads the projects by the rules for a new one. A passive host lacks the file of a project on a volume. */
export async function readProjects(unitDir: string): Promise<Result<Record<string, Project>>> {
  const projects: Record<string, Project> = {};
  for (const { name, file } of generatedIn(unitDir).filter(({ file }) => existsSync(file))) {
    const read = await attempt(file, async () => success(await readProject((args) => composeOf(file)(args, 60_000))));
    if (!read.ok) return read;
    projects[name] = read.value;
  }
  return success(projects);
}

/** Adds `sourcesRule` to each unit that lacks it, unless that unit would then not start. */
export async function endExemptions(
  run: RunProgram,
  unitDir: string,
  projects: Readonly<Record<string, Project>>,
): Promise<Result<void>> {
  for (const { name, file } of generatedIn(unitDir).filter(({ isExempt }) => isExempt)) {
    const ended = await attempt(file, () => {
      if (projects[name] === undefined) throw new Error('neither host has that file now');
      const source = untrustedSource(projects[name]);
      if (source !== undefined) throw new Error(rootRisk(source));
      const unit = join(unitDir, unitNameOf(name));
      replaceDurably(unit, textOf(unit).replace('\n', `\n${sourcesRule}\n`), 0o644);
      return runEach(run, [reload]);
    });
    if (!ended.ok) return ended;
  }
  return done;
}

/** Stops the containers that were started without their unit, or that its stop has left running. */
export function stopEarlierContainers(unitDir: string, unit: string, runDir = ''): Promise<Result<void>> {
  const found = generated(unitDir, unit);
  return attempt(found?.file ?? unit, async () => {
    if (found !== undefined && !(await isDockerStopped())) await stopContainers(managed(found.name, found.file));
    if (hasSystemd(runDir)) await stopStrays(engineHost(runDir), { only: unit });
    return done;
  });
}

/** The containers keep their state. The file goes last, so that an interrupted removal can be repeated. */
async function removeUnit(
  run: RunProgram,
  unitDir: string,
  unit: string,
  handOver: (project: Managed, containers: readonly Container[]) => Promise<void>,
): Promise<Result<boolean>> {
  const found = generated(unitDir, unit);
  if (found === undefined) return success(false);
  return attempt(found.file, async () => {
    const project = managed(found.name, found.file);
    markReleased(project);
    const stopped = await runEach(run, [reload, ['systemctl', 'disable', '--now', '--', unit]]);
    if (!stopped.ok) return stopped;
    await run(['systemctl', 'reset-failed', '--', unit]);
    await handOver(project, (await isDockerStopped()) ? [] : await containersOf(project));
    removeDurably(join(unitDir, unit));
    const reloaded = await runEach(run, [reload]);
    return reloaded.ok ? success(true) : reloaded;
  });
}

/** Returns the containers to their former state, and removes those that the command has created. */
export const undoUnit = (run: RunProgram, unitDir: string, { name, former }: NewProject): Promise<Result<boolean>> =>
  removeUnit(run, unitDir, unitNameOf(name), async ({ docker }, containers) => {
    if (former.length > 0 && (await isDockerStopped())) throw new Error('docker.service is not running');
    for (const { id, name, isRunning } of containers) {
      const before = former.find((one) => one.name === name);
      if (before === undefined) await docker(['container', 'rm', '--force', id], 60_000);
      else await ask(docker, ['update', `--restart=${before.policy}`, id]);
      // A container that no longer starts must not block every later command.
      if (before && before.isRunning !== isRunning) await docker([isRunning ? 'stop' : 'start', id], 60_000);
    }
  });

/** Gives the running containers the restart policies of their file. Returns false for a unit that is not generated. */
export const releaseUnit = (run: RunProgram, unitDir: string, unit: string): Promise<Result<boolean>> =>
  removeUnit(run, unitDir, unit, async ({ docker, compose }, containers) => {
    const running = containers.filter(({ isRunning }) => isRunning);
    for (const { name, policy } of running.length === 0 ? [] : (await readProject(compose)).services)
      for (const { id } of running.filter(({ service }) => service === name))
        await ask(docker, ['update', `--restart=${policy}`, id]);
  });
