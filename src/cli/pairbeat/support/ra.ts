/**
 * `pairbeat ra`: tools for resource agents. `list` lists them, `info` shows an agent's parameters, `test` runs a
 * conformance test that really starts and stops the resource, and `new` writes a template for a new agent.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import type { ConformanceReport } from '../../../core/agent-kit/conformance.ts';
import type { AgentMetaData, MetaDataParameter } from '../../../core/agent-kit/meta-data.ts';
import { agentTemplate, isAgentName, testTemplate } from '../../../core/agent-kit/template.ts';
import type { Problem } from '../../../core/base/result.ts';
import { createDurably } from '../../../durable/files.ts';
import { describe } from '../../../messages/catalogue.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { fail, type Invocation, succeed, warn } from '../../common/report.ts';
import type { Terminal } from '../../common/terminal.ts';
import { paint, table, wrap } from '../../common/text.ts';
import { type Action, describeActions } from '../actions.ts';
import type { Session } from '../session.ts';

interface RaOptions {
  readonly json?: boolean;
  readonly dir: string;
}

const actions: readonly Action[] = [
  { name: 'list', operands: '[text]', summary: 'list the installed agents, or those whose name contains the text' },
  { name: 'info', operands: '<agent>', summary: "show an agent's parameters and actions", example: 'IPaddr2' },
  {
    name: 'test',
    operands: '<agent> [name=value...]',
    summary: 'check that an agent follows the OCF rules; this starts and stops the resource unless it is running',
    example: 'IPaddr2 ip=192.0.2.10',
  },
  {
    name: 'new',
    operands: '<name>',
    summary: 'write the files of a new agent',
    options: ['--dir'],
    example: 'MyService',
  },
];

export function addRa(program: Command, session: Session): void {
  const command = program
    .command('ra')
    .argument('<what>', 'list, info, test or new')
    .argument(
      '[words...]',
      'the agent (IPaddr2, ocf:heartbeat:IPaddr2 or a path), and for test its NAME=VALUE parameters',
    )
    .description('list, describe, test or create resource agents')
    .option('--dir <dir>', 'with new: the directory for the files', '.')
    .option('--json', 'print JSON')
    .action(async (action: string, words: string[], options: RaOptions) => {
      const [agent, ...parameters] = words;
      const invocation: Invocation = {
        request: `pairbeat ra ${action}`,
        json: options.json === true,
        terminal: session.terminal,
      };
      session.finish(await run(action, agent, parameters, options, session, invocation));
    });
  describeActions(command, actions);
}

async function run(
  action: string,
  agent: string | undefined,
  words: readonly string[],
  options: RaOptions,
  session: Session,
  invocation: Invocation,
): Promise<number> {
  const usageError = (reason: string): number => fail(invocation, { code: 'usage', fields: { reason } });
  const { agents } = session.services;
  if (['list', 'info', 'new'].includes(action) && words.length > 0)
    return usageError(`Unexpected argument '${words[0]}'.`);
  if (action !== 'new' && options.dir !== '.') warn(invocation, '--dir has an effect only with new');
  if (action === 'list') {
    const names = (await agents.list()).filter((name) => name.includes(agent ?? ''));
    return succeed(invocation, { agents: names }, () => names.map((name) => `${name}\n`).join(''));
  }
  if (!['info', 'test', 'new'].includes(action))
    return usageError(`'${action}' is not one of list, info, test and new.`);
  if (agent === undefined) return usageError(`Name an agent: pairbeat ra ${action} NAME.`);
  if (action === 'new') return writeNew(agent, options.dir, invocation);
  if (action === 'info') {
    // The sheet is the agent's parsed meta-data: its description, parameters and actions.
    const sheet = await agents.describe(agent);
    if (!sheet.ok) return fail(invocation, sheet.problem);
    return succeed(invocation, { agent: sheet.value }, () => sheetText(session.terminal, sheet.value));
  }
  const malformed = words.find((word) => !/^[A-Za-z_][\w-]*=/.test(word));
  if (malformed !== undefined) return usageError(`'${malformed}' is not a parameter. Write NAME=VALUE.`);
  const parameters = Object.fromEntries(
    words.map((word) => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)]),
  );
  // `walk` is the conformance test. Its `faults` are the places where the agent breaks the OCF rules.
  const report = await agents.walk(agent, parameters);
  if (!report.ok) return fail(invocation, report.problem);
  const { faults } = report.value;
  // `describe` adds the texts of the message catalogue for the fault's code.
  const data = { ...report.value, faults: faults.map((fault) => ({ ...fault, ...describe(fault) })) };
  const code = faults.length === 0 ? exitCodes.ok : exitCodes.error;
  return succeed(invocation, data, () => reportText(session.terminal, report.value), code);
}

function writeNew(name: string, directory: string, invocation: Invocation): number {
  if (!isAgentName(name)) return fail(invocation, { code: 'ra-name', fields: { name } });
  const file = join(directory, name);
  const test = `${file}.test`;
  const taken = [file, test].find((path) => existsSync(path));
  if (taken !== undefined) return fail(invocation, { code: 'ra-file-there', fields: { path: taken } });
  try {
    createDurably(file, agentTemplate(name), 0o755);
    createDurably(test, testTemplate(name), 0o755);
  } catch (error) {
    const reason = (error as NodeJS.ErrnoException).code ?? String(error);
    return fail(invocation, { code: 'file-not-writable', fields: { path: file, error: reason } });
  }
  return succeed(
    invocation,
    { files: [file, test] },
    () => `Created the working agent ${file} and its test ${test}.
When the agent is ready, install it on both nodes:
  install -m 755 ${file} /usr/lib/ocf/resource.d/heartbeat/
Then in haresources: node1 192.168.1.100/24/eth0 ${name}::program=/usr/bin/mydaemon
Or in crm mode:      crm configure primitive my-${name} ocf:heartbeat:${name}\n`,
  );
}

function sheetText(terminal: Terminal, { name, summary, description, parameters, actions }: AgentMetaData): string {
  const paragraphs = description.split(/\n\s*\n/).map((text) => wrap(text, terminal.columns, ''));
  const times = actions
    .filter(({ name: action }) => /^(start|stop|monitor|promote|demote)$/.test(action))
    .map(({ name: action, timeout }) => [{ text: `  ${action}` }, { text: timeout }]);
  const sections = [
    `${paint(terminal, 'strong', name)}${summary === '' ? '' : `: ${summary}`}\n`,
    description === summary ? '' : paragraphs.join('\n'),
    parameters.length === 0
      ? 'It has no parameters.\n'
      : parameters.map((parameter) => parameterText(terminal, parameter)).join(''),
    times.length === 0 ? '' : `Recommended timeouts:\n${table(terminal, times)}`,
  ];
  return sections.filter((section) => section !== '').join('\n');
}

/** `usual` is the parameter's default, `values` are its allowed values, and `about` is its description. */
function parameterText(terminal: Terminal, { name, required, type, usual, values, about }: MetaDataParameter): string {
  const facts = [
    required ? 'required' : '',
    // Text is the usual type, and a `select` is evident from its list of values.
    type === 'string' || type === 'select' ? '' : type,
    values.length === 0 ? '' : values.join(' | '),
    usual === undefined ? '' : `default ${usual}`,
  ].filter((fact) => fact !== '');
  const head = `${paint(terminal, 'strong', name)}${facts.length === 0 ? '' : ` (${facts.join(', ')})`}\n`;
  return `${head}${wrap(about, terminal.columns, '    ')}`;
}

function reportText(terminal: Terminal, { agent, steps, faults }: ConformanceReport): string {
  const rows = steps.map(({ action, exitCode, tookMs, isRight }) => [
    { text: `  ${action}` },
    { text: exitCode === undefined ? 'no exit code' : String(exitCode) },
    { text: `${tookMs} ms` },
    { text: isRight ? '' : 'wrong', tone: 'bad' as const },
  ]);
  const verdict =
    faults.length === 0
      ? `${agent} passed the test.\n`
      : `${agent} has ${faults.length} ${faults.length === 1 ? 'fault' : 'faults'}:\n${faults.map((fault) => faultText(terminal, fault)).join('')}`;
  return `${table(terminal, rows)}\n${verdict}`;
}

function faultText(terminal: Terminal, fault: Problem): string {
  const { what, meaning, advice } = describe(fault);
  const arrow = advice === '' ? '' : wrap(`-> ${advice}`, terminal.columns, '     ', '  ');
  return `${wrap(`${what} ${meaning}`.trim(), terminal.columns, '  ', '- ')}${arrow}`;
}
