/**
 * The nodes of the demo without namespaces: two real daemons that talk over the loopback device, each with its
 * directories below a temporary one. Their address and their web server are only files.
 */
import { spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DemoMode } from '../../protocol/demo.ts';
import { program } from '../lab/pair.ts';
import { cleanEnvironment } from '../lab/processes.ts';
import type { SeedOptions } from '../lab/seed.ts';
import { newAuthkeys, writeFirstCib } from '../playground/configuration.ts';
import { directoryVariables } from '../playground/controls.ts';
import { installSiteTest, shellWord, siteTestLine } from '../playground/site-fault.ts';
import { killNode, nodeMarker } from './cleaner.ts';

export class PretendedNode {
  readonly name: string;
  readonly directory: string;
  /** The file that exists while the node has the address. */
  readonly file: string;
  /** The file that exists while the node runs the web server. */
  readonly serverFile: string;
  hasPower = false;

  constructor(root: string, name: string) {
    this.name = name;
    this.directory = join(root, name);
    this.file = join(this.directory, 'address');
    this.serverFile = join(this.directory, 'website');
  }

  powerOn(): void {
    const { directory } = this;
    const runDir = join(directory, 'run');
    rmSync(runDir, { recursive: true, force: true });
    mkdirSync(runDir);
    const [command, ...args] = program('heartbeat', '-f');
    const log = openSync(join(directory, 'log', 'output'), 'a');
    const env = { ...cleanEnvironment, ...directoryVariables(directory), [nodeMarker]: directory };
    spawn(command!, args, { env, stdio: ['ignore', log, log], detached: true }).unref();
    closeSync(log);
    this.hasPower = true;
  }

  powerOff(): void {
    killNode(this.directory);
    for (const file of [this.file, this.serverFile]) rmSync(file, { force: true });
    this.hasPower = false;
  }

  lastLog(): string {
    return readFileSync(join(this.directory, 'log', 'output'), 'utf8')
      .trimEnd()
      .split('\n')
      .slice(-3)
      .join(' ');
  }
}

export interface PretendedPair {
  readonly nodes: readonly [PretendedNode, PretendedNode];
  /** Resolves when the processes and the directory are gone. */
  readonly remove: () => Promise<void>;
}

/** Configures two nodes, which are still off. */
export async function createPretendedPair(mode: DemoMode, timers: SeedOptions): Promise<PretendedPair> {
  const [command, ...args] = program('demo', 'cleaner');
  const cleaner = spawn(command!, args, { stdio: ['pipe', 'pipe', 'inherit'], detached: true });
  const exited = once(cleaner, 'exit');
  const [root] = await Promise.race([once(cleaner.stdout, 'data'), exited]);
  if (!Buffer.isBuffer(root)) throw new Error('no temporary directory could be created');
  const nodes = [new PretendedNode(root.toString(), 'node1'), new PretendedNode(root.toString(), 'node2')] as const;
  // With a port and a key of its own, the pair does not hear another demo.
  const [haCf, authkeys] = [haCfOf(mode, timers, randomInt(16_940, 30_000)), newAuthkeys()];
  for (const { name, directory, file, serverFile } of nodes) {
    for (const part of ['ha.d/resource.d', 'state', 'log']) mkdirSync(join(directory, part), { recursive: true });
    const write = (path: string, text: string, mode = 0o644) =>
      writeFileSync(join(directory, 'ha.d', path), text, { mode });
    write('ha.cf', haCf);
    write('authkeys', authkeys, 0o600);
    write('nodeinfo', `${name}\n`);
    write('resource.d/PretendedAddress', markerScript(shellWord(file)), 0o755);
    const haDir = join(directory, 'ha.d');
    write('resource.d/website', markerScript(shellWord(serverFile), siteTestLine(haDir)), 0o755);
    installSiteTest(haDir, haDir);
    if (mode === 'crm') writeFirstCib(join(directory, 'state'), cib);
    else {
      write('haresources', 'node1 PretendedAddress website\n');
      write('pairbeat.conf', 'monitor_interval 2\n');
    }
  }
  const remove = async (): Promise<void> => {
    cleaner.stdin.end();
    await exited;
  };
  return { nodes, remove };
}

const haCfOf = (
  mode: DemoMode,
  { keepaliveMs, deadtimeMs }: SeedOptions,
  port: number,
): string => `keepalive ${keepaliveMs}ms
deadtime ${deadtimeMs}ms
warntime ${Math.round(Math.max(deadtimeMs / 3, 1.5 * keepaliveMs))}ms
initdead ${Math.max(30_000, 2 * deadtimeMs)}ms
logfacility none
realtime off
mcast lo 239.255.42.42 ${port} 1 1
${mode === 'crm' ? 'crm respawn' : 'auto_failback on'}
node node1
node node2
`;

const markerScript = (file: string, startTest = 'true'): string => `#!/bin/sh
case "$1" in
  start) ${startTest} || exit 1; : > ${file} ;;
  stop) rm -f ${file} ;;
  status) if [ -e ${file} ]; then echo running; else echo stopped; fi ;;
esac
exit 0
`;

const cib = `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources>
      <group id="service">
        <primitive id="address" class="heartbeat" type="PretendedAddress">
          <operations><op id="address-monitor-2s" name="monitor" interval="2s"/></operations>
        </primitive>
        <primitive id="website" class="heartbeat" type="website">
          <operations><op id="website-monitor-2s" name="monitor" interval="2s"/></operations>
        </primitive>
      </group>
    </resources>
    <constraints><rsc_location id="service-first-node" rsc="service" node="node1" score="1"/></constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair id="rsc-options-resource-stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
`;
