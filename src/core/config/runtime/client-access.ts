/**
 * Applies the `apiauth` rules of ha.cf, which decide whether a user may send requests under a client name. It is called
 * for each request on the control sockets and on cib.sock. A command sends its own name (`cl_status`, `hb_standby`,
 * `pairbeat`), a client without a name is `anon`, and the kernel identifies the user.
 *
 * The rules can only restrict access, because the file modes of the sockets are checked first. A rule in ha.cf applies
 * to every request under its name. Heartbeat's built-in rules (such as `anon` for root and the group haclient) apply
 * only to requests that change something. Root and the daemon's own user are always admitted, since they could stop the
 * daemon anyway.
 */
import { failure, type Result, success } from '../../base/result.ts';

export interface AccessRule {
  readonly client: string;
  readonly uids: readonly number[];
  readonly gids: readonly number[];
}

export interface ClientAccess {
  /** The rules from ha.cf. */
  readonly rules: readonly AccessRule[];
  readonly builtIn: readonly AccessRule[];
  /** The user that the daemon runs as. */
  readonly ownerUid: number;
}

export interface ClientUser {
  readonly uid: number;
  /** The primary and supplementary group IDs. */
  readonly gids: readonly number[];
}

export interface ClientRequest {
  readonly client: string;
  readonly verb: string;
  /** True if the request changes nothing. */
  readonly reads: boolean;
}

/** The name under which a client without a name is checked. */
export const anonymousClient = 'anon';
const fallback = 'default';

/** The rules that are built into Heartbeat 3.0.6. */
export const builtInClients: readonly { client: string; users: readonly string[]; groups: readonly string[] }[] = [
  { client: 'ipfail', users: ['hacluster'], groups: [] },
  { client: 'ccm', users: ['hacluster'], groups: [] },
  { client: 'ping', users: [], groups: ['haclient'] },
  { client: 'lha-snmpagent', users: ['root'], groups: [] },
  { client: anonymousClient, users: ['root'], groups: ['haclient'] },
];

export function admitClient(access: ClientAccess, request: ClientRequest, user: ClientUser | undefined): Result<void> {
  const rule = ruleFor(access, request);
  if (rule === undefined) return success(undefined);
  const { client, verb } = request;
  if (user === undefined) return failure('client-unidentified', { client, verb });
  if (user.uid === 0 || user.uid === access.ownerUid) return success(undefined);
  const listed = rule.uids.includes(user.uid) || user.gids.some((gid) => rule.gids.includes(gid));
  return listed ? success(undefined) : failure('client-refused', { client, verb, uid: user.uid, rule: rule.client });
}

function ruleFor({ rules, builtIn }: ClientAccess, { client, reads }: ClientRequest): AccessRule | undefined {
  const named = (list: readonly AccessRule[], name: string) => list.find((rule) => rule.client === name);
  const own = named(rules, client);
  if (own !== undefined) return own;
  const known = named(builtIn, client);
  return known === undefined ? named(rules, fallback) : reads ? undefined : known;
}
