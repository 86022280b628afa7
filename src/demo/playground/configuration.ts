/**
 * The configuration of the pair behind the demo's page, and of the story in crm mode: two links, a ping node, a fence
 * device, and a monitored web server on a service address. The CIB has the names that `pairbeat init` gives.
 */
import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DemoMode } from '../../protocol/demo.ts';
import type { Host } from '../lab/host.ts';
import { program } from '../lab/pair.ts';
import { type SeedOptions, seedAddress } from '../lab/seed.ts';
import { installSiteTest, shellWord, siteFileIn } from './site-fault.ts';

export const serverPidFile = '/run/website.pid';
const haDir = '/etc/ha.d';
export const siteFile = siteFileIn(haDir);
const clientAddress = '192.168.1.200';

export const newAuthkeys = (): string => `auth 1\n1 aes256gcm ${randomBytes(32).toString('hex')}\n`;

export function configure(hosts: readonly Host[], mode: DemoMode, timers: SeedOptions): void {
  const authkeys = newAuthkeys();
  for (const host of hosts) {
    const haCf = `${[...commonLines(timers), ...modeLines[mode]].join('\n')}\n`;
    if (mode === 'crm') {
      host.writeConfiguration({ haCf, authkeys, pairbeatConf: 'fence_delay 1\n' });
      writeFirstCib(host.stateDirectory, cib);
    } else {
      const haresources = `node1 IPaddr::${seedAddress}/24/eth0 website\n`;
      host.writeConfiguration({
        haCf,
        authkeys,
        haresources,
        pairbeatConf: 'fence_delay 1\nmonitor_interval_of website 2\n',
      });
    }
    host.writeFile('resource.d/website', websiteScript(), 0o755);
    installSiteTest(host.configurationDirectory, haDir);
  }
}

/** Writes the CIB with which a node starts for the first time. */
export function writeFirstCib(stateDirectory: string, text: string): void {
  const directory = join(stateDirectory, 'crm');
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  writeFileSync(join(directory, 'cib.xml'), text, { mode: 0o600 });
}

const commonLines = ({
  keepaliveMs,
  deadtimeMs,
  initdeadMs = Math.max(60_000, 2 * deadtimeMs),
}: SeedOptions): string[] => [
  'logfile /var/log/ha-log',
  'logfacility none',
  `keepalive ${keepaliveMs}ms`,
  `warntime ${Math.round(Math.max(deadtimeMs / 2, 1.5 * keepaliveMs))}ms`,
  `deadtime ${deadtimeMs}ms`,
  `initdead ${initdeadMs}ms`,
  // A demo must not take the processor from real work, or lock its memory.
  'realtime off',
  'bcast eth0',
  'bcast eth1',
  'node node1 node2',
  `ping ${clientAddress}`,
];

const modeLines: Readonly<Record<DemoMode, readonly string[]>> = {
  crm: ['crm respawn', 'respawn root /usr/lib/heartbeat/pingd -m 100 -d 2s'],
  haresources: ['auto_failback off', 'stonith_host * fence_lab', 'respawn root /usr/lib/heartbeat/ipfail'],
};

const cib = `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="demo"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources>
      <group id="service">
        <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="address-instance_attributes">
            <nvpair id="address-instance_attributes-ip" name="ip" value="${seedAddress}"/>
            <nvpair id="address-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
            <nvpair id="address-instance_attributes-nic" name="nic" value="eth0"/>
          </instance_attributes>
          <operations><op id="address-monitor-10s" name="monitor" interval="10s"/></operations>
        </primitive>
        <primitive id="website" class="heartbeat" type="website">
          <operations><op id="website-monitor-2s" name="monitor" interval="2s"/></operations>
        </primitive>
      </group>
      <primitive id="power-switch" class="stonith" type="fence_lab">
        <instance_attributes id="power-switch-instance_attributes">
          <nvpair id="power-switch-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="node1 node2"/>
        </instance_attributes>
        <operations><op id="power-switch-monitor-20s" name="monitor" interval="20s"/></operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="service-first-node" rsc="service" node="node1" score="1"/>
      <rsc_location id="service-needs-network" rsc="service">
        <rule id="service-needs-network-rule" score="-INFINITY">
          <expression id="service-needs-network-rule-expression" attribute="pingd" operation="eq" value="0"/>
        </rule>
      </rsc_location>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair id="rsc-options-resource-stickiness" name="resource-stickiness" value="100"/>
        <nvpair id="rsc-options-migration-threshold" name="migration-threshold" value="3"/>
        <nvpair id="rsc-options-failure-timeout" name="failure-timeout" value="120s"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
`;

const websiteScript = (): string => `#!/bin/sh
# Starts, stops and checks the demo's web server.
runs() { [ -s ${serverPidFile} ] && read -r pid < ${serverPidFile} && [ -e "/proc/$pid/exe" ]; }
case "$1" in
  start)
    runs && exit 0
    rm -f ${serverPidFile}
    setsid ${program('demo', 'server', siteFile, serverPidFile).map(shellWord).join(' ')} </dev/null >/var/log/website 2>&1 &
    until runs; do
      [ -e "/proc/$!/exe" ] || exit 1
      sleep 0.02
    done
    ;;
  stop)
    runs && kill "$pid"
    while runs; do sleep 0.02; done
    rm -f ${serverPidFile}
    ;;
  status) if runs; then echo running; else echo stopped; exit 3; fi ;;
  *) exit 1 ;;
esac
exit 0
`;
