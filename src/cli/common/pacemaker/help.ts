/** Generates the `--help` text of a Pacemaker-compatible command from its option table, wrapped to 80 columns. */
import type { OptionDefinition, OptionTable } from '../options.ts';
import { wrap } from '../text.ts';

const columns = 80;
/** The column in which the description of an option begins. */
const descriptionColumn = 32;

export function helpText(name: string, synopsis: string, summary: string, table: OptionTable): string {
  const usage = wrap(`${name} ${synopsis}`, columns, '      ', '  ');
  return `Usage:\n${usage}\n${wrap(summary, columns, '')}\nOptions:\n${table.map(optionLines).join('')}`;
}

/** Returns `=VALUE`, `[=VALUE]` or '', as it is written after the long name of an option. */
export function valuePlaceholder({ value, valueIsOptional }: OptionDefinition): string {
  if (value === undefined) return '';
  return valueIsOptional ? `[=${value}]` : `=${value}`;
}

function optionLines(option: OptionDefinition): string {
  const letter = option.short === undefined ? '    ' : `-${option.short.charAt(0)}, `;
  const names = `  ${letter}--${option.long}${valuePlaceholder(option)}`;
  const indent = ' '.repeat(descriptionColumn);
  if (names.length < descriptionColumn) return wrap(option.help, columns, indent, names.padEnd(descriptionColumn));
  return `${names}\n${wrap(option.help, columns, indent)}`;
}
