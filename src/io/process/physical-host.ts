/** Asks systemd whether this host is physical. Any doubt counts as a machine that can be paused. */
import { runAgentProcess } from './agent-process.ts';

export async function isPhysicalHost(path = process.env['PATH'], timeoutMs = 3000): Promise<boolean> {
  const environment = path === undefined ? {} : { PATH: path };
  const command = { file: 'systemd-detect-virt', args: [], environment, timeoutMs, killAfterMs: 0 };
  const end = await runAgentProcess({ ...command, started: () => undefined }).ended;
  // The program exits with 1 when it prints "none".
  return end.kind === 'exited' && end.exitCode <= 1 && end.output.trim() === 'none';
}
