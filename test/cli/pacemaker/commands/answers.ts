/**
 * Command lines with what Pacemaker 2.1.5's programs answered to them, on copies of `answers/cib.xml`, in the form of a terminal:
 * `$` the command (with `+`: on what the one before has left), two blanks and its output, `!` standard error, `exit`, and `-` and `+`
 * for lines of the file that went and came.
 */
import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { agentsOfThisMachine } from '../../../../src/bin/installed-agents.ts';
import { runCrmCommand } from '../../../../src/cli/common/pacemaker/command.ts';
import { crmCommands } from '../../../../src/cli/pacemaker/all-crm-commands.ts';
import { run } from '../../run-command.ts';

export interface Recorded {
  readonly line: string;
  readonly isContinued: boolean;
  readonly said: readonly string[];
}

export const folder = join(import.meta.dirname, 'answers');

export function recordedIn(name: string): Recorded[] {
  const parts = readFileSync(join(folder, name), 'utf8').split(/^\$ /m).slice(1);
  return parts.map((part) => {
    const [line = '', ...said] = part.trimEnd().split('\n');
    return { line: line.replace(/^\+/, ''), isContinued: line.startsWith('+'), said: alike(said) };
  });
}

/** Without what differs from run to run; changed lines in the order of their text. */
function alike(lines: readonly string[]): string[] {
  const told = lines.map((line) =>
    line
      .replace(/(Last updated: |<last_update time=").*?(?="|$)/, '$1NOW')
      .replace(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\dZ(?=$|"\/>$)/, 'LATER'),
  );
  const isChange = (line: string): boolean => /^[-+] /.test(line);
  return [...told.filter((line) => !isChange(line)), ...told.filter(isChange).sort()];
}

/** One other provider, whatever this machine has. */
const agents = async () => agentsOfThisMachine(join(import.meta.dirname, 'ocf'));

export async function answerOf({ line, isContinued }: Recorded, file: string): Promise<string[]> {
  if (!isContinued) copyFileSync(join(folder, 'cib.xml'), file);
  const before = readFileSync(file, 'utf8').split('\n');
  const words = [...line.matchAll(/'([^']*)'|"([^"]*)"|(\S+)/g)].map(
    ([, one, two, three]) => one ?? two ?? three ?? '',
  );
  const settings = words
    .splice(
      0,
      words.findIndex((word) => !/^\w+=/.test(word)),
    )
    .map((word) => word.split('='));
  const [name = '', ...argv] = words;
  const environment = {
    CIB_file: file,
    PAIRBEAT_RUN_DIR: '/nonexistent',
    ...Object.fromEntries(settings),
  };
  const { code, out, error } = await run((terminal) => runCrmCommand(name, crmCommands[name]!, argv, terminal), {
    environment,
    agents,
  });
  const marked = (text: string, mark: string): string[] =>
    text === ''
      ? []
      : text
          .replace(/\n$/, '')
          .split('\n')
          .map((each) => `${mark}${each}`);
  const after = readFileSync(file, 'utf8').split('\n');
  return alike([
    ...marked(out, '  '),
    ...marked(error, '! '),
    `exit ${code}`,
    ...missingIn(before, after).map((each) => `- ${each.trim()}`),
    ...missingIn(after, before).map((each) => `+ ${each.trim()}`),
  ]);
}

function missingIn(lines: readonly string[], others: readonly string[]): string[] {
  const left = [...others];
  return lines.filter((line) => {
    const at = left.indexOf(line);
    if (at >= 0) left.splice(at, 1);
    return at < 0 && !line.startsWith('<cib ');
  });
}
