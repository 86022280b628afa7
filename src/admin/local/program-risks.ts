/** Examines this node's checks, notify scripts, hooks and alert agents, including those of the CIB, for `crm doctor`. */
import type { Finding } from '../../core/config/findings.ts';
import { loadConfiguration } from '../../daemon/configuration/load-configuration.ts';
import { programFindings } from '../../daemon/configuration/program-findings.ts';
import { withLastCib } from '../../daemon/crm/last-cib.ts';
import type { Directories } from '../../protocol/directories.ts';

/** Returns nothing for a user who cannot read the configuration files. */
export async function programRisks(directories: Directories): Promise<readonly Finding[]> {
  const { configuration, findings } = await loadConfiguration(directories);
  if (configuration === undefined) return [];
  const cib = configuration.resourceManager === 'crm' ? withLastCib(configuration, directories.runDir) : undefined;
  return [
    ...findings.filter(({ code }) => code === 'check-program-unusable'),
    ...programFindings(cib?.configuration ?? configuration),
  ];
}
