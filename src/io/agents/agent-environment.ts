/**
 * Builds the environment in which agents, hooks and respawn programs run. Nothing is inherited from the agent host. The
 * variable names are those of the OCF Resource Agent API 1.1, and the `HA_*` names that Heartbeat's scripts use.
 * `PAIRBEAT_OPERATION` holds a token for the operation, by which the next agent host recognizes processes that a
 * crashed one left behind.
 *
 * The agent host is the separate process that runs resource agents and outlives the daemon.
 */
import { join } from 'node:path';
import { instanceOf, promotedRole } from '../../core/config/crm-configuration.ts';
import { timeoutForAgents } from '../../core/config/resources/default-timeout.ts';
import type { Operation } from '../../ports/agents.ts';
import type { AgentCall } from '../../ports/planner.ts';
import type { HostSettings } from './host-settings.ts';

const searchPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

export const operationMarker = 'PAIRBEAT_OPERATION';

export function agentEnvironment(
  settings: Pick<HostSettings, 'haDir' | 'agentStateDir' | 'environment'>,
  token: string,
): Record<string, string> {
  return {
    PATH: searchPath,
    LANG: 'C',
    HA_DIR: settings.haDir,
    HA_FUNCS: join(settings.haDir, 'shellfuncs'),
    HA_RCDIR: join(settings.haDir, 'rc.d'),
    HA_SBIN_DIR: '/usr/sbin',
    HA_RSCTMP: settings.agentStateDir,
    // The stock agents create directories only below this path, and their paths begin with exactly this spelling.
    HA_VARRUN: '/var/run',
    HA_debug: '0',
    ...settings.environment,
    [operationMarker]: token,
  };
}

/**
 * `call` has the agent's type, provider and meta attributes. It is absent for a haresources entry
 * `OCF::type::instance`, whose first argument is the instance.
 */
export function ocfEnvironment(
  settings: HostSettings,
  token: string,
  operation: Operation,
  parameters: Readonly<Record<string, string>>,
  call?: AgentCall,
): Record<string, string> {
  const name = ocfActionOf(operation);
  const intervalMs = operation.intervalMs ?? 0;
  // In crm mode (`call`), one operation can have parameters of its own, stored under a key such as `monitor 10000`.
  const key = `${name} ${intervalMs}`;
  const operationParameters = call?.operations?.[key] ?? {};
  const checkLevel = operationParameters['OCF_CHECK_LEVEL'];
  const { kind, written, args, type } = operation.resource;
  // A resource of crm mode (the kind `call`) keeps the name that it was started with (`written`) even if it is renamed,
  // because its state files have that name. `instanceOf` maps a Promoted role to its clone instance.
  const instance = kind === 'call' ? instanceOf(written) : (call?.resource ?? args[0] ?? type);
  const common = agentEnvironment(settings, token);
  return {
    ...(kind === 'call' ? pacemakerVariables(common) : {}),
    ...common,
    OCF_RA_VERSION_MAJOR: '1',
    OCF_RA_VERSION_MINOR: '1',
    OCF_ROOT: settings.ocfRoot,
    OCF_RESOURCE_INSTANCE: instance,
    OCF_RESOURCE_TYPE: call?.type ?? type,
    OCF_RESOURCE_PROVIDER: call?.provider ?? 'heartbeat',
    OCF_EXIT_REASON_PREFIX: 'ocf-exit-reason:',
    OCF_OUTPUT_FORMAT: 'text',
    // Below this version agents would call `crm_master`, which exists only in crm mode.
    OCF_RESKEY_crm_feature_set: '3.10.0',
    // `timeoutForAgents` reports 60 s in place of the default timeout, because some agents wait for most of their
    // timeout before they kill a process. Any other timeout is passed as it is.
    OCF_RESKEY_CRM_meta_timeout: String(timeoutForAgents(operation.timeoutMs)),
    // An interval of 0 marks a probe. Many agents check less thoroughly then. Pacemaker leaves these two out of some
    // calls, but earlier releases always set them, and users' agents may rely on that.
    OCF_RESKEY_CRM_meta_interval: String(intervalMs),
    OCF_RESKEY_CRM_meta_name: name,
    ...(checkLevel === undefined ? {} : { OCF_CHECK_LEVEL: checkLevel }),
    ...withPrefix('OCF_RESKEY_CRM_meta_', {
      ...call?.metaAttributes,
      ...call?.operationMeta?.[key],
      ...operation.metaAttributes,
    }),
    ...withPrefix('OCF_RESKEY_', { ...parameters, ...operationParameters }),
  };
}

/** The further names under which Pacemaker passes its log settings. */
const logAliases = {
  HA_debug: ['PCMK_debug'],
  HA_LOGFACILITY: ['HA_logfacility', 'PCMK_LOGFACILITY', 'PCMK_logfacility'],
  HA_LOGFILE: ['HA_logfile', 'PCMK_LOGFILE', 'PCMK_logfile'],
};

function pacemakerVariables(common: Readonly<Record<string, string>>): Record<string, string> {
  const variables: Record<string, string> = { LC_ALL: 'C' };
  for (const [name, aliases] of Object.entries(logAliases)) {
    const value = common[name];
    if (value !== undefined) for (const alias of aliases) variables[alias] = value;
  }
  return variables;
}

/** Pairbeat uses Heartbeat's name `status` for `monitor`, and starts and stops a Promoted role like a resource. */
function ocfActionOf({ action, resource }: Operation): string {
  if (action === 'status') return 'monitor';
  if (resource.kind !== 'call' || resource.args[1] !== promotedRole) return action;
  if (action === 'start') return 'promote';
  return action === 'stop' ? 'demote' : action;
}

function withPrefix(prefix: string, values: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [`${prefix}${name}`, value]));
}
