/**
 * Why an agent has failed, for tools on the other node. Keepalives carry exit codes alone: what an agent says is long, and may hold what
 * nobody on the network is to read. So it is asked for when somebody reads the status, over the encrypted way between the planners.
 */
import { sanitizeText } from '../core/cib/store/version-file.ts';
import type { CrmFailure, CrmQuestion } from '../core/node/crm-plan.ts';
import { type Message, messageOf, textOf } from '../core/transport/message.ts';
import { decodeNetstring, encodeNetstringBody } from '../core/transport/netstring.ts';

const question = 'pbwhyask';
const answer = 'pbwhy';
/** The other planner answers at once or, in an earlier version, never. */
const patienceMs = 300;
const reasonLength = 300;
const reasonsMax = 64;

interface Parts {
  readonly node: string;
  readonly send: (body: Uint8Array) => void;
  /** What this node knows now. */
  readonly situation: () => Promise<CrmQuestion | undefined>;
}

export class FailureWords {
  readonly #parts: Parts;
  /** By failure; empty: the other node has nothing to say to it. */
  #known: ReadonlyMap<string, string> = new Map();
  #waiting: (() => void)[] = [];

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** The same, with the words of the other node's agents. */
  async withWords(situation: CrmQuestion): Promise<CrmQuestion> {
    const others = situation.nodes.filter(({ name, state }) => name !== this.#parts.node && state === 'member');
    const theirs = others.flatMap(({ failures }) => failures);
    const keys = theirs.filter(({ reason }) => reason === undefined).map(keyOf);
    if (keys.some((key) => !this.#known.has(key))) {
      await this.#ask();
      // Nobody is asked twice about the same failure.
      this.#known = new Map(keys.map((key) => [key, this.#known.get(key) ?? '']));
    }
    const told = (failure: CrmFailure): CrmFailure => {
      const reason = failure.reason ?? this.#known.get(keyOf(failure));
      return reason === undefined || reason === '' ? failure : { ...failure, reason };
    };
    const nodes = situation.nodes.map((node) =>
      node.name === this.#parts.node ? node : { ...node, failures: node.failures.map(told) },
    );
    return { ...situation, nodes };
  }

  /** @returns whether it was about this. */
  hear(body: Uint8Array): boolean {
    const decoded = decodeNetstring(body, body.length);
    const type = decoded.ok ? textOf(decoded.value, 't') : undefined;
    if (!decoded.ok || (type !== question && type !== answer)) return false;
    if (type === question) void this.#answer();
    else {
      this.#known = new Map([...this.#known, ...reasonsIn(textOf(decoded.value, 'words') ?? '')]);
      for (const resolve of this.#waiting.splice(0)) resolve();
    }
    return true;
  }

  #ask(): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, patienceMs);
      this.#waiting.push(() => {
        clearTimeout(timer);
        resolve();
      });
      this.#say(messageOf(question));
    });
  }

  async #answer(): Promise<void> {
    const situation = await this.#parts.situation();
    const own = situation?.nodes.find(({ name }) => name === this.#parts.node)?.failures ?? [];
    const words = own.flatMap((failure) =>
      failure.reason === undefined ? [] : [[keyOf(failure), sanitizeText(failure.reason, reasonLength)]],
    );
    const value = JSON.stringify(words.slice(-reasonsMax));
    this.#say(messageOf(answer, { words: value }));
  }

  #say(message: Message): void {
    this.#parts.send(encodeNetstringBody(message));
  }
}

/** The same failure once more may have another reason. */
const keyOf = ({ resource, task, intervalMs, exitCode, count }: CrmFailure): string =>
  [resource, task, intervalMs, exitCode, count].join('/');

function reasonsIn(text: string): (readonly [string, string])[] {
  let pairs: unknown;
  try {
    pairs = JSON.parse(text);
  } catch {
    return [];
  }
  const isPair = (pair: unknown): pair is readonly [string, string] =>
    Array.isArray(pair) && pair.length === 2 && pair.every((part) => typeof part === 'string');
  if (!Array.isArray(pairs)) return [];
  return pairs
    .filter(isPair)
    .slice(0, reasonsMax)
    .map(([key, reason]) => [key, sanitizeText(reason, reasonLength)]);
}
