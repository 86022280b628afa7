/** Starts the process of a hook if `judgeProgram` approves it, and remembers what earlier runs have found. */
import { stat } from 'node:fs/promises';
import type { Problem } from '../../core/base/result.ts';
import { afterIterations } from '../../io/process/after-iterations.ts';
import { type AgentCommand, type ProcessResult, runAgentProcess } from '../../io/process/agent-process.ts';
import { type Command, innerCommands, scriptOf } from '../../io/process/command-forms.ts';
import { judgeProgram } from '../../io/process/program-trust.ts';
import {
  contactProbeQueue,
  type HookCall,
  postgresqlSetupQueue,
  procedureQueuePrefix,
  readinessQueue,
  serviceSurveyQueue,
  unitErrorQueue,
  unitGuardQueue,
} from '../../ports/agents.ts';

/** The limit on remembered files and warnings, far above the number of programs that can be configured. */
const rememberedMax = 4096;

export class HookStarter {
  readonly #warn: (problem: Problem) => void;
  readonly #sound = new Set<string>();
  readonly #warned = new Set<string>();
  /** The paths whose file system has not answered yet. */
  readonly #pending = new Map<string, Promise<unknown>>();

  constructor(warn: (problem: Problem) => void) {
    this.#warn = warn;
  }

  async run(call: HookCall, command: AgentCommand): Promise<ProcessResult> {
    // A host of an earlier release runs this program too, but without the variable.
    if (call.queue === postgresqlSetupQueue && call.args[0]?.endsWith('/dist/bin/postgresql-setup.js'))
      return runAgentProcess({
        ...command,
        environment: { ...command.environment, PAIRBEAT_HAS_POSTGRESQL_AGENT: '1' },
      }).ended;
    if (isOwnProgram(call)) return runAgentProcess(command).ended;
    if (!(await this.#answers(pathsOf(call), call.timeoutMs))) return { kind: 'timeout', output: '', errorOutput: '' };
    const uid = command.user?.uid;
    const wasSound = (path: string): boolean =>
      this.#sound.has(`${uid} ${path}`) || call.soundFiles?.includes(path) === true;
    const runner = { uid, wasSound, searchPath: command.environment['PATH'] };
    return new Promise((resolve) => {
      const verdict = judgeProgram({ file: call.file, args: call.args }, runner, (launch) =>
        resolve(runAgentProcess({ ...command, ...launch }).ended),
      );
      if (verdict.kind !== 'approved')
        return resolve({ kind: 'not-started', reason: verdict.reason, isTransient: false });
      for (const path of verdict.soundFiles) remember(this.#sound, `${uid} ${path}`);
      if (verdict.risk !== undefined && remember(this.#warned, `${call.file} ${verdict.risk}`))
        this.#warn({ code: 'program-at-risk', fields: { file: call.file, reason: verdict.risk } });
    });
  }

  /** Asks for the files on another thread first, because the guardian must not wait for a file server that hangs. */
  #answers(paths: readonly string[], timeoutMs: number): Promise<boolean> {
    const answers = paths.map((path) => {
      const forget = (): boolean => this.#pending.delete(path);
      const answer = this.#pending.get(path) ?? stat(path).then(forget, forget);
      this.#pending.set(path, answer);
      return answer;
    });
    return new Promise((resolve) => {
      // After a stall of this process, an answer that has arrived is read first.
      const timer = setTimeout(() => afterIterations(2, () => resolve(false)), timeoutMs);
      void Promise.all(answers).then(() => {
        clearTimeout(timer);
        resolve(true);
      });
    });
  }
}

/** Pairbeat's own programs are as trustworthy as this process, whoever owns the installation or Node.js. */
const isOwnProgram = ({ queue, args }: HookCall): boolean =>
  (queue === contactProbeQueue && args[0]?.endsWith('/dist/bin/contact-probe.js') === true) ||
  (queue === readinessQueue && args[0]?.endsWith('/dist/bin/readiness-check.cjs') === true) ||
  (queue === unitGuardQueue && args[0]?.endsWith('/dist/bin/unit-guard.js') === true) ||
  (queue === unitErrorQueue && args[0]?.endsWith('/dist/bin/unit-error.js') === true) ||
  (queue === serviceSurveyQueue && args[0]?.endsWith('/dist/bin/service-survey.js') === true) ||
  (queue?.startsWith(procedureQueuePrefix) === true && args[0]?.endsWith('/dist/bin/procedure-step.js') === true) ||
  (queue?.startsWith('alert ') === true && /\/dist\/bin\/alert-\w+\.js$/.test(args[0] ?? ''));

const pathsOf = (command: Command): string[] =>
  [command.file, command.args[scriptOf(command)?.at ?? -1] ?? '', ...innerCommands(command).flatMap(pathsOf)].filter(
    (path) => path.startsWith('/'),
  );

/** Returns whether the entry was added. */
function remember(entries: Set<string>, entry: string): boolean {
  if (entries.has(entry) || entries.size >= rememberedMax) return false;
  entries.add(entry);
  return true;
}
