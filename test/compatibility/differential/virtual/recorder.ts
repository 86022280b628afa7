/** The twin of the shell script `Recorder`, in memory and on fake timers. A change to one needs the same change to the other. */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { AgentCommand, AgentProcess, ProcessResult } from '../../../../src/io/process/agent-process.ts';
import type { Fault } from '../story.ts';
import type { Vary } from './pace.ts';

const scriptFile = join(import.meta.dirname, '../Recorder');
const metadata = /<\?xml.*<\/resource-agent>/s.exec(readFileSync(scriptFile, 'utf8'))![0];
const metaPrefix = 'OCF_RESKEY_CRM_meta_';
/** A call takes `spawnMs` until its first line, which is most of its time on whole hosts too, and then `callMs`. */
const callMs = 5;
const spawnMs = 20;

/** What the agents of both nodes share, as /mnt/shared does on whole hosts. */
export class Shared {
  log = '';
  lastPid = 0;
  /** The keys are `NODE.RESOURCE.ACTION`. */
  readonly faults = new Map<string, Fault>();
}

export interface RecorderMachine {
  readonly name: string;
  readonly shared: Shared;
  /** The monitor's exit code for each running resource. It is lost with the power. */
  readonly running: Map<string, number>;
  readonly vary: Vary;
  after(ms: number, task: () => void): void;
  /** Resolves when the daemon has acknowledged the transient attribute. */
  setAttribute(name: string, value: number): Promise<void>;
}

export function runRecorder(machine: RecorderMachine, command: AgentCommand): AgentProcess {
  const timeoutAtMs = Date.now() + command.timeoutMs;
  let hasEnded = false;
  let end = (_result: ProcessResult): void => undefined;
  const ended = new Promise<ProcessResult>((resolve) => {
    end = (result) => {
      hasEnded = true;
      resolve(result);
    };
  });
  const exit = (exitCode: number, output = ''): void => end({ kind: 'exited', exitCode, output, errorOutput: '' });
  const kill = (): void => end({ kind: 'timeout', output: '', errorOutput: '' });
  const sleep = (ms: number): Promise<void> =>
    new Promise((resolve) => machine.after(machine.vary(ms), () => void (hasEnded || resolve())));
  const run = async (): Promise<void> => {
    await sleep(spawnMs);
    if (command.args[0] === 'meta-data') return exit(0, metadata);
    const isScript = command.file.includes('/init.d/');
    const code = await record(machine, isScript ? asAgentCall(command) : command, () => sleep(callMs));
    if (code === 'hang') machine.after(timeoutAtMs - Date.now(), kill);
    else exit(isScript && code === 7 ? 3 : code, isScript ? (code === 0 ? 'running' : 'stopped') : '');
  };
  void run();
  return { ended, kill };
}

/** An init script is recorded like a resource of its name. */
const asAgentCall = (command: AgentCommand): AgentCommand => ({
  ...command,
  args: command.args.map((action) => (action === 'status' ? 'monitor' : action)),
  environment: { ...command.environment, OCF_RESOURCE_INSTANCE: basename(command.file) },
});

async function record(
  machine: RecorderMachine,
  { args, environment }: AgentCommand,
  work: () => Promise<void>,
): Promise<Fault['result']> {
  const { name: node, shared, running } = machine;
  const resource = environment['OCF_RESOURCE_INSTANCE']!;
  const meta = (name: string): string => environment[metaPrefix + name] ?? '';
  const action = args[0] === 'monitor' && Number(meta('interval')) === 0 ? 'probe' : args[0]!;
  const call = `${node} ${resource} ${action} ${++shared.lastPid}`;
  const variables = Object.entries(environment).filter(([name]) => /^(OCF_|HA_|PCMK_|LANG$|LC_|PATH$)/.test(name));
  shared.log += `begin ${call} ${variables.map(([name, value]) => `${name.replace(metaPrefix, '')}=${value}|`).join('')}\n`;
  const key = `${node}.${resource}.${action}`;
  const fault = shared.faults.get(key);
  if (fault?.repeat === 'once') shared.faults.delete(key);
  await work();
  if (fault?.result === 'hang') return 'hang';
  // "Not running" is a crash, so it is true from now on.
  if (fault?.result === 7) running.delete(resource);
  const code = fault?.result ?? perform(action, resource, running);
  const isPromotable = meta('promoted_max') + meta('master_max') !== '';
  if (fault === undefined && isPromotable && ['start', 'migrate_from'].includes(action)) {
    await machine.setAttribute(`master-${resource}`, node === 'node1' ? 100 : 50);
    await work();
  }
  shared.log += `end ${call} ${code}\n`;
  return code;
}

function perform(action: string, resource: string, running: Map<string, number>): number {
  switch (action) {
    case 'start':
    case 'migrate_from':
      running.set(resource, 0);
      return 0;
    case 'stop':
    case 'migrate_to':
      running.delete(resource);
      return 0;
    case 'promote':
      running.set(resource, 8);
      return 0;
    case 'demote':
      if (!running.has(resource)) return 7;
      running.set(resource, 0);
      return 0;
    case 'monitor':
    case 'probe':
      return running.get(resource) ?? 7;
    default:
      return action === 'notify' || action === 'reload-agent' ? 0 : 3;
  }
}
