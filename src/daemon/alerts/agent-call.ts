/**
 * Builds the request with which the agent host, the separate process that runs programs for the daemon, runs an alert
 * agent for one alert. As in Pacemaker, the agent gets the alert in `CRM_alert_*` environment variables, and is not run
 * again if it fails. src/bin/alert-agent.ts starts an agent whose user is not root.
 */
import { normalize } from 'node:path';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { AlertAgent, AlertingConfiguration } from '../../core/config/configuration.ts';
import { describeAlertTarget } from '../../core/config/messages/effective-values.ts';
import { judgeProgram } from '../../io/process/program-trust.ts';
import { productFile } from '../../io/system/product-files.ts';
import { findUserId } from '../../io/system/users.ts';
import type { HookCall } from '../../ports/agents.ts';
import { disarmVariables } from '../../protocol/alert-variables.ts';
import { type AlertContext, agentVariables } from './alert-environment.ts';

type AgentSettings = Pick<AlertingConfiguration, 'timeoutMs' | 'agentUsers'>;

export function alertUserOf(agent: AlertAgent, { agentUsers = [] }: AgentSettings): string {
  const setting =
    agentUsers.find(({ file }) => file !== undefined && normalize(file) === normalize(agent.file)) ??
    agentUsers.find(({ file }) => file === undefined);
  return setting?.user ?? (agent.isOfCluster === true ? 'hacluster' : 'root');
}

/** Problem codes: hook-failed, hook-unsafe. */
export function agentCall(agent: AlertAgent, context: AlertContext, settings: AgentSettings): Result<HookCall> {
  const { file, timeoutMs = settings.timeoutMs } = agent;
  const user = alertUserOf(agent, settings);
  // A daemon that is not root cannot change its user, and has no rights to give away.
  const isUnprivileged = user !== 'root' && process.geteuid?.() === 0;
  const verdict = judgeProgram({ file, args: [] }, { uid: isUnprivileged ? findUserId(user) : undefined });
  if (verdict.kind === 'missing') return failure('hook-failed', { hook: file, how: verdict.reason });
  if (verdict.kind === 'refused') return failure('hook-unsafe', { hook: file, reason: verdict.reason });
  // Programs in the same queue run one after another, so each recipient has its own.
  const common = { timeoutMs, name: describeAlertTarget(agent), queue: `alert ${JSON.stringify(agent)}` };
  const environment = agentVariables(context, agent);
  if (!isUnprivileged) return success({ ...common, file, args: [], environment });
  const args = [productFile('dist/bin/alert-agent.js'), user, file];
  return success({ ...common, file: process.execPath, args, environment: disarmVariables(environment) });
}
