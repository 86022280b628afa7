/** The resource agents of this machine, for commands that list, describe or call them. */

import type { InstalledAgents } from '../cli/common/terminal.ts';
import { agentMetadata, installedAgents } from '../io/agent-host/agent-catalogue.ts';
import { agentNamed, usualSearch } from '../io/agent-kit/agents.ts';

export const agentsOfThisMachine = (ocfRoot = usualSearch.ocfRoot): InstalledAgents => ({
  ocfRoot,
  list: (standard, provider) => installedAgents(standard, provider, ocfRoot),
  metadata: (standard, provider, type) => agentMetadata(standard, provider, type, ocfRoot),
  command: (provider, type) => agentNamed(provider, type, { ...usualSearch, ocfRoot })?.command,
});
