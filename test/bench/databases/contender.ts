/** What `npm run bench -- databases` needs of a product that keeps PostgreSQL available on the two test hosts. */
import { within } from '../../system/hosts/commands.ts';
import type { Host } from '../../system/hosts/host.ts';
import type { Span } from './phases.ts';

export type EventName = 'crash' | 'switchover';

export const postgresBin = '/usr/lib/postgresql/17/bin';

export interface Contender {
  readonly name: string;
  /** The addresses at which a client tries to write. */
  readonly addresses: readonly string[];
  /** Creates a database and its replica, and returns the primary. */
  start(): Promise<Host>;
  /** Asks for a planned move of the primary. */
  switchOver(from: Host): Promise<unknown>;
  /** Runs the commands that the former primary needs to become a replica. After a crash, its host has just booted. */
  rejoin(host: Host, event: EventName): Promise<unknown>;
  /** Whether the product would promote this replica now. */
  mayTakeOver(host: Host): Promise<boolean>;
  /** Brings the cluster to rest before an event. */
  settle?(primary: Host): Promise<unknown>;
  /** Returns the calls that have ended, if the product controls PostgreSQL through agents. */
  agentCalls?(): Span[];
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

/** Returns the time of day of the last message of a systemd unit that matches the pattern. */
export async function lastLoggedAtMs(host: Host, unit: string, pattern: RegExp): Promise<number | undefined> {
  const lines = (await host.must(['journalctl', '--boot', '--output=short-unix', '--unit', unit])).split('\n');
  const line = lines.findLast((text) => pattern.test(text));
  return line === undefined ? undefined : Number.parseFloat(line) * 1000;
}
