/**
 * Holds the daemon's active configuration in one shared object, whose contents a reload replaces between two steps of
 * the core. Every part of the daemon keeps a reference to that object, and must read its properties when it needs them
 * instead of copying them.
 *
 * A step is the handling of one event by the daemon's pure logic, the core.
 */
import type { Configuration } from '../../core/config/configuration.ts';

export interface LiveConfiguration {
  /** The same object for the whole life of the daemon. */
  readonly configuration: Configuration;
  replace(next: Configuration): void;
}

/** `replacing` is called with each later configuration, before any other part sees it. */
export function createLiveConfiguration(
  initial: Configuration,
  replacing?: (next: Configuration) => void,
): LiveConfiguration {
  const configuration: Record<string, unknown> = { ...initial };
  return {
    configuration: configuration as unknown as Configuration,
    replace(next) {
      replacing?.(next);
      for (const name of Object.keys(configuration)) if (!Object.hasOwn(next, name)) delete configuration[name];
      Object.assign(configuration, next);
    },
  };
}
