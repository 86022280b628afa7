/** The step that resets a passive node through its device, and checks that this node, and only it, has booted again. */
import { ask } from '../../../client/connection.ts';
import { type JsonParser, jsonParser } from '../../../core/base/json.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { describe } from '../../../messages/catalogue.ts';
import { moveAllTo, returnToData } from '../rolling/move-all.ts';
import { awaitReady, readModel, servedOnlyBy } from '../rolling/ready.ts';
import { inOrder } from '../runner/run-procedure.ts';
import type { Notes, TaskContext, TaskStep } from '../runner/task.ts';
import { checkOnline, waitFor } from '../runner/wait.ts';
import { fencingSteps, type ResetFacts } from './host-steps.ts';

/**
 * `fence` has the daemon power the node off and on. That would leave the wrong machine off if it were the issuer's
 * own, so `restart` first tests an unidentified machine, with a single request.
 */
export interface ResetTest {
  readonly how: 'restart' | 'fence';
  readonly node: string;
  readonly label: string;
  /** The host must boot by itself when its power returns. */
  readonly isOutlet?: true;
  restart(notes: Notes): Promise<Result<unknown>>;
  isOff?(): Promise<Result<boolean>>;
  /** For a `restart` of two requests, which can be interrupted between them. */
  switchOn?(): Promise<unknown>;
}

interface Facts {
  readonly target: ResetFacts;
  readonly issuer: ResetFacts;
}
type Attempt = Facts & { readonly count: number };

const parseAttempt: JsonParser<Attempt> = jsonParser({ type: 'object', required: ['target', 'issuer', 'count'] });

export const fencingMsNote: string = 'fencing-ms';
const bootWaitMs = 900_000;
/** A node that still answers this long after the request was not reset. */
const resetWaitMs = 30_000;
const powerOnIntervalMs = 20_000;
/** The daemon gives up powering a node on after a minute. */
const daemonPowerOnMs = 65_000;
const attemptsMax = 3;

export function resetStep(test: ResetTest, context: TaskContext): TaskStep {
  const { pair, interrupted, progress } = context;
  const { how, node } = test;
  const [here, there] = pair.nodes;
  const issuer = node === here ? there : here;
  const note = `${how} ${node}`;
  const fields = { node, peer: issuer, machine: test.label };
  const order = (action: 'reset' | 'on'): ReturnType<typeof ask<'fence'>> =>
    ask(pair.directories.runDir, 'fence', { node, action }, { timeoutMs: 300_000 });
  const switchOn = how === 'fence' ? () => order('on') : test.switchOn;

  async function readFacts(): Promise<Result<Facts>> {
    const online = await checkOnline(pair);
    if (!online.ok) return online;
    const [target, other] = await Promise.all(
      [node, issuer].map((one) => pair.on(one, fencingSteps).readResets({ target: node })),
    );
    if (!target!.ok) return target!;
    return other!.ok ? success({ target: target!.value, issuer: other!.value }) : other!;
  }

  /** The daemon powers the peer on only once, and not at all if this host lost its power meanwhile. */
  function waitForBoth(firstWaitMs = powerOnIntervalMs, onFoundOff = (): void => undefined): Promise<Result<Facts>> {
    let dueMs = performance.now() + firstWaitMs;
    return waitFor(context, bootWaitMs, async () => {
      const facts = await readFacts();
      if (facts.ok || switchOn === undefined || node === here || performance.now() < dueMs) return facts;
      const isOff = await test.isOff?.();
      if (isOff?.ok && isOff.value) onFoundOff();
      await switchOn();
      dueMs = performance.now() + powerOnIntervalMs;
      return facts;
    });
  }

  const makePassive = (): Promise<Result<unknown>> =>
    inOrder(
      () => waitForBoth(),
      () => awaitReady(context, issuer),
      () => moveAllTo(context, issuer, 'pairbeat add fencing'),
      () => awaitReady(context, node),
      async () => {
        const cluster = await readModel(pair);
        const [unit] = cluster.ok ? servedOnlyBy(cluster.value, node) : [];
        return unit ? failure('fencing-not-passive', { node, resource: unit.name }) : cluster;
      },
    );

  async function reset(notes: Notes, count: number): Promise<Result<Attempt>> {
    const passive = await makePassive();
    const before = passive.ok ? await readFacts() : passive;
    if (!before.ok) return before;
    if (interrupted.aborted) return failure('procedure-interrupted');
    const attempt = { ...before.value, count };
    notes.set(note, JSON.stringify(attempt));
    const sequel = 'The command continues at boot, and "journalctl -u pairbeat-resume" shows its result.';
    progress(
      node === here ? `This host is reset now. ${sequel}` : `${node} is reset now, and has 15 minutes to return.`,
    );
    await context.work?.expectAbsence(node, true);
    const beganMs = performance.now();
    const sent = await (how === 'fence' ? order('reset') : test.restart(notes));
    if (sent.ok && how === 'fence') notes.set(fencingMsNote, String(Math.round(performance.now() - beganMs)));
    if (sent.ok) {
      await waitFor(context, resetWaitMs, async () => {
        const now = await readFacts();
        return now.ok && now.value.target.bootId === attempt.target.bootId
          ? failure('fencing-no-reset', fields)
          : success(now);
      });
    } else if (sent.problem.code !== 'procedure-node-unavailable' && (await readFacts()).ok)
      return failure('fencing-no-reset', {
        ...fields,
        detail: String(sent.problem.fields['detail'] ?? describe(sent.problem).what).replace(/\.$/, ''),
      });
    return success(attempt);
  }

  /** The value is false if a power cut or another device has spoiled the attempt. */
  async function judge(before: Attempt, isResumed: boolean): Promise<Result<boolean>> {
    let stayedOff = false;
    const now = await (isResumed
      ? waitForBoth()
      : waitForBoth(daemonPowerOnMs, () => {
          stayedOff = true;
        }));
    if (!now.ok) return failure('fencing-not-back', fields);
    // This host would stay off after its own turn, because no command runs on the peer.
    if (stayedOff) return failure('fencing-stayed-off', fields);
    const hasBooted = (which: keyof Facts): boolean => now.value[which].bootId !== before[which].bootId;
    const wasSent = now.value.issuer.resetAtMs[how] >= before.issuer.nowMs;
    // Nothing has waited for this host, so an administrator may have switched it on.
    const isLate = wasSent && now.value.issuer.nowMs - now.value.issuer.resetAtMs[how] > bootWaitMs;
    if (isLate && test.isOutlet && node === here) return failure('fencing-not-back', fields);
    if (hasBooted('target')) return success(wasSent);
    if (hasBooted('issuer')) return how === 'restart' ? failure('fencing-reset-peer', fields) : success(false);
    return wasSent ? failure('fencing-no-reset', fields) : success(false);
  }

  return {
    title:
      how === 'fence'
        ? `Make ${node} passive, fence it, and wait until it is back`
        : `Make ${node} passive, and check that a reset of ${fields.machine} restarts it`,
    worksWithoutPeer: true,
    async perform(notes) {
      const noted = parseAttempt(notes.get(note) ?? '');
      const earlier = noted.ok ? await judge(noted.value, true) : success(false);
      const finish = (): Promise<Result<unknown>> => returnToData(context, 'pairbeat add fencing');
      if (!earlier.ok || earlier.value) return earlier.ok ? finish() : earlier;
      for (let count = noted.ok ? noted.value.count + 1 : 1; count <= attemptsMax; count += 1) {
        const attempt = await reset(notes, count);
        if (!attempt.ok && !interrupted.aborted && !(await readFacts()).ok && count < attemptsMax) continue;
        const verdict = attempt.ok ? await judge(attempt.value, false) : attempt;
        if (!verdict.ok || verdict.value) return verdict.ok ? finish() : verdict;
      }
      return failure('fencing-no-reset', { ...fields, detail: 'another device or a power cut reset it first' });
    },
    // The device must stay until the node has power again.
    undo: async (notes) =>
      notes.get(note) === undefined
        ? success(undefined)
        : inOrder(
            () => waitForBoth(),
            () => returnToData(context, 'pairbeat add fencing'),
          ),
  };
}
