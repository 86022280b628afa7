/**
 * Converts the reports of the agent host, such as operation results, into events for the node machine. The node boots
 * with the host's greeting, some time after that has arrived. Reports in between are newer than the greeting, so they
 * are queued and delivered after the boot. Otherwise the node could adopt a resource that the guardian is already
 * stopping.
 *
 * The agent host is the separate process that runs resource agents. It outlives the daemon, and its guardian stops the
 * resources if the daemon dies or hangs. Its greeting (`hello`) lists the resources that already run. The node machine
 * is the daemon's pure state machine for membership, fencing and resources.
 */
import type { EngineEvent } from '../../core/engine.ts';
import type { NodeEvent } from '../../core/node/events.ts';
import type { AgentHostHandlers } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';

export interface AgentHostEvents {
  readonly handlers: AgentHostHandlers;
  /** Delivers the queued reports. Call it when the node has booted. */
  begin(): void;
}

export function createAgentHostEvents(
  feed: (event: EngineEvent) => void,
  clock: Pick<Clock, 'nowUs'>,
): AgentHostEvents {
  let waiting: (() => EngineEvent)[] | undefined = [];
  /** An event is created only when it is delivered, so that its timestamp is not older than the boot. */
  const deliverTo = (event: () => EngineEvent): void => {
    if (waiting === undefined) feed(event());
    else waiting.push(event);
  };
  const deliver = (event: () => NodeEvent): void => deliverTo(() => ({ to: 'node', event: event() }));
  return {
    handlers: {
      // How the agent host enforces the lease of a pair with a witness.
      enforcement: (enforcement) =>
        deliverTo(() => ({ to: 'lease', event: { type: 'hostEnforcement', nowUs: clock.nowUs(), enforcement } })),
      // `isFollowed`: more results have arrived, so the node may put off its decisions until the last.
      result: (result, isFollowed) =>
        deliver(() => ({
          type: 'operationResult',
          nowUs: clock.nowUs(),
          result,
          ...(isFollowed === true ? { isFollowed } : {}),
        })),
      // The connection to the agent host has ended. `ready` follows, with a new greeting, when a host is available
      // again.
      lost: (reason) => deliver(() => ({ type: 'hostLost', nowUs: clock.nowUs(), reason })),
      ready: (hello) => deliver(() => ({ type: 'hostReady', nowUs: clock.nowUs(), hello })),
      // Another machine on the network answers for an address that runs here.
      conflict: (conflict) => deliver(() => ({ type: 'addressConflict', nowUs: clock.nowUs(), conflict })),
      // The result of `drbdadm outdate`, which this node runs for the peer to mark its own DRBD data as out of date.
      outdated: (id, exitCode) => deliver(() => ({ type: 'outdateDone', nowUs: clock.nowUs(), id, exitCode })),
      // The guardian has taken this daemon for hung, and stops the resources. `inventory` is the host's list of them.
      guardianActed: (inventory) => deliver(() => ({ type: 'guardianActed', nowUs: clock.nowUs(), inventory })),
    },
    begin() {
      for (const event of waiting ?? []) feed(event());
      waiting = undefined;
    },
  };
}
