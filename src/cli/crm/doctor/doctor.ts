/**
 * Runs all rules of `crm doctor`, which checks a configuration for common causes of outages.
 *
 * A rule is a function from the configuration to findings, each with a reason and a fix. The rules are grouped by topic
 * in the other files of this folder. The findings about a running cluster are added afterwards, by running-cluster.ts.
 */

import type { CheckedConfiguration, Finding } from './checked-configuration.ts';
import { fencingRules } from './fencing.ts';
import { leftoverRules } from './leftovers.ts';
import { networkRules } from './network.ts';
import { postgresqlRule } from './postgresql.ts';
import { resourceRules } from './resources.ts';

/** Returns the findings of all rules, with errors before warnings. */
export function runDoctorRules(checked: CheckedConfiguration): readonly Finding[] {
  const found = [...fencingRules, ...networkRules, ...resourceRules, ...leftoverRules, postgresqlRule].flatMap((rule) =>
    rule(checked),
  );
  const isError = ({ severity }: Finding): number => Number(severity === 'error');
  return found.sort((left, right) => isError(right) - isError(left));
}
