/**
 * What the agent host reports, as events of the node. The node begins with the host's hello, a while after that has come: what the
 * host says meanwhile is newer, and waits. Or the node would adopt what the guardian is already stopping.
 */
import type { NodeEvent } from '../core/node/events.ts';
import type { AgentHostHandlers } from '../ports/agents.ts';
import type { Clock } from '../ports/clock.ts';

export interface HostNews {
  readonly handlers: AgentHostHandlers;
  /** The node has booted with the hello. */
  begin(): void;
}

export function createHostNews(feed: (event: NodeEvent) => void, clock: Pick<Clock, 'nowUs'>): HostNews {
  let waiting: (() => NodeEvent)[] | undefined = [];
  /** Made when it is fed: the node's time never goes back. */
  const tell = (event: () => NodeEvent): void => {
    if (waiting === undefined) feed(event());
    else waiting.push(event);
  };
  return {
    handlers: {
      result: (result, isFollowed) =>
        tell(() => ({
          type: 'operationResult',
          nowUs: clock.nowUs(),
          result,
          ...(isFollowed === true ? { isFollowed } : {}),
        })),
      lost: (reason) => tell(() => ({ type: 'hostLost', nowUs: clock.nowUs(), reason })),
      ready: (hello) => tell(() => ({ type: 'hostReady', nowUs: clock.nowUs(), hello })),
      conflict: (conflict) => tell(() => ({ type: 'addressConflict', nowUs: clock.nowUs(), conflict })),
      outdated: (id, exitCode) => tell(() => ({ type: 'outdateDone', nowUs: clock.nowUs(), id, exitCode })),
      guardianActed: (inventory) => tell(() => ({ type: 'guardianActed', nowUs: clock.nowUs(), inventory })),
    },
    begin() {
      for (const event of waiting ?? []) feed(event());
      waiting = undefined;
    },
  };
}
