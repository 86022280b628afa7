/** Generates docs/reference/crm-commands.md from the option tables of the Pacemaker-compatible commands. */

import type { OptionDefinition } from '../common/options.ts';
import { commonOptions } from '../common/pacemaker/command.ts';
import { valuePlaceholder } from '../common/pacemaker/help.ts';
import { crmCommands } from './all-crm-commands.ts';

const introduction = `# Commands of crm mode

These commands have the options, output, XML and exit codes (\`crm_error -X -l\`) of Pacemaker 2.1.5. They work on the running cluster, or on
the file that \`CIB_file\` or the shadow that \`CIB_shadow\` names ([changing the CIB from programs](cib-from-programs.md)). On Debian, \`pairbeat-crm\` links them into \`/usr/sbin\` from \`/usr/lib/pairbeat/bin\`, which comes first in the PATH of resource agents.

Every command accepts these options, unless its own table defines them differently:
`;

export function crmCommandsReference(): string {
  const parts = [introduction, ...table(commonOptions)];
  for (const [name, { summary, synopsis, optionTable, examples }] of Object.entries(crmCommands)) {
    const withoutEffect = optionTable.filter(({ noEffect }) => noEffect);
    parts.push(`## ${name}`, '', `${summary} \`${name} ${synopsis}\``, '');
    parts.push(...table(optionTable.filter((option) => !withoutEffect.includes(option))));
    if (withoutEffect.length > 0)
      parts.push(`Accepted with a warning, without effect: ${withoutEffect.map(optionText).join('; ')}.`, '');
    for (const [purpose, example] of examples)
      parts.push(`Example: ${purpose}`, '', example.replace(/^/gm, '    '), '');
  }
  return parts.join('\n');
}

function table(options: readonly OptionDefinition[]): string[] {
  const rows = options.map((option) => `| ${optionText(option)} | ${option.help.replaceAll('|', '\\|')} |`);
  return ['| Option | Effect |', '|---|---|', ...rows, ''];
}

function optionText(option: OptionDefinition): string {
  const { long, short } = option;
  const letter = short === undefined ? '' : `\`-${short.charAt(0)}\`, `;
  return `${letter}\`--${long}${valuePlaceholder(option)}\``;
}
