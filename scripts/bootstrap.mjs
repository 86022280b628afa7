/**
 * Prepares a fresh clone with only Node.js and npm: installs the dependencies, builds, and installs the system packages
 * of the lab. It is plain JavaScript because it runs before anything is built.
 *
 *     node scripts/bootstrap.mjs                  dependencies and build
 *     node scripts/bootstrap.mjs --dependencies   dependencies only
 *     node scripts/bootstrap.mjs FILE [...]       the same with system packages, then `node FILE ...`
 *
 * These options before FILE add further packages:
 *
 *     --with-heartbeat3     the Debian package of Heartbeat 3.0.6
 *     --with-crm-simulate   Pacemaker's crm_simulate
 *     --with-pacemaker      Pacemaker and Corosync
 *     --with-agents         the distribution's resource agents
 *     --with-ipmi           a BMC simulator and its fence agents
 *     --with-witnesses      the servers that can be a witness: etcd and corosync-qnetd
 *     --with-chromium       the browser for the web page's tests
 *     --with-hosts          the tools that build the test hosts' image and the package
 *     --with-qemu           those tools, and what test/system/kernel needs for its virtual machines
 */
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, lstatSync, readSync, statSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { withHeartbeat3 } from './lend-heartbeat3.mjs';

export const root = fileURLToPath(new URL('..', import.meta.url));

/** The commands that the tests, the lab (src/demo/lab/enter.ts) and the demo need, with their Debian packages. */
const systemCommands = [
  ['ip', 'iproute2'],
  ['nft', 'nftables'],
  ['unshare', 'util-linux'],
  ['nsenter', 'util-linux'],
  ['setpriv', 'util-linux'],
  ['mount', 'mount'],
  ['hostname', 'hostname'],
  ['ps', 'procps'],
  ['ping', 'iputils-ping'],
  ['openssl', 'openssl'],
];

/** A BMC simulator, and the fence agents and scripts for real BMCs. */
const ipmiCommands = [
  ['ipmi_sim', 'openipmi'],
  ['ipmitool', 'ipmitool'],
  ['fence_ipmilan', 'fence-agents'],
  ['stonith', 'cluster-glue'],
];

/** Pacemaker's crm_simulate, for comparing decisions and speed. Its package starts no cluster. GNU time measures both. */
const crmSimulateCommands = [
  ['crm_simulate', 'pacemaker-cli-utils'],
  ['/usr/bin/time', 'time'],
];

/** Pacemaker itself, to check that it runs the CIBs that Pairbeat exports. */
const pacemakerCommands = [
  ['corosync', 'corosync'],
  ['pacemakerd', 'pacemaker'],
];

/** The distribution's resource agents. */
export const stockAgents = [
  ['/usr/lib/ocf/resource.d/heartbeat/Dummy', 'resource-agents'],
  ['/usr/lib/ocf/resource.d/pacemaker/Dummy', 'pacemaker-resource-agents'],
];

/** The servers that can be a witness. The tests start their own instances. */
export const witnessCommands = [
  ['etcd', 'etcd-server'],
  ['corosync-qnetd', 'corosync-qnetd'],
];

/** The browser of test/system/web. The variable CHROMIUM may name another one. */
export const chromiumCommands = process.env.CHROMIUM ? [] : [['chromium', 'chromium']];

/** Other cluster managers that a benchmark measures with `--peers`. */
const peerCommands = [['keepalived', 'keepalived']];

/** Tools that build the image of the test hosts (test/system/hosts) and the Debian package that is installed on them. */
export const hostsCommands = [
  ['debootstrap', 'debootstrap'],
  ['dpkg-buildpackage', 'dpkg-dev'],
  ['dh', 'debhelper'],
];

/** QEMU, and the tools that make the disk and the initrd of the virtual machines (test/system/kernel). */
const qemuCommands = [
  ['qemu-system-x86_64', 'qemu-system-x86'],
  ['qemu-img', 'qemu-utils'],
  ['mke2fs', 'e2fsprogs'],
  ['cpio', 'cpio'],
  ['xz', 'xz-utils'],
  ['zstd', 'zstd'],
];

const packageOptions = new Map([
  ['--with-hosts', hostsCommands],
  ['--with-qemu', [...hostsCommands, ...qemuCommands]],
  ['--with-agents', stockAgents],
  ['--with-witnesses', witnessCommands],
  ['--with-chromium', chromiumCommands],
  ['--with-ipmi', ipmiCommands],
  ['--with-pacemaker', pacemakerCommands],
  ['--with-crm-simulate', crmSimulateCommands],
]);

/** Runs `npm ci` if the dependencies are missing or older than the lock file. */
export function ensureDependencies() {
  const modules = join(root, 'node_modules');
  // If this is a link to another checkout's modules, `npm ci` would empty that directory.
  if (lstatSync(modules, { throwIfNoEntry: false })?.isSymbolicLink()) return;
  const installed = join(modules, '.package-lock.json');
  const lock = join(root, 'package-lock.json');
  if (existsSync(installed) && statSync(installed).mtimeMs >= statSync(lock).mtimeMs) return;
  say('installing the dependencies (npm ci)');
  // The build is a separate step, and no dependency needs its install script.
  run('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund']);
}

export function ensureBuild() {
  run('npm', ['run', '--silent', 'build']);
}

/**
 * Installs missing system packages, or prints what is missing. It asks first on a terminal, but not in CI. It never
 * fails, because the tests that need a command report its absence.
 */
export function ensureSystemPackages(more = []) {
  const missing = [...systemCommands, ...more].filter(([command]) => !isCommand(command));
  if (missing.length === 0) return;
  const packages = [...new Set(missing.map(([, name]) => name))];
  const commands = missing.map(([command]) => command).join(', ');
  const canInstall = process.getuid?.() === 0 && existsSync('/etc/debian_version') && isCommand('apt-get');
  if (!canInstall) {
    say(`missing commands: ${commands}. On Debian and Ubuntu, as root: apt-get install ${packages.join(' ')}`);
    return;
  }
  const install = `apt-get install ${packages.join(' ')}`;
  if (!mayInstall(`missing commands: ${commands}. Run "${install}" now?`)) {
    say(`missing commands: ${commands}. To install them: ${install}`);
    return;
  }
  say(`missing commands: ${commands}. Installing the Debian packages ${packages.join(', ')}`);
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  const quiet = { stdio: ['ignore', 'ignore', 'inherit'], env };
  spawnSync('apt-get', ['update', '-qq'], quiet);
  const result = spawnSync('apt-get', ['install', '-y', '-qq', '--no-install-recommends', ...packages], quiet);
  if (result.status !== 0)
    say('the installation failed; the tests that need these commands will be reported as skipped');
}

function mayInstall(question) {
  if (process.env.CI) return true;
  if (!process.stdin.isTTY || !process.stderr.isTTY) return false;
  process.stderr.write(`pairbeat: ${question} [y/N] `);
  const answer = Buffer.alloc(16);
  return /^y/i.test(answer.toString('utf8', 0, readSync(0, answer)));
}

export function say(text) {
  process.stderr.write(`pairbeat: ${text}\n`);
}

/** Runs a command in the project's directory. If it fails, this program exits with the same code. */
function run(command, args) {
  const result = spawnSync(command, args, { cwd: root, stdio: ['ignore', 2, 2] });
  if (result.status === 0) return;
  say(`${command} ${args.join(' ')} failed${result.error ? `: ${result.error.message}` : ''}`);
  process.exit(result.status ?? 1);
}

/** Returns whether `name` is a command in the PATH, or the full path of an existing file. */
function isCommand(name) {
  if (name.startsWith('/')) return existsSync(name);
  const path = `${process.env.PATH ?? ''}${delimiter}/usr/sbin${delimiter}/sbin`;
  return path.split(delimiter).some((directory) => directory !== '' && existsSync(join(directory, name)));
}

function runProgram(file, args) {
  const child = spawn(process.execPath, [join(root, file), ...args], { stdio: 'inherit' });
  // The terminal also sends Ctrl-C to the child, which cleans up and determines the exit code.
  process.on('SIGINT', () => {});
  process.on('SIGTERM', () => child.kill('SIGTERM'));
  child.on('exit', (code, signal) => process.exit(code ?? (signal === 'SIGINT' ? 130 : 1)));
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [option] = process.argv.slice(2);
  const more = packageOptions.get(option);
  const [file, ...args] = process.argv.slice(more === undefined && option !== '--with-heartbeat3' ? 2 : 3);
  ensureDependencies();
  if (option === '--dependencies') process.exit(0);
  const withPeers = args.includes('--peers');
  if (file !== undefined) ensureSystemPackages(withPeers ? peerCommands : more);
  if (args.includes('--pacemaker')) ensureSystemPackages(pacemakerCommands);
  if (args.some((arg) => /^--witness(=|$)/.test(arg))) ensureSystemPackages(witnessCommands);
  if (option === '--with-heartbeat3' || withPeers) withHeartbeat3();
  ensureBuild();
  if (file !== undefined) runProgram(file, args);
}
