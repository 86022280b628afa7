/**
 * Defines alerts: the cluster events that the daemon sends to alert agents, by mail and to webhooks. For mail and
 * webhooks the daemon starts the program `alert-sender` and passes it a `Message` as JSON. Webhook receivers see the
 * `Alert` object, so its fields must stay stable.
 */
import type { Verdict } from './cluster-model.ts';

export type Alert =
  | NodeAlert
  | FencingAlert
  | ResourceAlert
  | AttributeAlert
  | GroupAlert
  | AlarmAlert
  | VerdictAlert
  | WitnessAlert
  | WorkAlert
  | TestAlert;

interface Common {
  /** The node that the alert is about. */
  readonly node: string;
  /** A description of one line, for people. */
  readonly text: string;
  /** The command that has caused the event, such as `patch`. */
  readonly planned?: string;
}

export interface NodeAlert extends Common {
  readonly kind: 'node';
  readonly state: 'member' | 'lost';
}

export interface FencingAlert extends Common {
  readonly kind: 'fencing';
  readonly action: string;
  readonly succeeded: boolean;
}

/** Reports the result of an operation on a resource. */
export interface ResourceAlert extends Common {
  readonly kind: 'resource';
  /** The ID from the CIB, or the resource as haresources spells it. */
  readonly resource: string;
  readonly task:
    | 'start'
    | 'stop'
    | 'monitor'
    | 'promote'
    | 'demote'
    | 'migrate_to'
    | 'migrate_from'
    | 'reload-agent'
    | 'notify';
  readonly outcome: 'done' | 'failed' | 'timeout' | 'unknown';
  /** The agent's OCF exit code. */
  readonly exitCode: number;
  /** The expected exit code. Default: 0. */
  readonly targetExitCode?: number;
  /** The interval of a recurring monitor. Default: 0. */
  readonly intervalMs?: number;
  readonly tookMs: number;
}

/** Reports a changed node attribute. It is sent only to alert agents that select attribute events. */
export interface AttributeAlert extends Common {
  readonly kind: 'attribute';
  readonly name: string;
  readonly value: string;
}

/**
 * Reports that a resource group has been started or restarted on a node. Group, alarm and verdict alerts go only to
 * mail and webhooks, because Pacemaker's alert agents do not know these kinds.
 */
export interface GroupAlert extends Common {
  readonly kind: 'group';
  readonly group: string;
}

/** Reports the beginning or end of an alarm: a lasting problem that `pairbeat status` shows, such as a full disk. */
export interface AlarmAlert extends Common {
  readonly kind: 'alarm';
  readonly code: string;
  readonly isOver: boolean;
}

/**
 * Reports what has become of a node that lost its peer, in a pair with a witness. Like an alarm, it goes only to mail
 * and webhooks. The loss of the witness itself is the alarm `witness-lost`.
 */
export interface WitnessAlert extends Common {
  readonly kind: 'witness';
  /** The node has won the vote, its peer has, or its lease has ended. */
  readonly event: 'won' | 'outvoted' | 'expired';
}

/** Reports the begin or the result of a command that changes both hosts. It goes only to mail and webhooks. */
export interface WorkAlert extends Common {
  readonly kind: 'work';
  readonly task: string;
  readonly phase: 'began' | 'done' | 'failed';
}

/** The test that `pairbeat add alert` sends to a mail address or a webhook. */
export interface TestAlert extends Common {
  readonly kind: 'test';
}

/** `unprotected` means that everything serves, but the cluster cannot fail over. */
export const verdictConditions = ['healthy', 'degraded', 'unprotected', 'down'] as const;

/** Reports that the verdict on the whole cluster has changed. `reasons` has only the most serious ones. */
export interface VerdictAlert extends Common, Verdict {
  readonly kind: 'verdict';
  readonly condition: (typeof verdictConditions)[number];
  /** Only in a mail: the text of the events that came before this verdict. */
  readonly incident?: string;
}

/**
 * Returns whether the alert reports a problem rather than a recovery or a routine event. This selects the prefix of the
 * mail subject.
 */
export function reportsProblem(alert: Alert): boolean {
  switch (alert.kind) {
    case 'node':
      return alert.state === 'lost';
    case 'fencing':
      return !alert.succeeded;
    case 'resource':
      return alert.outcome !== 'done';
    case 'attribute':
    case 'group':
    case 'test':
      return false;
    case 'alarm':
      return !alert.isOver;
    case 'witness':
      return alert.event !== 'won';
    case 'work':
      return alert.phase === 'failed';
    case 'verdict':
      return alert.condition !== 'healthy';
  }
}

/**
 * One delivery for `alert-sender`. It is passed in the environment variable PAIRBEAT_ALERT, so that a secret URL does
 * not appear in the process list.
 */
export interface Message {
  readonly to: { readonly kind: 'mail'; readonly address: string } | { readonly kind: 'webhook'; readonly url: string };
  readonly smtp: string;
  readonly smtpTls?: 'opportunistic' | 'verify' | 'implicit';
  /** The sender reads the password itself, so that it passes through no other process. */
  readonly smtpLogin?: { readonly user: string; readonly passwordFile: string };
  readonly caFile?: string;
  readonly sender: string;
  readonly timeoutMs: number;
  readonly subject: string;
  readonly text: string;
  readonly alert: Alert;
  /** The node that sends the alert. */
  readonly reportedBy: string;
  /** Identifies the alert in all attempts. A daemon of an earlier release sends neither this nor `receiptFile`. */
  readonly id?: string;
  /** The file in which the sender reports the result. */
  readonly receiptFile?: string;
  readonly sequence: number;
  /** The time of the event, in ISO 8601. */
  readonly time: string;
}
