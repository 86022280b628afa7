/** Runs the attacker (`hostile-main.ts`) on a lab machine until it exits. */
import { join } from 'node:path';
import type { Machine } from '../../../src/demo/lab/machine.ts';

export interface HostileReport {
  readonly captured: number;
  readonly datagrams: number;
}

/** Starts the attacker for at least the given time and number of datagrams. */
export async function startHostile(
  machine: Machine,
  options: { seconds: number; datagrams: number },
): Promise<HostileReport> {
  const script = join(import.meta.dirname, 'hostile-main.js');
  const result = await machine.exec([process.execPath, script, String(options.seconds), String(options.datagrams)]);
  if (result.code !== 0) throw new Error(`the attacker failed: ${result.stderr}`);
  return JSON.parse(result.stdout) as HostileReport;
}
