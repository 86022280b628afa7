/**
 * Holds back the answer to a command until its records are on the disk, also on the peer's. The command itself takes
 * effect at once. Records that a reboot discards, such as fail counts, need no wait.
 */

import { setTimeout as pause } from 'node:timers/promises';
import { failure, type Result, success } from '../../core/base/result.ts';
import { leaseFile } from '../../core/lease/record.ts';
import { unmanagedAtPeerFile } from '../../core/node/ownership/unmanaged-at-peer.ts';
import { standbyFile } from '../../core/node/standby-state.ts';
import { syncCapability } from '../../core/transport/codec/history-message.ts';
import { textOf } from '../../core/transport/codec/message.ts';
import { withinMs } from '../../io/system/within.ts';
import type { Verb } from '../../protocol/verbs.ts';
import { recordsFile } from '../failures/records.ts';
import type { PeerChannel } from '../peer/channel.ts';
import type { PendingWrites } from '../state/pending-writes.ts';
import type { RequestHandler } from './control-server.ts';

export interface AnswerParts {
  readonly channel: PeerChannel;
  readonly writes: Pick<PendingWrites, 'stored'>;
  /** True while a message of the peer is missing, and will be sent again. */
  readonly awaitsMessages: () => boolean;
}

interface Records {
  /** A repair must work on a full disk too, and its loss only makes the node more cautious. So it waits, but never fails. */
  readonly kind: 'setting' | 'repair';
  readonly on: 'affected node' | 'both nodes';
  readonly files: readonly string[];
}

const aboutPeer: readonly string[] = ['stuck-at-peer.json', 'fencing-rule.json', unmanagedAtPeerFile, leaseFile];

const recordsOf: ReadonlyMap<string, Records> = new Map<Verb, Records>([
  ['setStandby', { kind: 'setting', on: 'affected node', files: [standbyFile] }],
  ['setNode', { kind: 'setting', on: 'both nodes', files: ['hostcache'] }],
  ['deleteNode', { kind: 'setting', on: 'affected node', files: ['hostcache'] }],
  ['acknowledgeSplit', { kind: 'setting', on: 'affected node', files: ['split.json', 'lost-commits.json'] }],
  ['cleanup', { kind: 'repair', on: 'both nodes', files: [...aboutPeer, recordsFile] }],
  ['confirmOff', { kind: 'repair', on: 'affected node', files: aboutPeer }],
  ['fence', { kind: 'repair', on: 'affected node', files: aboutPeer }],
]);

/** Clients give up after 5 s. */
const waitMs = { setting: 4000, repair: 2000 } as const;
const pollMs = 20;

/** `stored`, or the reason why the records are not. */
type Outcome = string;
const stored: Outcome = 'stored';

export class DurableAnswers {
  readonly #parts: AnswerParts;

  constructor(parts: AnswerParts) {
    this.#parts = parts;
    parts.channel.listen('sync', (id, message) => {
      const outcome = textOf(message, 'outcome');
      if (outcome !== undefined) parts.channel.answered(id, outcome);
      else void this.#answerPeer(id, recordsOf.get(textOf(message, 'verb') ?? '')?.files ?? []);
    });
  }

  wrap(handle: RequestHandler): RequestHandler {
    return (...call) => {
      const [verb, args] = call;
      const answer = handle(...call);
      const records = recordsOf.get(verb);
      if (records === undefined || !(answer instanceof Promise)) return answer;
      return answer.then(async (result) => {
        if (!result.ok) return result;
        const kept = await this.#await(verb, records, 'onPeer' in args && args.onPeer === true);
        return kept.ok || records.kind === 'repair' ? result : kept;
      });
    };
  }

  async #await(verb: Verb, { kind, on, files }: Records, isForPeer: boolean): Promise<Result<void>> {
    const { channel } = this.#parts;
    const { self, peer } = channel;
    const asksPeer = (isForPeer || on === 'both nodes') && channel.has(syncCapability);
    const outcomes = await Promise.all([
      isForPeer ? stored : withinMs(waitMs[kind], this.#here(files)),
      asksPeer ? channel.call<Outcome>(waitMs[kind], (id) => channel.send('sync', id, { verb })) : stored,
    ]);
    const at = outcomes.findIndex((outcome) => outcome !== stored);
    if (at < 0) return success(undefined);
    return failure('change-not-stored', { node: at === 0 ? self : peer, reason: outcomes[at] ?? 'timeout' });
  }

  async #here(files: readonly string[]): Promise<Outcome> {
    const result = await this.#parts.writes.stored(files);
    return result.ok ? stored : result.problem.code;
  }

  async #answerPeer(id: string, files: readonly string[]): Promise<void> {
    // If the command was lost on its way, this question has overtaken it.
    for (let waitedMs = 0; this.#parts.awaitsMessages(); waitedMs += pollMs) {
      if (waitedMs >= waitMs.setting) return;
      await pause(pollMs, undefined, { ref: false });
    }
    const outcome = (await withinMs(waitMs.setting, this.#here(files))) ?? 'timeout';
    this.#parts.channel.send('sync', id, { outcome });
  }
}
