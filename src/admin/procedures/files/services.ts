/** Finds the services that use a kept path, runs their configuration tests, and reloads them. */
import { existsSync, realpathSync } from 'node:fs';
import { allPrimitives } from '../../../core/cib/lookup.ts';
import { isWithin } from '../../../core/kept-files/entries.ts';
import { hasSystemd } from '../../../io/agents/unit-drop-in.ts';
import { type PathSet, pathsOf, readSets } from '../../../io/kept-files/records.ts';
import { Obstacle } from '../../../io/kept-files/walk.ts';
import { summarizeOutput } from '../../../io/process/output-summary.ts';
import { modelOf } from '../../../protocol/model-of-status.ts';
import type { CheckedResource } from '../../../protocol/readiness.ts';
import type { Host } from '../../../readiness/check.ts';
import { itemsOf } from '../../../readiness/compare/items.ts';
import { type ProgramEnd, runProgram } from '../../../readiness/program.ts';
import { configurationOf } from '../../../readiness/servers/configuration.ts';
import { testConfiguration } from '../../../readiness/servers/configuration-test.ts';
import { type Server, serverOf } from '../../../readiness/servers/table.ts';
import { surveyHost } from '../../../readiness/survey.ts';
import { obstacleToProgram, runTrusted, runTrustedInSandbox } from '../../../readiness/trusted-run.ts';
import { propertyOf, showUnits } from '../../../readiness/unit-properties.ts';
import { pathsIn } from '../../../readiness/units/provided-paths.ts';
import { describeUnit, isRunning, type Unit, unitOf } from '../../../readiness/units/unit.ts';
import type { NodeContext } from '../runner/node-steps.ts';
import { runningPair } from '../runner/running-pair.ts';
import { requireTrustedWriters } from './writers.ts';

/** A unit of the cluster that reads one of the paths. */
export interface Reader {
  readonly unit: Unit;
  readonly server: Server | undefined;
  readonly host: Host;
  /** The kept paths that it reads. */
  readonly paths: readonly string[];
}

const checkTimeoutMs = 30_000;
const reloadTimeoutMs = 90_000;

export function errorOf(end: ProgramEnd): string | undefined {
  if (end.kind !== 'exited') return end.kind === 'timeout' ? 'it takes too long' : end.reason;
  return end.exitCode === 0 ? undefined : (summarizeOutput(end.output, end.errorOutput) ?? `exit code ${end.exitCode}`);
}

/** Describes this host as the daemon does for the readiness checks. It is undefined without systemd. */
export async function surveyServices(context: NodeContext): Promise<Host | undefined> {
  return hasSystemd(context.runDir) ? survey(context) : undefined;
}

async function survey(context: NodeContext): Promise<Host> {
  const pair = runningPair(context, [context.node, ''], 'files');
  const [status, cib] = await Promise.all([pair.status(), pair.readCib()]);
  if (!status.ok || !cib.ok) throw new Obstacle('kept-files-busy', {});
  const model = modelOf(status.value).resources;
  const addresses = model.flatMap(({ address }) => address ?? []);
  const primitives = allPrimitives(cib.value.configuration.resources);
  const resources = model.map(({ id, agent }): CheckedResource => {
    const pairs = primitives.find((one) => one.id === id)?.params.flatMap(({ pairs }) => pairs) ?? [];
    const parameters = Object.fromEntries(pairs.map(({ name, value }) => [name, value ?? '']));
    return {
      id,
      agent,
      kind: 'call',
      args: [],
      parameters,
      instance: id,
      addresses,
      isActive: false,
      isActiveAtPeer: false,
    };
  });
  const unused = {
    peer: '',
    localAddresses: [],
    digestKeys: [],
    isRequested: true,
    acceptance: undefined,
    memories: {},
    fromPeer: {},
  };
  return surveyHost({ ...unused, self: context.node, directories: context, resources, clusterAddresses: addresses });
}

/** It reads the configuration as it is now. */
export async function readersOf(host: Host | undefined, paths: readonly string[]): Promise<Reader[]> {
  const readers: Reader[] = [];
  for (const service of host?.services ?? []) {
    if (host === undefined || !service.unit.endsWith('.service')) continue;
    // The readiness checks remember the unit and its configuration for each object.
    const unit = await unitOf({ ...service }, host);
    const server = serverOf(unit);
    const {
      files = [],
      modules = [],
      text = '',
      isWhole = true,
    } = server === undefined ? {} : configurationOf(unit, server);
    const parts = { ...host, words: new Map(), earlier: {}, cache: {} };
    const walk = itemsOf({ ...host, services: [service] }, service, parts);
    const compared = walk === undefined ? [] : [...walk.items.keys(), ...walk.unread];
    const named = [...new Set([...files, ...modules, ...pathsIn(text), ...compared])];
    const used = [...named, ...named.filter(existsSync).map((file) => realpathSync.native(file))];
    const own = paths.filter((path) => !isWhole || used.some((file) => isWithin(path, file)));
    if (own.length > 0) readers.push({ unit, server, host, paths: own });
  }
  return readers;
}

/** Returns the units of `--reload`, which may read any path of their set. */
export async function namedReaders(host: Host | undefined, sets: readonly PathSet[]): Promise<Reader[]> {
  if (host === undefined) return [];
  const readers: Reader[] = [];
  for (const { paths, reload: named } of sets)
    for (const properties of await showUnits(named)) {
      const unit = await describeUnit(properties, new Map(), host);
      readers.push({ unit, server: serverOf(unit), host, paths });
    }
  return readers;
}

/** A host that cannot build a sandbox runs the test directly, because root has chosen it and relies on it. */
async function runCheck(
  context: NodeContext,
  surveyed: Host | undefined,
  { check: command, checksOnHost }: PathSet,
): Promise<ProgramEnd> {
  const job = { command, timeoutMs: checkTimeoutMs };
  if (checksOnHost) return runTrusted(job);
  // The sandbox omits DRBD's file systems even if the daemon does not name the cluster's mounts.
  const host =
    surveyed ?? (await survey(context).catch(() => ({ directories: context, isOnClusterMount: () => false })));
  const end = await runTrustedInSandbox(host, job);
  if (end.kind === 'done') return end.value;
  if (end.kind === 'refused') return { kind: 'failed', reason: end.reason };
  if (end.kind === 'unavailable') return runTrusted(job);
  if (end.kind === 'timeout') return { kind: 'timeout' };
  throw new Obstacle('kept-files-busy', {});
}

/** A test that cannot come to a result on this host, for example without the cluster's address, is no obstacle. */
export async function runTests(
  context: NodeContext,
  host: Host | undefined,
  readers: readonly Reader[],
  sets: readonly PathSet[],
  code: string,
): Promise<void> {
  requireTrustedWriters([...readers, ...(await namedReaders(host, sets))], readSets(context));
  // The service loads the added files in any case, so the test must not be skipped for a file of another user.
  const isAdded = (file: string): boolean => pathsOf(sets).some((path) => isWithin(path, file));
  for (const { unit, server, host } of readers) {
    if (server === undefined) continue;
    const result = await testConfiguration(unit, server, host, isAdded);
    if (result.kind === 'postponed') throw new Obstacle('kept-files-busy', {});
    if (result.kind === 'timeout') throw new Obstacle('kept-files-test-slow', { test: server.label });
    if (result.kind === 'failed') throw new Obstacle(code, { test: server.label, error: result.error });
  }
  for (const set of sets) {
    const [program] = set.check;
    if (program === undefined) continue;
    const reason = obstacleToProgram(set.check);
    const end: ProgramEnd = reason === undefined ? await runCheck(context, host, set) : { kind: 'failed', reason };
    if (end.kind === 'timeout') throw new Obstacle('kept-files-test-slow', { test: program });
    const error = errorOf(end);
    if (error !== undefined) throw new Obstacle(code, { test: program, error, isPrivate: true });
  }
}

/** A unit that does not run reads the files when it starts. */
export async function reload(context: NodeContext, unit: string): Promise<void> {
  const [properties] = await showUnits([unit]);
  if (!isRunning(properties!) || propertyOf(properties!, 'CanReload') !== 'yes') return;
  // The configuration may have changed since the copy.
  const [host, sets] = [await surveyServices(context), readSets(context)];
  const readers = [...(await readersOf(host, pathsOf(sets))), ...(await namedReaders(host, sets))];
  requireTrustedWriters(
    readers.filter((one) => one.unit.name === propertyOf(properties!, 'Id')),
    sets,
  );
  const error = errorOf(await runProgram('systemctl', ['reload', '--', unit], { timeout: reloadTimeoutMs }));
  if (error !== undefined) throw new Obstacle('kept-files-reload-failed', { unit, error });
}
