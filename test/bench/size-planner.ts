/** Runs a planner for `bench:size`, and stands in for its daemon. No resource is started. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { eventually } from '../../src/demo/lab/expect.ts';
import { plannerMessageNames } from '../../src/io/planner/message-names.ts';
import { encodePlannerLine, type FromPlanner, type ToPlanner } from '../../src/io/planner/messages.ts';
import { cibSocket } from '../../src/protocol/cib-messages.ts';

export interface RunningPlanner {
  readonly cost: () => { readonly cpuMs: number; readonly peakMb: number };
  readonly stop: () => Promise<void>;
}

/** The planner has its store in `FOLDER/state`, and its socket in `FOLDER/run`. */
export async function startPlanner(bin: string, folder: string): Promise<RunningPlanner> {
  const [stateDir, runDir] = [join(folder, 'state'), join(folder, 'run')];
  for (const directory of [stateDir, runDir]) {
    rmSync(directory, { recursive: true, force: true });
    mkdirSync(directory, { mode: 0o700 });
  }
  const child = spawn(process.execPath, [join(bin, 'planner.js'), join(stateDir, 'crm'), 'node1'], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const send = (message: ToPlanner): void => void child.stdin.write(encodePlannerLine(message));
  createInterface({ input: child.stdout }).on('line', (line) => {
    const message = plannerMessageNames.decode(JSON.parse(line)) as FromPlanner;
    if (message.type === 'requestSituation') send({ type: 'situation', id: message.id });
  });
  send({ type: 'serve', runDir, access: { rules: [], builtIn: [], ownerUid: process.getuid!() } });
  await eventually('the planner serves the CIB', () => existsSync(join(runDir, cibSocket.name)), Boolean, 30_000);
  const proc = (file: string): string => readFileSync(`/proc/${child.pid}/${file}`, 'utf8');
  return {
    cost() {
      // These are fields 14 and 15 of proc(5), in ticks of 10 ms.
      const [user, system] = proc('stat').split(') ')[1]!.split(' ').slice(11, 13).map(Number);
      const peakKb = Number(/VmHWM:\s+(\d+)/.exec(proc('status'))?.[1]);
      return { cpuMs: 10 * (user! + system!), peakMb: Math.round(peakKb / 1024) };
    },
    async stop() {
      child.stdin.end();
      await once(child, 'exit');
    },
  };
}
