/**
 * Resolves the user and group names in the `apiauth` lines of ha.cf to numeric IDs, at startup. The control sockets and
 * the planner compare these with the IDs that the kernel reports for a client.
 *
 * Root and `ownerUid`, the daemon's own user, are always admitted. `builtIn` has Heartbeat's default rules, for clients
 * that no `apiauth` line names. The planner is the process in crm mode that stores the CIB and runs the scheduler.
 */

import type { ClientRule } from '../../core/config/configuration.ts';
import { type AccessRule, builtInClients, type ClientAccess } from '../../core/config/runtime/client-access.ts';
import { findGroupId, findUserId } from '../../io/system/users.ts';

export function clientAccess(clients: readonly ClientRule[]): ClientAccess {
  return {
    rules: clients.map(resolveIds),
    builtIn: builtInClients.map(resolveIds),
    ownerUid: process.geteuid?.() ?? 0,
  };
}

/** Resolves one rule. A name that does not exist on this machine is dropped. */
function resolveIds({ client, users, groups }: ClientRule): AccessRule {
  const known = (ids: readonly (number | undefined)[]) => ids.filter((id) => id !== undefined);
  return { client, uids: known(users.map(findUserId)), gids: known(groups.map((name) => findGroupId(name))) };
}
