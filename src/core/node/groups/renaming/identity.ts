/**
 * The interface of this folder, which holds all the logic for renaming resources. The rest of the node machine
 * identifies a group by its `key`, and imports nothing from the folder but this file (test/unit/tidy/shared-code.test.ts
 * checks that).
 *
 * A resource whose name alone changes keeps running. For a while the peer, the peer's guardian, the agent host or the
 * resource's own agent may still use the former name. The functions here translate wherever a name crosses one of those
 * boundaries.
 *
 * Terms:
 * - The node machine is the daemon's pure state machine, which takes events and returns effects.
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - The agent host is the separate process that runs resource agents; its inventory lists what it has started.
 * - The guardian is the part of the agent host that stops the resources if the daemon dies or hangs.
 */

// Outgoing names: an agent receives the same resource name from a start until the next stop.
export {
  chooseAgentName,
  formerAgentNames,
  hasAgentNameConflict,
  instanceNameForAgent,
  isAgentNameInInventory,
  isAgentNameInUse,
  resetAgentName,
} from './agent-names.ts';

// Incoming names: those in a new configuration, a command, or a report of the peer or its guardian are mapped to the
// key under which this node knows the same resource, which may be its former or its new name.
export {
  isSameResourceAs,
  peerHoldOfSameResource,
  resolveConfiguration,
  resolveFailedStops,
  resolveGuardianHolds,
  resolveName,
} from './former-names.ts';

// Haresources mode: a group whose line has a new first word keeps running until the peer has reloaded too.
export { runningUnderName, runsUntilPeerReloads } from './haresources-line.ts';

// Crm mode: a running group takes its new name, after a commit or when the daemon reads the agent host's inventory.
export { applyRenames, isBeingRenamed, resolveInventory } from './rename-group.ts';
