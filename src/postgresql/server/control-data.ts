/** Reads the control file of a data directory through pg_controldata. */
import { parseLsn } from './lsn.ts';
import { attempt, ServerError } from './outcome.ts';
import { lastLines, runProgram } from './programs.ts';
import type { ControlData, Installation, Outcome } from './types.ts';

/** The settings that must not be lower on a standby, with their labels in the output and PostgreSQL's defaults. */
export const limitSettings = [
  { name: 'max_connections', label: 'max_connections', byDefault: 100 },
  { name: 'max_worker_processes', label: 'max_worker_processes', byDefault: 8 },
  { name: 'max_wal_senders', label: 'max_wal_senders', byDefault: 10 },
  { name: 'max_prepared_transactions', label: 'max_prepared_xacts', byDefault: 0 },
  { name: 'max_locks_per_transaction', label: 'max_locks_per_xact', byDefault: 64 },
] as const;

function parseControlData(output: string): ControlData | undefined {
  const fields = new Map([...output.matchAll(/^([^:\n]+): *(.*)$/gm)].map(([, label, value]) => [label, value]));
  const [systemIdentifier, state] = [fields.get('Database system identifier'), fields.get('Database cluster state')];
  if (systemIdentifier === undefined || state === undefined || /warning:/i.test(output)) return undefined;
  const number = (label: string): number => Number(fields.get(label));
  return {
    systemIdentifier,
    state,
    timeline: Math.max(number("Latest checkpoint's TimeLineID"), number("Min recovery ending loc's timeline")),
    checkpoint: parseLsn(fields.get('Latest checkpoint location')),
    redo: parseLsn(fields.get("Latest checkpoint's REDO location")),
    minRecoveryPoint: parseLsn(fields.get('Minimum recovery ending location')),
    segmentBytes: number('Bytes per WAL segment'),
    limits: Object.fromEntries(limitSettings.map(({ name, label }) => [name, number(`${label} setting`)])),
  };
}

export function readControlData(installation: Installation): Promise<Outcome<ControlData>> {
  return attempt(async () => {
    const { pgdata } = installation;
    // A read that overlaps a write by the server can show a wrong checksum once.
    for (let tries = 1; ; tries++) {
      const result = await runProgram(installation, 'pg_controldata', ['-D', pgdata], { timeoutMs: 30_000 });
      const control = parseControlData(result.stdout + result.stderr);
      if (control !== undefined) return control;
      if (result.isOk && tries < 3) continue;
      const reason = result.isOk ? 'its checksum is wrong.' : lastLines(result.stderr);
      throw new ServerError('damaged-data', `The control file of ${pgdata} cannot be read: ${reason}`);
    }
  });
}
