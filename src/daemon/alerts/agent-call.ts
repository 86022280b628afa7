/**
 * Builds the request with which the agent host, the separate process that runs programs for the daemon, runs an alert
 * agent for one alert. As in Pacemaker, the agent gets the alert in `CRM_alert_*` environment variables, and is not run
 * again if it fails. An agent of the CIB runs as `hacluster` (src/bin/alert-agent.ts), and one of pairbeat.conf as root.
 */
import type { AlertAgent } from '../../core/config/configuration.ts';
import { describeAlertTarget } from '../../core/config/messages/effective-values.ts';
import { productFile } from '../../io/system/product-files.ts';
import { findUserId } from '../../io/system/users.ts';
import type { HookCall } from '../../ports/agents.ts';
import type { Log } from '../../ports/log.ts';
import { disarmVariables } from '../../protocol/alert-variables.ts';
import { whyNotRun } from '../hooks/hook-list.ts';
import { type AlertContext, agentVariables } from './alert-environment.ts';

const cibAgentUser = 'hacluster';

/** Returns undefined, and logs why, if the agent must not be run. */
export function agentCall(
  agent: AlertAgent,
  context: AlertContext,
  defaultTimeoutMs: number,
  log: Log,
): HookCall | undefined {
  const { file, timeoutMs = defaultTimeoutMs } = agent;
  // A daemon that is not root cannot change its user, and has no rights to give away.
  const isUnprivileged = agent.isOfCluster === true && process.geteuid?.() === 0;
  let reason = whyNotRun(file);
  // The user is looked up only now, because most agents belong to root.
  if (reason !== undefined && isUnprivileged) reason = whyNotRun(file, findUserId(cibAgentUser));
  if (reason !== undefined) {
    // An empty reason means that the file is missing or not executable. Any other says why it is unsafe to run.
    const missing = { code: 'hook-failed', fields: { hook: file, how: 'there is no such executable' } };
    log.write('warning', reason === '' ? missing : { code: 'hook-unsafe', fields: { hook: file, reason } });
    return undefined;
  }
  // Programs in the same queue run one after another, so each recipient has its own.
  const common = { timeoutMs, name: describeAlertTarget(agent), queue: `alert ${JSON.stringify(agent)}` };
  const environment = agentVariables(context, agent);
  if (!isUnprivileged) return { ...common, file, args: [], environment };
  const args = [productFile('dist/bin/alert-agent.js'), cibAgentUser, file];
  return { ...common, file: process.execPath, args, environment: disarmVariables(environment) };
}
