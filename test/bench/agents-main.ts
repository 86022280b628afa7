/**
 * The measuring program of `bench:agents`, which runs inside a lab machine. It sends the start, monitor and stop of
 * each built-in agent through a real agent host, alternating with an agent that does nothing. It prints the times as
 * one line of JSON.
 */
import { readFileSync } from 'node:fs';
import { groupKey } from '../../src/core/base/types.ts';
import { createAgentHost } from '../../src/io/agent-host/host-client.ts';
import { createClock } from '../../src/io/system/clock.ts';
import type { AgentAction, OperationResult } from '../../src/ports/agents.ts';

export interface Taken {
  readonly agent: string;
  readonly action: 'start' | 'status' | 'stop';
  /** The duration, as the agent host reports it. */
  readonly ms: number;
  /** The CPU time of the agent host during the operation. */
  readonly processorMs: number;
}

const [, , rounds = '100'] = process.argv;
const held = '192.168.1.51';

/** The agents with their parameters. `Dummy` only writes a state note. */
const agents: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Dummy: {},
  IPaddr: { ip: '192.168.1.50', cidr_netmask: '24', nic: 'eth0' },
  IPsrcaddr: { ipaddress: held },
  Route: { destination: '10.77.0.0/16', device: 'eth0' },
  SendArp: { ip: held },
  portblock: { protocol: 'tcp', portno: '9999', action: 'block' },
  process: { command: '/bin/sleep 1000', settle_ms: '0' },
};
const calls = Object.fromEntries(
  [...Object.entries(agents), ['held', { ip: held, cidr_netmask: '24', nic: 'eth0' }] as const].map(
    ([name, parameters]) => [
      name,
      { resource: name, class: 'ocf', provider: 'pairbeat', type: name === 'held' ? 'IPaddr' : name, parameters },
    ],
  ),
);

const clock = createClock();
const waiting = new Map<number, (result: OperationResult) => void>();
let ids = 0;
const host = createAgentHost({
  runDir: '/run/agents',
  haDir: '/etc/ha.d',
  stateDir: '/run/agents',
  environment: {},
  calls,
  log: { write: () => undefined },
});

function run(name: string, action: AgentAction): Promise<OperationResult> {
  ids += 1;
  const resource = { written: name, kind: 'call', type: `ocf:pairbeat:${calls[name]!.type}`, args: [name] } as const;
  const operation = { id: ids, group: groupKey(name), index: 0, resource, action, timeoutMs: 10_000 };
  return new Promise((resolve) => {
    waiting.set(ids, resolve);
    host.run(operation);
  });
}

/** Returns a process's CPU time from the first field of schedstat (Documentation/scheduler/sched-stats.rst). */
const processorMs = (pid: number): number =>
  Number(readFileSync(`/proc/${pid}/schedstat`, 'latin1').split(' ')[0]) / 1e6;

const { hostPid } = await host.connect(
  { deadtimeMs: 600_000, marginMs: 1000, realtime: false, realtimePriority: 1 },
  {
    result: (result) => waiting.get(result.id)?.(result),
    lost: (reason) => {
      throw new Error(reason);
    },
    ready: () => undefined,
    guardianActed: () => undefined,
    fenced: () => undefined,
    fenceDeviceProbed: () => undefined,
  },
);
host.keepaliveSent(clock.nowUs());
await run('held', 'start');
const taken: Taken[] = [];
for (let round = 0; round < Number(rounds); round += 1)
  for (const agent of Object.keys(agents))
    for (const action of ['start', 'status', 'stop'] as const) {
      const before = processorMs(hostPid);
      const { outcome, reason, startedUs, finishedUs } = await run(agent, action);
      if (outcome !== (action === 'status' ? 'running' : 'done'))
        throw new Error(`${agent} ${action}: ${outcome} ${reason}`);
      taken.push({ agent, action, ms: (finishedUs - startedUs) / 1000, processorMs: processorMs(hostPid) - before });
    }
await run('held', 'stop');
host.dismiss(false);
process.stdout.write(`${JSON.stringify(taken)}\n`);
