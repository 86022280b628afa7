/** The signing key of a release. It reaches gpg through a pipe, and lasts only in a temporary folder. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BuildError, run, write } from '../tools.ts';

export interface Secret {
  readonly armored: string;
  readonly passphrase: string;
}

export interface Key {
  readonly fingerprint: string;
  /** The folder of gpg. Its gpg.conf supplies the passphrase, also to the gpg that rpmsign starts. */
  readonly home: string;
  readonly gpg: (...args: string[]) => string;
}

const variable: string = 'PAIRBEAT_SIGNING_KEY';
const passphraseVariable: string = 'PAIRBEAT_SIGNING_PASSPHRASE';
const advice: string = 'docs/internals/release.md shows how to create and store a key.';
const yearMs: number = 365 * 86_400_000;

/** Removes the secret from the environment, so that the packaging tools do not inherit it. */
export function takeSecret(environment: NodeJS.ProcessEnv): Secret {
  const { [variable]: pasted = '', [passphraseVariable]: passphrase = '' } = environment;
  delete environment[variable];
  delete environment[passphraseVariable];
  const lines = pasted.split(/\r?\n|\\n/).map((line) => line.trim());
  return { armored: `${lines.join('\n')}\n`, passphrase: passphrase.replace(/[\r\n]+$/, '') };
}

/** Imports the key, checks that apt and dnf would accept it, and deletes it after the work. */
export function withKey<T>({ armored, passphrase }: Secret, work: (key: Key) => T): T {
  if (armored.trim() === '') throw new BuildError(`${variable} is not set. ${advice}`);
  if (!armored.includes('BEGIN PGP PRIVATE KEY BLOCK'))
    throw new BuildError(`${variable} is not the output of "gpg --armor --export-secret-keys". ${advice}`);
  const home = mkdtempSync(join(tmpdir(), 'pairbeat-key-'));
  const gpg = (...args: string[]): string => run('gpg', ['--homedir', home, ...args], home, 'pipe');
  // The messages of gpg are dropped here, because they quote the lines of a damaged key.
  const accepts = (input: string, ...args: string[]): boolean =>
    spawnSync('gpg', ['--homedir', home, ...args], { input, stdio: ['pipe', 'ignore', 'ignore'] }).status === 0;
  try {
    write(join(home, 'passphrase'), `${passphrase}\n`, 0o600);
    const options = ['batch', 'pinentry-mode loopback', `passphrase-file ${home}/passphrase`, 'digest-algo SHA256'];
    write(join(home, 'gpg.conf'), `${options.join('\n')}\n`);
    // gpg would otherwise try the passphrase during the import, and a wrong one would look like a damaged key.
    if (!accepts(armored, '--pinentry-mode', 'default', '--import'))
      throw new BuildError(`gpg cannot read ${variable}. Store it again, with all its lines. ${advice}`);
    const fingerprint = checkedFingerprint(gpg('--with-colons', '--list-sigs'));
    if (!accepts('', '--local-user', `${fingerprint}!`, '--sign'))
      throw new BuildError(
        `The key cannot sign. ${passphraseVariable} is missing or wrong, or the export lacks the primary key.`,
      );
    return work({ fingerprint, home, gpg });
  } finally {
    spawnSync('gpgconf', ['--homedir', home, '--kill', 'gpg-agent']);
    // rmSync gives up silently if a file vanishes under it, and the agent deletes its four sockets as it exits.
    for (let attempt = 0; attempt < 5; attempt++) rmSync(home, { recursive: true, force: true });
  }
}

/** Reads gpg's listing, whose fields are described in its file DETAILS. */
function checkedFingerprint(listing: string): string {
  const records = listing.split('\n').map((line) => line.split(':'));
  const all = (type: string): string[][] => records.filter(([first]) => first === type);
  const refuse = (problem: string): never => {
    throw new BuildError(`${variable} ${problem}. ${advice}`);
  };
  if (all('pub').length !== 1) refuse(`has ${all('pub').length} keys instead of one`);
  const [, validity, bits, algorithm, id, , expiry, , , , , uses = ''] = all('pub')[0]!;
  if (validity === 'r') refuse('has been revoked');
  // A host keeps its first copy of the key, so a later extension does not reach it.
  if (expiry && Number(expiry) * 1000 < Date.now() + yearMs)
    refuse('has expired or expires within a year, and "apt update" then fails on every host');
  if (algorithm !== '1' || Number(bits) < 3072 || !uses.includes('s'))
    refuse('needs a primary key that can sign, with RSA and at least 3072 bits, because some hosts refuse other keys');
  if (all('sig').some((fields) => fields[4] === id && fields[15] === '2'))
    refuse("is certified with SHA-1, which Debian 13's apt refuses");
  return all('fpr')[0]![9]!;
}
