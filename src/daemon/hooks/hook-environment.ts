/**
 * Builds the environment of a hook in /etc/ha.d/rc.d, with the variables that Heartbeat's `harc` set. Every field of
 * the cluster message becomes `HA_<field>`, and every directive of ha.cf becomes `HA_<directive>`. Although the fields
 * come from an authenticated peer, their names and values are filtered and limited in size, and no shell interprets
 * them.
 */
import { join } from 'node:path';
import type { Configuration } from '../../core/config/configuration.ts';
import type { ClusterEvent } from '../../core/node/effects.ts';

/** The maximum number of message fields that become variables. */
const fieldsMax = 64;
const valueBytesMax = 4096;

export interface HookContext {
  readonly configuration: Configuration;
  /** True if the peer is not up. Scripts then get HA_DONTASK, so that they do not wait for it. */
  readonly alone: boolean;
  /** The command that has caused the event. */
  readonly planned?: string | undefined;
}

export function hookEnvironment({ fields, formerStatus }: ClusterEvent, context: HookContext): Record<string, string> {
  const { configuration, alone, planned } = context;
  const { directory, localNode, autoFailback, logging, parameters } = configuration;
  const variables: Record<string, string> = {};
  // `parameters` holds the directives of ha.cf by name. A message field of the same name overrides a directive.
  for (const [name, value] of Object.entries(parameters)) variables[`HA_${name}`] = printable(value);
  for (const [name, value] of Object.entries(fields).slice(0, fieldsMax)) {
    // All protocol fields are in lower case. Upper-case names are dropped, because variables such as HA_BIN and HA_DIR
    // control the scripts.
    if (!/^[a-z0-9_]{1,64}$/.test(name)) continue;
    variables[`HA_${name}`] = printable(value);
  }
  return {
    ...variables,
    // HA_OSTATUS is the node's status before this event. It is left out if the event gives none.
    ...(formerStatus === '' ? {} : { HA_OSTATUS: printable(formerStatus) }),
    HA_CURHOST: localNode,
    // Heartbeat set this for both `auto_failback on` and `off`, which replaced its older `nice_failback` directive.
    ...(autoFailback === 'legacy' ? {} : { HA_NICEFAILBACK: 'yes' }),
    ...(alone ? { HA_DONTASK: 'yes' } : {}),
    ...(planned === undefined ? {} : { HA_PLANNED: printable(planned) }),
    HA_DIR: directory,
    HA_FUNCS: join(directory, 'shellfuncs'),
    HA_RCDIR: join(directory, 'rc.d'),
    HA_LOGFILE: logging.logfile ?? '/dev/null',
    HA_DEBUGLOG: logging.debugfile ?? logging.logfile ?? '/dev/null',
    HA_LOGFACILITY: logging.facility ?? 'none',
    // The logging functions in `shellfuncs` then write to the destinations above, and not through `ha_logd`.
    HA_LOGD: 'no',
    HA_DATEFMT: '%Y/%m/%d_%T\t',
    HA_debug: String(logging.debug),
  };
}

/**
 * Replaces control characters other than tab and newline, and limits the length. A variable cannot contain NUL, and no
 * valid field contains the others.
 */
function printable(value: string): string {
  const clean = value.replace(/[\u0000-\u0008\u000b-\u001f\u007f]/g, ' ');
  return Buffer.byteLength(clean) <= valueBytesMax ? clean : Buffer.from(clean).subarray(0, valueBytesMax).toString();
}
