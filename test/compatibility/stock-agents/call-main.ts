/**
 * Calls an agent inside a lab machine with the same environment as the agent host, and prints the result of each
 * action. Usage: `call-main '{"provider":"heartbeat","type":"Dummy","parameters":{},"actions":["start"]}'`.
 */

import { groupKey } from '../../../src/core/base/types.ts';
import { agentEnvironment } from '../../../src/daemon/configuration/agent-environment.ts';
import { ocfEnvironment } from '../../../src/io/agents/agent-environment.ts';
import { runAgentProcess } from '../../../src/io/process/agent-process.ts';
import { summarizeOutput } from '../../../src/io/process/output-summary.ts';
import { defaultDirectories } from '../../../src/protocol/directories.ts';

export interface AgentOrder {
  readonly provider: string;
  readonly type: string;
  readonly parameters: Readonly<Record<string, string>>;
  readonly actions: readonly string[];
}

export interface AgentWord {
  readonly action: string;
  /** The exit code, or -1 if the action was killed. */
  readonly exitCode: number;
  readonly said: string;
  readonly tookMs: number;
}

const timeoutMs = 60_000;
const { provider, type, parameters, actions } = JSON.parse(process.argv[2] ?? '{}') as AgentOrder;
const settings = {
  haDir: '/etc/ha.d',
  initDir: '/etc/init.d',
  ocfRoot: '/usr/lib/ocf',
  agentStateDir: '/run/resource-agents',
  environment: agentEnvironment(
    { environment: {}, logging: { debug: 0, syslogFormat: false, badPackets: false } },
    defaultDirectories,
  ),
  conflictCheck: false,
  stopTimeoutMs: timeoutMs,
};
const call = { resource: `life-${type}`, class: 'ocf', provider, type, parameters };

async function take(action: string): Promise<AgentWord> {
  const isProbe = action === 'probe';
  const named = isProbe ? 'monitor' : action;
  const operation = {
    id: 1,
    group: groupKey(call.resource),
    index: 0,
    resource: { written: call.resource, kind: 'call', type: `ocf:${provider}:${type}`, args: ['life'] },
    action: 'status',
    timeoutMs,
    ...(isProbe ? {} : { intervalMs: named === 'monitor' ? 10_000 : 0 }),
  } as const;
  const beganAt = performance.now();
  const end = await runAgentProcess({
    file: `/usr/lib/ocf/resource.d/${provider}/${type}`,
    args: [named],
    environment: { ...ocfEnvironment(settings, 'life', operation, parameters, call), OCF_RESKEY_CRM_meta_name: named },
    timeoutMs,
    started: () => undefined,
  }).ended;
  const tookMs = Math.round(performance.now() - beganAt);
  if (end.kind === 'not-started') return { action, exitCode: -1, said: end.reason, tookMs };
  const said = summarizeOutput(end.output, end.errorOutput) ?? '';
  return { action, exitCode: end.kind === 'exited' ? end.exitCode : -1, said, tookMs };
}

const words: AgentWord[] = [];
for (const action of actions) words.push(await take(action));
process.stdout.write(`${JSON.stringify(words)}\n`);
// Exit explicitly, because a process that an agent left running holds the pipes.
process.exit(0);
