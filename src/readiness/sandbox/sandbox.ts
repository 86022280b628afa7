/** Runs a job in a sandbox whose writes vanish, and ends the sandbox when the host needs its resources (docs/internals/sandbox.md). */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, existsSync, fstatSync, openSync, readFileSync } from 'node:fs';
import { traitsOf } from '../../core/agent-kit/traits.ts';
import { appendingFlags } from '../../io/files/plain-file.ts';
import { type Mount, parseMounts } from '../../io/health/volumes.ts';
import { sandboxPermit } from '../../io/process/sandbox-permit.ts';
import { productFile } from '../../io/system/product-files.ts';
import type { Host } from '../check.ts';
import { programEnvironment } from '../program.ts';
import { chooseMounts, type MountChoice } from './mounts.ts';
import { type Answer, type Order, parseAnswer, type Surroundings } from './order.ts';

export type SandboxHost = Pick<Host, 'directories' | 'isOnClusterMount'> & Partial<Pick<Host, 'resources'>>;

export interface Limits {
  readonly timeoutMs: number;
  readonly signal?: AbortSignal;
}

/** `interrupted`: a resource has begun to start or stop, a file system was unmounted, or the caller has asked. */
export type SandboxEnd<Value> = Answer<Value> | { readonly kind: 'interrupted' | 'timeout' | 'memory' };

const pollMs = 100;
const memoryBytesMin = 64 << 20;
const answerBytesMax = 64 << 20;

const availableBytes = (): number =>
  1024 * Number(/^MemAvailable: +(\d+)/m.exec(readFileSync('/proc/meminfo', 'latin1'))?.[1]);
const mountTable = (): string => readFileSync('/proc/self/mountinfo', 'utf8');
const fstab = (): string => (existsSync('/etc/fstab') ? readFileSync('/etc/fstab', 'utf8') : '');

export function mountsFor({ isOnClusterMount, resources = [] }: SandboxHost, table: string = fstab()): MountChoice {
  const mounts = parseMounts(mountTable());
  // An agent that imports a pool names no mount point.
  const movesPool = resources.some(({ agent }) => traitsOf(agent).storage === 'fileSystem' && !traitsOf(agent).mounts);
  const poolOf = ({ type, source }: Mount): string | undefined => (type === 'zfs' ? source.split('/')[0] : undefined);
  const ownPool = mounts.filter(({ path }) => path === '/').map(poolOf);
  const pooled = mounts.filter((one) => movesPool && poolOf(one) !== undefined && !ownPool.includes(poolOf(one)));
  return chooseMounts(mounts, table, (path) => pooled.some((one) => one.path === path) || isOnClusterMount(path));
}

/** Each process is killed when its parent ends, and the end of the first one in the namespace ends all others. */
function commandOf({ hasSystemd, network }: Surroundings, memoryBytes: number, timeoutMs: number): string[] {
  const properties = [
    ...['Delegate=yes', 'CPUWeight=20', 'IOWeight=20', 'TasksMax=4096', 'KillSignal=SIGKILL', 'MemorySwapMax=0'],
    ...[`MemoryMax=${memoryBytes}`, `RuntimeMaxSec=${Math.ceil(timeoutMs / 1000) + 5}`],
    ...['DevicePolicy=closed', 'DeviceAllow=char-pts'],
  ];
  const unit = `--unit=pairbeat-sandbox-${randomUUID().slice(0, 8)}`;
  const scope = ['systemd-run', '--scope', '--quiet', '--collect', unit, '--description=Sandbox of Pairbeat'];
  const namespaces = ['--mount', '--pid', '--ipc', '--uts', '--cgroup', ...(network === 'host' ? [] : ['--net'])];
  return [
    ...['setpriv', '--pdeathsig=KILL', '--inh-caps=-all'],
    ...(hasSystemd ? [...scope, ...properties.map((one) => `--property=${one}`), 'nice'] : []),
    ...['unshare', ...namespaces, '--propagation=slave', '--fork', '--kill-child'],
    ...[process.execPath, productFile('dist/bin/sandbox.js')],
  ];
}

/** Resolves when every process of the sandbox has ended. */
export async function runInSandbox<Value>(
  host: SandboxHost,
  surroundings: Surroundings,
  job: object,
  { timeoutMs, signal }: Limits,
): Promise<SandboxEnd<Value>> {
  const { runDir } = host.directories;
  const memoryBytes = Math.floor(availableBytes() / 2);
  if (memoryBytes < memoryBytesMin) return { kind: 'memory' };
  const permit = openSync(sandboxPermit(runDir), appendingFlags, 0o600);
  let table = mountTable();
  const { shown, hidden } = mountsFor(host);
  const order: Order<object> = {
    ...surroundings,
    job,
    runDir,
    shown,
    hidden: [...new Set([...hidden, ...(surroundings.emptied ?? [])])],
    writableBytes: Math.floor(memoryBytes / 2),
  };
  const [program = '', ...args] = commandOf(surroundings, memoryBytes, timeoutMs);
  const child = spawn(program, args, { cwd: '/', env: programEnvironment, detached: true });
  let end: SandboxEnd<Value> | undefined;
  const finish = (found: SandboxEnd<Value>): void => {
    end ??= found;
    child.kill('SIGKILL');
  };
  const isUnmounted = (): boolean => {
    const [before, now] = [table, mountTable()];
    table = now;
    const present = before === now ? shown : parseMounts(now);
    return !shown.every(({ path, device }) => present.some((one) => one.path === path && one.device === device));
  };
  const deadlineMs = performance.now() + timeoutMs;
  const timer = setInterval(() => {
    if (signal?.aborted || fstatSync(permit).nlink === 0 || isUnmounted()) finish({ kind: 'interrupted' });
    // This also holds where the kernel has no memory controller, and comes before its limit.
    else if (availableBytes() < 1.1 * memoryBytes) finish({ kind: 'memory' });
    else if (performance.now() > deadlineMs) finish({ kind: 'timeout' });
  }, pollMs);
  // A suspended process could not end the sandbox in time.
  const suspend = (): void => {
    finish({ kind: 'interrupted' });
    process.kill(process.pid, 'SIGSTOP');
  };
  process.on('SIGTSTP', suspend);
  let [output, errors] = ['', ''];
  child.stdin.on('error', () => {}).end(JSON.stringify(order));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (errors = (errors + text).slice(-300)));
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    output = (output + text).slice(0, answerBytesMax);
    const answer = text.endsWith('\n') ? parseAnswer(output) : undefined;
    if (answer?.ok) finish(answer.value as Answer<Value>);
  });
  await once(child, 'close').catch(({ message }: Error) => finish({ kind: 'unavailable', reason: message }));
  clearInterval(timer);
  process.off('SIGTSTP', suspend);
  closeSync(permit);
  const reason = errors.trim().split('\n').at(-1) || 'it has ended early';
  // A signal from elsewhere is that of the OOM killer. Some versions of `unshare` fail to pass SIGKILL on.
  const isKilled = child.signalCode !== null || reason.startsWith('unshare: sigprocmask unblock failed');
  return end ?? (isKilled ? { kind: 'memory' } : { kind: 'unavailable', reason });
}
