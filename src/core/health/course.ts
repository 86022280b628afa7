/** Derives a host's one sickness from the symptoms that its probes observe. */
import { type Sickness, type Symptom, symptomKinds } from './report.ts';

export interface Observed {
  readonly symptom: Symptom;
  readonly lastedMs: number;
}

export interface Course {
  readonly sickness?: Sickness;
  /** The last time at which the host was sick. */
  readonly last?: { readonly symptom: Symptom; readonly atMs: number };
}

/** Even an error is given time, because the same trouble may reach the peer a little later. */
const limitMs = ({ kind }: Symptom): number => (kind === 'failedDisk' || kind === 'processes' ? 12_000 : 20_000);
/** A host counts as recovering for so long. */
export const holdMs: number = 45_000;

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
    return { sickness: { ...symptom, stage: 'sick' }, last: { symptom, atMs: nowMs } };
  }
  const symptom = sorted[0]?.symptom;
  if (last !== undefined && nowMs < last.atMs + holdMs)
    return { last, sickness: symptom ? { ...symptom, stage: 'relapsing' } : { ...last.symptom, stage: 'recovering' } };
  return { ...(last && { last }), ...(symptom && { sickness: { ...symptom, stage: 'suspect' } }) };
}
