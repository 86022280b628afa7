/**
 * Parses the subset of Markdown that docs/reference uses into a list of blocks, from which the man pages are generated.
 */
export type Block =
  | { readonly kind: 'heading'; readonly level: number; readonly text: string }
  | { readonly kind: 'paragraph'; readonly text: string }
  | { readonly kind: 'list'; readonly items: readonly string[] }
  | { readonly kind: 'code'; readonly lines: readonly string[] }
  | { readonly kind: 'table'; readonly head: readonly string[]; readonly rows: readonly (readonly string[])[] };

export function blocksOf(markdown: string): Block[] {
  const lines = markdown.split('\n');
  const blocks: Block[] = [];
  const take = (belongs: (line: string) => boolean): string[] => {
    const taken: string[] = [];
    while (lines.length > 0 && belongs(lines[0]!)) taken.push(lines.shift()!);
    return taken;
  };
  while (lines.length > 0) {
    const line = lines[0]!;
    const heading = /^(#+) (.*)$/.exec(line);
    if (line.trim() === '') lines.shift();
    else if (heading !== null) {
      lines.shift();
      blocks.push({ kind: 'heading', level: heading[1]!.length, text: heading[2]! });
    } else if (line.startsWith('```')) {
      lines.shift();
      blocks.push({ kind: 'code', lines: take((candidate) => !candidate.startsWith('```')) });
      lines.shift();
    } else if (line.startsWith('    '))
      blocks.push({
        kind: 'code',
        lines: take((candidate) => candidate.startsWith('    ')).map((candidate) => candidate.slice(4)),
      });
    else if (line.startsWith('|')) {
      const [head = [], , ...rows] = take((candidate) => candidate.startsWith('|')).map(cellsOf);
      blocks.push({ kind: 'table', head, rows });
    } else if (line.startsWith('- ')) {
      const items = take((candidate) => /^(- | {2})/.test(candidate)).join('\n');
      blocks.push({ kind: 'list', items: items.slice(2).split('\n- ').map(joined) });
    } else
      blocks.push({
        kind: 'paragraph',
        text: joined(take((candidate) => !/^(\s*$|[#|]|- |```)/.test(candidate)).join('\n')),
      });
  }
  return blocks;
}

/** Returns the blocks under a heading, up to the next heading of the same or a higher level. */
export function partBelow(blocks: readonly Block[], heading: string): Block[] {
  const start = blocks.findIndex((block) => block.kind === 'heading' && block.text === heading);
  const found = blocks[start];
  if (found?.kind !== 'heading') throw new Error(`there is no heading "${heading}"`);
  const rest = blocks.slice(start + 1);
  const end = rest.findIndex((block) => block.kind === 'heading' && block.level <= found.level);
  return end === -1 ? rest : rest.slice(0, end);
}

const joined = (text: string): string => text.replace(/\s*\n\s*/g, ' ').trim();

const cellsOf = (row: string): string[] =>
  row
    .split(/(?<!\\)\|/)
    .slice(1, -1)
    .map((cell) => cell.trim().replaceAll('\\|', '|'));
