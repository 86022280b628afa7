/** Reads the systemd units that belong to a distribution's PostgreSQL. */
import { existsSync, readdirSync } from 'node:fs';
import { runAgentProcess } from '../../io/process/agent-process.ts';

export interface Systemd {
  /** The directory below which `etc` and `usr` are read. */
  readonly root: string;
  /** Returns the output of systemctl, and throws if it fails. */
  run(...args: readonly string[]): Promise<string>;
}

export const realSystemd: Systemd = {
  root: '/',
  async run(...args) {
    const environment = { PATH: '/usr/bin:/bin' };
    const end = await runAgentProcess({ file: 'systemctl', args, environment, timeoutMs: 60_000, started() {} }).ended;
    if (end.kind !== 'exited' || end.exitCode !== 0) throw new Error(`"systemctl ${args.join(' ')}" failed`);
    return end.output;
  },
};

export const namesIn = (directory: string): string[] => (existsSync(directory) ? readdirSync(directory).sort() : []);

export async function showUnit<Name extends string>(
  systemd: Systemd,
  unit: string,
  ...names: readonly Name[]
): Promise<Record<Name, string>> {
  const output = await systemd.run('show', `--property=${names.join(',')}`, '--', unit);
  const entries = names.map((name) => [name, new RegExp(`^${name}=(.*)$`, 'm').exec(output)?.[1] ?? '']);
  return Object.fromEntries(entries);
}
