/**
 * An in-memory ping port with a set of addresses that reply. A reply arrives in a later iteration of the event loop, or
 * when the test triggers it.
 */
import type { PingTarget } from '../../../src/core/config/configuration.ts';
import type { Ping, PingHandlers } from '../../../src/ports/ping.ts';

export interface FakePing extends Ping {
  /** The addresses that reply. */
  readonly reachable: Set<string>;
  /** The target of every request, in order. */
  readonly asked: string[];
}

export function createFakePing(reachable: Iterable<string> = []): FakePing {
  const answering = new Set(reachable);
  const asked: string[] = [];
  let handlers: PingHandlers | undefined;
  let closed = false;
  return {
    reachable: answering,
    asked,
    open(_targets, given) {
      handlers = given;
      return [];
    },
    send(targets: readonly PingTarget[]) {
      for (const { address } of targets) {
        asked.push(address);
        if (!answering.has(address)) continue;
        setImmediate(() => {
          if (!closed) handlers?.answered(address);
        });
      }
    },
    close() {
      closed = true;
    },
  };
}
