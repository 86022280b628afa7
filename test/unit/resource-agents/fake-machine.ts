/**
 * An in-memory fake of `MachineTools` for agent tests. Commands return scripted results, and programs run until they
 * are terminated.
 */
import type { CommandResult, MachineTools, Program } from '../../../resource-agents/context.ts';
import { failure, type Result, success } from '../../../src/core/base/result.ts';

export interface FakeMachine {
  readonly tools: MachineTools;
  /** The commands that were run, as `file argument ...` with any input after `<`. */
  readonly commands: string[];
  readonly programs: Map<string, { readonly program: Program; ended(): void }>;
  /** Makes a program exit. */
  die(name: string): void;
}

export function fakeMachine(
  answer: (command: string) => Partial<CommandResult> | undefined = () => ({}),
  ask: (url: string) => Result<{ readonly status: number; readonly body: string }> = () =>
    success({ status: 200, body: '' }),
): FakeMachine {
  const commands: string[] = [];
  const programs: FakeMachine['programs'] = new Map();
  let note: string | undefined;
  const files = new Map<string, string>();
  let count = 100;
  const die = (name: string): void => {
    const program = programs.get(name);
    programs.delete(name);
    program?.ended();
  };
  const tools: MachineTools = {
    node: 'node1',
    note: {
      read: () => note,
      write: (text) => {
        note = text;
      },
      erase: () => {
        note = undefined;
      },
    },
    resource: 'r',
    file: (path) => ({
      read: () => files.get(path),
      write: (text) => void files.set(path, text),
      erase: () => void files.delete(path),
    }),
    async run(file, args, input) {
      const command = [file, ...args].join(' ');
      commands.push(input === undefined ? command : `${command} < ${input}`);
      const end = answer(command);
      return end === undefined
        ? failure('command-missing', { command: file, reason: 'ENOENT' })
        : success({ exitCode: 0, output: '', lastLine: '', ...end });
    },
    async launch(program, ended) {
      if (program.file.includes('missing')) return failure('program-not-started', { reason: 'ENOENT' });
      count += 1;
      const name = `${count}.1`;
      programs.set(name, { program, ended: () => ended(name) });
      note = name;
      return success(name);
    },
    isAlive: (name) => programs.has(name),
    async terminate(name) {
      programs.delete(name);
      return true;
    },
    hostHealth: () => ({ isFailoverOn: true, own: undefined, peer: undefined, isCommonStall: false }),
    resident: (name) => ({
      path: `/run/${name}/r`,
      runDir: '/run',
      program: () => ({ file: `${name}-manager`, args: [] }),
      ask: async () => '',
      processes: () => [],
      foreignMounters: () => [],
      modifiedMs: () => 0,
      signal: () => undefined,
    }),
    httpGet: async (url) => ask(url),
  };
  return { tools, commands, programs, die };
}
