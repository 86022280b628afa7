/**
 * The configuration of a benchmark's pair in crm mode with every feature that costs memory or CPU time while nothing
 * happens: a fence device, an etcd witness with TLS, checks and alerts. The event history is always on.
 */
import type { Lab, LabOptions } from '../../src/demo/lab/lab.ts';
import { installPowerSwitch } from '../../src/demo/lab/power-switch.ts';
import type { SeedOptions } from '../../src/demo/lab/seed.ts';
import { type LabWitness, planWitnessNetwork } from '../system/lab/witness/server.ts';

export interface Features {
  readonly labOptions: LabOptions;
  /** Starts the servers for a lab that has these options, and returns the pair's configuration. */
  readonly install: (lab: Lab) => Promise<Partial<SeedOptions>>;
  readonly close: () => Promise<void>;
}

export const fenceDevice = `<primitive id="switch" class="stonith" type="fence_lab"><instance_attributes id="switch-a">
<nvpair id="switch-p" name="password" value="secret"/><nvpair id="switch-h" name="pcmk_host_list" value="node1 node2"/>
</instance_attributes><operations><op id="switch-m" name="monitor" interval="60s"/></operations></primitive>`;

const lines = [
  'check program interval=2s /bin/true',
  'check carrier interface=eth0',
  'alert_agent /bin/true',
  // Nothing listens on this port of the lab host, so the alerts stay in the outbox, and their delivery is retried.
  'alert_webhook http://127.0.0.1:8099/alerts',
];

export function planAllFeatures(): Features {
  const network = planWitnessNetwork();
  let witness: LabWitness | undefined;
  return {
    labOptions: network.labOptions,
    async install(lab) {
      installPowerSwitch(lab);
      witness = await network.start('etcd', lab);
      return { haresources: '', extra: ['crm respawn'], pairbeatConf: `${witness.line}${lines.join('\n')}\n` };
    },
    close: async () => witness?.server.close(),
  };
}
