/** The facts of frozen releases that no longer hold, each with its reason. A change that users notice is in CHANGELOG.md too. */
import { type Fact, factsOf } from './facts.ts';

export const departures: ReadonlySet<Fact> = new Set([
  // Since 0373321f, a degraded pair gives 190.
  ...factsOf('pairbeat status --json', ['alone=0']),
  // Since 0373321f, both are an hour.
  ...factsOf('directive pairbeat.conf start_timeout', ['default=60']),
  ...factsOf('directive pairbeat.conf stop_timeout', ['default=60']),
  // 0373321f replaced these by `protection-fence-none` and `protection-fence-failing`.
  ...factsOf('messages with exit code 1', ['protection-no-fence-device', 'protection-fence-device-failing']),
  // 838c15b had no command that commits a CIB. These got their own exit codes with the first such commands.
  ...factsOf('messages with exit code 1', [
    'configuration-busy',
    'configuration-not-in-sync',
    'configuration-outcome-unknown',
    'configuration-stale',
  ]),
  // `pairbeat prove` supports crm mode now, so it has nothing to refuse.
  ...factsOf('messages with exit code 3', ['prove-crm-mode']),
]);
