/**
 * Gives commands such as `crm_resource --list-agents` access to the resource agents of this machine. It is here because
 * src/cli may not import src/io.
 */

import { existsSync } from 'node:fs';
import type { InstalledAgents } from '../cli/common/terminal.ts';
import { agentNamed, defaultAgentSearch } from '../io/agent-kit/callable-agents.ts';
import { agentMetadata, fenceAgentFile, installedAgents } from '../io/agents/agent-catalogue.ts';
import { agentEnvironment } from '../io/agents/agent-environment.ts';
import { findService } from '../io/agents/service-metadata.ts';
import { markerOf, setMarker } from '../io/agents/start-markers.ts';
import { hasSystemd } from '../io/agents/unit-drop-in.ts';
import { productFile } from '../io/system/product-files.ts';
import type { Directories } from '../protocol/directories.ts';

export const agentsOfThisMachine = (ocfRoot = defaultAgentSearch.ocfRoot): InstalledAgents => ({
  ocfRoot,
  list: (standard, provider) => installedAgents(standard, provider, ocfRoot),
  metadata: (standard, provider, type) => agentMetadata(standard, provider, type, ocfRoot),
  command: (provider, type) => agentNamed(provider, type, { ...defaultAgentSearch, ocfRoot })?.command,
  environment: environmentOfAgents,
  service: findService,
  allowStart({ runDir }, standard, type) {
    const marker = markerOf({ kind: 'call', type: `${standard}:${type}`, args: [] });
    if (marker !== undefined && hasSystemd(runDir)) setMarker(runDir, marker, true);
  },
  fenceAgent: fenceAgentFile,
});

function environmentOfAgents({ haDir, runDir, stateDir }: Directories): Record<string, string> {
  // The cluster's directory for state files exists only once the daemon has run. The other is the agents' own default.
  const agentStateDir = [`${runDir}/agents`].find((path) => existsSync(path)) ?? '/run/resource-agents';
  // `byhand` takes the place of the ID that marks the processes of the cluster's own operations.
  const variables = agentEnvironment({ haDir, agentStateDir, environment: {} }, 'byhand');
  const commands = productFile('dist/commands');
  return {
    ...variables,
    PATH: `${commands}:${variables['PATH']}`,
    HA_SBIN_DIR: commands,
    PAIRBEAT_RUN_DIR: runDir,
    PAIRBEAT_STATE_DIR: stateDir,
    PAIRBEAT_NODE: process.execPath,
  };
}
