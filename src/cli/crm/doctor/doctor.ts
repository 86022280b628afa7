/** All rules of the doctor, asked one after the other. */

import type { CheckedConfiguration, Finding } from './checked-configuration.ts';
import { fencingRules } from './fencing.ts';
import { leftoverRules } from './leftovers.ts';
import { networkRules } from './network.ts';
import { resourceRules } from './resources.ts';

/** Errors first. */
export function runDoctorRules(checked: CheckedConfiguration): readonly Finding[] {
  const found = [...fencingRules, ...networkRules, ...resourceRules, ...leftoverRules].flatMap((rule) => rule(checked));
  const isError = ({ severity }: Finding): number => Number(severity === 'error');
  return found.sort((one, other) => isError(other) - isError(one));
}
