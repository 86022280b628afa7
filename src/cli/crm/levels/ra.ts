/**
 * The crm shell's `ra` level, which lists the resource agents installed on this node and shows their metadata. An agent
 * is named `CLASS:PROVIDER:TYPE`, and only the class `ocf` has providers. These commands do not need a running cluster.
 *
 * `agents.list(CLASS, PROVIDER)` returns the names of agents, but `agents.list('ocf')` returns those of the providers.
 */
import { exitCodes } from '../../../protocol/exit-codes.ts';
import { parseAgentName } from '../configure/resources.ts';
import type { Call, Level } from '../context/command.ts';
import { manualOf } from './agent-manual.ts';

const classes = ['lsb', 'ocf', 'service', 'stonith', 'systemd'] as const;

export const ra: Level = {
  name: 'ra',
  summary: 'list and describe the installed resource agents',
  commands: [
    {
      keyword: 'classes',
      usage: '',
      summary: 'list the agent classes and the OCF providers',
      examples: ['classes'],
      run: (call) => {
        const providers = call.context.system.agents.list('ocf');
        const lines = classes.map((name) =>
          name === 'ocf' && providers.length > 0 ? `ocf / ${providers.join(' ')}` : name,
        );
        return call.answer({ classes, providers }, lines.map((line) => `${line}\n`).join(''));
      },
    },
    {
      keyword: 'list',
      usage: 'CLASS [PROVIDER]',
      syntax: { forms: ['ocf [PROVIDER]', classes.join('|')] },
      summary: 'list the agents of a class',
      examples: ['list ocf heartbeat', 'list systemd'],
      run: (call) => {
        const [agentClass = '', provider] = call.words;
        const { agents } = call.context.system;
        const providers = agentClass !== 'ocf' ? [undefined] : provider === undefined ? agents.list('ocf') : [provider];
        const names = [...new Set(providers.flatMap((candidate) => agents.list(agentClass, candidate ?? '')))].sort();
        if (provider !== undefined && names.length === 0)
          return call.refuse({ code: 'crm-no-such-object', fields: { id: provider, kind: 'provider' } });
        return call.answer({ agents: names }, formatColumns(names));
      },
    },
    {
      keyword: 'providers',
      usage: 'TYPE',
      syntax: { forms: ['TYPE [ocf]'] },
      summary: 'list the providers of an OCF agent',
      examples: ['providers Dummy'],
      run: (call) => {
        const { agents } = call.context.system;
        const providers = agents
          .list('ocf')
          .filter((provider) => agents.list('ocf', provider).includes(call.words[0] ?? ''));
        if (providers.length === 0)
          return call.refuse({ code: 'crm-no-such-object', fields: { id: call.words[0] ?? '', kind: 'OCF agent' } });
        return call.answer({ providers }, `${providers.join(' ')}\n`);
      },
    },
    {
      keyword: 'info',
      aliases: ['meta'],
      usage: '[CLASS:[PROVIDER:]]TYPE',
      syntax: { forms: ['AGENT'] },
      summary: "show an agent's description, parameters and advised timeouts",
      examples: ['info IPaddr2', 'info ocf:pacemaker:ping'],
      run: (call) => {
        const text = metadataOf(call);
        if (typeof text === 'number') return text;
        const manual = manualOf(text, call.words[0]!);
        return call.answer(manual.data, manual.text);
      },
    },
    {
      keyword: 'validate',
      usage: '[CLASS:[PROVIDER:]]TYPE NAME=VALUE ...',
      syntax: { forms: ['AGENT [NAME=VALUE ...]'] },
      summary: "check parameter names against an agent's metadata",
      examples: ['validate IPaddr2 ip=192.0.2.10'],
      run: (call) => {
        const [agent = '', ...pairs] = call.words;
        const { class: agentClass = '', provider = '', type = '' } = parseAgentName(agent);
        // `askAgent` returns the parameters and actions that the agent declares in its metadata.
        const metadata = call.context.system.askAgent(agentClass, provider, type);
        if (metadata === undefined)
          return call.refuse({ code: 'crm-no-such-object', fields: { id: agent, kind: 'agent' } });
        const given = new Set(pairs.map((pair) => pair.split('=')[0]!));
        const known = metadata.parameters ?? [];
        const missing = known.filter(({ name, required }) => required && !given.has(name)).map(({ name }) => name);
        // If the agent declares no parameters, there is nothing to compare with, so every name is accepted.
        const unknown =
          known.length === 0 ? [] : [...given].filter((name) => !known.some((candidate) => candidate.name === name));
        const lines = [
          ...missing.map((name) => `required parameter "${name}" not defined\n`),
          ...unknown.map((name) => `parameter "${name}" is not known\n`),
        ];
        return call.answer({ missing, unknown }, lines.join(''), lines.length === 0 ? exitCodes.ok : exitCodes.error);
      },
    },
  ],
};

/** Returns the agent's metadata as XML. If there is none, it prints an error and returns the exit code. */
function metadataOf(call: Call): string | number {
  const [agent = ''] = call.words;
  const { class: agentClass = '', provider = '', type = '' } = parseAgentName(agent);
  const text = call.context.system.agents.metadata(agentClass, provider, type);
  return text ?? call.refuse({ code: 'crm-no-such-object', fields: { id: agent, kind: 'agent' } });
}

function formatColumns(names: readonly string[]): string {
  const width = Math.max(0, ...names.map((name) => name.length)) + 2;
  const namesPerLine = Math.max(1, Math.floor(80 / width));
  const lines: string[] = [];
  for (let at = 0; at < names.length; at += namesPerLine)
    lines.push(
      names
        .slice(at, at + namesPerLine)
        .map((name) => name.padEnd(width))
        .join('')
        .trimEnd(),
    );
  return lines.map((line) => `${line}\n`).join('');
}
