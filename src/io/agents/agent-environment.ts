/**
 * The environment of an agent: nothing is inherited. Names as in the OCF Resource Agent API 1.1 and as Heartbeat's
 * scripts know them (HA_*). A marker names the operation, so that a restarted host recognises what it left behind.
 */
import { join } from 'node:path';
import { instanceOf } from '../../core/config/crm-configuration.ts';
import { timeoutForAgents } from '../../core/config/resources/default-timeout.ts';
import type { Operation } from '../../ports/agents.ts';
import type { AgentCall } from '../../ports/planner.ts';
import type { HostSettings } from './host-settings.ts';

const searchPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

export const operationMarker = 'PAIRBEAT_OPERATION';
export const actionVariable = 'OCF_RESKEY_CRM_meta_name';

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
    // As the stock agents have it: they make directories only below it, and their paths begin with this spelling.
    HA_VARRUN: '/var/run',
    HA_debug: '0',
    ...settings.environment,
    [operationMarker]: token,
  };
}

export function ocfEnvironment(
  settings: HostSettings,
  token: string,
  operation: Operation,
  parameters: Readonly<Record<string, string>>,
  call?: AgentCall,
): Record<string, string> {
  const name = operation.action === 'status' ? 'monitor' : operation.action;
  const intervalMs = operation.intervalMs ?? 0;
  const operationParameters = call?.operations?.[`${name} ${intervalMs}`] ?? {};
  const checkLevel = operationParameters['OCF_CHECK_LEVEL'];
  const { kind, written, args, type } = operation.resource;
  // As it was started: what has another name by now has its notes under the former one.
  const instance = kind === 'call' ? instanceOf(written) : (call?.resource ?? args[0] ?? type);
  return {
    ...agentEnvironment(settings, token),
    OCF_RA_VERSION_MAJOR: '1',
    OCF_RA_VERSION_MINOR: '1',
    OCF_ROOT: settings.ocfRoot,
    OCF_RESOURCE_INSTANCE: instance,
    OCF_RESOURCE_TYPE: call?.type ?? type,
    OCF_RESOURCE_PROVIDER: call?.provider ?? 'heartbeat',
    OCF_EXIT_REASON_PREFIX: 'ocf-exit-reason:',
    OCF_OUTPUT_FORMAT: 'text',
    // Below this version agents would call crm_master, which only crm mode has.
    OCF_RESKEY_crm_feature_set: '3.10.0',
    OCF_RESKEY_CRM_meta_timeout: String(timeoutForAgents(operation.timeoutMs)),
    // 0 tells an agent that it is only asked whether something runs: many look less closely then.
    OCF_RESKEY_CRM_meta_interval: String(intervalMs),
    [actionVariable]: name,
    ...(checkLevel === undefined ? {} : { OCF_CHECK_LEVEL: checkLevel }),
    ...withPrefix('OCF_RESKEY_CRM_meta_', { ...call?.told, ...operation.told }),
    ...withPrefix('OCF_RESKEY_', { ...parameters, ...operationParameters }),
  };
}

function withPrefix(prefix: string, values: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [`${prefix}${name}`, value]));
}
