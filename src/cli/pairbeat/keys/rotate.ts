/**
 * The loop of `pairbeat rotate-key`. It asks rotation.ts for the next step, and either performs it or waits for the
 * peer. A step edits this node's authkeys, has the daemon reload it, and restores the old file if the daemon refuses.
 * Keys are never sent over the network: the operator copies the file.
 *
 * The steps are `add` (accept the new key), `sign` (sign with it) and `remove` (drop the old key).
 *
 * A `Plan` says what comes next: a `step` on this node, a `wait` for the peer's step (`awaited`), or nothing (`done`).
 * Its `exchange` has the numbers of the new and the old key. It follows from the `RotationFacts`: the keys that each
 * node accepts and signs with, and the rotation in progress.
 */
import { randomBytes } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import {
  type AuthkeysOnDisk,
  applyAuthkeys,
  backupOf,
  readAuthkeys,
  writePrivate,
} from '../../../admin/keys/authkeys-file.ts';
import { type KeyRotation, type RotationStep, rotationIn, withStep } from '../../../admin/keys/authkeys-text.ts';
import { renewLinkKeys } from '../../../admin/procedures/volume/renew-keys.ts';
import { ask } from '../../../client/connection.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Directories } from '../../../protocol/directories.ts';
import { factsFrom, isDue, type Plan, planRotation, type RotationFacts } from './rotation.ts';
import { doneText, type Instruction, instructionFor, plannedText, stepText } from './rotation-text.ts';

export interface RotateOptions {
  readonly directories: Directories;
  /** The method of the new key. */
  readonly method?: string;
  /** The number of the new key, if the file does not record it. */
  readonly to?: number;
  /** Begins a new rotation, although the file records a completed one. */
  readonly isNew: boolean;
  /** Performs only one step: the named one, or with `any` whichever is next. */
  readonly only?: RotationStep | 'any';
  readonly dryRun: boolean;
  readonly waitMs: number;
  /** A file to which the authkeys for the peer is written. */
  readonly peerFile?: string;
  readonly interrupted: AbortSignal;
  /** Prints progress, and optionally the commands to run next. */
  print(text: string, commands?: readonly string[]): void;
}

export interface RotationReport {
  /**
   * `step-done`: the single step of `--step` was performed. `waiting`: the peer must act next. `planned`: a dry run.
   */
  readonly state: 'done' | 'step-done' | 'waiting' | 'planned';
  /** The numbers of the new key (`next`) and of the key that it replaces (`old`). */
  readonly exchange: KeyRotation;
  /** The steps that this call has performed on this node. */
  readonly steps: readonly RotationStep[];
  readonly next?: { readonly step: string; readonly node: string; readonly commands: readonly string[] };
}

const pollMs = 100;

export async function rotate(options: RotateOptions): Promise<Result<RotationReport>> {
  const steps: RotationStep[] = [];
  /** The step of the peer for which instructions were last printed, so that polling does not repeat them. */
  let announced: string | undefined;
  /** The text of authkeys in the previous round. The daemon is asked to reload only when it differs. */
  let readText: string | undefined;
  /** The time at which waiting for the peer ends. Each step on this node starts the wait anew. */
  let limitMs = performance.now() + options.waitMs;
  for (;;) {
    const seen = await readState(options, steps.length > 0, readText);
    if (!seen.ok) return seen;
    const { plan, facts, file } = seen.value;
    readText = file.text;
    const { exchange: rotation } = plan;
    const requestedStep = options.only === 'any' ? undefined : options.only;
    const isFirst = steps.length === 0;
    // A step named with `--step` must be the next one in the plan.
    const due = isFirst ? isDue(plan, requestedStep, facts.peer.name) : success(undefined);
    if (!due.ok) return due;
    if (plan.kind === 'done') {
      options.print(doneText(rotation, facts.peer));
      return success({ state: 'done', exchange: rotation, steps });
    }
    const next = nextOf(plan, facts, options, file);
    if (options.dryRun) {
      printNextStep(options, plan, next.instruction);
      return success({ state: 'planned', exchange: rotation, steps, next: next.report });
    }
    if (options.only !== undefined && !isFirst)
      return success({ state: 'step-done', exchange: rotation, steps, next: next.report });
    if (plan.kind === 'step') {
      const method = options.method ?? defaultMethod(facts);
      const supported = plan.step === 'add' ? checkMethod(method, facts, rotation.next) : success(undefined);
      if (!supported.ok) return supported;
      const key = `${method} ${randomBytes(method === 'sha512' ? 64 : 32).toString('hex')}`;
      const taken = await applyAuthkeys(
        options.directories.runDir,
        file,
        withStep(file.text, plan.step, rotation, key),
      );
      if (!taken.ok) return taken;
      steps.push(plan.step);
      options.print(stepText(plan.step, rotation, method, backupOf(file.path)));
      limitMs = performance.now() + options.waitMs;
      continue;
    }
    if (plan.awaited !== announced) {
      const copied = writePeerFile(options, plan, facts, file);
      if (!copied.ok) return copied;
      printNextStep(options, plan, next.instruction);
      announced = plan.awaited;
    }
    const isOver = options.only !== undefined || options.interrupted.aborted || performance.now() >= limitMs;
    if (isOver) return success({ state: 'waiting', exchange: rotation, steps, next: next.report });
    await pause(pollMs);
  }
}

interface RotationState {
  readonly plan: Plan;
  readonly facts: RotationFacts;
  readonly file: AuthkeysOnDisk;
}

/**
 * Reads the file and the key status of both nodes, and plans the next step. The daemon first reloads the file, which
 * may have been changed manually or by an interrupted call.
 */
async function readState(
  options: RotateOptions,
  hasBegun: boolean,
  readText: string | undefined,
): Promise<Result<RotationState>> {
  const { haDir, runDir } = options.directories;
  const file = readAuthkeys(haDir);
  if (!file.ok) return file;
  if (file.value.text !== readText) {
    const { dryRun } = options;
    const read = await ask(runDir, 'reloadKeys', { dryRun });
    if (!read.ok) return read;
    if (!dryRun) await renewLinkKeys(options.directories);
    if (read.value.changed && !hasBegun)
      options.print(
        dryRun
          ? 'authkeys has changed; the daemon would reload it.'
          : 'authkeys has changed; the daemon has reloaded it.',
      );
  }
  const status = await ask(runDir, 'status', {});
  if (!status.ok) return status;
  // authkeys records the two key numbers of a rotation, so that a later call can resume it. A new rotation ignores that
  // record until its own first step has replaced it.
  const written = options.isNew && !hasBegun ? {} : rotationIn(file.value.text);
  const facts = factsFrom(status.value, options.to === undefined ? written : namedBy(options.to, written));
  if (!facts.ok) return facts;
  const plan = planRotation(facts.value);
  return plan.ok ? success({ plan: plan.value, facts: facts.value, file: file.value }) : plan;
}

/** Applies `--to`. The old key that the file records is kept only if the file names the same new key. */
function namedBy(next: number, written: Partial<KeyRotation>): Partial<KeyRotation> {
  return written.next === next ? written : { next };
}

/**
 * Keeps the method of the current key, if it encrypts. For a Heartbeat 3 peer it is sha1, the best that the peer
 * supports.
 */
function defaultMethod({ peer, self }: RotationFacts): string {
  if (peer.product === 'heartbeat') return 'sha1';
  const present = self.keys.accepts?.find(({ index }) => index === self.keys.signsWith)?.method;
  return present === 'chacha20poly1305' ? present : 'aes256gcm';
}

/** Describes the next step for the report. If it is the peer's, there is also an instruction for the operator. */
function nextOf(
  plan: Exclude<Plan, { kind: 'done' }>,
  { self, peer }: RotationFacts,
  options: RotateOptions,
  { path }: AuthkeysOnDisk,
): { readonly instruction: Instruction | undefined; readonly report: NonNullable<RotationReport['next']> } {
  if (plan.kind === 'step') {
    return { instruction: undefined, report: { step: plan.step, node: self.name, commands: ['pairbeat rotate-key'] } };
  }
  const instruction = instructionFor(plan.awaited, peer, plan.exchange, options.peerFile ?? path);
  return { instruction, report: { step: plan.awaited, node: peer.name, commands: instruction.commands } };
}

function printNextStep(
  options: RotateOptions,
  plan: Exclude<Plan, { kind: 'done' }>,
  instruction: Instruction | undefined,
): void {
  if (plan.kind === 'step') options.print(`This node ${plannedText[plan.step](plan.exchange)}.`);
  else if (instruction !== undefined) options.print(instruction.text, instruction.commands);
}

/**
 * Writes the authkeys for the peer to `--peer-file`. Heartbeat 3 does not report which keys it accepts, so its file
 * already signs with the new key, which proves that it has it.
 */
function writePeerFile(
  { peerFile }: RotateOptions,
  plan: Extract<Plan, { kind: 'wait' }>,
  { peer }: RotationFacts,
  { text }: AuthkeysOnDisk,
): Result<void> {
  if (peerFile === undefined) return success(undefined);
  if (peer.product === 'heartbeat') return writePrivate(peerFile, withStep(text, 'sign', plan.exchange));
  // In later steps the peer already has both keys, and its file records its own progress.
  return plan.awaited === 'peer-accepts' ? writePrivate(peerFile, text) : success(undefined);
}

/** Problem code: keys-heartbeat-cannot. A Heartbeat 3 peer can be given only an md5 or sha1 key. */
function checkMethod(method: string, { peer }: RotationFacts, index: number): Result<void> {
  if (peer.product !== 'heartbeat' || ['md5', 'sha1'].includes(method)) return success(undefined);
  return failure('keys-heartbeat-cannot', { peer: peer.name, index, method });
}
