/** A temporary directory with fence device scripts, and a fencer that runs them as the agent host does. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Problem } from '../../../../src/core/base/result.ts';
import { nodeName } from '../../../../src/core/base/types.ts';
import { type FenceDevice, fenceKindOf, readParameters } from '../../../../src/core/config/fencing/fence-device.ts';
import { createFencer, type Fencer } from '../../../../src/io/fencing/fencer.ts';
import type { FenceProbeResult, FenceResult } from '../../../../src/ports/agents.ts';

export interface FenceBench {
  readonly directory: string;
  readonly fencer: Fencer;
  readonly logged: { readonly level: string; readonly message: Problem }[];
  /** Creates a device of this type with these parameters. The script gets the directory as $D. */
  device(type: string, parameters: string, script: string): FenceDevice;
  /** Uses this device instead of the one created last. */
  use(device: FenceDevice): void;
  /** Replaces the real clock. Each call of a device gets the time that remains on this clock when it begins. */
  useClock(nowMs: () => number): void;
  /** Creates an empty file for a script to find. */
  note(name: string): void;
  fence(action?: 'reset' | 'off', timeoutMs?: number): Promise<FenceResult>;
  probe(timeoutMs?: number): Promise<FenceProbeResult | undefined>;
  /** Returns the lines that scripts have written to the named file. */
  lines(name: string): string[];
  close(): void;
}

export const target = nodeName('node2');
const pair = { self: nodeName('node1'), peer: target };

export function openFenceBench(): FenceBench {
  const directory = mkdtempSync(join(tmpdir(), 'pairbeat-fence-'));
  const logged: FenceBench['logged'] = [];
  let device: FenceDevice | undefined;
  let attempt = 0;
  let nowMs = (): number => performance.now();
  const fencer = createFencer({
    nowMs: () => nowMs(),
    devices: () => (device === undefined ? [] : [device]),
    haDir: () => directory,
    toolsDir: () => join(directory, 'tools'),
    secretsDir: directory,
    marker: directory,
    log: (level, message) => void logged.push({ level, message }),
  });
  return {
    directory,
    fencer,
    logged,
    device(type, parameters, script) {
      const file = join(directory, 'stonith', type);
      mkdirSync(join(file, '..'), { recursive: true });
      writeFileSync(file, `#!/bin/sh\nD=${directory}\n${script}`, { mode: 0o755 });
      const tokens = parameters.split(/\s+/).filter((token) => token !== '');
      device = { name: type, type, kind: fenceKindOf(type) ?? 'plugin', parameters: readParameters(tokens), pair };
      return device;
    },
    use(other) {
      device = other;
    },
    useClock(other) {
      nowMs = other;
    },
    note: (name) => writeFileSync(join(directory, name), ''),
    fence(action = 'off', timeoutMs = 60_000) {
      attempt += 1;
      return fencer.fence({ attempt, device: device?.name ?? 'none', action, target, timeoutMs });
    },
    probe: (timeoutMs = 60_000) => fencer.probe({ device: device?.name ?? 'none', target, timeoutMs }),
    lines(name) {
      const file = join(directory, name);
      return existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n') : [];
    },
    close: () => rmSync(directory, { recursive: true, force: true }),
  };
}

/**
 * The beginning of an agent script: it reads its input, answers `metadata` with these actions, and records every other
 * action.
 */
export const agentHead = (actions: string, parameters = 'plug'): string => `
while IFS= read -r line; do
  echo "$line" >> $D/input
  case "$line" in action=*) action=\${line#action=} ;; esac
done
if [ "$action" = metadata ]; then
  for name in ${parameters}; do echo "<parameter name=\\"$name\\" unique=\\"0\\">"; done
  for name in ${actions}; do echo "<action name=\\"$name\\"/>"; done
  exit 0
fi
echo "$action" >> $D/actions
`;
