/** Replaces kept paths on this host: all of them, or none. */
import type { Lineage } from '../../../core/kept-files/direction.ts';
import {
  type Access,
  byName,
  changesBetween,
  type DatedEntry,
  type Entry,
  isSound,
} from '../../../core/kept-files/entries.ts';
import { refusalOf } from '../../../core/kept-files/refusals.ts';
import { replaceDurably } from '../../../durable/files.ts';
import { type Contents, readTree } from '../../../io/kept-files/read-tree.ts';
import {
  type Agreements,
  type Journal,
  journalFile,
  type PathSet,
  pathsOf,
  readSets,
  readState,
  type Trial,
} from '../../../io/kept-files/records.ts';
import { Obstacle, shownName } from '../../../io/kept-files/walk.ts';
import { TreeWriter } from '../../../io/kept-files/write-tree.ts';
import { propertyOf, showUnits } from '../../../readiness/unit-properties.ts';
import type { NodeContext } from '../runner/node-steps.ts';
import { readersOf, runTests, surveyServices } from './services.ts';
import { delayStarts, updateBootUnit } from './start-order.ts';
import * as store from './store.ts';

export interface Delivery {
  readonly path: string;
  readonly entries: readonly Entry[];
  readonly parents: readonly Access[];
  /** The digest that the path must still have. */
  readonly replaces: string;
  /** Without it, the new files count as an edit on this host. */
  readonly lineage?: Lineage;
  /** The digest of the sender's files, if `entries` also has changes of this host. */
  readonly sends?: string;
  /** It is set if the delivery takes a copy back. */
  readonly restores?: Agreements[string];
}

interface InstallOptions {
  /** The keys of the resources that must still work after the reload. */
  readonly services?: readonly string[];
  readonly strict?: readonly string[];
  readonly before?: Trial['before'];
  /** Files that have just served need no test, which a failing service could prevent. */
  readonly isUntested?: boolean;
  /** The copy is meant for the start of this unit, and must not change the files under it. */
  readonly beforeStartOf?: string | undefined;
}

export function requireAllowed(path: string, { haDir, stateDir, runDir }: NodeContext): void {
  const reason = refusalOf(path, [haDir, stateDir, runDir]);
  if (reason !== undefined) throw new Obstacle('kept-files-path-refused', { path, reason });
}

/** Returns the sets of the paths, or throws if root has not added one of them on this host. */
export function requireAdded(context: NodeContext, paths: readonly string[]): PathSet[] {
  const sets = readSets(context);
  for (const path of paths) {
    if (!pathsOf(sets).includes(path)) throw new Obstacle('kept-files-not-added', { path });
    requireAllowed(path, context);
  }
  return sets.filter((set) => set.paths.some((path) => paths.includes(path)));
}

/** The caller has the lock. `contents` needs only the files that this host does not have. */
export async function install(
  context: NodeContext,
  version: string,
  deliveries: readonly Delivery[],
  contents: Contents,
  { services = [], strict = [], before = [], isUntested = false, beforeStartOf }: InstallOptions = {},
): Promise<void> {
  const paths = deliveries.map(({ path }) => path);
  const sets = requireAdded(context, paths);
  if (!/^\d[\w.-]+$/.test(version) || !deliveries.every(({ entries }) => isSound(entries)))
    throw new Error('The list of files is invalid');
  const host = await surveyServices(context);
  const formerUnits = (await readersOf(host, paths)).map(({ unit }) => unit.name);
  const units = [...new Set([...formerUnits, ...sets.flatMap(({ reload }) => reload)])];
  updateBootUnit(context);
  const { journal, known } = await prepare(context, version, deliveries, contents, units).catch((error) => {
    store.removeVersion(context, version);
    throw error;
  });
  try {
    const [unit] = beforeStartOf === undefined || host === undefined ? [] : await showUnits([beforeStartOf]);
    if (unit && !/^(inactive|failed)$/.test(propertyOf(unit, 'ActiveState'))) throw new Obstacle('kept-files-busy', {});
    for (const [at, { path, parents }] of deliveries.entries()) {
      const writer = new TreeWriter(path, contents);
      writer.makeParents(parents);
      writer.apply(journal.paths[at]!.changes, known[at]);
    }
    const earlier = readState(context);
    const installed = deliveries.map(({ path, entries: wanted, lineage, sends, restores }) => {
      const { entries, stamp, digest } = readTree(path);
      const [left] = changesBetween(wanted, entries);
      if (left !== undefined) throw new Obstacle('kept-files-not-replaced', { path: shownName(path, left.name) });
      const agreement = lineage === undefined ? restores : { ...lineage, entries, stamp };
      const former = store.recordedProposal(earlier, path, lineage) ?? earlier.agreed[path];
      return { path, agreement, tried: { path, entries: wanted, sends: sends ?? digest, former } };
    });
    const agreed = installed.flatMap(({ path, agreement }) => (agreement === undefined ? [] : [[path, agreement]]));
    const tried = installed.map((one) => one.tried);
    const readers = await readersOf(host, paths);
    if (!isUntested) await runTests(context, host, readers, sets, 'kept-files-rejected');
    // This write ends the copy.
    store.changeState(context, (state) => ({
      ...store.withAgreed(state, Object.fromEntries(agreed)),
      versions: store.withVersion(state, { name: version, paths }),
      unloaded: [...new Set([...state.unloaded, ...units, ...readers.map(({ unit }) => unit.name)])],
      trial: services.length === 0 ? undefined : { version, paths: tried, services, strict, before },
    }));
  } finally {
    store.endCopy(context);
  }
  store.removeOldVersions(context);
}

/** Keeps the present files, and writes the journal. It changes no kept path. */
async function prepare(
  context: NodeContext,
  version: string,
  deliveries: readonly Delivery[],
  contents: Contents,
  units: readonly string[],
): Promise<{ readonly journal: Journal; readonly known: readonly Map<string, DatedEntry>[] }> {
  const read = ({ path, replaces }: Delivery): ReturnType<typeof readTree> => {
    const tree = readTree(path, contents);
    if (tree.digest !== replaces) throw new Obstacle('kept-files-changing', { path });
    return tree;
  };
  const paths = deliveries.map((delivery) => {
    const { path, entries } = delivery;
    const tree = read(delivery);
    const changes = changesBetween<Entry>(tree.entries, entries);
    new TreeWriter(path, contents).checkOwners(changes);
    store.saveVersion(context, version, path, tree, contents);
    return { path, changes };
  });
  await delayStarts(context, units);
  // The steps above may have taken seconds, in which an edit must not be lost.
  const known = deliveries.map((delivery) => byName(read(delivery).entries));
  const journal = { version, paths };
  replaceDurably(journalFile(context), JSON.stringify(journal), 0o600);
  return { journal, known };
}
