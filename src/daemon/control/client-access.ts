/** `apiauth` lines with the numbers of their users and groups on this machine, for the control sockets. */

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

/** A name that means nobody here admits nobody. */
function resolveIds({ client, users, groups }: ClientRule): AccessRule {
  const known = (ids: readonly (number | undefined)[]) => ids.filter((id) => id !== undefined);
  return { client, uids: known(users.map(findUserId)), gids: known(groups.map((name) => findGroupId(name))) };
}
