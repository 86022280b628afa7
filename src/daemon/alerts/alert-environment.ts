/**
 * Builds the environment of an alert agent. It has the `CRM_alert_*` variables that Pacemaker documents, so that agents
 * written for Pacemaker run unchanged. Every value is limited in length and stripped of control characters, and no
 * shell interprets it.
 */
import type { AlertAgent } from '../../core/config/configuration.ts';
import { ocfExitText } from '../../core/scheduler/ocf-exit-text.ts';
import type { Alert, ResourceAlert } from '../../protocol/alerts.ts';
import { productVersion } from '../version.ts';
import { formatTime } from './time-format.ts';

export interface AlertContext {
  readonly alert: Alert;
  /** The number of this alert among all alerts of this daemon. */
  readonly sequence: number;
  readonly wallMs: number;
  /** The node names in sorted order. A node's ID is its position here, counted from 1. */
  readonly nodes: readonly string[];
}

const textBytesMax = 4096;

export function agentVariables(
  context: AlertContext,
  { recipient, parameters, timestampFormat }: AlertAgent,
): Record<string, string> {
  const { alert, sequence, wallMs } = context;
  const seconds = Math.floor(wallMs / 1000);
  const microseconds = String(Math.round((wallMs % 1000) * 1000)).padStart(6, '0');
  const variables: Record<string, string> = {
    ...parameters,
    CRM_alert_version: productVersion,
    ...(recipient === undefined ? {} : { CRM_alert_recipient: recipient }),
    CRM_alert_kind: alert.kind,
    CRM_alert_node: alert.node,
    CRM_alert_node_sequence: String(sequence),
    CRM_alert_timestamp: formatTime(timestampFormat ?? '%H:%M:%S.%06N', new Date(wallMs)),
    CRM_alert_timestamp_epoch: String(seconds),
    CRM_alert_timestamp_usec: microseconds,
    ...(alert.planned === undefined ? {} : { CRM_alert_planned: alert.planned }),
    ...variablesOfKind(context),
  };
  return Object.fromEntries(Object.entries(variables).map(([name, value]) => [name, sanitize(value)]));
}

function variablesOfKind({ alert, nodes }: AlertContext): Record<string, string> {
  switch (alert.kind) {
    case 'node':
      return { CRM_alert_desc: alert.state, CRM_alert_nodeid: String(nodes.indexOf(alert.node) + 1) };
    case 'fencing':
      return { CRM_alert_desc: alert.text, CRM_alert_task: alert.action, CRM_alert_rc: alert.succeeded ? '0' : '1' };
    case 'resource': {
      const [status, description] = statusOf(alert);
      return {
        CRM_alert_rsc: alert.resource,
        CRM_alert_task: alert.task,
        CRM_alert_interval: String(alert.intervalMs ?? 0),
        CRM_alert_desc: description,
        CRM_alert_status: status,
        CRM_alert_rc: String(alert.exitCode),
        CRM_alert_target_rc: String(alert.targetExitCode ?? 0),
        CRM_alert_exec_time: String(alert.tookMs),
      };
    }
    case 'attribute':
      return {
        CRM_alert_attribute_name: alert.name,
        CRM_alert_attribute_value: alert.value,
        CRM_alert_nodeid: String(nodes.indexOf(alert.node) + 1),
      };
    // The kinds `group`, `alarm`, `verdict` and `witness` exist only in Pairbeat, and have just a description.
    default:
      return { CRM_alert_desc: alert.text };
  }
}

/**
 * Returns Pacemaker's status code and description of an operation. The status tells whether the agent ran to its end, so
 * it is 0 even if the agent reported a failure. The description is then that of the exit code.
 */
function statusOf({ outcome, exitCode }: ResourceAlert): readonly [status: string, description: string] {
  if (outcome === 'timeout') return ['2', 'Timed Out'];
  if (outcome === 'unknown') return ['4', 'error'];
  return ['0', ocfExitText(exitCode)];
}

/**
 * Replaces control characters with a space and limits the length. A variable cannot contain NUL, and an agent may print
 * the value on a terminal.
 */
function sanitize(text: string): string {
  const clean = text.replace(/\p{Cc}+/gu, ' ');
  return Buffer.byteLength(clean) <= textBytesMax ? clean : Buffer.from(clean).subarray(0, textBytesMax).toString();
}
