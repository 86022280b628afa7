/** Runs the real `pairbeat`, `crm` and Pacemaker commands on a node of the virtual pair, while its time passes. */
import { Readable, Writable } from 'node:stream';
import { runCrmCommand } from '../../../../src/cli/common/pacemaker/command.ts';
import type { Terminal } from '../../../../src/cli/common/terminal.ts';
import { runCrm } from '../../../../src/cli/crm/crm.ts';
import { crmCommands } from '../../../../src/cli/pacemaker/all-crm-commands.ts';
import { runPairbeat } from '../../../../src/cli/pairbeat/pairbeat.ts';
import type { PairbeatServices } from '../../../../src/cli/pairbeat/session.ts';
import { success } from '../../../../src/core/base/result.ts';
import { type Run, run } from '../../../unit/cli/run-command.ts';
import type { NodeName } from '../story.ts';
import { cibOf, openCib } from './boundaries.ts';
import type { VirtualPair } from './pair.ts';

export function runOn(
  pair: VirtualPair,
  node: NodeName,
  command: (terminal: Terminal) => Promise<number>,
): Promise<Run> {
  const { runDir } = pair.machines[node];
  return pair.finish(run(command, { environment: { PAIRBEAT_RUN_DIR: runDir, HOME: runDir }, columns: 400 }));
}

/** Only the subcommands that need nothing but the daemon and the planner work. */
export function pairbeat(pair: VirtualPair, node: NodeName, ...argv: string[]): Promise<Run> {
  return runOn(pair, node, (terminal) => runPairbeat(argv, terminal, { version: '0' } as PairbeatServices));
}

/** Runs a command such as `cibadmin` or `crm_mon`. */
export function pacemakerCommand(pair: VirtualPair, node: NodeName, name: string, ...argv: string[]): Promise<Run> {
  const cluster = cibOf(pair.machines[node].runDir);
  return runOn(pair, node, (terminal) => runCrmCommand(name, crmCommands[name]!, argv, { ...terminal, cluster }));
}

/** Runs the crm shell, with `input` as its standard input. It finds no agent's meta-data, and can start no program. */
export function crm(pair: VirtualPair, node: NodeName, argv: readonly string[], input = ''): Promise<Run> {
  const { runDir } = pair.machines[node];
  const directories = { haDir: runDir, stateDir: runDir, runDir, logDir: runDir };
  const unexpected = (): never => {
    throw new Error(`crm ${argv.join(' ')} has started a program.`);
  };
  return runOn(pair, node, (terminal) =>
    runCrm(argv, {
      ...{ terminal, directories, version: '0', localNode: node, hasSystemd: false },
      input: Readable.from([input]),
      output: new Writable({ write: (_chunk, _encoding, done) => done() }),
      interrupt: () => undefined,
      resume: () => undefined,
      interfaces: async () => [],
      openCib: () => openCib({ directories }),
      askAgent: () => ({}),
      agents: { list: () => [], metadata: () => undefined },
      replaceFile: () => success(undefined),
      ...{ runProgram: unexpected, programOutput: unexpected, spawnDetached: unexpected },
    }),
  );
}
