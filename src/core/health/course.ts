/** Derives a host's one sickness from the symptoms that its probes observe. */
import { type Sickness, type Symptom, symptomKinds } from './report.ts';

export interface Observed {
  readonly symptom: Symptom;
  readonly lastedMs: number;
}

export interface Course {
  readonly sickness?: Sickness;
  /** The last time at which the host was sick, and how long it must be well afterwards. */
  readonly last?: { readonly symptom: Symptom; readonly atMs: number; readonly holdMs: number };
}

/** Even an error is given time, because the same trouble may reach the peer a little later. */
const limitMs = ({ kind }: Symptom): number => (kind === 'failedDisk' || kind === 'processes' ? 12_000 : 20_000);
export const firstHoldMs: number = 45_000;
export const relapseMs: number = 600_000;

/** Returns the course without the rest of its long hold, if the host has been well for the time of a first hold. */
export function withoutLongHold({ sickness, last }: Course, nowMs: number): Course | undefined {
  if (sickness?.stage !== 'recovering' || last?.holdMs !== relapseMs) return undefined;
  return nowMs < last.atMs + firstHoldMs ? undefined : { last: { ...last, holdMs: firstHoldMs } };
}

export function nextCourse({ sickness, last }: Course, observed: readonly Observed[], nowMs: number): Course {
  const rank = ({ symptom }: Observed): number => symptomKinds.indexOf(symptom.kind);
  const sorted = observed.toSorted((left, right) => rank(left) - rank(right));
  const wasSick = sickness?.stage === 'sick';
  const reaches = (share: number): Observed | undefined =>
    sorted.find(({ symptom, lastedMs }) => lastedMs >= share * limitMs(symptom));
  const sick = reaches(1);
  // A hung disk silences systemd too, so a more serious symptom that is about to count is waited for.
  if (sick !== undefined && (wasSick || sick === reaches(0.5))) {
    const { symptom } = sick;
    const isRelapse = last?.symptom.kind === symptom.kind && nowMs < last.atMs + last.holdMs + relapseMs;
    const holdMs = (wasSick ? last?.holdMs : undefined) ?? (isRelapse ? relapseMs : firstHoldMs);
    return { sickness: { ...symptom, stage: 'sick' }, last: { symptom, atMs: nowMs, holdMs } };
  }
  const symptom = sorted[0]?.symptom;
  if (last !== undefined && nowMs < last.atMs + last.holdMs)
    return { last, sickness: symptom ? { ...symptom, stage: 'relapsing' } : { ...last.symptom, stage: 'recovering' } };
  return { ...(last && { last }), ...(symptom && { sickness: { ...symptom, stage: 'suspect' } }) };
}
