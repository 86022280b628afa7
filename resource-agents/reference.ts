/** docs/reference/agents.md, written from the descriptions of the agents. */
import type { AgentParameter } from './context.ts';
import { ownAgent, ownAgentTypes, spareAgent, spareAgentTypes } from './registry.ts';

export function agentReference(): string {
  const agents = [...new Set(ownAgentTypes.map((type) => ownAgent(type)!))];
  const spares = spareAgentTypes.map((type) => spareAgent(type)!);
  const lines = [
    '# Built-in resource agents',
    '',
    'Made from their descriptions (`resource-agents/`); `UPDATE_GOLDEN=1 npx vitest run test/resource-agents` writes it anew. How they are written in haresources: [addresses.md](../configure/addresses.md).',
  ];
  for (const agent of [...agents, ...spares]) {
    const { name, description, parameters } = agent.description;
    const others = ownAgentTypes.filter((type) => type !== name && ownAgent(type) === agent);
    if (agent === spares[0]) lines.push('', '# Where nothing else has the name', '', aboutSpares);
    lines.push('', `## ${name}`, '', description);
    if (others.length > 0) lines.push('', `Also called ${others.join(', ')}.`);
    lines.push('', '| parameter | |', '|---|---|', ...parameters.map(row));
  }
  return `${lines.join('\n')}\n`;
}

const aboutSpares =
  'These serve a word of haresources when neither `resource.d` nor `/etc/init.d` has a script of the name, `OCF::TYPE::INSTANCE` and `ocf:heartbeat:TYPE` when that agent is not installed, and always `ocf:pairbeat:TYPE`.';

function row({ name, required, description, noEffect, default: usual }: AgentParameter): string {
  const facts = [
    ...(required ? ['Required.'] : []),
    noEffect === undefined ? description : `*No effect*: ${noEffect}.`,
    ...(usual === undefined || noEffect !== undefined ? [] : [`Default: ${usual}.`]),
  ];
  return `| \`${name}\` | ${facts.join(' ')} |`;
}
