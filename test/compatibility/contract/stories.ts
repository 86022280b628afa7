/**
 * Lets a story on whole hosts check the answers of its commands against the frozen releases. With `PAIRBEAT_RECORD=RELEASE`
 * and that release's package in `PAIRBEAT_TEST_PACKAGE`, the same story freezes its answers and stored files instead.
 */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { AnyHost } from '../../system/hosts/any-host.ts';
import { packageVariable } from '../../system/hosts/packages.ts';
import { type Fact, fieldFacts, formatFacts, missingFrom } from './facts.ts';
import { factsFile, frozenFacts, isAtLeast, packStoredFiles, type Release, releases } from './releases.ts';

const recording: Release | undefined = releaseToRecord();

/** Each version of these files is kept, because some exist only during a command. */
const changingFiles: readonly string[] = [
  ...['procedure.json', 'compared.json', 'files/state.json', 'files/undo.json'].map(
    (name) => `/var/lib/heartbeat/${name}`,
  ),
  '/etc/ha.d/files.json',
];
const lastingFiles: string = '/var/lib/heartbeat/crm/cib.xml /etc/drbd.d/pairbeat-*.res /etc/ha.d/fencing/*/*/*';
/** The records of `add web` and `add witness` have keys, which do not belong in the repository. The latter uses Base64. */
const privateKey: RegExp = /-----BEGIN [A-Z ]*PRIVATE KEY-----[^-]*-----END [A-Z ]*PRIVATE KEY-----/g;
const encodedPem: RegExp = /LS0tLS1CRUdJTi[\w+/]+=*/g;

const withoutKeys = (text: string): string =>
  text
    .replace(privateKey, 'a private key')
    .replace(encodedPem, (pem) => btoa(atob(pem).replace(privateKey, 'a private key')));

function releaseToRecord(): Release | undefined {
  const name = process.env['PAIRBEAT_RECORD'];
  if (!name) return undefined;
  const release = releases.find((one) => one === name) ?? assert.fail(`releases.ts does not list ${name}.`);
  assert.ok(process.env[packageVariable]?.includes(`_${name}`), `${packageVariable} must name the package of ${name}.`);
  return release;
}

/** Throws unless the output of a successful `--json` has every field that a release has frozen under this name. */
export function checkAnswer(name: string, output: string): void {
  const part = `answers/${name.replace(/\W+/g, '-')}`;
  const facts = fieldFacts(name, JSON.parse(output));
  const frozen: Fact[] = releases
    .filter((release) => recording === undefined || !isAtLeast(release, recording))
    .flatMap((release) => (existsSync(factsFile(release, part)) ? frozenFacts(release, part) : []));
  assert.deepEqual(missingFrom(facts, frozen), []);
  if (recording === undefined) return assert.ok(frozen.length > 0, `No release has frozen the answer "${name}".`);
  mkdirSync(dirname(factsFile(recording, part)), { recursive: true });
  writeFileSync(factsFile(recording, part), formatFacts(missingFrom(frozen, facts)));
}

/** Runs `work`. During a recording, it also keeps the usual files that the hosts store meanwhile, and `more`, as NODE-NUMBER/PATH. */
export async function keepStoredFiles<T>(
  name: string,
  hosts: readonly AnyHost[],
  work: () => Promise<T>,
  more: readonly string[] = [],
): Promise<T> {
  if (recording === undefined) return work();
  const folder = mkdtempSync(join(tmpdir(), 'pairbeat-contract-'));
  const seen = new Set<string>();
  async function keep(host: AnyHost, path: string): Promise<void> {
    const text = await host.read(path);
    if (text === '' || seen.has(path + text)) return;
    const copy = join(folder, `${host.name}-${String(seen.size).padStart(3, '0')}`, path);
    seen.add(path + text);
    mkdirSync(dirname(copy), { recursive: true });
    writeFileSync(copy, withoutKeys(text));
  }
  let isDone = false;
  const watchers = hosts.map(async (host) => {
    for (; !isDone; await sleep(10)) for (const path of [...changingFiles, ...more]) await keep(host, path);
    const { stdout } = await host.run(['sh', '-c', `ls ${lastingFiles}`]);
    for (const path of stdout.match(/\S+/g) ?? []) await keep(host, path);
  });
  const result = await work().finally(() => {
    isDone = true;
  });
  await Promise.all(watchers);
  packStoredFiles(recording, `stories/${name}`, folder);
  rmSync(folder, { recursive: true });
  return result;
}
