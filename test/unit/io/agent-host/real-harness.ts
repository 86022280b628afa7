/**
 * A test harness with the real agent host and shell scripts in a temporary directory. The host runs from dist, so `npm
 * run build` must run first.
 */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { FenceDevice } from '../../../../src/core/config/fencing/fence-device.ts';
import { type AgentHostOptions, createAgentHost } from '../../../../src/io/agent-host/host-client.ts';
import { builtHostEntry } from '../../../../src/io/agent-host/host-launch.ts';
import { createClock } from '../../../../src/io/system/clock.ts';
import type { AgentHost } from '../../../../src/ports/agents.ts';
import type { AgentHostHarness } from '../../../compatibility/contract/agent-host-contract.ts';
import { until } from '../../../support/soon.ts';

export interface RealHarness extends AgentHostHarness {
  createHost(overrides?: Partial<AgentHostOptions>): AgentHost;
  readonly directory: string;
  readonly runDir: string;
  readonly haDir: string;
  readonly logged: { readonly level: string; readonly code: string }[];
  /** Returns the process IDs of fence devices that hang because of `behaveFence('hangs')`. */
  hanging(): number[];
  /** Installs an executable in resource.d. */
  install(name: string, text: string): void;
}

/** A resource script that keeps its state in a file, and fails as its `behaviour` file specifies. */
const wellBehavedScript = (directory: string): string => `#!/bin/sh
name=\${0##*/}
for action; do :; done
state=${directory}/state/$name
behaviour=$(cat ${directory}/state/$name.behaviour 2>/dev/null)
case "$action.$behaviour" in
start.start-fails) echo "start refused" >&2; exit 3 ;;
start.start-hangs) : > "$state"; exec sleep 1000 ;;
start.start-lies) exit 0 ;;
start.*) : > "$state" ;;
stop.stop-fails) echo "stop refused" >&2; exit 1 ;;
stop.*) rm -f "$state" ;;
status.*) if [ -e "$state" ]; then echo running; else echo stopped; fi ;;
esac
`;

/** A fence agent that reads its parameters from standard input and keeps the power state in a file. */
const fenceAgent = (directory: string): string => `#!/bin/sh
while IFS== read -r name value; do
case "$name" in action) action=$value ;; nodename) node=$value ;; esac
done
behaviour=$(cat ${directory}/state/fence.behaviour 2>/dev/null)
case "$action.$behaviour" in
metadata.*) printf '<actions><action name="on"/><action name="off"/><action name="status"/><action name="monitor"/></actions>' ;;
monitor.fails|off.fails) echo "ERROR: power switch refused" >&2; exit 1 ;;
off.hangs) echo $$ >> ${directory}/state/hanging; exec sleep 1000 ;;
off.lies) ;;
off.*) echo "$node" >> ${directory}/state/fenced ;;
status.lies) exit 0 ;;
status.*) exit 2 ;;
esac
`;

export async function openRealHarness(): Promise<RealHarness> {
  if (!existsSync(builtHostEntry)) throw new Error(`${builtHostEntry} is missing: run npm run build first`);
  const directory = mkdtempSync(join(tmpdir(), 'pairbeat-agent-host-'));
  const haDir = join(directory, 'ha.d');
  const runDir = join(directory, 'run');
  for (const name of ['ha.d/resource.d', 'ha.d/conf/OCF', 'state', 'init.d', 'ocf/resource.d/heartbeat', 'run'])
    mkdirSync(join(directory, name), { recursive: true });
  const clock = createClock();
  const logged: RealHarness['logged'] = [];
  const hosts: AgentHost[] = [];
  const install = (name: string, text: string): void =>
    writeFileSync(join(haDir, 'resource.d', name), text, { mode: 0o755 });
  mkdirSync(join(haDir, 'stonith'));
  writeFileSync(join(haDir, 'stonith', 'fence_test'), fenceAgent(directory), { mode: 0o755 });
  const fenceDevices: FenceDevice[] = [
    { name: 'fence_test', type: 'fence_test', kind: 'agent', parameters: { form: 'named', values: {} } },
  ];
  for (const name of ['web', 'database', 'before']) install(name, wellBehavedScript(directory));

  return {
    directory,
    runDir,
    haDir,
    logged,
    install,
    createHost(overrides) {
      const host = createAgentHost({
        runDir,
        haDir,
        stateDir: directory,
        environment: { HA_TEST: 'yes' },
        initDir: join(directory, 'init.d'),
        ocfRoot: join(directory, 'ocf'),
        fenceDevices,
        log: { write: (level, message) => void logged.push({ level, code: message.code }) },
        ...overrides,
      });
      hosts.push(host);
      return host;
    },
    behave: (type, behaviour) => writeFileSync(join(directory, 'state', `${type}.behaviour`), behaviour),
    behaveFence: (behaviour) => writeFileSync(join(directory, 'state', 'fence.behaviour'), behaviour),
    switchedOff: () =>
      existsSync(join(directory, 'state', 'fenced'))
        ? readFileSync(join(directory, 'state', 'fenced'), 'utf8')
            .trim()
            .split('\n')
        : [],
    hanging: () => {
      const file = join(directory, 'state', 'hanging');
      return existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n').map(Number) : [];
    },
    runs: (resource) => existsSync(join(directory, 'state', resource.type)),
    killHost: (pid) => void process.kill(pid, 'SIGKILL'),
    nowUs: clock.nowUs,
    until: async (condition) => void (await until(condition)),
    async close() {
      for (const host of hosts) host.dismiss(true);
      await endHost(runDir);
      // Processes that the host started may still be writing.
      rmSync(directory, { recursive: true, force: true, maxRetries: 100, retryDelay: 20 });
    },
  };
}

export function hostPid(runDir: string): number | undefined {
  try {
    return (JSON.parse(readFileSync(join(runDir, 'host.pid'), 'utf8')) as { pid: number }).pid;
  } catch {
    return undefined;
  }
}

export function isAlive(pid: number): boolean {
  try {
    return !readFileSync(`/proc/${pid}/stat`, 'latin1').includes(') Z ');
  } catch {
    return false;
  }
}

/** A process shows no environment during an `exec`, and so just after `spawn` has returned. */
export function showsVariable(pid: number, name: string): boolean {
  return `\0${readFileSync(`/proc/${pid}/environ`, 'latin1')}`.includes(`\0${name}=`);
}

/** Kills the host by its recorded ID, because a host that still holds a resource does not exit. */
async function endHost(runDir: string): Promise<void> {
  const pid = hostPid(runDir);
  if (pid === undefined || !isAlive(pid)) return;
  process.kill(pid, 'SIGKILL');
  await until(() => !isAlive(pid));
}
