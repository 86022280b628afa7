/**
 * The witness back end for etcd. The vote is a name in the pair's record (`record.ts`), and lasts until it is released.
 * No etcd lease is used.
 *
 * Every write is a compare-and-swap against a version of the record that this node has seen. A write whose answer was
 * lost may therefore still take effect, but only until the record next changes. Answers are never given from memory.
 */
import { isDeepStrictEqual } from 'node:util';
import { failure } from '../../../core/base/result.ts';
import type { WitnessConfiguration } from '../../../core/config/runtime/witness.ts';
import { asksForVote, type WitnessAnswer, type WitnessRequest } from '../../../core/lease/witness-request.ts';
import type { Witness, WitnessIdentity } from '../../../ports/witness.ts';
import type { DialOptions } from '../dial/dialer.ts';
import { within } from '../within.ts';
import { openCluster } from './cluster.ts';
import { type KeyState, probeKey, readKey, swapKey } from './gateway.ts';
import { IdSchedule } from './id-schedule.ts';
import { areMembersSeparate } from './member-comparison.ts';
import { encodeRecord, nextStep, ownRecord, type RecordContent, recordKey, sourceOf } from './record.ts';

/** Well below the five minutes after which etcd forgets an unused token. */
const warmIntervalMs = 30_000;
/** A full etcd, or a user who may only read, still answers reads. So one in this many polls tests the right to write. */
const pollsPerProbe = 5;
/** A request needs a read and a write, and one more write each time that the peer was faster. */
const roundTripsMax = 8;
const comparisonWaitMsMax = 100;

type Action = { readonly answer: WitnessAnswer } | { readonly write: RecordContent };

const isPoll = (request: WitnessRequest): boolean => !asksForVote(request);

export function openEtcd(
  configuration: WitnessConfiguration,
  identity: WitnessIdentity,
  options?: DialOptions,
): Witness {
  const key = recordKey(configuration.name);
  const schedule = new IdSchedule();
  const cluster = openCluster(configuration, () => schedule.request(), options);
  const address = configuration.addresses.join(', ');
  const timedOut = failure('witness-timeout', { address });
  /** The last version that was seen. It lets a claim write without reading first. */
  let known: KeyState | undefined;
  /** A write of this node may still be on its way. At first that is one from an earlier process. */
  let mayBeOvertaken = true;
  let pollsUntilProbe = 0;
  /** Resolves when all requests so far have ended. */
  let queue: Promise<unknown> = Promise.resolve();

  /** The result of the last comparison of the members, and the one that is running. */
  let areSeparate = false;
  let comparison: Promise<void> | undefined;
  let isComparisonDue = false;

  const stepFor = (request: WitnessRequest, { entry, clusterId }: KeyState, agreedId?: string): Action => {
    const record = ownRecord(entry, configuration.name, identity);
    if (!record.ok) return { answer: record };
    const { id, formerId, holder } = record.value ?? {};
    const source = sourceOf(record.value ?? {}, clusterId);
    const isOther = agreedId !== undefined && agreedId !== source?.id && agreedId !== source?.formerId;
    const step = nextStep(request === 'claim' && isOther ? 'check' : request, record.value, identity, mayBeOvertaken);
    if ('writeHolder' in step) return { write: { holder: step.writeHolder, id, formerId } };
    if (source === undefined || !step.answer.ok) return step;
    if (request === 'release' && source.id === agreedId && schedule.isDue(performance.now()))
      return { write: { holder, id: undefined, formerId: id } };
    return { answer: { ...step.answer, source } };
  };

  /** The write fails if the peer has written first, and the new ID is then still due. */
  const hasReplacedId = ({ id, formerId }: RecordContent, { entry }: KeyState): boolean => {
    const record = ownRecord(entry, configuration.name, identity);
    return id === undefined && formerId !== undefined && record.ok && record.value?.formerId === formerId;
  };

  /** This also keeps a connection and a token ready for each member. */
  const compareMembers = (): Promise<void> => {
    comparison ??= areMembersSeparate(cluster, key).then((result) => {
      areSeparate = result;
      comparison = undefined;
    });
    return comparison;
  };

  /** Separate servers differ once one of them has been written to. A frozen member must not delay the answer much. */
  const checked = async (
    request: WitnessRequest,
    answer: WitnessAnswer,
    deadlineMs: number,
  ): Promise<WitnessAnswer> => {
    if (areSeparate) void compareMembers();
    else if (isComparisonDue && isPoll(request) && configuration.addresses.length > 1) {
      isComparisonDue = false;
      const limitMs = Math.min(comparisonWaitMsMax, (deadlineMs - performance.now()) / 2);
      await within(limitMs, Promise.resolve(comparison).then(compareMembers));
    }
    return areSeparate ? failure('witness-different-clusters', { address }) : answer;
  };

  const perform = async (request: WitnessRequest, deadlineMs: number, agreedId?: string): Promise<WitnessAnswer> => {
    if (isPoll(request)) pollsUntilProbe--;
    else if (areSeparate) return checked(request, timedOut, deadlineMs);
    let step = known && stepFor(request, known, agreedId);
    for (let trips = 0; trips < roundTripsMax && performance.now() < deadlineMs; trips++) {
      const content = step !== undefined && 'write' in step ? step.write : undefined;
      const value = content && ((): string => encodeRecord(identity, content));
      const isProbe = value === undefined && isPoll(request) && pollsUntilProbe <= 0;
      const read = isProbe ? probeKey : readKey;
      const result = await cluster.send(
        value === undefined ? read(key) : swapKey(key, known?.entry, value),
        deadlineMs,
      );
      if (isProbe && result.ok) pollsUntilProbe = pollsPerProbe;
      // After an answered write the record has changed, by that write or by another. All earlier writes now fail.
      if (value !== undefined) mayBeOvertaken = !result.ok;
      if (!result.ok) return result;
      if (content !== undefined && hasReplacedId(content, result.value)) schedule.replaced(performance.now());
      isComparisonDue ||= !isDeepStrictEqual(known, result.value);
      known = result.value;
      step = stepFor(request, known, agreedId);
      if ('answer' in step) return checked(request, step.answer, deadlineMs);
    }
    return timedOut;
  };

  const warmTimer = setInterval(compareMembers, warmIntervalMs).unref();
  void compareMembers();

  return {
    ask(request, timeoutMs, agreedId) {
      const deadlineMs = performance.now() + timeoutMs;
      return new Promise((resolve) => {
        // This timer covers only the wait for earlier requests.
        const timer = setTimeout(resolve, timeoutMs, timedOut);
        queue = queue.then(async () => {
          clearTimeout(timer);
          resolve(await perform(request, deadlineMs, agreedId));
        });
      });
    },
    close() {
      clearInterval(warmTimer);
      cluster.close();
    },
  };
}
