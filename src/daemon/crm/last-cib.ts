/**
 * Adds the resources, fence devices and alert agents of the CIB to a configuration from the files, for `pairbeat check`. What a witness
 * protects depends on them. They come from the summary that the planner keeps in the run directory.
 */
import type { Configuration } from '../../core/config/configuration.ts';
import { lastConfigured } from '../../io/planner/last-configured.ts';
import { withFencing } from './crm-fencing.ts';
import { withAlerts, withResources } from './crm-mode.ts';

export interface WithLastCib {
  readonly configuration: Configuration;
  /** The CIB has `priority-fencing-delay`, or a device with `pcmk_delay_base` or `pcmk_delay_max`. */
  readonly hasFenceDelay: boolean;
}

/** Returns undefined if no daemon has run in crm mode since the boot, or if this user is not root. */
export function withLastCib(files: Configuration, runDir: string): WithLastCib | undefined {
  const configured = lastConfigured(runDir);
  if (configured === undefined) return undefined;
  const { configuration: crm, fencing, alerts = [] } = configured;
  return {
    configuration: withAlerts(withResources(withFencing(files, fencing), crm), alerts),
    hasFenceDelay: fencing.delayMs !== undefined || fencing.fixedDelayMs !== undefined,
  };
}
