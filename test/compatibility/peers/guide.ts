/**
 * Reads the commands from a page of the manual, so that a test can do exactly what an administrator is told.
 *
 * In a fenced block marked `console`, `node1# command` is run on that node, and `both# command` on node1 and then
 * node2. A trailing `\` continues the line, and a here-document belongs to its command. The following lines are the
 * expected output, in which `...` stands for omitted text. A command may have to be repeated until it prints that. A
 * block may be indented in a list.
 */
export interface Instruction {
  readonly node: string;
  readonly command: string;
  /** The lines that the output must contain. If there are none, only the exit code counts. */
  readonly prints: readonly string[];
  /** The line number in the page, from 1. */
  readonly line: number;
  /** The heading of the section. */
  readonly section: string;
}

const prompt = /^(node\d|both)# (.*)$/;
const fence = /^( *)```(.*)$/;

export function instructionsOf(page: string): Instruction[] {
  const found: Array<Instruction & { command: string; prints: string[] }> = [];
  let section = '';
  let block: { readonly indent: number; readonly isConsole: boolean } | undefined;
  let continues = false;
  let delimiter: string | undefined;
  for (const [index, line] of page.split('\n').entries()) {
    const edge = fence.exec(line);
    if (edge !== null) {
      block = block === undefined ? { indent: edge[1]!.length, isConsole: edge[2]!.trim() === 'console' } : undefined;
      continue;
    }
    if (block === undefined && line.startsWith('#')) section = line.replace(/^#+\s*/, '');
    if (block?.isConsole !== true) continue;
    const text = line.slice(block.indent);
    const last = found.at(-1);
    const typed = prompt.exec(text);
    if ((continues || delimiter !== undefined) && last !== undefined) {
      last.command += `\n${text}`;
      if (text === delimiter) delimiter = undefined;
    } else if (typed !== null) {
      found.push({ node: typed[1]!, command: typed[2]!, prints: [], line: index + 1, section });
      delimiter = /<<'(\w+)'$/.exec(text)?.[1];
    } else if (!['', '...'].includes(text.trim())) last?.prints.push(text.trim());
    continues = text.endsWith('\\');
  }
  return found.flatMap((each) => (each.node === 'both' ? ['node1', 'node2'].map((node) => ({ ...each, node })) : each));
}

/** Returns the first expected line that is not in the output, in order. Durations and the amount of space may differ. */
export function firstMissingLine(expected: readonly string[], output: string): string | undefined {
  const printed = output.split('\n').map(comparable);
  let from = 0;
  for (const line of expected) {
    from = printed.indexOf(comparable(line), from) + 1;
    if (from === 0) return line;
  }
  return undefined;
}

function comparable(line: string): string {
  return line
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/\b\d+\.\d+ m?s\b|\b\d+ s(?= ago)/g, 'DURATION');
}
