/** Runs a benchmark or another built program on the terminal, after providing what it needs. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { builtCommand, ensureBuild } from './build.ts';
import { withHeartbeat3 } from './heartbeat3.ts';
import { installRequirements, requirementsOfOptions } from './requirements.ts';
import type { Tool } from './suite.ts';

/** The programs that have an npm script of their own. */
export const tools: Readonly<Record<string, Tool>> = {
  demo: { file: 'bin/pairbeat.js', args: ['demo'], needs: ['namespaces'] },
  screenshots: { file: 'test/system/web/screenshots.ts', needs: ['namespaces', 'chromium'] },
  'contract:record': { file: 'test/compatibility/contract/record.ts', needs: ['namespaces', 'witnesses'] },
  'contract:record-hosts': { file: 'test/compatibility/contract/record-hosts.ts', needs: ['hosts', 'compiler'] },
};

/** Returns the program's exit code. */
export async function runTool(tool: Tool, args: readonly string[]): Promise<number> {
  const needs = args.includes('--help') ? [] : [...(tool.needs ?? []), ...requirementsOfOptions(args)];
  await installRequirements(needs);
  if (!ensureBuild()) return 1;
  const argv = builtCommand(tool.file, [...(tool.args ?? []), ...args]);
  const [command, ...rest] = needs.includes('heartbeat') ? withHeartbeat3(argv) : argv;
  const child = spawn(command!, rest, { stdio: 'inherit' });
  // The terminal also sends Ctrl-C to the child, which cleans up and determines the exit code.
  process.on('SIGINT', () => {});
  process.on('SIGTERM', () => child.kill('SIGTERM'));
  const [code, signal] = await once(child, 'exit');
  return code ?? (signal === 'SIGINT' ? 130 : 1);
}
