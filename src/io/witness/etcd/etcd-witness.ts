/**
 * The witness back end for etcd. The vote is a name in the pair's record (`record.ts`), and lasts until it is released.
 * No etcd lease is used.
 *
 * Every write is a compare-and-swap against a version of the record that this node has seen. A write whose answer was
 * lost may therefore still take effect, but only until the record next changes. Answers are never given from memory.
 */
import { failure } from '../../../core/base/result.ts';
import type { WitnessConfiguration } from '../../../core/config/runtime/witness.ts';
import { asksForVote, type WitnessAnswer, type WitnessRequest } from '../../../core/lease/witness-request.ts';
import type { Witness, WitnessIdentity } from '../../../ports/witness.ts';
import { openCluster } from './cluster.ts';
import { type KeyState, probeKey, readKey, swapKey } from './gateway.ts';
import { encodeRecord, nextStep, ownRecord, recordKey, type Step } from './record.ts';

/** Well below the five minutes after which etcd forgets an unused token. */
const warmIntervalMs = 30_000;
/** A full etcd, or a user who may only read, still answers reads. So one in this many polls tests the right to write. */
const pollsPerProbe = 5;
/** A request needs a read and a write, and one more write each time that the peer was faster. */
const roundTripsMax = 8;

const isPoll = (request: WitnessRequest): boolean => !asksForVote(request);

export function openEtcd(configuration: WitnessConfiguration, identity: WitnessIdentity): Witness {
  const key = recordKey(configuration.name);
  const cluster = openCluster(configuration);
  const timedOut = failure('witness-timeout', { address: configuration.addresses.join(', ') });
  /** The last version that was seen. It lets a claim write without reading first. */
  let known: KeyState | undefined;
  /** A write of this node may still be on its way. At first that is one from an earlier process. */
  let mayBeOvertaken = true;
  let pollsUntilProbe = 0;
  /** Resolves when all requests so far have ended. */
  let queue: Promise<unknown> = Promise.resolve();

  const stepFor = (request: WitnessRequest, { entry }: KeyState): Step => {
    const record = ownRecord(entry, configuration.name, identity);
    return record.ok ? nextStep(request, record.value, identity, mayBeOvertaken) : { answer: record };
  };

  const perform = async (request: WitnessRequest, deadlineMs: number): Promise<WitnessAnswer> => {
    if (isPoll(request)) pollsUntilProbe--;
    let step = known && stepFor(request, known);
    for (let trips = 0; trips < roundTripsMax && performance.now() < deadlineMs; trips++) {
      const value = step !== undefined && 'writeHolder' in step ? encodeRecord(identity, step.writeHolder) : undefined;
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
      known = result.value;
      step = stepFor(request, known);
      if ('answer' in step) return step.answer;
    }
    return timedOut;
  };

  const warm = (): void => cluster.warm(readKey(key));
  const warmTimer = setInterval(warm, warmIntervalMs).unref();
  warm();

  return {
    ask(request, timeoutMs) {
      const deadlineMs = performance.now() + timeoutMs;
      return new Promise((resolve) => {
        // This timer covers only the wait for earlier requests.
        const timer = setTimeout(resolve, timeoutMs, timedOut);
        queue = queue.then(async () => {
          clearTimeout(timer);
          resolve(await perform(request, deadlineMs));
        });
      });
    },
    close() {
      clearInterval(warmTimer);
      cluster.close();
    },
  };
}
