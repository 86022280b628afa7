/**
 * Translates the effects (requests for I/O) that the daemon's pure core returns for the agent host, such as resource
 * operations and fencing, into calls of the `AgentHost` port. The agent host is the separate process that runs all
 * agents. `effect-executor.ts` calls this.
 */
import type { NodeEffect } from '../../core/node/effects.ts';
import type { AgentHost } from '../../ports/agents.ts';

type HostEffect = Extract<
  NodeEffect,
  {
    type:
      | 'fence'
      | 'endFence'
      | 'probeFenceDevice'
      | 'outdate'
      | 'keep'
      | 'regroup'
      | 'rename'
      | 'operation'
      | 'releaseAddresses';
  }
>;

export function sendToAgentHost(host: AgentHost, effect: HostEffect): void {
  switch (effect.type) {
    case 'fence': {
      const { type: _, ...call } = effect;
      return host.fence(call);
    }
    // Cancels a fencing attempt, because its target has turned out to be alive.
    case 'endFence':
      return host.endFence(effect.attempt);
    // Tests a fence device without fencing anything.
    case 'probeFenceDevice': {
      const { type: _, ...probe } = effect;
      return host.probeFenceDevice(probe);
    }
    // Marks this node's copy of a DRBD resource as outdated (`drbdadm outdate`), at the peer's request.
    case 'outdate':
      return host.outdate({ id: effect.id, resource: effect.resource });
    // Tells the host about resources that already run, so that it stops them too if the daemon dies. No agent is
    // called.
    case 'keep':
      return host.keep(effect.operations);
    // A reload has changed the order of a group's resources.
    case 'regroup':
      return host.reorder(effect.group, effect.resources);
    // Running resources continue under another group name.
    case 'rename': {
      const { type: _, ...renamed } = effect;
      return host.rename(renamed);
    }
    // Runs one action of a resource's agent, such as a start or a stop.
    case 'operation':
      return host.run(effect.operation);
    // Removes all of this node's service addresses at once.
    case 'releaseAddresses':
      return host.releaseAddresses(effect.operations);
  }
}
