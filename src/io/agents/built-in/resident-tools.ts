/**
 * Implements `ResidentTools`, with which a built-in agent reaches its resident program and finds the processes of its
 * service. Nothing here touches the service's files, so a hung disk cannot block the agent host.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { connect } from 'node:net';
import { basename, dirname } from 'node:path';
import type { ResidentTools, ServiceProcess } from '../../../../resource-agents/context.ts';
import { residentPath } from '../../../core/agent-kit/resident.ts';
import { ownerOfProcess, signal } from '../../process/process-identity.ts';
import { productFile } from '../../system/product-files.ts';
import { findUserId } from '../../system/users.ts';

const nodeFlags = ['--single-threaded', '--no-opt', '--max-semi-space-size=1', '--no-warnings'];
const replyMax = 262_144;

export function createResidentTools(
  name: string,
  resource: string,
  environment: Readonly<Record<string, string>>,
): ResidentTools {
  const runDir = environment['PAIRBEAT_RUN_DIR'] ?? '/run/heartbeat';
  const path = residentPath(runDir, name, resource);
  return {
    path,
    runDir,
    program(file = `${name}-manager`) {
      mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
      return {
        // After an upgrade, this process may run a Node.js that is no longer installed.
        file: environment['PAIRBEAT_NODE'] ?? process.execPath,
        args: [...nodeFlags, productFile(`dist/bin/${file}.js`), resource],
        logFile: `${path}.log`,
      };
    },
    ask: (line, timeoutMs) => ask(`${path}.sock`, line, timeoutMs),
    processes,
    foreignMounters,
    modifiedMs: (mountPoint) => (existsSync(mountPoint) ? statSync(mountPoint).mtimeMs : undefined),
    signal: (pid, signalName) => void signal(pid, signalName),
  };
}

function ask(path: string, line: string, timeoutMs: number): Promise<string> {
  return new Promise((resolve) => {
    let text = '';
    const socket = connect(path).setEncoding('utf8');
    socket.setTimeout(timeoutMs, () => socket.destroy());
    socket.on('data', (chunk: string) => {
      text += chunk;
      if (text.length > replyMax) socket.destroy();
    });
    socket.on('error', () => undefined);
    socket.on('close', () => resolve(text));
    socket.write(`${line}\n`);
  });
}

/** A container can have the same paths, so only the processes of this PID namespace count. */
function processes(commands: readonly string[], users: readonly string[]): ServiceProcess[] {
  const owners = users.map(findUserId).filter((uid) => uid !== undefined);
  const namespace = readlinkSync('/proc/self/ns/pid');
  return readdirSync('/proc').flatMap((pid) => {
    if (!/^\d+$/.test(pid)) return [];
    try {
      const [, command = '', parent] = /\((.*)\) \S (\d+)/s.exec(readFileSync(`/proc/${pid}/stat`, 'latin1')) ?? [];
      if (!commands.includes(command) || readlinkSync(`/proc/${pid}/ns/pid`) !== namespace) return [];
      if (owners.length > 0 && !owners.includes(ownerOfProcess(Number(pid)) ?? -1)) return [];
      const directory = readlinkSync(`/proc/${pid}/cwd`).replace(/ \(deleted\)$/, '');
      return [{ pid: Number(pid), parent: Number(parent), directory }];
    } catch {
      // The process has ended.
      return [];
    }
  });
}

function foreignMounters(device: string): number[] {
  const number = readFileSync(`/sys/class/block/${basename(device)}/dev`, 'utf8').trim();
  const hasMount = (pid: string): boolean =>
    readFileSync(`/proc/${pid}/mountinfo`, 'latin1')
      .split('\n')
      .some((line) => line.split(' ')[2] === number);
  // The sandboxes of systemd follow the host's mounts, and lose theirs with it.
  if (hasMount('self')) return [];
  const own = readlinkSync('/proc/self/ns/mnt');
  return readdirSync('/proc').flatMap((pid) => {
    try {
      return Number(pid) > 1 && readlinkSync(`/proc/${pid}/ns/mnt`) !== own && hasMount(pid) ? Number(pid) : [];
    } catch {
      // The process has ended.
      return [];
    }
  });
}
