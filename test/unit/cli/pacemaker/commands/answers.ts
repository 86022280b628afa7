/**
 * Reads the transcripts that were recorded from Pacemaker 2.1.5 on copies of `answers/cib.xml`, and produces the same
 * form for Pairbeat. `$` begins a command, and `$ +` continues on the previous result. Standard output is indented by
 * two spaces, and `!` marks standard error. After `exit`, `-` and `+` mark the lines removed from and added to the
 * file.
 */
import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { agentsOfThisMachine } from '../../../../../src/bin/installed-agents.ts';
import { runCrmCommand } from '../../../../../src/cli/common/pacemaker/command.ts';
import { crmCommands } from '../../../../../src/cli/pacemaker/all-crm-commands.ts';
import { run } from '../../run-command.ts';
import { inOwnWords } from './own-words.ts';

export interface Recorded {
  readonly line: string;
  readonly isContinued: boolean;
  readonly output: readonly string[];
}

export const folder = join(import.meta.dirname, 'answers');

export function recordedIn(name: string): Recorded[] {
  const parts = readFileSync(join(folder, name), 'utf8').split(/^\$ /m).slice(1);
  return parts.map((part) => {
    const [line = '', ...output] = part.trimEnd().split('\n');
    return {
      line: line.replace(/^\+/, ''),
      isContinued: line.startsWith('+'),
      output: normalize(output.map(inOwnWords)),
    };
  });
}

/** Replaces times that differ from run to run, and sorts the changed lines. */
function normalize(lines: readonly string[]): string[] {
  const normalized = lines.map((line) =>
    line
      .replace(/(Last updated: |<last_update time=").*?(?="|$)/, '$1NOW')
      .replace(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\dZ(?=$|"\/>$)/, 'LATER'),
  );
  const isChange = (line: string): boolean => /^[-+] /.test(line);
  return [...normalized.filter((line) => !isChange(line)), ...normalized.filter(isChange).sort()];
}

/** A fixed OCF directory with one other provider, independent of this machine. */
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
  return normalize([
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
