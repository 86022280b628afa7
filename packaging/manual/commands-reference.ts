/**
 * Generates docs/reference/commands.md. Each program's help goes below its heading in commands.md of this folder, which
 * has the hand-written rules. A subcommand of `pairbeat` needs a heading there only if it has such rules.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Terminal } from '../../src/cli/common/terminal.ts';
import { usage as crmUsage } from '../../src/cli/crm/options.ts';
import { runClRespawn } from '../../src/cli/heartbeat/cl-respawn.ts';
import { clStatusUsage } from '../../src/cli/heartbeat/cl-status-text.ts';
import { heartbeatUsage } from '../../src/cli/heartbeat/daemon/heartbeat-options.ts';
import { runHaLogger } from '../../src/cli/heartbeat/ha-logger.ts';
import { runHandover } from '../../src/cli/heartbeat/handover.ts';
import { runNodeCommand } from '../../src/cli/heartbeat/node-tools.ts';
import { runMachDown, runReqResource, runResourceManager } from '../../src/cli/heartbeat/resource-manager.ts';
import { usage as simulateUsage } from '../../src/cli/pacemaker/crm-simulate/options.ts';
import { subcommandNames } from '../../src/cli/pairbeat/overview.ts';
import { runPairbeat } from '../../src/cli/pairbeat/pairbeat.ts';
import { addedKinds } from '../../src/cli/pairbeat/tasks/add.ts';
import { removedKinds } from '../../src/cli/pairbeat/tasks/remove.ts';
import { helpMarkdown } from './help-markdown.ts';

/** The help needs none of a program's services. */
type Program = (argv: readonly string[], terminal: Terminal, services: never) => Promise<number>;

async function helpOf(program: Program, ...words: string[]): Promise<string> {
  let text = '';
  const write = (part: string): void => {
    text += part;
  };
  const interrupted = new AbortController().signal;
  const terminal = { out: write, error: write, interactive: false, columns: 1000, environment: {}, interrupted };
  await program([...words, '--help'], terminal, { version: '0' } as never);
  if (!/^usage:/i.test(text)) throw new Error(`The help does not begin with the usage: ${text}`);
  return text;
}

const programs: Readonly<Record<string, () => string | Promise<string>>> = {
  heartbeat: () => heartbeatUsage,
  hb_standby: () => helpOf(runHandover.bind(null, 'hb_standby')),
  hb_takeover: () => helpOf(runHandover.bind(null, 'hb_takeover')),
  cl_status: () => clStatusUsage,
  crm: () => crmUsage,
  crm_simulate: simulateUsage,
  hb_setweight: () => helpOf(runNodeCommand.bind(null, 'hb_setweight')),
  hb_setsite: () => helpOf(runNodeCommand.bind(null, 'hb_setsite')),
  hb_addnode: () => helpOf(runNodeCommand.bind(null, 'hb_addnode')),
  hb_delnode: () => helpOf(runNodeCommand.bind(null, 'hb_delnode')),
  cl_respawn: () => helpOf(runClRespawn),
  ha_logger: () => helpOf(runHaLogger),
  ResourceManager: () => helpOf(runResourceManager),
  req_resource: () => helpOf(runReqResource),
  mach_down: () => helpOf(runMachDown),
};

const kinds: Readonly<Record<string, readonly string[]>> = { add: addedKinds, remove: removedKinds };

export const subcommands: readonly string[] = [...subcommandNames, 'help'].flatMap((name) => [
  name,
  ...(kinds[name] ?? []).map((kind) => `${name} ${kind}`),
]);

export const subcommandHelp = (name: string): Promise<string> => helpOf(runPairbeat, ...name.split(' '));

/** `commonOptionsText` covers these options, and `add postgresql` has its own section. */
const repeated = /^ {2}(--json|--ha-dir|--run-dir|-h, --help) .*\n|^Options of "add postgresql"[\s\S]*/gm;

async function commonOptionsText(): Promise<string> {
  const helps = await Promise.all(subcommands.map(subcommandHelp));
  const sentences = ['--json', '--ha-dir', '--run-dir'].map((option) => {
    const lacking = subcommands.filter((_, index) => !helps[index]?.includes(`\n  ${option} `));
    const exceptions = lacking.length === 0 ? '' : `, except ${lacking.map((name) => `\`${name}\``).join(', ')}`;
    return `Every subcommand accepts \`${option}\`${exceptions}.`;
  });
  return sentences.join(' ');
}

export async function commandsReference(
  source: string = readFileSync(join(import.meta.dirname, 'commands.md'), 'utf8'),
): Promise<string> {
  const [introduction = '', ...parts] = source.split(/^##+ (.*)\n/m).map((part) => part.trim());
  const rules = new Map(parts.flatMap((part, at) => (at % 2 === 0 ? [[part, parts[at + 1] ?? ''] as const] : [])));
  const blocks = [introduction];
  for (const [heading, text] of rules) {
    if (heading.startsWith('pairbeat ')) {
      if (subcommands.includes(heading.slice('pairbeat '.length))) continue;
      throw new Error(`commands.md has rules for "${heading}", which is no command.`);
    }
    blocks.push(`## ${heading}`);
    for (const name of heading.split(', ')) blocks.push(helpMarkdown((await programs[name]?.()) ?? ''));
    blocks.push(heading === 'pairbeat' ? `${await commonOptionsText()} ${text}` : text);
    for (const name of heading === 'pairbeat' ? subcommands : []) {
      const help = (await subcommandHelp(name)).replace(repeated, '');
      blocks.push(`### pairbeat ${name}`, helpMarkdown(help), rules.get(`pairbeat ${name}`) ?? '');
    }
  }
  blocks.push('Generated from the help of each program and `packaging/manual/commands.md`.');
  return `${blocks.filter((block) => block !== '').join('\n\n')}\n`;
}
