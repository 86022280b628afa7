/** Lays out a Markdown page of the manual for a terminal. */
import type { Terminal } from '../../common/terminal.ts';
import { paint, wrap } from '../../common/text.ts';

/** Code keeps its fences, and is neither wrapped nor indented, so that a here-document can be copied. */
export function pageText(terminal: Terminal, markdown: string): string {
  const parts = markdown.split(/^( *```.*\n[\s\S]*?^ *```)$/m);
  const blocks = parts.flatMap((part, index) =>
    index % 2 === 1
      ? `${part.replace(new RegExp(`^ {0,${part.indexOf('`')}}`, 'gm'), '')}\n`
      : part.split(/\n{2,}/).map((block) => blockText(terminal, block.replace(/^\n|\n$/g, ''))),
  );
  return blocks.filter((block) => block !== '').join('\n');
}

function blockText(terminal: Terminal, block: string): string {
  if (block.startsWith('#')) return `${paint(terminal, 'strong', inlineText(block))}\n`;
  if (block.startsWith('    ')) return `${block}\n`;
  if (block.trimStart().startsWith('|')) return tableText(block, terminal.columns);
  const items = block.split(/\n(?= *(?:-|\d+\.) )/).map((item) => {
    const [start = ''] = /^ *(?:(?:-|\d+\.) )?/.exec(item) ?? [];
    return wrap(inlineText(item.slice(start.length)), terminal.columns, ' '.repeat(start.length), start);
  });
  return items.join('');
}

/** The cells hold sentences, so each row becomes a list item with one labelled line for each further cell. */
function tableText(block: string, columns: number): string {
  const cellsOf = (row: string): string[] => row.split(/(?<!\\)\|/).slice(1, -1);
  const [head = [], , ...rows] = block.split('\n').map((row) => cellsOf(row).map((cell) => inlineText(cell).trim()));
  const cellText = (cell: string, index: number): string => {
    const labelled = head[index] ? `${head[index]}: ${cell}` : cell;
    return cell === '' ? '' : wrap(labelled, columns, '    ', index === 0 ? '- ' : '  ');
  };
  return rows.flatMap((row) => row.map(cellText)).join('');
}

export const inlineText = (text: string): string =>
  text
    .replace(/!?\[([^\]]+)\]\(([^)#\s]*)[^)\s]*\)/g, (_, label, target) => (target ? `${label} [${target}]` : label))
    .replace(/(`[^`]*`)|\*\*/g, '$1')
    .replaceAll('\\|', '|');
