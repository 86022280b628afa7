/** All rules of the doctor, asked one after the other. */
import { fencingRules } from './fencing.ts';
import { leftoverRules } from './leftovers.ts';
import { networkRules } from './network.ts';
import type { Finding, Patient } from './patient.ts';
import { serviceRules } from './services.ts';

/** Errors first. */
export function diagnose(patient: Patient): readonly Finding[] {
  const found = [...fencingRules, ...networkRules, ...serviceRules, ...leftoverRules].flatMap((rule) => rule(patient));
  const isError = ({ severity }: Finding): number => Number(severity === 'error');
  return found.sort((one, other) => isError(other) - isError(one));
}
