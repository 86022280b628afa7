/** `pairbeat demo --shell`: a shell on a node of a running demo, with the product's commands in its PATH. */
import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { Host } from './host.ts';
import { program } from './pair.ts';
import { cleanEnvironment } from './processes.ts';

/** The directory with the product's commands, for a shell on a node. */
const commandDirectory = '/run/pairbeat-demo';
const commandNames = ['heartbeat', 'pairbeat', 'cl_status', 'hb_standby', 'hb_takeover', 'crm', 'crm_mon'];

/** Opens a shell on a node from outside the lab, by entering the namespaces of its PID 1. */
export function openShell(nodeName: string): Result<number> {
  const found = readdirSync('/proc').find((pid) => /^\d+$/.test(pid) && isFirstProcessOf(pid, nodeName));
  if (found === undefined) return failure('demo-not-running', { node: nodeName });
  const user = process.getuid?.() === 0 ? [] : ['--user', '--preserve-credentials'];
  const enter = ['--target', found, ...user, '--net', '--mount', '--pid', '--uts', '--ipc', '--'];
  const environment = {
    ...cleanEnvironment,
    TERM: process.env['TERM'] ?? 'dumb',
    PATH: `${commandDirectory}:${cleanEnvironment['PATH']}`,
    PS1: `${nodeName}# `,
  };
  return success(spawnSync('nsenter', [...enter, 'sh', '-i'], { stdio: 'inherit', env: environment }).status ?? 1);
}

function isFirstProcessOf(pid: string, nodeName: string): boolean {
  try {
    const environment = readFileSync(`/proc/${pid}/environ`, 'utf8').split('\0');
    const named = environment.includes(`LAB_NAME=${nodeName}`) && environment.includes('LAB_PROGRAM=demo.js');
    const inner = /^NSpid:.*\s(\d+)$/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
    return named && inner === '1';
  } catch {
    return false;
  }
}

export function installCommands(host: Host): void {
  if (!host.running) return;
  const directory = host.path(commandDirectory);
  mkdirSync(directory, { recursive: true });
  for (const name of commandNames) {
    const [node, script] = program(name);
    const file = join(directory, name);
    writeFileSync(file, `#!/bin/sh\nexec '${node}' '${script}' "$@"\n`);
    chmodSync(file, 0o755);
  }
}
