/** Evaluates the `Condition...=` and `Assert...=` lines of a unit. systemd itself does so only at a start. */
import type { Stats } from 'node:fs';
import { markerDirectory } from '../../io/agents/start-markers.ts';
import { runProgram } from '../program.ts';
import { runTrusted } from '../trusted-run.ts';
import { root } from './account.ts';
import { commandsOf } from './commands.ts';
import { isVolatile, pathsIn } from './provided-paths.ts';
import { blocker, type Fault, isRunning, type Unit, withQuote } from './unit.ts';
import { type Directive, directivesOf, expandSpecifiers, statusOf } from './unit-files.ts';

/** These are common, and need no process. */
const fileTests: Readonly<Record<string, (status: Stats) => boolean>> = {
  PathExists: () => true,
  PathIsDirectory: (status) => status.isDirectory(),
  FileNotEmpty: (status) => status.isFile() && status.size > 0,
  FileIsExecutable: (status) => status.isFile() && (status.mode & 0o111) !== 0,
};

async function mayHold(unit: Unit, { name, value }: Directive): Promise<boolean> {
  const [, negation, written = ''] = /^\|?\s*(!?)\s*(.*)/.exec(value)!;
  const operand = expandSpecifiers(written, unit.properties);
  // These conditions depend on the moment, or on the process that evaluates them.
  if (operand === undefined || /Pressure|Environment|Credential/.test(name)) return true;
  if (operand.includes(markerDirectory('/'))) return true;
  // A running service has its own lock file.
  if (negation && isRunning(unit.properties) && (isVolatile(operand) || /\.(pid|lock)$/.test(operand))) return true;
  const test = fileTests[name.replace(/^(Condition|Assert)/, '')];
  if (test === undefined) {
    const end = await runProgram('systemd-analyze', ['condition', `${name}=${negation}${operand}`]);
    if (end.kind !== 'exited' || !/^(Conditions|Asserts) failed/m.test(end.output + end.errorOutput)) return true;
  } else {
    const status = statusOf(operand);
    if ((status !== undefined && test(status)) === !negation) return true;
  }
  return !negation && operand.startsWith('/') && unit.isProvided(operand);
}

/** Runs the commands before the start that only test a path. */
export async function pathTestsFault(unit: Unit): Promise<Fault | undefined> {
  const { properties, fileUser, workingDirectory } = unit;
  if (unit.isChrooted || isRunning(properties)) return undefined;
  for (const command of [...commandsOf(properties, 'ExecCondition'), ...commandsOf(properties, 'ExecStartPre')]) {
    const { program, args } = command;
    // Any other command may change the result of the later ones.
    if (!/^((\/usr)?\/bin\/)?(test|mountpoint)$/.test(program)) break;
    if (command.ignoresFailure || !command.isExact || args.flatMap(pathsIn).some(unit.isProvided)) continue;
    const user = command.isPrivileged ? root : fileUser;
    const cwd = args.every((word) => /^[-!/]/.test(word)) ? '/' : workingDirectory;
    const end = await runTrusted({ command: [program, ...args], user, cwd, unit: properties });
    // The other arguments may be secrets.
    const shown = [program, ...args.map((word) => (/^(-\w$|!$|\/)/.test(word) ? word : '...'))].join(' ');
    if (end.kind === 'exited' && end.exitCode !== 0)
      return withQuote(
        blocker(`its command "${shown}" fails`, 'Meet that condition.'),
        shown,
        'its test of a path fails',
      );
  }
  return undefined;
}

export async function conditionsFault(unit: Unit, kind: 'Condition' | 'Assert'): Promise<Fault | undefined> {
  const all = directivesOf(unit.properties, kind);
  const alternatives = all.filter(({ value }) => value.startsWith('|'));
  for (const group of [...all.filter((line) => !alternatives.includes(line)).map((line) => [line]), alternatives]) {
    if (group.length === 0 || (await Promise.all(group.map((line) => mayHold(unit, line)))).includes(true)) continue;
    const lines = group.map(({ name, value }) => `${name}=${value}`).join(' or ');
    const fault = blocker(`${lines} is not met`, 'Meet the condition, or remove it from the unit.');
    return withQuote(fault, lines, 'a condition is not met');
  }
  return undefined;
}
