/**
 * Checks passwords, and limits how fast they can be guessed. One is hashed at a time and few may wait, which bounds the
 * memory and the processor time that strangers can cost a node.
 */
import { hash } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { failure, type Result, success } from '../../core/base/result.ts';
import { type Account, isPasswordOf } from '../../protocol/web-accounts.ts';

export interface SignInAttempt {
  readonly name: string;
  readonly password: string;
  /** The client's address. */
  readonly from: string;
  readonly account: Account | undefined;
}

const windowMs = 5 * 60_000;
/** The failures allowed in a window. One address alone cannot use up those of an account, and so lock its owner out. */
const failuresMax = { nameAtAddress: 5, address: 20, name: 50 } as const;
const waitingMax = 4;
const remembered = { clientsMax: 1000, missesMax: 100 } as const;

interface Failure {
  readonly name: string;
  readonly from: string;
  readonly atMs: number;
}

export class PasswordCheck {
  readonly #nowMs: () => number;
  /** Oldest first. Each has cost a hash, so a window holds a few thousand at most. */
  #failures: Failure[] = [];
  /** The digest of the last correct password, by name and address. */
  readonly #clients = new Map<string, { readonly digest: string; misses: number }>();
  #waiting = 0;
  #lastTurn: Promise<unknown> = Promise.resolve();

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** Problem codes: web-sign-in-refused, web-sign-in-limited, web-busy. */
  async check({ name, password, from, account }: SignInAttempt): Promise<Result<Account>> {
    const waitMs = this.#waitMs(name, from);
    if (waitMs > 0) return failure('web-sign-in-limited', { seconds: Math.ceil(waitMs / 1000) });
    if (this.#waiting >= waitingMax) return failure('web-busy');
    // The attempt counts as failed from now on, so that parallel attempts cannot pass the limit.
    this.#failures.push({ name, from, atMs: this.#nowMs() });
    if (!(await this.#hashInTurn(account, password)) || account === undefined) return failure('web-sign-in-refused');
    this.#failures = this.#failures.filter((failed) => failed.name !== name || failed.from !== from);
    return success(account);
  }

  /**
   * A client that repeats its correct password costs no hash, and passes the limits that strangers have reached. That
   * would let others at its address guess freely, so their wrong passwords end it.
   */
  async checkRepeated(attempt: SignInAttempt): Promise<Result<Account>> {
    const { name, password, from, account } = attempt;
    const [client, digest] = [`${name} ${from}`, hash('sha256', `${account?.key} ${password}`)];
    const known = this.#clients.get(client);
    if (account !== undefined && known?.digest === digest) return success(account);
    if (known !== undefined && ++known.misses >= remembered.missesMax) this.#clients.delete(client);
    const checked = await this.check(attempt);
    if (checked.ok) this.#clients.set(client, { digest, misses: 0 });
    if (this.#clients.size > remembered.clientsMax) this.#clients.delete(this.#clients.keys().next().value!);
    return checked;
  }

  #waitMs(name: string, from: string): number {
    const sinceMs = this.#nowMs() - windowMs;
    this.#failures = this.#failures.filter(({ atMs }) => atMs > sinceMs);
    const ofName = this.#failures.filter((failed) => failed.name === name);
    const blocking = [
      ofName.filter((failed) => failed.from === from).at(-failuresMax.nameAtAddress),
      this.#failures.filter((failed) => failed.from === from).at(-failuresMax.address),
      ofName.at(-failuresMax.name),
    ];
    return Math.max(...blocking.map((failed) => (failed === undefined ? 0 : failed.atMs - sinceMs)));
  }

  async #hashInTurn(account: Account | undefined, password: string): Promise<boolean> {
    this.#waiting += 1;
    const turn = this.#lastTurn.then(() => isPasswordOf(account, password));
    // The pause leaves the processor to others for a part of the time.
    this.#lastTurn = turn.catch(() => false).then(() => pause(100));
    try {
      return await turn;
    } finally {
      this.#waiting -= 1;
    }
  }
}
