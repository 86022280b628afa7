/**
 * Follows the procedure that is running on the pair, and decides which alerts it explains. Those are marked, and cause no
 * mail. The node of the command instead mails the begin, once the work has a visible effect, and the result.
 *
 * Any alert that the work does not explain ends the quiet on this node. So does the end of the command, and each limit below.
 */
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import type { Disk } from '../../ports/disk.ts';
import type { Log } from '../../ports/log.ts';
import { type Alert, reportsProblem, type WorkAlert } from '../../protocol/alerts.ts';
import type { ClusterModel } from '../../protocol/cluster-model.ts';
import { type WorkNote, workNoteSchema, workRenewalMs } from '../../protocol/planned-work.ts';

export interface WorkHost {
  readonly bootId: string;
  /** False if the peer is up, or has fallen silent without a shutdown. */
  readonly hasPeerLeft: () => boolean;
  readonly isCommandRunning: () => Promise<boolean>;
  /** Has the readiness checks run, which report the record that a failed command has left. */
  readonly recheck: () => void;
}

export interface WorkParts extends WorkHost {
  readonly node: string;
  readonly disk: Disk;
  readonly log: Log;
  readonly nowMs: () => number;
  readonly model: () => ClusterModel | undefined;
  readonly send: (alert: WorkAlert) => void;
}

interface Work {
  note: WorkNote;
  readonly beganWallMs: number;
  bootId: string;
  /** The work has had a visible effect. On the node of the command, the begin has then been mailed. */
  isVisible?: boolean;
  hasIncident?: boolean;
  /** These alarms were not mailed, so their ends are not either. */
  heldAlarms?: string[];
  /** What the mail with the result has said about the cluster. */
  reported?: 'healthy' | 'troubled';
}

const parseWork: JsonParser<Work> = jsonParser({
  type: 'object',
  properties: { note: workNoteSchema, beganWallMs: { type: 'number' } },
  required: ['note', 'beganWallMs', 'bootId'],
});

/** The test of an outlet cuts the power of the node's BMC too, through which the daemon tries to fence it meanwhile. */
const outletTest = 'add fencing AGENT';
/** The alarms that a task causes. One that lasts is mailed as the verdict. */
const expectedAlarms: ReadonlyMap<string, readonly string[]> = new Map([
  // The nodes get the line one after the other.
  ['add witness', ['configuration-differs']],
  [outletTest, ['fencing-failed', 'fencing-called-back', 'fence-device-failing']],
]);
/** Their plans announce that the service stops. */
const stoppingTasks: readonly unknown[] = ['add postgresql', 'add volume'];

const fileName = 'planned-work';
const checkMs = 2000;
const quietMsMax = 3_600_000;
const absenceMsMax = 600_000;
/** After a boot, the command has this long to continue. */
const resumeMs = 120_000;
/** The checks need this long to notice the end of the work. */
const settleMs = 30_000;

export class PlannedWork {
  readonly #parts: WorkParts;
  #work: Work | undefined;
  /** When the next note, the absent node or the end of the settling is due. */
  #dueMs = 0;
  #absenceDueMs = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(parts: WorkParts) {
    this.#parts = parts;
  }

  /** Continues the work that the previous daemon knew of. */
  async open(): Promise<void> {
    const { disk, bootId, node, nowMs } = this.#parts;
    const read = await disk.read(fileName);
    const stored = parseWork(read.ok ? new TextDecoder().decode(read.value) : '');
    // An old record may come from a backup.
    if (!stored.ok || this.#work || Math.abs(Date.now() - stored.value.beganWallMs) > 24 * quietMsMax) return;
    const work = stored.value;
    const { away, ...note } = work.note;
    this.#work = { ...work, bootId, note };
    this.#dueMs = nowMs() + (note.phase === 'running' ? resumeMs : 0);
    if (note.phase === 'running' && work.bootId !== bootId && away !== node)
      this.#report('failed', `was interrupted by a crash or an unplanned reboot of ${node}`);
    void this.#changed();
  }

  /** Resolves when the note would survive a reboot. */
  take(note: WorkNote): Promise<unknown> {
    const { node, nowMs, bootId, model } = this.#parts;
    const former = this.#work?.note;
    // A command may hand a part of its work to a task on the peer.
    if (former?.phase === 'running' && former.owner !== note.owner) return Promise.resolve();
    const isRenewal = JSON.stringify(former) === JSON.stringify(note);
    const isNew = former?.phase !== 'running' || former.task !== note.task;
    if (isNew && note.phase === 'running') this.reportResult();
    if (note.phase !== 'running') this.#dueMs = nowMs() + settleMs;
    else this.#dueMs = note.owner === node ? 0 : nowMs() + 4 * workRenewalMs;
    if (isRenewal) return Promise.resolve();
    const work = isNew || this.#work === undefined ? { note, beganWallMs: Date.now(), bootId } : this.#work;
    this.#work = Object.assign(work, { note });
    this.#absenceDueMs = nowMs() + absenceMsMax;
    if (note.phase === 'running') {
      if (isNew) this.#log('work-began');
      if (note.away !== undefined || model()?.nodes.some(({ online }) => !online)) this.#becomeVisible();
    } else if (note.phase === 'failed') {
      if (this.#isOwner) this.#report('failed', `has failed${note.step ? ` at the step "${note.step}"` : ''}`);
      this.#work = undefined;
    } else {
      this.#log('work-done');
      if (note.phase === 'last') this.reportResult();
      if (!this.#work.isVisible) this.#work = undefined;
    }
    return this.#changed();
  }

  /** The task that is running or settling, unless something unplanned has happened. */
  get task(): string | undefined {
    const work = this.#work;
    return work && !work.hasIncident && Date.now() - work.beganWallMs < quietMsMax ? work.note.task : undefined;
  }

  /** Returns the task that explains the loss of the peer. */
  get taskOfLoss(): string | undefined {
    const { away, isReset, task } = this.#work?.note ?? {};
    return away !== undefined && away !== this.#parts.node && (isReset || this.#parts.hasPeerLeft()) ? task : undefined;
  }

  /** Returns the task that explains the alert. */
  explain(alert: Alert): string | undefined {
    const work = this.#work;
    if (work === undefined) return undefined;
    const task = this.#taskOf(alert, work);
    if (task === undefined && reportsProblem(alert) && !work.hasIncident) {
      work.hasIncident = true;
      void this.#changed();
    }
    if (task !== undefined && isVisible(alert)) this.#becomeVisible();
    const { away, ...note } = work.note;
    if (alert.kind === 'node' && alert.state === 'member' && alert.node === away) {
      work.note = note;
      if (!this.#isOwner) this.#dueMs = this.#parts.nowMs() + resumeMs;
      void this.#changed();
    }
    return task;
  }

  /** Returns the task that explains this condition of the verdict for now. A healthy result stands for an all-clear. */
  taskOfCondition(condition: string): string | undefined {
    const work = this.#work;
    if (condition === 'healthy') return work?.isVisible && work.reported !== 'troubled' ? this.task : undefined;
    const hasSettled = work?.note.phase !== 'running' && this.#parts.nowMs() >= this.#dueMs;
    return (condition === 'down' && !stoppingTasks.includes(this.task)) || hasSettled ? undefined : this.task;
  }

  /** Mails the result of finished work now, if that is still due. */
  reportResult(): void {
    const work = this.#work;
    if (!work?.isVisible || work.reported || work.note.phase === 'running' || !this.#isOwner) return;
    const reason = this.#parts.model()?.verdict.reasons[0]?.text;
    work.reported = reason === undefined ? 'healthy' : 'troubled';
    const state = reason === undefined ? ', and the cluster is healthy' : `. The status says: ${reason}`;
    const farewell = `. Pairbeat stops on ${this.#parts.node}, and sends no more alerts`;
    this.#report('done', `has finished${work.note.phase === 'last' ? farewell : state}`);
    void this.#changed();
  }

  get #isOwner(): boolean {
    return this.#work?.note.owner === this.#parts.node;
  }

  #taskOf(alert: Alert, work: Work): string | undefined {
    const { note } = work;
    if (alert.kind === 'alarm' && expectedAlarms.get(note.task)?.includes(alert.code)) {
      const others = work.heldAlarms?.filter((code) => code !== alert.code) ?? [];
      if (!alert.isOver) work.heldAlarms = this.task === undefined ? others : [...others, alert.code];
      return work.heldAlarms?.includes(alert.code) ? note.task : undefined;
    }
    if (alert.kind === 'fencing' && !alert.succeeded && note.task === outletTest) return this.task;
    if (alert.kind === 'verdict') return alert.planned;
    if (alert.kind === 'node' && alert.state === 'lost') return this.taskOfLoss;
    if (alert.kind === 'fencing')
      return note.isReset && alert.succeeded && alert.node === note.away ? note.task : undefined;
    // The end of an alarm is always mailed, because its begin was.
    return reportsProblem(alert) || alert.kind === 'alarm' || note.phase !== 'running' ? undefined : this.task;
  }

  #becomeVisible(): void {
    const work = this.#work;
    if (work === undefined || work.isVisible) return;
    work.isVisible = true;
    if (this.#isOwner) this.#report('began', 'has begun. Until its result, only unplanned events are mailed');
    void this.#changed();
  }

  async #check(): Promise<void> {
    const { nowMs, model, isCommandRunning } = this.#parts;
    const note = this.#work?.note;
    if (note === undefined) return;
    const isDue = nowMs() >= this.#dueMs;
    if (note.phase !== 'running') {
      if (isDue || (model()?.verdict.state ?? 'ok') === 'ok') this.reportResult();
      if (nowMs() < this.#dueMs + settleMs) return;
    } else if (note.away !== undefined && nowMs() >= this.#absenceDueMs) {
      this.#report('failed', `still waits for ${note.away}, which is not back after ${absenceMsMax / 60_000} minutes`);
    } else {
      if (!isDue || note.away === note.owner || (this.#isOwner && (await isCommandRunning()))) return;
      if (this.#work?.note !== note) return;
      if (this.#isOwner || model()?.nodes.some(({ online }) => !online))
        this.#report('failed', `has stopped without a result. Run "pairbeat resume" on ${note.owner}`);
    }
    this.#work = undefined;
    void this.#changed();
  }

  #report(phase: WorkAlert['phase'], news: string): void {
    const { task, owner } = this.#work!.note;
    if (phase === 'failed') {
      this.#work!.hasIncident = true;
      this.#parts.log.write('warning', { code: 'work-failed', fields: { task, node: owner } });
      this.#parts.recheck();
    }
    const text = `"pairbeat ${task}" ${news}`;
    this.#parts.send({ kind: 'work', node: owner, task, phase, text, ...(phase !== 'failed' && { planned: task }) });
  }

  #log(code: string): void {
    const { task, owner } = this.#work!.note;
    if (this.#isOwner) this.#parts.log.write('notice', { code, fields: { task, node: owner } });
  }

  #changed(): Promise<unknown> {
    const { disk } = this.#parts;
    clearInterval(this.#timer);
    if (this.#work === undefined) return disk.remove(fileName);
    this.#timer = setInterval(() => void this.#check(), checkMs).unref();
    return disk.write(fileName, new TextEncoder().encode(JSON.stringify(this.#work)));
  }
}

const isVisible = (alert: Alert): boolean =>
  alert.kind === 'resource' ? /^(start|stop|promote|demote)$/.test(alert.task) : /^(group|verdict)$/.test(alert.kind);

/** `pairbeat add` starts a service before the cluster knows it, so the first probe finds it running. */
export const withoutExpectedWarnings = (log: Log, work: PlannedWork): Log => ({
  write: (level, message) =>
    message.code === 'found-running-stray' && work.task?.startsWith('add ')
      ? log.write('notice', { ...message, code: 'group-adopted' })
      : log.write(level, message),
});
