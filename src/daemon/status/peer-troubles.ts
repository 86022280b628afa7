/**
 * Tells the peer the troubles that only this node can see, such as its alarms, so that both reach the same verdict.
 * Nothing is sent while there are none.
 */

import { isDeepStrictEqual } from 'node:util';
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { usPerMs } from '../../core/base/types.ts';
import type { NodeState } from '../../core/node/state.ts';
import type { Log } from '../../ports/log.ts';
import type { Activity } from '../activity.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { guardedReport } from '../reporting-guard.ts';

/** A trouble of one node, in words, because the other node may run a release that does not know its code. */
export interface NodeTrouble {
  readonly state: 'degraded' | 'down';
  readonly code: string;
  readonly text: string;
  /** The group that the node cannot take over because of it, or `*` for all. */
  readonly blocks?: string;
}

/** Returns the text without its full stop, for use inside another message. */
export const clauseOf = ({ text }: NodeTrouble): string => text.replace(/\.$/, '');

export interface PeerTroublesParts {
  readonly engine: { readonly node: NodeState };
  readonly channel: PeerChannel;
  readonly own: () => readonly NodeTrouble[];
  readonly activity: Activity;
  readonly nowUs: () => number;
  readonly log: Log;
}

const checkIntervalMs = 1000;
/** A few troubles have no event, such as a certificate that nears its end, or a monitor that takes too long. */
const idleIntervalMs = 10_000;
/** A list is repeated at this interval, and expires after three, so that a lost message has no lasting effect. */
const repeatMs = 10_000;
const troublesMax = 8;
const textLengthMax = 300;

const text = { type: 'string' } as const;
const parseTroubles: JsonParser<NodeTrouble[]> = jsonParser({
  type: 'array',
  maxItems: troublesMax,
  items: {
    type: 'object',
    properties: { state: { enum: ['degraded', 'down'] }, code: text, text, blocks: text },
    required: ['state', 'code', 'text'],
  },
});

interface Exchanged<Content> {
  readonly content: Content;
  /** The run of the peer's daemon that has sent it, or for which it was meant. */
  readonly generation: number;
  readonly atMs: number;
}

export class PeerTroubles {
  readonly #parts: PeerTroublesParts;
  #stopSending = (): void => {};
  #sent: Exchanged<string> = { content: '[]', generation: 0, atMs: 0 };
  #received: Exchanged<readonly NodeTrouble[]> = { content: [], generation: 0, atMs: 0 };

  constructor(parts: PeerTroublesParts) {
    this.#parts = parts;
    parts.channel.listen('troubles', (body) => this.#receive(body));
  }

  begin(): void {
    const send = guardedReport('the list of troubles for the peer', this.#parts.log, () => this.#send());
    const run = (): number => {
      send();
      return idleIntervalMs;
    };
    this.#stopSending = this.#parts.activity.follow({ intervalMs: checkIntervalMs, run });
  }

  close(): void {
    this.#stopSending();
  }

  /** The troubles that the peer currently reports. */
  get list(): readonly NodeTrouble[] {
    return this.#parts.channel.isOnline && this.#isCurrent(this.#received, 3 * repeatMs) ? this.#received.content : [];
  }

  #receive(body: string): void {
    const troubles = parseTroubles(Buffer.from(body, 'base64').toString());
    if (!troubles.ok) return;
    if (!isDeepStrictEqual(troubles.value, this.list)) this.#parts.activity.noteChange();
    this.#received = this.#stamped(troubles.value);
  }

  #send(): void {
    const { channel, own } = this.#parts;
    if (channel.generation === undefined) return;
    const troubles = own().slice(0, troublesMax);
    const content = JSON.stringify(troubles.map((one) => ({ ...one, text: one.text.slice(0, textLengthMax) })));
    const isRecent = this.#isCurrent(this.#sent, repeatMs - checkIntervalMs);
    if (content !== this.#sent.content) this.#parts.activity.noteChange();
    else if (troubles.length === 0 || isRecent) return;
    this.#sent = this.#stamped(content);
    channel.send('troubles', Buffer.from(content).toString('base64'));
  }

  #stamped<Content>(content: Content): Exchanged<Content> {
    return { content, generation: this.#parts.engine.node.peer.generation, atMs: this.#parts.nowUs() / usPerMs };
  }

  #isCurrent({ generation, atMs }: Exchanged<unknown>, lifeMs: number): boolean {
    return generation === this.#parts.engine.node.peer.generation && this.#parts.nowUs() / usPerMs - atMs < lifeMs;
  }
}
