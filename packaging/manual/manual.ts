/**
 * Assembles each man page in roff format. The description, options and exit codes come from the Markdown pages in
 * docs/reference, and the name, synopsis and examples from pages.ts.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Block, blocksOf, partBelow } from './markdown.ts';
import { type ManualPage, manualPages } from './pages.ts';
import { code, inline, literal, roffOf } from './roff.ts';

const reference = join(import.meta.dirname, '../../docs/reference');

/**
 * Returns the text of every page by its path, such as `man8/heartbeat.8`. A page with several names gets a redirect for
 * each further name.
 */
export function manual(version: string): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  for (const page of manualPages) {
    const [first, ...others] = page.names.map((name) => `man${page.section}/${name}.${page.section}`);
    files.set(first!, textOf(page, version));
    for (const other of others) files.set(other, `.so ${first}\n`);
  }
  return files;
}

function textOf(page: ManualPage, version: string): string {
  const { names, section, summary, synopsis, introduction, seeAlso } = page;
  const lines = [
    `.TH "${names[0]!.toUpperCase()}" "${section}" "" "Pairbeat ${version}" "Pairbeat"`,
    '.SH NAME',
    `${names.map(literal).join(', ')} \\- ${inline(summary)}`,
    '.SH SYNOPSIS',
    ...synopsis.flatMap((line, index) => [...(index === 0 ? [] : ['.br']), synopsisOf(line)]),
    '.SH DESCRIPTION',
    ...(introduction === undefined ? [] : [inline(introduction)]),
    ...descriptionOf(page),
    ...(page.closingNote === undefined ? [] : ['.PP', inline(page.closingNote)]),
    ...exitStatus(page),
    ...(page.files === undefined ? [] : ['.SH FILES']),
    ...(page.files ?? []).flatMap(([path, meaning]) => ['.TP', `.I ${literal(path)}`, inline(meaning)]),
    '.SH EXAMPLES',
    ...page.examples.flatMap(([meaning, example]) => ['.PP', inline(meaning), ...code(example.split('\n'))]),
    '.SH SEE ALSO',
    `${seeAlso.map((name) => name.replace(/^(.*)(\(\d\))$/, (_, word, number) => `\\fB${literal(word)}\\fP${number}`)).join(', ')}`,
    '.PP',
    'The *.md pages are in /usr/share/doc/pairbeat/docs, or in the docs directory of the npm package.',
  ];
  return `${lines.join('\n')}\n`;
}

const synopsisOf = (line: string): string =>
  line.replace(/^(\S+)(.*)$/, (_, name, rest) => `\\fB${literal(name)}\\fP${literal(rest)}`);

/**
 * Converts the reference text. Everything before the first table is the description, and the rest gets its own heading.
 */
function descriptionOf({ reference: { page, heading }, tables = 'OPTIONS', section }: ManualPage): string[] {
  const [title, ...all] = blocksOf(readFileSync(join(reference, page), 'utf8'));
  const blocks = heading === undefined ? all : partBelow([title!, ...all], heading);
  // The reference's examples are dropped, because the man page has its own, and so is the note on how it was generated.
  const isExample = (block: Block | undefined): boolean => block?.kind === 'paragraph' && /^Example: /.test(block.text);
  const text = blocks
    .filter((block, index) => !isExample(block) && !isExample(blocks[index - 1]))
    .filter((block) => block.kind !== 'paragraph' || !/^Generated from /.test(block.text));
  const first = text.findIndex(({ kind }) => kind === 'table');
  const hasEntries = text.some((block) => block.kind === 'heading' && block.level === 3);
  if (section === 5 && hasEntries) return directives(text);
  if (first === -1) return text.flatMap(roffOf);
  return [...text.slice(0, first).flatMap(roffOf), `.SH ${tables}`, ...text.slice(first).flatMap(roffOf)];
}

/** Converts a reference page that has one heading per directive into a list with one entry per directive. */
function directives(blocks: readonly Block[]): string[] {
  const lines: string[] = [];
  let inEntry = false;
  for (const [index, block] of blocks.entries()) {
    if (block.kind !== 'heading') {
      const isFirst = blocks[index - 1]?.kind === 'heading';
      lines.push(
        ...(inEntry && block.kind === 'paragraph' ? [...(isFirst ? [] : ['.IP']), inline(block.text)] : roffOf(block)),
      );
      continue;
    }
    if (block.level === 2) lines.push(`.SH ${inline(block.text.toUpperCase())}`);
    else if (!inEntry && !lines.some((line) => line.startsWith('.SH'))) lines.push('.SH DIRECTIVES');
    inEntry = block.level === 3;
    const [name = '', ...usage] = block.text.split(' ');
    if (inEntry) lines.push('.TP', `\\fB${literal(name)}\\fP ${inline(usage.join(' '))}`.trimEnd());
  }
  return lines;
}

function exitStatus({ exitStatus: status }: ManualPage): string[] {
  if (status === undefined) return [];
  const codes = blocksOf(readFileSync(join(reference, 'exit-codes.md'), 'utf8'));
  const isHeading = codes.some((block) => block.kind === 'heading' && block.text === status);
  const blocks = isHeading ? partBelow(codes, status) : [];
  return ['.SH EXIT STATUS', ...(isHeading ? blocks.flatMap(roffOf) : [inline(status)])];
}
