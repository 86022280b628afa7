/**
 * Lists every kind of failure that `pairbeat prove` tries on a simulation of the user's pair. Consecutive seeds cycle
 * through the kinds that apply to a pair, so changing the order changes the failure that each seed stands for.
 */

import type { FailureKind } from './failure.ts';
import { crmFailures } from './failures/crm.ts';
import { fenceFailures } from './failures/fencing.ts';
import { machineFailures } from './failures/machines.ts';
import { networkFailures } from './failures/networks.ts';
import { serviceFailures } from './failures/services.ts';
import { witnessFailures } from './failures/witness.ts';
import type { UserPair } from './user-pair.ts';

const all: readonly FailureKind[] = [
  ...networkFailures,
  ...machineFailures,
  ...serviceFailures,
  ...fenceFailures,
  ...witnessFailures,
];

/** In crm mode, each resource has its own settings, so its failures are aimed at one resource at a time. */
const allOfCrm: readonly FailureKind[] = [
  ...networkFailures,
  ...machineFailures,
  ...crmFailures,
  ...fenceFailures,
  ...witnessFailures,
];

export function failuresFor(pair: UserPair): readonly FailureKind[] {
  return (pair.crm === undefined ? all : allOfCrm).filter(({ applies }) => applies?.(pair) !== false);
}
