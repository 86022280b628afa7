/** Converts the Markdown blocks of markdown.ts to roff, the language of man pages (man(7)). */
import type { Block } from './markdown.ts';

/** Escapes text so that roff prints it unchanged. */
export function literal(text: string): string {
  const escaped = text
    .replaceAll('\\', '\\(rs')
    .replaceAll('-', '\\-')
    .replaceAll('`', '\\(ga')
    .replaceAll("'", '\\(aq');
  return escaped.replaceAll('^', '\\(ha').replaceAll('~', '\\(ti').replace(/^\./, '\\&.');
}

/** Converts Markdown text that contains code, bold, emphasis and links. */
export function inline(text: string): string {
  const parts = text.split(/(`[^`]+`|\*\*[^*]+\*\*|\*[^*\s][^*]*\*|\[[^\]]+\]\([^)\s]+\))/);
  const converted = parts.map((part, index) => {
    if (index % 2 === 0)
      return literal(part.replaceAll('&lt;', '<').replace(/\\([<>*_|])/g, '$1')).replaceAll('\\-', '-');
    if (part.startsWith('`')) return `\\fB${literal(part.slice(1, -1))}\\fP`;
    if (part.startsWith('**')) return `\\fB${inline(part.slice(2, -2))}\\fP`;
    if (part.startsWith('*')) return `\\fI${inline(part.slice(1, -1))}\\fP`;
    return linked(part);
  });
  return converted.join('').replace(/^([.'])/, '\\&$1');
}

/** Converts a link to its text and the name of its page, because a terminal cannot follow it. */
function linked(link: string): string {
  const [, text = '', target = ''] = /^\[([^\]]+)\]\(([^)]+)\)$/.exec(link)!;
  const page = /([\w.-]+\.md)/.exec(target)?.[1];
  return page === undefined || text.includes('.md') ? inline(text) : `${inline(text)} (${literal(page)})`;
}

export function roffOf(block: Block): string[] {
  switch (block.kind) {
    case 'heading':
      return [`.SS "${inline(block.text)}"`];
    case 'paragraph':
      return ['.PP', inline(block.text)];
    case 'list':
      return block.items.flatMap((item) => ['.IP \\(bu 2', inline(item)]);
    case 'code':
      return code(block.lines);
    case 'table':
      return block.rows.flatMap(([first = '', ...cells]) => ['.TP', inline(first) || '\\&', ...row(block.head, cells)]);
  }
}

export const code = (lines: readonly string[]): string[] => [
  '.PP',
  '.RS 4',
  '.EX',
  ...lines.map((line) => literal(line) || '\\&'),
  '.EE',
  '.RE',
];

/** Converts the cells after the first. If there are several, each is labelled with its column's heading. */
function row([, ...heads]: readonly string[], cells: readonly string[]): string[] {
  const filled = cells.map((cell, index) => ({ cell, head: heads[index] ?? '' })).filter(({ cell }) => cell !== '');
  if (filled.length === 0) return ['\\&'];
  return filled.flatMap(({ cell, head }, index) => [
    ...(index === 0 ? [] : ['.br']),
    heads.length > 1 && !['', 'what'].includes(head) ? `${inline(head)}: ${inline(cell)}` : inline(cell),
  ]);
}
