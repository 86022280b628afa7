/**
 * Makes Heartbeat 3.0.6 available to tests without installing it, because its Debian package would start it at once and
 * at every boot.
 *
 * The packages are unpacked next to the project. A test program then runs in a private mount namespace, where
 * they are overlaid on /usr, /etc and /var/lib. The overlay disappears with the last process.
 */
import { type SpawnSyncOptionsWithStringEncoding, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../support/project-root.ts';
import { isRootOnDebian } from './system-packages.ts';

const folder = join(projectRoot, 'node_modules/.cache/heartbeat3');
const unpacked = join(folder, 'root');
const daemon = 'usr/libexec/heartbeat/heartbeat';

/** Fetches Heartbeat if necessary. Returns the reason if it cannot be provided. */
export function whyNoHeartbeat3(): string | undefined {
  if (existsSync(`/${daemon}`)) return undefined;
  const canMount = isRootOnDebian() && spawnSync('unshare', ['--mount', 'true']).status === 0;
  const reason = canMount ? unpack() : 'that needs root and mount namespaces on Debian or Ubuntu';
  return reason && `Heartbeat 3 is not installed, and cannot be unpacked: ${reason}`;
}

/** Returns a command that runs `argv` with Heartbeat. That is `argv` itself if Heartbeat is installed or unavailable. */
export function withHeartbeat3(argv: readonly string[]): readonly string[] {
  if (existsSync(`/${daemon}`) || whyNoHeartbeat3() !== undefined) return argv;
  return ['unshare', '--mount', '--', join(projectRoot, 'test/runner/with-overlay.sh'), unpacked, ...argv];
}

/** Fetches and unpacks the packages. Returns the reason if that fails. */
function unpack(): string | undefined {
  if (existsSync(join(unpacked, daemon)) && existsSync(join(unpacked, 'etc/passwd'))) return undefined;
  rmSync(folder, { recursive: true, force: true });
  const archives = join(folder, 'archives');
  mkdirSync(join(archives, 'partial'), { recursive: true });
  const quiet: SpawnSyncOptionsWithStringEncoding = { stdio: ['ignore', 'ignore', 'pipe'], encoding: 'utf8' };
  spawnSync('apt-get', ['update', '-qq'], quiet);
  const fetched = spawnSync(
    'apt-get',
    [
      ...['-o', `Dir::Cache::archives=${archives}`, '-o', 'APT::Sandbox::User=root', '-qq', '-y'],
      ...['--download-only', '--no-install-recommends', 'install', 'heartbeat', 'resource-agents'],
    ],
    quiet,
  );
  if (fetched.status !== 0) return (fetched.stderr ?? '').trim().split('\n').at(-1) || 'its packages cannot be fetched';
  for (const name of readdirSync(archives).filter((one) => one.endsWith('.deb')))
    spawnSync('dpkg-deb', ['-x', join(archives, name), unpacked], quiet);
  rmSync(archives, { recursive: true, force: true });
  if (!existsSync(join(unpacked, daemon))) return 'its package does not have the program';
  addUser('etc/group', 'haclient', 'haclient:x:994:');
  addUser('etc/passwd', 'hacluster', 'hacluster:x:994:994::/var/lib/heartbeat:/usr/sbin/nologin');
  mkdirSync(join(unpacked, 'var/lib/heartbeat'), { recursive: true });
  return undefined;
}

/** Adds a user or group that the package would create at installation. */
function addUser(file: string, name: string, line: string): void {
  const lines = readFileSync(`/${file}`, 'utf8');
  writeFileSync(join(unpacked, file), lines.includes(`\n${name}:`) ? lines : `${lines.trimEnd()}\n${line}\n`);
}
