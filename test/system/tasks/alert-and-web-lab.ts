/** What the stories of `add alert` and `add web` share: the packages, a private authority, and the course of a program. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { exitCode } from '../../support/results.ts';
import { must, type Outcome, waitUntil } from '../hosts/commands.ts';
import { enterHosts } from '../hosts/enter.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { reportStory } from '../hosts/steps.ts';
import { addStrip, basePackages, initPair, printState } from './pair.ts';

export type Stories = Readonly<Record<string, Readonly<Record<string, (site: Site) => Promise<unknown>>>>>;

const packages = [...basePackages, 'opensmtpd', 'openssl', 'ufw', 'firewalld'];

export const until = (what: string, holds: () => boolean | Promise<boolean>): Promise<unknown> =>
  waitUntil(what, 90_000, holds, 500);

/** Runs the stories that the command line names, or all of them, on one pair. */
export function runStories(url: string, stories: Stories, prepare?: (site: Site) => Promise<unknown>): Promise<never> {
  return enterHosts(url, { packages }, async (site) => {
    await Promise.all([initPair(site).then(() => addStrip(site)), prepare?.(site)]);
    const named = process.argv.slice(2);
    for (const [story, steps] of Object.entries(stories).filter(([name]) => named.length === 0 || named.includes(name)))
      await reportStory(
        story,
        Object.fromEntries(Object.entries(steps).map(([name, step]) => [name, () => step(site)])),
      );
    if (exitCode() !== 0) await printState(site);
    return exitCode();
  });
}

/** Runs `pairbeat`, shows the exchange, and requires the exit code. */
export async function type(host: Host, words: readonly string[], code = 0, input?: string): Promise<string> {
  const outcome: Outcome = await host.run(['pairbeat', ...words], input === undefined ? {} : { input });
  const output = outcome.stdout + outcome.stderr;
  console.log(`${host.name}# pairbeat ${words.join(' ')}\n${output}`);
  assert.equal(outcome.code, code);
  return output.replace(/\s+/g, ' ');
}

/** Writes NAME.pem and NAME.key to the shared folder. The first call also makes the authority, ca.pem. */
export async function issue(site: Site, name: string, alternatives: string): Promise<void> {
  const at = (file: string): string => join(site.shared, file);
  const request = (id: string, ...more: string[]): Promise<string> =>
    must([
      ...'openssl req -x509 -newkey rsa:2048 -nodes -days 90'.split(' '),
      ...['-subj', `/CN=${id}`, '-keyout', at(`${id}.key`), '-out', at(`${id}.pem`), ...more],
    ]);
  await must(['test', '-e', at('ca.pem')]).catch(() => request('ca'));
  const extensions = ['-addext', `subjectAltName=${alternatives}`, '-addext', 'basicConstraints=CA:FALSE'];
  await request(name, '-CA', at('ca.pem'), '-CAkey', at('ca.key'), ...extensions);
}

/** Returns the names, modes, groups and contents of the settings, to compare them after an undo. */
export const settingsOf = (site: Site): Promise<string[]> =>
  site.both((host) =>
    host.must(['sh', '-c', 'find /etc/ha.d -maxdepth 1 -type f -printf "%m %g " -exec md5sum {} ";" | sort']),
  );
