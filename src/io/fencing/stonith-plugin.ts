/**
 * The fence adapter for a compiled plugin of cluster-glue, which is driven through the `stonith` command. To keep
 * passwords off the command line, positional parameters are passed in a temporary file that only root can read, and
 * named ones in the environment (`-E`). The exit code is the only result, so a success is `confirmed` (the plugin
 * reported it) but never `verified` (the power was seen to be off).
 *
 * `plugOf` returns the device's name for a node, if `pcmk_host_map` has one. A probe checks the device's status (`-S`),
 * and that it lists the target (`-l`).
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { nodeName } from '../../core/base/types.ts';
import { type FenceDevice, plugOf } from '../../core/config/fencing/fence-device.ts';
import type { ProcessResult } from '../process/agent-process.ts';
import { describeResult, exitCodeOf, type FenceAdapter, unconfirmedReport } from './fence-report.ts';
import type { FenceRun } from './fence-run.ts';

/**
 * `command` is the path of `stonith`. The temporary file is created below `secretsDir`, or below the system's temporary
 * directory if that is empty.
 */
export function createStonithPlugin(device: FenceDevice, command: string, secretsDir: string): FenceAdapter {
  const callStonith = (run: FenceRun, ...args: string[]): Promise<ProcessResult> => {
    // `-t` selects the plugin, and `-F` names the parameter file. The callers add `-T` with the action.
    const { parameters, type } = device;
    if (parameters.form === 'named')
      return run.call({ file: command, args: ['-t', type, '-E', ...args], environment: parameters.values });
    return withSecretFile(secretsDir, parameters.text, (file) =>
      run.call({ file: command, args: ['-t', type, '-F', file, ...args] }),
    );
  };

  return {
    async fence(run, action, target) {
      const host = plugOf(device.parameters, nodeName(target)) ?? target;
      const end = await callStonith(run, '-T', action, host);
      if (exitCodeOf(end) !== 0) return unconfirmedReport(device, action, end);
      return { outcome: 'confirmed', verified: false, detail: describeResult(device, action, end) };
    },
    async probe(run, target) {
      const status = await callStonith(run, '-S');
      if (exitCodeOf(status) !== 0) return { ok: false, detail: describeResult(device, 'status', status) };
      const end = await callStonith(run, '-l');
      const hosts = end.kind === 'exited' && end.exitCode === 0 ? end.output.toLowerCase().split(/\s+/) : [];
      const host = plugOf(device.parameters, nodeName(target)) ?? target;
      if (hosts.includes(host.toLowerCase())) return { ok: true, detail: describeResult(device, 'status', status) };
      return { ok: false, detail: `it does not list ${host}` };
    },
    async switchOn(run, target) {
      const end = await callStonith(run, '-T', 'on', plugOf(device.parameters, nodeName(target)) ?? target);
      return { ok: exitCodeOf(end) === 0, detail: describeResult(device, 'on', end) };
    },
  };
}

async function withSecretFile<Value>(
  directory: string,
  text: string,
  use: (file: string) => Promise<Value>,
): Promise<Value> {
  const temporaryDirectory = mkdtempSync(join(directory === '' ? tmpdir() : directory, 'fence-'));
  try {
    const file = join(temporaryDirectory, 'parameters');
    writeFileSync(file, `${text}\n`, { mode: 0o600 });
    return await use(file);
  } finally {
    rmSync(temporaryDirectory, { recursive: true, force: true });
  }
}
