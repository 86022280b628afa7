/**
 * A fake `systemctl` for tests and the lab, where systemd does not run. Each unit is a file `<directory>/NAME.unit`
 * with its properties, one per line, and the behaviour of its jobs. It supports only the calls that the product makes.
 */
import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Installs the script in `binDirectory`. It logs every call to `<directory>/calls`. `inside` is that directory as the
 * script sees it.
 */
export function installFakeSystemctl(binDirectory: string, directory: string, inside = directory): void {
  mkdirSync(binDirectory, { recursive: true });
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(binDirectory, 'systemctl'), script(inside));
  chmodSync(join(binDirectory, 'systemctl'), 0o755);
}

/** Sets the state of the whole system, such as `running` or `stopping`. */
export function setSystemState(directory: string, state: string): void {
  writeFileSync(join(directory, 'system'), state);
}

/**
 * Defines a unit. `afterStart` is the ActiveState after a start, `job` the exit code of start and stop, and `slow`
 * their duration in seconds.
 */
export function setUnit(
  directory: string,
  unit: string,
  unitState: Readonly<Record<string, string>>,
  plan: {
    readonly afterStart?: string;
    readonly afterStop?: string;
    readonly job?: number;
    readonly slow?: number;
  } = {},
): void {
  const state = { LoadState: 'loaded', ActiveState: 'inactive', SubState: 'dead', Result: 'success', ...unitState };
  const lines = Object.entries(state).map(([name, value]) => `${name}=${value}`);
  writeFileSync(join(directory, `${unit}.unit`), `${lines.join('\n')}\n`);
  const { afterStart = 'active', afterStop = 'inactive', job = 0, slow = 0 } = plan;
  writeFileSync(join(directory, `${unit}.plan`), `${afterStart} ${afterStop} ${job} ${slow}\n`);
}

const script = (directory: string): string => `#!/bin/sh
echo "$*" >> ${directory}/calls
while [ "\${1#-}" != "$1" ]; do shift; done
verb=$1
for unit; do :; done
if [ "$unit" = --property=SystemState ]; then echo "SystemState=$(cat ${directory}/system 2>/dev/null || echo running)"; exit 0; fi
if [ "$verb" = daemon-reload ] && [ -e ${directory}/reload-hangs ]; then exec sleep 600; fi
if [ "$verb" = daemon-reload ]; then [ ! -e ${directory}/reload-fails ]; exit; fi
case "$unit" in pairbeat-order@*) exit 0 ;; esac
file="${directory}/$unit.unit"
if [ ! -f "$file" ]; then
  [ "$verb" = show ] && { echo LoadState=not-found; echo ActiveState=inactive; echo SubState=dead; exit 0; }
  echo "Failed to $verb $unit: Unit $unit not found." >&2
  exit 5
fi
read -r after_start after_stop job slow < "${directory}/$unit.plan"
case "$verb" in
show) cat "$file"; exit 0 ;;
start) state=$after_start ;;
stop) state=$after_stop ;;
esac
[ "$slow" = 0 ] || sleep "$slow"
if [ "$job" != 0 ]; then
  echo "Job for $unit failed because the control process exited with error code." >&2
  exit "$job"
fi
sed -i "s/^ActiveState=.*/ActiveState=$state/" "$file"
`;
