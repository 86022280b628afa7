/** Converts the help that a program prints to Markdown: commands become code, columns a table, and the rest prose. */

const row = /^ {2,6}(\S.*?) {2,}(\S.*)$/;
const escaped = (text: string): string => text.replace(/[<>*|]/g, '\\$&');

export function helpMarkdown(help: string): string {
  const lines = help.trimEnd().split('\n');
  const take = (belongs: RegExp): string[] => {
    const end = lines.findIndex((line, index) => index > 0 && !belongs.test(line));
    return lines.splice(0, end === -1 ? lines.length : end);
  };
  const blocks: string[] = [];
  let label = '';
  for (let line = lines[0]; line !== undefined; line = lines[0]) {
    if (line === '') lines.shift();
    else if (/^usage:/i.test(line)) blocks.push(code(take(line.includes(' ') ? /^ {7}\S/ : /^ +\S/)));
    else if (line === 'Examples:') blocks.push('For example:', code(take(/^ +\S/)));
    else if (/^\w+s:$/.test(line)) label = lines.shift()!.slice(0, -2);
    else if (row.test(line)) {
      blocks.push(table(label || 'Argument', take(/^ +\S/)));
      label = '';
    } else blocks.push(paragraph(take(line.startsWith(' ') ? /^ +\S/ : /^\S/)));
  }
  return blocks.join('\n\n');
}

const code = (lines: readonly string[]): string =>
  lines
    .map((line) => line.replace(/^(usage|examples):/i, '').trim())
    .flatMap((line) => (line === '' ? [] : `    ${line}`))
    .join('\n');

function paragraph(lines: readonly string[]): string {
  const text = escaped(lines.map((line) => line.trim()).join(' '));
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}${text.endsWith('.') ? '' : '.'}`;
}

/** A line that is indented further continues the row before it. */
function table(label: string, lines: readonly string[]): string {
  const entries = lines.join('\n').split(/\n(?! {7})/);
  const rows = entries.map((entry) => {
    const [, name = entry.trim(), meaning = ''] = row.exec(entry.replace(/\n +/g, ' ')) ?? [];
    return `| \`${name.replaceAll('|', '\\|')}\` | ${escaped(meaning)} |`;
  });
  return [`| ${label} | Meaning |`, '|---|---|', ...rows].join('\n');
}
