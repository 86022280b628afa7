/**
 * Runs a lab program inside its own namespaces (network, mount, PID and host name), as root or in a user namespace.
 *
 * The program restarts itself there as PID 1. When PID 1 exits for any reason, the kernel kills every process of the
 * lab, and its bridges, interfaces and mounts disappear. Three mechanisms end PID 1 with its caller: `unshare
 * --kill-child`, a parent-death signal on `unshare`, and a pipe that closes when the caller exits.
 */
import { type ChildProcess, type IOType, spawn, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { Socket } from 'node:net';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export type LabMode = 'root' | 'user namespace';

export type LabAvailability =
  | { readonly available: true; readonly mode: LabMode }
  | { readonly available: false; readonly reason: string; readonly packages: readonly string[] };

const insideMarker = 'PAIRBEAT_LAB_MODE';
const callerPipeFd = 3;

/** The commands that the lab needs, each with its Debian package. */
const requiredCommands: ReadonlyArray<readonly [command: string, debianPackage: string]> = [
  ['ip', 'iproute2'],
  ['nft', 'nftables'],
  ['unshare', 'util-linux'],
  ['nsenter', 'util-linux'],
  ['setpriv', 'util-linux'],
  ['mount', 'mount'],
  ['hostname', 'hostname'],
];

/** Returns the mode of the lab that this process is in, if any. */
export function currentLabMode(): LabMode | undefined {
  const mode = process.env[insideMarker];
  return mode === 'root' || mode === 'user namespace' ? mode : undefined;
}

/** Tries to create namespaces, and returns whether that works or what is missing. `unused` commands may be absent. */
export function labAvailability(unused: readonly string[] = []): LabAvailability {
  const missing = requiredCommands.filter(
    ([command]) => !unused.includes(command) && findCommand(command) === undefined,
  );
  if (missing.length > 0) {
    const packages = [...new Set(missing.map(([, name]) => name))];
    return { available: false, reason: `missing commands: ${missing.map(([name]) => name).join(', ')}`, packages };
  }
  const forced = process.env['PAIRBEAT_LAB_USE'];
  if (forced === 'nothing') return { available: false, reason: 'told so by PAIRBEAT_LAB_USE', packages: [] };
  if (forced === 'user namespace') return tryModes(['user namespace']);
  return tryModes(process.getuid?.() === 0 ? ['root', 'user namespace'] : ['user namespace']);
}

function tryModes(modes: readonly LabMode[]): LabAvailability {
  let complaint = '';
  for (const mode of modes) {
    const [command, ...args] = wrapper(mode, ['sh', '-c', 'ip link add labtry type bridge && mount -t tmpfs lab /mnt']);
    const attempt = spawnSync(command!, args, {
      encoding: 'utf8',
      timeout: 10_000,
      env: { ...process.env, PATH: searchPath() },
    });
    if (attempt.status === 0) return { available: true, mode };
    complaint ||= (attempt.stderr || attempt.error?.message || 'unknown reason').trim().split('\n')[0]!;
  }
  return { available: false, reason: `the kernel refuses new namespaces here: ${complaint}`, packages: [] };
}

/**
 * Runs `main` inside the lab's namespaces and exits with its code. A program calls this first, with its own
 * `import.meta.url`. Outside the lab, it restarts that program inside and waits for it.
 */
export async function enterLab(moduleUrl: string, main: (mode: LabMode) => Promise<number>): Promise<never> {
  const inside = currentLabMode();
  if (inside !== undefined) {
    watchCallerPipe();
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => process.exit(130));
    process.exit(await main(inside));
  }
  const availability = labAvailability();
  if (!availability.available) throw new Error(`no lab here: ${availability.reason}`);
  const argv = [process.execPath, ...process.execArgv, fileURLToPath(moduleUrl), ...process.argv.slice(2)];
  process.exit(await outcomeOf(spawnInLab(availability.mode, argv, ['inherit', 'inherit', 'inherit'])));
}

/** Starts a program that calls `enterLab` as PID 1 of new namespaces. `more` are the descriptors from 4 on. */
export function spawnInLab(
  mode: LabMode,
  argv: readonly string[],
  standard: readonly [IOType, IOType, IOType],
  ...more: readonly 'ipc'[]
): ChildProcess {
  const [command, ...args] = wrapper(mode, argv);
  return spawn(command!, args, {
    stdio: [...standard, 'pipe', ...more],
    env: { ...process.env, PATH: searchPath(), [insideMarker]: mode },
  });
}

function wrapper(mode: LabMode, argv: readonly string[]): string[] {
  const user = mode === 'user namespace' ? ['--user', '--map-root-user'] : [];
  const namespaces = ['--net', '--mount', '--pid', '--uts', '--ipc', '--fork', '--kill-child', '--mount-proc'];
  return ['setpriv', '--pdeathsig', 'KILL', '--', 'unshare', ...user, ...namespaces, '--', ...argv];
}

/** Waits for the program in the lab, and ends it when this process is told to end. Returns its exit code. */
export function outcomeOf(child: ChildProcess): Promise<number> {
  // Ctrl-C also reaches PID 1, which can then restore the terminal. SIGKILL follows if it does not exit.
  const interrupted = () => setTimeout(() => child.kill('SIGKILL'), 3000).unref();
  const killed = () => child.kill('SIGKILL');
  process.on('SIGINT', interrupted);
  process.on('SIGTERM', killed);
  process.on('SIGHUP', killed);
  return new Promise((resolve, reject) => {
    child.on('error', reject);
    child.on('exit', (code, signal) => resolve(code ?? (signal === 'SIGKILL' ? 137 : 1)));
  });
}

function watchCallerPipe(): void {
  const line = new Socket({ fd: callerPipeFd, readable: true, writable: false });
  line.on('close', () => process.exit(137));
  line.on('error', () => process.exit(137));
  line.resume();
  line.unref();
}

/** Returns the PATH with the system's directories, some of which an ordinary user's PATH lacks. */
function searchPath(): string {
  return [process.env['PATH'], '/usr/sbin', '/sbin', '/usr/bin', '/bin'].filter(Boolean).join(delimiter);
}

export function findCommand(name: string): string | undefined {
  return searchPath()
    .split(delimiter)
    .filter((directory) => directory !== '')
    .map((directory) => join(directory, name))
    .find((candidate) => existsSync(candidate));
}
