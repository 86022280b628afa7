/** The line about the losses that no fence device can confirm, for the status, `what-if` and `prove`. */
import type { Configuration } from '../core/config/configuration.ts';
import type { FencingGap } from '../core/config/fencing/fencing-gap.ts';
import { agentsOf, holdsWritesAlone } from '../core/protection/last-protection.ts';

const witnessRemedies: Readonly<Record<FencingGap['witness'], string>> = {
  none: 'Add a witness ("pairbeat add witness")',
  unenforced: 'Give each node a watchdog, which the witness needs (repeat "pairbeat add witness"),',
  away: 'Bring the witness back,',
};

/** `gaps` must not be empty. */
export function gapText(gaps: readonly FencingGap[], configuration: Configuration): string {
  const isOfBoth = gaps[0]!.name === gaps[1]?.name;
  const losses = (isOfBoth ? [{ ...gaps[0]!, node: 'a node' }] : gaps).map(({ node, name }) =>
    name === 'power-loss' ? `${node} loses its power` : `the hypervisor of ${node} fails`,
  );
  const writes = agentsOf(configuration).some(holdsWritesAlone)
    ? " Until then a volume's writes stop, even if the lost node was passive."
    : '';
  const device = configuration.resourceManager === 'crm' ? '"pairbeat add fencing AGENT"' : 'a stonith_host line';
  return (
    `Not covered: if ${losses.join(' or ')}, no fence device can confirm that it is off, so its peer waits for its return or for "pairbeat confirm-off".${writes} ` +
    `${witnessRemedies[gaps[0]!.witness]} or add an independent second device, such as a power strip (${device}).`
  );
}
