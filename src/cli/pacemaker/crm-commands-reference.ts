/** docs/reference/crm-commands.md, from the tables by which the commands read their command lines. */
import { crmCommands } from './all-crm-commands.ts';
import { commonOptions } from './commands/command.ts';
import type { Option } from './commands/options.ts';

const introduction = `# Commands of crm mode

These commands have the options, output, XML and exit codes (\`crm_error -X -l\`) of Pacemaker 2.1.5. They work on the running cluster, or on
the file that \`CIB_file\` names. The Debian package installs them in \`/usr/lib/pairbeat/bin\`, which comes first in the PATH of resource agents.

Every command accepts these options, unless its own table defines them differently:
`;

export function crmCommandsReference(): string {
  const parts = [introduction, ...table(commonOptions)];
  for (const [name, { summary, synopsis, grammar, examples }] of Object.entries(crmCommands)) {
    const idle = grammar.filter(({ help }) => help === 'accepted');
    parts.push(`## ${name}`, '', `${summary} \`${name} ${synopsis}\``, '');
    parts.push(...table(grammar.filter((option) => !idle.includes(option))));
    if (idle.length > 0) parts.push(`Accepted, without effect: ${idle.map(written).join('; ')}.`, '');
    for (const [purpose, example] of examples)
      parts.push(`Example: ${purpose}`, '', example.replace(/^/gm, '    '), '');
  }
  return parts.join('\n');
}

function table(options: readonly Option[]): string[] {
  const rows = options.map((option) => `| ${written(option)} | ${option.help.replaceAll('|', '\\|')} |`);
  return ['| option | |', '|---|---|', ...rows, ''];
}

function written({ long, short, value, valueIsOptional }: Option): string {
  const letter = short === undefined ? '' : `\`-${short.charAt(0)}\`, `;
  const word = value === undefined ? '' : valueIsOptional ? `[=${value}]` : `=${value}`;
  return `${letter}\`--${long}${word}\``;
}
