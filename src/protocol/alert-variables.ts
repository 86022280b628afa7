/**
 * Carries the variables of an alert agent from the daemon through `alert-agent`, the program of root that starts the
 * agent as another user. The CIB may name any variable, such as `LD_PRELOAD` or `NODE_OPTIONS`, so the names have a prefix
 * in the environment of that program.
 */
type Variables = Readonly<Record<string, string | undefined>>;

const prefix = 'PAIRBEAT_FOR_AGENT_';

/** The `CRM_alert_*` variables mean nothing to other programs, and keep their names. */
export function disarmVariables(variables: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(variables).map(([name, value]) => [name.startsWith('CRM_alert_') ? name : prefix + name, value]),
  );
}

/** Removes the prefix. A restored variable replaces one of the same name. */
export function restoreVariables(environment: Variables): Variables {
  const entries = Object.entries(environment);
  const plain = entries.filter(([name]) => !name.startsWith(prefix));
  const disarmed = entries.filter(([name]) => name.startsWith(prefix));
  return Object.fromEntries([...plain, ...disarmed.map(([name, value]) => [name.slice(prefix.length), value])]);
}
