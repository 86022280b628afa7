/** Creates temporary signing keys. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export interface KeyPlan {
  readonly algorithm?: string;
  readonly uses?: string;
  readonly expiry?: string;
  readonly passphrase?: string;
  readonly hasSigningSubkey?: boolean;
  readonly options?: readonly string[];
}

/** Returns the armored secret key. */
export function createKey(plan: KeyPlan = {}): string {
  const { algorithm = 'rsa3072', uses = 'sign', expiry = 'never', passphrase = '', options = [] } = plan;
  const home = mkdtempSync(join(tmpdir(), 'pairbeat-test-key-'));
  const common = ['--homedir', home, '--batch', '--pinentry-mode', 'loopback', '--passphrase', passphrase, ...options];
  const gpg = (...args: string[]): string =>
    execFileSync('gpg', [...common, ...args], { encoding: 'utf8', stdio: 'pipe' });
  try {
    gpg('--quick-generate-key', 'Test <releases@example.org>', algorithm, uses, expiry);
    const fingerprint = /^fpr:+(\w+)/m.exec(gpg('--with-colons', '--list-keys'))![1]!;
    if (plan.hasSigningSubkey) gpg('--quick-add-key', fingerprint, algorithm, 'sign', expiry);
    return gpg('--armor', '--export-secret-keys');
  } finally {
    spawnSync('gpgconf', ['--homedir', home, '--kill', 'gpg-agent']);
    rmSync(home, { recursive: true, force: true });
  }
}

/** Returns the lines of key material that a text contains. */
export function leakedLines(armored: string, text: string): string[] {
  return armored.split('\n').filter((line) => line.length === 64 && text.includes(line));
}
