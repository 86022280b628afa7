/**
 * Reads one node's journal for `pairbeat timeline`, and summarizes each boot of the machine as an epoch. An epoch has
 * the notable moments, the periods in which resources ran, and the message times by which its clock is compared with
 * the peer's. It reads the recorded events and effects without replaying them, so it works for journals of any release.
 *
 * A journal is the daemon's recording of each step of its state machine: one event and the resulting effects. The agent
 * host is the separate process that runs resource agents; its guardian stops the resources if the daemon dies or hangs.
 * A generation is the increasing number of a daemon's run. A start carries evidence, the reason that allowed it;
 * `heldHere` means that its group already runs here, and `shared` that it may run on both nodes.
 */

import { type Microseconds, usPerMs } from '../../base/types.ts';
import type { LeaseView } from '../../lease/view.ts';
import type { HostHello, Operation, OperationResult } from '../../node/agents.ts';
import type { NodeEffect } from '../../node/effects.ts';
import type { NodeEvent } from '../../node/events.ts';
import { textOf } from '../../transport/codec/message.ts';
import { type LastStatus, noteStatus, unpackQuiet } from '../recording/quiet-steps.ts';
import { isStep, type JournalRecord, type SegmentRecord, type StepRecord } from '../records.ts';
import { type Episode, observe } from '../waterfall.ts';
import { type RunSpan, RunSpans } from './run-spans.ts';

export type Phase = 'detect' | 'decide' | 'fence' | 'lease' | 'stop' | 'start' | 'announce' | '';

export interface Moment {
  readonly us: Microseconds;
  readonly node: string;
  readonly phase: Phase;
  /** A code of the message catalogue, usually `moment-...`. */
  readonly code: string;
  readonly fields: Readonly<Record<string, string | number | boolean>>;
  /** For a start, the evidence that permitted it. */
  readonly evidence?: { readonly kind: string };
}

/** One boot of the machine. Its times can be compared only with each other. */
export interface Epoch {
  readonly bootId: string;
  readonly node: string;
  readonly peer: string;
  readonly segment: SegmentRecord;
  readonly moments: Moment[];
  /** The periods in which resources ran on this node. */
  readonly held: RunSpan[];
  readonly sent: MessageTime[];
  readonly received: MessageTime[];
  /** The failovers, for their phases (waterfall.ts). */
  readonly episodes: Episode[];
  /** The time of the last record. */
  lastUs: Microseconds;
}

/** The time at which a numbered message was sent or received. */
export interface MessageTime {
  readonly generation: number;
  readonly sequence: number;
  readonly us: Microseconds;
}

interface MutableEpoch extends Epoch {
  node: string;
  peer: string;
}

export interface EpochReader {
  take(record: JournalRecord): void;
  /** Closes the last epoch at the end of the journal, and returns all. */
  end(): readonly Epoch[];
}

export function createEpochReader(): EpochReader {
  const epochs: MutableEpoch[] = [];
  let runSpans = new RunSpans();
  const operations = new Map<number, Operation>();
  // The peer's last keepalive. Routine steps are stored packed (`steps`), and a keepalive there only as its changes.
  let last: LastStatus = { event: undefined };
  /** True while the daemon whose steps are read has started and has not recorded its exit. */
  let isDaemonRunning = false;
  /** True from a daemon's exit until the next one starts. It may still begin a segment in that time. */
  let hasExited = false;
  let lease: LeaseView | undefined;
  let isCrmMode = false;

  /** Begins a new epoch if the segment, which is one file of the journal, belongs to another boot. */
  function beginEpochOnNewBoot(segment: SegmentRecord): void {
    const current = epochs.at(-1);
    if (current?.bootId === segment.bootId) return;
    if (current !== undefined) closeEpoch(current);
    const { node = '', peer = '' } = current ?? {};
    epochs.push({
      bootId: segment.bootId,
      node,
      peer,
      segment,
      moments: [],
      held: [],
      sent: [],
      received: [],
      episodes: [],
      lastUs: segment.us,
    });
    runSpans = new RunSpans();
    isDaemonRunning = false;
    hasExited = false;
  }

  function closeEpoch(epoch: MutableEpoch): void {
    daemonGone(epoch);
    epoch.held.push(...runSpans.end(epoch.lastUs));
  }

  /** Notes that the daemon's records end without an exit: it was killed, or its machine died. */
  function daemonGone(epoch: MutableEpoch): void {
    if (isDaemonRunning) note(epoch, epoch.lastUs, '', 'moment-journal-ends', {});
    isDaemonRunning = false;
    operations.clear();
  }

  /** Corrects the end of the previous daemon, which has recorded no exit: it restarted in place, or the disk was full. */
  function endedOnPurpose(epoch: MutableEpoch): void {
    daemonGone(epoch);
    const end = epoch.moments.at(-1);
    if (end?.code === 'moment-journal-ends') epoch.moments.splice(-1, 1, { ...end, code: 'moment-exit' });
  }

  /** Returns the name that users know. In crm mode that is the CIB's ID, also for an address. */
  const nameOf = ({ group, resource }: Operation): string => (isCrmMode ? group : resource.written);

  function note(
    epoch: MutableEpoch,
    us: Microseconds,
    phase: Phase,
    code: string,
    fields: Moment['fields'],
    evidence?: { readonly kind: string },
  ): void {
    epoch.moments.push({ us, node: epoch.node, phase, code, fields, ...(evidence === undefined ? {} : { evidence }) });
  }

  function takeStep(epoch: MutableEpoch, { event, effects = [], said, digest }: StepRecord): void {
    const taken = event as NodeEvent;
    // If the event is a keepalive, it is stored in `last`, so that the packed ones after it can be restored.
    noteStatus(last, taken);
    takeEvent(epoch, taken);
    const started = new Set<string>();
    for (const effect of effects as readonly NodeEffect[]) takeEffect(epoch, taken.nowUs, effect, started);
    // A step without a state summary (`said`) or digest never finished: the daemon crashed in it.
    if (said === undefined && digest === undefined) note(epoch, taken.nowUs, '', 'moment-core-broke', {});
  }

  function takeEvent(epoch: MutableEpoch, event: NodeEvent): void {
    const { nowUs: us } = event;
    switch (event.type) {
      case 'boot':
        if (event.predecessor !== undefined && event.predecessor.end.kind !== 'crash') endedOnPurpose(epoch);
        return booted(epoch, us, event.generation, event.hello);
      // The first keepalive of the peer, or with `returning` the first after a silence.
      case 'peerHeard':
        noteReceived(epoch, event.generation, undefined, us);
        return note(epoch, us, '', event.returning ? 'moment-peer-returns' : 'moment-peer-heard', {
          peer: event.node,
          generation: event.generation,
        });
      case 'message':
        return noteReceivedMessage(epoch, event);
      // The daemon itself did not run for longer than the deadtime.
      case 'stall':
        return note(epoch, us, 'detect', 'moment-own-pause', { ms: event.gapUs / usPerMs });
      case 'command':
        // These two only send a script's message, or ask whether a client runs on the peer. They decide nothing.
        if (event.command.verb === 'say' || event.command.verb === 'askClient') return;
        return note(epoch, us, 'decide', 'moment-command', { who: event.who, verb: event.command.verb });
      case 'stopRequested':
        return note(epoch, us, 'decide', 'moment-stop-requested', {});
      case 'guardianActed':
        // This ends the run of each resource that the event's inventory omits or lists as `unknown`.
        runSpans.guardian(event.inventory, us);
        return note(epoch, us, 'stop', 'moment-guardian-acted', {});
      case 'lease':
        return leaseChanged(epoch, event);
      case 'hostLost':
        return note(epoch, us, '', 'moment-host-lost', { reason: event.reason });
      case 'operationResult':
        return operationEnded(epoch, event.result);
      default:
    }
  }

  function leaseChanged(epoch: MutableEpoch, { nowUs, view }: Extract<NodeEvent, { type: 'lease' }>): void {
    if (view?.hasVote === true && lease?.hasVote === false) note(epoch, nowUs, 'decide', 'moment-has-vote', {});
    if (view?.isValid === false && lease?.isValid === true) note(epoch, nowUs, 'lease', 'moment-lease-ended', {});
    lease = view;
  }

  function booted(epoch: MutableEpoch, us: Microseconds, generation: number, hello: HostHello): void {
    daemonGone(epoch);
    lease = undefined;
    isDaemonRunning = true;
    hasExited = false;
    // `hello` is the agent host's greeting to a new daemon, with the resources that it has started. `written` is their
    // ID.
    const running = hello.inventory.filter(({ state }) => state === 'running').map(({ resource }) => resource.written);
    runSpans.adopt(running, us);
    note(epoch, us, '', running.length > 0 ? 'moment-boot-adopts' : 'moment-boot', {
      generation,
      resources: running.join(' '),
    });
    if (hello.guardianActed) note(epoch, us, 'stop', 'moment-guardian-acted', {});
  }

  function noteReceivedMessage(epoch: MutableEpoch, event: Extract<NodeEvent, { type: 'message' }>): void {
    const sequence = Number.parseInt(textOf(event.message, 'seq') ?? '', 16);
    noteReceived(epoch, event.generation, sequence, event.nowUs);
  }

  function noteReceived(epoch: MutableEpoch, generation: number, sequence: number | undefined, us: Microseconds): void {
    if (sequence !== undefined && Number.isInteger(sequence)) epoch.received.push({ generation, sequence, us });
  }

  function operationEnded(epoch: MutableEpoch, result: OperationResult): void {
    const operation = operations.get(result.id);
    if (operation === undefined) return;
    operations.delete(result.id);
    const { action, resource, group } = operation;
    const { startedUs, finishedUs: us, announcedUs, outcome, reason } = result;
    const fields = { resource: nameOf(operation), group, ms: Math.max(0, us - startedUs) / usPerMs };
    if (outcome !== 'done')
      return note(epoch, us, action === 'stop' ? 'stop' : 'start', 'moment-failed', {
        ...{ ...fields, action, outcome },
        ...(reason === undefined ? {} : { reason }),
      });
    if (action === 'stop') {
      runSpans.stopped(resource.written, us);
      return note(epoch, us, 'stop', 'moment-stopped', fields);
    }
    // An address counts as running from its first announcement, which may precede the end of its start.
    runSpans.started(resource.written, Math.min(us, announcedUs ?? us));
    if (announcedUs !== undefined) note(epoch, announcedUs, 'announce', 'moment-announced', fields);
    note(epoch, us, 'start', 'moment-started', fields);
  }

  function takeEffect(epoch: MutableEpoch, us: Microseconds, effect: NodeEffect, started: Set<string>): void {
    switch (effect.type) {
      case 'operation': {
        const { operation, evidence } = effect;
        const { action, group, resource, id } = operation;
        if (action !== 'start' && action !== 'stop') return;
        operations.set(id, operation);
        if (action === 'stop') return note(epoch, us, 'stop', 'moment-stops', { resource: nameOf(operation), group });
        // This records whether the resource may run on both nodes. A restart in place does not tell, so it is skipped.
        if (evidence?.kind !== 'heldHere') runSpans.permitted(resource.written, evidence?.kind === 'shared');
        // The start of a group's first resource marks the decision. Evidence is shown only there and for a restart in
        // place, because the other starts repeat it.
        const first = operation.index === 0 && !started.has(group);
        started.add(group);
        const shown = first || evidence?.kind === 'heldHere' ? evidence : undefined;
        return note(
          epoch,
          us,
          first ? 'decide' : 'start',
          'moment-starts',
          { resource: nameOf(operation), group },
          shown,
        );
      }
      // This effect removes all service addresses at once. Each of its operations gets a result of its own.
      case 'releaseAddresses': {
        for (const operation of effect.operations) operations.set(operation.id, operation);
        if (effect.operations.length === 0) return;
        const resources = effect.operations.map(nameOf).join(' ');
        return note(epoch, us, 'stop', 'moment-releases', { resources });
      }
      case 'fence':
        return note(epoch, us, 'fence', 'moment-fences', {
          peer: effect.target,
          device: effect.device,
          action: effect.action,
        });
      // The effect `record` carries a milestone of a failover, such as a declared silence.
      case 'record':
        return takeMilestone(epoch, effect.record);
      case 'exit':
        isDaemonRunning = false;
        hasExited = true;
        // With `keepHost`, the agent host and its resources keep running for the next daemon.
        runSpans.exit(us, effect.keepHost);
        return note(epoch, us, '', 'moment-exit', {});
      default:
    }
  }

  function takeMilestone(epoch: MutableEpoch, record: Extract<NodeEffect, { type: 'record' }>['record']): void {
    const { us } = record;
    switch (record.kind) {
      case 'peerSilent': {
        const peer = record.node;
        note(epoch, record.lastHeardUs, 'detect', 'moment-last-heard', { peer });
        return note(epoch, us, 'detect', 'moment-peer-silent', { peer, ms: (us - record.lastHeardUs) / usPerMs });
      }
      case 'peerFenced': {
        const {
          node: peer,
          device = 'the fence device',
          outcome = record.confirmed ? 'confirmed' : 'failed',
          detail,
        } = record;
        const fields = { peer, device, outcome, ...(detail === undefined || detail === '' ? {} : { detail }) };
        return note(epoch, us, 'fence', record.confirmed ? 'moment-fenced' : 'moment-fence-failed', fields);
      }
      case 'peerLeaseEnded': {
        const { node: peer, enforcement } = record;
        if (record.startedUs < us) note(epoch, record.startedUs, 'lease', 'moment-awaits-lease', { peer });
        return note(epoch, us, 'lease', 'peer-lease-ended', { peer, enforcement });
      }
      case 'handoverRequested':
        return note(epoch, us, 'decide', 'moment-handover', {
          from: record.from,
          to: record.to,
          reason: record.reason,
        });
      case 'handoverReleased':
        return note(epoch, us, 'stop', 'moment-released', { from: record.from });
      default:
    }
  }

  function takeOther(epoch: MutableEpoch, record: JournalRecord): void {
    if (record.kind === 'checkpoint') {
      last = { event: undefined };
      // A checkpoint is a copy of the whole state, and gives the names of the nodes.
      const { node } = (record.state ?? {}) as {
        node?: { options?: { self?: string; peer?: string }; crm?: unknown; lease?: LeaseView };
      };
      const names = node?.options;
      isCrmMode = node?.crm !== undefined;
      lease = node?.lease;
      if (names?.self !== undefined) epoch.node = names.self;
      if (names?.peer !== undefined) epoch.peer = names.peer;
      // Step 0 is the start of a new daemon, so the previous one is gone.
      if (record.step === 0) daemonGone(epoch);
      else isDaemonRunning = !hasExited;
    } else if (record.kind === 'packets' && record.said !== undefined) {
      // In a record of packet counts, `said` is this node's newest message and its send time.
      const newest = epoch.sent.at(-1);
      if (newest?.sequence !== record.said.sequence || newest.generation !== record.said.generation)
        epoch.sent.push(record.said);
    } else if (record.kind === 'steps') {
      for (const quiet of record.steps) {
        const event = unpackQuiet(last, quiet, record.fromUs);
        if (event?.type === 'message') noteReceivedMessage(epoch, event);
      }
    } else if (record.kind === 'lost') {
      // Records were dropped here, because they were too large or the disk was full or hung.
      note(epoch, record.us, '', 'moment-lost', { records: record.records });
    }
  }

  return {
    take(record) {
      if (record.kind === 'segment') beginEpochOnNewBoot(record);
      const epoch = epochs.at(-1);
      if (epoch === undefined) return;
      if (isStep(record)) takeStep(epoch, record);
      else takeOther(epoch, record);
      // `observe` updates the newest failover with the record, or begins another. It is given only the newest, because
      // it would drop old ones from a longer list.
      epoch.episodes.push(...observe(epoch.episodes.splice(-1), record));
      // A new daemon's segment header must not move `lastUs`, which marks the end of the previous daemon.
      if (record.kind !== 'segment' && record.kind !== 'checkpoint') epoch.lastUs = Math.max(epoch.lastUs, record.us);
    },
    end() {
      const current = epochs.at(-1);
      if (current !== undefined) closeEpoch(current);
      for (const { moments } of epochs) moments.sort((left, right) => left.us - right.us);
      return epochs;
    },
  };
}
