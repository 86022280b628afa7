/**
 * Sends each alert that `watcher.ts` detects to the configured recipients: `alert_mail`, `alert_webhook`,
 * `alert_agent`, and the alerts of the CIB. The daemon does not send anything itself. It asks the agent host to run the
 * alert agent, or the program `alert-sender` for mails and webhooks. Each recipient has its own queue, so that an
 * unresponsive mail server delays only its own mails.
 *
 * The agent host is the separate process that runs resource agents and other programs for the daemon.
 */
import type { AlertAgent, AlertTarget, Configuration } from '../../core/config/configuration.ts';
import { describeAlertTarget } from '../../core/config/messages/effective-values.ts';
import { productFile } from '../../io/system/product-files.ts';
import type { AgentHost, HookCall } from '../../ports/agents.ts';
import type { Log } from '../../ports/log.ts';
import { type Alert, type Message, reportsProblem } from '../../protocol/alerts.ts';
import { whyNotRun } from '../hooks/hook-list.ts';
import { type AlertContext, agentVariables } from './alert-environment.ts';

export interface AlertsOptions {
  readonly configuration: () => Configuration;
  readonly host: Pick<AgentHost, 'runHook'>;
  readonly log: Log;
}

export function createAlerts(options: AlertsOptions): (alert: Alert) => void {
  // The alerts of this daemon are numbered, so that a recipient can put them in order.
  let sequence = 0;
  return (alert) => {
    const configuration = options.configuration();
    const { targets } = configuration.alerting;
    if (targets.length === 0) return;
    sequence++;
    const nodes = [...configuration.nodes].sort();
    const context = { alert, sequence, wallMs: Date.now(), nodes };
    for (const target of targets) {
      if (!isSubscribed(target, alert)) continue;
      const call =
        target.kind === 'agent' ? agentCall(target, context, options) : senderCall(target, context, configuration);
      if (call !== undefined)
        options.host.runHook({ ...call, name: describeAlertTarget(target), queue: queueOf(target) });
    }
  };
}

/**
 * Wraps `send` so that it runs after the daemon has handled its current event, and so that its errors are only logged.
 * The daemon may be starting an address, and an alert must neither delay that start nor abort it with an exception.
 */
export function deferredAlerts(send: (alert: Alert) => void, log: Log): (alert: Alert) => void {
  return (alert) => {
    setImmediate(() => {
      try {
        send(alert);
      } catch (error) {
        log.write('error', { code: 'hook-failed', fields: { hook: 'alert', how: String(error) } });
      }
    });
  };
}

const defaultAlertKinds: NonNullable<AlertAgent['eventKinds']> = ['node', 'fencing', 'resource'];

/**
 * Returns true if the recipient gets this alert. An agent gets the kinds that it subscribed to. Mails and webhooks get
 * all alerts except attribute changes and successful operations.
 */
function isSubscribed(target: AlertTarget, alert: Alert): boolean {
  if (target.kind !== 'agent')
    return alert.kind !== 'attribute' && (alert.kind !== 'resource' || reportsProblem(alert));
  // `eventKinds` lists the kinds of alert that the agent has selected, and `attributes` the attribute names.
  const { eventKinds = defaultAlertKinds, attributes } = target;
  if (!eventKinds.some((kind) => kind === alert.kind)) return false;
  return alert.kind !== 'attribute' || attributes === undefined || attributes.includes(alert.name);
}

/** Names the recipient's queue in the agent host. Programs in the same queue run one after another. */
const queueOf = (target: AlertTarget): string => `alert ${JSON.stringify(target)}`;

function agentCall(
  target: AlertAgent,
  context: AlertContext,
  { configuration, log }: AlertsOptions,
): HookCall | undefined {
  const reason = whyNotRun(target.file);
  if (reason !== undefined) {
    const { file: hook } = target;
    // An empty reason means that the file is missing or not executable. Any other says why it is unsafe to run as root.
    const missing = { code: 'hook-failed', fields: { hook, how: 'there is no such executable' } };
    log.write('warning', reason === '' ? missing : { code: 'hook-unsafe', fields: { hook, reason } });
    return undefined;
  }
  const { timeoutMs = configuration().alerting.timeoutMs } = target;
  // As in Pacemaker, the agent gets the alert in `CRM_alert_*` environment variables.
  return { file: target.file, args: [], environment: agentVariables(context, target), timeoutMs };
}

/** The sender process gets this much more than its own timeout, so that it can report the error before it is killed. */
const graceMs = 2000;

function senderCall(
  target: Exclude<AlertTarget, { kind: 'agent' }>,
  { alert, sequence, wallMs }: AlertContext,
  { alerting, localNode }: Configuration,
): HookCall {
  const message: Message = {
    to: target.kind === 'mail' ? { kind: 'mail', address: target.to } : target,
    smtp: alerting.smtp,
    sender: alerting.sender,
    timeoutMs: alerting.timeoutMs,
    subject: `${reportsProblem(alert) ? 'PROBLEM' : 'OK'} ${localNode}: ${alert.text}`,
    text: alert.text,
    alert,
    reportedBy: localNode,
    sequence,
    time: new Date(wallMs).toISOString(),
  };
  return {
    file: process.execPath,
    args: [productFile('dist/bin/alert-sender.js')],
    environment: { PAIRBEAT_ALERT: JSON.stringify(message) },
    timeoutMs: alerting.timeoutMs + graceMs,
  };
}
