/** The agent host outlives an upgrade, so a command asks which built-in agents the running one has. */
import { jsonParser } from '../../core/base/json.ts';
import { readPlainFile } from '../files/plain-file.ts';
import { hostFiles } from './host-files.ts';

const parseAgents = jsonParser({
  type: 'object',
  properties: { agents: { type: 'array', items: { type: 'string' } } },
  required: ['agents'],
} as const);

export function hasAgent(runDir: string, type: string): boolean {
  const identity = parseAgents(readPlainFile(hostFiles(runDir).identity, 4096)?.toString() ?? '');
  return identity.ok && identity.value.agents.includes(type);
}
