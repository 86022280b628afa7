/** Keeps the backup units of the server running, and reports those that fail or that only the peer has. */
import { dirname } from 'node:path';
import type { Finding } from '../../core/findings/report.ts';
import type { Installation } from '../server/types.ts';
import { senders } from '../server/views.ts';
import { backupUnitsOf, isWalReceiver, startInactive } from '../units/backup-units.ts';
import type { ExchangeUnits, PeerUnits } from '../units/peer-units.ts';
import { debianUnit, unitsWithPgdata } from '../units/server-units.ts';
import { type Systemd, showUnit } from '../units/systemctl.ts';
import { type Check, type CheckContext, note, rowsOf, warning } from './check.ts';

/** The first restart of the WAL receiver is normal after each start of the server. */
const reportedRestarts = 3;
const receiverSql = `SELECT 1 FROM ${senders} WHERE application_name LIKE 'pg_receivewal@%' AND state <> 'startup'`;

export class BackupUnitCheck implements Check {
  readonly intervalMs: number = 10_000;
  readonly #systemd: Systemd;
  readonly #exchange: ExchangeUnits;
  #serverUnits: readonly string[] | undefined;
  #restarts = 0;

  constructor(systemd: Systemd, exchange: ExchangeUnits) {
    this.#systemd = systemd;
    this.#exchange = exchange;
  }

  async run(context: CheckContext): Promise<Finding[]> {
    const { server, seen, isManaged } = context;
    this.#serverUnits ??= await this.#unitsOf(server.installation);
    const units = this.#serverUnits.flatMap((unit) => backupUnitsOf(this.#systemd, unit));
    const findings = missingHere(units, await this.#exchange(units));
    const mayRepair = isManaged && (seen.kind === 'primary' || (seen.kind === 'standby' && seen.isStreaming));
    if (mayRepair) await startInactive(this.#systemd, units);
    for (const unit of units)
      if (!isWalReceiver(unit)) findings.push(...(await this.#failedJob(unit)));
      else if (mayRepair) findings.push(...(await this.#repairReceiver(unit, context)));
    return findings;
  }

  async #unitsOf({ version, debianCluster, config }: Installation): Promise<string[]> {
    if (debianCluster !== undefined) return [debianUnit(version, debianCluster)];
    const units = await unitsWithPgdata(this.#systemd);
    return units.filter(({ folder }) => folder === dirname(config)).map(({ unit }) => unit);
  }

  async #failedJob(timer: string): Promise<Finding[]> {
    const { Unit: job } = await showUnit(this.#systemd, timer, 'Unit');
    if (job === '' || (await showUnit(this.#systemd, job, 'ActiveState')).ActiveState !== 'failed') return [];
    return [
      warning(
        `The last run of ${job} has failed, so a backup may be missing. See "journalctl -u ${job}", and repeat it with "systemctl start ${job}".`,
      ),
    ];
  }

  /** A rewind or copy removes the receiver's slot, which only a start of its unit creates again. */
  async #repairReceiver(unit: string, context: CheckContext): Promise<Finding[]> {
    const connected = await rowsOf(context, receiverSql);
    const { LoadState } = await showUnit(this.#systemd, unit, 'LoadState');
    this.#restarts = connected.length > 0 || LoadState !== 'loaded' ? 0 : this.#restarts + 1;
    if (this.#restarts > 0) await this.#systemd.run('restart', '--no-block', '--', unit);
    if (this.#restarts < reportedRestarts) return [];
    return [
      warning(
        `${unit} receives no WAL, so its backups cannot be recovered to the present. See "journalctl -u ${unit}". If the server lacks the requested WAL, move the unit's folder "wal" away, and take a new base backup.`,
      ),
    ];
  }
}

function missingHere(own: readonly string[], peer: PeerUnits | undefined): Finding[] {
  const missing = peer?.units.filter((unit) => !own.includes(unit)) ?? [];
  if (peer === undefined || missing.length === 0) return [];
  const advice = `Run "systemctl enable ${missing.join(' ')}" on ${peer.self}.`;
  return [
    peer.isRunning
      ? note(`Some backups are enabled only on ${peer.name}, and stop while that node is down. ${advice}`)
      : warning(`Some backups have stopped, because they are enabled only on ${peer.name}. ${advice}`),
  ];
}
