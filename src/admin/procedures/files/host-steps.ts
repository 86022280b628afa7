/** The work on the kept paths of one host. `parcels.ts` carries the inputs and answers, which may be large. */
import { existsSync } from 'node:fs';
import { type Result, success } from '../../../core/base/result.ts';
import { makeDirectoryDurably, removeDurably, replaceDurably } from '../../../durable/files.ts';
import { type Contents, digestOfEntries, readTree, type Tree } from '../../../io/kept-files/read-tree.ts';
import * as records from '../../../io/kept-files/records.ts';
import { digestOf, Obstacle } from '../../../io/kept-files/walk.ts';
import { obstacleToProgram } from '../../../readiness/trusted-run.ts';
import { propertyOf, showUnits } from '../../../readiness/unit-properties.ts';
import { isRunning } from '../../../readiness/units/unit.ts';
import type { NodeContext, NodeStep, StepTable } from '../runner/node-steps.ts';
import { forgetPatch, type Inspection, inspect, inspectWhenQuiet, problemOf, type QuietRequest } from './inspect.ts';
import { type Delivery, install, requireAdded, requireAllowed } from './install.ts';
import { namedReaders, readersOf, reload, runTests, surveyServices } from './services.ts';
import { updateBootUnit } from './start-order.ts';
import { changeState, readVersion, recordedProposal, withAgreed, withWholeFiles } from './store.ts';
import { takeBack, watchServices, workingServices } from './trial.ts';
import { requireTrustedWriters } from './writers.ts';

export interface Uses {
  readonly tests: readonly string[];
  readonly reloaded: readonly string[];
  /** The units that use the paths, but have no reload command. */
  readonly unreloadable: readonly string[];
}

export interface HostSteps {
  readonly inspect: NodeStep<{ readonly candidates?: readonly string[] }, Inspection>;
  readonly inspectWhenQuiet: NodeStep<QuietRequest, Inspection>;
  readonly forgetPatch: NodeStep;
  /** Checks a set that root is about to add. */
  readonly findUses: NodeStep<records.PathSet, Uses>;
  readonly configure: NodeStep<{ readonly sets: readonly records.PathSet[] }>;
  /** Tests the paths, which must still have these entries, proposes the agreements, and returns the wanted files in Base64. */
  readonly offer: NodeStep<{ readonly agreed: records.Agreements; readonly wanted: readonly string[] }, string[]>;
  readonly install: NodeStep<{
    readonly version: string;
    readonly deliveries: readonly Delivery[];
    readonly files: readonly string[];
    readonly beforeStartOf?: string | undefined;
    /** An administrator wants these files, so only a failing request counts against them. */
    readonly isChosen?: boolean;
  }>;
  readonly propose: NodeStep<{ readonly agreed: records.Agreements }>;
  readonly agree: NodeStep<{ readonly agreed: records.Agreements }>;
  /** Also takes the last copy back if a service fails with it. */
  readonly reload: NodeStep<{ readonly isBackground?: boolean }>;
  readonly report: NodeStep<{ readonly troubles: readonly records.Trouble[] }>;
  readonly readVersion: NodeStep<records.Version, Tree[]>;
  /** Puts a kept version back on this host, and keeps the present files as the version `as`. */
  readonly revert: NodeStep<records.Version & { readonly as: string }>;
}

async function findUses(context: NodeContext, set: records.PathSet): Promise<Uses> {
  const { paths, check, reload: named } = set;
  const reason = check.length > 0 ? obstacleToProgram(check) : undefined;
  if (reason !== undefined) throw new Obstacle('kept-files-check-refused', { program: check[0]!, reason });
  const host = await surveyServices(context);
  const path = paths.find((one) => host?.isOnClusterMount(one));
  if (path !== undefined) throw new Obstacle('kept-files-path-refused', { path, reason: 'shared' });
  const unit = (await showUnits(named)).findIndex((properties) => propertyOf(properties, 'CanReload') !== 'yes');
  if (unit >= 0) throw new Obstacle('kept-files-cannot-reload', { unit: named[unit]! });
  const readers = await readersOf(host, paths);
  requireTrustedWriters([...readers, ...(await namedReaders(host, [set]))], [set, ...records.readSets(context)]);
  const unitsThat = (canReload: boolean): string[] =>
    readers.flatMap(({ unit }) =>
      (propertyOf(unit.properties, 'CanReload') === 'yes') === canReload ? unit.name : [],
    );
  return {
    tests: [...readers.flatMap(({ server }) => server?.label ?? []), ...(check.length > 0 ? [check.join(' ')] : [])],
    reloaded: [...unitsThat(true), ...named],
    unreloadable: unitsThat(false),
  };
}

function configure(context: NodeContext, sets: readonly records.PathSet[]): void {
  const paths = records.pathsOf(sets);
  for (const path of paths) requireAllowed(path, context);
  // An agreement from an earlier addition of the path must not decide the first copy.
  const former = records.pathsOf(records.readSets(context));
  const kept = former.filter((path) => paths.includes(path));
  const only = (all: records.Agreements): records.Agreements =>
    Object.fromEntries(kept.map((path) => [path, all[path]]));
  changeState(context, ({ agreed, proposed, unloaded, trial }) => ({
    agreed: only(agreed),
    proposed: only(proposed),
    unloaded: kept.length < former.length ? [] : unloaded,
    trial: kept.length < former.length ? undefined : trial,
  }));
  if (paths.length === 0) removeDurably(records.settingsFile(context));
  else replaceDurably(records.settingsFile(context), `${JSON.stringify({ sets }, undefined, 2)}\n`, 0o600);
  for (const file of [records.lastingTroubleFile(context), records.troubleFile(context)]) removeDurably(file);
  updateBootUnit(context);
}

function recordTroubles(context: NodeContext, troubles: readonly records.Trouble[]): void {
  makeDirectoryDurably(records.volatileFolder(context), 0o700);
  replaceDurably(records.troubleFile(context), JSON.stringify(troubles), 0o600);
  // The uptime in `rejected` has no meaning after a boot.
  const lasting = troubles.filter(({ nodes }) => nodes.length > 0).map((one) => ({ ...one, rejected: undefined }));
  const file = records.lastingTroubleFile(context);
  try {
    if (lasting.length > 0) replaceDurably(file, JSON.stringify(lasting), 0o600);
    else if (existsSync(file)) removeDurably(file);
  } catch {
    // A full or failed disk is itself among the troubles.
  }
}

/** The new proposal may never become an agreement, so a recorded one must not be lost with it. */
const propose = (context: NodeContext, next: records.Agreements): void =>
  changeState(context, (state) => {
    const recorded = Object.entries(next).map(([path, one]) => [
      path,
      recordedProposal(state, path, one) ?? state.agreed[path],
    ]);
    return { agreed: { ...state.agreed, ...Object.fromEntries(recorded) }, proposed: { ...state.proposed, ...next } };
  });

async function offer(context: NodeContext, agreed: records.Agreements, wanted: readonly string[]): Promise<string[]> {
  const paths = Object.keys(agreed);
  const sets = requireAdded(context, paths);
  const host = await surveyServices(context);
  await runTests(context, host, await readersOf(host, paths), sets, 'kept-files-test-failed');
  const contents: Contents = new Map();
  const path = paths.find((one) => readTree(one, contents, true).digest !== digestOfEntries(agreed[one]!.entries));
  if (path !== undefined) throw new Obstacle('kept-files-changing', { path });
  try {
    propose(context, agreed);
  } catch {
    // A command can choose the files of a host whose disk is full. That host reports that trouble when it records the agreement.
  }
  return wanted.map((digest) => contents.get(digest)!.toString('base64'));
}

function readVersionTrees(context: NodeContext, { name, paths }: records.Version, contents: Contents): Tree[] {
  requireAdded(context, paths);
  if (!records.readState(context).versions.some((one) => one.name === name))
    throw new Obstacle('kept-files-no-version', { name });
  return paths.map((path) => readVersion(context, name, path, contents));
}

async function revert(context: NodeContext, version: records.Version, as: string): Promise<void> {
  const contents: Contents = new Map();
  const deliveries = readVersionTrees(context, version, contents).flatMap(({ entries, digest }, at) => {
    const path = version.paths[at]!;
    const { digest: replaces, parents } = readTree(path);
    return digest === replaces ? [] : [{ path, entries, parents, replaces }];
  });
  if (deliveries.length > 0) await install(context, as, deliveries, contents);
}

/** A reload must not hold the lock, because systemd orders it after the program that waits for that lock. */
async function reloadAll(context: NodeContext): Promise<unknown[]> {
  const errors: unknown[] = [];
  for (const unit of records.readState(context).unloaded) {
    const forget = (): void =>
      changeState(context, ({ unloaded }) => ({ unloaded: unloaded.filter((one) => one !== unit) }));
    await reload(context, unit).then(
      () => withWholeFiles(context, forget),
      (error) => errors.push(error),
    );
  }
  return errors;
}

async function reloadAndWatch(context: NodeContext, isBackground?: boolean): Promise<void> {
  const users = isBackground ? await showUnits(records.readState(context).unloaded).catch(() => []) : [];
  const errors = await reloadAll(context);
  const { trial } = records.readState(context);
  const failure = trial && (await watchServices(context, trial, users.some(isRunning)));
  if (trial && failure && (await withWholeFiles(context, () => takeBack(context, trial, failure)))) {
    await reloadAll(context);
    const hasRecovered =
      (await watchServices(context, trial).catch(() => failure)) === undefined &&
      (await workingServices(context)).length >= trial.services.length;
    throw new Obstacle('kept-files-taken-back', { ...failure, hasRecovered });
  }
  if (trial !== undefined) await withWholeFiles(context, () => changeState(context, () => ({ trial: undefined })));
  if (errors.length > 0) throw errors[0];
}

export const hostSteps: StepTable<HostSteps> = {
  name: 'files',
  on(context) {
    const step =
      <Input, Answer>(work: (input: Input) => Answer | Promise<Answer>) =>
      async (input: Input): Promise<Result<Answer>> => {
        try {
          return success(await work(input));
        } catch (error) {
          return { ok: false, problem: problemOf(context.node, error) };
        }
      };
    const locked = <Input, Answer>(
      work: (input: Input) => Answer | Promise<Answer>,
    ): ((input: Input) => Promise<Result<Answer>>) =>
      step((input: Input) => withWholeFiles(context, () => work(input)));
    return {
      inspect: step(({ candidates }) => inspect(context, candidates)),
      inspectWhenQuiet: step((request) => inspectWhenQuiet(context, request)),
      forgetPatch: locked(() => forgetPatch(context)),
      findUses: step((set) => findUses(context, set)),
      configure: locked(({ sets }) => configure(context, sets)),
      offer: locked(({ agreed, wanted }) => offer(context, agreed, wanted)),
      install: locked(async ({ version, deliveries, files, beforeStartOf, isChosen }) => {
        const decoded = files.map((text) => Buffer.from(text, 'base64'));
        const contents = new Map(decoded.map((bytes) => [digestOf(bytes), bytes]));
        const working = await workingServices(context);
        const strict = working.flatMap(({ key, refusal }) => (isChosen || refusal ? [] : key));
        return install(context, version, deliveries, contents, {
          services: working.map(({ key }) => key),
          strict,
          before: working.map(({ key, unit, failCount }) => ({ key, unit, failCount })),
          beforeStartOf,
        });
      }),
      agree: locked(({ agreed }) => changeState(context, (state) => withAgreed(state, agreed))),
      propose: locked(({ agreed }) => propose(context, agreed)),
      reload: step(({ isBackground }) => reloadAndWatch(context, isBackground)),
      report: step(({ troubles }) => recordTroubles(context, troubles)),
      readVersion: step((version) => readVersionTrees(context, version, new Map())),
      revert: locked(({ as, ...version }) => revert(context, version, as)),
    };
  },
};
