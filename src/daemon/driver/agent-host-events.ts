/**
 * What the agent host reports, as events of the node. The node begins with the host's hello, a while after that has come: what the
 * host says meanwhile is newer, and waits. Or the node would adopt what the guardian is already stopping.
 */
import type { NodeEvent } from '../../core/node/events.ts';
import type { AgentHostHandlers } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';

export interface AgentHostEvents {
  readonly handlers: AgentHostHandlers;
  /** The node has booted with the hello. */
  begin(): void;
}

export function createAgentHostEvents(feed: (event: NodeEvent) => void, clock: Pick<Clock, 'nowUs'>): AgentHostEvents {
  let waiting: (() => NodeEvent)[] | undefined = [];
  /** Made when it is fed: the node's time never goes back. */
  const deliver = (event: () => NodeEvent): void => {
    if (waiting === undefined) feed(event());
    else waiting.push(event);
  };
  return {
    handlers: {
      result: (result, isFollowed) =>
        deliver(() => ({
          type: 'operationResult',
          nowUs: clock.nowUs(),
          result,
          ...(isFollowed === true ? { isFollowed } : {}),
        })),
      lost: (reason) => deliver(() => ({ type: 'hostLost', nowUs: clock.nowUs(), reason })),
      ready: (hello) => deliver(() => ({ type: 'hostReady', nowUs: clock.nowUs(), hello })),
      conflict: (conflict) => deliver(() => ({ type: 'addressConflict', nowUs: clock.nowUs(), conflict })),
      outdated: (id, exitCode) => deliver(() => ({ type: 'outdateDone', nowUs: clock.nowUs(), id, exitCode })),
      guardianActed: (inventory) => deliver(() => ({ type: 'guardianActed', nowUs: clock.nowUs(), inventory })),
    },
    begin() {
      for (const event of waiting ?? []) feed(event());
      waiting = undefined;
    },
  };
}
