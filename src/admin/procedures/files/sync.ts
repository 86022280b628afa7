/** Brings the kept paths of both hosts up to date. It runs on the deciding node, in the background or for a command. */
import { randomBytes } from 'node:crypto';
import { uptime } from 'node:os';
import { join } from 'node:path';
import { ask } from '../../../client/connection.ts';
import { failure, type Problem, type Result, success } from '../../../core/base/result.ts';
import { type Lineage, nextLineage } from '../../../core/kept-files/direction.ts';
import type { Entry } from '../../../core/kept-files/entries.ts';
import { clashesOf, merge } from '../../../core/kept-files/merge.ts';
import { digestOfEntries } from '../../../io/kept-files/read-tree.ts';
import {
  type Agreements,
  deciderOf,
  type PathSet,
  readTroubles,
  type Trouble,
  volatileFolder,
} from '../../../io/kept-files/records.ts';
import { describeWithAdvice } from '../../../messages/catalogue.ts';
import type { Directories } from '../../../protocol/directories.ts';
import { checkReadiness } from '../../readiness.ts';
import { activitySteps } from '../runner/activity.ts';
import type { NodeContext, NodeStep, StepTable } from '../runner/node-steps.ts';
import { inOrder } from '../runner/run-procedure.ts';
import { type Both, onBoth, type RunningPair, runningPair } from '../runner/running-pair.ts';
import { checkOnline } from '../runner/wait.ts';
import { inHurry } from './hurry.ts';
import type { Inspection, Readable } from './inspect.ts';
import { filesOn } from './parcels.ts';
import { versionName, withLock } from './store.ts';
import { askBoth, type Choice, type Copy, copyFrom, isSingleFile, type PathState, statesOf } from './survey.ts';

export type SyncCause =
  | { readonly kind: 'background' | 'beforeMove' | 'command' }
  /** The edits on `node` follow its unit even during a procedure. */
  | { readonly kind: 'afterStop'; readonly node: string; readonly unit: string };

export interface SyncRequest {
  readonly choices: readonly Choice[];
  /** The time for which the files must not have changed. */
  readonly quietMs: number;
  readonly cause: SyncCause;
}

/** Release 1.2.0 reads only `isCommand`, and sends no cause. */
type SentRequest = Omit<SyncRequest, 'cause'> & { readonly isCommand: boolean; readonly cause?: SyncCause };

/** These also repeat a copy that was undone a moment ago. */
const isCommand = ({ kind }: SyncCause): boolean => kind === 'command' || kind === 'beforeMove';

/** A problem, and the paths that it has kept from being equal or in use. */
export interface Setback extends Pick<Trouble, 'rejected'> {
  readonly paths: readonly string[];
  readonly problem: Problem;
}

const backgroundQuietMs = 10_000;
/** It exceeds the resolution of the files' times, so that a later edit always has a later time. */
const commandQuietMs = 1000;
const commandRetries = 4;
const retryAfterUndoSeconds = 300;
/** These end by themselves, or follow from another problem. The readiness check reports one that lasts. */
const unreported = /^(procedure-node-unavailable|kept-files-(busy|changing|waiting|not-added|plan-outdated))$/;

const failedTest = /^kept-files-(test-failed|rejected)$/;

const takenBack = 'kept-files-taken-back';

/** A choice overrides the hold of files that were taken back, which one command may do only once. */
const choicesLeft = (choices: readonly Choice[], setbacks: readonly Setback[]): Choice[] =>
  choices.filter(
    ({ path }) => !setbacks.some(({ paths, problem }) => problem.code === takenBack && paths.includes(path)),
  );

const isPatched = (state: PathState): boolean => state.kind === 'held' && state.problem.code === 'kept-files-untried';

const newId = (): string => randomBytes(9).toString('base64url');

const digestsOf = (copies: readonly Copy[]): string => copies.map(({ from, to }) => from.digest + to.digest).join();

const agreementsOf = (
  paths: readonly { readonly path: string; readonly side: Readable; readonly lineage: Lineage }[],
): { readonly agreed: Agreements } => ({
  agreed: Object.fromEntries(
    paths.map(({ path, side: { entries, stamp }, lineage }) => [path, { ...lineage, entries, stamp }]),
  ),
});

/** The finding belongs to the host that has the faulty files. */
export const troubleOf = (
  { paths, problem: { code, fields }, rejected }: Setback,
  nodes: Trouble['nodes'],
): Trouble => ({
  nodes: fields['node'] === undefined ? nodes : [String(fields['sender'] ?? fields['node'])],
  text: describeWithAdvice({ code, fields }),
  finding: describeWithAdvice({ code, fields: { ...fields, error: '"pairbeat files" shows its output' } }),
  output: fields['isPrivate'] ? '' : String(fields['error'] ?? ''),
  rejected,
  ...(failedTest.test(code) && { failed: paths }),
});

/** Each folder is a group, and so are the single files of a set. */
const groupsOf = (copies: readonly Copy[], sets: readonly PathSet[]): Copy[][] =>
  sets.flatMap(({ paths }) => {
    const own = copies.filter(({ path }) => paths.includes(path));
    const files = own.filter(({ from }) => isSingleFile(from));
    return [files, ...own.flatMap((one) => (files.includes(one) ? [] : [[one]]))].filter((group) => group.length > 0);
  });

class Sync {
  readonly #pair: RunningPair;
  readonly #request: SyncRequest;
  readonly #setbacks: Setback[] = [];
  readonly #standing: Trouble[] = [];
  /** The copies that bring merged files to the host that has only its own changes. */
  readonly #returns: Choice[] = [];

  constructor(pair: RunningPair, request: SyncRequest) {
    this.#pair = pair;
    this.#request = request;
  }

  async run(): Promise<Result<Setback[]>> {
    const pair = this.#pair;
    const { quietMs, choices, cause } = this.#request;
    const isAutomatic = cause.kind !== 'command';
    const both = await askBoth(pair, (steps) => steps.inspectWhenQuiet({ quietMs, isAutomatic, endsPatch: false }));
    if (!both.ok) {
      await this.#report([{ paths: [], problem: both.problem }]);
      return both;
    }
    const states = statesOf(both.value, choices);
    // A procedure that begins after this question cannot have changed the files that were read.
    const activities = isAutomatic ? await onBoth(pair, activitySteps, (host) => host.read({})) : success([]);
    if (!activities.ok) return activities;
    const busy = activities.value.findIndex(({ isRunning, task }) => isRunning || task !== undefined);
    if (busy >= 0) return success(await this.#pause(pair.nodes[busy]!, both.value, states));
    for (const { node, marks } of both.value)
      if (marks?.includes('patched')) await filesOn(pair, node).inspectWhenQuiet({ quietMs: 0, endsPatch: true });
    for (const state of states)
      if (state.kind === 'held') this.#setbacks.push({ paths: [state.path], problem: state.problem });
    const equal = states.flatMap((state) => (state.kind === 'equal' ? [state] : []));
    const open = equal
      .filter(({ sides: [here, there] }) => !here.isSettled || !there.isSettled || here.since?.id !== there.since?.id)
      .map((state) => ({ ...state, lineage: nextLineage(newId(), state.sides) }));
    const [ours, theirs] = [0, 1].map((at) => agreementsOf(open.map((one) => ({ ...one, side: one.sides[at]! }))));
    const [here, there] = [filesOn(pair, pair.nodes[0]), filesOn(pair, pair.nodes[1])];
    if (open.length > 0)
      this.#note(
        open.map(({ path }) => path),
        await inOrder(
          () => there.propose(theirs!),
          () => here.agree(ours!),
          () => there.agree(theirs!),
        ),
      );
    for (const { node, unloaded, trial } of both.value) {
      const copies = states.flatMap((state) => (state.kind === 'copy' && state.to.node === node ? [state] : []));
      const isCopied = copies.length > 0 && (await this.#copyAll(copies, both.value[0].sets));
      if (isCopied || (unloaded.length === 0 && trial === undefined)) continue;
      this.#note([], await filesOn(pair, node).reload({}));
    }
    await this.#report(this.#setbacks);
    return success(this.#setbacks);
  }

  get returns(): readonly Choice[] {
    return this.#returns;
  }

  /** The wait is no finding, and the findings from before the procedure stay. */
  async #pause(node: string, both: Both<Inspection>, states: readonly PathState[]): Promise<Setback[]> {
    const { cause } = this.#request;
    const sender = both.find((one) => cause.kind === 'afterStop' && one.node === cause.node && one.marks?.length === 0);
    // A patched file stays on its host, so the other files of its set cannot wait for it.
    const copies = statesOf(both, [], (one) => !isPatched(one)).flatMap((one) =>
      one.kind === 'copy' && one.from.node === sender?.node && !one.merged ? one : [],
    );
    if (sender !== undefined && copies.length > 0) await this.#copyAll(copies, sender.sets);
    for (const one of states)
      if (sender !== undefined && one.kind === 'held' && isPatched(one))
        await this.#copyToPatched(copyFrom(one.path, one.sides!, sender.node));
    const paths = states.flatMap(({ kind, path }) => (kind === 'equal' ? [] : path));
    const setback = { paths, problem: { code: 'kept-files-paused', fields: { host: node } } };
    const earlier = readTroubles(this.#pair.directories).filter(({ nodes }) => nodes.length > 0);
    this.#standing.push(...earlier, troubleOf(setback, []));
    await this.#report([]);
    return paths.length === 0 ? [] : [setback];
  }

  /** Adds the edits of the stopped host to the patched files, which stay on their host. */
  async #copyToPatched(copy: Copy): Promise<void> {
    const { path, from, to } = copy;
    const merged = from.since?.drift === 'edited' && to.refused?.digest !== from.digest && merge(to, from, 'changes');
    if (!merged || digestOfEntries(merged) === to.digest || !(await this.#copy([{ ...copy, merged }]))) return;
    this.#returns.pop();
    if (clashesOf(from, to).length > 0) return;
    // Otherwise the next write to a file that was just copied would count as a change on both hosts.
    const agreement = { ...nextLineage(newId(), [from, to]), entries: from.entries, stamp: from.stamp };
    await inOrder(
      () => filesOn(this.#pair, to.node).agree({ agreed: { [path]: { ...agreement, doubt: 'patched' } } }),
      () => filesOn(this.#pair, from.node).agree({ agreed: { [path]: agreement } }),
    );
  }

  #note(paths: readonly string[], result: Result<unknown>, rejected?: Setback['rejected']): void {
    if (!result.ok) this.#setbacks.push({ paths, problem: result.problem, rejected });
  }

  /** Returns the recent undo of these copies. Each attempt puts the rejected files in place for a moment. */
  #rejectionOf(copies: readonly Copy[]): Trouble | undefined {
    const troubles = isCommand(this.#request.cause) ? [] : readTroubles(this.#pair.directories);
    return troubles.find(
      ({ rejected }) => rejected?.digests === digestsOf(copies) && uptime() - rejected.at < retryAfterUndoSeconds,
    );
  }

  /** Copies all paths together, because one may need another. If that fails, each group gets an attempt of its own. */
  async #copyAll(copies: readonly Copy[], sets: readonly PathSet[]): Promise<boolean> {
    const groups = groupsOf(copies, sets);
    let batch: Problem | undefined;
    if (groups.length > 1 && !groups.some((own) => this.#rejectionOf(own))) {
      if (await this.#copy(copies)) return true;
      batch = this.#setbacks.at(-1)!.problem;
      if (unreported.test(batch.code)) return false;
      this.#setbacks.pop();
    }
    let copied = 0;
    let last = batch;
    for (const own of groups) {
      const rejection = this.#rejectionOf(own);
      const paths = own.map(({ path }) => path);
      // A service that still fails cannot judge a copy. If all other groups have passed, this one is the cause.
      if (batch?.code === takenBack && (last?.fields['hasRecovered'] === false || copied === groups.length - 1))
        this.#note(paths, failure(takenBack, { ...batch.fields, paths: paths.join(' ') }));
      else if (rejection !== undefined) this.#standing.push(rejection);
      else if (await this.#copy(own)) copied += 1;
      else last = this.#setbacks.at(-1)!.problem;
    }
    return copied > 0;
  }

  /** All copies have the same direction, and arrive together. Returns false, with one setback, if they have not arrived. */
  async #copy(copies: readonly Copy[]): Promise<boolean> {
    const [sender, receiver] = [copies[0]!.from.node, copies[0]!.to.node];
    const paths = copies.map(({ path }) => path);
    const explained = (result: Result<unknown>, fields: Problem['fields'] = { receiver }): Result<unknown> =>
      result.ok
        ? result
        : failure(result.problem.code, { ...result.problem.fields, paths: paths.join(' '), ...fields });
    const filesOf = (entries: readonly Entry[]): Set<string> =>
      new Set(entries.flatMap(({ type, content }) => (type === 'file' ? content : [])));
    const agreements = copies.map((copy) => ({
      ...copy,
      side: copy.from,
      lineage: nextLineage(newId(), [copy.from, copy.to]),
    }));
    // A fault in the receiver's own changes must not be blamed on the sender.
    const kept = agreements.filter(
      ({ path, merged }) => merged && !this.#request.choices.some((one) => one.path === path),
    );
    if (kept.length > 0) {
      const own = agreementsOf(
        kept.map(({ path, to, lineage }) => ({ path, side: to, lineage: { ...lineage, id: newId() } })),
      );
      const tested = await filesOn(this.#pair, receiver).offer({ ...own, wanted: [] });
      this.#note(paths, explained(tested, { receiver: sender }));
      if (!tested.ok) return false;
    }
    const present = filesOf(copies.flatMap(({ to }) => to.entries));
    const needed = filesOf(copies.flatMap(({ from, merged }) => merged ?? from.entries));
    const wanted = [...needed].filter((digest) => !present.has(digest));
    const files = await filesOn(this.#pair, sender).offer({ ...agreementsOf(agreements), wanted });
    this.#note(paths, explained(files));
    if (!files.ok) return false;
    const deliveries = agreements.map(({ path, from, to, merged, lineage }) => ({
      path,
      entries: merged ?? from.entries,
      parents: from.parents,
      replaces: to.digest,
      ...(merged === undefined ? { lineage } : { sends: from.digest }),
    }));
    const version = versionName(this.#request.choices.some(({ isRevert }) => isRevert));
    const { cause, choices } = this.#request;
    const isChosen = cause.kind === 'command' && choices.some(({ path }) => paths.includes(path));
    const beforeStartOf = cause.kind === 'afterStop' ? cause.unit : undefined;
    const installed = await filesOn(this.#pair, receiver).install({
      version,
      deliveries,
      files: files.value,
      beforeStartOf,
      isChosen,
    });
    const wasUndone =
      !installed.ok && /^kept-files-(rejected|test-slow|not-replaced|writer-gets-root)$/.test(installed.problem.code);
    const isRejected = !installed.ok && installed.problem.code === 'kept-files-rejected';
    const rejected = wasUndone ? { digests: digestsOf(copies), at: uptime() } : undefined;
    this.#note(paths, explained(installed, isRejected ? { sender } : { receiver }), rejected);
    if (!installed.ok) return false;
    const reloaded = await filesOn(this.#pair, receiver).reload({ isBackground: cause.kind === 'background' });
    if (!reloaded.ok && reloaded.problem.code === takenBack) {
      this.#note(paths, explained(reloaded, { sender }));
      return false;
    }
    const whole = agreements.filter(({ merged }) => merged === undefined);
    this.#note([], await filesOn(this.#pair, sender).agree(agreementsOf(whole)));
    this.#note([], reloaded);
    for (const { path, from, merged } of copies)
      if (merged) this.#returns.push({ path, from: receiver, sends: digestOfEntries(merged), replaces: from.digest });
    return true;
  }

  /** Both hosts get all trouble, so that the readiness checks of both run again. */
  async #report(setbacks: readonly Setback[]): Promise<void> {
    const troubles = setbacks
      .filter(({ problem }) => !unreported.test(problem.code))
      .map((setback) => troubleOf(setback, this.#pair.nodes));
    await askBoth(this.#pair, (steps) => steps.report({ troubles: [...this.#standing, ...troubles] }));
  }
}

export const syncHere = (pair: RunningPair, request: SyncRequest): Promise<Result<Setback[]>> =>
  withLock(join(volatileFolder(pair.directories), 'sync'), async () => {
    const sync = new Sync(pair, request);
    const first = await sync.run();
    if (!first.ok || sync.returns.length === 0) return first;
    const returned = (path: string): boolean => sync.returns.some((one) => one.path === path);
    const choices = [
      ...sync.returns,
      ...choicesLeft(request.choices, first.value).filter(({ path }) => !returned(path)),
    ];
    return new Sync(pair, { ...request, choices, quietMs: Math.min(request.quietMs, commandQuietMs) }).run();
  });

async function withPair<Value>(
  context: NodeContext,
  use: (pair: RunningPair) => Promise<Result<Value>>,
): Promise<Result<Value>> {
  const status = await runningPair(context, [context.node, ''], 'files').status();
  if (!status.ok) return status;
  const peer = status.value.cluster?.nodes.find(({ name }) => name !== context.node)?.name ?? '';
  return use(runningPair(context, [context.node, peer], 'files'));
}

export const syncSteps: StepTable<{
  readonly background: NodeStep<object, unknown>;
  readonly run: NodeStep<SentRequest, Setback[]>;
}> = {
  name: 'fileSync',
  on: (context) => ({
    run: (request) =>
      withPair(context, (pair) =>
        syncHere(pair, { cause: { kind: request.isCommand ? 'command' : 'background' }, ...request }),
      ),
    background: () =>
      withPair<unknown>(context, async (pair) =>
        deciderOf(pair.nodes) === context.node && (await checkOnline(pair)).ok
          ? syncHere(pair, { choices: [], quietMs: backgroundQuietMs, cause: { kind: 'background' } })
          : // A host on its own still undoes an interrupted copy, and records the signs of a restore.
            filesOn(pair, context.node).inspectWhenQuiet({ quietMs: backgroundQuietMs, endsPatch: false }),
      ),
  }),
};

/** Without its peer, a host has nothing to copy. While a procedure runs or is unfinished, nothing is copied. */
export async function syncAll(directories: Directories): Promise<Result<Problem[]>> {
  const status = await ask(directories.runDir, 'status', {});
  if (!status.ok || status.value.resourceManager !== 'crm') return success([]);
  return withPair({ ...directories, node: status.value.node }, async (pair) =>
    (await checkOnline(pair)).ok ? syncNow(pair, [], [], 'beforeMove') : success([]),
  );
}

/** Fails with the first problem that concerns one of `paths`, and returns the other problems. */
export async function syncNow(
  pair: RunningPair,
  choices: readonly Choice[],
  paths: readonly string[],
  kind: 'command' | 'beforeMove' = 'command',
): Promise<Result<Problem[]>> {
  const decider = deciderOf(pair.nodes);
  const request = { choices, quietMs: commandQuietMs, isCommand: true, cause: { kind } };
  const attempt = (): Promise<Result<Setback[]>> =>
    inHurry(pair, () =>
      decider === pair.nodes[0] ? syncHere(pair, request) : pair.on(decider, syncSteps).run(request),
    );
  const isTransient = ({ problem }: Setback): boolean => /^kept-files-(busy|changing)$/.test(problem.code);
  let setbacks = await attempt();
  // A host that has just booted is still starting its services.
  for (let left = commandRetries; left > 0 && setbacks.ok && setbacks.value.some(isTransient); left -= 1) {
    request.choices = choicesLeft(request.choices, setbacks.value);
    await pair.pause(2000);
    setbacks = await attempt();
  }
  if (!setbacks.ok) return setbacks;
  const own = setbacks.value.filter((one) => one.paths.some((path) => paths.includes(path)));
  const cause = own.find(({ problem }) => problem.code !== 'kept-files-waiting') ?? own[0];
  if (cause !== undefined) return { ok: false, problem: cause.problem };
  // The status should show the result when the command returns.
  await checkReadiness(pair.directories.runDir, 10_000);
  return success(setbacks.value.map(({ problem }) => problem));
}
