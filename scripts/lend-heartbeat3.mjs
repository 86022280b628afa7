/**
 * Makes Heartbeat 3.0.6 available to tests without installing it, because its Debian package would start it at once and
 * at every boot.
 *
 * The packages are unpacked next to the project. The program then restarts itself in a private mount namespace, where
 * they are overlaid on /usr, /etc and /var/lib. The overlay disappears with the last process.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const folder = fileURLToPath(new URL('../node_modules/.cache/heartbeat3/', import.meta.url));
const unpacked = join(folder, 'root');
const marker = 'PAIRBEAT_HEARTBEAT3';
const daemon = 'usr/libexec/heartbeat/heartbeat';

/**
 * Restarts this program with the overlay and does not return. It returns only if Heartbeat is already present or cannot
 * be fetched.
 */
export function withHeartbeat3() {
  if (existsSync(`/${daemon}`) || process.env[marker] !== undefined) return;
  const can = process.getuid?.() === 0 && existsSync('/etc/debian_version');
  const reason = can ? unpack() : 'that needs root on Debian or Ubuntu';
  if (reason !== undefined) {
    process.stderr.write(
      `pairbeat: Heartbeat 3 is not available (${reason}); the tests that need it will be reported as skipped\n`,
    );
    return;
  }
  const again = ['--mount', '--', 'sh', '-c', overlays, 'sh', process.execPath, ...process.argv.slice(1)];
  const { status, signal } = spawnSync('unshare', again, {
    stdio: 'inherit',
    env: { ...process.env, [marker]: unpacked },
  });
  process.exit(status ?? (signal === 'SIGINT' ? 130 : 1));
}

/** Mounts the overlays. Written files are kept in memory and disappear with the namespace. */
const overlays = `set -e
mount --make-rprivate /
mount -t tmpfs heartbeat3 /mnt
for place in usr etc var/lib; do
  [ -d "$${marker}/$place" ] || continue
  mkdir -p "/mnt/$place/upper" "/mnt/$place/work"
  mount -t overlay heartbeat3 -o "lowerdir=$${marker}/$place:/$place,upperdir=/mnt/$place/upper,workdir=/mnt/$place/work" "/$place"
done
# Its unit: /lib is a link to usr/lib today, not when the package was made.
if [ -d "$${marker}/lib" ]; then cp -a "$${marker}/lib/." /usr/lib/; fi
exec "$@"`;

/** Fetches and unpacks the packages. Returns the reason if that fails. */
function unpack() {
  if (existsSync(join(unpacked, daemon)) && existsSync(join(unpacked, 'etc/passwd'))) return undefined;
  rmSync(folder, { recursive: true, force: true });
  const archives = join(folder, 'archives');
  mkdirSync(join(archives, 'partial'), { recursive: true });
  const quiet = { stdio: ['ignore', 'ignore', 'pipe'], encoding: 'utf8' };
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
function addUser(file, name, line) {
  const lines = readFileSync(`/${file}`, 'utf8');
  writeFileSync(join(unpacked, file), lines.includes(`\n${name}:`) ? lines : `${lines.trimEnd()}\n${line}\n`);
}
