/**
 * Gives commands such as `crm_resource --list-agents` access to the resource agents of this machine. It is here because
 * src/cli may not import src/io.
 */

import type { InstalledAgents } from '../cli/common/terminal.ts';
import { agentNamed, defaultAgentSearch } from '../io/agent-kit/callable-agents.ts';
import { agentMetadata, fenceAgentFile, installedAgents } from '../io/agents/agent-catalogue.ts';
import { findService } from '../io/agents/service-metadata.ts';

export const agentsOfThisMachine = (ocfRoot = defaultAgentSearch.ocfRoot): InstalledAgents => ({
  ocfRoot,
  list: (standard, provider) => installedAgents(standard, provider, ocfRoot),
  metadata: (standard, provider, type) => agentMetadata(standard, provider, type, ocfRoot),
  command: (provider, type) => agentNamed(provider, type, { ...defaultAgentSearch, ocfRoot })?.command,
  service: findService,
  fenceAgent: fenceAgentFile,
});
