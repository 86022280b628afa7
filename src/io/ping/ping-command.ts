/**
 * The fallback of `ping.ts` for when no ICMP socket can be opened: it runs the `ping` command for each request, and for
 * IPv6 tries `ping6` first. At most one process runs per address, so an unreachable address does not pile up processes.
 *
 * It uses `node:child_process` and not execa, because the real-time daemon starts these processes continually and must
 * not stall to load a library.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import type { PingTarget } from '../../core/config/configuration.ts';

export interface PingCommand {
  /** Calls `answered` if the target replies. Does nothing while an earlier request to that address is still running. */
  send(target: PingTarget, answered: () => void): void;
  close(): void;
}

/** The process is killed after this time, because not every `ping` has a timeout option. */
const waitMs = 2000;

export function createPingCommand(): PingCommand {
  const running = new Map<string, ChildProcess>();
  let closed = false;

  function run(commands: readonly string[], address: string, answered: () => void): void {
    const [command, ...others] = commands;
    if (command === undefined || closed) return;
    const child = spawn(command, ['-c', '1', address], {
      stdio: 'ignore',
      env: { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', LC_ALL: 'C' },
    });
    const timer = setTimeout(() => child.kill('SIGKILL'), waitMs);
    timer.unref();
    running.set(address, child);
    const ended = (): void => {
      clearTimeout(timer);
      if (running.get(address) === child) running.delete(address);
    };
    child.once('exit', (code) => {
      ended();
      if (code === 0 && !closed) answered();
    });
    // The command could not be started, for example because this system has no `ping6`, so the next one is tried.
    child.once('error', () => {
      ended();
      run(others, address, answered);
    });
  }

  return {
    send({ address, family }, answered) {
      if (!running.has(address)) run(family === 6 ? ['ping6', 'ping'] : ['ping'], address, answered);
    },
    close() {
      closed = true;
      for (const child of running.values()) child.kill('SIGKILL');
      running.clear();
    },
  };
}
