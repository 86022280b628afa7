/** What `npm run bench -- databases` needs of a product that keeps PostgreSQL available on the two test hosts. */
import { within } from '../../system/hosts/commands.ts';
import type { Host } from '../../system/hosts/host.ts';

export const postgresBin = '/usr/lib/postgresql/17/bin';

export interface Contender {
  readonly name: string;
  /** Whether it controls PostgreSQL through agents, whose calls are recorded. */
  readonly hasAgents: boolean;
  /** The addresses at which a client tries to write. */
  readonly addresses: readonly string[];
  /** Creates a database and a synchronous replica, and returns the primary once the replica can take over. */
  start(): Promise<Host>;
  /** Asks for a planned move of the primary. */
  switchOver(from: Host): Promise<void>;
  /** Makes the former primary a synchronous replica. After a crash, the host has no power yet. */
  rejoin(host: Host): Promise<void>;
  /** Returns the time of day at which the survivor last logged that the primary is gone. */
  detectedAtMs(survivor: Host): Promise<number | undefined>;
}

/** The time of day, with fractions of a millisecond. All hosts share the clock. */
export const nowMs = (): number => performance.timeOrigin + performance.now();

export async function until(what: string, holds: () => boolean | Promise<boolean>, everyMs = 500): Promise<void> {
  if (!(await within(120_000, holds, everyMs))) throw new Error(`Timed out while waiting until ${what}.`);
}

/** Boots a host unless it is up, and waits until services can be started. */
export async function boot(host: Host): Promise<void> {
  await host.powerOn();
  const hasBooted = async (): Promise<boolean> =>
    /^(running|degraded)/.test((await host.run(['systemctl', 'is-system-running', '--wait'])).stdout);
  await until(`${host.name} has booted`, hasBooted, 100);
}

/** Runs a statement on the host's own PostgreSQL, and returns the rows. */
export function query(host: Host, statement: string): Promise<string> {
  return host.must(['runuser', '-u', 'postgres', '--', `${postgresBin}/psql`, '-qAtc', statement]);
}

/** Returns the time of day of the last message of a systemd unit that matches the pattern. */
export async function lastLoggedAtMs(host: Host, unit: string, pattern: RegExp): Promise<number | undefined> {
  const lines = (await host.must(['journalctl', '--boot', '--output=short-unix', '--unit', unit])).split('\n');
  const line = lines.findLast((text) => pattern.test(text));
  return line === undefined ? undefined : Number.parseFloat(line) * 1000;
}
