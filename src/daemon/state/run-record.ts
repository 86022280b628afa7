/**
 * Records whether a daemon runs or how it ended, so that the next daemon of this boot can tell a crash from a stop or a
 * restart. The record also counts the crashes that no operator has acknowledged.
 *
 * It is a file in the run directory, written synchronously: a full or slow state directory must not turn a stop into a
 * crash.
 *
 * How the previous daemon ended helps to decide whether this one may fence a peer that it has not heard itself.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { jsonParser, jsonValidator } from '../../core/base/json.ts';
import { type Microseconds, usPerSecond } from '../../core/base/types.ts';
import type { DaemonEnd, Predecessor } from '../../core/node/fencing/predecessor-state.ts';
import { fileProblem } from '../../io/files/file-operations.ts';
import { plainTextOf, replacePlainFile } from '../../io/files/plain-file.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Log } from '../../ports/log.ts';
import type { DaemonAlarm } from '../daemon-alarms.ts';
import { nonNegativeInteger } from './record-schemas.ts';

export interface RunRecord {
  /** Called when this daemon is about to join the cluster. Returns how the previous daemon ended, if that is known. */
  begin(): Predecessor | undefined;
  /** Called before this daemon ends on purpose. */
  end(kind: 'stop' | 'restart'): void;
  /** Notes that this daemon still runs, about once a second. The agent host knows that too, but may die with it. */
  noteAlive(): void;
  acknowledgeCrashes(): void;
  alarms(): readonly DaemonAlarm[];
}

export interface RunRecordParts {
  readonly runDir: string;
  readonly bootId: string;
  readonly processStartedUs: Microseconds;
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly log: Pick<Log, 'write'>;
}

interface Crashes {
  readonly count: number;
  /** When the daemon after the last crash began. */
  readonly lastUs: Microseconds;
}

interface StoredRun {
  readonly beganUs: Microseconds;
  readonly end: DaemonEnd;
  readonly crashes: Crashes | undefined;
}

const fileBytesMax = 4096;
/** It is below a second, because a keepalive may be less late than the one before it. */
export const aliveIntervalUs: Microseconds = 0.9 * usPerSecond;

export function createRunRecord({ runDir, bootId, processStartedUs, clock, log }: RunRecordParts): RunRecord {
  const file = join(runDir, 'daemon.json');
  let crashes: Crashes | undefined;
  /** The conclusion that the next daemon draws if this one writes nothing more. */
  let end: DaemonEnd = { kind: 'crash' };
  const alarms = (): DaemonAlarm[] =>
    crashes === undefined
      ? []
      : [{ problem: { code: 'daemon-crashed', fields: { count: crashes.count } }, sinceUs: crashes.lastUs }];

  const replace = (): void =>
    replacePlainFile(file, `${JSON.stringify({ bootId, beganUs: processStartedUs, end, crashes })}\n`, 0o600);

  function write(): void {
    try {
      // If the new content cannot be written, the file must be gone: an outdated record would mislead.
      rmSync(file, { force: true });
      replace();
    } catch (error) {
      log.write('error', fileProblem(error, file));
    }
  }

  return {
    begin() {
      const before = read(file, bootId);
      const hasCrashed = before?.end.kind === 'crash';
      crashes = hasCrashed ? { count: (before.crashes?.count ?? 0) + 1, lastUs: processStartedUs } : before?.crashes;
      write();
      if (hasCrashed) for (const { problem } of alarms()) log.write('error', problem);
      // `followedUs` is when this daemon's process began, which may be long before it joins.
      return before === undefined
        ? undefined
        : { beganUs: before.beganUs, end: before.end, followedUs: processStartedUs };
    },
    end(kind) {
      end = { kind, atUs: clock.nowUs() };
      write();
    },
    noteAlive() {
      const aliveUs = clock.nowUs();
      if (end.kind !== 'crash' || aliveUs < (end.aliveUs ?? processStartedUs) + aliveIntervalUs) return;
      end = { kind: 'crash', aliveUs };
      try {
        replace();
      } catch {
        // The earlier time stays, which only makes the next daemon wait for its peer.
      }
    },
    acknowledgeCrashes() {
      if (crashes === undefined) return;
      crashes = undefined;
      write();
    },
    alarms,
  };
}

const parseRun = jsonParser({
  type: 'object',
  properties: {
    bootId: { type: 'string' },
    beganUs: nonNegativeInteger,
    end: {
      type: 'object',
      properties: {
        kind: { enum: ['crash', 'stop', 'restart'] },
        atUs: nonNegativeInteger,
        aliveUs: nonNegativeInteger,
      },
      required: ['kind'],
    },
  },
  required: ['bootId', 'beganUs', 'end'],
});

/** The crash count is validated separately, so that a damaged count does not invalidate the rest of the record. */
const validateCrashes = jsonValidator({
  type: 'object',
  properties: { count: nonNegativeInteger, lastUs: nonNegativeInteger },
  required: ['count', 'lastUs'],
});

/** Returns the previous daemon's record, or undefined if it is missing, damaged or from another boot. */
function read(file: string, thisBoot: string): StoredRun | undefined {
  const record = parseRun(plainTextOf(file, fileBytesMax));
  if (!record.ok || record.value.bootId !== thisBoot) return undefined;
  const { beganUs, end } = record.value;
  const stored = validateCrashes(record.value['crashes']);
  const crashes = stored.ok ? { count: stored.value.count, lastUs: stored.value.lastUs } : undefined;
  if (end.kind === 'crash')
    return {
      beganUs,
      end: { kind: end.kind, ...(end.aliveUs === undefined ? {} : { aliveUs: end.aliveUs }) },
      crashes,
    };
  return end.atUs === undefined ? undefined : { beganUs, end: { kind: end.kind, atUs: end.atUs }, crashes };
}
