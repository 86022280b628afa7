/** Reads the kept paths of this host, and tells how each has changed since its agreement. */
import { existsSync, statSync } from 'node:fs';
import { uptime } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import type { Problem } from '../../../core/base/result.ts';
import {
  type Agreement,
  type Drift,
  driftOf,
  isDoubt,
  type Mark,
  type Side,
} from '../../../core/kept-files/direction.ts';
import { editsBetween } from '../../../core/kept-files/merge.ts';
import { pathsBeyondLimits, type SizedPath } from '../../../core/kept-files/shares.ts';
import { orElse } from '../../../io/health/kernel-files.ts';
import { clearMark, readMarks } from '../../../io/kept-files/marks.ts';
import { withPackageTimes } from '../../../io/kept-files/package-times.ts';
import { digestOfEntries, readTree, type Tree } from '../../../io/kept-files/read-tree.ts';
import {
  type Agreements,
  type KeptState,
  type PathSet,
  pathsOf,
  type Refusal,
  readSets,
  readState,
} from '../../../io/kept-files/records.ts';
import { Obstacle, stampOf, tooLarge } from '../../../io/kept-files/walk.ts';
import { patchUnit } from '../../../protocol/procedures.ts';
import { markCondition, presentCondition, sicknessStage } from '../../../readiness/host/sender-condition.ts';
import { propertyOf, showUnits } from '../../../readiness/unit-properties.ts';
import type { NodeContext } from '../runner/node-steps.ts';
import { requireAllowed } from './install.ts';
import { changeState, withWholeFiles } from './store.ts';

export interface Readable extends Side, Tree {
  /** Nothing was written to the path since its agreement. */
  readonly isSettled: boolean;
  readonly refused?: Refusal | undefined;
}

export type Inspected = Readable | { readonly problem: Problem };

export interface Inspection extends Pick<KeptState, 'versions' | 'unloaded' | 'trial'> {
  readonly node: string;
  readonly sets: readonly PathSet[];
  readonly paths: Readonly<Record<string, Inspected | undefined>>;
  /** Release 1.2.0 has none. */
  readonly marks?: readonly Mark[];
}

export interface QuietRequest {
  readonly quietMs: number;
  /** No administrator has asked for the copy. */
  readonly isAutomatic?: boolean | undefined;
  /** No patch is under way, so later changes are edits again. Release 1.2.0 cannot tell, so it is the default. */
  readonly endsPatch?: boolean;
}

const certbotMsMax = 600_000;

export function problemOf(node: string, error: unknown): Problem {
  if (error instanceof Obstacle) return { code: error.problem.code, fields: { ...error.problem.fields, node } };
  // The name of a descriptor would mean nothing to the reader.
  const reason = (error as Error).message.replace(/\/proc\/self\/fd\/\d+\/?/g, '');
  return { code: 'kept-files-failed', fields: { node, reason } };
}

function driftSince(agreement: Agreement, path: string, { entries }: Tree, mark: Mark | undefined): Drift {
  const bootMs = Date.now() - 1000 * uptime();
  const drift = driftOf(agreement, entries, bootMs, mark);
  if (drift !== 'restored' || agreement.doubt !== undefined) return drift;
  return driftOf(agreement, withPackageTimes(path, agreement.entries, entries), bootMs);
}

/** Changes nothing. `candidates` are paths that root is about to add. */
export function inspect(context: NodeContext, candidates: readonly string[] = []): Inspection {
  const { node } = context;
  const sets = readSets(context);
  const { agreed, proposed: proposals, versions, unloaded, trial } = readState(context);
  const marks = readMarks(context);
  const mark = presentCondition(context, pathsOf(sets)) ?? marks[0];
  const paths: Record<string, Inspected> = {};
  const sized: SizedPath[] = [];
  for (const path of new Set([...pathsOf(sets), ...candidates])) {
    try {
      requireAllowed(path, context);
      const tree = readTree(path);
      sized.push({
        path,
        entries: tree.entries,
        agreed: agreed[path]?.entries ?? [],
        isAdded: pathsOf(sets).includes(path),
      });
      const [since, proposed] = [agreed[path], proposals[path]].map(
        (own) => own && { id: own.id, earlier: own.earlier, drift: driftSince(own, path, tree, mark) },
      );
      const { stamp, refused } = agreed[path] ?? {};
      const [edits, proposedEdits] = [agreed[path], proposals[path]].map(
        (own) => own && editsBetween(own.entries, tree.entries, `${own.id} ${digestOfEntries(own.entries)}`),
      );
      paths[path] = { ...tree, node, since, proposed, isSettled: stamp === tree.stamp, edits, proposedEdits, refused };
    } catch (error) {
      paths[path] = { problem: problemOf(node, error) };
    }
  }
  for (const path of pathsBeyondLimits(sized)) paths[path] = { problem: problemOf(node, tooLarge(path)) };
  return { node, sets, paths, versions, unloaded, trial, marks };
}

const withDoubt = (all: Agreements, path: string, doubt: Drift | undefined): Agreements =>
  isDoubt(doubt) && all[path] !== undefined && (all[path].doubt ?? 'patched') === 'patched'
    ? { ...all, [path]: { ...all[path], doubt } }
    : all;

/** A path that cannot be judged now may have changed under the mark. */
function recordDoubts(context: NodeContext, path: string, found: Inspected | undefined, mark: Mark | undefined): void {
  const side = found === undefined || 'problem' in found ? undefined : found;
  changeState(context, ({ agreed, proposed }) => ({
    agreed: withDoubt(agreed, path, side === undefined ? mark : side.since?.drift),
    proposed: withDoubt(proposed, path, side === undefined ? mark : side.proposed?.drift),
  }));
}

/** The changes of a complete patch are edits. */
export function forgetPatch(context: NodeContext): void {
  const cleared = (all: Agreements): Agreements =>
    Object.fromEntries(
      Object.entries(all).map(([path, one]) => [path, one?.doubt === 'patched' ? { ...one, doubt: undefined } : one]),
    );
  changeState(context, ({ agreed, proposed }) => ({ agreed: cleared(agreed), proposed: cleared(proposed) }));
  clearMark(context, 'patched');
}

/** Ctrl-C leaves the command of a patch running. */
async function isPatchRunning(): Promise<boolean> {
  const [properties] = await showUnits([patchUnit]).catch(() => []);
  return properties !== undefined && propertyOf(properties, 'ActiveState') === 'activating';
}

/** The plugins of certbot change a server's configuration for a challenge, and then put the former files back. */
function isCertbotAtWork(path: string): boolean {
  const lock = `${path}/.certbot.lock`;
  const lockedMs = existsSync(lock) ? statSync(lock, { throwIfNoEntry: false })?.mtimeMs : undefined;
  return lockedMs !== undefined && Date.now() - lockedMs < Math.min(certbotMsMax, 1000 * uptime());
}

/** A path counts only if it has not changed for `quietMs`, so that files that change together are read together. Records doubts. */
export async function inspectWhenQuiet(context: NodeContext, request: QuietRequest): Promise<Inspection> {
  const { quietMs, isAutomatic, endsPatch = true } = request;
  const { agreed } = readState(context);
  const added = pathsOf(readSets(context));
  markCondition(context, added);
  const seen = new Map(added.map((path) => [path, stampOf(path)]));
  const changes = [...seen].flatMap(([path, { stamp, changedMs }]) => (stamp === agreed[path]?.stamp ? [] : changedMs));
  await delay(Math.min(quietMs, Math.max(0, quietMs - (Date.now() - Math.max(0, ...changes)))));
  const isPatchOver = endsPatch && readMarks(context).includes('patched') && !(await isPatchRunning());
  return withWholeFiles(context, () => {
    const condition = markCondition(context, added);
    const inspection = inspect(context);
    const { marks = [] } = inspection;
    const paths = { ...inspection.paths };
    for (const [path, found] of Object.entries(paths)) {
      if (found === undefined || 'problem' in found) continue;
      const isChanged = !['none', 'touched'].includes(found.since?.drift ?? '');
      const fields = { node: context.node, path };
      if (found.stamp !== seen.get(path)?.stamp || (isChanged && isCertbotAtWork(path)))
        paths[path] = { problem: { code: 'kept-files-changing', fields } };
      else if (isAutomatic && found.since?.drift === 'edited' && sicknessStage(context) === 'suspect')
        paths[path] = { problem: { code: 'kept-files-busy', fields } };
    }
    // On a full disk, the marks stay in place of the doubts.
    orElse(undefined, () => {
      for (const path of added) recordDoubts(context, path, paths[path], marks[0]);
      for (const mark of marks)
        if (mark === 'patched' ? isPatchOver : condition === undefined) clearMark(context, mark);
    });
    return { ...inspection, paths };
  });
}
