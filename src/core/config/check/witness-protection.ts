/**
 * Judges from the configuration files how well a witness protects a pair, and how long a failover can take, for
 * `pairbeat check`. The witness picks the survivor. The pair is PROTECTED only if something also ends the resources of
 * the other node: a watchdog, or the kernel if all resources are addresses.
 */

import type { Configuration } from '../configuration.ts';
import { doubtAdvice, doubtClauses } from '../messages/watchdog-doubts.ts';
import { firstService } from '../resources/services.ts';
import { type Enforcement, worstFailoverMs } from '../runtime/lease-timing.ts';
import { watchdogTimeoutSeconds } from '../runtime/watchdog.ts';
import { resetSeconds } from '../runtime/watchdog-driver.ts';
import { type WitnessConfiguration, witnessSettings } from '../runtime/witness.ts';

const knowsResources = ({ resourceManager, crm }: Configuration): boolean =>
  resourceManager === 'haresources' || crm !== undefined;

/** Returns the time from the last feed to the reset. Without a known device, that is the configured timeout. */
export function configuredResetSeconds({ timing, installedWatchdog }: Configuration): number {
  const seconds = watchdogTimeoutSeconds(timing.deadtimeMs);
  return installedWatchdog === undefined ? seconds : resetSeconds(installedWatchdog.driver, seconds);
}

/** Returns what would end this node's resources at the end of its lease. */
export function configuredEnforcement(configuration: Configuration): Enforcement {
  const { groups, watchdog, installedWatchdog } = configuration;
  // A clone instance may run on both nodes, so nothing has to end it.
  const exclusive = groups.filter(({ isShared }) => !isShared);
  if (knowsResources(configuration) && firstService(exclusive) === undefined) return { kind: 'lifetime' };
  if (watchdog === undefined || installedWatchdog?.doubt !== undefined) return { kind: 'none' };
  return { kind: 'watchdog', timeoutMs: configuredResetSeconds(configuration) * 1000 };
}

/** Returns the longest time from the failure of a node until its peer begins to start the resources. */
export function configuredFailoverMs(configuration: Configuration, witness: WitnessConfiguration): number {
  const { keepsState } = witnessSettings(witness);
  return worstFailoverMs(configuration.timing.deadtimeMs, configuredEnforcement(configuration), keepsState);
}

export function witnessProtection(
  configuration: Configuration,
  { kind }: WitnessConfiguration,
): { readonly state: 'PROTECTED' | 'UNPROTECTED'; readonly reason: string; readonly advice: string } {
  const enforcement = configuredEnforcement(configuration);
  const picks = `the witness (${kind}) picks the node that continues`;
  const doubt = configuration.installedWatchdog?.doubt;
  if (enforcement.kind === 'none' && doubt !== undefined)
    return {
      state: 'UNPROTECTED',
      reason: `${picks}, but the watchdog of ${configuration.localNode} ${doubtClauses[doubt]}`,
      advice: doubtAdvice[doubt],
    };
  if (enforcement.kind === 'none')
    return {
      state: 'UNPROTECTED',
      reason: `${picks}, but without a watchdog nothing stops a resource other than an address on a node that hangs${knowsResources(configuration) ? '' : ' (the resources of the CIB were not examined: see "pairbeat status")'}`,
      advice:
        'repeat `pairbeat add witness`, which sets up the watchdogs, or add a fence device (docs/configure/witness.md)',
    };
  const ends =
    enforcement.kind === 'watchdog' ? 'the watchdog resets the other' : 'the kernel of the other removes its addresses';
  return { state: 'PROTECTED', reason: `${picks}, and ${ends} before the takeover`, advice: 'nothing' };
}
