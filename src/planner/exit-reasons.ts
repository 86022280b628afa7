/**
 * Exchanges the exit reasons of failed agents between the two planners, so that status commands can show why a resource
 * failed on the peer. Keepalives carry only exit codes, because an agent's message is long and may be confidential. The
 * reasons are therefore requested when a tool reads the status, over the planners' encrypted channel.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler. Each node has one.
 */
import { type JsonValidator, jsonParser, jsonValidator } from '../core/base/json.ts';
import { sanitizeText } from '../core/cib/store/version-file.ts';
import type { CrmFailure, CrmQuestion } from '../core/node/crm-plan.ts';
import { type Message, messageOf, textOf } from '../core/transport/codec/message.ts';
import { decodeNetstring, encodeNetstringBody } from '../core/transport/codec/netstring.ts';

/**
 * The message types on the wire. A reply has the reasons in its field `words`, as JSON pairs of failure key and text.
 */
const requestType = 'pbwhyask';
const replyType = 'pbwhy';
/** The peer's planner replies at once. An older version never replies. */
const replyTimeoutMs = 300;
const reasonLengthMax = 300;
const reasonsMax = 64;

interface ExitReasonOptions {
  readonly node: string;
  readonly send: (body: Uint8Array) => void;
  /** Returns the local daemon's current view of both nodes. */
  readonly situation: () => Promise<CrmQuestion | undefined>;
}

export class ExitReasonExchange {
  readonly #options: ExitReasonOptions;
  /** The peer's reasons, by failure key. An empty string means that the peer has none. */
  #peerReasons: ReadonlyMap<string, string> = new Map();
  #waiting: (() => void)[] = [];

  constructor(options: ExitReasonOptions) {
    this.#options = options;
  }

  /** Returns `situation` with the exit reasons of the peer's failures added. */
  async withPeerReasons(situation: CrmQuestion): Promise<CrmQuestion> {
    const peers = situation.nodes.filter(({ name, state }) => name !== this.#options.node && state === 'member');
    const peerFailures = peers.flatMap(({ failures }) => failures);
    const keys = peerFailures.filter(({ reason }) => reason === undefined).map(failureKey);
    if (keys.some((key) => !this.#peerReasons.has(key))) {
      await this.#request();
      // The peer is asked only once about each failure.
      this.#peerReasons = new Map(keys.map((key) => [key, this.#peerReasons.get(key) ?? '']));
    }
    const withReason = (failure: CrmFailure): CrmFailure => {
      const reason = failure.reason ?? this.#peerReasons.get(failureKey(failure));
      return reason === undefined || reason === '' ? failure : { ...failure, reason };
    };
    const nodes = situation.nodes.map((node) =>
      node.name === this.#options.node ? node : { ...node, failures: node.failures.map(withReason) },
    );
    return { ...situation, nodes };
  }

  /** Handles a message from the peer's planner. Returns false if the message is not about exit reasons. */
  receive(body: Uint8Array): boolean {
    // The messages use Heartbeat's netstring format, in which the field `t` holds the type.
    const decoded = decodeNetstring(body, body.length);
    const type = decoded.ok ? textOf(decoded.value, 't') : undefined;
    if (!decoded.ok || (type !== requestType && type !== replyType)) return false;
    if (type === requestType) void this.#reply();
    else {
      this.#peerReasons = new Map([...this.#peerReasons, ...parseReasons(textOf(decoded.value, 'words') ?? '')]);
      for (const resolve of this.#waiting.splice(0)) resolve();
    }
    return true;
  }

  #request(): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, replyTimeoutMs);
      this.#waiting.push(() => {
        clearTimeout(timer);
        resolve();
      });
      this.#send(messageOf(requestType));
    });
  }

  async #reply(): Promise<void> {
    const situation = await this.#options.situation();
    const own = situation?.nodes.find(({ name }) => name === this.#options.node)?.failures ?? [];
    // `sanitizeText` makes a reason one line of limited length that the XML of the status section can hold.
    const reasons = own.flatMap((failure) =>
      failure.reason === undefined ? [] : [[failureKey(failure), sanitizeText(failure.reason, reasonLengthMax)]],
    );
    const value = JSON.stringify(reasons.slice(-reasonsMax));
    this.#send(messageOf(replyType, { words: value }));
  }

  #send(message: Message): void {
    this.#options.send(encodeNetstringBody(message));
  }
}

/** The key includes the count, because a repeated failure can have another reason. */
const failureKey = ({ resource, task, intervalMs, exitCode, count }: CrmFailure): string =>
  [resource, task, intervalMs, exitCode, count].join('/');

const parseArray = jsonParser({ type: 'array' });
const validatePair: JsonValidator<readonly [string, string]> = jsonValidator({
  type: 'array',
  items: { type: 'string' },
  minItems: 2,
  maxItems: 2,
});

/** Returns the received pairs of failure key and reason. Malformed entries are skipped. */
function parseReasons(text: string): (readonly [string, string])[] {
  const entries = parseArray(text);
  if (!entries.ok) return [];
  return entries.value
    .map(validatePair)
    .flatMap((pair) => (pair.ok ? [pair.value] : []))
    .slice(0, reasonsMax)
    .map(([key, reason]) => [key, sanitizeText(reason, reasonLengthMax)]);
}
