/**
 * The backup units of a server: the timers that are enabled for its unit, and Debian's WAL receiver. systemd would start
 * them together with that unit, which no longer starts.
 */
import { join } from 'node:path';
import { namesIn, type Systemd, showUnit } from './systemctl.ts';

export const isWalReceiver = (unit: string): boolean => unit.startsWith('pg_receivewal@');

export const isBackupUnit = (unit: string): boolean => /^(\w[\w@.-]*\.timer|pg_receivewal@[\w.-]+)$/.test(unit);

export const enabledFor = ({ root }: Systemd, unit: string): string[] =>
  namesIn(join(root, 'etc/systemd/system', `${unit}.wants`));

export function backupUnitsOf(systemd: Systemd, serverUnit: string): string[] {
  const direct = enabledFor(systemd, serverUnit);
  const ofReceiver = direct.filter(isWalReceiver).flatMap((receiver) => enabledFor(systemd, receiver));
  return [...new Set([...direct, ...ofReceiver])].filter(isBackupUnit);
}

/** A masked or deleted unit is left alone. */
export async function startInactive(systemd: Systemd, units: readonly string[]): Promise<void> {
  for (const unit of units) {
    const { LoadState, ActiveState } = await showUnit(systemd, unit, 'LoadState', 'ActiveState');
    if (LoadState === 'loaded' && ['inactive', 'failed'].includes(ActiveState))
      await systemd.run('start', '--no-block', '--', unit);
  }
}
