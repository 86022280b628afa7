/** Opens the TCP connections of both back ends: to a cached address of the witness, from an address that stays on this node. */
import { connect, type Socket } from 'node:net';
import { within } from '../within.ts';
import { NameCache } from './name-cache.ts';
import { ownSourceFor } from './source-address.ts';

export interface DialOptions {
  readonly names?: NameCache;
  readonly serviceAddresses?: () => readonly string[];
}

interface Route {
  readonly host: string;
  readonly port: number;
  readonly localAddress?: string;
}

const firstLookupTimeoutMs = 10_000;
/** TCP doubles its pauses, so after an outage a new attempt succeeds sooner than an old one. */
const connectTimeoutMs = 2000;
/** The delay after which the next route is tried in parallel, as in RFC 8305. */
const nextRouteMs = 250;

export const errorWith = (code: string): NodeJS.ErrnoException => Object.assign(new Error(code), { code });

export class Dialer {
  readonly #names: NameCache;
  readonly #serviceAddresses: () => readonly string[];
  /** The functions that end the attempts in progress. */
  readonly #cancels = new Set<() => void>();
  #isClosed = false;

  constructor({ names = new NameCache(), serviceAddresses = () => [] }: DialOptions = {}) {
    this.#names = names;
    this.#serviceAddresses = serviceAddresses;
  }

  /** Rejects with an error that has a code of Node.js, which `connectionProblem` explains. */
  async dial(host: string, port: number): Promise<Socket> {
    const addresses = (await within(firstLookupTimeoutMs, this.#names.addressesOf(host))) ?? [];
    if (addresses.length === 0) throw errorWith('ENOTFOUND');
    const routes = await Promise.all(addresses.map((address) => this.#routesTo(address, port)));
    if (this.#isClosed) throw errorWith('ECANCELED');
    // The kernel's own choice comes last, for a witness that only the service address can reach.
    return this.#connectFirst([
      ...routes.flatMap((some) => some.slice(0, 1)),
      ...routes.flatMap((some) => some.slice(1)),
    ]);
  }

  /** Ends the attempts in progress. Established connections belong to the caller. */
  close(): void {
    this.#isClosed = true;
    for (const cancel of this.#cancels) cancel();
  }

  async #routesTo(host: string, port: number): Promise<Route[]> {
    const localAddress = await ownSourceFor(host, port, this.#serviceAddresses());
    return [...(localAddress === undefined ? [] : [{ host, port, localAddress }]), { host, port }];
  }

  #connectFirst(untried: Route[]): Promise<Socket> {
    return new Promise((resolve, reject) => {
      const connecting = new Set<Socket>();
      let timer: NodeJS.Timeout | undefined;
      const finish = (outcome: Socket | Error): void => {
        clearTimeout(timer);
        this.#cancels.delete(cancel);
        for (const socket of connecting) if (socket !== outcome) socket.destroy();
        connecting.clear();
        if (outcome instanceof Error) reject(outcome);
        else resolve(outcome);
      };
      const cancel = (): void => finish(errorWith('ECANCELED'));
      const tryNext = (): void => {
        clearTimeout(timer);
        const route = untried.shift();
        if (route === undefined) return finish(errorWith('ETIMEDOUT'));
        const socket = connect({ ...route, noDelay: true }, () => finish(socket));
        connecting.add(socket);
        socket.on('error', (error) => {
          if (!connecting.delete(socket)) return;
          if (untried.length > 0) tryNext();
          else if (connecting.size === 0) finish(error);
        });
        timer = setTimeout(tryNext, untried.length > 0 ? nextRouteMs : connectTimeoutMs);
      };
      tryNext();
      this.#cancels.add(cancel);
    });
  }
}
