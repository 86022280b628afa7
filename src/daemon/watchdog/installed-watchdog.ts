/** Finds out for `pairbeat check` what the daemon would promise for this machine's watchdog. */
import type { Configuration } from '../../core/config/configuration.ts';
import { createDurableFiles } from '../../io/files/durable-file.ts';
import { listedDriver, machineIdentity } from '../../io/system/watchdog-facts.ts';
import { TestRecords } from './test-records.ts';

export async function withInstalledWatchdog(configuration: Configuration, stateDir: string): Promise<Configuration> {
  const driver = configuration.watchdog === undefined ? undefined : listedDriver(configuration.watchdog);
  if (driver === undefined) return configuration;
  const records = new TestRecords(createDurableFiles(stateDir), machineIdentity());
  await records.open();
  return { ...configuration, installedWatchdog: { driver, doubt: records.doubtAbout(driver) } };
}
