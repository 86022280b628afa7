/**
 * Passes each alert to the recipients that are subscribed to it: `alert_mail`, `alert_webhook`, `alert_agent`, and the
 * alerts of the CIB. An alert agent is run once (`agent-call.ts`). Mails and webhooks go through the outbox, which
 * retries them, and which is saved for the next daemon.
 */

import { randomUUID } from 'node:crypto';
import { maskData } from '../../core/base/secret.ts';
import type { AlertAgent, AlertTarget } from '../../core/config/configuration.ts';
import { describeAlertTarget } from '../../core/config/messages/effective-values.ts';
import { withinMs } from '../../io/system/within.ts';
import type { Disk } from '../../ports/disk.ts';
import type { Log } from '../../ports/log.ts';
import { type Alert, reportsProblem, type VerdictAlert } from '../../protocol/alerts.ts';
import type { ClusterModel } from '../../protocol/cluster-model.ts';
import type { WorkNote } from '../../protocol/planned-work.ts';
import type { Activity } from '../activity.ts';
import type { DaemonAlarm } from '../daemon-alarms.ts';
import { guardedReport } from '../reporting-guard.ts';
import { agentCall } from './agent-call.ts';
import type { AlertContext } from './alert-environment.ts';
import { attemptDelivery, type DeliveryParts, type MessageTarget, recipientKey } from './delivery.ts';
import { DeliveryAlarms } from './delivery-alarms.ts';
import { combined, Incident, repeatMs, type TimedAlert } from './incident.ts';
import { Outbox, type Queues } from './outbox.ts';
import { OutboxFile } from './outbox-file.ts';
import { deliveryMessage, PeerDeliveries, peersTurnMs } from './peer-deliveries.ts';
import { remember } from './pending.ts';
import { PlannedWork, type WorkHost } from './planned-work.ts';
import { watchVerdict } from './verdict-watcher.ts';

export interface AlertsOptions extends DeliveryParts {
  /** The state directory. It must not share its queue of writes with the records for which a failover waits. */
  readonly disk: Disk;
  readonly nowMs: () => number;
  /** Builds the model of the cluster's state, whose verdict is watched. Without it, mails wait for no verdict. */
  readonly model?: () => ClusterModel | undefined;
  readonly toPeer?: (message: string) => void;
  readonly workHost?: WorkHost;
  readonly activity: Activity;
  readonly log: Log;
}

export interface Alerts {
  /** Takes over the alerts that the previous daemon left. New alerts are held until then, so that the order is kept. It also begins to watch the verdict. */
  open(): Promise<void>;
  send(alert: Alert): void;
  receive(message: string): void;
  readonly work: PlannedWork;
  noteWork(note: WorkNote): Promise<void>;
  /** One alarm for each recipient whose last alert was not delivered. */
  alarms(): readonly DaemonAlarm[];
  /** Handles `pairbeat cleanup`. */
  clearAlarms(): void;
  /** Saves the waiting alerts now, because the daemon is about to be replaced. */
  save(): Promise<void>;
  /** Gives the alerts that are on their way a few seconds, and saves the rest, because the daemon is stopping. */
  finish(): Promise<void>;
}

/** A hung disk delays alerts, a stop or a restart for no longer than this. */
const diskWaitMs = 2000;
const finishWaitMs = 5000;
const finishPollMs = 50;
/** The limit on alerts that are held until `open` has ended. */
const heldMax = 2000;

export function createAlerts(options: AlertsOptions): Alerts {
  const { configuration, host, log, nowMs } = options;
  const targetOf = (recipient: string): MessageTarget | undefined =>
    messageTargets().find((target) => recipientKey(target) === recipient);
  const alarms = new DeliveryAlarms(options);
  const outbox: Outbox = new Outbox({
    // The outbox tries only recipients that `nameOf` has just found.
    async attempt(recipient, waiting) {
      const target = targetOf(recipient)!;
      const receipt = await attemptDelivery(options, target, waiting);
      if (receipt.outcome === 'delivered') alarms.delivered(target);
      else alarms.failed(target, receipt.reason);
      if (receipt.outcome === 'delivered' && waiting.alert.kind === 'verdict')
        options.toPeer?.(deliveryMessage(recipient, waiting.alert));
      return receipt;
    },
    nameOf(recipient) {
      const target = targetOf(recipient);
      return target === undefined ? undefined : describeAlertTarget(target);
    },
    changed: () => file.saveSoon(),
    nowMs,
    log,
  });
  const file = new OutboxFile(options.disk, log, undelivered);
  // The alerts are numbered, so that a recipient can put them in order.
  let sequence = 0;
  let held: TimedAlert[] | undefined = [];
  let verdict: { readonly alert: VerdictAlert; readonly wallMs: number; readonly timer: NodeJS.Timeout } | undefined;
  let isVerdictChanging = false;
  const failedStartsMs = new Map<string, number>();
  const deliveries = new PeerDeliveries();
  const incident = new Incident({
    nowMs,
    awaitsVerdict: () => isVerdictChanging || verdict !== undefined,
    ended: endIncident,
  });
  const model = guardedReport('the verdict', log, () => (messageTargets().length > 0 ? options.model?.() : undefined));
  const work = new PlannedWork({
    ...options,
    ...(options.workHost ?? {
      bootId: '',
      hasPeerLeft: () => false,
      isCommandRunning: async () => false,
      recheck() {},
    }),
    node: configuration().localNode,
    model,
    send: (alert) => post({ alert: maskData(alert), wallMs: Date.now() }, messageTargets()),
  });

  /** Returns whether a start has failed again, with no success in between. */
  function isFailedRetry(alert: Alert): boolean {
    if (alert.kind !== 'resource' || alert.task !== 'start') return false;
    const lastMs = failedStartsMs.get(alert.resource);
    failedStartsMs.delete(alert.resource);
    if (!reportsProblem(alert)) return false;
    remember(failedStartsMs, alert.resource, nowMs());
    return lastMs !== undefined && nowMs() - lastMs < repeatMs;
  }

  function dispatch(event: Alert, wallMs: number): void {
    const planned = work.explain(event);
    const alert = planned === undefined ? event : { ...event, planned };
    const targets = configuration().alerting.targets.filter((target) => isSubscribed(target, alert));
    const prompt = targets.filter(({ kind }) => kind !== 'mail' || options.model === undefined);
    post({ alert, wallMs }, isFailedRetry(alert) ? prompt.filter(({ kind }) => kind !== 'webhook') : prompt);
    if (prompt.length === targets.length) return;
    incident.add({ alert, wallMs });
    file.saveSoon();
  }

  /** Includes what is still being collected, so that the next daemon sends it after a crash. */
  function undelivered(): Queues {
    const queues = new Map(outbox.queues);
    for (const [at, event] of [combined(incident.events), verdict].entries()) {
      if (event === undefined) continue;
      const waiting = { id: randomUUID(), alert: event.alert, wallMs: event.wallMs, sequence: sequence + 1 + at };
      const targets = messageTargets().filter((one) =>
        event === verdict ? isSubscribed(one, event.alert) : one.kind === 'mail',
      );
      for (const key of new Set(targets.map(recipientKey))) queues.set(key, [...(queues.get(key) ?? []), waiting]);
    }
    return queues;
  }

  function onVerdict(alert: VerdictAlert): void {
    work.explain(alert);
    if (verdict !== undefined) endIncident();
    const isSecond = model()?.nodes.some(({ name, online }) => online && name < alert.node) === true;
    verdict = { alert, wallMs: Date.now(), timer: setTimeout(endIncident, isSecond ? peersTurnMs : 0).unref() };
    file.saveSoon();
  }

  /** Sends the collected events by mail, and the waiting verdict to those who have not got it from the peer. */
  function endIncident(): void {
    const [events, due] = [incident.take(), verdict];
    verdict = undefined;
    clearTimeout(due?.timer);
    file.saveSoon();
    const targets = messageTargets();
    const mails = targets.filter(({ kind }) => kind === 'mail');
    if (due === undefined) return post(combined(events), mails);
    const informed = targets.filter((target) => deliveries.take(recipientKey(target), due.alert, nowMs()));
    const others = targets.filter((target) => !informed.includes(target));
    const mail = combined([...events, due])!;
    const earlier = combined(events);
    post(
      due,
      others.filter(({ kind }) => kind !== 'mail'),
    );
    if (due.alert.planned !== undefined) return post(earlier, mails);
    post(
      { ...mail, alert: { ...due.alert, text: mail.alert.text, ...(earlier && { incident: earlier.alert.text }) } },
      mails.filter((one) => others.includes(one)),
    );
    if (events.some(({ alert }) => reportsProblem(alert)))
      post(
        earlier,
        mails.filter((one) => informed.includes(one)),
      );
  }

  function post(event: TimedAlert | undefined, targets: readonly AlertTarget[]): void {
    if (event === undefined || targets.length === 0) return;
    const { alert, wallMs } = event;
    const { nodes } = configuration();
    sequence++;
    const waiting = { id: randomUUID(), alert, sequence, wallMs };
    const recipients = new Set(targets.filter((target) => target.kind !== 'agent').map(recipientKey));
    for (const recipient of recipients) outbox.add(recipient, waiting);
    for (const target of targets.filter((target) => target.kind === 'agent'))
      runAgent(target, { ...waiting, nodes: [...nodes].sort() });
  }

  function runAgent(agent: AlertAgent, context: AlertContext): void {
    const call = agentCall(agent, context, configuration().alerting);
    if (!call.ok) {
      const { reason, how } = call.problem.fields;
      log.write('warning', call.problem);
      alarms.failed(agent, String(reason ?? how));
      return;
    }
    host.runHook(call.value, (outcome) => {
      if (outcome === undefined) alarms.failed(agent, 'its queue was full, or the agent host was lost');
      else if (outcome.kind === 'succeeded') alarms.delivered(agent);
      else alarms.failed(agent, outcome.said ? `${outcome.how}: ${outcome.said}` : outcome.how);
    });
  }

  async function restore(): Promise<void> {
    for (const { recipients, ...waiting } of await file.load()) {
      sequence = Math.max(sequence, waiting.sequence);
      // The age is negative if the date has been set back.
      const ageMs = Math.max(0, Date.now() - waiting.wallMs);
      for (const recipient of recipients) outbox.add(recipient, waiting, ageMs);
    }
  }

  const messageTargets = (): MessageTarget[] => configuration().alerting.targets.filter((one) => one.kind !== 'agent');
  let stopWatching = (): void => {};

  async function save(): Promise<void> {
    endIncident();
    await withinMs(diskWaitMs, file.save());
  }

  return {
    async open() {
      await withinMs(
        diskWaitMs,
        restore().then(() => work.open()),
      );
      const alerts = held ?? [];
      held = undefined;
      for (const { alert, wallMs } of alerts) dispatch(alert, wallMs);
      stopWatching = watchVerdict({
        ...options,
        node: configuration().localNode,
        model,
        plannedBy: (condition) => work.taskOfCondition(condition),
        send: (alert) => onVerdict(maskData(alert)),
        judged(isPending) {
          isVerdictChanging = isPending;
        },
      });
    },
    send(alert) {
      if (held !== undefined && held.length < heldMax) held.push({ alert, wallMs: Date.now() });
      else dispatch(alert, Date.now());
    },
    work,
    noteWork: async (note) => void (await withinMs(diskWaitMs, work.take(note))),
    receive: (message) => deliveries.receive(message, nowMs()),
    alarms: () => alarms.list(),
    clearAlarms: () => alarms.clear(),
    save,
    async finish() {
      stopWatching();
      // The alerts of the daemon's last step are still deferred (`deferredAlerts`).
      await new Promise(setImmediate);
      endIncident();
      work.reportResult();
      for (let waitedMs = 0; outbox.isDelivering && waitedMs < finishWaitMs; waitedMs += finishPollMs)
        await new Promise((resolve) => setTimeout(resolve, finishPollMs));
      await save();
    },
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
        // The name of a resource in haresources includes its arguments.
        send(maskData(alert));
      } catch (error) {
        log.write('error', { code: 'hook-failed', fields: { hook: 'alert', how: String(error) } });
      }
    });
  };
}

const defaultAlertKinds: NonNullable<AlertAgent['eventKinds']> = ['node', 'fencing', 'resource'];

/**
 * Returns true if the recipient gets this alert. An agent gets the kinds that it subscribed to. Mails and webhooks get
 * all alerts except attribute changes and successful operations, but a planned event causes no mail.
 */
function isSubscribed(target: AlertTarget, alert: Alert): boolean {
  if (target.kind === 'mail' && alert.planned !== undefined) return false;
  if (target.kind !== 'agent')
    return alert.kind !== 'attribute' && (alert.kind !== 'resource' || reportsProblem(alert));
  // `eventKinds` lists the kinds of alert that the agent has selected, and `attributes` the attribute names.
  const { eventKinds = defaultAlertKinds, attributes } = target;
  if (!eventKinds.some((kind) => kind === alert.kind)) return false;
  return alert.kind !== 'attribute' || attributes === undefined || attributes.includes(alert.name);
}
