/** Generates docs/reference/agents.md from the descriptions of the built-in agents. */
import type { AgentParameter } from './context.ts';
import { PostgreSQL } from './PostgreSQL.ts';
import {
  agentOfProvider,
  builtInAgent,
  builtInAgentTypes,
  fallbackAgent,
  fallbackAgentTypes,
  typesOfProvider,
} from './registry.ts';
import { Volume } from './Volume.ts';

export function agentReference(): string {
  const agents = [...new Set(builtInAgentTypes.map((type) => builtInAgent(type)!))];
  const fallbacks = fallbackAgentTypes.map((type) => fallbackAgent(type)!);
  const lines = [
    '# Built-in resource agents',
    '',
    'These agents run inside the agent host. In crm mode, name the parameters in the resource:',
    '',
    '    crm configure primitive vip ocf:pairbeat:IPaddr params ip=192.168.1.100 cidr_netmask=24 nic=eth0',
    '',
    'In [haresources](haresources.md), write `OCF::TYPE::INSTANCE`, and put `NAME=VALUE` lines into `/etc/ha.d/conf/OCF/TYPE/INSTANCE`. [Addresses](../migrate/haresources.md#add-and-remove-resources) also have a short form. `pairbeat ra info TYPE` prints the parameters of an agent.',
  ];
  for (const agent of [...agents, PostgreSQL, Volume, ...fallbacks]) {
    const { name, description, parameters } = agent.description;
    const others = builtInAgentTypes.filter((type) => type !== name && builtInAgent(type) === agent);
    if (agent === fallbacks[0]) lines.push('', '# Fallback agents', '', fallbackIntroduction);
    lines.push('', `## ${name}`, '', description);
    if (others.length > 0) lines.push('', `Also called ${others.join(', ')}.`);
    lines.push('', '| parameter | |', '|---|---|', ...parameters.map(row));
  }
  lines.push('', '# Agents of the provider pacemaker', '', pacemakerIntroduction);
  for (const type of typesOfProvider('pacemaker')) {
    const { description, parameters } = agentOfProvider('pacemaker', type)!.description;
    lines.push('', `## ocf:pacemaker:${type}`, '', description);
    lines.push('', '| parameter | |', '|---|---|', ...parameters.map(row));
  }
  lines.push('', 'Generated from `resource-agents`.');
  return `${lines.join('\n')}\n`;
}

const fallbackIntroduction =
  'Pairbeat uses the following agents only if no script or stock agent of the same name is installed. `ocf:pairbeat:TYPE` always selects them.';

const pacemakerIntroduction =
  'In crm mode, Pairbeat uses the following agents if no agent of the same name is installed in `/usr/lib/ocf/resource.d/pacemaker`. `RESOURCE_ID` stands for the name of the resource.';

function row({ name, required, description, noEffect, default: defaultValue }: AgentParameter): string {
  const facts = [
    ...(required ? ['Required.'] : []),
    noEffect === undefined ? description : `*No effect*: ${noEffect}.`,
    ...(defaultValue === undefined || noEffect !== undefined ? [] : [`Default: ${defaultValue}.`]),
  ];
  return `| \`${name}\` | ${facts.join(' ')} |`;
}
