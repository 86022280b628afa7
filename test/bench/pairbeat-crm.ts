/** The benchmark contender Pairbeat in crm mode, with one address and one link. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Pair } from '../../src/demo/lab/pair.ts';
import { type ContenderFactory, sharedAddress } from './contender.ts';
import { contenderOf, missingBuild } from './pairbeat.ts';

export const addressCib = `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.9"><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
<resources><primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="vip-a">
<nvpair id="vip-ip" name="ip" value="${sharedAddress}"/><nvpair id="vip-mask" name="cidr_netmask" value="24"/><nvpair id="vip-nic" name="nic" value="eth0"/>
</instance_attributes></primitive></resources>
<constraints><rsc_location id="home" rsc="vip" node="node1" score="100"/></constraints>
</configuration><status/></cib>
`;

/** Returns the contender for the programs in `binDirectory`, or for this build. */
export function pairbeatCrmBuild(name: string, binDirectory?: string): ContenderFactory {
  return {
    name,
    unavailable: () => missingBuild(binDirectory),
    create: (lab, timers) => {
      const options = {
        ...timers,
        haresources: '',
        authkeys: 'auth 1\n1 sha256 benchmark-only-key-of-some-length\n',
        extra: ['realtime on', 'crm respawn'],
      };
      const pair = new Pair(lab, options, binDirectory);
      for (const host of lab.hosts) {
        const directory = join(host.stateDirectory, 'crm');
        mkdirSync(directory, { recursive: true, mode: 0o700 });
        writeFileSync(join(directory, 'cib.xml'), addressCib, { mode: 0o600 });
      }
      return contenderOf(name, pair);
    },
  };
}

export const pairbeatCrm: ContenderFactory = pairbeatCrmBuild('pairbeat-crm');
